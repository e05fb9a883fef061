//! The `History` type, which is built event by event.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;

use super::guess::Details;
use super::initial::{Initial, IsAssumed};
use super::{Answer, Completion, Entry, HistoryError, Number, Operation, Record, Value, list};

/// The requests of clients to a service and the answers, in the order in which they happened.
///
/// It is built event by event, or [read from a file](History::from_text).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    initial: Value,
    is_initial_assumed: IsAssumed,
    /// The initial values of the keys that have their own.
    initial_by_key: BTreeMap<Value, Value>,
    /// True if a read that returned null gives no information about the key's value.
    null_is_unknown: bool,
    records: Vec<Record>,
    /// The pending operation of each process that has one, as an index into `records`.
    open: BTreeMap<u64, usize>,
    last_at: usize,
    /// The events whose position differs from their line number, because several events shared a line or the
    /// history was read from rows.
    moved: Vec<Moved>,
    /// The names of the processes that the text identifies by a name instead of a number. They are numbered
    /// from [`NAMED_FROM`].
    names: Vec<Value>,
    pub(super) details: Details,
}

/// The source location of an event whose position is not its line number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Moved {
    place: usize,
    line: u32,
    /// The column, or `None` if the event is the first in its line.
    column: Option<NonZeroU32>,
}

/// The first process number that is reserved for named processes.
pub(super) const NAMED_FROM: u64 = 1 << 63;

/// The reason why an event can't be added to a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum EventError {
    /// A process calls an operation while its previous operation is still pending.
    #[error("process {process} has not completed the operation that it invoked at {called_at}")]
    StillOpen {
        /// The process.
        process: u64,
        /// The position of the pending call in the history.
        called_at: usize,
    },
    /// A process completes an operation, but has none pending.
    #[error("process {process} has no open operation")]
    NothingOpen {
        /// The process.
        process: u64,
    },
    /// The answer belongs to a different kind of operation than the one that was called.
    #[error("the result does not match the operation that was invoked")]
    WrongAnswer,
}

impl History {
    /// Creates an empty history in which every key starts with the value `initial`.
    pub fn new(initial: Value) -> Self {
        Self {
            initial,
            ..Self::default()
        }
    }

    /// Records that a process calls an operation.
    ///
    /// # Errors
    /// [`EventError::StillOpen`]; the history is unchanged.
    pub fn invoke(
        &mut self,
        process: u64,
        key: Value,
        operation: Operation,
    ) -> Result<(), EventError> {
        self.invoke_at(self.last_at + 1, process, key, operation)
    }

    /// Records the outcome of a process's pending operation.
    ///
    /// # Errors
    /// [`EventError::NothingOpen`], [`EventError::WrongAnswer`]; the history is unchanged.
    pub fn end(&mut self, process: u64, outcome: Completion) -> Result<(), EventError> {
        self.end_at(self.last_at + 1, process, outcome)
    }

    /// Records that a process's pending operation succeeded. This is a shorthand for [`end`](History::end).
    ///
    /// # Errors
    /// As [`History::end`].
    pub fn ok(&mut self, process: u64, answer: Answer) -> Result<(), EventError> {
        self.end(process, Completion::Ok(answer))
    }

    /// Returns the initial value of every key that has none of its own.
    pub fn initial(&self) -> &Value {
        &self.initial
    }

    /// Returns the initial value of a key.
    pub fn initial_of(&self, key: &Value) -> &Value {
        self.initial_by_key.get(key).unwrap_or(&self.initial)
    }

    /// All operations, in the order of their calls.
    pub fn records(&self) -> &[Record] {
        &self.records
    }

    /// Returns the number of writes, appends, deletes and swaps that are known to their clients to have succeeded.
    #[doc(hidden)]
    pub fn successful_writes(&self) -> usize {
        self.records()
            .iter()
            .filter(|record| record.is_successful_write())
            .count()
    }

    /// Returns the pending operation of a process, if any.
    pub fn open(&self, process: u64) -> Option<&Record> {
        self.open.get(&process).map(|&place| &self.records[place])
    }

