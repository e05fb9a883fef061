//! A moment of a world, and the kinds of events that one looks for.

use raftarium_raft::ReplicaId;
use serde::{Deserialize, Serialize};

use crate::scenario::action::Action;
use crate::view::trace::{Notice, TraceEvent};
use crate::world::World;

/// What is shown at a moment depends on what happened this long before it.
pub(super) const LOOK_BACK_US: u64 = 1_000_000;
/// In a busy world, the stage looks back by no more than this many events.
pub(super) const LOOK_BACK_EVENTS: u64 = 4_096;

/// A moment: so many events have happened, and it is that virtual time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Moment {
    /// How many events have happened.
    pub events: u64,
    /// Virtual time in microseconds.
    pub at_us: u64,
}

impl Moment {
    /// Later than any moment that a world reaches.
    pub(super) const NEVER: Self = Self {
        events: u64::MAX,
        at_us: u64::MAX,
    };

    /// The moment at which a world is.
    pub fn of(world: &World) -> Self {
        Self {
            events: world.events(),
            at_us: world.now_us(),
        }
    }
}

/// A kind of events to look for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum MarkKind {
    /// A replica stands for election, or wins it.
    Election,
    /// A leader moves its commit index.
    Commit,
    /// Something is done to a machine, a clock, a disk, a link or a message.
    Fault,
    /// A property is broken, or a stale read is served.
    Violation,
    /// A message leaves a replica, or comes to it, or is lost on the way.
    Message,
}

impl MarkKind {
    /// The kinds that notices tell of, in the order of their numbers.
    pub(super) const NOTICED: [Self; 4] =
        [Self::Election, Self::Commit, Self::Fault, Self::Violation];

    /// The kind of a notice, if it is one that is looked for.
    pub(super) fn of(notice: &Notice) -> Option<Self> {
        match &notice.what {
            TraceEvent::ElectionStarted { .. } | TraceEvent::LeaderElected { .. } => {
                Some(Self::Election)
            }
            TraceEvent::Committed { .. } => Some(Self::Commit),
            TraceEvent::Done { action } if is_fault(action) => Some(Self::Fault),
            TraceEvent::Violated { .. } | TraceEvent::StaleRead { .. } => Some(Self::Violation),
            _ => None,
        }
    }
}

/// Whether an action is something that goes wrong, or is mended.
pub(super) fn is_fault(action: &Action) -> bool {
    !matches!(
        action,
        Action::Tick { .. }
            | Action::Deliver { .. }
            | Action::Persist { .. }
            | Action::Wake { .. }
            | Action::Offer {}
            | Action::Request { .. }
            | Action::ChangeMembership { .. }
            | Action::TransferLeadership { .. }
            | Action::TakeSnapshot { .. }
            | Action::SetProtocol { .. }
            | Action::SetTiming { .. }
            | Action::SetSnapshots { .. }
            | Action::SetWorkload { .. }
            | Action::Reseed { .. }
    )
}

/// Whether a notice is about this replica.
pub(super) fn is_about(notice: &Notice, id: ReplicaId) -> bool {
    match &notice.what {
        TraceEvent::ElectionStarted { replica, .. }
        | TraceEvent::LeaderElected { replica, .. }
        | TraceEvent::Committed { replica, .. }
        | TraceEvent::StaleRead { replica, .. } => *replica == id,
        TraceEvent::Done { action } => action.names(id),
        // A broken property concerns every replica.
        TraceEvent::Violated { .. } => true,
        _ => false,
    }
}

/// Whether what happened then is so long ago that the stage shows nothing of it any more.
pub(super) fn is_well_before(then: Moment, now: Moment) -> bool {
    then.events + LOOK_BACK_EVENTS <= now.events || then.at_us + LOOK_BACK_US <= now.at_us
}

/// When the event of a notice happened.
pub(super) fn moment_of(notice: &Notice) -> Moment {
    Moment {
        events: notice.event,
        at_us: notice.at_us,
    }
}
