//! Wrong answers.

#![expect(
    missing_docs,
    reason = "the sentences in `wording/answers.rs` explain the variants and fields"
)]

use raftarium_history::{Answer, Operation, Value};
use raftarium_sentence::Text;

use super::Time;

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
    /// Holds a clause about the operation that the answer overlooks.
    Old(Text),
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
