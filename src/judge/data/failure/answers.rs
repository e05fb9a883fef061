//! Wrong answers, and the clues to their causes.

#![expect(
    missing_docs,
    reason = "the sentences in `wording/answers.rs` explain the variants and fields"
)]

use raftarium_history::{Answer, Operation, Value};

use super::{Circumstance, Time};

/// The name of the replica that answered, if it is known.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Server(pub Option<String>);

/// Who answered an operation for whom, and when.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parties {
    pub client: String,
    pub node: Server,
    pub at: Time,
}

/// A request with its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exchange {
    pub parties: Parties,
    pub key: Value,
    pub operation: Operation,
    pub answer: Option<Answer>,
}

/// The reason why an answer is wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Contradiction {
    NoOrder,
    Confirmed(Parties),
    NeverWritten(Value),
    NotRecentlyWritten(Value),
    WrittenLater(Value),
    SwappedTwice(Parties),
    Refused(Value),
    AppendedTwice(Value),
    Old(Newer),
}

/// The operation that an old answer overlooks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Newer {
    Created {
        node: Server,
        new: Value,
        at: Time,
    },
    Written {
        node: Server,
        new: Value,
        at: Time,
    },
    Appended {
        node: Server,
        text: Value,
        at: Time,
    },
    Seen {
        client: String,
        new: Value,
        at: Time,
    },
    SeenUnordered {
        client: String,
        new: Value,
        at: Time,
        old: Value,
    },
}

/// The anomaly that a wrong answer shows, if that is more than its contradiction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Anomaly {
    Unordered,
    Duplicated { node: String },
    ForwardedTwice { node: String },
    Resent,
    Lost { loss: Loss, is_acknowledged: bool },
}

/// The occasion on which a write was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    NewLeader,
    RestartAndNewLeader,
    Restart,
    Overlooked,
    Undone,
}

/// Evidence about a wrong answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnswerClue {
    SecondCopy {
        client: String,
        asked: String,
        to: String,
        at: Time,
    },
    Resent {
        client: String,
        asked: String,
    },
    Refused {
        by: Parties,
        asked: String,
        is_certain: bool,
        text: Option<String>,
    },
    Lost {
        loss: Loss,
        is_acknowledged: bool,
    },
    EarlierWithoutMajority {
        node: String,
        value: Value,
        is_acknowledged: bool,
    },
    WithoutMajority {
        node: String,
    },
    WithMajority {
        node: String,
        is_replicated: bool,
    },
    CameBack {
        value: Value,
        node: Server,
        at: Time,
    },
    Unacknowledged(Value),
    LaterWrite {
        node: String,
        at: Time,
    },
    NotDelivered {
        node: String,
        value: Value,
    },
    Delivered {
        node: String,
        value: Value,
        at: Time,
    },
    OtherServer {
        old: String,
        new: String,
        after: Option<Circumstance>,
    },
    Leaders {
        fact: Leadership,
        is_guess: bool,
    },
}

/// A fact about the leaders around a wrong answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Leadership {
    Rivals {
        first: String,
        second: String,
        term: u64,
    },
    ElectedAgain {
        node: String,
        term: u64,
        at: Time,
        after: Option<Circumstance>,
    },
    Changed {
        old: String,
        new: String,
        term: u64,
        at: Time,
        after: Option<Circumstance>,
    },
    ReplacedBeforeWrite {
        node: String,
    },
    Behind {
        node: String,
        leader: String,
        term: u64,
        at: Time,
    },
    New {
        node: String,
    },
}
