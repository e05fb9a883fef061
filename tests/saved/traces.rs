//! Traces that `raftarium export jsonl` has written.

use serde_json::Value;

use crate::program::{raftarium_in, stderr};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/saved/files/0.11.0");

#[test]
fn a_trace_with_the_cause_of_an_ended_attempt_is_imported() {
    let output = raftarium_in(FOLDER, &["import", "redirect.jsonl", "--json"]);
    let run: Value =
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", stderr(&output)));
    let put = &run["operations"][0];
    assert_eq!(put["outcome"], "info");
    assert_eq!(put["ended_us"], 19_680);
}
