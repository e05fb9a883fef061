//! The simulated network, which routes, delays and drops messages.

use std::collections::BTreeMap;

use raftarium_raft::rng::Pcg32;
use raftarium_sentence::sentence;

use super::control::Fate;
use super::faults::Active;
use super::node::Busy;
use super::{Judge, Message, Order, Status, services};
use crate::data::failure::{Cause, Kind, Problem};
use crate::data::run::{self, FaultKind, Lost, Role};
use crate::short;

/// The maximum number of messages in flight. With more, the run fails because the nodes flood the network.
const MESSAGES_MAX: usize = 20_000;
/// The maximum total size of the messages in flight. With more, the run fails. The limit is high because an
/// `init` may carry a whole disk.
const BYTES_MAX: usize = 128 << 20;
/// The maximum number of messages that nodes may send while no client request succeeds. With more, the run
/// fails.
const IDLE_MESSAGES_MAX: u64 = 200_000;
/// The maximum number of messages that are queued for a node that can't receive. Further messages are lost,
/// as when a socket's buffer is full.
const WAITING_MAX: usize = 2_000;
/// The delay of a message from a client or a service to a node, or from a node to itself.
const NEAR_US: u64 = 500;
/// The delay of a message between replicas in a named test.
const TEST_DELAY_US: u64 = 2_000;
/// In real time, a state report may be heard this long before a message that was written earlier.
const OVERTAKING_US: u64 = 5_000;

/// A packet's place in the order of delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Due {
    at_us: u64,
    /// The packet's sequence number, which orders packets that are due at the same time.
    number: u64,
}

/// The messages in flight, and the random number generators that decide their delays.
#[derive(Debug)]
pub(super) struct Network {
    /// One random number generator for each pair of sender and receiver.
    links: Vec<Pcg32>,
    in_flight: BTreeMap<Due, Packet>,
    /// For each node, the packets that arrived while it was paused or had not answered `init`.
    waiting: Vec<BTreeMap<Due, Packet>>,
    /// The messages that a fault holds back, oldest first.
    held: Vec<Packet>,
    bytes: usize,
    scheduled: u64,
    delivered: u64,
    /// The number of messages that nodes have sent since a client request last succeeded.
    pub(super) idle_messages: u64,
    /// The built-in services, which the nodes reach like other nodes.
    services: services::Services,
}

/// A message in flight to a node.
#[derive(Clone, Debug)]
pub(super) struct Packet {
    /// True if a named test has yet to decide the fate of the message.
    is_controlled: bool,
    /// True if the message was due while its receiver was paused.
    was_missed: bool,
    /// True if the sender was handling a message, and no timer of its was due. Only lock-step shows that.
    pub(super) is_reaction: bool,
    pub(super) from: usize,
    pub(super) to: usize,
    pub(super) text: String,
    pub(super) sent_us: u64,
    /// The index of the message in the run's `messages`, if it was recorded.
    recorded: Option<usize>,
}

impl Network {
    pub(super) fn new(seed: u64, nodes: usize) -> Self {
        let link = |link| Pcg32::fork(seed, "judge: link", link as u64);
        Self {
            links: (0..nodes * nodes).map(link).collect(),
            in_flight: BTreeMap::new(),
            waiting: (0..nodes).map(|_| BTreeMap::new()).collect(),
            held: Vec::new(),
            bytes: 0,
            scheduled: 0,
            delivered: 0,
            idle_messages: 0,
            services: services::Services::default(),
        }
    }

    /// Returns the time at which the next message is due.
    pub(super) fn next_us(&self) -> Option<u64> {
        self.in_flight.keys().next().map(|due| due.at_us)
    }

    fn schedule(&mut self, at_us: u64, packet: Packet) {
        self.scheduled += 1;
        let number = self.scheduled;
        self.in_flight.insert(Due { at_us, number }, packet);
    }

    /// Makes the packets that are queued for a node due again, in their original order.
    pub(super) fn release(&mut self, node: usize) {
        self.in_flight
            .extend(std::mem::take(&mut self.waiting[node]));
    }
}

