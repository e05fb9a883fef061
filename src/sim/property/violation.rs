//! A broken safety property, as data.

use raftarium_raft::kv::ClientId;
use raftarium_raft::{LogIndex, ReplicaId, Term};
use raftarium_sentence::{Join, Text, display_in_english, sentence};
use serde::{Deserialize, Serialize};

use crate::property::{self, Property};

include!(concat!(env!("OUT_DIR"), "/violations.rs"));

/// A broken property, with the replicas, terms and indices involved. The checkers that detect violations are
/// in `checkers`, and the statement of each property is in [`property`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Violation {
    /// Breaks [`property::ELECTION_SAFETY`].
    ElectionSafety {
        /// The term with two leaders.
        term: Term,
        /// The replica that was elected first.
        first: ReplicaId,
        /// The replica that was elected second.
        second: ReplicaId,
    },
    /// Breaks [`property::LEADER_APPEND_ONLY`].
    LeaderAppendOnly {
        /// The leader.
        leader: ReplicaId,
        /// The leader's term.
        term: Term,
        /// The index of the first entry that the leader lost.
        index: LogIndex,
    },
    /// Breaks [`property::LOG_MATCHING`].
    LogMatching {
        /// The replica whose entry differs from an entry with the same index and term in another log, either
        /// in its payload or in the term of the entry before it.
        replica: ReplicaId,
        /// The index of the entry.
        index: LogIndex,
        /// The term of the entry.
        term: Term,
    },
    /// Breaks [`property::LEADER_COMPLETENESS`].
    LeaderCompleteness {
        /// The leader that lacks the committed entry.
        leader: ReplicaId,
        /// The leader's term.
        term: Term,
        /// The index of the entry.
        index: LogIndex,
        /// The term in which the entry was committed.
        committed_in: Term,
    },
    /// Breaks [`property::STATE_MACHINE_SAFETY`].
    StateMachineSafety {
        /// The replica that applied a different entry.
        replica: ReplicaId,
        /// The index at which the difference was detected. If the checker had only a checksum of the entries
        /// up to this index, the differing entry may be an earlier one.
        index: LogIndex,
    },
    /// Breaks [`property::COMMITTED_STAYS`].
    CommittedStays {
        /// The replica that committed a different entry, or compacted entries that no snapshot covers.
        replica: ReplicaId,
        /// The index of the committed entry.
        index: LogIndex,
    },
    /// Breaks [`property::COMMITTED_ON_QUORUM`].
    CommittedOnQuorum {
        /// The leader that treats the entry as committed, or the replica whose disk dropped the entry.
        replica: ReplicaId,
        /// The index of the entry.
        index: LogIndex,
    },
    /// Breaks [`property::NEVER_BACK`].
    NeverBack {
        /// The replica.
        replica: ReplicaId,
        /// The counter that decreased.
        what: Ratchet,
        /// The old value, a term or an index.
        from: u64,
        /// The new, lower value.
        to: u64,
    },
    /// Breaks [`property::PREPARED_SUCCESSOR`].
    PreparedSuccessor {
        /// The leader that transfers its leadership.
        leader: ReplicaId,
        /// The replica that was told to start an election.
        successor: ReplicaId,
        /// The last index of the leader's log.
        last: LogIndex,
        /// The last log index on the successor's disk.
        durable_index: LogIndex,
    },
    /// Breaks [`property::ONE_VOTE_A_TERM`].
    OneVoteATerm {
        /// The voter.
        replica: ReplicaId,
        /// The term of the votes.
        term: Term,
        /// The candidate that the replica voted for first.
        first: ReplicaId,
        /// The candidate that the replica has now voted for, or `None` if it has forgotten its vote.
        second: Option<ReplicaId>,
    },
    /// Breaks [`property::INDEX_ORDER`].
    IndexOrder {
        /// The replica.
        replica: ReplicaId,
        /// The last index that the replica's snapshot covers, or zero if there is no snapshot.
        snapshot: LogIndex,
        /// The last index that the replica has applied.
        applied: LogIndex,
        /// The replica's commit index.
        commit: LogIndex,
        /// The last index of the replica's log.
        last: LogIndex,
    },
    /// Breaks [`property::MATCH_INDEX`].
    MatchIndex {
        /// The leader.
        leader: ReplicaId,
        /// The follower whose progress the leader has wrong.
        follower: ReplicaId,
        /// The index up to which the leader believes that the follower's log matches its own.
        match_index: LogIndex,
        /// The index of the next entry that the leader would send to the follower.
        next_index: LogIndex,
        /// The last log index on the follower's disk.
        durable_index: LogIndex,
    },
    /// Breaks [`property::EQUAL_STATE`].
    EqualState {
        /// The replica whose store differs from the first store that reached the same index.
        replica: ReplicaId,
        /// The index up to which both stores had applied the log.
        index: LogIndex,
    },
    /// Breaks [`property::ONE_UNCOMMITTED_MEMBERSHIP`].
    OneUncommittedMembership {
        /// The replica whose log contains both configurations.
        replica: ReplicaId,
        /// The index of the configuration that is not committed.
        first: LogIndex,
        /// The index of the configuration that follows the uncommitted one.
        second: LogIndex,
    },
    /// Breaks [`property::MEMBERSHIP_OF_LOG`].
    MembershipOfLog {
        /// The replica.
        replica: ReplicaId,
        /// The index of the configuration that the replica uses.
        index: LogIndex,
        /// The index of the latest configuration on the replica's disk.
        latest: LogIndex,
    },
    /// Breaks [`property::WRITE_BEFORE_SEND`].
    WriteBeforeSend {
        /// The sender.
        replica: ReplicaId,
        /// The receiver.
        to: ReplicaId,
        /// The term of the message.
        term: Term,
        /// The state that the message depends on and that is missing from the sender's disk.
        lacks: Lacking,
        /// The candidate whose vote is on the disk instead, if the message is a second vote in its term.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        first_vote: Option<ReplicaId>,
    },
    /// Breaks [`property::NO_PHANTOM_WRITES`].
    NoPhantomWrites {
        /// The index of the entry that holds a write that was never requested, or that changed the store
        /// although its answer denies it.
        index: LogIndex,
        /// The client that the entry names as the sender of the command.
        client: ClientId,
        /// The sequence number of the command.
        sequence: u64,
    },
    /// Breaks [`property::EXACTLY_ONCE`].
    ExactlyOnce {
        /// The index of the repeated or outdated command that changed the store or got a wrong answer.
        index: LogIndex,
        /// The client.
        client: ClientId,
        /// The sequence number of the command.
        sequence: u64,
    },
    /// Breaks [`property::ACKNOWLEDGED_STAYS`].
    AcknowledgedStays {
        /// The log index at which the write was acknowledged to the client.
        index: LogIndex,
        /// The client.
        client: ClientId,
        /// The sequence number of the command.
        sequence: u64,
    },
    /// Breaks [`property::NO_STALE_READ`].
    NoStaleRead {
        /// The replica that served the read.
        replica: ReplicaId,
        /// The client that requested the read.
        client: ClientId,
        /// The log index up to which the read should have seen all writes.
        committed_index: LogIndex,
        /// The log index at which the read was served.
        read_index: LogIndex,
    },
}

