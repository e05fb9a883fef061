//! Moments of a world, and the kinds of events that a user can search for.

use raftarium_raft::ReplicaId;
use serde::{Deserialize, Serialize};

use crate::scenario::action::Action;
use crate::view::trace::{Notice, TraceEvent};
use crate::world::World;

/// The length of recent history, in microseconds, whose events affect what is displayed at a moment.
pub(super) const LOOK_BACK_US: u64 = 1_000_000;
/// The maximum number of recent events that affect what is displayed at a moment. In a busy world this limit
/// is reached before `LOOK_BACK_US`.
pub(super) const LOOK_BACK_EVENTS: u64 = 4_096;

/// A point in a run, given by the number of events so far and the virtual time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Moment {
    /// The number of events that have happened.
    pub events: u64,
    /// Virtual time in microseconds.
    pub at_us: u64,
}

impl Moment {
    /// A moment later than any that a world reaches.
    pub(super) const NEVER: Self = Self {
        events: u64::MAX,
        at_us: u64::MAX,
    };

    /// Returns the current moment of a world.
    pub fn of(world: &World) -> Self {
        Self {
            events: world.events(),
            at_us: world.now_us(),
        }
    }
}

/// A kind of event that a seek can search for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum MarkKind {
    /// A replica starts or wins an election.
    Election,
    /// A leader advances its commit index.
    Commit,
    /// An action injects or repairs a fault in a machine, a clock, a disk, a link or a message.
    Fault,
    /// A property is broken, or a stale read is served.
    Violation,
    /// A replica or a client sends or receives a message, or a message is lost.
    Message,
}

impl MarkKind {
    /// The kinds of event that are detected from notices (all except `Message`), in the order of their
    /// discriminants.
    pub(super) const NOTICED: [Self; 4] =
        [Self::Election, Self::Commit, Self::Fault, Self::Violation];

    /// Returns the searchable kind of a notice, if it has one.
    pub(super) fn of(notice: &Notice) -> Option<Self> {
        match &notice.what {
            TraceEvent::ElectionStarted { .. } | TraceEvent::LeaderElected { .. } => {
                Some(Self::Election)
            }
            TraceEvent::Committed { .. } => Some(Self::Commit),
            TraceEvent::Done { action, .. } if is_fault(action) => Some(Self::Fault),
            TraceEvent::Violated { .. } | TraceEvent::StaleRead { .. } => Some(Self::Violation),
            _ => None,
        }
    }
}

/// True if the action injects or repairs a fault.
pub(super) fn is_fault(action: &Action) -> bool {
    !matches!(
        action,
        Action::Tick { .. }
            | Action::Deliver { .. }
            | Action::DeliverAll {}
            | Action::Persist { .. }
            | Action::Wake { .. }
            | Action::Offer {}
            | Action::Heartbeat { .. }
            | Action::Request { .. }
            | Action::ChangeMembership { .. }
            | Action::TransferLeadership { .. }
            | Action::TakeSnapshot { .. }
            | Action::SetProtocol { .. }
            | Action::SetTiming { .. }
            | Action::SetSnapshots { .. }
            | Action::SetWorkload { .. }
            | Action::SetStoppedBy { .. }
            | Action::Reseed { .. }
    )
}

/// True if a notice of a searchable kind, or any notice of an action, concerns this replica. False for all
/// other notices.
pub(super) fn is_about(notice: &Notice, id: ReplicaId) -> bool {
    match &notice.what {
        TraceEvent::ElectionStarted { replica, .. }
        | TraceEvent::LeaderElected { replica, .. }
        | TraceEvent::Committed { replica, .. }
        | TraceEvent::StaleRead { replica, .. } => *replica == id,
        TraceEvent::Done { action, .. } => action.names(id),
        // A broken property concerns every replica.
        TraceEvent::Violated { .. } => true,
        _ => false,
    }
}

/// True if `then` is so long before `now` that its events no longer affect the display.
pub(super) fn is_well_before(then: Moment, now: Moment) -> bool {
    then.events + LOOK_BACK_EVENTS <= now.events || then.at_us + LOOK_BACK_US <= now.at_us
}

/// Returns the moment of a notice's event.
pub(super) fn moment_of(notice: &Notice) -> Moment {
    Moment {
        events: notice.event,
        at_us: notice.at_us,
    }
}
