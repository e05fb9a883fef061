//! Reads a history as users' own test harnesses write it: one JSON object (a *row*) for each operation, with
//! its start and end time.

mod row;

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;

use raftarium_input::time;

use super::scan::{Found, Syntax};
use super::{HistoryError, Place, ReadError, Text, check_limits};
use crate::{Answer, Completion, History, Initial, Operation, Record, Value};
use row::{Call, Row, Spelling};
pub(super) use row::{is_key_field, is_time_field, is_value_field};

/// The rows of one or more files. They may be in any order, so all are held until the last is read.
#[derive(Default)]
pub struct Rows {
    /// The field names found in the rows, grouped by how they were interpreted, such as "the key". Ignored
    /// fields are listed under `None`.
    pub meanings: BTreeMap<Option<&'static str>, BTreeSet<String>>,
    calls: Vec<PlacedCall>,
    initial: Option<Initial>,
    file_of_client: BTreeMap<String, String>,
    held_bytes: usize,
}

/// The operation of a row, with the location of the row in its file.
struct PlacedCall {
    place: Place,
    call: Call,
    /// The spelling of the values, if the row is from a table.
    spelling: Option<Box<Spelling>>,
}

impl Rows {
    /// The number of fields that every row needs.
    pub const FIELDS_NEEDED: usize = row::NEEDED.len();