    /// Returns the source line of the event at position `place`, and its column if another event precedes it
    /// in that line. Both count from 1.
    pub fn line(&self, place: usize) -> (usize, Option<usize>) {
        match self.moved.binary_search_by_key(&place, |moved| moved.place) {
            Ok(found) => {
                let Moved { line, column, .. } = self.moved[found];
                (line as usize, column.map(|column| column.get() as usize))
            }
            Err(_) => (place, None),
        }
    }

    /// Returns the name that a process has in the source text, or else its number.
    pub fn process(&self, process: u64) -> Value {
        let place = process.checked_sub(NAMED_FROM);
        let place = place.and_then(|place| usize::try_from(place).ok());
        let name = place.and_then(|place| self.names.get(place));
        name.cloned()
            .unwrap_or_else(|| Value::Number(Number::of(process)))
    }

    /// True if the history was read from a text that does not state the initial value.
    #[doc(hidden)]
    pub fn assumes_initial(&self) -> bool {
        self.is_initial_assumed.0
    }

    /// Sets the initial value, in place of the one that the text states or the reader has assumed.
    #[doc(hidden)]
    pub fn set_initial(&mut self, initial: &Initial) {
        self.is_initial_assumed = IsAssumed(false);
        self.initial_by_key.clear();
        match initial {
            Initial::All(value) => {
                self.null_is_unknown &= *value != Value::Null;
                self.initial = value.clone();
            }
            Initial::ByKey(entries) => {
                self.null_is_unknown &= entries.iter().all(|entry| entry.value != Value::Null);
                self.initial = Value::Null;
                self.begin_by_key(entries.clone());
            }
        }
    }

    /// Sets the initial value that a reader has chosen, because the text states none.
    pub(super) fn assume_initial(&mut self, initial: Value) {
        (self.initial, self.is_initial_assumed) = (initial, IsAssumed(true));
    }

    /// Turns the texts appended to lists into list items, as the checker needs them. If the history has
    /// lists, a read of null then counts as a read of the empty list, not as an unknown result.
    pub(super) fn settle_lists(&mut self) -> Result<(), HistoryError> {
        let has_lists = list::settle(&mut self.records).map_err(|error| {
            let (line, column) = self.line(error.place);
            HistoryError::Malformed {
                line,
                column,
                field: "value",
                fault: error.cause,
            }
        })?;
        self.null_is_unknown &= !has_lists;
        Ok(())
    }

    /// Sets the initial values of individual keys. If none of these keys occurs in the history, the map
    /// itself becomes the initial value of every key.
    fn begin_by_key(&mut self, entries: Vec<Entry>) {
        let keys: BTreeSet<&Value> = self.records.iter().map(|record| &record.key).collect();
        // JSON object names are always strings, even if the history's keys are numbers or booleans.
        let written: BTreeMap<String, &Value> = keys
            .into_iter()
            .filter(|key| matches!(key, Value::Number(_) | Value::Boolean(_)))
            .map(|key| (key.to_string(), key))
            .collect();
        let key_of = |name: &Value| match name {
            Value::Text(text) => written.get(&**text).map_or(name, |key| *key).clone(),
            other => other.clone(),
        };
        let by_key: BTreeMap<Value, Value> = entries
            .iter()
            .map(|entry| (key_of(&entry.key), entry.value.clone()))
            .collect();
        if self.records.iter().any(|it| by_key.contains_key(&it.key)) {
            self.initial_by_key = by_key;
        } else {
            self.initial = Value::map(entries);
        }
    }

    /// Treats every read that returned null as a read whose result is unknown.
    pub(super) fn forget_null_reads(&mut self) {
        self.null_is_unknown = true;
    }

    /// Returns a history with the same initial values and these records, in which every read of null saw null.
    pub(super) fn with_records(&self, records: Vec<Record>) -> Self {
        Self {
            initial: self.initial.clone(),
            initial_by_key: self.initial_by_key.clone(),
            records,
            ..Self::default()
        }
    }

    /// Takes the records of a history that [`History::with_records`] has made, and their meaning of null.
    pub(super) fn take_records(&mut self, other: Self) {
        self.records = other.records;
        self.null_is_unknown = other.null_is_unknown;
    }

