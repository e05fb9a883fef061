//! Turns events, read from JSON or EDN, into a history.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::super::events::NAMED_FROM;
use super::super::{Answer, Completion, History, HistoryError, Initial, Operation, Record, Value};
use super::datum::{self, list_or_single, name_of, need, operation, single, truth, word};
use super::keys::{Keys, no_key};
use super::{Datum, Fields, Form, Place, ReadError, Written, check_limits};

/// A history that is being read.
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is one thing that was seen in the text"
)]
#[derive(Debug, Default)]
pub(super) struct Reader {
    history: History,
    keys: Keys,
    events: usize,
    /// True if the history is in one of Jepsen's own formats, rather than JSON. In those, a read of nil
    /// normally means that the result is unknown.
    is_jepsens: bool,
    /// True if the events were converted from a table.
    is_table: bool,
    initial: Option<Initial>,
    /// True if some read returned null. `read_empty` is true if some read returned the empty text.
    read_null: bool,
    read_empty: bool,
    deletes: bool,
    appends: bool,
    /// The maps that writes returned in their answers, by the index of the write.
    kept_as: BTreeMap<usize, Value>,
    /// The numbers assigned to named processes, by name.
    processes: BTreeMap<Value, u64>,
    /// The processes with a pending read whose key is not known yet.
    keyless: BTreeSet<u64>,
    /// The first line with an operation that has no key anywhere. That line is an error if the history turns
    /// out to write its values as `[key, value]`.
    bare: Option<usize>,
    /// The interned strings, so that each is stored once.
    texts: BTreeSet<Arc<str>>,
    held_bytes: usize,
    /// The line of the last event that was added to the history.
    last_line: usize,
}

/// The pending call that a completion belongs to.
struct Pending {
    operation: Operation,
    /// The line and column of the call, formatted for an error message.
    location: String,
}

impl Reader {
    pub(super) fn new(is_table: bool) -> Self {
        Self {
            is_table,
            ..Self::default()
        }
    }

    /// The number of operations so far.
    pub(super) fn records(&self) -> usize {
        self.history.records().len()
    }

    pub(super) fn history(mut self) -> Result<History, HistoryError> {
        self.keep_maps();
        if self.is_jepsens && !self.deletes {
            self.history.forget_null_reads();
        }
        match &self.initial {
            Some(initial) => self.history.set_initial(initial),
            // If reads returned the empty text but never null, assume that the store reports missing keys as
            // the empty text.
            None if self.read_empty && !self.read_null => self.history.assume_initial("".into()),
            None => self.history.assume_initial(Value::Null),
        }
        self.history.settle_lists()?;
        Ok(self.history)
    }

    /// Replaces the value of a write with the map in the write's answer, if some read returned that map. Some
    /// stores answer a write with what they store, such as the value and its version.
    fn keep_maps(&mut self) {
        if self.kept_as.is_empty() {
            return;
        }
        let answers = self.history.records().iter();
        let read: BTreeSet<Value> = answers
            .filter_map(|record| match &record.ended {
                Some((_, Completion::Ok(Answer::Value(value)))) => Some(value.clone()),
                _ => None,
            })
            .collect();
        for (place, value) in std::mem::take(&mut self.kept_as) {
            if read.contains(&value) {
                self.history.set_written(place, value);
            }
        }
    }

    /// Adds an event to the history, or records the initial value if the event states one. Skips the events
    /// of Jepsen's nemesis.
    pub(super) fn take(&mut self, place: Place, written: &Written) -> Result<(), ReadError> {
        let Some(index) = self.add(place, written.fields())? else {
            return Ok(());
        };
        let record = &self.history.records()[index];
        // The value ends the field, and follows the expected value of a `cas`. A key may precede both.
        let items = written
            .get("value")
            .unwrap_or_default()
            .rsplit(['[', ',', ']']);
        let mut items = items.map(str::trim).filter(|item| !item.is_empty());
        match (&record.operation, &record.ended) {
            (operation, Some((_, Completion::Fail))) => {
                let answer = written
                    .get("error")
                    .and_then(|error| implied_answer(operation, error));
                self.history
                    .details
                    .errors
                    .extend(answer.map(|answer| (index, answer)));
            }
            (_, None) if self.is_table => {
                self.history
                    .note_spelling(index, items.next(), items.next());
            }
            (Operation::Read, _) if self.is_table => {
                self.history.note_spelling(index, None, items.next());
            }
            _ => {}
        }
        Ok(())
    }

