//! Where a seek is asked to go, and what it remembers between two slices of its way.

use raftarium_raft::ReplicaId;
use serde::{Deserialize, Serialize};

use crate::replay::follower::Follower;
use crate::replay::moment::{MarkKind, Moment};
use crate::replay::tree::BranchId;
use crate::view::trace::Notice;

/// Where to go.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct SeekRequest {
    /// To another branch than the one that is shown.
    #[serde(default)]
    pub branch: Option<BranchId>,
    /// To which moment of it.
    pub to: SeekTo,
    /// Looking for an event: only one that is about this replica.
    #[serde(default)]
    pub replica: Option<ReplicaId>,
}

/// To which moment to go.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum SeekTo {
    /// All that falls due up to this time has happened, and it is then, in microseconds.
    TimeUs(u64),
    /// Right after this many events.
    Events(u64),
    /// That very moment.
    Moment(Moment),
    /// Right after the next event of this kind.
    Next(MarkKind),
    /// Right after the last event of this kind before the present one.
    Previous(MarkKind),
    /// Right after this step of the scenario's story has come, the first being 0; only on from what is
    /// shown.
    StoryStep(u32),
    /// The furthest that the branch was ever run.
    End {},
}

impl SeekRequest {
    /// To a moment of the branch that is shown.
    pub fn to(to: SeekTo) -> Self {
        Self {
            branch: None,
            to,
            replica: None,
        }
    }

    /// To a moment of that branch.
    pub fn on(branch: BranchId, to: SeekTo) -> Self {
        Self {
            branch: Some(branch),
            ..Self::to(to)
        }
    }

    /// Only what is about this replica.
    #[must_use]
    pub fn about(self, replica: ReplicaId) -> Self {
        Self {
            replica: Some(replica),
            ..self
        }
    }
}

/// What a timeline remembers of a seek.
#[derive(Clone, Debug)]
pub(super) struct SeekState {
    pub(super) aim: Aim,
    /// Where it began.
    pub(super) origin: (BranchId, Moment),
    pub(super) replayed: u64,
    pub(super) found: bool,
}

#[derive(Clone, Debug)]
pub(super) enum Aim {
    /// The seek is over.
    Reached,
    At(Target),
    Forward(Forward),
    Backward(Box<Backward>),
    Story {
        step: usize,
        until_us: u64,
    },
    /// The moment is shown, and the notices right before it are being played again.
    Recall(Box<Recall>),
}

/// What happened right before the moment that is shown.
#[derive(Clone, Debug)]
pub(super) struct Recall {
    /// A world of its own, which starts at `from`.
    pub(super) world: Follower,
    pub(super) from: Moment,
    /// The timeline has the notices after this many events already.
    pub(super) until: u64,
    pub(super) heard: Vec<Notice>,
}

/// A moment that is asked for.
#[derive(Clone, Copy, Debug)]
pub(super) enum Target {
    Time(u64),
    Events(u64),
    /// Where the seek began, at that very time.
    Moment(Moment),
}

impl Target {
    /// Whether a moment is this one or before it.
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

/// A search forwards: what is shown runs on until there is such an event.
#[derive(Clone, Debug)]
pub(super) struct Forward {
    pub(super) sought: Sought,
    /// Such an event must come after so many.
    pub(super) after: u64,
    /// Up to here there may be one; then the chronicle is asked again.
    pub(super) until: u64,
    /// At the latest until then, in microseconds.
    pub(super) until_us: u64,
}

/// A search backwards: stretch by stretch, each from its beginning.
#[derive(Clone, Debug)]
pub(super) struct Backward {
    pub(super) sought: Sought,
    /// The world that plays the current stretch; `None` between two stretches.
    pub(super) world: Option<Follower>,
    /// The stretch begins after so many events.
    pub(super) from: u64,
    /// And ends before that event.
    pub(super) until: u64,
    /// The last such event in it so far.
    pub(super) last: Option<u64>,
}

/// What a search has come to.
pub(super) enum Found {
    At(u64),
    Nothing,
    NotYet,
}
