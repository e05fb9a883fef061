//! The statements of a story.

use crate::kv::Operation;
use crate::raft::ReplicaId;
use crate::sim::view::RoleKind;
use crate::story::question::Question;
use crate::story::{MessageFate, Seat};

/// A list of replicas. It is empty for `all`, whose meaning depends on the state of the cluster.
pub(in crate::story) type Group = Vec<ReplicaId>;

pub(in crate::story) enum Statement {
    Caption(String),
    Question(Question),
    TimeOut {
        replicas: Group,
        term: Option<u64>,
        count: u64,
    },
    Ask {
        candidate: ReplicaId,
        voters: Group,
    },
    Elect {
        candidate: ReplicaId,
        voters: Group,
        term: Option<u64>,
        wins: bool,
    },
    Request {
        at: ReplicaId,
        operation: Operation,
    },
    /// Entries whose clients are not shown.
    Append {
        leader: ReplicaId,
        count: u64,
        command: Option<String>,
    },
    Retry {
        at: ReplicaId,
        operation: Option<Operation>,
    },
    Send {
        leader: ReplicaId,
        followers: Group,
        through: Option<u64>,
        payload: Payload,
    },
    DelayedArrives {
        at: Group,
    },
    ReplyArrives,
    Crash(Group),
    Restart(Group),
    Reboot(Group),
    Snapshot(Group),
    Split(Vec<Group>),
    Links {
        from: Group,
        to: Group,
        both_ways: bool,
        cuts: bool,
    },
    Change(Change),
    StepDown(ReplicaId),
    HandOver {
        leader: ReplicaId,
        successor: ReplicaId,
    },
    Lose {
        replicas: Group,
        loss: Loss,
        restarts: bool,
    },
    Claim(Claim),
}

/// The contents that a line expects a leader to send. Raft alone decides them.
#[derive(Clone, Copy)]
pub(in crate::story) enum Payload {
    Any,
    Heartbeat,
    Snapshot,
}

/// A change of the membership.
pub(in crate::story) struct Change {
    pub(in crate::story) leader: ReplicaId,
    /// The new seats. A later group overrides an earlier one.
    pub(in crate::story) seats: Vec<(Group, Seat)>,
}

/// The data that a disk loses.
#[derive(Clone, Copy)]
pub(in crate::story) enum Loss {
    Everything,
    Vote,
    Entries(u64),
}

pub(in crate::story) enum Claim {
    Role {
        replicas: Group,
        role: RoleKind,
        term: Option<u64>,
    },
    NotLeading(Group),
    Term(Group, u64),
    Log(Group, Vec<u64>),
    Stores(Group, String, String),
    EntryCommitted {
        index: u64,
        at: Option<Group>,
        holds: bool,
    },
    PutCommitted {
        operation: Operation,
        holds: bool,
    },
    ReadReturns(Option<String>),
    ReadWaits,
    ReadRefused,
    Voted {
        voters: Group,
        candidate: Option<ReplicaId>,
        term: Option<u64>,
        holds: bool,
    },
    /// A claim about the configurations of some replicas, or else about that of the cluster.
    Configuration {
        at: Option<Group>,
        test: ConfigurationTest,
        holds: bool,
    },
    ChangeRefused(Change),
}

pub(in crate::story) enum ConfigurationTest {
    Members(Group),
    Voters(Group),
    Seats(Group, Seat),
    Joint,
}

/// The words at the end of a line, such as `reply lost`.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(in crate::story) struct Delivery {
    pub(in crate::story) request: MessageFate,
    pub(in crate::story) reply: MessageFate,
    /// True if the line is a single exchange.
    pub(in crate::story) once: bool,
}
