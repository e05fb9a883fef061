//! Notices a storm: messages that multiply between two replicas, and achieve nothing.
//!
//! A leader that retries each refusal at once starts one more endless exchange with every heartbeat. The run would
//! fail at its deadline, but only after minutes of computing.
//!
//! A correct replica may be wasteful, and must keep its pass. So a storm needs more messages than one timer or one
//! exchange can send, for half a second, while the receiver's log stands still and the sender is not searching it.

use std::collections::BTreeMap;

use raftarium_sentence::sentence;

use super::Judge;
use super::network::Packet;
use crate::checks::inferred::numbers;
use crate::checks::raft::View;
use crate::checks::stepping_back::{STEP_MAX, SteppingBack};
use crate::data::failure::{Cause, Kind, Length, Problem};
use crate::data::run::Role;
use crate::short;

/// Messages are counted in periods of this length.
const PERIOD_US: u64 = 100_000;
/// The highest load of one link in a calm period. A timer's message counts once, and a reaction to a message twice. So
/// the shortest timer and the fastest exchange both have a load of 100.
const CALM_MAX: u64 = 120;
/// Each request of a client justifies this much more load.
const PER_REQUEST: u64 = 20;
/// Messages that double in each round are stopped within their first period: at this load, and this many in flight.
const EXPLOSION_MIN: u64 = 2_000;
/// This many messages to a follower that lacks nothing make a storm within two periods.
const NEEDLESS_MIN: u64 = 1_000;
/// The number of consecutive periods that make a storm. A burst of delayed messages is over sooner.
const PERIODS_MIN: u64 = 5;

/// The recent traffic between the replicas.
#[derive(Debug, Default)]
pub(super) struct Storms {
    /// The traffic by sender and receiver.
    links: BTreeMap<(usize, usize), Traffic>,
    /// The time until which messages that a fault has held back may cause a burst.
    burst_until_us: u64,
}

#[derive(Debug, Default)]
struct Traffic {
    /// The current period, counted from the start of the run.
    period: u64,
    /// The load in this period, and the part of it that requests justify.
    load: u64,
    justified: u64,
    /// The number of periods before this one that were not calm.
    earlier_periods: u64,
    /// The messages of all these periods, and the arrival of the first.
    count: u64,
    since_us: u64,
    /// The receiver's last index, commit index and snapshot.
    log: [u64; 3],
    position: Position,
}

/// The sender's way through its log or its snapshot, since the last calm period.
#[derive(Debug, Default)]
struct Position {
    stepping_back: SteppingBack,
    /// The highest value of each field.
    highest: BTreeMap<String, u64>,
}

impl Traffic {
    fn exceeds(&self, load: u64) -> bool {
        self.load > load + self.justified
    }

    /// Counts a message that has arrived.
    fn note(&mut self, now_us: u64, text: &str, load: u64, [sender, receiver]: [View; 2]) {
        let period = now_us / PERIOD_US;
        let log = [receiver.last, receiver.commit, receiver.snapshot];
        let is_heavy = self.exceeds(CALM_MAX);
        let was_calm = period > self.period + u64::from(is_heavy);
        // Reading the numbers of every message would slow down ordinary runs.
        let has_moved = (is_heavy || self.earlier_periods > 0)
            && self.position.has_moved(text, sender, receiver);
        if log != self.log || was_calm || has_moved {
            *self = Self {
                period,
                log,
                since_us: now_us,
                // An index that circles is no progress.
                position: if has_moved {
                    std::mem::take(&mut self.position)
                } else {
                    Position::default()
                },
                ..Self::default()
            };
        } else if period > self.period {
            self.earlier_periods += 1;
            (self.period, self.load, self.justified) = (period, 0, 0);
        }
        self.load += load;
        self.count += 1;
    }
}

