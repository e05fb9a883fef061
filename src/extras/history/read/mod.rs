//! Reads a history from text, event by event. A malformed event is reported with its line and field.
//!
//! The text is not held as a whole, unless its layout must first be converted, as with CSV. Memory holds a
//! buffer about as long as the longest event, and the fields of each event that the checker needs. [`Text`]
//! finds the objects ([`scan`]), a module for each language splits them into fields (`json`, `edn`, `lines`),
//! and [`event`] interprets the fields. If each object is a whole operation, [`rows`] interprets them
//! instead. A [`Transcript`] also keeps what a report shows of the events.

mod datum;
#[cfg(feature = "edn")]
mod edn;
mod event;
mod json;
mod keys;
mod layout;
#[cfg(feature = "edn")]
mod lines;
mod rows;
mod scan;
mod text;
mod transcript;
mod written;

use std::io::{self, Read};

use datum::{Datum, Fields};
use event::Reader;
use layout::Readable;
pub use layout::{is_table, to_json};
use raftarium_input::{NotTextError, by_hand, plain};
pub use rows::Rows;
use text::Text;
pub use transcript::{Event, Exchange, ReadOptions, Transcript};
use written::Written;

use super::{History, Initial, Value};

/// The reason why a text can't be read as a history.
#[derive(Debug, thiserror::Error)]
pub enum HistoryError {
    /// An event is malformed, or inconsistent with the events before it.
    #[error(
        "line {line}{}: {field}{}{fault}",
        .column.map_or_else(String::new, |column| format!(", column {column}")),
        if .field.is_empty() { "" } else { ": " }
    )]
    Malformed {
        /// The line number, from 1: that of the error if its exact location is known, and otherwise the
        /// event's first line.
        line: usize,
        /// The column, in characters from 1: that of the error if its exact location is known, and otherwise
        /// that of the event. It is `None` if the line number alone locates the problem.
        column: Option<usize>,
        /// The field that is wrong; empty if the event as a whole is wrong.
        field: &'static str,
        /// A description of the problem.
        fault: String,
    },
    /// The text could not be read.
    #[error(transparent)]
    Unreadable(#[from] io::Error),
}

/// An error in one event, without its line number.
#[derive(Debug)]
struct ReadError {
    field: &'static str,
    what: String,
    /// The offset of the error in bytes from the beginning of the event, if known.
    at: Option<usize>,
}

impl ReadError {
    fn new(field: &'static str, what: impl Into<String>) -> Self {
        Self {
            field,
            what: what.into(),
            at: None,
        }
    }

    fn of_event(cause: impl Into<String>) -> Self {
        Self::new("", cause)
    }

    fn at(at: usize, cause: impl Into<String>) -> Self {
        let at = Some(at);
        Self {
            at,
            ..Self::of_event(cause)
        }
    }
}

/// The format in which the events of a text are written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Form {
    #[default]
    Json,
    Edn,
    /// One tab-separated event per line, as in Jepsen's `history.txt` and its log.
    #[cfg_attr(not(feature = "edn"), expect(dead_code, reason = "its values are EDN"))]
    Line,
}

/// The location of an event in a text.
#[derive(Clone, Copy, Debug, Default)]
struct Place {
    form: Form,
    /// The number of bytes before the event.
    offset: usize,
    /// The line number. The line and the column both count from 1.
    line: usize,
    column: usize,
    /// The line of the previous event; 0 if there was none.
    last_line: usize,
}

impl Place {
    /// Returns the column if another event precedes this one in its line.
    fn column_if_shared(self) -> Option<usize> {
        (self.line == self.last_line).then_some(self.column)
    }

    fn error(self, error: ReadError) -> HistoryError {
        HistoryError::Malformed {
            line: self.line,
            column: self.column_if_shared(),
            field: error.field,
            fault: error.what,
        }
    }
}

/// Receives each event of a text. An error ends the reading.
type Take<'a> = &'a mut dyn FnMut(Place, &Written) -> Result<(), ReadError>;

