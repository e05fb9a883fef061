//! The JSON that commit 52f66c84 printed for `swarm`, and for the networks course in lock-step. A new run must have
//! the same fields, types and verdicts. Its sentences, times and counts may differ.

use std::collections::BTreeSet;
use std::fs;
use std::process::Output;

use serde_json::Value;

use crate::program::{raftarium_in, stderr};
use crate::tables::covers;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/saved/files/0.6.0");

/// The saved summaries of `swarm`, each with the options that made it.
const SWARMS: [(&str, &str); 3] = [
    ("swarm/plain.json", "--seeds 2"),
    ("swarm/flaw.json", "--seeds 50 --flaw votes-twice"),
    ("swarm/rule.json", "--seeds 100 --flaw longest-log-wins"),
];

fn read(file: &str) -> String {
    fs::read_to_string(format!("{FOLDER}/{file}")).expect("it is there")
}

fn json_of(output: &Output) -> Value {
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", stderr(output)))
}

fn swarm(options: &str) -> Value {
    let line = format!("swarm --json {options}");
    json_of(&raftarium_in(FOLDER, &line.split(' ').collect::<Vec<_>>()))
}

/// Lists the path of each field, and again with its type unless it is null. The items of a list share one path.
fn fields(path: &str, value: &Value) -> BTreeSet<String> {
    let mut found = BTreeSet::from([path.to_owned()]);
    let kind = match value {
        Value::Null => return found,
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(items) => {
            for item in items {
                found.extend(fields(&format!("{path}[]"), item));
            }
            "list"
        }
        Value::Object(members) => {
            for (name, member) in members {
                found.extend(fields(&format!("{path}.{name}"), member));
            }
            "object"
        }
    };
    found.insert(format!("{path}: {kind}"));
    found
}

/// Checks that `new` has all fields of `old` with their types, and the same values at the JSON pointers `verdicts`.
#[track_caller]
fn assert_is_compatible(new: &Value, old: &Value, verdicts: &[&str]) {
    let missing = &fields("", old) - &fields("", new);
    assert!(missing.is_empty(), "{missing:?} are not in {new}");
    for verdict in verdicts {
        assert_eq!(
            new.pointer(verdict),
            old.pointer(verdict),
            "{verdict}: {new}"
        );
    }
}

#[test]
fn merging_a_saved_summary_of_swarm_loses_nothing() {
    for (file, _) in SWARMS {
        let merged = swarm(&format!("--merge {file}"));
        assert!(
            covers(&merged, &read(file).parse().unwrap()),
            "{file}: {merged}"
        );
    }
}

#[test]
fn swarm_prints_the_same_fields_and_verdicts() {
    for (file, options) in SWARMS {
        let verdicts = ["/clean", "/fixes", "/rule", "/campaign/flaw"];
        assert_is_compatible(&swarm(options), &read(file).parse().unwrap(), &verdicts);
    }
}

#[cfg(unix)]
mod with_python {
    use super::*;

    const VERDICTS: [&str; 8] = [
        "/file",
        "/malformed",
        "/lock_step",
        "/passed",
        "/runs",
        "/failures/0/seed",
        "/failures/0/kind",
        "/failures/0/causes/0",
    ];

    #[test]
    #[ignore = "needs Python"]
    fn the_course_in_lock_step_prints_the_same_fields_and_verdicts() {
        // A failing run writes its report into the working directory.
        let folder = tempfile::tempdir().expect("a folder can be made");
        for name in ["crash.json", "replica.py"] {
            fs::write(folder.path().join(name), read(&format!("course/{name}"))).unwrap();
        }
        let lines = read("course/printed.jsonl");
        assert_eq!(lines.lines().count(), 4);
        for line in lines.lines() {
            let saved: Value = line.parse().expect("it is JSON");
            let output = crate::program::command()
                .current_dir(&folder)
                .env("FLAW", saved["flaw"].as_str().unwrap())
                .args(saved["command"].as_str().unwrap().split(' '))
                .output()
                .expect("it can be started");
            assert_eq!(saved["status"], output.status.code().unwrap(), "{output:?}");
            assert_is_compatible(&json_of(&output), &saved["printed"], &VERDICTS);
        }
    }
}