impl Position {
    /// True if a message steps back or forward. A higher number may be a message's id, so it counts only if it could
    /// be an index in the sender's log, or the offset in a snapshot.
    fn has_moved(&mut self, text: &str, sender: View, receiver: View) -> bool {
        let may_send_snapshot = receiver.commit < sender.snapshot;
        let mut has_risen = false;
        let mut near_log = Vec::new();
        for (name, value) in numbers(text) {
            let may_rise = value <= sender.last || may_send_snapshot && name != "msgid";
            let highest = self.highest.entry(name.clone()).or_insert(value);
            has_risen |= may_rise && value > *highest;
            *highest = value.max(*highest);
            // The messages of a storm overtake each other, so their ids would seem to step back without end.
            if value <= sender.last.saturating_add(STEP_MAX) {
                near_log.push((name, value));
            }
        }
        let steps = self.stepping_back.note(near_log.into_iter());
        has_risen || steps.is_some()
    }
}

impl Judge {
    /// Counts a message that has reached a replica, and fails the run if it completes a storm.
    pub(super) fn watch_storm(&mut self, packet: &Packet, in_flight: usize) {
        let Some(Storms {
            links,
            burst_until_us,
        }) = &mut self.seen.storms
        else {
            return;
        };
        let (from, to, now_us) = (packet.from, packet.to, self.now_us);
        if now_us > packet.sent_us + 2 * PERIOD_US {
            *burst_until_us = now_us + PERIODS_MIN * PERIOD_US;
        }
        if from >= self.nodes.len() {
            for traffic in links.values_mut() {
                traffic.justified += PER_REQUEST;
            }
            return;
        }
        let [sender, receiver] = [from, to].map(|node| self.recorder.checker.view(node));
        // A leader's log stands still while it repairs another, so the replies prove nothing.
        let is_reply = receiver.role == Role::Leader;
        // A leader that a fault keeps from its majority may go on asking the followers that it has.
        let is_cut_off = !self.faults.active.is_empty() || !self.control.links.is_empty();
        let is_waiting =
            sender.commit < sender.last || self.clients.iter().any(|it| it.open.is_some());
        let is_level = (receiver.last, receiver.last_term) == (sender.last, sender.last_term);
        if from == to || is_reply || is_cut_off && is_waiting && is_level {
            return;
        }
        let traffic = links.entry((from, to)).or_default();
        let load = 1 + u64::from(packet.is_reaction);
        traffic.note(now_us, &packet.text, load, [sender, receiver]);
        let explodes = traffic.exceeds(EXPLOSION_MIN) && in_flight as u64 > EXPLOSION_MIN;
        let is_needless = is_level && traffic.earlier_periods >= 2 && traffic.count >= NEEDLESS_MIN;
        let is_plain = (explodes || is_needless) && now_us > *burst_until_us;
        if is_plain || traffic.earlier_periods >= PERIODS_MIN {
            let (count, length) = (traffic.count, Length(now_us - traffic.since_us));
            let flood = sentence!(flood_storm, count, node = self.name(to), length);
            let text = short(&packet.text);
            let problem = Problem::Floods { flood, text };
            self.blame(Kind::Form, from, problem, Cause::Flood);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Sends a message every `gap_us` for three seconds, and returns the time of the storm.
    fn storm_us(gap_us: usize, snapshot: u64, index: impl Fn(u64) -> u64) -> Option<u64> {
        let (mut traffic, receiver) = (Traffic::default(), View::default());
        let sender = View {
            snapshot,
            last: 300,
            ..receiver
        };
        (0..3_000_000).step_by(gap_us).find(|&us| {
            let text = format!(r#"{{"after":{}}}"#, index(us));
            traffic.note(us, &text, 1, [sender, receiver]);
            traffic.earlier_periods >= PERIODS_MIN
        })
    }

    #[test]
    fn a_storm_needs_more_messages_than_one_timer_can_send() {
        assert_eq!(storm_us(500, 0, |_| 7), Some(500_000));
        assert_eq!(storm_us(1_000, 0, |_| 7), None);
    }

    #[test]
    fn stepping_through_a_log_or_a_snapshot_is_progress_but_a_rising_id_is_not() {
        assert_eq!(storm_us(500, 0, |us| 900 - us / 10_000), None);
        assert_eq!(storm_us(500, 0, |us| us / 10_000), None);
        assert_eq!(storm_us(500, 30, |us| 900 + us / 10_000), None);
        assert_eq!(storm_us(500, 0, |us| us), Some(500_000));
    }
}
