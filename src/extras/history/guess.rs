//! Finds out whether a history passes only because of a guess about what its text means.
//!
//! A reader chooses the meaning that is kindest to the service, so that a guess never fails a history. Here the
//! keys concerned are checked again with the stricter meaning.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::{Answer, Completion, History, Operation, Record, Value, Verdict};

/// A guess without which a history is not known to be linearizable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guess {
    /// The key that needs the guess.
    pub key: Value,
    kind: Kind,
    /// The line of the answer that is wrong without the guess, or `None` if that search gave up.
    line: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    ErrorsAreSkipped,
    NilIsUnknown,
    SpellingsAreEqual,
}

/// The details of a text that the records of its history leave out. The keys are indexes of records.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Details {
    /// The answers that Maelstrom's errors imply, for operations that the text marks as failed.
    pub(super) errors: BTreeMap<usize, Answer>,
    /// The key at which the search with those answers gave up, if it did.
    undecided_key: Option<Value>,
    /// The numbers that operations of a table write, if they are not in their shortest spelling.
    pub(super) written: BTreeMap<usize, Value>,
    /// The same for the numbers that they read or expect.
    pub(super) seen: BTreeMap<usize, Value>,
}

impl History {
    /// Returns a guess on which the verdict [`Verdict::Linearizable`] rests, if there is one. The verdict should
    /// then count as undecided.
    ///
    /// The guesses are that a read of nil in Jepsen's formats has an unknown result, that a table's `1.1` and `1.10`
    /// are the same value, and that errors are harmless if [`History::take_errors_as_answers`] gave up on them.
    /// `go_on` is called periodically, and stops the search by returning false.
    pub fn needed_guess(&self, steps_max: u64, mut go_on: impl FnMut() -> bool) -> Option<Guess> {
        if let Some(key) = self.details.undecided_key.clone() {
            let (kind, line) = (Kind::ErrorsAreSkipped, None);
            return Some(Guess { key, kind, line });
        }
        let mut check = |kind, records| {
            let (key, line) = match self
                .with_records(records)
                .check_watched(steps_max, |_| go_on())
            {
                Verdict::Linearizable => return None,
                Verdict::NotLinearizable(part) => (part.key, Some(self.line(part.breaks_at).0)),
                Verdict::Undecided { key } => (key, None),
            };
            Some(Guess { key, kind, line })
        };
        check(Kind::NilIsUnknown, self.records_with_skipped_reads())
            .or_else(|| check(Kind::SpellingsAreEqual, self.records_as_spelled()))
    }

    /// Takes Maelstrom's errors `:key-does-not-exist` and `:precondition-failed` as answers rather than failures,
    /// if that reveals a violation in a history that otherwise has none. Returns true if it does.
    ///
    /// If the search reaches `steps_max`, or `go_on` stops it by returning false, [`History::needed_guess`] says so.
    pub fn take_errors_as_answers(
        &mut self,
        steps_max: u64,
        mut go_on: impl FnMut() -> bool,
    ) -> bool {
        // The caller repeats the search without the errors, so this one is kept short.
        const FIRST_STEPS_MAX: u64 = 500_000;
        if self.details.errors.is_empty() {
            return false;
        }
        if let Verdict::NotLinearizable(_) =
            self.check_watched(steps_max.min(FIRST_STEPS_MAX), |_| go_on())
        {
            return false;
        }
        let mut records = self.records().to_vec();
        for (&index, answer) in &self.details.errors {
            if let Some((_, completion)) = &mut records[index].ended {
                *completion = Completion::Ok(answer.clone());
            }
        }
        let stricter = self.with_records(records);
        match stricter.check_watched(steps_max, |_| go_on()) {
            Verdict::Linearizable => false,
            Verdict::NotLinearizable(_) => {
                self.take_records(stricter);
                true
            }
            Verdict::Undecided { key } => {
                self.details.undecided_key = Some(key);
                false
            }
        }
    }

