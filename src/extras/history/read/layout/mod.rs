//! Converts histories in other layouts (CSV, Python's output, a wrapping object, a Markdown fence) to plain
//! JSON. Each operation stays on its line, so errors name the correct line.

mod python;
mod table;
mod wrapper;

use std::io::{self, Cursor, Read};

use raftarium_input::{NotTextError, decode_stream, packed_format};

use super::{HistoryError, Place, ReadError};

/// The number of bytes at the start of a text that are examined to recognise its layout.
const HEAD_BYTES: usize = 1 << 16;
/// The maximum size of a text that needs conversion, since such a text is held in memory as a whole.
const CONVERTED_BYTES_MAX: usize = 128 << 20;

/// Returns a history as JSON, if it is a CSV table, was printed by Python, or is inside an object or a Markdown fence.
/// Returns `None` for any other text.
///
/// # Errors
/// If the text has such a layout, and can't be converted.
pub fn to_json(text: &str) -> Result<Option<String>, HistoryError> {
    let unfenced = unfenced(text);
    let text = unfenced.as_deref().unwrap_or(text);
    if table::header(text).is_some() {
        return table::to_json(text).map(Some);
    }
    let translated = python::is_history(text).then(|| python::to_json(text));
    let unwrapped = wrapper::list_in(translated.as_deref().unwrap_or(text))?;
    Ok(unwrapped.or(translated).or(unfenced))
}

/// True if [`to_json`] reads a text as a CSV table.
pub fn is_table(text: &str) -> bool {
    table::header(unfenced(text).as_deref().unwrap_or(text)).is_some()
}

/// Returns the content of a Markdown fence that surrounds the whole text, or `None` if there is no such
/// fence. Blank lines are put before the content, so that its line numbers stay the same.
fn unfenced(text: &str) -> Option<String> {
    let (_, content) = text.trim().strip_prefix("```")?.split_once('\n')?;
    let content = content
        .strip_suffix("```")
        .filter(|content| !content.contains("\n```"))?;
    let blank_lines = text
        .lines()
        .take_while(|line| line.trim().is_empty())
        .count();
    Some("\n".repeat(blank_lines + 1) + content)
}

/// A history's text, ready to be parsed.
pub(super) struct Readable<'a> {
    pub(super) source: Box<dyn Read + 'a>,
    /// True if the text was converted from a table.
    pub(super) is_table: bool,
}

/// Wraps a history's input stream so that it can be parsed. Decodes it, turns line ends of CR alone into
/// LF, and converts layouts such as CSV to JSON. Compressed files are rejected.
pub(super) fn readable<'a>(mut source: impl Read + 'a) -> Result<Readable<'a>, HistoryError> {
    let encoded = head_of(&mut source)?;
    if let Some(format) = packed_format(&encoded) {
        let cause = format!("this file is packed as {format}; unpack it first");
        return Err(io::Error::new(io::ErrorKind::InvalidData, cause).into());
    }
    let mut source: Box<dyn Read> = Box::new(decode_stream(Cursor::new(encoded).chain(source)));
    let mut bytes = head_of(&mut source)?;
    let head = bytes.trim_ascii_end();
    if head.contains(&b'\r') && !head.contains(&b'\n') {
        cr_to_lf(&mut bytes);
        source = Box::new(CrToLf(source));
    }
    let head = &*String::from_utf8_lossy(&bytes);
    let needs_conversion = head.trim_start().starts_with("```")
        || table::header(head).is_some()
        || python::is_history(head)
        || wrapper::may_begin(head);
    let mut was_table = false;
    if needs_conversion {
        source
            .by_ref()
            .take(CONVERTED_BYTES_MAX as u64)
            .read_to_end(&mut bytes)?;
        if bytes.len() > CONVERTED_BYTES_MAX {
            let megabytes = CONVERTED_BYTES_MAX >> 20;
            let cause = format!(
                "a history in this layout may have at most {megabytes} MB; write it as JSON Lines"
            );
            return Err(io::Error::new(io::ErrorKind::InvalidData, cause).into());
        }
        let text = String::from_utf8(bytes).map_err(|_| io::Error::from(NotTextError))?;
        was_table = is_table(&text);
        bytes = to_json(&text)?.unwrap_or(text).into_bytes();
    }
    Ok(Readable {
        source: Box::new(Cursor::new(bytes).chain(source)),
        is_table: was_table,
    })
}

fn head_of(source: impl Read) -> io::Result<Vec<u8>> {
    let mut head = Vec::new();
    source.take(HEAD_BYTES as u64).read_to_end(&mut head)?;
    Ok(head)
}

/// A reader that turns each CR into LF, for files whose lines end with CR alone, as Excel for Mac saves them.
struct CrToLf<R>(R);

impl<R: Read> Read for CrToLf<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let length = self.0.read(into)?;
        cr_to_lf(&mut into[..length]);
        Ok(length)
    }
}

fn cr_to_lf(bytes: &mut [u8]) {
    for byte in bytes.iter_mut().filter(|byte| **byte == b'\r') {
        *byte = b'\n';
    }
}

fn malformed(line: usize, cause: String) -> HistoryError {
    let place = Place {
        line,
        ..Place::default()
    };
    place.error(ReadError::of_event(cause))
}
