//! The commands that repeat a stage's run, as commit 210a56fe gave them for `examples/maelstrom_node.rs`.
//!
//! In `files/stages.txt`, the line after each command has the [`outline`] of its run.

use std::fs;
use std::path::Path;

use serde_json::Value;
use xxhash_rust::xxh64::xxh64;

use crate::example::example;
use crate::program;

const SAVED: &str = include_str!("files/stages.txt");

/// The lists of a run, each with the fields that do not depend on the judge's wording.
const LISTS: [(&str, &[&str]); 3] = [
    ("faults", &["kind", "nodes", "from_us", "until_us"]),
    (
        "operations",
        &["client", "node", "key", "called_us", "ended_us", "outcome"],
    ),
    ("messages", &["from", "to", "sent_us", "arrived_us"]),
];

/// Returns the exit status, and the length and a digest of each list.
fn outline(status: Option<i32>, run: &Value) -> String {
    let lists = LISTS.map(|(name, fields)| {
        let items = run[name].as_array().expect("it is a list");
        let values = items
            .iter()
            .flat_map(|item| fields.iter().map(|it| &item[it]));
        let digest = xxh64(values.cloned().collect::<Value>().to_string().as_bytes(), 0);
        format!("{} {name} {digest:016x}", items.len())
    });
    format!("status {}, {}", status.expect("it exits"), lists.join(", "))
}

/// Returns the run that a report holds.
fn run_in(report: &Path) -> Value {
    let html = fs::read_to_string(report).expect("a report was written");
    let start = html.find(r#"{"judged_run":"#).expect("it holds a run");
    let mut values = serde_json::Deserializer::from_str(&html[start..]).into_iter();
    values.next().expect("it begins there").expect("it is JSON")
}

#[test]
fn a_printed_command_repeats_the_run_of_its_stage() {
    let node = example("maelstrom_node");
    let report = Path::new(env!("CARGO_TARGET_TMPDIR")).join("promised-stage.html");
    let lines: Vec<&str> = SAVED.lines().collect();
    assert!(lines.len() >= 14, "there is a command for each stage");
    for pair in lines.chunks(2) {
        let (command, saved) = (pair[0], pair[1].trim());
        let options = command.strip_suffix(" -- ./maelstrom_node");
        let options = options.expect("it judges the example").split(' ').skip(1);
        // Ignore a failure, because the file may not exist.
        let _ = fs::remove_file(&report);
        let mut judge = program::command();
        judge.args(options).arg("--out").arg(&report);
        let output = judge.arg("--").arg(&node).output().expect("it starts");
        assert!(report.exists(), "{command}: {}", program::stderr(&output));
        let now = outline(output.status.code(), &run_in(&report));
        assert_eq!(now, saved, "{command}");
    }
}
