//! Checks that every replica applies all committed entries once the faults have ended. A majority is enough
//! to answer clients, so their answers don't reveal a replica that lags.

use std::collections::BTreeMap;

use super::{Verdict, Watch, When};
use crate::Run;
use crate::data::failure::{Breach, Cause, Doubt, Kind, LabAct, Seconds};

/// The run becomes undecided if a lagging replica still makes progress, but has not reached the goal this
/// many times `wait_us` after the goal was set.
const EXTENSION_MAX: u64 = 3;

#[derive(Debug, Default)]
pub(super) struct CatchUp {
    /// True if all faults have ended, and the next committed index is to become the goal that every replica
    /// must reach.
    needs_goal: bool,
    goal: Option<Goal>,
    /// The number of faults that the run had when `needs_goal` was last set, so that a further fault causes a
    /// new goal. It is `None` while a fault lasts.
    faults_seen: Option<usize>,
}

/// The index that every replica must apply to count as caught up. It is the first index that was committed
/// after the last fault.
#[derive(Debug)]
struct Goal {
    index: i64,
    since_us: u64,
    /// By replica: the time of its last progress.
    progress_us: BTreeMap<usize, u64>,
    /// For each replica and term, the lowest `prevLogIndex` that it has been sent since the goal was set.
    probed: BTreeMap<(usize, i64), i64>,
}

impl CatchUp {
    pub(super) fn is_waiting(&self) -> bool {
        self.goal.is_some()
    }

    pub(super) fn note_commit(&mut self, index: i64, since_us: u64) {
        if std::mem::take(&mut self.needs_goal) {
            self.goal = Some(Goal {
                index,
                since_us,
                progress_us: BTreeMap::new(),
                probed: BTreeMap::new(),
            });
        }
    }

    pub(super) fn note_progress(&mut self, node: usize, at_us: u64) {
        if let Some(goal) = &mut self.goal {
            goal.progress_us.insert(node, at_us);
        }
    }

    /// Records the `prevLogIndex` that a follower was sent. A new lowest value counts as progress, because
    /// the leader is searching backwards for a matching entry.
    pub(super) fn note_probe(&mut self, node: usize, term: i64, previous: i64, at_us: u64) {
        if let Some(goal) = &mut self.goal {
            let lowest = goal.probed.entry((node, term)).or_insert(previous);
            if previous < *lowest {
                *lowest = previous;
                goal.progress_us.insert(node, at_us);
            }
        }
    }
}

impl Watch {
    pub(super) fn check_catch_up(&mut self, now_us: u64, run: &Run) -> Verdict {
        let state = &mut self.catch_up;
        if run.faults.iter().any(|fault| fault.until_us > now_us) {
            *state = CatchUp::default();
        } else if state.faults_seen.replace(run.faults.len()) != Some(run.faults.len()) {
            (state.needs_goal, state.goal) = (true, None);
        }
        let Some(goal) = &state.goal else {
            return Ok(());
        };
        let behind = (0..self.names.len()).filter(|&node| self.applies.index_of(node) < goal.index);
        let progress_us = |node| {
            goal.progress_us
                .get(&node)
                .copied()
                .unwrap_or(goal.since_us)
        };
        let Some((last_us, node)) = behind.map(|node| (progress_us(node), node)).min() else {
            state.goal = None;
            return Ok(());
        };
        if now_us < last_us + self.wait_us {
            if now_us > goal.since_us + EXTENSION_MAX * self.wait_us {
                self.doubt = Some(Doubt::SlowRepair);
            }
            return Ok(());
        }
        // A new leader that does not know of the commit learns of it only with an entry of its own (§5.4.2).
        let idle = self
            .replication
            .idle_term()
            .filter(|&term| !self.applies.has_started_in(term))
            .and_then(|term| self.votes.leader_of(term));
        if idle.is_some_and(|leader| self.applies.index_of(leader) < goal.index) {
            (state.needs_goal, state.goal) = (true, None);
            return Ok(());
        }
        let (index, reached) = (goal.index, self.applies.index_of(node));
        let did = LabAct::Lagged {
            reached,
            wait: Seconds(self.wait_us),
            index,
            at: Seconds(goal.since_us),
        };
        let causes = if self.replication.has_stored(node, index) {
            &[Cause::CommitNotLearned]
        } else if self.applies.may_be_compacted(reached + 1) {
            &[Cause::SnapshotNotSent]
        } else {
            &[Cause::LogNotRepaired]
        };
        let mut failure = self.blame(
            When {
                node,
                at_us: now_us,
            },
            Breach::Lags,
            did,
            causes,
        );
        failure.kind = Kind::Silent;
        Err(failure)
    }
}
