//! The details that a story's event lines give, such as who sends what to whom. `Statement` has one variant for each
//! kind of line, and holds these values.

use raftarium_raft::ReplicaId;

use crate::story::{MessageFate, Seat};

/// A list of replicas.
pub(in crate::story) type Group = Vec<ReplicaId>;

/// The replicas that a line is about.
#[derive(Clone, PartialEq, Eq)]
pub(in crate::story) enum Selection {
    /// The word `all`, whose meaning depends on the verb: `all restart` restarts the crashed replicas.
    All,
    /// Names, as in `B C crash`.
    These(Group),
}

impl Selection {
    /// Returns the replicas whose names the author has written.
    pub(in crate::story) fn listed(&self) -> &[ReplicaId] {
        match self {
            Self::All => &[],
            Self::These(ids) => ids,
        }
    }
}

/// How often a replica times out.
#[derive(Clone, Copy)]
pub(in crate::story) enum Repeat {
    /// `A times out 3 times`
    Times(u64),
    /// `A times out in term 3`
    UntilTerm(u64),
}

/// `A asks B C for pre-votes`
pub(in crate::story) struct VoteRequest {
    pub(in crate::story) candidate: ReplicaId,
    pub(in crate::story) voters: Selection,
    /// The kind of votes, if the line names it.
    pub(in crate::story) round: Option<Round>,
}

/// `A wins term 2 with B`
pub(in crate::story) struct Election {
    pub(in crate::story) candidate: ReplicaId,
    pub(in crate::story) voters: Selection,
    /// The term, if the line names one.
    pub(in crate::story) term: Option<u64>,
    /// True for `wins`, and false for `loses`.
    pub(in crate::story) must_win: bool,
}

/// `A appends 2 entries`, or `A appends x=1`
pub(in crate::story) struct NewEntries {
    pub(in crate::story) leader: ReplicaId,
    pub(in crate::story) count: u64,
    pub(in crate::story) command: Option<String>,
}

/// `A sends entry 2 to B`
pub(in crate::story) struct Sending {
    pub(in crate::story) leader: ReplicaId,
    pub(in crate::story) followers: Selection,
    /// The index of the last entry to send, if the line names one.
    pub(in crate::story) through: Option<u64>,
    pub(in crate::story) payload: Payload,
}

/// `cut A -> B`, or `heal A - B`
pub(in crate::story) struct Links {
    pub(in crate::story) from: Selection,
    pub(in crate::story) to: Selection,
    pub(in crate::story) both_ways: bool,
    /// True for `cut`, and false for `heal`.
    pub(in crate::story) cuts: bool,
}

/// `A loses its vote`
pub(in crate::story) struct DataLoss {
    pub(in crate::story) replicas: Selection,
    pub(in crate::story) loss: Loss,
    /// True for `A restarts with an empty disk`. Otherwise the replicas stay down.
    pub(in crate::story) restarts: bool,
}

/// One of the two rounds of an election with pre-vote.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::story) enum Round {
    PreVote,
    Vote,
}

/// The contents that a line expects a leader to send. Raft alone decides them, and the author is warned if they differ.
#[derive(Clone, Copy)]
pub(in crate::story) enum Payload {
    Any,
    Heartbeat,
    Snapshot,
}

/// A change of the membership.
pub(in crate::story) struct Change {
    pub(in crate::story) leader: ReplicaId,
    /// The new *seat* of each group: voter, learner or outside. A later group overrides an earlier one.
    pub(in crate::story) seats: Vec<(Selection, Seat)>,
    /// The seat that the verb assumes the first group to have now: `promotes` is for learners.
    pub(in crate::story) expected: Option<Seat>,
}

/// The data that a disk loses.
#[derive(Clone, Copy)]
pub(in crate::story) enum Loss {
    Everything,
    Vote,
    /// This many entries at the end of the log.
    Entries(u64),
}

/// The words at the end of a line, such as `reply lost`.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(in crate::story) struct Delivery {
    pub(in crate::story) request: MessageFate,
    pub(in crate::story) reply: MessageFate,
    /// True if the line is a single exchange. Otherwise, `sends` repeats until the followers have caught up.
    pub(in crate::story) once: bool,
}