    /// Returns the needed fields that the first row of a text lacks; `None` if the text does not begin with an
    /// object of JSON, or begins with an event.
    pub fn missing_fields(mut text: &[u8]) -> Option<Vec<&'static str>> {
        // Try the second object too, because the first may be the initial value, or malformed.
        for _ in 0..2 {
            text = &text[separators(text, true)..];
            let head = &text[..text.len().min(History::EVENT_BYTES_MAX)];
            let Ok(Found::Form { end, .. }) = Syntax::Json.form(head, true) else {
                return None;
            };
            let object = String::from_utf8_lossy(&text[..end]);
            if !object.starts_with('{') {
                return None;
            }
            if let Some(row) = Row::of(&object).ok().filter(|row| row.initial().is_none()) {
                return (!row.is_event()).then(|| row.missing());
            }
            text = &text[end..];
        }
        None
    }

    /// True if a text begins with a row: a JSON object for one whole operation. One required field may be
    /// missing, because that suggests a faulty row rather than another format.
    pub fn are_in(text: &[u8]) -> bool {
        Self::missing_fields(text).is_some_and(|missing| missing.len() <= 1)
    }

    /// Adds the rows of the file with this name. `is_table` is true if the text was converted from a table.
    ///
    /// # Errors
    /// The first malformed row. No row is skipped: without one write, a correct read would look wrong.
    pub fn read(&mut self, name: &str, text: &str, is_table: bool) -> Result<(), HistoryError> {
        let text = &mut Text::new(text.as_bytes(), History::EVENT_BYTES_MAX);
        self.read_from(name, text, is_table)
    }

    pub(super) fn read_from(
        &mut self,
        name: &str,
        text: &mut Text<impl Read>,
        is_table: bool,
    ) -> Result<(), HistoryError> {
        loop {
            text.pass_blanks(Syntax::Json)?;
            text.advance(separators(text.rest(), text.whole));
            let end = match Syntax::Json.form(text.rest(), text.whole) {
                Ok(Found::Form { end, .. }) => end,
                Ok(Found::Nothing) if text.whole => return Ok(()),
                Ok(Found::Nothing | Found::Unfinished) => {
                    text.fill_event()?;
                    continue;
                }
                // The text is malformed here. Pass an empty text to `add`, which then fails with "this is not
                // a complete JSON object".
                _ => 0,
            };
            let place = text.place;
            let object = super::utf_8(&text.rest()[..end]).map_err(|error| place.error(error))?;
            let added = self.add(place, object, name, is_table);
            added.map_err(|error| place.error(ReadError::of_event(error)))?;
            text.pass_event(end);
        }
    }

    fn add(
        &mut self,
        place: Place,
        object: &str,
        file: &str,
        is_table: bool,
    ) -> Result<(), String> {
        let mut row = Row::of(object)?;
        if let Some(initial) = row.initial() {
            self.initial = Some(super::initial(initial.json)?);
            return Ok(());
        }
        let call = row.call()?;
        if self
            .calls
            .first()
            .is_some_and(|first| first.call.unit_ns != call.unit_ns)
        {
            return Err("its times use a different unit from those of the first operation".into());
        }
        let other = self.file_of_client.insert(call.client.clone(), file.into());
        if let Some(other) = other.filter(|other| other != file) {
            return Err(format!(
                "its client also appears in {other}; give only the files of one run"
            ));
        }
        let spelling = is_table.then(|| Box::new(row.spelling()));
        self.calls.push(PlacedCall {
            place,
            call,
            spelling,
        });
        self.held_bytes += size_of::<PlacedCall>() + size_of::<Record>() + object.len();
        check_limits(2 * self.calls.len(), self.held_bytes).map_err(|error| error.what)?;
        for field in row.relevant_fields() {
            let names = self.meanings.entry(field.meaning).or_default();
            names.insert(field.name);
        }
        Ok(())
    }

    /// True if the times of the rows have a known unit.
    pub fn has_times(&self) -> bool {
        self.calls.iter().all(|row| row.call.unit_ns.is_some())
    }

    /// Builds the history, and calls `happened` with the position and the time in microseconds of each event.
    /// Each row becomes a separate process, named after the row's client.
    ///
    /// # Errors
    /// If a key holds both lists and other values.
    #[expect(clippy::missing_panics_doc, reason = "`add` has checked each row")]
    pub fn history(&self, mut happened: impl FnMut(usize, u64)) -> Result<History, HistoryError> {
        let nothing = self.nothing();
        let mut history = History::default();
        let mut events = Vec::new();
        for row @ PlacedCall { call, .. } in &self.calls {
            let process = history.name_process(Value::from(&*call.client));
            events.push((call.start, false, process, row));
            events.extend(call.end.map(|end| (end, true, process, row)));
        }
        // Equal times don't show what came first, so calls go before ends, and the operations overlap.
        events.sort_by_key(|&(at, is_end, ..)| (at, is_end));
        for (step, (at, is_end, process, row)) in (1..).zip(events) {
            let PlacedCall {
                place,
                call,
                spelling,
            } = row;
            let index = history
                .open_place(process)
                .unwrap_or(history.records().len());
            let place = history.place(place.line, place.column_if_shared());
            let added = match &call.operation {
                _ if is_end => history.end_at(place, process, call.outcome.clone()),
                Operation::Delete if nothing != Value::Null => history.invoke_at(
                    place,
                    process,
                    call.key.clone(),
                    Operation::Write(nothing.clone()),
                ),
                other => history.invoke_at(place, process, call.key.clone(), other.clone()),
            };
            added.expect("each operation is a process of its own, and ends after its start");
            if let Some(Spelling { written, seen }) = spelling.as_deref() {
                history.note_spelling(index, written.as_deref(), seen.as_deref());
            }
            let us = call.unit_ns.map_or(step * time::STEP_US, |ns| {
                u64::try_from(at.as_nanos() * u128::from(ns) / 1_000_000_000_000)
                    .unwrap_or(u64::MAX)
            });
            happened(place, us.min(time::LAST_US));
        }
        match &self.initial {
            Some(initial) => history.set_initial(initial),
            None => history.assume_initial(nothing),
        }
        history.settle_lists()?;
        Ok(history)
    }

    /// Returns the value that stands for a missing key: the empty text if some read returned it and none
    /// returned null, and otherwise null. Stores written in Go answer with the empty text.
    fn nothing(&self) -> Value {
        let was_read = |value: &Value| {
            let answer = Completion::Ok(Answer::Value(value.clone()));
            self.calls.iter().any(|row| row.call.outcome == answer)
        };
        [Value::Null, "".into()]
            .into_iter()
            .find(was_read)
            .unwrap_or_default()
    }
}

/// Returns the number of bytes of white space, commas, comments and square brackets before the next row. Rows
/// may be in several arrays, and the last array may be left open.
fn separators(text: &[u8], whole: bool) -> usize {
    let mut at = 0;
    loop {
        at += Syntax::Json.blanks(&text[at..], whole);
        match text.get(at) {
            Some(b'[' | b']') => at += 1,
            _ => return at,
        }
    }
}
