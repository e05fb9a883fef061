//! The manual mode, in which a user's [`Action`]s take the place of the scripts, the random faults and the clients.
//!
//! Nothing has a deadline, so only the safety rules can fail the run. The mode may begin at any moment of an ordinary
//! run. It keeps no state between calls: to go on or to go back, the caller [`replay`]s the actions.

mod blame;

use std::collections::BTreeMap;

pub use blame::{Blame, Field, Harm, Offence};
use raftarium_history::{Completion, Operation};
use serde::{Deserialize, Serialize};

use super::clients::{Client, request_body};
use super::control::{Control, Fate};
use super::faults::{Active, BRIDGE};
use super::node::ForcedTimeout;
use super::{Judge, Order, Phase, Status};
use crate::data::failure::{Stall, Symptom};
use crate::data::run::{FaultKind, Lost, Message};
use crate::data::stage::Stage;
use crate::engine::lock_step::{Driver, Nodes};
use crate::{Allowed, Run, Settings};

/// The time that is added to each message between replicas, so that the user can catch it.
const LATENCY_US: u64 = 4_000;
/// The index of the client that sends the user's requests.
const USER: usize = 0;
/// The number of keys that the user may use, unless the run already has more.
const KEYS_MAX: usize = 100;
/// The longest time that a replica's clock skips for one [`Action::TimeOut`].
const SKIP_US_MAX: u64 = 10_000_000;

/// An action of the user. Replicas count from 0. Browsers store actions, so their JSON never changes.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[expect(missing_docs, reason = "the variants explain their fields")]
pub enum Action {
    /// Kills a replica. Before the stage `disk` it keeps its memory, since it need not save anything yet.
    Crash { node: usize },
    /// Starts a crashed replica, or resumes a paused one.
    Restart { node: usize },
    /// Crashes a replica, and restarts it at once.
    Reboot { node: usize },
    /// Pauses a replica. Its messages wait for it.
    Pause { node: usize },
    /// Moves a replica's clock on from timer to timer, until the replica sends a message to another.
    TimeOut { node: usize },
    /// Cuts the links between a replica and these peers, and loses the messages on them.
    Cut { node: usize, peers: Vec<usize> },
    /// Heals the links between a replica and these peers.
    Heal { node: usize, peers: Vec<usize> },
    /// Loses a message of the type `name`. Other code has other times, so the one sent nearest to `sent_us` is taken.
    Drop {
        from: usize,
        to: usize,
        name: String,
        sent_us: u64,
    },
    /// Sends a write to a replica.
    Write { node: usize, key: u32, value: i64 },
    /// Sends a read to a replica.
    Read { node: usize, key: u32 },
    /// Sends a compare-and-set to a replica.
    Cas {
        node: usize,
        key: u32,
        from: i64,
        to: i64,
    },
}

/// An action, which follows all steps up to its time.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct TimedAction {
    /// The time of the action.
    pub at_us: u64,
    /// The action.
    pub action: Action,
}

/// The manual part of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Play {
    /// The time at which the user takes over. With 0, that is as soon as all replicas have started.
    pub from_us: u64,
    /// The actions, in the order of their times.
    pub actions: Vec<TimedAction>,
    /// The time at which the run ends, unless it fails before.
    pub until_us: u64,
}

/// A run, with the facts that are needed to step through it.
#[derive(Debug, Default, Serialize)]
pub struct Replay {
    /// The run.
    pub run: Run,
    /// The time of each input to a replica, in the order of the calls of [`Nodes::send`].
    pub inputs_us: Vec<u64>,
    /// The messages that actions have taken out of the network: the index of each in the run, and the time.
    pub removed: Vec<(usize, u64)>,
    /// The number of actions that were impossible, such as dropping a message that was not sent.
    pub missed: usize,
    /// The place at which to look for the cause of the run's failure.
    pub blame: Option<Blame>,
}

