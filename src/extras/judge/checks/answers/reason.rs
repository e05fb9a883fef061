//! Explains why an answer is wrong. The checker only finds that no linearization exists; this module
//! recognises the common causes.

use raftarium_history::{Answer, Completion, Operation, Record, Value};
use raftarium_sentence::sentence;

use super::Case;
use crate::data::failure::{Contradiction, Parties};

/// The reason why an answer is wrong.
pub(super) struct Reason<'a> {
    pub(super) contradiction: Contradiction,
    /// The operation that the answer overlooks.
    pub(super) overlooked: Option<&'a Record>,
}

impl<'a> Reason<'a> {
    pub(super) fn new(contradiction: Contradiction, overlooked: Option<&'a Record>) -> Self {
        Self {
            contradiction,
            overlooked,
        }
    }

    /// True if the answer shows a write that was refused.
    pub(super) fn is_refused(&self) -> bool {
        matches!(self.contradiction, Contradiction::Refused(_))
    }
}

impl Case<'_> {
    /// Returns the reason why the answer to `last` is wrong, or `None` if no simple explanation is
    /// recognised.
    pub(super) fn reason(&self, last: &Record) -> Option<Reason<'_>> {
        let all = &self.part.operations;
        let others = all.iter().filter(|record| *record != last);
        let mut earlier = others.clone().filter(|it| is_before(it, last));
        let impossible = |contradiction, overlooked| Some(Reason::new(contradiction, overlooked));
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
            let confirmed = Contradiction::Confirmed(self.parties(source));
            let is_only = others.clone().all(|it| {
                written(it).is_none_or(|value| value == expected) || is_before(it, source)
            });
            return impossible(confirmed, Some(source)).filter(|_| is_only);
        }
        let value = seen(last)?;
        let source = self.part.source(self.history);
        if source.is_some_and(|it| {
            !is_before(last, it)
                && (written(it).is_none() || matches!(it.ended, Some((_, Completion::Fail))))
        }) {
            return Some(Reason::new(Contradiction::Refused(value.clone()), None));
        }
        if all.len() == 1 {
            return match source {
                None => impossible(Contradiction::NeverWritten(value.clone()), None),
                Some(source) if is_before(last, source) => {
                    impossible(Contradiction::WrittenLater(value.clone()), None)
                }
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
            return impossible(
                Contradiction::SwappedTwice(self.parties(rival)),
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
        let (old, new) = (format!("{value:#}"), format!("{new:#}"));
        let missed = match written(newer) {
            Some(_) if *value == Value::Null => sentence!(newer_created, node, new, at),
            Some(_) => sentence!(newer_written, node, new, at),
            None if self.unordered_values(newer, last).is_some() => {
                sentence!(newer_seen_unordered, client, new, at, old)
            }
            None => sentence!(newer_seen, client, new, at),
        };
        Some(Reason::new(Contradiction::Old(missed), Some(newer)))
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
                let text = format!("{:#}", Value::Text(text.clone()));
                let missed = sentence!(newer_appended, node, text, at);
                Reason::new(Contradiction::Old(missed), Some(record))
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
            Contradiction::AppendedTwice(Value::Text(doubled.clone())),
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
