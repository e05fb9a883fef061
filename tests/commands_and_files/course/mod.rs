//! Pins the table of the course's test files. The command line prints the table, and the page's tests compare
//! the page's export with the same files.
//!
//! After an intended change of behaviour, review the diff that this command produces:
//!
//! ```text
//! UPDATE_PINS=1 cargo test --test commands_and_files course::
//! ```

mod graded;
mod lenient;
mod travel;
mod wrong_gets;

use std::path::{Path, PathBuf};

use raftarium_runs::test_file::Choice;

use crate::pins::assert_pinned;
use crate::program::{raftarium_in, stdout};

fn course(arguments: &[&str]) -> (Option<i32>, String) {
    let output = raftarium_in(folder(), &[&["course"], arguments].concat());
    (output.status.code(), stdout(&output).to_owned())
}

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/commands_and_files/course")
}

#[test]
fn the_files_that_ship_make_this_table() {
    for (format, name) in [("--markdown", "shipped.md"), ("--csv", "shipped.csv")] {
        let (code, printed) = course(&["--shipped", format]);
        assert_eq!(code, Some(0));
        assert_pinned(folder().join(name), &printed);
    }
}

/// Covers other settings beside the defaults, several seeds, a failing run, and a malformed file.
#[test]
fn other_settings_stand_beside_the_default_ones() {
    let files = ["few-messages.json", "storm.json", "malformed.json"];
    let settings = [
        "--replication=eager",
        "--reads=log",
        "--heartbeat-ms=100",
        "--election-ms=300",
        "--batch=1",
        "--seeds=2",
        "--compare",
    ];
    for (format, name) in [("--markdown", "compared.md"), ("--csv", "compared.csv")] {
        let arguments: Vec<&str> = files.into_iter().chain(settings).chain([format]).collect();
        let (code, printed) = course(&arguments);
        assert_eq!(code, Some(2), "a file is malformed");
        assert_pinned(folder().join(name), &printed);
    }
}

#[test]
fn the_help_states_the_settings_behind_the_grades() {
    let (_, help) = course(&["--help"]);
    let help = help.split_whitespace().collect::<Vec<_>>().join(" ");
    let defaults = serde_json::to_value(Choice::default()).unwrap();
    for (name, value) in defaults.as_object().unwrap() {
        let flag = format!("--{} <", name.replace('_', "-"));
        let value = value.to_string().replace('"', "").replace('_', "-");
        let (_, after) = help.split_once(&flag).expect(&flag);
        let about = after.split(" --").next().unwrap();
        assert!(
            about.contains(&format!("[default: {value}]")),
            "{flag}{about}"
        );
    }
}
