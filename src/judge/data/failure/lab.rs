//! The symptoms and clues of MIT's lab.

#![expect(
    missing_docs,
    reason = "the sentences in `wording/lab.rs` and `wording/rpcs.rs` explain the variants and fields"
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

/// A call of `Start` that accepted a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StartCall {
    pub node: String,
    pub at: Seconds,
    pub index: i64,
    pub term: i64,
}

/// The student's innermost stack frames, innermost first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Frames(pub Vec<String>);

/// Evidence about a solution.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LabClue {
    Origins {
        node: String,
        own: StartCall,
        other: StartCall,
    },
    LateSnapshotCall {
        at: Seconds,
        index: i64,
        end: i64,
    },
    NeverAccepted(i64),
    Restarted(Seconds),
    Blocked {
        node: String,
        at: Seconds,
        call: String,
    },
    Goroutines {
        count: usize,
        wait: Wait,
        place: Frames,
    },
    NothingApplied {
        commands: usize,
    },
    NeverShrank {
        calls: usize,
    },
    Warning(LabWarning),
}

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

/// An RPC that leads to a failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RpcStep {
    pub caller: String,
    pub receiver: String,
    pub event: RpcEvent,
}

/// The part that an RPC has in a failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RpcEvent {
    Granted {
        term: i64,
    },
    Accepted {
        term: i64,
        end: i64,
    },
    StaleVote {
        asked: i64,
        term: i64,
    },
    LastVote {
        is_granted: bool,
        needed: usize,
    },
    NewTermInRequest {
        term: i64,
    },
    NewTermInReply {
        term: i64,
    },
    SecondVote {
        term: i64,
        first: Option<String>,
        has_led: bool,
        restart: Option<Seconds>,
    },
    OlderLog {
        index: i64,
        term: i64,
        own_index: i64,
        own_term: i64,
    },
    ShortAppend {
        sent: Seconds,
        previous: i64,
        end: i64,
        had: i64,
    },
    ShortSnapshot {
        sent: Seconds,
        end: i64,
        had: i64,
    },
    Unsaved {
        end: i64,
        restart: Seconds,
    },
    SnapshotEnd {
        end: i64,
        term: i64,
    },
    EmptySnapshot {
        end: i64,
        restart: Option<Seconds>,
    },
    OlderTerm {
        end: i64,
        entry_term: i64,
        term: i64,
    },
    StaleAcceptance {
        asked: i64,
        end: i64,
        term: i64,
    },
    ShortAcceptance {
        end: i64,
        index: i64,
    },
    Panicked {
        method: String,
        args: String,
    },
    EndlessRejection {
        previous: i64,
        repeats: usize,
    },
    LastRejection {
        index: i64,
    },
    LastAcceptance {
        index: i64,
        needed: usize,
    },
    BeyondCommit {
        commit: i64,
        index: i64,
    },
    UnmatchedCommit {
        commit: i64,
        end: i64,
        index: i64,
        own_term: i64,
    },
    KeptConflict {
        index: i64,
        own_term: i64,
    },
    Mismatch {
        previous: i64,
        previous_term: i64,
        index: i64,
        own_term: i64,
    },
}

/// The state of a goroutine in a traceback. The states in which it is most likely to hold the lock sort
/// first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Wait {
    /// It waits to send on a channel.
    Send,
    /// It runs, or could run.
    Running,
    /// It waits for a lock.
    Lock,
    /// It waits for an RPC.
    Call,
    /// It sleeps, or waits for something else.
    Other,
}