impl Judge {
    /// Routes a node's message to its destination. The field `src` is not checked, because some nodes forward
    /// requests under the client's name.
    pub(super) fn route(&mut self, from: usize, message: &Message) {
        self.nodes[from].spoke_us = self.now_us;
        self.nodes[from].asked = 0;
        self.note_sent(from);
        if self.settings.stage.is_some() && services::NAMES.contains(&&*message.dest) {
            let problem = Problem::ServiceInStage(message.dest.clone());
            return self.blame(Kind::Form, from, problem, Cause::UsesService);
        }
        if self.settings.required.any() && services::NAMES.contains(&&*message.dest) {
            let problem = Problem::ServiceSwitchedOff(message.dest.clone());
            return self.blame(Kind::Form, from, problem, Cause::UsesService);
        }
        let Some(to) = self.lane(&message.dest) else {
            let (dest, text) = (short(&message.dest), short(&message.text));
            let problem = Problem::UnknownDestination { dest, text };
            return self.blame(Kind::Form, from, problem, Cause::UnknownDestination);
        };
        if to == from {
            self.send_after(from, to, message, NEAR_US);
        } else if to < self.nodes.len() {
            self.transmit(from, to, message);
        } else if self.drops_answer(to, message) {
            let recorded = self.record(from, to, message);
            self.note_reply(from, to, message, recorded);
            self.arrive(recorded, Some(Lost::Dropped));
        } else {
            let recorded = self.record(from, to, message);
            self.note_reply(from, to, message, recorded);
            self.arrive(recorded, None);
            if to <= self.own_lane() {
                self.answer(from, to, message, recorded);
            } else {
                let asked = serde_json::from_str(&message.body).unwrap_or_default();
                let body = self.network.services.serve(&message.dest, &asked);
                self.send(
                    to,
                    from,
                    body["type"].as_str().unwrap_or_default(),
                    body.to_string(),
                );
            }
        }
        self.check_flood(from, message);
    }

    /// Informs the checker that a node has sent a message, so that its reported changes must now survive a kill.
    fn note_sent(&mut self, node: usize) {
        // Reports and messages come through two pipes, so a report may overtake the messages of the step before it.
        let unordered_us = match &self.processes.busy {
            Some(busy) => u64::from(busy.is_double),
            None => OVERTAKING_US,
        };
        self.recorder
            .checker
            .note_sent(node, self.now_us.saturating_sub(unordered_us));
    }

    /// Sends a message from a client, a service or the judge. Network faults do not affect such messages.
    pub(super) fn send(&mut self, from: usize, node: usize, kind: &str, body: String) {
        self.send_late(from, node, kind, body, 0);
    }

    /// Sends a message from a client, a service or the judge, with an extra delay of `late_us`.
    pub(super) fn send_late(
        &mut self,
        from: usize,
        node: usize,
        kind: &str,
        body: String,
        late_us: u64,
    ) {
        let message = Message::new(self.name(from), self.name(node), kind, body);
        self.send_after(from, node, &message, NEAR_US + late_us);
    }

    /// Delivers the messages that are due. In lock-step, delivers at most one.
    pub(super) fn deliver(&mut self) {
        while self.processes.busy.is_none()
            && let Some(first) = self.network.in_flight.first_entry()
            && first.key().at_us <= self.now_us
        {
            let (due, packet) = first.remove_entry();
            let Some(mut packet) = self.pass(packet) else {
                continue;
            };
            let node = &self.nodes[packet.to];
            // Until a node answers `init`, only the messages from nodes and clients wait. Those from the
            // judge and the services pass, because a node may ask a service before it answers `init`.
            let waits = node.status == Status::Paused
                || node.init.is_some() && packet.from < self.own_lane();
            let waiting = &mut self.network.waiting[packet.to];
            if waits && waiting.len() < WAITING_MAX && self.network.bytes < BYTES_MAX / 2 {
                packet.was_missed |= node.status == Status::Paused;
                waiting.insert(due, packet);
                continue;
            }
            self.network.bytes -= packet.text.len();
            if waits || node.status == Status::Down {
                self.arrive(packet.recorded, Some(Lost::Down));
            } else {
                self.arrive(packet.recorded, None);
                let is_from_node = packet.from < self.nodes.len() && packet.from != packet.to;
                let node = &mut self.nodes[packet.to];
                node.news_us = node.news_us.max(packet.sent_us);
                node.received += u64::from(is_from_node);
                node.handled_us = self.now_us;
                if packet.was_missed {
                    node.alarm.note_pause();
                }
                if is_from_node {
                    self.recorder
                        .checker
                        .note_heard(packet.to, packet.from, self.now_us);
                }
                self.watch_storm(&packet, self.network.in_flight.len());
                self.hand_over(packet.to, &packet.text);
            }
        }
    }

