//! The symptoms and warnings of MIT's lab.

#![expect(
    missing_docs,
    reason = "the sentences in `wording/lab.rs` explain the variants and fields"
)]

use super::{Names, Seconds};
use crate::data::command::Command;

/// A step that a solution was seen to take.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LabAct {
    SavedOtherBytes,
    StartedAt {
        index: i64,
    },
    Applied {
        command: Command,
        index: i64,
    },
    AppliedThere(Command),
    AppliedSameAt(i64),
    Delivered {
        index: i64,
        holds: i64,
    },
    Persisted {
        bytes: usize,
        index: i64,
        limit: usize,
    },
    AppliedOutOfOrder {
        index: i64,
        after: Predecessor,
        due: i64,
    },
    Promised {
        index: i64,
        command: Command,
        applier: String,
        applied: i64,
    },
    Returned {
        command: Command,
        index: i64,
        term: i64,
    },
    AppliedRefused {
        command: Command,
        index: i64,
    },
    Unsent {
        index: i64,
        since: Seconds,
    },
    Uncommitted {
        index: i64,
        since: Seconds,
    },
    Unapplied {
        index: i64,
        leads: bool,
        since: Seconds,
    },
    HeldLock {
        taken: Frames,
        wanted: Frames,
        since: Seconds,
    },
    RestartedInTerm(i64),
    VotedInTerm(i64),
    Led {
        term: i64,
        source: &'static str,
    },
    LedToo {
        source: &'static str,
    },
    HadLed,
    LedMinority {
        term: i64,
        source: &'static str,
        voters: Names,
        all: usize,
    },
    AskedForVotes {
        index: i64,
        term: i64,
    },
    Granted {
        candidate: String,
        term: i64,
    },
    HadVoted {
        candidate: Option<String>,
    },
    VotedForLog {
        candidate: String,
        index: i64,
        term: i64,
    },
    StoredCommitted {
        index: i64,
        term: i64,
    },
    Rejected {
        after: i64,
        term: i64,
    },
    Accepted(i64),
    AppliedOlderTerm {
        index: i64,
        term: i64,
    },
    AppliedEarly {
        index: i64,
        copies: usize,
        nodes: usize,
    },
    Lagged {
        reached: i64,
        wait: Seconds,
        index: i64,
        at: Seconds,
    },
    Blocked {
        call: String,
        wait: Seconds,
    },
}

/// The event before a command that was applied out of order, with its last index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Predecessor {
    SavedSnapshot(i64),
    LostSnapshot,
    Restart,
    Nothing,
    EarlierLife(i64),
    Snapshot(i64),
    Index(i64),
    Itself,
}

/// The student's innermost stack frames, innermost first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Frames(pub Vec<String>);

/// A doubtful habit that fails no run. `Quoted` has the words of the solution's Go wrapper.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LabWarning {
    CountsFromZero,
    Resumes,
    OldSnapshot,
    OwnCommand(i64),
    Quoted(String),
    PostponedElection {
        node: String,
        refusals: usize,
        since: Seconds,
        wait: Seconds,
    },
    SlowBackup {
        leader: String,
        follower: String,
        rejections: usize,
        from: i64,
        to: i64,
        since: Seconds,
        took: Seconds,
    },
}

/// The reason why a rule can't be checked in a solution's RPCs. `rpc` names a request or a reply.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Obstacle {
    MissingField {
        rpc: String,
        wanted: &'static str,
        fields: Vec<String>,
    },
    UnclearResult {
        rpc: String,
        wanted: &'static str,
        fields: Vec<String>,
    },
    MayBeReply {
        rpc: String,
    },
    MayBePreVote {
        rpc: String,
        fields: Vec<String>,
    },
    ConflictInYes {
        rpc: String,
        fields: Vec<String>,
    },
    OtherIndex {
        sent: i64,
        applied: i64,
    },
}