    /// Interprets the fields of an event. Returns the index of the operation that it calls or completes, if any.
    fn add(&mut self, place: Place, mut fields: Fields) -> Result<Option<usize>, ReadError> {
        self.is_jepsens = place.form != Form::Json;
        self.events += 1;
        check_limits(self.events, 0)?;
        if let Some(initial) = fields.initial {
            if self.events != 1 || fields.kind.is_some() {
                let cause = "must be alone on the first line, as the first event, or be left out";
                return Err(ReadError::new("initial", cause));
            }
            self.initial = Some(datum::initial(initial)?);
            return Ok(None);
        }
        let process = need("process", fields.process.take())?;
        // Skip Jepsen's own events, such as the faults that it injects.
        if name_of(&process).is_some_and(|name| name == "nemesis") {
            return Ok(None);
        }
        let process = self.process(process)?;
        let kind = word("type", fields.kind.take())?;
        let open = self.history.open_place(process);
        let completion = match (&*kind, open.is_some()) {
            ("invoke", false) => {
                self.invoke(place, process, fields)?;
                return Ok(self.history.open_place(process));
            }
            ("ok", true) => Completion::Ok(self.answer(place.line, process, fields)?),
            // Compare only `f` with the call, and ignore the key and value fields, because those may hold the
            // reason for the outcome.
            ("fail" | "info", true) => {
                if fields.f.is_some() {
                    self.called(process, &name_of_operation(&mut fields)?)?;
                }
                if kind == "fail" {
                    Completion::Fail
                } else {
                    Completion::Info
                }
            }
            // Skip an informational event, such as a note on an injected fault.
            ("info", false) if word("f", fields.f.take()).is_ok_and(|f| !is_known(&f)) => {
                return Ok(None);
            }
            ("invoke" | "ok" | "fail" | "info", _) => return Err(self.out_of_place(process)),
            (other, _) => {
                let other = Value::from(other);
                let cause = format!("must be invoke, ok, fail or info, not {other:#}");
                return Err(ReadError::new("type", cause));
            }
        };
        self.keyless.remove(&process);
        let at = self.place(place);
        let ended = self.history.end_at(at, process, completion);
        ended.map_err(|error| ReadError::new("value", error.to_string()))?;
        Ok(open)
    }

    /// Assigns a position in the history to the event at this place in the text, and returns the position.
    fn place(&mut self, Place { line, column, .. }: Place) -> usize {
        let shares_line = std::mem::replace(&mut self.last_line, line) == line;
        self.history.place(line, shares_line.then_some(column))
    }

    /// Returns the error for a call by a process with a pending operation, or for a completion by a process
    /// without one.
    fn out_of_place(&self, process: u64) -> ReadError {
        let cause = match self.history.open(process) {
            Some(open) => format!(
                "not completed the operation that it invoked at {}",
                self.at(open.called_at)
            ),
            None => "no open operation".into(),
        };
        let name = self.history.process(process);
        ReadError::new("process", format!("process {name:#} has {cause}"))
    }

    fn invoke(&mut self, place: Place, process: u64, mut fields: Fields) -> Result<(), ReadError> {
        let f = &name_of_operation(&mut fields)?;
        let key = self.keys.take(place.line, self.bare, f, &mut fields)?;
        let operation = operation(f, fields.value)?;
        if key.is_none() && !matches!(self.keys, Keys::Apart { .. }) {
            if operation == Operation::Read {
                self.keyless.insert(process);
            } else if let Keys::InValue { line } = self.keys {
                return Err(no_key(f, line));
            } else {
                self.bare.get_or_insert(place.line);
            }
        }
        let key = self.held(key.unwrap_or_default());
        let operation = match operation {
            Operation::Write(value) => Operation::Write(self.held(value)),
            Operation::Cas { expected, new } => Operation::Cas {
                expected: self.held(expected),
                new: self.held(new),
            },
            other => other,
        };
        self.deletes |= operation == Operation::Delete;
        self.appends |= matches!(operation, Operation::Append(_));
        self.held_bytes += size_of::<Record>();
        check_limits(0, self.held_bytes)?;
        let at = self.place(place);
        let invoked = self.history.invoke_at(at, process, key, operation);
        invoked.map_err(|error| ReadError::new("process", error.to_string()))
    }