    /// True unless the answer is a read of null in a history that treats such reads as having an unknown
    /// result.
    pub(super) fn is_informative(&self, answer: &Answer) -> bool {
        !self.null_is_unknown || *answer != Answer::Value(Value::Null)
    }

    /// Returns the index in `records` of the pending operation of a process.
    pub(super) fn open_place(&self, process: u64) -> Option<usize> {
        self.open.get(&process).copied()
    }

    /// Sets the value that the operation at index `place` wrote.
    pub(super) fn set_written(&mut self, place: usize, value: Value) {
        match &mut self.records[place].operation {
            Operation::Write(written) | Operation::Cas { new: written, .. } => *written = value,
            _ => {}
        }
    }

    /// Assigns a number to a named process.
    pub(super) fn name_process(&mut self, name: Value) -> u64 {
        self.names.push(name);
        NAMED_FROM + self.names.len() as u64 - 1
    }

    /// Assigns a position to an event read from text: its line number, or the previous event's position plus
    /// one if that is greater. `column` is `None` for the first event of a line.
    pub(super) fn place(&mut self, line: usize, column: Option<usize>) -> usize {
        let place = line.max(self.last_at + 1);
        if place != line {
            let column = column.and_then(|column| u32::try_from(column).ok());
            self.moved.push(Moved {
                place,
                line: u32::try_from(line).unwrap_or(u32::MAX),
                column: column.and_then(NonZeroU32::new),
            });
        }
        place
    }

    /// Sets the key of the pending operation of a process.
    pub(super) fn set_key(&mut self, process: u64, key: Value) {
        if let Some(&place) = self.open.get(&process) {
            self.records[place].key = key;
        }
    }

    pub(super) fn invoke_at(
        &mut self,
        at: usize,
        process: u64,
        key: Value,
        operation: Operation,
    ) -> Result<(), EventError> {
        if let Some(open) = self.open(process) {
            let called_at = open.called_at;
            return Err(EventError::StillOpen { process, called_at });
        }
        self.open.insert(process, self.records.len());
        self.last_at = at;
        self.records.push(Record {
            process,
            key,
            operation,
            called_at: at,
            ended: None,
        });
        Ok(())
    }

    pub(super) fn end_at(
        &mut self,
        at: usize,
        process: u64,
        outcome: Completion,
    ) -> Result<(), EventError> {
        let Some(&place) = self.open.get(&process) else {
            return Err(EventError::NothingOpen { process });
        };
        let record = &mut self.records[place];
        if let Completion::Ok(answer) = &outcome
            && !record.operation.admits(answer)
        {
            return Err(EventError::WrongAnswer);
        }
        record.ended = Some((at, outcome));
        self.open.remove(&process);
        self.last_at = at;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_event_out_of_place_is_refused_and_changes_nothing() {
        let mut history = History::default();
        let ended = history.end(1, Completion::Fail);
        assert_eq!(ended, Err(EventError::NothingOpen { process: 1 }));
        assert_eq!(history.invoke(1, Value::Null, Operation::Read), Ok(()));
        let before = history.clone();
        assert_eq!(
            history.invoke(1, Value::Null, Operation::Delete),
            Err(EventError::StillOpen {
                process: 1,
                called_at: 1
            })
        );
        for wrong in [
            Answer::Done,
            Answer::Swapped,
            Answer::NotSwapped { found: None },
            Answer::Deleted { existed: true },
        ] {
            assert_eq!(history.ok(1, wrong), Err(EventError::WrongAnswer));
        }
        assert_eq!(history, before);
        assert_eq!(history.ok(1, Answer::Value(Value::Null)), Ok(()));
        assert_eq!(
            history.records()[0].ended.as_ref().map(|&(at, _)| at),
            Some(2)
        );
    }

    #[test]
    fn a_process_goes_on_after_an_unknown_end() {
        let mut history = History::default();
        for _ in 0..2 {
            assert_eq!(history.invoke(1, Value::Null, Operation::Delete), Ok(()));
            assert_eq!(history.end(1, Completion::Info), Ok(()));
        }
        assert_eq!(history.records().len(), 2);
    }
}
