//! The operations of clients, and how they end.

use std::fmt;
use std::sync::Arc;

use super::Value;

/// An operation on one key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Operation {
    /// Reads the key.
    Read,
    /// Sets the key to a value, whatever it held.
    Write(Value),
    /// Sets the key to `new` only if it holds `expected`.
    Cas {
        /// The value that the key must hold.
        expected: Value,
        /// The value to store if the comparison succeeds.
        new: Value,
    },
    /// Appends a text to the key's text. Null counts as the empty text. Appending to any other value, such as
    /// a number, is impossible, so such an append can't be answered with `ok`.
    Append(Arc<str>),
    /// Sets the key to null.
    Delete,
}

/// The answer to an operation that was executed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Answer {
    /// The write, append or delete took effect.
    Done,
    /// The read returned this value.
    Value(Value),
    /// The compare-and-set found what it expected, and set the key.
    Swapped,
    /// The compare-and-set found something else, and changed nothing.
    NotSwapped {
        /// The value that the compare-and-set found, if the answer reported it.
        found: Option<Value>,
    },
    /// The delete took effect, and reported whether the key existed.
    Deleted {
        /// True if the key held a value other than null before the delete.
        existed: bool,
    },
}

/// How an operation ended, as far as its client knows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Completion {
    /// The operation was executed between its call and its answer.
    Ok(Answer),
    /// The operation was not executed, and never will be.
    Fail,
    /// The outcome is unknown: the operation may take effect at any time after its call, or never.
    Info,
}

/// An operation of a [`History`](super::History), from its call to its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    /// The process that called the operation. A process has one operation pending at a time.
    pub process: u64,
    /// The key of the operation. Null is the single register of a history without keys.
    pub key: Value,
    /// The operation.
    pub operation: Operation,
    /// The position of the call in the history, counted from 1. In a file with one event per line, this is
    /// its line number; `History::line` finds the line in any file. In a history built event by event, it is
    /// the event's number.
    pub called_at: usize,
    /// The position and outcome of the completion; `None` if the operation never completed.
    pub ended: Option<(usize, Completion)>,
}

impl Record {
    /// True if the client was told that this write, append, delete or swap took effect.
    pub(super) fn is_successful_write(&self) -> bool {
        matches!(
            self.ended,
            Some((
                _,
                Completion::Ok(Answer::Done | Answer::Swapped | Answer::Deleted { .. })
            ))
        )
    }
}

impl Operation {
    /// True if `answer` is a possible answer to this kind of operation.
    pub(super) fn admits(&self, answer: &Answer) -> bool {
        match answer {
            Answer::Done => matches!(self, Self::Write(_) | Self::Append(_) | Self::Delete),
            Answer::Value(_) => *self == Self::Read,
            Answer::Swapped | Answer::NotSwapped { .. } => matches!(self, Self::Cas { .. }),
            Answer::Deleted { .. } => *self == Self::Delete,
        }
    }

    /// Returns the operation's name in a history file.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Write(_) => "write",
            Self::Cas { .. } => "cas",
            Self::Append(_) => "append",
            Self::Delete => "delete",
        }
    }
}

impl Completion {
    /// Returns the completion's event type in a history file.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Ok(_) => "ok",
            Self::Fail => "fail",
            Self::Info => "info",
        }
    }
}

/// Formats the operation's name and arguments. With `{:#}`, long values are truncated.
impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let is_short = f.alternate();
        let show = |value: &Value| {
            if is_short {
                format!("{value:#}")
            } else {
                value.to_string()
            }
        };
        f.write_str(self.name())?;
        match self {
            Self::Read | Self::Delete => Ok(()),
            Self::Write(value) => write!(f, " {}", show(value)),
            Self::Cas { expected, new } => write!(f, " [{}, {}]", show(expected), show(new)),
            Self::Append(text) => write!(f, " {}", show(&Value::Text(text.clone()))),
        }
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Done => f.write_str("done"),
            Self::Value(value) => write!(f, "{value}"),
            Self::Swapped => f.write_str("swapped"),
            Self::NotSwapped { found: None } => f.write_str("not swapped"),
            Self::NotSwapped { found: Some(found) } => write!(f, "not swapped, found {found}"),
            Self::Deleted { existed: true } => f.write_str("deleted"),
            Self::Deleted { existed: false } => f.write_str("was absent"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_is_displayed_in_words() {
        let one = Value::from(1);
        for (answer, words) in [
            (Answer::Done, "done"),
            (Answer::Value(one.clone()), "1"),
            (Answer::Swapped, "swapped"),
            (Answer::NotSwapped { found: None }, "not swapped"),
            (
                Answer::NotSwapped { found: Some(one) },
                "not swapped, found 1",
            ),
            (Answer::Deleted { existed: true }, "deleted"),
            (Answer::Deleted { existed: false }, "was absent"),
        ] {
            assert_eq!(answer.to_string(), words);
        }
    }
}
