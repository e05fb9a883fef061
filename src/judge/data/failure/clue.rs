//! The evidence that accompanies a failure, and the reasons for giving no verdict.

use super::{AnswerClue, CourseClue, LabClue, OutageClue, Time};

/// A fact that helps to find the cause of a failure. Replicas and clients are given by name.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "each variant's sentence explains its fields")]
pub enum Clue {
    /// Evidence about a wrong answer.
    Answer(AnswerClue),
    /// Evidence about a cluster that served nothing.
    Outage(OutageClue),
    /// Evidence about a solution of MIT's lab.
    Lab(LabClue),
    /// Evidence about a replica of the networks course.
    Course(CourseClue),
    /// A replica printed a traceback and kept running, as did this many others.
    Traceback {
        node: String,
        at: Time,
        error: String,
        others: usize,
    },
    /// A replica said in this text that it has no handler for a client's request.
    NoHandler { text: String },
    /// A replica that had never saved anything was killed.
    SavedNothing { node: String, at_us: u64 },
    /// A kill took a change that the replica had reported, but seemed not to have sent yet.
    LostUnsent { node: String, at_us: u64 },
    /// A replica has sent nothing since this time, although it has received this many messages.
    Unresponsive {
        node: String,
        since_us: u64,
        count: usize,
    },
    /// The run supports no cause, or too many.
    CauseUnknown,
    /// A process printed this error before it ended.
    Crashed { error: String },
    /// The machine was busy, but not too busy for a verdict.
    Busy(Load),
    /// A replica started no election for this long, although there was no leader.
    StartedNoElection {
        node: String,
        for_us: u64,
        led_term: Option<u64>,
    },
    /// A candidate remained one for this long.
    StayedCandidate {
        node: String,
        term: u64,
        for_us: u64,
    },
    /// A voter that had not voted refused a candidate whose log was newer or equal. `is_newer` is `None` without logs.
    RefusedVote {
        voter: String,
        candidate: String,
        term: u64,
        is_newer: Option<bool>,
    },
    /// A voter took its vote for `candidate` into a term in which that replica was no candidate.
    KeptVote {
        voter: String,
        candidate: String,
        term: u64,
    },
    /// A candidate heard from a majority that had voted for it, and did not lead.
    IgnoredMajority {
        node: String,
        term: u64,
        voters: Vec<String>,
    },
    /// A candidate reported no vote.
    LackedOwnVote { node: String, term: u64 },
    /// An answer from an earlier term made a candidate lead, or a leader commit.
    CountedOldAnswer {
        node: String,
        from: String,
        old_term: u64,
        term: u64,
    },
    /// A second message from one voter made a candidate lead.
    CountedAgain { node: String, from: String },
    /// A message from a replica that had not voted for the candidate made it lead.
    CountedNonVoter { node: String, from: String },
    /// A message from an earlier term changed a replica's log or role.
    ObeyedOldMessage {
        node: String,
        from: String,
        old_term: u64,
        term: u64,
        at_us: u64,
    },
    /// A leader's commit index rose, after a message from `from`, whose log ended at the given entry.
    Committed {
        node: String,
        commit: u64,
        from: Option<(String, LogEnd)>,
    },
    /// A follower never got the leader's entries.
    LogBehind {
        node: String,
        end: LogEnd,
        leader: String,
        leader_end: LogEnd,
    },
    /// A follower stored an entry that no leader had at its index.
    StoredForeign {
        node: String,
        index: u64,
        term: u64,
        at_us: u64,
    },
    /// A follower replaced a conflicting entry, but kept its old entries from `index` on.
    KeptTail { node: String, index: u64 },
    /// A replica lost or changed its entries from `index` on, in a step that no leader had caused.
    ChangedLogAlone {
        node: String,
        index: u64,
        at_us: u64,
    },
    /// A former leader went on sending messages of this type by itself.
    KeptSending {
        node: String,
        kind: String,
        count: usize,
    },
    /// A leader that serves nothing had this log and commit index, and a majority had its entries up to `copied`.
    LeaderProgress {
        node: String,
        last: u64,
        copied: u64,
        commit: u64,
    },
    /// A replica ended while it handled this message of another.
    EndedOn { from: String, text: String },
    /// A follower kept entries after a snapshot that it installed.
    KeptSuffix { node: String, index: u64 },
    /// A former leader answered a request after its entries from `index` on had been replaced.
    AnsweredReplaced {
        node: String,
        client: String,
        index: u64,
    },
    /// The writes of two values overlapped, so that either may have come last.
    WritesOverlap { values: [String; 2] },
}

/// The last entry of a log. The order of the values is that of §5.4.1, if both terms are known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogEnd {
    /// The entry's term, if it is known.
    pub term: Option<u64>,
    /// The entry's index, or 0 for an empty log.
    pub index: u64,
}

/// Measurements of how busy the machine was during a part of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Load {
    /// The elapsed time.
    pub passed_us: u64,
    /// The total lateness of the judge's timers.
    pub late_us: u64,
    /// The time that a replica waited for a processor.
    pub waiting_us: u64,
    /// The processor time of the replicas.
    pub running_us: u64,
}

/// The reason why a run neither passes nor fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// A leader was still repairing a log when the time ran out.
    SlowRepair,
    /// Writes were acknowledged only after their clients had given up.
    LateAnswers,
    /// A deadline passed on an overloaded machine.
    Overload(Load),
    /// The same for a single run, whose own load was small.
    Crowded(Load),
    /// A replica in lock-step did not wait for its next input.
    Stuck {
        /// The replica's name.
        node: String,
        /// The place in the program, as `FILE:LINE`.
        line: Option<String>,
    },
    /// Files in the working directory may have carried state from one run to another.
    SharedFiles,
    /// A solution of MIT's lab went on after a snapshot that only it can read.
    UnreadableSnapshot,
    /// The wrapper of a solution could not do its work, for the reason that it gave.
    Unusable(String),
    /// A Go program reached a limit that real time does not have.
    VirtualTime {
        /// The limit.
        limit: Limit,
        /// The place in the program, as `FILE:LINE`.
        line: Option<String>,
    },
}

/// A limit of Go's virtual time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// A loop that spins was slowed down, and then a deadline passed.
    BusyLoop,
    /// The program computes for too long.
    Processor,
    /// The program keeps too much memory.
    Memory,
    /// The program waits for something outside its process.
    Outside,
}
