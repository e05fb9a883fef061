//! The destination of a seek, and the state that a seek keeps while it is suspended between calls.

use raftarium_raft::ReplicaId;
use serde::{Deserialize, Serialize};

use crate::replay::moment::{MarkKind, Moment};
use crate::replay::playhead::Playhead;
use crate::replay::tree::BranchId;
use crate::view::trace::Notice;

/// The destination of a seek.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct SeekRequest {
    /// The branch to go to; by default the displayed branch.
    #[serde(default)]
    pub branch: Option<BranchId>,
    /// The moment to go to on the branch.
    pub to: SeekTo,
    /// Restricts a search for an event to events that concern this replica.
    #[serde(default)]
    pub replica: Option<ReplicaId>,
}

/// The moment that a seek goes to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum SeekTo {
    /// This time in microseconds, after all events that are due up to and including it.
    TimeUs(u64),
    /// The moment right after this many events.
    Events(u64),
    /// Exactly this moment.
    Moment(Moment),
    /// The moment right after the next event of this kind.
    Next(MarkKind),
    /// The moment right after the most recent event of this kind, not counting the event that is displayed
    /// now.
    Previous(MarkKind),
    /// The moment right after the scenario's narration reaches this step, counted from 0. The search only goes
    /// forward: if the step has already been reached, the displayed moment stays the same.
    StoryStep(u32),
    /// The furthest moment that the branch has ever reached.
    End {},
}

impl SeekRequest {
    /// Creates a request to seek to a moment of the displayed branch.
    pub fn to(to: SeekTo) -> Self {
        Self {
            branch: None,
            to,
            replica: None,
        }
    }

    /// Creates a request to seek to a moment of the given branch.
    pub fn on(branch: BranchId, to: SeekTo) -> Self {
        Self {
            branch: Some(branch),
            ..Self::to(to)
        }
    }

    /// Restricts the search to events that concern this replica.
    #[must_use]
    pub fn about(self, replica: ReplicaId) -> Self {
        Self {
            replica: Some(replica),
            ..self
        }
    }
}

/// The state that a timeline keeps for a seek.
#[derive(Clone, Debug)]
pub(super) struct SeekState {
    pub(super) aim: Aim,
    pub(super) origin: Origin,
    pub(super) replayed: u64,
    pub(super) found: bool,
}

/// The branch and the moment at which a seek began.
#[derive(Clone, Copy, Debug)]
pub(super) struct Origin {
    pub(super) branch: BranchId,
    pub(super) moment: Moment,
}

#[derive(Clone, Debug)]
pub(super) enum Aim {
    /// The seek is over.
    Reached,
    At(Target),
    Forward(Forward),
    Backward(Box<Backward>),
    Narration {
        step: usize,
        until_us: u64,
    },
    /// The seek has reached its target, and now replays the events just before the target to recover their
    /// notices for display.
    Recall(Box<Recall>),
}

/// A replay that recovers the notices from just before the displayed moment.
#[derive(Clone, Debug)]
pub(super) struct Recall {
    /// A separate world for the replay, which starts at `from`.
    pub(super) world: Playhead,
    pub(super) from: Moment,
    /// The event count at which the replay ends. The timeline already has the later notices.
    pub(super) until: u64,
    pub(super) heard: Vec<Notice>,
}

/// The moment that a seek must reach.
#[derive(Clone, Copy, Debug)]
pub(super) enum Target {
    Time(u64),
    Events(u64),
    /// An exact event count and time, such as the moment at which the seek began.
    Moment(Moment),
}

impl Target {
    /// True if `moment` is at or before this target.
    pub(super) fn is_from(self, moment: Moment) -> bool {
        match self {
            Self::Time(at_us) => moment.at_us <= at_us,
            Self::Events(events) => moment.events <= events,
            Self::Moment(target) => moment <= target,
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Sought {
    pub(super) kind: MarkKind,
    pub(super) replica: Option<ReplicaId>,
}

/// A forward search: the displayed world runs until a matching event occurs.
#[derive(Clone, Debug)]
pub(super) struct Forward {
    pub(super) sought: Sought,
    /// A matching event must have a higher number than this.
    pub(super) after: u64,
    /// The last event of the section that may contain a match. After that event, the search looks up the next
    /// such section in the branch's summary (the chronicle).
    pub(super) until: u64,
    /// The time at which the search gives up, in microseconds.
    pub(super) until_us: u64,
}

/// A backward search: it replays earlier and earlier sections of the run, each from its beginning.
#[derive(Clone, Debug)]
pub(super) struct Backward {
    pub(super) sought: Sought,
    /// The world that replays the current section, or `None` between two sections.
    pub(super) world: Option<Playhead>,
    /// The current section begins after this many events.
    pub(super) from: u64,
    /// The current section ends before the event with this number.
    pub(super) until: u64,
    /// The last matching event found so far in the current section.
    pub(super) last: Option<u64>,
}

/// The result of a search so far.
pub(super) enum Found {
    At(u64),
    Nothing,
    NotYet,
}