/// Performs a run in lock-step. Without `play`, that is the run of [`lock_step::run`](crate::lock_step::run).
pub fn replay(settings: &Settings, play: Option<&Play>, nodes: &mut impl Nodes) -> Replay {
    let (mut driver, mut replay) = (Driver::new(settings), Replay::default());
    if play.is_some() {
        // Users keep such runs as tests of the safety rules, and a storm breaks none.
        driver.judge.seen.storms = None;
    }
    let from_us = play.map_or(u64::MAX, |play| play.from_us);
    let is_starting = |judge: &Judge| judge.phases.current == Phase::Starting && !judge.is_ready();
    while !driver.judge.is_over() && (driver.next_us <= from_us || is_starting(&driver.judge)) {
        let orders = driver.judge.proceed(driver.next_us);
        replay.execute(&mut driver, orders, nodes);
    }
    let play = play.filter(|_| driver.judge.run().failure.is_none());
    if let Some(play) = play {
        replay.play(&mut driver, play, nodes);
    }
    let awaited = driver.judge.awaited();
    replay.run = driver.judge.finish(|| true);
    // The user need not send reads.
    replay.run.failure.take_if(|failure| {
        play.is_some()
            && matches!(
                failure.symptom.as_deref(),
                Some(Symptom::Stall(Stall::NoRead { .. }))
            )
    });
    replay.blame = Blame::of(&replay.run, awaited);
    replay
}

impl Replay {
    fn execute(&mut self, driver: &mut Driver, orders: Vec<Order>, nodes: &mut impl Nodes) {
        let inputs = orders
            .iter()
            .filter(|order| matches!(order, Order::Send(..)));
        self.inputs_us.extend(inputs.map(|_| driver.next_us));
        driver.execute(orders, nodes);
    }

    fn play(&mut self, driver: &mut Driver, play: &Play, nodes: &mut impl Nodes) {
        // With other code, the scripts may have ended before the user's time.
        driver.judge.advance(play.from_us.min(driver.next_us - 1));
        driver.judge.take_over();
        for TimedAction { at_us, action } in &play.actions {
            self.run_until(driver, *at_us, nodes);
            if driver.judge.is_over() {
                return;
            }
            let was_possible = driver.judge.act(action, &mut self.removed);
            self.missed += usize::from(!was_possible);
        }
        self.run_until(driver, play.until_us, nodes);
    }

    fn run_until(&mut self, driver: &mut Driver, until_us: u64, nodes: &mut impl Nodes) {
        driver.next_us = driver.judge.now_us + 1;
        while !driver.judge.is_over() && driver.next_us <= until_us {
            let orders = driver.judge.proceed_manually(driver.next_us);
            self.execute(driver, orders, nodes);
            driver.judge.settle();
            if driver.judge.skip_to_timers() {
                driver.next_us = driver.judge.now_us + 1;
            }
        }
        if !driver.judge.is_over() {
            driver.judge.advance(until_us);
        }
    }
}

impl Judge {
    /// Ends the scripts. Cut links and single stopped replicas stay as they are; all other faults end.
    fn take_over(&mut self) {
        let count = self.nodes.len();
        let loses = |from, to| {
            self.faults
                .active
                .iter()
                .any(|fault| fault.loses(from, to, false).is_some())
        };
        let cuts: Vec<_> = (0..count)
            .flat_map(|one| (0..one).map(move |other| (other, one)))
            .filter(|&(one, other)| loses(one, other) || loses(other, one))
            .collect();
        // A named test decides the fate of a message on arrival, so its last messages still need their links' rules.
        let both_ways = cuts
            .iter()
            .flat_map(|&(one, other)| [(one, other), (other, one)]);
        let mut links: BTreeMap<_, _> = both_ways
            .map(|link| (link, Fate::Lose(Lost::Cut)))
            .collect();
        links.retain(|link, _| self.control.links.get(link) != Some(&Fate::Hold));
        self.control = Control {
            links,
            ..Control::default()
        };
        self.faults.heal(self.now_us);
        for node in 0..count {
            self.end_fault_at(u64::MAX, |fault| stops(fault, node));
        }
        self.end_faults();
        // Each link gets a fault of its own, so that the user can heal it alone.
        for (one, other) in cuts {
            self.begin(BRIDGE, vec![one, other], u64::MAX);
        }
        (0..count).for_each(|node| self.release_held(node, LATENCY_US));
        self.script = None;
        self.faults.plan.clear();
        (self.settings.test, self.settings.allowed) = (None, Allowed::default());
        self.settings.latency_us = LATENCY_US;
        self.enter(Phase::Faults);
        if self.clients.is_empty() {
            self.add_user();
        }
    }