    /// Passes a message to a node. Adds an `id`, as Maelstrom does, and in lock-step the current time.
    pub(super) fn hand_over(&mut self, node: usize, text: &str) {
        self.network.delivered += 1;
        let (id, rest) = (self.network.delivered, &text[1..]);
        let line = if self.is_lock_step() {
            let input = text.into();
            let is_double = self.nodes[node].alarm.is_due(self.now_us);
            self.processes.busy = Some(Busy {
                node,
                input,
                is_double,
            });
            format!(
                r#"{{"id":{id},"now_us":{},{rest}"#,
                self.now_us - self.nodes[node].lag_us + self.nodes[node].lead_us
            )
        } else {
            format!(r#"{{"id":{id},{rest}"#)
        };
        self.processes.order(Order::Send(node, line));
    }

    /// Returns the lane (the index among all nodes and clients) with this name. A service gets a lane when it
    /// is first used.
    fn lane(&mut self, name: &str) -> Option<usize> {
        let run = &mut self.recorder.run;
        if services::NAMES.contains(&name) && !run.clients.iter().any(|it| it == name) {
            run.clients.push(name.into());
            run.note(services::NOTE);
        }
        run.nodes
            .iter()
            .chain(&run.clients)
            .position(|it| it == name)
    }

    /// Sends a message from one node to another, subject to all faults.
    fn transmit(&mut self, from: usize, to: usize, message: &Message) {
        // Only about the last fifty messages count, so that a new leader soon becomes the node that sends
        // most.
        self.nodes
            .iter_mut()
            .for_each(|node| node.sent -= node.sent / 50);
        self.nodes[from].sent += 1_000;
        self.watch_election(from, to);
        self.watch_role(from, message);
        self.watch_repair(from, to, message);
        self.watch_script(from, to);
        self.nodes[from].sent_total += 1;
        self.staged.messages += 1;
        if self.settings.test.is_some() {
            let packet = Packet {
                is_controlled: true,
                ..self.pack(from, to, message)
            };
            return self.network.schedule(self.now_us + TEST_DELAY_US, packet);
        }
        let mut allowed = self.settings.allowed;
        allowed.delay &= !self.staged.is_calm;
        allowed.duplicate &= !self.staged.is_calm;
        let is_stage = self.settings.stage.is_some();
        // A run of a stage has few elections, so duplicate the messages to a candidate more often: 7 in 20
        // instead of 1 in 20.
        let twice_below = if is_stage && self.seen.roles.of(to).role == Role::Candidate {
            7
        } else {
            1
        };
        let rng = &mut self.network.links[from * self.nodes.len() + to];
        // Always draw five numbers, so that disabling a fault does not change the fate of later messages.
        let (slow, late_us) = (rng.below(20), rng.between(5_000, 100_000));
        let (unlucky, twice, some_us) = (rng.below(4), rng.below(20), rng.between(500, 4_000));
        if let Some(lost) = self
            .faults
            .active
            .iter()
            .find_map(|it| it.loses(from, to, unlucky == 0))
        {
            let recorded = self.record(from, to, message);
            return self.arrive(recorded, Some(lost));
        }
        let packet = self.pack(from, to, message);
        let holds = |fault: &Active| fault.kind == FaultKind::Hold && fault.nodes.contains(&to);
        if self.faults.active.iter().any(holds) && self.network.held.len() < WAITING_MAX {
            return self.network.held.push(packet);
        }
        let takes_us = self.settings.latency_us
            + match (allowed.delay, slow) {
                // In a stage, while random delays are off, give each replica at most one fast link. That
                // peer's reply then arrives before the other peers have received the message.
                (false, _) if is_stage && (from + to) % self.nodes.len() == 1 => 1_000,
                (false, _) if is_stage => 5_000,
                (false, _) => 2_000,
                (true, 0) => self.settings.profile.delay_factor * late_us,
                (true, _) => some_us,
            };
        self.network.schedule(self.now_us + takes_us, packet);
        if allowed.duplicate
            && twice < twice_below
            && (self.settings.duplicates_requests || self.is_no_request(from, message))
        {
            self.send_after(from, to, message, takes_us + late_us);
            self.recorder.mark_copy();
        }
    }

    /// Delivers the held messages for a node after `after_us`, in their order. They pass through any cut, because
    /// they were sent before it.
    pub(super) fn release_held(&mut self, node: usize, after_us: u64) {
        let held = self.network.held.extract_if(.., |packet| packet.to == node);
        for packet in held.collect::<Vec<_>>() {
            self.network.schedule(self.now_us + after_us, packet);
        }
    }

    /// Applies the rules of a named test to a packet that is due. Returns the packet if it is to be delivered.
    fn pass(&mut self, mut packet: Packet) -> Option<Packet> {
        if !std::mem::take(&mut packet.is_controlled) {
            return Some(packet);
        }
        match self.fate(packet.from, packet.to) {
            Fate::Deliver => return Some(packet),
            Fate::Copy => {
                self.network.bytes += packet.text.len();
                let original = packet
                    .recorded
                    .map(|place| self.recorder.run.messages[place].clone());
                let copy = original.map(|message| run::Message {
                    sent_us: self.now_us,
                    is_copy: true,
                    ..message
                });
                let recorded = copy.and_then(|copy| self.recorder.message(copy));
                self.network.held.push(Packet {
                    recorded,
                    ..packet.clone()
                });
                return Some(packet);
            }
            Fate::Hold => self.network.held.push(packet),
            Fate::Lose(lost) => {
                self.network.bytes -= packet.text.len();
                self.arrive(packet.recorded, Some(lost));
            }
        }
        None
    }

    /// True if a message from one node to another is held back.
    pub(super) fn has_held(&self, from: usize, to: usize) -> bool {
        self.network
            .held
            .iter()
            .any(|packet| (packet.from, packet.to) == (from, to))
    }

    /// Delivers the held messages of one link, in their order and `gap_us` apart. Without a gap, they come
    /// before any later message.
    pub(super) fn release_link(&mut self, from: usize, to: usize, gap_us: u64) {
        let held = self
            .network
            .held
            .extract_if(.., |packet| (packet.from, packet.to) == (from, to));
        let first_us = if gap_us == 0 { 0 } else { self.now_us };
        for (place, packet) in (0..).zip(held.collect::<Vec<_>>()) {
            self.network.schedule(first_us + place * gap_us, packet);
        }
    }

    /// Drops the held messages from and to a killed node, as a broken connection would. A restarted node may number
    /// its requests from 1 again, and could mistake an old reply for a new one.
    pub(super) fn drop_held(&mut self, node: usize) {
        let involves = |packet: &mut Packet| packet.from == node || packet.to == node;
        for packet in self
            .network
            .held
            .extract_if(.., involves)
            .collect::<Vec<_>>()
        {
            self.network.bytes -= packet.text.len();
            self.arrive(packet.recorded, Some(Lost::Down));
        }
    }

    /// Loses the messages in flight that have these indices in the run. The indices must be sorted.
    pub(super) fn lose(&mut self, places: &[usize], lost: Lost) {
        let packets = self.network.in_flight.extract_if(.., |_, packet| {
            packet
                .recorded
                .is_some_and(|place| places.binary_search(&place).is_ok())
        });
        for (_, packet) in packets.collect::<Vec<_>>() {
            self.network.bytes -= packet.text.len();
            self.arrive(packet.recorded, Some(lost));
        }
    }

    fn send_after(&mut self, from: usize, to: usize, message: &Message, takes_us: u64) {
        let packet = self.pack(from, to, message);
        self.network.schedule(self.now_us + takes_us, packet);
    }

    /// Records an outgoing message, counts its bytes, and returns it as a packet.
    fn pack(&mut self, from: usize, to: usize, message: &Message) -> Packet {
        self.network.bytes += message.text.len();
        let is_handling =
            |busy: &Busy| !busy.is_double && self.nodes[busy.node].handled_us == self.now_us;
        Packet {
            is_reaction: self.processes.busy.as_ref().is_some_and(is_handling),
            is_controlled: false,
            was_missed: false,
            from,
            to,
            text: message.text.clone(),
            sent_us: self.now_us,
            recorded: self.record(from, to, message),
        }
    }

    fn record(&mut self, from: usize, to: usize, message: &Message) -> Option<usize> {
        let sent = run::Message::new(from, to, self.now_us, &message.kind, &message.text);
        self.recorder.message(sent)
    }

    /// Records that a message arrives now, or that it is lost.
    fn arrive(&mut self, recorded: Option<usize>, lost: Option<Lost>) {
        if let Some(place) = recorded {
            let message = &mut self.recorder.run.messages[place];
            message.arrived_us = lost.is_none().then_some(self.now_us);
            message.lost = lost;
        }
    }

    fn check_flood(&mut self, from: usize, message: &Message) {
        let network = &mut self.network;
        network.idle_messages += 1;
        let (count, bytes) = (network.in_flight.len(), network.bytes);
        let flood = if count > MESSAGES_MAX || bytes > BYTES_MAX {
            sentence!(flood_in_flight, count, bytes)
        } else if network.idle_messages > IDLE_MESSAGES_MAX {
            sentence!(flood_idle, count = IDLE_MESSAGES_MAX)
        } else {
            return;
        };
        let text = short(&message.text);
        self.blame(
            Kind::Form,
            from,
            Problem::Floods { flood, text },
            Cause::Flood,
        );
    }
}
