//! Explains why an answer is wrong. The checker only finds that no linearization exists; this module
//! recognises the common causes.

use raftarium_history::{Answer, Completion, Operation, Record, Value};

use super::Case;
use super::wording::Parties;

/// The reason why an answer is wrong.
pub(super) struct Reason<'a> {
    pub(super) title: &'static str,
    /// The clause that continues the sentence about the wrong answer, such as "though n1 had acknowledged the
    /// newer value".
    pub(super) words: String,
    /// The operation that the answer overlooks.
    pub(super) overlooked: Option<&'a Record>,
}

impl<'a> Reason<'a> {
    pub(super) fn new(title: &'static str, words: String, overlooked: Option<&'a Record>) -> Self {
        Self {
            title,
            words,
            overlooked,
        }
    }
}

pub(super) const IMPOSSIBLE: &str = "gave an impossible answer";
pub(super) const OLD: &str = "gave an old answer";
pub(super) const REFUSED: &str = "showed a write that was refused";
pub(super) const TWICE: &str = "applied a request twice";

impl Case<'_> {
    /// Returns the reason why the answer to `last` is wrong, or `None` if no simple explanation is
    /// recognised.
    pub(super) fn reason(&self, last: &Record) -> Option<Reason<'_>> {
        let all = &self.part.operations;
        let others = all.iter().filter(|record| *record != last);
        let mut earlier = others.clone().filter(|it| is_before(it, last));
        let impossible = |words, overlooked| Some(Reason::new(IMPOSSIBLE, words, overlooked));
        if all
            .iter()
            .any(|it| matches!(it.operation, Operation::Append(_)))
        {
            return self.lost_append(last).or_else(|| self.doubled_append(last));
        }
        if let (Operation::Cas { expected, .. }, Answer::NotSwapped { found: None }) =
            (&last.operation, answer(last)?)
        {
            let source = earlier.find(|it| written(it).or(seen(it)) == Some(expected))?;
            let Parties { node, at, .. } = self.parties(source);
            let words = format!(
                "though {node} had confirmed that value at {at}, and nothing newer was written"
            );
            let is_only = others.clone().all(|it| {
                written(it).is_none_or(|value| value == expected) || is_before(it, source)
            });
            return impossible(words, Some(source)).filter(|_| is_only);
        }
        let value = seen(last)?;
        let source = self.part.source(self.history);
        if source.is_some_and(|it| {
            !is_before(last, it)
                && (written(it).is_none() || matches!(it.ended, Some((_, Completion::Fail))))
        }) {
            let words =
                format!("though the client that wanted to write {value:#} had been refused");
            return Some(Reason::new(REFUSED, words, None));
        }
        if all.len() == 1 {
            return match source {
                None => impossible(format!("though no client ever wrote {value:#} there"), None),
                Some(source) if is_before(last, source) => impossible(
                    format!("before any client had asked to write {value:#}"),
                    None,
                ),
                Some(_) => None,
            };
        }
        // A value that was written once can be replaced by only one compare-and-set.
        let swaps = |it: &Record| {
            answer(it) == Some(&Answer::Swapped)
                && seen(it) == Some(value)
                && written(it) != Some(value)
        };
        if let Some(rival) = others
            .clone()
            .find(|it| swaps(it) && swaps(last) && !is_before(it, last))
            && others
                .clone()
                .filter(|it| written(it) == Some(value))
                .count()
                <= usize::from(*value != Value::Null)
        {
            let Parties { client, node, at } = self.parties(rival);
            return impossible(
                format!("though {node} had let {client} replace the same value at {at}"),
                Some(rival),
            );
        }
        // Another value is certainly newer than the returned one if the returned value was already stored
        // before the operation with the other value was called.
        let sources: Vec<&Record> = others
            .clone()
            .filter(|it| written(it) == Some(value))
            .collect();
        let is_newer = |newer: &Record| {
            let shows_old =
                |it: &Record| seen(it) == Some(value) && (it == newer || is_before(it, newer));
            sources.iter().all(|it| is_before(it, newer))
                || sources.len() == 1 && others.clone().any(shows_old)
        };
        let mut held = earlier.filter_map(|it| Some((it, written(it).or(seen(it))?)));
        let (newer, new) = held.rfind(|(record, new)| *new != value && is_newer(record))?;
        let Parties { client, node, at } = self.parties(newer);
        let words = match written(newer) {
            Some(_) if *value == Value::Null => {
                format!("though {node} had acknowledged the value {new:#} at {at}")
            }
            Some(_) => format!("though {node} had acknowledged the newer value {new:#} at {at}"),
            None if self.unordered_values(newer, last).is_some() => format!(
                "though {client} had seen {new:#} at {at}, after {value:#} had been written"
            ),
            None => format!("though {client} had already seen the newer value {new:#} at {at}"),
        };
        Some(Reason::new(OLD, words, Some(newer)))
    }

    /// Returns the reason for a read that lacks a text that was appended before the read.
    fn lost_append(&self, last: &Record) -> Option<Reason<'_>> {
        let all = &self.part.operations;
        let read = match seen(last)? {
            Value::Text(text) => &**text,
            _ => "",
        };
        all.iter().find_map(|record| {
            let Operation::Append(text) = &record.operation else {
                return None;
            };
            let stays = all
                .iter()
                .all(|it| written(it).is_none() || is_before(it, record));
            (is_before(record, last) && stays && !read.contains(&**text)).then(|| {
                let Parties { node, at, .. } = self.parties(record);
                let text = Value::Text(text.clone());
                let words =
                    format!("though {node} had acknowledged the append of {text:#} at {at}");
                Reason::new(OLD, words, Some(record))
            })
        })
    }

    /// Returns the reason for a read that contains a text twice, although it was appended once: a repeated
    /// request was applied again.
    fn doubled_append(&self, last: &Record) -> Option<Reason<'_>> {
        /// The number of recent appends that are examined. Examining all would take quadratic time.
        const TRIED_MAX: usize = 100;
        let Value::Text(read) = seen(last)? else {
            return None;
        };
        let records = self.history.records().iter();
        let texts = records
            .filter(|it| it.key == last.key && it.called_at < self.part.breaks_at)
            .filter_map(|it| match (&it.operation, written(it)) {
                (Operation::Append(text), _) | (_, Some(Value::Text(text))) => Some(text),
                _ => None,
            });
        let doubled = texts.clone().rev().take(TRIED_MAX).find(|text| {
            let count = |within: &str| within.matches(&***text).count();
            count(read) > 1 && texts.clone().map(|it| count(it)).sum::<usize>() == 1
        })?;
        Some(Reason::new(
            TWICE,
            format!(
                "which has {:#} more than once, though only one request wrote it",
                Value::Text(doubled.clone())
            ),
            None,
        ))
    }
}