    /// Gives a run without clients one. Its lane comes before the judge's.
    fn add_user(&mut self) {
        let (lane, run) = (self.own_lane(), &mut self.recorder.run);
        self.clients.push(Client::new(self.settings.seed, 1));
        run.clients.insert(USER, "c1".into());
        for message in &mut run.messages {
            message.from += usize::from(message.from >= lane);
            message.to += usize::from(message.to >= lane);
        }
    }

    /// Does the part of [`Judge::proceed`] that needs no script, no client and no deadline.
    fn proceed_manually(&mut self, now_us: u64) -> Vec<Order> {
        self.advance(now_us);
        for client in &mut self.clients {
            client.wakes_at_us = u64::MAX;
        }
        self.give_inputs();
        self.processes.take_orders()
    }

    /// Makes the next timer of each replica due that is to time out. Returns true if there is such a timer.
    ///
    /// One timer may not be enough: the first may be a heartbeat's, or only check a deadline.
    fn skip_to_timers(&mut self) -> bool {
        let mut is_due = false;
        for node in &mut self.nodes {
            let (Some(mut timeout), Some(wake_us)) =
                (node.forced_timeout.take(), node.alarm.wake_us)
            else {
                continue;
            };
            let skipped_us = wake_us.saturating_sub(self.now_us);
            if node.status == Status::Running
                && node.sent_total == timeout.sent_total
                && skipped_us <= timeout.left_us
            {
                timeout.left_us -= skipped_us;
                node.forced_timeout = Some(timeout);
                node.lead_us += skipped_us;
                node.alarm.wake_us = Some(self.now_us);
                is_due = true;
            }
        }
        is_due
    }

    /// Performs an action, and adds the messages that it loses to `removed`. Returns false if it is impossible.
    fn act(&mut self, action: &Action, removed: &mut Vec<(usize, u64)>) -> bool {
        let (count, now_us) = (self.nodes.len(), self.now_us);
        match *action {
            Action::Crash { node } => return node < count && self.crash(node),
            Action::Restart { node } => self.end_fault_at(now_us, |fault| stops(fault, node)),
            Action::Reboot { node } => {
                return self.act(&Action::Crash { node }, removed)
                    && self.act(&Action::Restart { node }, removed);
            }
            Action::Pause { node } | Action::TimeOut { node }
                if node >= count || !self.is_up(node) =>
            {
                return false;
            }
            Action::Pause { node } => self.begin(FaultKind::Pause, vec![node], u64::MAX),
            Action::TimeOut { node } => {
                self.nodes[node].forced_timeout = Some(ForcedTimeout {
                    sent_total: self.nodes[node].sent_total,
                    left_us: SKIP_US_MAX,
                });
                self.skip_to_timers();
                return self.nodes[node].forced_timeout.is_some();
            }
            Action::Cut { node, ref peers } => {
                for &peer in peers {
                    if node.max(peer) >= count || node == peer {
                        return false;
                    }
                    removed.extend(
                        self.cut(node, peer)
                            .into_iter()
                            .map(|place| (place, now_us)),
                    );
                }
            }
            Action::Heal { node, ref peers } => {
                self.end_fault_at(now_us, |fault| {
                    peers.iter().any(|&peer| separates(fault, node, peer))
                });
            }
            Action::Drop {
                from,
                to,
                ref name,
                sent_us,
            } => {
                let alike = self.in_flight(|message| {
                    (message.from, message.to, &message.kind) == (from, to, name)
                });
                let distance_us =
                    |&place: &usize| self.run().messages[place].sent_us.abs_diff(sent_us);
                let Some(place) = alike.into_iter().min_by_key(distance_us) else {
                    return false;
                };
                self.lose(&[place], Lost::Dropped);
                removed.push((place, now_us));
            }
            Action::Write { node, key, value } => {
                return self.send_for_user(node, key, Operation::Write(value.into()));
            }
            Action::Read { node, key } => return self.send_for_user(node, key, Operation::Read),
            Action::Cas {
                node,
                key,
                from,
                to,
            } => {
                let (expected, new) = (from.into(), to.into());
                return self.send_for_user(node, key, Operation::Cas { expected, new });
            }
        }
        self.end_faults();
        true
    }

