//! Extracts a history from inside an object, as in `{"seed": 7, "operations": […]}`.

use std::collections::BTreeMap;

use raftarium_input::plain;
use serde_json::value::RawValue;

use super::malformed;
use crate::read::{HistoryError, Rows, offset};

/// The maximum number of objects that may surround the list. Each costs one more pass over the file.
const DEPTH_MAX: usize = 3;

struct List<'a> {
    name: String,
    json: &'a str,
    /// The JSON of the initial value, if the object that holds the list, or an object around that one, has
    /// the field `initial`.
    initial: Option<&'a str>,
}

/// True if a text may be an object that wraps a history: it begins with an object that is not itself an
/// operation, and that contains a list of objects.
pub(super) fn may_begin(head: &str) -> bool {
    let head = head.trim_start();
    let inside = head.strip_prefix('{').unwrap_or_default();
    let has_list = head
        .split('[')
        .skip(1)
        .any(|rest| rest.trim_start().starts_with('{'));
    let is_alone = match serde_json::from_str::<&RawValue>(head) {
        Ok(object) => !is_operation(object.get()),
        Err(error) => error.is_eof(),
    };
    inside.trim_start().starts_with('"') && has_list && is_alone
}

/// Extracts the list of operations from a wrapping object, as a JSON array that begins with the initial value
/// if the object states one. Returns `None` if the text has no such list, and an error if it has several.
pub(super) fn list_in(text: &str) -> Result<Option<String>, HistoryError> {
    match &*lists(text, None, DEPTH_MAX) {
        [] => Ok(None),
        [list] => {
            let breaks: String = text[..offset(text, list.json)].matches('\n').collect();
            let initial = list
                .initial
                .map(|value| format!("{{\"initial\":{value}}},"));
            let initial = initial.unwrap_or_default();
            Ok(Some(format!("[{initial}{breaks}{}", &list.json[1..])))
        }
        // Refuse several lists, because they may be parts of one run, or several runs. Either guess could
        // make a correct answer look wrong.
        several => {
            let names: Vec<&str> = several.iter().map(|list| &*list.name).collect();
            let names = plain::words(&names.join(", "));
            let cause = format!(
                "it has several lists of operations ({names}); put the operations of one run into one list"
            );
            Err(malformed(1, cause))
        }
    }
}

fn lists<'a>(json: &'a str, initial: Option<&'a str>, depth: usize) -> Vec<List<'a>> {
    let object = object(json);
    let initial = object.get("initial").map(|value| value.get()).or(initial);
    let mut found = Vec::new();
    for (name, value) in object {
        let json = value.get();
        let items: Vec<&RawValue> = serde_json::from_str(json).unwrap_or_default();
        if items.iter().take(2).any(|item| is_operation(item.get())) {
            found.push(List {
                name,
                json,
                initial,
            });
        } else if depth > 1 {
            found.extend(lists(json, initial, depth - 1));
        }
    }
    found
}

/// Returns the fields of a JSON object, or no fields if the text is not exactly one object.
fn object(json: &str) -> BTreeMap<String, &RawValue> {
    serde_json::from_str(json).unwrap_or_default()
}

/// True if the JSON text is an object that describes a whole operation (a row) or a Jepsen-style event.
pub(super) fn is_operation(json: &str) -> bool {
    let fields = object(json);
    let is_event = ["process", "type", "f"].map(|name| fields.contains_key(name)) == [true; 3];
    is_event || json.starts_with('{') && Rows::are_in(json.as_bytes())
}
