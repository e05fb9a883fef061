//! The properties that the adversary checks, and the report of a failing run.

use raftarium_runs::case::Failure;
use raftarium_sim::World;
use raftarium_sim::property::Property;
use serde::Serialize;

pub(super) const NO_PANIC: &Property = &Property::always(
    "no-panic",
    "No assertion fails in the Raft core or in the simulator.",
    "assertions are kept in release",
);

pub(super) const REFUSAL_CHANGES_NOTHING: &Property = &Property::always(
    "refusal-changes-nothing",
    "A refused action leaves the cluster and its digest unchanged.",
    "World::apply",
);

pub(super) const MESSAGES_WELL_FORMED: &Property = &Property::always(
    "messages-well-formed",
    "No replica sends a message that another replica refuses as malformed.",
    "Raft Figure 2",
);

pub(super) const ANSWERS_FIT_THE_LOG: &Property = &Property::always(
    "answers-fit-the-log",
    "Every request is answered once, with the answer that a single machine would give if it applied the log.",
    "Herlihy and Wing 1990; thesis §6.3",
);

pub(super) const LINEARIZABLE: &Property = &Property::always(
    "linearizable",
    "The complete checker finds the clients' history linearizable (unless a read was stale because the \
     assumptions of its lease were broken).",
    "Herlihy and Wing 1990; Wing and Gong 1993",
);

pub(super) const LEADER_EMERGES: &Property = &Property::always(
    "leader-emerges",
    "Once the faults stop for a connected quorum, that quorum agrees on a leader within a time limit.",
    "Raft §5.2, §9.3",
);

pub(super) const REQUESTS_ANSWERED: &Property = &Property::always(
    "requests-answered",
    "Once the faults stop for a connected quorum, every request is answered within a time limit.",
    "Raft §8",
);

pub(super) const JOINT_LEFT: &Property = &Property::always(
    "joint-left",
    "Once the faults stop for a connected quorum, any joint configuration ends within a time limit.",
    "Raft §6",
);

pub(super) const LOGS_EQUAL: &Property = &Property::always(
    "logs-equal",
    "Once the faults stop for a connected quorum, the running replicas get equal logs and stores within a \
     time limit, from entries or from a snapshot.",
    "Raft §5.3, §7",
);

/// The properties that the adversary itself checks, each with its name, statement and source. The world
/// checks further properties after every event.
pub const CHECKED: [&Property; 9] = [
    NO_PANIC,
    REFUSAL_CHANGES_NOTHING,
    MESSAGES_WELL_FORMED,
    ANSWERS_FIT_THE_LOG,
    LINEARIZABLE,
    LEADER_EMERGES,
    REQUESTS_ANSWERED,
    JOINT_LEFT,
    LOGS_EQUAL,
];

/// A violated property and the observation that shows the violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Broken {
    pub(super) property: &'static Property,
    pub(super) what: String,
}

impl Broken {
    pub(super) fn new(property: &'static Property, what: impl Into<String>) -> Self {
        Self {
            property,
            what: what.into(),
        }
    }

    /// Returns this violation as a failure with the world's seed and current event count.
    pub(super) fn at(self, world: &World) -> Failure {
        Failure {
            seed: world.seed(),
            property: self.property.name.into(),
            what: self.what,
            event: world.events(),
        }
    }
}

/// Formats an observation as JSON, for values that have no textual description.
pub(super) fn in_json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("it is plain data")
}
