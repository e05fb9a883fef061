//! The hold that a [named test](crate::stages::named) has on links and timers.
//!
//! A link's rule applies when a message is due, and not when it is sent. So a test can see a replica's step, and then
//! still catch the messages of that step.
//!
//! The judge does not know a replica's timers, but in lock-step it gives the replica the time. It stops the clock of
//! every idle follower and candidate, so that only the timer of a chosen replica expires. A leader's clock never stops,
//! and no clock runs fast, so leases stay safe.

use std::collections::BTreeMap;

use super::Judge;
use crate::data::run::{Lost, Role};

/// A stopped clock runs for this long after each message, so that the replica can finish work that it has put off.
const HANDLING_US: u64 = 25_000;

/// The fate of the messages on one direction of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fate {
    Deliver,
    Lose(Lost),
    Hold,
    /// The message is delivered, and a copy is held.
    Copy,
}

#[derive(Debug, Default)]
pub(super) struct Control {
    /// The rules of single links, by sender and receiver.
    pub(super) links: BTreeMap<(usize, usize), Fate>,
    pub(super) stops_clocks: bool,
    /// The replica whose timer is to expire. No other replica can win an election meanwhile.
    pub(super) chosen: Option<usize>,
    /// True if the clocks of connected followers run too. Some voters refuse until they miss their leader themselves.
    pub(super) ages_voters: bool,
    /// True if the chosen replica is in an election that it must not win, so that it starts another.
    pub(super) ends_election: bool,
}

impl Judge {
    /// Returns the time until which a replica's clock runs.
    pub(super) fn clock_stops_us(&self, node: usize) -> u64 {
        let control = &self.control;
        let runs = !control.stops_clocks
            || control.chosen == Some(node)
            || match self.recorder.checker.view(node).role {
                Role::Leader => true,
                Role::Follower => control.ages_voters && self.is_connected(node),
                _ => false,
            };
        if runs {
            u64::MAX
        } else {
            self.nodes[node].handled_us + HANDLING_US
        }
    }

    /// Takes the last `passed_us` off the clocks that stood still in that time.
    pub(super) fn stop_clocks(&mut self, passed_us: u64) {
        for place in 0..self.nodes.len() {
            let stopped_us = self
                .now_us
                .saturating_sub(self.clock_stops_us(place))
                .min(passed_us);
            let node = &mut self.nodes[place];
            node.lag_us += stopped_us;
            node.alarm.shift(stopped_us);
        }
    }

    /// Returns the fate of a message between replicas that is due now.
    pub(super) fn fate(&self, from: usize, to: usize) -> Fate {
        match self.control.links.get(&(from, to)) {
            Some(Fate::Hold) => Fate::Hold,
            _ if !self.is_connected(from) || !self.is_connected(to) => Fate::Lose(Lost::Cut),
            _ if self.hinders_chosen(from, to) => Fate::Lose(Lost::Dropped),
            rule => rule.copied().unwrap_or(Fate::Deliver),
        }
    }

    /// True if a message could restart the chosen replica's timer, or elect another replica.
    fn hinders_chosen(&self, from: usize, to: usize) -> bool {
        let Some(chosen) = self.control.chosen else {
            return false;
        };
        let [sender, receiver] = [from, to].map(|node| self.recorder.checker.view(node));
        let campaigns = |role| matches!(role, Role::Candidate | Role::PreCandidate);
        if self.control.ends_election && [from, to].contains(&chosen) {
            return true;
        }
        if from == chosen {
            return sender.role == Role::Follower && campaigns(receiver.role);
        }
        // A stale leader's messages pass, because their refusals make it step down.
        if sender.role == Role::Leader {
            return sender.term >= receiver.term;
        }
        to != chosen && campaigns(receiver.role)
    }
}