/// Returns the number of bytes in `text` before `part`, which is a slice of it.
fn offset(text: &str, part: &str) -> usize {
    part.as_ptr().addr() - text.as_ptr().addr()
}

fn check_limits(events: usize, held_bytes: usize) -> Result<(), ReadError> {
    let excess = if events > History::EVENTS_MAX {
        format!("{} events", History::EVENTS_MAX)
    } else if held_bytes > History::HELD_BYTES_MAX {
        format!(
            "{} bytes of memory would be needed",
            History::HELD_BYTES_MAX
        )
    } else {
        return Ok(());
    };
    let cause = format!("more than {excess}; check a shorter history, or its keys one by one");
    Err(ReadError::of_event(cause))
}

/// Returns the text of one event, or an error at its first invalid byte.
fn utf_8(event: &[u8]) -> Result<&str, ReadError> {
    str::from_utf8(event)
        .map_err(|error| ReadError::at(error.valid_up_to(), NotTextError.to_string()))
}

/// Splits the text of one event, a JSON object or an EDN map, into fields, and passes them to `take`.
fn take_map(place: Place, bytes: &[u8], take: Take) -> Result<(), ReadError> {
    let text = utf_8(bytes)?;
    if !text.starts_with('{') {
        let cause = "an event must be a JSON object or an EDN map";
        return Err(ReadError::of_event(cause));
    }
    match place.form {
        Form::Json => match json::written(text) {
            Ok(written) => take(place, &written),
            // Try again without comments and trailing commas, which JSON that is written by hand may have.
            Err(error) => take(place, &json::written(&by_hand(text).ok_or(error)?)?),
        },
        #[cfg(feature = "edn")]
        _ => take(place, &edn::written(text)?),
        // The page's core module reads no histories, so it is built without the EDN library.
        #[cfg(not(feature = "edn"))]
        _ => Err(ReadError::of_event(
            "this build cannot read EDN; write the history as JSON, or enable the feature `edn`",
        )),
    }
}

/// Reads the initial value from its JSON.
pub(super) fn initial(json: &str) -> Result<Initial, String> {
    let event = format!("{{\"initial\":{json}}}");
    let fields = json::written(&event).map_err(|error| error.what)?.fields();
    let value = datum::need("initial", fields.initial);
    value.and_then(datum::initial).map_err(|error| error.what)
}

/// The maximum nesting depth of lists in a field. No field needs more.
const DEPTH_MAX: usize = 3;

impl History {
    /// The maximum length of an event, in bytes.
    pub const EVENT_BYTES_MAX: usize = 1024 * 1024;

    /// The maximum number of events in a history that is read from text.
    pub const EVENTS_MAX: usize = 10_000_000;

    /// The maximum memory for a history that is read from text, in bytes. It counts a record for each
    /// operation, and each distinct string once. The search needs about as much again for the key with the
    /// most operations.
    pub const HELD_BYTES_MAX: usize = 768 << 20;

    /// Reads a history; the [module](super) documents the forms.
    ///
    /// # Errors
    /// The first event that is malformed, or that can't be read.
    pub fn from_text(text: impl Read) -> Result<Self, HistoryError> {
        let Readable { source, is_table } = layout::readable(text)?;
        let mut text = Text::new(source, Self::EVENT_BYTES_MAX);
        text.begin()?;
        if text.has_rows()? {
            let mut rows = Rows::default();
            rows.read_from("", &mut text, is_table).map_err(harmless)?;
            return rows.history(|_, _| {});
        }
        let mut reader = Reader::new(is_table);
        text.events(&mut |place, written| reader.take(place, written))?;
        reader.history()
    }
}

/// Shortens an error's text and makes it safe to print to a terminal. The error of a row quotes the row's
/// fields.
fn harmless(mut error: HistoryError) -> HistoryError {
    if let HistoryError::Malformed { fault, .. } = &mut error {
        *fault = plain::words(fault);
    }
    error
}
