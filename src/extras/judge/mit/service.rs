//! Follows the service on top of each peer: its pauses, and its calls of `Start` and `Snapshot`.
//!
//! The lab's tester reads `applyCh` and calls `Snapshot` in one goroutine, and a named test only delays that goroutine.
//! So `Snapshot` can come after a newer `InstallSnapshot`, but never after that snapshot's `CondInstallSnapshot`.

use raftarium_sentence::sentence;

use super::calls::Call;
use super::replies::Meaning;
use super::rpc::{Request, Snapshot};
use super::{Watch, When};
use crate::Run;
use crate::data::failure::{
    Cause, Clue, Failure, Kind, LabAct, Predecessor, Problem, Seconds, Symptom,
};
use crate::data::run::FaultKind;
use crate::data::script::{Condition, Step};

/// In virtual time, other goroutines delay a call by at most this long.
const CALL_US_MAX: u64 = 2_000;

#[derive(Debug, Default)]
pub(super) struct Service {
    /// The calls of `Snapshot`, each with its index.
    pub(super) snapshots: Vec<(When, i64)>,
    /// The start of the pause, and then its end.
    pub(super) pause: Vec<When>,
}

impl Service {
    pub(super) fn has_snapshot_at(&self, index: i64) -> bool {
        self.snapshots.iter().rev().any(|&(_, own)| own == index)
    }
}

impl Watch {
    /// True if an `InstallSnapshot` has reached a peer while its service paused.
    pub(super) fn has_snapshot_in_pause(&self) -> bool {
        let [start, end] = self.service.pause[..] else {
            return false;
        };
        self.snapshots_since(start.at_us, end).next().is_some()
    }

    /// Replaces the advice of a failure that a call of the service explains.
    pub(super) fn explain_by_service(&self, run: &mut Run) {
        let Some(failure) = &mut run.failure else {
            return;
        };
        self.explain_late_snapshot_call(failure);
        self.explain_lag_in_test(failure);
        // A kill or a hang can hide the result of `Start`, and the call for the last command may still be running.
        let knows_results = self.given.is_none()
            && self.stuck.is_none()
            && run.faults.iter().all(|fault| fault.kind != FaultKind::Kill);
        let is_unaccepted = |&index: &i64| {
            self.applies.command_at(index).is_some() && self.applies.started_us(index).is_none()
        };
        if knows_results
            && (failure.is_outage() || failure.kind == Kind::Linearizability)
            && let Some(index) = (1..self.applies.highest()).find(is_unaccepted)
        {
            failure.clues = vec![Clue::Fact(sentence!(never_accepted, index))];
            failure.causes = vec![Cause::StartRefuses];
        }
    }

    /// A peer that lags in a named test gets the test's own advice, unless it has all that it needs to apply more.
    fn explain_lag_in_test(&self, failure: &mut Failure) {
        let Some(Symptom::Unmet {
            step: Step::Expect(Condition::CaughtUp),
            ..
        }) = failure.symptom.as_deref()
        else {
            return;
        };
        if self.stuck.is_some() {
            return;
        }
        let at_us = failure.at_us.saturating_sub(self.wait_us / 2);
        let idle = (0..self.names.len())
            .map(|node| When { node, at_us })
            .find(|&when| {
                let due = self.applies.index_of(when.node) + 1;
                let calls = self.handled_by(when).into_iter();
                let mut accepted = calls
                    .filter(|call| call.says(Meaning::Yes))
                    .filter_map(Call::append);
                self.understands_entries()
                    && self.replication.has_stored(when.node, due)
                    && accepted.any(|append| append.end >= due && append.commit >= Some(due))
            });
        match idle.map(|when| self.newest_snapshot(when) >= Some(self.applies.index_of(when.node)))
        {
            Some(false) => failure.causes = vec![Cause::CommitNotLearned],
            Some(true) => failure.causes = vec![Cause::SnapshotOrder],
            None => failure
                .causes
                .retain(|&cause| cause != Cause::SnapshotOrder),
        }
    }

    /// Blames a call of `Snapshot` that came after a newer `InstallSnapshot`, if the failure shows that it did harm.
    fn explain_late_snapshot_call(&self, failure: &mut Failure) {
        let is_own = |(when, _): &&(When, i64)| {
            failure
                .node
                .as_ref()
                .is_none_or(|node| *node == self.names[when.node])
        };
        let Some(&(when, index)) = self.service.snapshots.iter().rfind(is_own) else {
            return;
        };
        let Some(end) = self.newest_snapshot(when).filter(|&end| end > index) else {
            return;
        };
        let did_harm = match failure.symptom.as_deref() {
            Some(Symptom::Replica {
                problem:
                    Problem::Panicked {
                        place: Some(place), ..
                    },
                ..
            }) => place.0.iter().any(|frame| frame.starts_with("Snapshot ")),
            // The older bytes have replaced the newer ones.
            Some(Symptom::Lab { did, .. }) => match *did {
                LabAct::Delivered {
                    index: claimed,
                    holds,
                } => (holds, claimed) == (index, end),
                LabAct::AppliedOutOfOrder {
                    index: applied,
                    after: Predecessor::SavedSnapshot(saved),
                    ..
                } => (saved, applied) == (index, end + 1),
                _ => false,
            },
            // A panic under the lab's tester names no peer or function, so only its time can point to the call.
            None => {
                failure.may_be(Cause::IndexOutOfRange) && failure.at_us <= when.at_us + CALL_US_MAX
            }
            _ => false,
        };
        if did_harm {
            let at = Seconds(when.at_us);
            failure
                .clues
                .push(Clue::Fact(sentence!(late_snapshot_call, at, index, end)));
            if failure.symptom.is_some() {
                failure.causes.clear();
            }
            failure.causes.insert(0, Cause::LateSnapshotCall);
        }
    }

    /// Returns the highest index of the snapshots that have reached a peer since its last start.
    fn newest_snapshot(&self, when: When) -> Option<i64> {
        let boot_us = self.boots_us[when.node]
            .iter()
            .rfind(|&&us| us <= when.at_us);
        let arrived = self.snapshots_since(boot_us.copied().unwrap_or(0), when);
        arrived.filter_map(|snapshot| snapshot.end).max()
    }

    /// Returns the snapshots that have reached a peer in a period.
    fn snapshots_since(&self, since_us: u64, until: When) -> impl Iterator<Item = &Snapshot> {
        let calls = self.handled_by(until).into_iter();
        calls.filter_map(move |call| match &call.request {
            Request::Snapshot(snapshot) if call.out.arrived_us >= Some(since_us) => Some(snapshot),
            _ => None,
        })
    }
}
