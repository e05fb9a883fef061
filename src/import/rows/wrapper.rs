//! A history inside an object, as in `{"seed": 7, "operations": […]}`.

use std::collections::BTreeMap;

use raftarium_history::Rows;
use serde_json::value::RawValue;

use crate::ImportError;
use crate::fields;
use crate::text::{Text, listed, short};

/// How many objects may stand around the list. Each costs one more pass over the file.
const DEPTH_MAX: usize = 3;

struct List<'a> {
    name: String,
    json: &'a str,
    /// What keys begin as, if a field around the list says so.
    initial: Option<&'a str>,
}

/// Leaves only the history of such a file, on the lines where it stood, so that errors name the right one.
pub(crate) fn take_out(file: &mut Text) -> Result<(), ImportError> {
    match &*lists(&file.body, None, DEPTH_MAX) {
        [] => {}
        [list] => {
            let start = list.json.as_ptr().addr() - file.body.as_ptr().addr();
            let breaks: String = file.body[..start].matches('\n').collect();
            let initial = list.initial.map(|it| format!("{{\"initial\":{it}}},"));
            let initial = initial.unwrap_or_default();
            file.body = format!("[{initial}{breaks}{}", &list.json[1..]).into();
        }
        // They may be parts of one run, or several runs. Either guess could make a right answer look wrong.
        several => {
            let names: Vec<&str> = several.iter().map(|it| &*it.name).collect();
            return Err(file.fault(format!(
                "it has several lists of operations ({}); put those of one run into one list",
                short(&listed(&names))
            )));
        }
    }
    Ok(())
}

fn lists<'a>(json: &'a str, initial: Option<&'a str>, depth: usize) -> Vec<List<'a>> {
    let object = object(json);
    let initial = object.get("initial").map(|it| it.get()).or(initial);
    let mut found = Vec::new();
    for (name, value) in object {
        let json = value.get();
        if json.starts_with('[') && fields::items(json).take(2).any(is_operation) {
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

/// No fields if the text is anything but one object.
fn object(json: &str) -> BTreeMap<String, &RawValue> {
    serde_json::from_str(json).unwrap_or_default()
}

/// A row, or an event as Jepsen has them.
fn is_operation(json: &str) -> bool {
    let fields = object(json);
    let is_event = ["process", "type", "f"].map(|it| fields.contains_key(it)) == [true; 3];
    is_event || json.starts_with('{') && Rows::are_in(json.as_bytes())
}
