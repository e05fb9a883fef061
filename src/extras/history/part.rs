//! Splits a history into *parts*: the operations of one key, in the form that the checker uses.

use std::collections::BTreeMap;

use super::{Answer, Completion, History, Operation, Record, Value};

/// Operations of one key that took effect or may have, in the order of their calls.
pub(super) type Part<'a> = Vec<Op<'a>>;

/// An operation that took effect or may have.
#[derive(Clone, Copy, Debug)]
pub(super) struct Op<'a> {
    pub(super) record: &'a Record,
    /// `None` for an unanswered operation, which may take effect at any time after its call, or never.
    pub(super) answer: Option<Answered<'a>>,
}

/// An answer with its position in the history.
#[derive(Clone, Copy, Debug)]
pub(super) struct Answered<'a> {
    pub(super) at: usize,
    pub(super) answer: &'a Answer,
}

/// The value that the key held when an operation took effect, as far as the operation's answer shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Seen<'a> {
    /// The answer implies nothing about the value.
    Nothing,
    /// The key held this value.
    Equal(&'a Value),
    /// The key held anything but this value.
    Differs(&'a Value),
    /// Impossible: the answer contradicts itself.
    Never,
}

/// The effect of an operation on the value of its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Effect<'a> {
    None,
    Set(&'a Value),
    Append(&'a str),
}

pub(super) static NULL: Value = Value::Null;

/// Groups the operations by key. Omits failed operations, which had no effect, and reads that are unanswered
/// or whose result is unknown, which carry no information.
pub(super) fn by_key(history: &History) -> BTreeMap<&Value, Part<'_>> {
    let mut parts: BTreeMap<&Value, Part> = BTreeMap::new();
    for record in history.records() {
        let answer = match &record.ended {
            Some((_, Completion::Fail)) => continue,
            Some((at, Completion::Ok(answer))) if history.is_informative(answer) => {
                Some(Answered { at: *at, answer })
            }
            Some(_) | None => None,
        };
        let op = Op { record, answer };
        if op.matters() {
            parts.entry(&record.key).or_default().push(op);
        }
    }
    parts
}

/// Returns the operations as they were known just after the event at position `end`: later calls are dropped,
/// and operations answered later become unanswered. Unanswered operations that change nothing, such as reads,
/// are dropped too.
pub(super) fn until<'a>(part: &[Op<'a>], end: usize) -> Part<'a> {
    let called = part.iter().filter(|op| op.record.called_at <= end);
    let ops = called.map(|op| Op {
        record: op.record,
        answer: op.answer.filter(|answered| answered.at <= end),
    });
    ops.filter(Op::matters).collect()
}

impl<'a> Op<'a> {
    /// True if the operation can affect the verdict: it was answered, or it changes the key.
    fn matters(&self) -> bool {
        self.answer.is_some() || self.effect() != Effect::None
    }

    /// Returns the position of the answer, or `usize::MAX` if there is none.
    pub(super) fn answered_at(&self) -> usize {
        self.answer.map_or(usize::MAX, |answered| answered.at)
    }

    /// Returns what the answer implies about the key's value. For an unanswered operation, returns what the
    /// key must hold for the operation to have any effect.
    pub(super) fn seen(&self) -> Seen<'a> {
        let answer = self.answer.map(|answered| answered.answer);
        match (&self.record.operation, answer) {
            (_, Some(Answer::Value(value))) => Seen::Equal(value),
            (Operation::Cas { expected, .. }, Some(Answer::NotSwapped { found: Some(found) }))
                if found != expected =>
            {
                Seen::Equal(found)
            }
            (Operation::Cas { .. }, Some(Answer::NotSwapped { found: Some(_) })) => Seen::Never,
            (Operation::Cas { expected, .. }, Some(Answer::NotSwapped { found: None })) => {
                Seen::Differs(expected)
            }
            (Operation::Cas { expected, .. }, _) => Seen::Equal(expected),
            (_, Some(Answer::Deleted { existed: true })) => Seen::Differs(&NULL),
            (_, Some(Answer::Deleted { existed: false })) => Seen::Equal(&NULL),
            _ => Seen::Nothing,
        }
    }

    /// Returns the operation's effect on the key, given that the key held the value that the operation
    /// [saw](Op::seen).
    pub(super) fn effect(&self) -> Effect<'a> {
        let answer = self.answer.map(|answered| answered.answer);
        match (&self.record.operation, answer) {
            (Operation::Read, _)
            | (_, Some(Answer::NotSwapped { .. } | Answer::Deleted { existed: false })) => {
                Effect::None
            }
            (Operation::Cas { expected, new }, _) if expected == new => Effect::None,
            (Operation::Write(value) | Operation::Cas { new: value, .. }, _) => Effect::Set(value),
            (Operation::Delete, _) => Effect::Set(&NULL),
            (Operation::Append(text), _) => Effect::Append(text),
        }
    }
}
