//! Tables of logs, with what `raftarium figure --json` of commit 89625447 printed for each.

use std::fs;

use serde_json::Value;

use crate::program::{raftarium, stderr};

#[test]
fn tables_have_the_same_logs_and_the_same_answers() {
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/promised-table.txt");
    for line in include_str!("files/0.4.0/tables.jsonl").lines() {
        let saved: Value = serde_json::from_str(line).expect("it is JSON");
        let text = saved["text"].as_str().expect("it has a text");
        fs::write(file, text).expect("a temporary file can be written");
        let output = raftarium(&["figure", file, "--json"]);
        assert!(output.status.success(), "{text}\n{}", stderr(&output));
        let printed = serde_json::from_slice(&output.stdout).expect("it is JSON");
        assert!(covers(&printed, &saved["printed"]), "{line}\n{printed}");
    }
}

/// True if the values are equal, except for fields that only `new` has.
pub(crate) fn covers(new: &Value, old: &Value) -> bool {
    match (new, old) {
        (Value::Object(new), Value::Object(old)) => old
            .iter()
            .all(|(name, old)| new.get(name).is_some_and(|new| covers(new, old))),
        (Value::Array(new), Value::Array(old)) => {
            new.len() == old.len() && new.iter().zip(old).all(|(new, old)| covers(new, old))
        }
        _ => new == old,
    }
}
