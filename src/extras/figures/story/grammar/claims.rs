//! The facts that a story can claim. The line `A leads` stops the story if it is false, and `? A leads` asks the reader.

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::Operation;
use raftarium_sim::view::RoleKind;

use super::{Change, Selection};
use crate::story::Seat;

/// A statement about the cluster. `holds` is false if the line has a `not`.
pub(in crate::story) enum Claim {
    /// `A is a follower in term 2`
    Role {
        replicas: Selection,
        role: RoleKind,
        term: Option<u64>,
    },
    NotLeading(Selection),
    NobodyLeads,
    Term(Selection, u64),
    /// `A has 1 1 2`, which lists the term of each entry.
    Log(Selection, Vec<u64>),
    /// `A stores x=1`
    Stores(Selection, String, String),
    /// `entry 2 is committed at B`
    EntryCommitted {
        index: u64,
        at: Option<Selection>,
        holds: bool,
    },
    /// `x=1 is committed`
    PutCommitted {
        operation: Operation,
        holds: bool,
    },
    /// `the read returns 1`, or `the read returns nothing`
    ReadReturns(Option<String>),
    ReadWaits,
    ReadRefused,
    /// `B has voted for A in term 2`
    Voted {
        voters: Selection,
        candidate: Option<ReplicaId>,
        term: Option<u64>,
        holds: bool,
    },
    /// A claim about the configurations of some replicas, or else about that of the cluster.
    Configuration {
        at: Option<Selection>,
        test: ConfigurationTest,
        holds: bool,
    },
    /// `A can win`
    CanWin {
        candidate: ReplicaId,
        holds: bool,
    },
    /// `A cannot add D`
    ChangeRefused(Change),
}

/// A property of a configuration.
pub(in crate::story) enum ConfigurationTest {
    /// `the members are A B`
    Members(Selection),
    /// `the voters are A B`
    Voters(Selection),
    /// `B is a learner`
    Seats(Selection, Seat),
    /// `B is a member`
    Contains(Selection),
    Joint,
}
