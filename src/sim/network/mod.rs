//! The simulated network: its links and the messages in flight on them.
//!
//! A link is one direction between two endpoints. For each message, the link draws a latency and decides at
//! random whether the message is lost, is duplicated, or may overtake others. A message that may not overtake
//! arrives after those sent before it, as over a TCP connection. Each link has its own random stream, so
//! traffic on one link does not affect another.
//!
//! A message that will be lost is sent like any other and vanishes on the way, so that an observer can see
//! the loss. A message sent on a cut link vanishes half-way, where the cut is. On a clogged link, messages
//! wait at the end and are delivered, in order, when the link is unclogged. A clog loses messages only once
//! `STANDING_MAX` of them are waiting.

mod flight;
pub(super) mod latency;
pub(super) mod links;
pub(super) mod packet;

use std::ops::RangeInclusive;

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::ClientId;

use self::flight::Flight;
use self::links::Links;
use self::packet::{Body, Fate, Packet, Whereabouts};
use super::digest::Digest;
use super::scenario::action::MessageId;
use super::schedule::{Event, Schedule};
use super::view::Endpoint;
use super::view::trace::LossCause;

/// The maximum number of messages in flight. Further messages are dropped immediately. Only a heavily
/// overloaded cluster comes near this limit.
const MESSAGES_MAX: usize = 100_000;

/// The approximate maximum total size of the messages in flight. Only many large, undelivered snapshots can
/// reach it.
const MESSAGES_BYTES_MAX: usize = 64 * 1024 * 1024;
/// The maximum number of messages that wait at a paused replica or at the end of a clogged link. Further
/// messages are dropped, as when a connection's buffers are full. Without this limit, one long-paused replica
/// would fill the whole network.
pub(super) const STANDING_MAX: usize = 4_096;

/// The parts of the world that the network needs in order to send a message.
pub(super) struct Moment<'a> {
    pub(super) now_us: u64,
    pub(super) schedule: &'a mut Schedule,
    pub(super) digest: &'a mut Digest,
}

/// The choices made about a message before it is sent: whether it may be reordered, is lost, or is a
/// duplicate.
struct Journey {
    /// True if the message may arrive before earlier messages on its link.
    overtakes: bool,
    /// True if the message was chosen at random to be lost.
    lost: bool,
    duplicate: bool,
}

#[derive(Clone, Debug)]
pub(super) struct Network {
    pub(super) links: Links,
    packets: Flight,
    /// The approximate total size of the messages in flight, in bytes.
    bytes: usize,
    sent: SentCounts,
    /// True if each message waits until an action delivers or drops it.
    by_hand: bool,
}

/// The numbers of messages that have ever been sent.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct SentCounts {
    /// The messages between replicas.
    pub(super) replica_messages: u64,
    /// The messages between clients and replicas.
    pub(super) client_messages: u64,
}

impl SentCounts {
    /// Returns the number of all messages, which is also the ID of the newest message.
    pub(super) fn total(self) -> u64 {
        self.replica_messages + self.client_messages
    }
}

impl Network {
    pub(super) fn new(links: Links, by_hand: bool) -> Self {
        Self {
            links,
            packets: Flight::default(),
            bytes: 0,
            sent: SentCounts::default(),
            by_hand,
        }
    }

    /// Sends a message, and at random also a duplicate. Returns the range of their IDs.
    pub(super) fn send(
        &mut self,
        from: Endpoint,
        to: Endpoint,
        body: Body,
        moment: &mut Moment,
    ) -> RangeInclusive<u64> {
        let quality = self.links.quality_of(from, to);
        let rng = &mut self.links.get_mut(from, to).rng;
        let overtakes = quality.reordering.draw(rng);
        let lost = quality.loss.draw(rng);
        let copy = quality.duplication.draw(rng).then(|| Journey {
            overtakes: true,
            lost: quality.loss.draw(rng),
            duplicate: true,
        });
        let copy = copy.map(|journey| (body.clone(), journey));
        let journey = Journey {
            overtakes,
            lost,
            duplicate: false,
        };
        let first = self.dispatch(from, to, body, &journey, moment);
        let newest = match copy {
            Some((body, journey)) => self.dispatch(from, to, body, &journey, moment),
            None => first,
        };
        first.0..=newest.0
    }

