//! What a search has tried, so that one without a find says how much that means.

use serde::{Deserialize, Serialize};

use super::SearchReport;
use super::future::Future;
use crate::sim::action::Action;
use crate::sim::scenario::StoryEvent;

/// What may go wrong in a future.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum FaultKind {
    /// Replicas crash, and restart.
    Crashes,
    /// Replicas are paused, and resume.
    Pauses,
    /// Links are cut, and healed.
    Partitions,
    /// Single messages are late, lost or doubled.
    Messages,
    /// Election timers run out early.
    Timeouts,
    /// Clocks run at other rates.
    Clocks,
    /// The members change.
    Membership,
    /// The leader hands over.
    Transfers,
    /// Snapshots are taken.
    Snapshots,
    /// Disks lose what was saved on them. Raft does not promise to survive that.
    Disks,
}

impl FaultKind {
    /// `None` for requests, repairs and other dice.
    pub fn of(action: &Action) -> Option<Self> {
        Some(match action {
            Action::Crash { .. } => Self::Crashes,
            Action::Pause { .. } => Self::Pauses,
            Action::Cut { .. } | Action::Isolate { .. } | Action::Partition { .. } => {
                Self::Partitions
            }
            Action::HoldNext { .. } | Action::Drop { .. } | Action::Duplicate { .. } => {
                Self::Messages
            }
            Action::TimeOut { .. } => Self::Timeouts,
            Action::SetClock { .. } => Self::Clocks,
            Action::ChangeMembership { .. } => Self::Membership,
            Action::TransferLeadership { .. } => Self::Transfers,
            Action::TakeSnapshot { .. } => Self::Snapshots,
            Action::ForgetVote { .. } | Action::LoseEntries { .. } => Self::Disks,
            _ => return None,
        })
    }
}

/// How often faults of one kind struck.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Tried {
    /// Which.
    pub kind: FaultKind,
    /// In all futures together.
    pub times: u64,
}

/// How many futures a broken property has stopped.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Stopped {
    /// Its name.
    pub property: &'static str,
    /// How many.
    pub times: u64,
}

/// A search in which one of these never came has not tested the rules around it.
const NEVER: [(StoryEvent, &str); 9] = [
    (StoryEvent::LeaderElected, "No leader was elected."),
    (StoryEvent::SteppedDown, "No leader stepped down."),
    (StoryEvent::Committed, "No entry was committed."),
    (StoryEvent::Answered, "No client got an answer."),
    (StoryEvent::LogTruncated, "No entry was overwritten."),
    (StoryEvent::WriteInterrupted, "No crash interrupted a disk."),
    (StoryEvent::MembershipCommitted, "No members changed."),
    (StoryEvent::Transfer, "No leader handed over."),
    (StoryEvent::SnapshotInstalled, "No snapshot was installed."),
];

impl SearchReport {
    pub(super) fn blank(faults: &[FaultKind], parts: usize) -> Self {
        Self {
            tried: faults
                .iter()
                .map(|&kind| Tried { kind, times: 0 })
                .collect(),
            never: NEVER.map(|(_, sentence)| sentence).into(),
            parts: vec![0; parts],
            ..Self::default()
        }
    }

    pub(super) fn count(&mut self, future: &Future<'_>) {
        self.worlds += 1;
        self.events += future.events();
    }

    pub(super) fn tally(&mut self, future: &Future<'_>) {
        for tried in &mut self.tried {
            tried.times += future.faults().filter(|&it| it == tried.kind).count() as u64;
        }
        for (_, sentence) in NEVER.iter().filter(|(it, _)| future.seen.contains(it)) {
            self.never.retain(|it| it != sentence);
        }
        for (times, part) in self
            .parts
            .iter_mut()
            .zip(future.world.goals().iter().skip(1))
        {
            *times += u64::from(part.since.is_some());
        }
        if let Some(violation) = future.world.violation().filter(|_| !future.is_found()) {
            let property = violation.property().name;
            match self.stopped.iter_mut().find(|it| it.property == property) {
                Some(stopped) => stopped.times += 1,
                None => self.stopped.push(Stopped { property, times: 1 }),
            }
        }
    }
}
