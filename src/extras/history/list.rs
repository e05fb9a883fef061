//! Lists that clients append to. The checker treats a list as a text, in which each item is enclosed in two
//! marks.
//!
//! Appending an item is then appending a text, and no item can be mistaken for a part of another. The marks
//! are noncharacters, which Unicode reserves for internal use. The empty list is null.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::{Answer, Completion, Operation, Record, Value};

const OPEN: char = '\u{fdd0}';
const CLOSE: char = '\u{fdd1}';

/// Returns the text that encodes these items.
pub(super) fn text(items: &[Value]) -> Arc<str> {
    let mut text = String::new();
    for item in items {
        text.push(OPEN);
        text.push_str(&item.to_string());
        text.push(CLOSE);
    }
    text.into()
}

/// Returns the value that encodes a list: null if the list is empty.
pub(super) fn value(items: &[Value]) -> Value {
    if items.is_empty() {
        Value::Null
    } else {
        Value::Text(text(items))
    }
}

pub(super) fn is_list(text: &str) -> bool {
    text.starts_with(OPEN) && text.ends_with(CLOSE)
}

/// Returns the list in JSON, if the text encodes one.
pub(super) fn to_json(text: &str) -> Option<String> {
    let inside = text.strip_prefix(OPEN)?.strip_suffix(CLOSE)?;
    let json = format!("[{}]", inside.replace(CLOSE, ", ").replace(OPEN, ""));
    serde_json::from_str::<serde::de::IgnoredAny>(&json)
        .is_ok()
        .then_some(json)
}

/// Returns the value that an operation has read or written, unless that is null.
fn held(record: &Record) -> Option<&Value> {
    let value = match (&record.operation, &record.ended) {
        (Operation::Write(value) | Operation::Cas { new: value, .. }, _)
        | (_, Some((_, Completion::Ok(Answer::Value(value))))) => Some(value),
        _ => None,
    };
    value.filter(|value| **value != Value::Null)
}

fn holds_list(record: &Record) -> bool {
    matches!(held(record), Some(Value::Text(text)) if is_list(text))
}

/// An event that contradicts the use of lists.
pub(super) struct ListError {
    /// The position of the event in the history.
    pub(super) place: usize,
    pub(super) cause: String,
}

/// Makes each text that is appended to a list an item of that list. Returns true if there are lists.
///
/// # Errors
/// If an event contradicts the use of lists.
pub(super) fn settle(records: &mut [Record]) -> Result<bool, ListError> {
    let place = |record: &Record| {
        record
            .ended
            .as_ref()
            .map_or(record.called_at, |(at, _)| *at)
    };
    let appends_item =
        |record: &Record| matches!(&record.operation, Operation::Append(text) if is_list(text));
    let with_lists = records
        .iter()
        .filter(|record| appends_item(record) || holds_list(record));
    let keys: BTreeSet<Value> = with_lists.map(|record| record.key.clone()).collect();
    if !records
        .iter()
        .any(|record| matches!(record.operation, Operation::Append(_)))
        && let Some(read) = records.iter().find(|record| holds_list(record))
    {
        let cause = "must be a single value, not an array: a register cannot hold a list, and this history \
         has no append";
        return Err(ListError {
            place: place(read),
            cause: cause.into(),
        });
    }
    for record in records
        .iter_mut()
        .filter(|record| keys.contains(&record.key))
    {
        if let Some(value) = held(record).filter(|_| !holds_list(record)) {
            let cause = format!(
                "must be a list, not {value:#}: elsewhere this key holds a list, or an append adds \
                 something other than a string"
            );
            return Err(ListError {
                place: place(record),
                cause,
            });
        }
        if let Operation::Append(appended) = &mut record.operation
            && !is_list(appended)
        {
            *appended = text(&[Value::Text(appended.clone())]);
        }
    }
    Ok(!keys.is_empty())
}