impl Violation {
    /// Returns the property to name to a reader. That is [`Self::property`], except for a second vote: the checkers
    /// catch it because the disk lacks it, but the disk is not at fault.
    pub fn blamed_property(&self) -> &'static Property {
        match self {
            Self::WriteBeforeSend {
                first_vote: Some(_),
                ..
            } => property::ONE_VOTE_A_TERM,
            _ => self.property(),
        }
    }

    /// Describes the violation in a clause, for translation.
    pub fn text(&self) -> Text {
        self.harm(&|_| None).text
    }
}

display_in_english!(Violation);

/// A counter that must never decrease.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Ratchet {
    /// The current term, in memory.
    Term,
    /// The current term, on disk.
    DurableTerm,
    /// The commit index.
    Commit,
    /// The last applied index.
    Applied,
    /// A leader's match index for a follower.
    Match,
}

/// Returns a sentence that names the replicas whose disks [have lost](crate::World::forgetful) their data, or
/// `None` if there are no such replicas.
pub fn blamed_disks(forgetful: &[ReplicaId]) -> Option<Text> {
    let (replicas, count) = (Text::list(Join::Items, forgetful), forgetful.len());
    (count > 0).then(|| sentence!(disks_fault, replicas, count))
}

/// The kinds of state that must be on the sender's disk before a message is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Lacking {
    /// The message's term.
    Term,
    /// The vote that the message implies: a vote for the receiver, or a candidate's vote for itself.
    Vote,
    /// The entries that the message carries or acknowledges.
    Entries,
    /// The snapshot that the message carries a part of.
    Snapshot,
}

impl Violation {
    /// Returns the property that is broken.
    pub fn property(&self) -> &'static Property {
        match self {
            Self::ElectionSafety { .. } => property::ELECTION_SAFETY,
            Self::LeaderAppendOnly { .. } => property::LEADER_APPEND_ONLY,
            Self::LogMatching { .. } => property::LOG_MATCHING,
            Self::LeaderCompleteness { .. } => property::LEADER_COMPLETENESS,
            Self::StateMachineSafety { .. } => property::STATE_MACHINE_SAFETY,
            Self::CommittedStays { .. } => property::COMMITTED_STAYS,
            Self::CommittedOnQuorum { .. } => property::COMMITTED_ON_QUORUM,
            Self::NeverBack { .. } => property::NEVER_BACK,
            Self::OneVoteATerm { .. } => property::ONE_VOTE_A_TERM,
            Self::IndexOrder { .. } => property::INDEX_ORDER,
            Self::MatchIndex { .. } => property::MATCH_INDEX,
            Self::EqualState { .. } => property::EQUAL_STATE,
            Self::OneUncommittedMembership { .. } => property::ONE_UNCOMMITTED_MEMBERSHIP,
            Self::MembershipOfLog { .. } => property::MEMBERSHIP_OF_LOG,
            Self::WriteBeforeSend { .. } => property::WRITE_BEFORE_SEND,
            Self::PreparedSuccessor { .. } => property::PREPARED_SUCCESSOR,
            Self::NoPhantomWrites { .. } => property::NO_PHANTOM_WRITES,
            Self::ExactlyOnce { .. } => property::EXACTLY_ONCE,
            Self::AcknowledgedStays { .. } => property::ACKNOWLEDGED_STAYS,
            Self::NoStaleRead { .. } => property::NO_STALE_READ,
        }
    }
}

display_in_english!(Ratchet);

impl Ratchet {
    pub(super) fn text(self) -> Text {
        match self {
            Self::Term => sentence!(term),
            Self::DurableTerm => sentence!(durable_term),
            Self::Commit => sentence!(commit_index),
            Self::Applied => sentence!(last_applied),
            Self::Match => sentence!(match_index),
        }
    }
}

display_in_english!(Lacking);

impl Lacking {
    pub(super) fn text(self) -> Text {
        match self {
            Self::Term => sentence!(term),
            Self::Vote => sentence!(vote),
            Self::Entries => sentence!(last_entry),
            Self::Snapshot => sentence!(snapshot),
        }
    }
}
