//! The symptoms of replicas that break the protocol or make no progress.

#![expect(
    missing_docs,
    reason = "the sentences in `wording/progress.rs` explain the variants and fields"
)]

use raftarium_sentence::Text;

use super::{Absent, Frames, LogEnd, Names, Seconds};
use crate::data::events::Role;
use crate::data::stage::Stage;

/// The failure of one process. A `text` quotes it, and an `error` is that of the parser or the disk that refused its output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    NotAMessage {
        error: String,
    },
    MalformedReport {
        error: String,
        text: String,
    },
    MalformedAnswer {
        defect: Defect,
        text: String,
    },
    AnswersDiffer {
        client: String,
        kind: &'static str,
        own: Quote,
        other: Quote,
    },
    MisusedDisk {
        error: String,
    },
    Ended {
        how: String,
    },
    Panicked {
        place: Option<Frames>,
        text: String,
    },
    Hangs {
        input: String,
    },
    ServiceInStage(String),
    ServiceSwitchedOff(String),
    UnknownDestination {
        dest: String,
        text: String,
    },
    Floods {
        flood: Text,
        text: String,
    },
    OtherWorkload {
        text: String,
    },
    InitUnanswered(Seconds),
    Silent {
        since: Seconds,
        asked: u64,
    },
    Unreported {
        missing: Vec<&'static str>,
        stage: Stage,
        has_state: bool,
    },
    LongLog {
        since: Seconds,
        commit: u64,
        snapshot: u64,
    },
    RepeatUnanswered {
        wait: Seconds,
        sign: Sign,
    },
    CommitBehind {
        own: u64,
        at: Seconds,
        commit: u64,
        wait: Seconds,
    },
    LogBehind {
        leader: String,
        wait: Seconds,
        end: LogEnd,
        leader_end: LogEnd,
        snapshot: Option<u64>,
    },
    EndedInCourse {
        how: String,
    },
    EmptyDatagram,
    MalformedDatagram {
        error: String,
        text: String,
    },
    NoHello(Seconds),
}

/// The mistake in the form of an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Defect {
    NoReplyId { client: String },
    InitReplyId { msg_id: u64 },
    InitType,
    MisnamedValue { client: String, field: String },
    MissingValue { client: String },
    CodeIsText { client: String },
    WrongType { client: String, kind: &'static str },
}

/// A lack of progress of the whole cluster, or of a majority.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Stall {
    AfterStart {
        goal: Goal,
        wait: Seconds,
        sign: Sign,
    },
    AfterFaults {
        goal: Goal,
        wait: Seconds,
        sign: Sign,
    },
    NoRead {
        writes: usize,
    },
    NoFailover {
        majority: Names,
        wait: Seconds,
        since: Seconds,
        absent: Absent,
    },
    Majority {
        majority: Names,
        goal: Goal,
        wait: Seconds,
        since: Seconds,
        absent: Absent,
        sign: Sign,
    },
    Cluster {
        goal: Goal,
        wait: Seconds,
        since: Seconds,
        sign: Sign,
    },
    Deposed(ReignEnd),
}

/// The goal that the judge has waited for in vain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Goal {
    Leader,
    StableLeader,
    Agreement,
    AnyRequest,
    AnyWrite,
    Request(&'static str),
}

/// What the judge saw instead of progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sign {
    SteadyLeader {
        node: String,
        term: u64,
        since: Seconds,
        commit: Option<u64>,
    },
    LastRefusal(Refusal),
    LastAnswer(Refusal),
    WritesUnanswered,
    NothingAnswered,
    RequestsUnanswered,
    NotApplied,
    Repeated {
        client: u64,
        at: Seconds,
        count: u64,
    },
    Roles(Vec<RoleInTerm>),
    Deposed {
        count: usize,
        last: ReignEnd,
    },
}

/// An answer, as a replica sent it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quote {
    pub node: String,
    pub at: Seconds,
    pub text: String,
}

/// A refusal, or an answer that came too late.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    pub text: String,
    pub node: String,
    pub at: Seconds,
    pub is_awaited: bool,
}

/// The moment at which a replica stopped following a leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReignEnd {
    pub leader: String,
    pub term: u64,
    pub since: Seconds,
    pub at: Seconds,
    pub stray: RoleInTerm,
}

/// A replica's role. A poll shows only whether it leads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoleInTerm {
    pub node: String,
    pub role: Role,
    pub term: u64,
    pub is_polled: bool,
}
