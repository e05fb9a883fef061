//! A kill at the worst moment: right after a vote.
//!
//! A forgotten vote does harm only if a second candidate asks in the same term, before the voter hears from the first.
//! Faults at random moments almost never bring that about. The ambush does, without reading a message:
//!
//! 1. All nodes are killed, so nobody leads. The first that speaks after that is a candidate.
//! 2. It reaches just enough voters. The others, its rivals, learn nothing of its term.
//! 3. Each voter is killed as soon as it has answered, and the candidate is silenced.
//! 4. Once a voter has answered a rival too, both sides reach the voters, but not each other.
//!
//! If the voters remember, that is one more partition. If not, two leaders of one term commit different entries.

use super::Judge;
use super::faults::BRIDGE;
use crate::run::FaultKind;

/// All is whole for so long before it begins, so that terms and logs are alike.
const CALM_US: u64 = 200_000;
/// Longer than any message takes: an answer to an old one would look like a candidate.
const BLACKOUT_US: u64 = 210_000;
const MOMENT_US: u64 = 20_000;

#[derive(Debug)]
pub(super) struct Ambush {
    until_us: u64,
    /// When all are to be killed, until they are.
    blackout_us: Option<u64>,
    candidate: Option<usize>,
    /// By node: how many more answers to the candidate until it has voted.
    answers: Vec<u8>,
    /// Those that have just voted.
    doomed: Vec<usize>,
}

impl Judge {
    /// With `expects_pre_vote` the second answer is taken for the vote (thesis §9.6).
    pub(super) fn lay_ambush(&mut self, until_us: u64, expects_pre_vote: bool) {
        self.heal();
        self.ambush = Some(Ambush {
            until_us,
            blackout_us: Some(self.now_us + CALM_US),
            candidate: None,
            answers: vec![1 + u8::from(expects_pre_vote); self.nodes.len()],
            doomed: Vec::new(),
        });
    }

    /// Kills whom the ambush has in its sights.
    pub(super) fn spring_ambush(&mut self) {
        let now_us = self.now_us;
        let Some(mut ambush) = self.ambush.take().filter(|it| now_us < it.until_us) else {
            return;
        };
        if ambush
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
        if let Some(candidate) = ambush.candidate.filter(|_| !ambush.doomed.is_empty()) {
            self.begin(
                FaultKind::Kill,
                std::mem::take(&mut ambush.doomed),
                now_us + MOMENT_US,
            );
            if self.faults.iter().all(|it| it.kind != FaultKind::Mute) {
                self.begin(FaultKind::Mute, vec![candidate], ambush.until_us);
            }
        }
        self.ambush = Some(ambush);
    }

    /// Sees a message leave.
    pub(super) fn watch_election(&mut self, from: usize, to: usize) {
        let count = self.nodes.len();
        let is_alive = self.nodes[from].status == super::Status::Running;
        let Some(ambush) = self
            .ambush
            .as_mut()
            .filter(|it| it.blackout_us.is_none() && is_alive)
        else {
            return;
        };
        let candidate = ambush.candidate.unwrap_or(from);
        let is_voter =
            |node: usize| (1..=count / 2).contains(&((node + count - candidate) % count));
        if ambush.candidate.replace(candidate).is_none() {
            let apart = (0..count)
                .map(|more| (candidate + more) % count)
                .filter(|&it| !is_voter(it));
            let until_us = ambush.until_us;
            self.begin(BRIDGE, apart.collect(), until_us);
        } else if is_voter(from) && to == candidate && ambush.answers[from] > 0 {
            ambush.answers[from] -= 1;
            if ambush.answers[from] == 0 {
                ambush.doomed.push(from);
            }
        } else if is_voter(from) && to != candidate {
            for fault in self
                .faults
                .iter_mut()
                .filter(|it| it.kind == FaultKind::Mute)
            {
                fault.until_us = fault.until_us.min(self.now_us + MOMENT_US);
            }
        }
    }
}
