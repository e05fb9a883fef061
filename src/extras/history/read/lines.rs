//! Parses the lines of Jepsen's `history.txt`: process, type, `f`, value and error, separated by tabs.
//! Jepsen's log has the same lines, each with a prefix, among other lines that are not events.

use super::{Datum, Written, edn, offset};

/// Splits a line into fields; `None` if the line has no event. The field `time` is the text before the type.
pub(super) fn written(line: &str) -> Option<Written<'_>> {
    let words = line.split_whitespace();
    let (process, kind) = words.clone().zip(words.skip(1)).find(|&(process, kind)| {
        is_process(process) && matches!(kind, ":invoke" | ":ok" | ":fail" | ":info")
    })?;
    let (before, event) = line.split_at(offset(line, kind));
    let mut written = Written::new(line, read);
    written.set("time", before);
    written.set("process", process);
    written.set("type", kind);
    // In the last column, an error may be a sentence without quotes.
    if let Some(error) = event.splitn(4, '\t').nth(3) {
        written.set("error", error.trim());
    }
    let mut from = kind.len();
    for name in ["f", "value", "error"] {
        // If an EDN value is cut off, use the rest of the line as that field's text.
        let rest = Some(edn::FormText {
            text: event[from..].trim_start(),
            end: event.len(),
        });
        if let Some(form) = edn::form(event, from, event.len()).unwrap_or(rest) {
            written.set(name, form.text);
            from = form.end;
        }
    }
    Some(written)
}

/// True if the word can name a process: a number, or a keyword such as `:nemesis`, but not the field name
/// `:type`.
fn is_process(word: &str) -> bool {
    let is_number = word.bytes().all(|byte| byte.is_ascii_digit());
    is_number || word.starts_with(':') && word != ":type"
}

fn read(text: &str) -> Result<Datum, String> {
    edn::form(text, 0, text.len()).map_err(|error| error.what)?;
    edn::read(text)
}
