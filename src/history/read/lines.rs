//! The lines of Jepsen's `history.txt`: process, type, `f`, value and error, with tabs between them.
//! Its log has the same lines, each with more before it, among others that are no events.

use super::{Datum, Fields, edn};

/// The fields of an event; `None` if the line has none.
pub(super) fn fields(line: &str) -> Option<Fields> {
    let words = line.split_whitespace();
    let (process, kind) = words.clone().zip(words.skip(1)).find(|&(process, kind)| {
        is_process(process) && matches!(kind, ":invoke" | ":ok" | ":fail" | ":info")
    })?;
    // Both are parts of the line.
    let mut from = kind.as_ptr().addr() - line.as_ptr().addr() + kind.len();
    let mut next = || match edn::form(line, from, line.len()) {
        Ok(found) => found.map(|(form, end)| {
            from = end;
            read(form)
        }),
        Err(fault) => Some(Datum::Unreadable(fault.what)),
    };
    Some(Fields {
        process: Some(read(process)),
        kind: Some(read(kind)),
        f: next(),
        value: next(),
        ..Fields::default()
    })
}

/// A number, or a keyword such as `:nemesis`; not the name of a field in a map.
fn is_process(word: &str) -> bool {
    let is_number = word.bytes().all(|byte| byte.is_ascii_digit());
    is_number || word.starts_with(':') && word != ":type"
}

fn read(text: &str) -> Datum {
    edn::read(text).unwrap_or_else(Datum::Unreadable)
}
