//! Solutions that differ from ours in ways that the lab allows.

use std::fs;

use super::{Lab, Layout, items, result};

/// The indices in `RequestVote` and `AppendEntries` count from 0.
#[rustfmt::skip]
const FROM_ZERO: &[(&str, &str)] = &[
    ("rf.me, rf.last(),", "rf.me, rf.last() - 1,"),
    ("args.LastLogIndex >=", "args.LastLogIndex+1 >="),
    ("rf.Term, next - 1,", "rf.Term, next - 2,"),
    (":= args.PrevLogIndex", ":= args.PrevLogIndex + 1"),
];

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_log_that_counts_from_zero_reaches_every_test_and_fails_the_one_for_its_bug() {
    let bug = (
        "make([]int, len(rf.peers))",
        "append(rf.match, make([]int, len(rf.peers)-len(rf.match))...)",
    );
    let lab = Lab::new("from-zero", Layout::New, &[FROM_ZERO, &[bug]].concat());
    let result = result(&lab, "--stage 3B --seeds 1");
    for test in items(&result["tests"]) {
        let fails = test["name"] == "match-is-reset";
        assert_eq!(
            test["status"],
            if fails { "failed" } else { "passed" },
            "{test}"
        );
    }
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn the_older_apply_msg_is_read() {
    let edits = [("CommandValid: true, ", ""), ("CommandIndex:", "Index:")];
    let lab = Lab::new("older-message", Layout::Old, &edits);
    let api = lab.solution.0.with_file_name("api.go");
    let text = fs::read_to_string(&api).expect("the lab declares ApplyMsg");
    let older = text
        .replace("CommandValid", "UseSnapshot")
        .replace("CommandIndex", "Index");
    fs::write(api, older).expect("it can be written");
    let result = result(&lab, "--test commit-reaches-followers");
    assert_eq!(result["tests"][0]["status"], "passed", "{result:#}");
}