    /// Sends an extra copy of an in-flight message, as the `duplicate` action requests, and returns the
    /// copy's ID. The copy is exempt from random loss.
    pub(super) fn duplicate(&mut self, id: MessageId, moment: &mut Moment) -> Option<MessageId> {
        let packet = self.packets.get(id)?;
        let (from, to, body) = (packet.from, packet.to, packet.body.clone());
        let journey = Journey {
            overtakes: true,
            lost: false,
            duplicate: true,
        };
        Some(self.dispatch(from, to, body, &journey, moment))
    }

    fn dispatch(
        &mut self,
        from: Endpoint,
        to: Endpoint,
        body: Body,
        journey: &Journey,
        moment: &mut Moment,
    ) -> MessageId {
        if self.by_hand {
            let id = self.next_id(from, to);
            let packet = Packet {
                id,
                from,
                to,
                body,
                sent_us: moment.now_us,
                arrive_us: moment.now_us,
                fate: Fate::Arrives,
                whereabouts: Whereabouts::Waiting,
                duplicate: journey.duplicate,
            };
            return self.add(packet, moment);
        }
        let latency = self.links.quality_of(from, to).latency;
        let crowded = self.in_flight() >= MESSAGES_MAX || self.bytes >= MESSAGES_BYTES_MAX;
        let held_us = self.links.take_hold(from, to);
        let overtakes = journey.overtakes || held_us.is_some();
        let link = self.links.get_mut(from, to);
        // A message takes at least one microsecond, so that two endpoints cannot exchange messages for ever
        // without time advancing.
        let delay_us = latency.draw_us(&mut link.rng).max(1) + held_us.unwrap_or(0);
        let mut arrive_us = moment.now_us + delay_us;
        if !overtakes {
            arrive_us = arrive_us.max(link.last_arrival_us);
        }
        let way_us = arrive_us - moment.now_us;
        let fate = if crowded {
            lost(moment.now_us, LossCause::Crowded)
        } else if link.cut {
            lost(moment.now_us + way_us / 2, LossCause::Cut)
        } else if journey.lost {
            let percent = link.rng.between(25, 75);
            lost(moment.now_us + way_us * percent / 100, LossCause::Chance)
        } else {
            if !journey.duplicate && held_us.is_none() {
                link.last_arrival_us = link.last_arrival_us.max(arrive_us);
            }
            Fate::Arrives
        };
        let id = self.next_id(from, to);
        // ANCHOR: schedule
        let (due_us, event) = match fate {
            Fate::Arrives => (arrive_us, Event::Deliver(id)),
            Fate::Lost { at_us, .. } => (at_us, Event::Drop(id)),
        };
        // ANCHOR_END: schedule
        let packet = Packet {
            id,
            from,
            to,
            body,
            sent_us: moment.now_us,
            arrive_us,
            fate,
            whereabouts: Whereabouts::Travelling(moment.schedule.add(due_us, event)),
            duplicate: journey.duplicate,
        };
        self.add(packet, moment)
    }

    fn add(&mut self, packet: Packet, moment: &mut Moment) -> MessageId {
        let Packet {
            id,
            from,
            to,
            arrive_us,
            ..
        } = packet;
        for number in [
            id.0,
            number_of(from),
            number_of(to),
            arrive_us,
            packet.due_us(),
        ] {
            moment.digest.add(number);
        }
        self.bytes += packet.body.weight();
        self.packets.push(packet);
        id
    }

    pub(super) fn get(&self, id: MessageId) -> Option<&Packet> {
        self.packets.get(id)
    }

    /// Returns the number of messages in the network.
    pub(super) fn in_flight(&self) -> usize {
        self.packets.len()
    }

    /// Returns the approximate memory use of all messages in the network, in bytes.
    pub(super) fn weight(&self) -> usize {
        self.bytes
    }

    /// Returns all messages in the network, ordered by ID.
    pub(super) fn packets(&self) -> impl Iterator<Item = &Packet> {
        self.packets.iter()
    }

    /// Returns the messages in the network that were sent after this one, ordered by ID.
    pub(super) fn packets_after(&self, id: MessageId) -> impl Iterator<Item = &Packet> {
        self.packets.after(id)
    }