    fn end_fault_at(&mut self, until_us: u64, is_meant: impl Fn(&Active) -> bool) {
        for fault in self
            .faults
            .active
            .iter_mut()
            .filter(|fault| is_meant(fault))
        {
            fault.until_us = until_us;
            self.recorder.run.faults[fault.recorded].until_us = until_us;
        }
    }

    fn crash(&mut self, node: usize) -> bool {
        if !self.is_up(node) {
            return false;
        }
        if self.settings.stage.is_some_and(|stage| stage < Stage::Disk) {
            self.begin(FaultKind::Pause, vec![node], u64::MAX);
            self.nodes[node].status = Status::Down;
        } else {
            // Random faults spare a replica that has saved nothing, but the user does not.
            let keeps = std::mem::replace(&mut self.nodes[node].keeps, true);
            self.begin(FaultKind::Kill, vec![node], u64::MAX);
            self.nodes[node].keeps = keeps;
        }
        true
    }

    /// Cuts a link, and returns the indices of the messages that were on it.
    fn cut(&mut self, one: usize, other: usize) -> Vec<usize> {
        if !self
            .faults
            .active
            .iter()
            .any(|fault| separates(fault, one, other))
        {
            self.begin(BRIDGE, vec![one, other], u64::MAX);
        }
        let lost = self.in_flight(|message| {
            [(one, other), (other, one)].contains(&(message.from, message.to))
        });
        self.lose(&lost, Lost::Cut);
        lost
    }

    /// Returns the indices of the matching messages that have neither arrived nor been lost, in ascending order.
    fn in_flight(&self, is_meant: impl Fn(&Message) -> bool) -> Vec<usize> {
        let messages = self.run().messages.iter().enumerate();
        messages
            .filter(|(_, message)| {
                message.arrived_us.is_none() && message.lost.is_none() && is_meant(message)
            })
            .map(|(place, _)| place)
            .collect()
    }

    /// Sends a request, and gives the user's previous one up.
    fn send_for_user(&mut self, node: usize, key: u32, operation: Operation) -> bool {
        if node >= self.nodes.len() || key as usize >= self.ledger.known.len().max(KEYS_MAX) {
            return false;
        }
        while self.ledger.known.len() <= key as usize {
            self.ledger.new_key();
        }
        if self.clients[USER].open.is_some() {
            self.end(USER, None, Completion::Info);
        }
        self.clients[USER].requests += 1;
        let is_read = matches!(operation, Operation::Read);
        if self.has_reads() || !is_read && self.settings.stage != Some(Stage::Elections) {
            self.call(USER, node, key, operation);
        } else {
            // The stage has no rule for this request yet, so its answer stays out of the history.
            let body = request_body(&operation, self.clients[USER].requests, key);
            self.send(self.nodes.len() + USER, node, operation.name(), body);
        }
        true
    }
}

/// True if a fault has killed or paused this replica, and no other.
fn stops(fault: &Active, node: usize) -> bool {
    matches!(fault.kind, FaultKind::Kill | FaultKind::Pause) && fault.nodes == [node]
}

fn separates(fault: &Active, one: usize, other: usize) -> bool {
    fault.loses(one, other, false).is_some()
}
