//! The named tests on the command line.

use std::fs;

use serde_json::json;

use super::{SOLUTIONS, column, judge, judge_json, results, starter, with_own_node};
use crate::program::{stdout, unwrapped};

#[test]
fn the_library_fails_no_test_and_reaches_all_but_two() {
    let ladder = judge_json(
        &with_own_node("named"),
        "--stage all --lock-step --seeds 1 -- ./node",
    );
    assert_eq!(ladder["clean"], true, "{ladder}");
    let stages = ladder["stages"].as_array().unwrap().iter();
    let tests: Vec<_> = stages
        .flat_map(|stage| stage["tests"].as_array().unwrap())
        .collect();
    let missed: Vec<_> = tests
        .iter()
        .filter(|test| test["status"] != "passed")
        .map(|test| &test["name"])
        .collect();
    assert!(tests.len() >= 100, "{ladder}");
    assert_eq!(missed, ["minority-read", "matching-suffix"]);
}

#[test]
fn a_pass_is_a_short_checklist_and_one_seed_runs_no_test() {
    let folder = with_own_node("checklist");
    let judged = judge(&folder, "--stage elections --lock-step --seeds 1 -- ./node");
    assert!(
        stdout(&judged).lines().count() <= 15 && unwrapped(&judged).contains("✓ old-vote"),
        "{judged:?}"
    );
    assert!(!stdout(&judged).contains("requests succeeded"));
    let ladder = judge_json(&folder, "--stage elections --lock-step --seed 1 -- ./node");
    assert_eq!(ladder["stages"][0]["tests"], json!([]));
    let judged = judge(&folder, "--stage elections --lock-step --seed 1 -- ./node");
    assert!(
        unwrapped(&judged).contains("passes with seed 1 only"),
        "{judged:?}"
    );
    let judged = judge(&folder, "--test old-vote -- ./node");
    assert!(
        judged.status.success() && stdout(&judged).ends_with("the test passes\n"),
        "{judged:?}"
    );
}

mod with_node {
    use super::*;

    #[test]
    #[ignore = "needs Node.js"]
    fn a_failed_test_has_its_rule_steps_and_report_and_earlier_stages_keep_their_points() {
        let folder = starter("javascript", "old-vote");
        let solution = fs::read_to_string(folder.join(SOLUTIONS).join("elections.js")).unwrap();
        fs::write(
            folder.join("replica.js"),
            solution.replace(" || body.term !== term", ""),
        )
        .unwrap();
        let judged = judge(
            &folder,
            "--stage all --lock-step --gradescope results.json -- node harness.cjs",
        );
        let (printed, results) = (unwrapped(&judged), results(&folder));
        for part in [
            "✗ a vote from an earlier term is not counted",
            "rule 7: Count only",
            "the held messages from n2 to n1 arrive",
            "raftarium judge --test old-vote --wait 60 -- node harness.cjs",
        ] {
            assert!(printed.contains(part), "{part}: {printed}");
            assert!(
                results["tests"][1]["output"].to_string().contains(part),
                "{part}: {results}"
            );
        }
        assert_eq!(
            column(&results["tests"], "score"),
            json!([1, 0, 0, 0, 0, 0, 0])
        );
        assert!(
            fs::read_to_string(folder.join("raftarium-report.html"))
                .unwrap()
                .contains(r#""name":"old-vote""#)
        );
    }
}

mod real_time {
    use super::*;

    #[test]
    #[ignore = "depends on real time"]
    fn a_stage_says_that_it_left_the_tests_out() {
        let judged = judge(
            &with_own_node("left-out"),
            "--stage store --seeds 1 -- ./node",
        );
        assert!(
            unwrapped(&judged).contains("the named tests were left out"),
            "{judged:?}"
        );
    }
}
