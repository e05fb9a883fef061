//! A broken safety property, as data.

use std::fmt;

use raftarium_raft::kv::ClientId;
use raftarium_raft::{LogIndex, ReplicaId, Term};
use serde::{Deserialize, Serialize};

use crate::property::{self, Property};

/// A property that the world saw broken, with who and where. The checkers that find it
/// are in `checkers`; what each property says is in [`property`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Violation {
    /// Breaks [`property::ELECTION_SAFETY`].
    #[error("{first} and {second} were both elected in term {term}")]
    ElectionSafety {
        /// The term with two leaders.
        term: Term,
        /// The one elected first.
        first: ReplicaId,
        /// The one elected second.
        second: ReplicaId,
    },
    /// Breaks [`property::LEADER_APPEND_ONLY`].
    #[error("{leader}, which leads term {term}, lost its entry {index}")]
    LeaderAppendOnly {
        /// The leader.
        leader: ReplicaId,
        /// Its term.
        term: Term,
        /// The first index that it lost.
        index: LogIndex,
    },
    /// Breaks [`property::LOG_MATCHING`].
    #[error(
        "entry {index} from term {term} in the log of {replica} differs from the same entry in other logs"
    )]
    LogMatching {
        /// The replica whose entry differs from what stands elsewhere.
        replica: ReplicaId,
        /// The index of the entry.
        index: LogIndex,
        /// The term of the entry.
        term: Term,
    },
    /// Breaks [`property::LEADER_COMPLETENESS`].
    #[error(
        "{leader} leads term {term}, but does not have entry {index}, which was committed in term {committed_in}"
    )]
    LeaderCompleteness {
        /// The leader that lacks it.
        leader: ReplicaId,
        /// The leader's term.
        term: Term,
        /// The index of the entry.
        index: LogIndex,
        /// The term in which it was committed.
        committed_in: Term,
    },
    /// Breaks [`property::STATE_MACHINE_SAFETY`].
    #[error("{replica} applied a different entry {index} than other replicas")]
    StateMachineSafety {
        /// The replica that applied something else.
        replica: ReplicaId,
        /// The index.
        index: LogIndex,
    },
    /// Breaks [`property::COMMITTED_STAYS`].
    #[error(
        "{replica} lost the committed entry {index}, or committed a different one in its place"
    )]
    CommittedStays {
        /// The replica that committed something else, or compacted what no snapshot covers.
        replica: ReplicaId,
        /// The index of the committed entry.
        index: LogIndex,
    },
    /// Breaks [`property::COMMITTED_ON_QUORUM`].
    #[error("{replica} treats entry {index} as committed, but it is not on a quorum of disks")]
    CommittedOnQuorum {
        /// The leader that takes it for committed, or whose disk gave it up.
        replica: ReplicaId,
        /// The index of the entry.
        index: LogIndex,
    },
    /// Breaks [`property::NEVER_BACK`].
    #[error("the {what} of {replica} fell from {from} to {to}")]
    NeverBack {
        /// The replica.
        replica: ReplicaId,
        /// What fell.
        what: Ratchet,
        /// From where, a term or an index.
        from: u64,
        /// To where.
        to: u64,
    },
    /// Breaks [`property::PREPARED_SUCCESSOR`].
    #[error(
        "{leader}, whose log ends at entry {last}, told {successor} to start an election, {}",
        if durable_index < last {
            format!("whose disk has the log up to {durable_index} only")
        } else {
            "whose log ends in an older term".into()
        }
    )]
    PreparedSuccessor {
        /// Who hands over.
        leader: ReplicaId,
        /// To whom.
        successor: ReplicaId,
        /// The end of the leader's log.
        last: LogIndex,
        /// The end of the log on the successor's disk.
        durable_index: LogIndex,
    },
    /// Breaks [`property::ONE_VOTE_A_TERM`].
    #[error("{replica} {}", match second {
        Some(second) => format!("voted in term {term} for {first}, and then for {second}"),
        None => format!("forgot that it voted in term {term} for {first}"),
    })]
    OneVoteATerm {
        /// The voter.
        replica: ReplicaId,
        /// The term.
        term: Term,
        /// For whom it voted.
        first: ReplicaId,
        /// For whom it has voted now; `None` if the replica has forgotten its vote.
        second: Option<ReplicaId>,
    },
    /// Breaks [`property::INDEX_ORDER`].
    #[error("{replica} {}", if commit > last {
        format!("treats all entries up to {commit} as committed, but its log ends at {last}")
    } else if applied > commit {
        format!("has applied all entries up to {applied}, but only those up to {commit} are committed")
    } else {
        format!("has a snapshot up to entry {snapshot}, but has applied only the entries up to {applied}")
    })]
    IndexOrder {
        /// The replica.
        replica: ReplicaId,
        /// The last index that its snapshot covers; zero if there is no snapshot.
        snapshot: LogIndex,
        /// The last index that it has applied.
        applied: LogIndex,
        /// Its commit index.
        commit: LogIndex,
        /// The end of its log.
        last: LogIndex,
    },
    /// Breaks [`property::MATCH_INDEX`].
    #[error(
        "{leader} believes that {follower} has its log up to entry {match_index}, {}",
        if match_index >= next_index {
            format!("and would still send entry {next_index} next")
        } else if durable_index < match_index {
            format!("but the log on the disk there ends at {durable_index}")
        } else {
            "but the disk there has another entry in that place".into()
        }
    )]
    MatchIndex {
        /// The leader.
        leader: ReplicaId,
        /// Of whom it believes that.
        follower: ReplicaId,
        /// Up to where it believes their logs equal.
        match_index: LogIndex,
        /// What it would send next.
        next_index: LogIndex,
        /// The end of the log on the follower's disk.
        durable_index: LogIndex,
    },
    /// Breaks [`property::EQUAL_STATE`].
    #[error("the store of {replica} at entry {index} differs from those of other replicas")]
    EqualState {
        /// The replica whose store differs from the one that was first at that index.
        replica: ReplicaId,
        /// Up to where both had applied the log.
        index: LogIndex,
    },
    /// Breaks [`property::ONE_UNCOMMITTED_MEMBERSHIP`].
    #[error(
        "the log of {replica} has a configuration at {second}, though the one at {first} is \
         not committed"
    )]
    OneUncommittedMembership {
        /// The replica whose log holds both.
        replica: ReplicaId,
        /// The index of the configuration that is not committed.
        first: LogIndex,
        /// The index of the one that follows it.
        second: LogIndex,
    },
    /// Breaks [`property::MEMBERSHIP_OF_LOG`].
    #[error(
        "{replica} uses the configuration at {index}, though the latest one in its log is at {latest}"
    )]
    MembershipOfLog {
        /// The replica.
        replica: ReplicaId,
        /// The index of the configuration that it goes by.
        index: LogIndex,
        /// The index of the latest one on its disk.
        latest: LogIndex,
    },
    /// Breaks [`property::WRITE_BEFORE_SEND`].
    #[error(
        "{replica} sent {to} a message from term {term} before the {lacks} in it was on its disk"
    )]
    WriteBeforeSend {
        /// The sender.
        replica: ReplicaId,
        /// The receiver.
        to: ReplicaId,
        /// The term of the message.
        term: Term,
        /// What of it the sender's disk does not hold.
        lacks: Lacking,
    },
    /// Breaks [`property::NO_PHANTOM_WRITES`].
    #[error(
        "entry {index} changed the store as request {sequence} of C{}, but the client never sent \
         that request, or was told that nothing was done",
        client.0
    )]
    NoPhantomWrites {
        /// The index of the entry that changed the store.
        index: LogIndex,
        /// The client whose command it is said to be.
        client: ClientId,
        /// The number of the command.
        sequence: u64,
    },
    /// Breaks [`property::EXACTLY_ONCE`].
    #[error(
        "entry {index} carried out request {sequence} of C{} a second time, or answered it differently",
        client.0
    )]
    ExactlyOnce {
        /// The index of the copy that had an effect, or another answer.
        index: LogIndex,
        /// The client.
        client: ClientId,
        /// The number of the command.
        sequence: u64,
    },
    /// Breaks [`property::ACKNOWLEDGED_STAYS`].
    #[error(
        "C{} was told that its request {sequence} is done as entry {index}, but it is not",
        client.0
    )]
    AcknowledgedStays {
        /// The index at which the client was told it stands.
        index: LogIndex,
        /// The client.
        client: ClientId,
        /// The number of the command.
        sequence: u64,
    },
    /// Breaks [`property::NO_STALE_READ`].
    #[error(
        "{replica} answered a read of C{} as of index {read_index}, though an earlier answer \
         had included index {committed_index}, and nothing excuses that",
        client.0
    )]
    NoStaleRead {
        /// Who served it.
        replica: ReplicaId,
        /// Whose read it was.
        client: ClientId,
        /// What it should have seen: the log up to here.
        committed_index: LogIndex,
        /// What it saw.
        read_index: LogIndex,
    },
}

