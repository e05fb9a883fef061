//! The rules of Raft that a replica can break, and the reported steps that break them.

#![expect(
    missing_docs,
    reason = "the sentences in `wording/rules.rs` explain the variants and fields"
)]

use super::{Minority, Seconds};
use crate::data::events::Entry;

/// The way in which a replica has broken a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Breach {
    ForgetsTerm,
    ForgetsVote,
    TermFalls,
    VotesUnasked,
    VotesTwice,
    WithdrawsVote,
    VotesForOlderLog,
    ElectionSafety,
    NotElected,
    ForgetsEntry,
    AppendOnly,
    DropsEntry,
    TermsOutOfOrder,
    LogMatching,
    CommitFalls,
    CommitsNothing,
    CommitsOlderTerm,
    TooFewCopies,
    StateMachineSafety,
    LeaderCompleteness,
    WrongMatch,
    WrongNext,
    SnapshotFalls,
    ForgetsSnapshot,
    WrongTerm,
    Uncommitted,
    CommitLags,
    DropsSuffix,
    AnswersEarly,
    SavesDamagedSnapshot,
    InvalidIndex,
    AppliesOtherCommand,
    AppliesTwice,
    DeliversWrongSnapshot,
    KeepsLog,
    AppliesOutOfOrder,
    PromisesOtherIndex,
    AppliesRefused,
    HoldsUp,
    ForgetsCommitted,
    LosesCommitted,
    ForgetsAccepted,
    LosesAccepted,
    AppliesOlderTerm,
    Lags,
    Hangs,
}

/// An earlier step that a replica contradicts. `other` made it, or else the replica itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Earlier<T> {
    pub other: Option<String>,
    pub done: T,
    pub at: Seconds,
}

/// An entry at its index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryAt {
    pub index: u64,
    pub entry: Entry,
}

/// A step that a replica has reported. A vote without a candidate is for the replica itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Act {
    RestartedInTerm(u64),
    RestartedWithoutVote,
    RestartedWithout(EntryAt),
    RestartedWithLog {
        last: u64,
    },
    WentToTerm(u64),
    HadBeenInTerm(u64),
    BecameLeader {
        term: u64,
    },
    HadBecomeLeader {
        term: u64,
    },
    Voted {
        candidate: Option<String>,
        term: u64,
    },
    HadVoted {
        candidate: Option<String>,
    },
    ClearedVote {
        term: u64,
    },
    AskedWithOlderTerm {
        term: u64,
        voters_term: u64,
    },
    AskedWithShorterLog {
        index: u64,
        voters_index: u64,
        term: u64,
    },
    HadMatchIndex {
        follower: String,
        index: u64,
    },
    HadNextIndex {
        follower: String,
        index: u64,
    },
    HeldEntry,
    Dropped(EntryAt),
    DroppedSuffix {
        index: u64,
        term: u64,
    },
    Stored(EntryAt),
    StoredAfter {
        entry: EntryAt,
        term: u64,
    },
    LoweredCommit(u64),
    CommittedUpTo(u64),
    CommittedIndex(u64),
    Committed(EntryAt),
    LedWithout {
        term: u64,
        entry: EntryAt,
    },
    HadSnapshot(u64),
    HadSnapshotTerm {
        index: u64,
        term: u64,
    },
    Acknowledged {
        client: u64,
    },
}

/// The fact that makes a reported step wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Objection {
    Earlier(Earlier<Act>),
    FewVotes(Minority),
    FewHeard(Minority),
    Unheard(String),
    FewCopies(Minority),
    OwnLogEnded(u64),
    LogEnded(u64),
    NeverStored { node: String, index: u64, term: u64 },
    Led { term: u64 },
    HadCommitted,
    StillInTerm(u64),
    PreviousTerm(u64),
    OnlyInTerm(u64),
    NoOwnCommit { term: u64 },
    EntryTerm(u64),
    SnapshotEnded(u64),
    Uncommitted,
    CommitIndex(u64),
    NoEntrySince(Seconds),
    FewCopiesOfWrite { holders: Minority, index: u64 },
    FewReached { reached: Minority, since: Seconds },
}