pub(super) fn answer(record: &Record) -> Option<&Answer> {
    match &record.ended {
        Some((_, Completion::Ok(answer))) => Some(answer),
        _ => None,
    }
}

/// True if `one` got its result before `other` was called. A compare-and-set that did not swap has a result
/// too, but a refused operation has none.
pub(super) fn is_before(one: &Record, other: &Record) -> bool {
    matches!(one.ended, Some((end, Completion::Ok(_))) if end < other.called_at)
}

/// Returns the value that a write or a compare-and-set stores, or null for a delete. Returns `None` for a
/// compare-and-set that did not swap. A refused or unanswered operation still counts as writing its value.
pub(super) fn written(record: &Record) -> Option<&Value> {
    match (&record.operation, answer(record)) {
        (_, Some(Answer::NotSwapped { .. })) => None,
        (Operation::Write(value) | Operation::Cas { new: value, .. }, _) => Some(value),
        (Operation::Delete, _) => Some(&Value::Null),
        _ => None,
    }
}

/// Returns the value that an operation asked to write, whatever its answer was.
pub(super) fn proposed(record: &Record) -> Option<&Value> {
    match &record.operation {
        Operation::Write(value) | Operation::Cas { new: value, .. } => Some(value),
        _ => None,
    }
}

/// Returns the value that an operation found, according to its answer.
pub(super) fn seen(record: &Record) -> Option<&Value> {
    match (&record.operation, answer(record)?) {
        (_, Answer::Value(value) | Answer::NotSwapped { found: Some(value) })
        | (
            Operation::Cas {
                expected: value, ..
            },
            Answer::Swapped,
        ) => Some(value),
        _ => None,
    }
}
