//! The script that kills replicas at the worst moment, right after they have voted.
//!
//! A forgotten vote does harm only if a second candidate asks in the same term, before the voter hears from
//! the first. Randomly timed faults almost never cause that. The script does, without parsing any message:
//!
//! 1. All nodes are killed, so there is no leader. The first node to send a message after that is a
//!    candidate.
//! 2. The candidate reaches just enough voters. The other nodes, its rivals, learn nothing of its term.
//! 3. Each voter is killed as soon as it has answered, and the candidate's messages are dropped.
//! 4. Once a voter has answered a rival too, both sides reach the voters, but not each other.
//!
//! If the voters remember their votes, this is just another partition. Otherwise two leaders of one term
//! commit different entries.

use super::Judge;
use super::faults::BRIDGE;
use crate::data::run::FaultKind;

/// The time without faults before the script begins, so that terms and logs can become equal.
const CALM_US: u64 = 200_000;
/// The time for which all nodes are down. It exceeds any message's delay, because a node that replies to an
/// old message would look like a candidate.
const BLACKOUT_US: u64 = 210_000;
const MOMENT_US: u64 = 20_000;

#[derive(Debug)]
pub(super) struct KillVoters {
    until_us: u64,
    /// The time at which to kill all nodes, or `None` once they have been killed.
    blackout_us: Option<u64>,
    candidate: Option<usize>,
    /// For each node, the number of further replies to the candidate after which the node counts as having
    /// voted.
    answers: Vec<u8>,
    /// The nodes that have just voted, and are about to be killed.
    doomed: Vec<usize>,
}

impl Judge {
    /// Starts the script. With `expects_pre_vote`, a voter's second reply counts as its vote (thesis §9.6).
    pub(super) fn begin_voter_kills(&mut self, until_us: u64, expects_pre_vote: bool) {
        self.faults.heal(self.now_us);
        self.faults.voter_kills = Some(KillVoters {
            until_us,
            blackout_us: Some(self.now_us + CALM_US),
            candidate: None,
            answers: vec![1 + u8::from(expects_pre_vote); self.nodes.len()],
            doomed: Vec::new(),
        });
    }

    /// Performs the kills of the script that are due.
    pub(super) fn kill_voters(&mut self) {
        let now_us = self.now_us;
        let Some(mut script) = self
            .faults
            .voter_kills
            .take()
            .filter(|it| now_us < it.until_us)
        else {
            return;
        };
        if script
            .blackout_us
            .take_if(|us| *us <= now_us && self.is_ready())
            .is_some()
        {
            self.begin(
                FaultKind::Kill,
                (0..self.nodes.len()).collect(),
                now_us + BLACKOUT_US,
            );
        }
        if let Some(candidate) = script.candidate.filter(|_| !script.doomed.is_empty()) {
            self.begin(
                FaultKind::Kill,
                std::mem::take(&mut script.doomed),
                now_us + MOMENT_US,
            );
            if self
                .faults
                .active
                .iter()
                .all(|it| it.kind != FaultKind::Mute)
            {
                self.begin(FaultKind::Mute, vec![candidate], script.until_us);
            }
        }
        self.faults.voter_kills = Some(script);
    }

    /// Advances the script when one node sends a message to another.
    pub(super) fn watch_election(&mut self, from: usize, to: usize) {
        let count = self.nodes.len();
        let is_alive = self.nodes[from].status == super::Status::Running;
        let Some(script) = self
            .faults
            .voter_kills
            .as_mut()
            .filter(|it| it.blackout_us.is_none() && is_alive)
        else {
            return;
        };
        let candidate = script.candidate.unwrap_or(from);
        let is_voter =
            |node: usize| (1..=count / 2).contains(&((node + count - candidate) % count));
        if script.candidate.replace(candidate).is_none() {
            let apart = (0..count)
                .map(|more| (candidate + more) % count)
                .filter(|&it| !is_voter(it));
            let until_us = script.until_us;
            self.begin(BRIDGE, apart.collect(), until_us);
        } else if is_voter(from) && to == candidate && script.answers[from] > 0 {
            script.answers[from] -= 1;
            if script.answers[from] == 0 {
                script.doomed.push(from);
            }
        } else if is_voter(from) && to != candidate {
            for fault in self
                .faults
                .active
                .iter_mut()
                .filter(|it| it.kind == FaultKind::Mute)
            {
                fault.until_us = fault.until_us.min(self.now_us + MOMENT_US);
            }
        }
    }
}