    /// Removes a message from the network and returns it.
    pub(super) fn take(&mut self, id: MessageId, schedule: &mut Schedule) -> Option<Packet> {
        let packet = self.packets.remove(id)?;
        self.bytes -= packet.body.weight();
        if let Whereabouts::Travelling(appointment) = packet.whereabouts {
            schedule.cancel(appointment);
        }
        Some(packet)
    }

    /// Holds a message at its current position until it is released.
    pub(super) fn hold(&mut self, id: MessageId, moment: &mut Moment) {
        let since_us = moment.now_us;
        self.stop(id, Whereabouts::Held { since_us }, moment);
    }

    /// Makes a message wait at its receiver, which is paused.
    pub(super) fn leave_at_door(&mut self, id: MessageId, moment: &mut Moment) {
        let since_us = moment.now_us;
        self.stop(id, Whereabouts::AtTheDoor { since_us }, moment);
    }

    /// If the link is clogged, makes the message wait at its end and returns true. Otherwise returns false.
    pub(super) fn stop_at_clog(
        &mut self,
        id: MessageId,
        from: ReplicaId,
        to: ReplicaId,
        moment: &mut Moment,
    ) -> bool {
        let Some(waiting) = self.links.clog_mut(from, to) else {
            return false;
        };
        waiting.push(id);
        let since_us = moment.now_us;
        self.stop(id, Whereabouts::Clogged { since_us }, moment);
        true
    }

    /// Unclogs a link, and schedules each waiting message for immediate delivery as a separate event.
    pub(super) fn unclog(&mut self, from: ReplicaId, to: ReplicaId, moment: &mut Moment) {
        for id in self.links.unclog(from, to) {
            // The user may have delivered or dropped some of the messages in the meantime.
            let packet = self.packets.get(id);
            if packet.is_some_and(|it| matches!(it.whereabouts, Whereabouts::Clogged { .. })) {
                self.let_in(id, moment);
            }
        }
    }

    fn stop(&mut self, id: MessageId, whereabouts: Whereabouts, moment: &mut Moment) {
        let Some(packet) = self.packets.get_mut(id) else {
            return;
        };
        if let Whereabouts::Travelling(appointment) = packet.whereabouts {
            moment.schedule.cancel(appointment);
        }
        packet.whereabouts = whereabouts;
    }

    /// Releases a held message. Its remaining journey is postponed by the time for which it was held.
    pub(super) fn release(&mut self, id: MessageId, moment: &mut Moment) {
        let Some(packet) = self.packets.get_mut(id) else {
            return;
        };
        let Whereabouts::Held { since_us } = packet.whereabouts else {
            return;
        };
        let held_us = moment.now_us - since_us;
        packet.sent_us += held_us;
        packet.arrive_us += held_us;
        let event = match &mut packet.fate {
            Fate::Arrives => Event::Deliver(id),
            Fate::Lost { at_us, .. } => {
                *at_us += held_us;
                Event::Drop(id)
            }
        };
        let appointment = moment.schedule.add(packet.due_us(), event);
        packet.whereabouts = Whereabouts::Travelling(appointment);
        moment.digest.add(packet.due_us());
    }

    /// Schedules immediate delivery of a message that waited at a paused receiver or in a clogged link.
    pub(super) fn let_in(&mut self, id: MessageId, moment: &mut Moment) {
        let Some(packet) = self.packets.get_mut(id) else {
            return;
        };
        let appointment = moment.schedule.add(moment.now_us, Event::Deliver(id));
        packet.whereabouts = Whereabouts::Travelling(appointment);
    }

    pub(super) fn sent(&self) -> SentCounts {
        self.sent
    }

    fn next_id(&mut self, from: Endpoint, to: Endpoint) -> MessageId {
        if let (Endpoint::Replica(_), Endpoint::Replica(_)) = (from, to) {
            self.sent.replica_messages += 1;
        } else {
            self.sent.client_messages += 1;
        }
        MessageId(self.sent.total())
    }
}

fn lost(at_us: u64, cause: LossCause) -> Fate {
    Fate::Lost { at_us, cause }
}

/// Encodes an endpoint as a number for the digest.
fn number_of(end: Endpoint) -> u64 {
    match end {
        Endpoint::Replica(ReplicaId(id)) => u64::from(id),
        Endpoint::Client(ClientId(id)) => 1 << 16 | u64::from(id),
    }
}

#[cfg(test)]
mod tests;
