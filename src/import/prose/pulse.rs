//! A look ahead and back in the log: whether a leader goes on.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{Clock, Role};

use super::calls::DELIVERY_US;
use super::talk::{Part, Talk, Way};
use super::{Said, Source};

/// Heartbeats are closer together than this.
pub(super) const BEAT_US: u64 = 250_000;

/// When servers sent what only leaders send, and when they named a new role.
pub(super) struct Pulse {
    /// Heartbeats are closer together than this. Where lines have no times, each counts a millisecond.
    pub(super) gap_us: u64,
    end_us: u64,
    /// By server and time, with the term if it is named.
    beats: BTreeMap<(usize, u64), Option<u64>>,
    /// By sender and time: the heartbeats that others say they got.
    heard: BTreeSet<(usize, u64)>,
    changes: BTreeSet<(usize, u64)>,
    /// When they called themselves leaders.
    claims: BTreeSet<(usize, u64)>,
    /// By time and server.
    wins: BTreeSet<(u64, usize)>,
    /// Whether leaders tell of each round of heartbeats, so that silence means something.
    is_steady: bool,
}

impl Pulse {
    pub(super) fn of(said: &[Said], lanes: &BTreeMap<u64, usize>, clock: Clock) -> Self {
        let is_request =
            |it: Talk| (it.way, it.part, it.kind) == (Way::Out, Some(Part::Request), None);
        let key = |it: &Said| (it.node, it.at_us);
        let mut pulse = Self {
            is_steady: false,
            gap_us: if clock == Clock::Order {
                30_000
            } else {
                BEAT_US
            },
            end_us: said.last().map_or(0, |it| it.at_us),
            beats: said
                .iter()
                .filter(|it| it.meaning.beats || it.meaning.talk.is_some_and(is_request))
                .map(|it| (key(it), it.meaning.term))
                .collect(),
            heard: said
                .iter()
                .filter_map(|it| {
                    let talk = it.meaning.talk.filter(|it| it.is_heartbeat)?;
                    let is_arrival =
                        talk.way == Way::In && matches!(talk.part, None | Some(Part::Request));
                    Some((*lanes.get(&talk.peer?).filter(|_| is_arrival)?, it.at_us))
                })
                .collect(),
            claims: said
                .iter()
                .filter(|it| {
                    it.meaning.is == Some(Role::Leader)
                        && it.meaning.becomes.is_none()
                        && !it.meaning.has_failed()
                })
                .map(key)
                .collect(),
            wins: said
                .iter()
                .filter(|it| it.meaning.becomes == Some(Role::Leader))
                .map(|it| (it.at_us, it.node))
                .collect(),
            changes: said
                .iter()
                .filter(|it| it.meaning.becomes.is_some() && it.source != Source::Late)
                .map(key)
                .collect(),
        };
        // A log that has only the requests with entries rests for long within a reign.
        let (mut steady_us, mut resting_us) = (0, 0);
        for (one, next) in pulse.beats.keys().zip(pulse.beats.keys().skip(1)) {
            match next.1.checked_sub(one.1).filter(|_| one.0 == next.0) {
                Some(us) if us < pulse.gap_us => steady_us += us,
                Some(us) if pulse.keeps_role(one.0, one.1, next.1) => resting_us += us,
                _ => {}
            }
        }
        pulse.is_steady = steady_us >= 2 * pulse.gap_us && resting_us * 10 < steady_us;
        pulse
    }

    /// Whether it goes on as the leader of a term. A faulty Raft may, whatever it has heard.
    pub(super) fn goes_on(&self, node: usize, at_us: u64, term: u64) -> bool {
        // Its last requests may still be leaving. Where the log ends, there is no later round to wait for.
        let wait_us = self.gap_us
            / if at_us + self.gap_us / 2 < self.end_us {
                6
            } else {
                25
            };
        let soon = (node, at_us + wait_us)..(node, at_us + self.gap_us);
        let heard = || Some((self.heard.range(soon.clone()).next()?, &None));
        let next = self.beats.range(soon.clone()).next().or_else(heard);
        next.is_some_and(|(&beat, named)| {
            named.is_none_or(|it| it == term) && self.keeps_role(node, at_us, beat.1)
        })
    }

    /// Whether it sends or speaks as a leader again before it names another role. `None` if the log can't tell.
    pub(super) fn beats_again(&self, node: usize, at_us: u64) -> Option<bool> {
        let mut claims = self
            .claims
            .range((node, at_us + self.gap_us / 6)..(node, at_us + 2 * self.gap_us));
        if !self.wins.is_empty()
            && claims
                .next()
                .is_some_and(|it| self.keeps_role(node, at_us, it.1))
        {
            return Some(true);
        }
        self.beats.range((node, 0)..(node, at_us)).next()?;
        match self.beats.range((node, at_us)..(node + 1, 0)).next() {
            Some((&beat, _)) if !self.keeps_role(node, at_us, beat.1) => Some(false),
            Some(_) => (!self.wins.is_empty()).then_some(true),
            None => (at_us + self.gap_us < self.end_us).then_some(false),
        }
    }

    fn keeps_role(&self, node: usize, from_us: u64, until_us: u64) -> bool {
        self.changes
            .range((node, from_us)..=(node, until_us))
            .next()
            .is_none()
    }

    /// Whether it has named a new role before.
    pub(super) fn has_changed(&self, node: usize, at_us: u64) -> bool {
        self.changes
            .range((node, 0)..(node, at_us))
            .next()
            .is_some()
    }

    /// Whether it is the next to win an election, and in a moment.
    pub(super) fn wins_soon(&self, node: usize, at_us: u64) -> bool {
        self.wins
            .range((at_us, 0)..(at_us + DELIVERY_US, 0))
            .next()
            .is_some_and(|it| it.1 == node)
    }

    /// Whether this is the last that it does as a leader, with no word of why, in a log that has all heartbeats.
    pub(super) fn ceases(&self, node: usize, elected_us: u64, at_us: u64) -> bool {
        let beats = |from_us: u64, until_us: u64| {
            self.beats
                .range((node, from_us)..(node, until_us))
                .next()
                .is_some()
        };
        let acts = || {
            at_us == elected_us || beats(at_us, at_us + 1) || self.claims.contains(&(node, at_us))
        };
        if !self.is_steady || !acts() {
            return false;
        }
        let change = self.changes.range((node, at_us + 1)..(node + 1, 0)).next();
        let change_us = change.map_or(u64::MAX, |it| it.1);
        change_us.min(self.end_us) > at_us + self.gap_us
            && !beats(at_us + 1, change_us)
            && self
                .claims
                .range((node, at_us + 1)..(node, change_us))
                .next()
                .is_none()
            && !self.wins.contains(&(change_us, node))
    }
}