    /// Notes how a table spells the values that the operation at `index` writes, and reads or expects.
    pub(super) fn note_spelling(
        &mut self,
        index: usize,
        written: Option<&str>,
        seen: Option<&str>,
    ) {
        let unusual = |value: Option<&mut Value>, spelling: Option<&str>| {
            let (value, spelling) = value.zip(spelling)?;
            let is_unusual = matches!(value, Value::Number(_)) && value.to_string() != spelling;
            is_unusual.then(|| (index, Value::Word(spelling.into())))
        };
        let record = &mut self.records()[index].clone();
        self.details
            .written
            .extend(unusual(written_by(record), written));
        self.details.seen.extend(unusual(seen_by(record), seen));
    }

    /// Returns the records of each key for which a read of nil is skipped. An initial value that the user has stated
    /// settles what nil means, so there are none then.
    fn records_with_skipped_reads(&self) -> Vec<Record> {
        let is_skipped = |record: &&Record| matches!(&record.ended, Some((_, Completion::Ok(answer))) if !self.is_informative(answer));
        if !self.assumes_initial() {
            return Vec::new();
        }
        let records = self.records().iter();
        let skipped = records.clone().filter(is_skipped);
        let keys: BTreeSet<&Value> = skipped.map(|record| &record.key).collect();
        let concerned = records.filter(|record| keys.contains(&record.key));
        concerned.cloned().collect()
    }

    /// Returns the records of each key to which a number is written in several spellings. Each of those spellings
    /// is a value of its own in the result.
    fn records_as_spelled(&self) -> Vec<Record> {
        let Details { written, seen, .. } = &self.details;
        if written.is_empty() {
            return Vec::new();
        }
        let mut records = self.records().to_vec();
        let mut first_spellings = BTreeMap::new();
        let mut ambiguous: BTreeMap<Value, BTreeSet<Value>> = BTreeMap::new();
        for (index, record) in records.iter_mut().enumerate() {
            let key = record.key.clone();
            let Some(value) = written_by(record) else {
                continue;
            };
            let spelling = written.get(&index);
            let first = first_spellings.entry((key.clone(), value.clone()));
            if *first.or_insert(spelling) != spelling {
                ambiguous.entry(key).or_default().insert(value.clone());
            }
        }
        let respelled = records
            .into_iter()
            .enumerate()
            .filter_map(|(index, mut record)| {
                let numbers = ambiguous.get(&record.key)?;
                let respell = |value: Option<&mut Value>, spelling: Option<&Value>| {
                    if let Some((value, spelling)) = value.zip(spelling)
                        && numbers.contains(&*value)
                    {
                        value.clone_from(spelling);
                    }
                };
                respell(written_by(&mut record), written.get(&index));
                respell(seen_by(&mut record), seen.get(&index));
                Some(record)
            });
        respelled.collect()
    }
}

/// Explains the guess and how to settle it, in sentences without the last full stop.
impl fmt::Display for Guess {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (condition, cure) = match self.kind {
            Kind::ErrorsAreSkipped => (
                "the errors “no such key” and “another value” are skipped, as in Maelstrom",
                "To search for longer, give --steps-max and --seconds-max to `raftarium linearizable`",
            ),
            Kind::NilIsUnknown => (
                "reads of nil are skipped, as in Jepsen",
                "Set the initial value to nil to count such reads, or to another value to skip them",
            ),
            Kind::SpellingsAreEqual => (
                "differently spelled numbers, such as 1.1 and 1.10, are the same value",
                "Write the history as JSON, in which numbers and strings differ",
            ),
        };
        write!(f, "the history is linearizable if {condition}. Otherwise ")?;
        match self.line {
            Some(line) => write!(f, "the answer in line {line} is wrong. {cure}"),
            None => write!(f, "the search reaches its limit. {cure}"),
        }
    }
}

fn written_by(record: &mut Record) -> Option<&mut Value> {
    match &mut record.operation {
        Operation::Write(value) | Operation::Cas { new: value, .. } => Some(value),
        _ => None,
    }
}

/// Returns the value that an operation reads or expects.
fn seen_by(record: &mut Record) -> Option<&mut Value> {
    match (&mut record.operation, &mut record.ended) {
        (
            Operation::Cas {
                expected: value, ..
            },
            _,
        )
        | (_, Some((_, Completion::Ok(Answer::Value(value))))) => Some(value),
        _ => None,
    }
}