/// What never falls.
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
    /// What a leader knows to match of a follower's log.
    Match,
}

/// A sentence, after a space, that says whose disks [have lost](crate::World::forgetful) what was on them; empty
/// if none have.
pub fn disks_fault(forgetful: &[ReplicaId]) -> String {
    let names: Vec<String> = forgetful.iter().map(ToString::to_string).collect();
    let (disks, have, their) = match names.len() {
        0 => return String::new(),
        1 => ("disk", "has", "its"),
        _ => ("disks", "have", "their"),
    };
    format!(
        " The {disks} of {} {have} lost what was saved. What breaks after that is {their} fault, and not Raft's.",
        names.join(", ")
    )
}

/// What a disk must hold before a message leaves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Lacking {
    /// The message's term.
    Term,
    /// The vote that it tells of: for its receiver, or a candidate's for itself.
    Vote,
    /// The entries that it carries, or says are here.
    Entries,
    /// The snapshot that it carries a part of.
    Snapshot,
}

impl Violation {
    /// Which property is broken.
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

impl fmt::Display for Ratchet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Term => "term",
            Self::DurableTerm => "term on the disk",
            Self::Commit => "commit index",
            Self::Applied => "last applied index",
            Self::Match => "match index for a follower",
        })
    }
}

impl fmt::Display for Lacking {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Term => "term",
            Self::Vote => "vote",
            Self::Entries => "last entry",
            Self::Snapshot => "snapshot",
        })
    }
}
