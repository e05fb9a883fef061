//! The fields of an event as they are written, before their values are read.

use super::datum::{Datum, Fields};

/// The names of the known fields. The last two are only kept as text, and may hold anything.
const NAMES: [&str; 11] = [
    "process", "type", "f", "key", "value", "swapped", "existed", "found", "initial", "time",
    "error",
];
const CHECKED: usize = NAMES.len() - 2;

/// The text of an event, split into fields.
pub(super) struct Written<'a> {
    pub(super) text: &'a str,
    /// Reads a value in the event's language.
    read: fn(&str) -> Result<Datum, String>,
    /// The text of each field in [`NAMES`], as a slice of `text`.
    parts: [Option<&'a str>; NAMES.len()],
}

impl<'a> Written<'a> {
    pub(super) fn new(text: &'a str, read: fn(&str) -> Result<Datum, String>) -> Self {
        let parts = [None; NAMES.len()];
        Self { text, read, parts }
    }

    pub(super) fn get(&self, name: &str) -> Option<&'a str> {
        self.parts[index(name)?]
    }

    /// Keeps a field, unless its name is unknown or has occurred before.
    pub(super) fn set(&mut self, name: &str, part: &'a str) {
        if let Some(index) = index(name) {
            self.parts[index].get_or_insert(part);
        }
    }

    /// Returns the name if the checker needs this field and the event has it already.
    pub(super) fn repeated(&self, name: &str) -> Option<&'static str> {
        let index = index(name).filter(|&index| index < CHECKED)?;
        self.parts[index].map(|_| NAMES[index])
    }

    /// Reads the values that the checker needs.
    pub(super) fn fields(&self) -> Fields {
        let read = |name| Some((self.read)(self.get(name)?).unwrap_or_else(Datum::Unreadable));
        Fields {
            process: read("process"),
            kind: read("type"),
            f: read("f"),
            key: read("key"),
            value: read("value"),
            swapped: read("swapped"),
            existed: read("existed"),
            found: read("found"),
            initial: read("initial"),
        }
    }
}

fn index(name: &str) -> Option<usize> {
    let in_any_case =
        || (CHECKED..NAMES.len()).find(|&index| name.eq_ignore_ascii_case(NAMES[index]));
    NAMES
        .iter()
        .position(|known| *known == name)
        .or_else(in_any_case)
}