    /// Returns the pending call of a process. Fails unless the operation's name is `f`.
    fn called(&self, process: u64, f: &str) -> Result<Pending, ReadError> {
        let open = self.history.open(process).expect("it is open");
        let (called_at, called) = (self.at(open.called_at), open.operation.clone());
        if f == called.name() {
            return Ok(Pending {
                operation: called,
                location: called_at,
            });
        }
        let called = called.name();
        let cause = if is_known(f) {
            format!("line {called_at} invoked {called}, not {f}")
        } else {
            format!(
                "line {called_at} invoked {called}, not {:#}",
                Value::from(f)
            )
        };
        Err(ReadError::new("f", cause))
    }

    /// Reads the answer from an `ok` event. Any field that repeats the call must match the call, except that
    /// a write or a `cas` may be answered with any map.
    fn answer(
        &mut self,
        line: usize,
        process: u64,
        mut fields: Fields,
    ) -> Result<Answer, ReadError> {
        let f = &name_of_operation(&mut fields)?;
        // If the history has appends and keeps its keys outside the values, a read of two items is a list,
        // not a `[key, value]` pair.
        let is_list = self.appends && f == "read" && matches!(self.keys, Keys::Apart { .. });
        let list = fields.value.take_if(|_| is_list);
        let key = self.keys.take(line, self.bare, f, &mut fields)?;
        fields.value = fields.value.or(list);
        let Pending {
            operation: called,
            location: called_at,
        } = self.called(process, f)?;
        let open = self.history.open(process).expect("it is open");
        let in_value = match self.keys {
            Keys::InValue { line } => Some(line),
            Keys::Apart { .. } | Keys::Unknown => None,
        };
        let keyless = self.keyless.contains(&process);
        if let Some(key) = key.or_else(|| in_value.is_none().then_some(Value::Null)) {
            if keyless {
                let key = self.held(key);
                self.history.set_key(process, key);
            } else if key != open.key {
                let field = in_value.map_or("key", |_| "value");
                let cause = format!("line {called_at} invoked with {:#}", open.key);
                return Err(ReadError::new(field, cause));
            }
        } else if let (true, Some(line)) = (keyless, in_value) {
            return Err(no_key(f, line));
        }
        let has_value = !matches!(called, Operation::Read | Operation::Delete);
        match fields.value.take_if(|it| has_value && !it.is_null()) {
            Some(Datum::Map(entries)) if !matches!(called, Operation::Append(_)) => {
                let value = self.held(Value::map(entries));
                let place = self.history.open_place(process).expect("it is open");
                self.kept_as.insert(place, value);
            }
            Some(again) => {
                let again = operation(f, Some(again))?;
                if again != called {
                    let cause = format!("line {called_at} invoked {called:#}");
                    return Err(ReadError::new("value", cause));
                }
            }
            None => {}
        }
        if keyless && matches!(self.keys, Keys::Unknown) {
            self.bare.get_or_insert(line);
        }
        self.answered(&called, fields)
    }

    fn answered(&mut self, called: &Operation, fields: Fields) -> Result<Answer, ReadError> {
        Ok(match called {
            Operation::Read => {
                // In Jepsen's formats, a missing value counts as nil, because Clojure omits nil fields when
                // it writes a record.
                let nil = self.is_jepsens.then_some(Datum::Scalar(Value::Null));
                let value = list_or_single("value", need("value", fields.value.or(nil))?)?;
                self.read_null |= value == Value::Null;
                self.read_empty |= matches!(&value, Value::Text(text) if text.is_empty());
                Answer::Value(self.held(value))
            }
            Operation::Write(_) | Operation::Append(_) => Answer::Done,
            Operation::Cas { .. } if truth("swapped", fields.swapped.as_ref())? == Some(false) => {
                let found = fields.found.map(|found| single("found", found));
                let found = found.transpose()?.map(|found| self.held(found));
                Answer::NotSwapped { found }
            }
            Operation::Cas { .. } => Answer::Swapped,
            Operation::Delete => truth("existed", fields.existed.as_ref())?
                .map_or(Answer::Done, |existed| Answer::Deleted { existed }),
        })
    }

