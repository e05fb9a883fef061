//! Counts what a search has tried, so that the user can judge a search that found nothing.

use raftarium_sentence::{Template, Text, template};
use raftarium_sim::Moment;
use raftarium_sim::action::Action;
use raftarium_sim::scenario::StoryEvent;
use serde::{Deserialize, Serialize};

use super::future::Future;
use super::{Find, SearchReport};

include!(concat!(env!("OUT_DIR"), "/observed.rs"));

/// A kind of fault that a search may inject.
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
    /// Single messages are delayed, lost or duplicated.
    Messages,
    /// Election timers run out early.
    Timeouts,
    /// Clocks run at other rates.
    Clocks,
    /// The members change.
    Membership,
    /// The leader transfers leadership.
    Transfers,
    /// Snapshots are taken.
    Snapshots,
    /// Disks lose persisted data. Raft does not promise to survive that.
    Disks,
}

impl FaultKind {
    /// Returns the kind of fault that an action is, or `None` for any action that the search does not inject
    /// as a fault, such as a request, a repair or a change of seed.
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

/// The number of faults of one kind that a search has injected.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Tried {
    /// The kind of fault.
    pub kind: FaultKind,
    /// The total number of these faults in all futures.
    pub times: u64,
}

/// The number of futures that broke a property first, and did not reach the goal.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Stopped {
    /// The name of the violated property.
    pub property: &'static str,
    /// The number of futures.
    pub times: u64,
}

/// Kinds of events, each with the sentence that the report shows if the event occurred in no future. Such a
/// search has not tested the related rules.
const NEVER: [(StoryEvent, Template); 9] = [
    (StoryEvent::LeaderElected, template!(never_elected)),
    (StoryEvent::SteppedDown, template!(never_stepped_down)),
    (StoryEvent::Committed, template!(never_committed)),
    (StoryEvent::Answered, template!(never_answered)),
    (StoryEvent::LogTruncated, template!(never_overwritten)),
    (StoryEvent::WriteInterrupted, template!(never_interrupted)),
    (StoryEvent::MembershipCommitted, template!(never_changed)),
    (StoryEvent::Transfer, template!(never_handed_over)),
    (StoryEvent::SnapshotInstalled, template!(never_installed)),
];

impl SearchReport {
    pub(super) fn blank(faults: &[FaultKind], parts: usize) -> Self {
        Self {
            tried: faults
                .iter()
                .map(|&kind| Tried { kind, times: 0 })
                .collect(),
            never: NEVER.map(|(_, sentence)| sentence.into()).into(),
            parts: vec![0; parts],
            ..Self::default()
        }
    }

    /// Reports a successful future, which the search will now try to improve.
    pub(super) fn announce(&mut self, found: &Future<'_>) {
        self.shrinking = true;
        self.find = Some(Find {
            interventions: found.world.interventions().into(),
            at: Moment::of(&found.world),
            property: found.property(),
            actions_before: found.world.interventions().len(),
            worlds: self.worlds,
        });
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
            self.never.retain(|it| *it != Text::from(*sentence));
        }
        for (times, part) in self
            .parts
            .iter_mut()
            .zip(future.world.goals().iter().skip(1))
        {
            *times += u64::from(part.since.is_some());
        }
        if !future.is_found()
            && let Some(first) = future.broken().next()
        {
            let property = first.name;
            match self.stopped.iter_mut().find(|it| it.property == property) {
                Some(stopped) => stopped.times += 1,
                None => self.stopped.push(Stopped { property, times: 1 }),
            }
        }
    }
}