    /// Returns the number of a process, and assigns one if the process has a new name.
    fn process(&mut self, process: Datum) -> Result<u64, ReadError> {
        let error = || ReadError::new("process", "must be a non-negative number or a string");
        let process = match process {
            Datum::Scalar(Value::Number(number)) => {
                let number = number.as_u64().filter(|&number| number < NAMED_FROM);
                return number.ok_or_else(error);
            }
            Datum::Scalar(name @ (Value::Text(_) | Value::Word(_))) => name,
            _ => return Err(error()),
        };
        if let Some(&number) = self.processes.get(&process) {
            return Ok(number);
        }
        let number = self.history.name_process(process.clone());
        self.processes.insert(process, number);
        Ok(number)
    }

    /// Interns the value's string, so that it is stored once however often it occurs.
    fn held(&mut self, value: Value) -> Value {
        let (text, make): (_, fn(Arc<str>) -> Value) = match value {
            Value::Text(text) => (text, Value::Text),
            Value::Word(text) => (text, Value::Word),
            other => return other,
        };
        if let Some(held) = self.texts.get(&text) {
            return make(held.clone());
        }
        // Add the overhead of the set entry and the reference count.
        self.held_bytes += text.len() + 64;
        self.texts.insert(text.clone());
        make(text)
    }

    /// Formats the line and column of an event for an error message.
    fn at(&self, place: usize) -> String {
        match self.history.line(place) {
            (line, None) => line.to_string(),
            (line, Some(column)) => format!("{line}, column {column}"),
        }
    }
}

/// Takes the field `f` from the event, and maps the aliases `get` and `put` to `read` and `write`.
fn name_of_operation(fields: &mut Fields) -> Result<String, ReadError> {
    word("f", fields.f.take()).map(|f| match &*f {
        "get" => "read".into(),
        "put" => "write".into(),
        _ => f,
    })
}

/// Returns the answer that an error of Maelstrom implies, such as `[:key-does-not-exist "not found"]`.
fn implied_answer(operation: &Operation, error: &str) -> Option<Answer> {
    let items = error.strip_prefix(['[', '{', '('])?.trim_start();
    let code = items.split([' ', ',', '\n', ']', '}', ')']).next()?;
    match (operation, code) {
        (Operation::Read, ":key-does-not-exist") => Some(Answer::Value(Value::Null)),
        // Take both errors to mean "not swapped", because some nodes answer a compare-and-set with one error in
        // place of the other.
        (Operation::Cas { .. }, ":key-does-not-exist" | ":precondition-failed") => {
            Some(Answer::NotSwapped { found: None })
        }
        _ => None,
    }
}

/// True if `f` is the name of a supported operation.
fn is_known(f: &str) -> bool {
    matches!(f, "read" | "write" | "cas" | "append" | "delete")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn invoke(reader: &mut Reader) -> Result<Option<usize>, ReadError> {
        let text = |text: &str| Some(Datum::Scalar(text.into()));
        let fields = Fields {
            process: Some(Datum::Scalar(1.into())),
            kind: text("invoke"),
            f: text("write"),
            value: text("a"),
            ..Fields::default()
        };
        reader.add(Place::default(), fields)
    }

    #[test]
    fn a_history_beyond_the_limits_is_refused() {
        let mut reader = Reader {
            events: History::EVENTS_MAX - 1,
            ..Reader::default()
        };
        assert!(invoke(&mut reader).is_ok());
        let error = invoke(&mut reader).expect_err("it is one too many");
        assert!(error.what.starts_with("more than 10000000 events"));

        let mut reader = Reader {
            held_bytes: History::HELD_BYTES_MAX - 100,
            ..Reader::default()
        };
        let error = invoke(&mut reader).expect_err("a record and a text are too much");
        assert!(error.what.starts_with("more than 805306368 bytes"));
    }

    /// Checks the size of a `Record`, because the crate's documentation promises about 140 bytes per
    /// operation.
    #[test]
    fn a_record_is_small() {
        assert!(size_of::<Record>() <= 144, "{}", size_of::<Record>());
    }
}
