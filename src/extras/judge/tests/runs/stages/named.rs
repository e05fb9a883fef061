//! The named tests, over solutions that run in this process.

use std::collections::BTreeSet;

use raftarium_judge::stages::Stage;
use raftarium_judge::stages::named::{Status, Test};

use super::{CLEVER, Design, SLOW, judge, solution};

#[test]
fn every_rule_has_a_test_and_every_test_has_a_rule_and_a_name_of_its_own() {
    for stage in Stage::ALL {
        let rules = stage
            .tests()
            .iter()
            .map(|test| test.rule.statement().expect(test.name));
        let tested: BTreeSet<usize> = rules
            .filter(|rule| rule.stage == stage)
            .map(|rule| rule.number)
            .collect();
        assert!(
            tested.into_iter().eq(1..=stage.rules().count()),
            "{stage:?}"
        );
        let shown = stage
            .text()
            .lines()
            .filter_map(|line| line.split("<!--").next());
        assert!(
            shown.flat_map(str::split_whitespace).count() <= 420,
            "{stage:?}"
        );
    }
    let names: BTreeSet<&str> = Test::all().map(|test| test.name).collect();
    assert_eq!(names.len(), Test::all().count());
}

#[test]
fn every_stage_states_the_rule_against_floods() {
    for stage in Stage::ALL {
        assert!(
            stage.text().contains("must not multiply without bound"),
            "{stage:?}"
        );
    }
}

#[test]
fn a_solution_that_knows_no_later_stage_passes_every_test_of_its_own() {
    let results = Test::all().map(|test| judge(&test.settings(), solution(test.stage(), "")));
    let others: Vec<_> = results
        .filter_map(|run| {
            Some((
                run.test.filter(|test| test.status != Status::Passed)?,
                run.failure,
            ))
        })
        .collect();
    assert!(others.is_empty(), "{others:?}");
}

/// Runs all tests, which must not fail, and returns the names of those that are not reached.
fn unreached(design: Design) -> Vec<&'static str> {
    let is_unreached = |test: &&'static Test| {
        let run = judge(&test.settings(), design);
        assert_eq!(run.failure, None, "{}", test.name);
        run.test.unwrap().status == Status::NotReached
    };
    Test::all()
        .filter(is_unreached)
        .map(|test| test.name)
        .collect()
}

#[test]
fn a_slow_design_fails_no_test() {
    assert_eq!(
        unreached(SLOW),
        ["matching-suffix", "overtaken-snapshot", "suffix-restarts"]
    );
}

#[test]
fn a_design_with_the_extensions_of_the_thesis_fails_no_test() {
    assert_eq!(
        unreached(CLEVER),
        ["one-vote", "refused-vote", "split-vote"]
    );
}

#[test]
fn a_design_with_late_saves_late_heartbeats_and_many_answers_fails_no_test() {
    let traits = "no-op group-commit last-heartbeat-is-late all-answer times-out-waiting:deposed";
    assert_eq!(
        unreached(solution(Stage::Snapshots, traits)),
        [
            "one-vote",
            "refused-vote",
            "new-count",
            "old-request",
            "old-request-free-vote",
            "deposed-by-candidate",
            "candidate-steps-down",
            "candidate-keeps-vote",
            "leader-keeps-vote",
            "old-request-to-leader",
            "refusing-leader"
        ]
    );
}

#[test]
fn a_design_that_takes_snapshots_early_passes_the_stage() {
    for (traits, expected) in [
        ("compacts-at-once", &[][..]),
        ("compacts-at-once no-op pipeline", &[]),
        ("compacts-at-random", &[]),
        ("compacts-at-random batches", &["matching-suffix"]),
    ] {
        let mut unreached = Vec::new();
        for test in Stage::Snapshots.tests() {
            let run = judge(&test.settings(), solution(Stage::Snapshots, traits));
            assert_eq!(run.failure, None, "{traits}, {}", test.name);
            if run.test.unwrap().status == Status::NotReached {
                unreached.push(test.name);
            }
        }
        assert_eq!(unreached, expected, "{traits}");
    }
}

#[test]
fn heartbeats_are_judged_only_if_they_can_be_read() {
    let settings = Test::named("deposed-by-leader").unwrap().settings();
    for (traits, status) in [
        ("epochs deposed-beats:append", Status::Failed),
        ("epochs last-heartbeat-is-late", Status::Passed),
        ("one-type deposed-beats:append", Status::NotReached),
        ("pre-vote last-heartbeat-is-late", Status::Passed),
        ("one-type pre-vote", Status::NotReached),
    ] {
        let run = judge(&settings, solution(Stage::Elections, traits));
        assert_eq!(run.test.unwrap().status, status, "{traits}");
    }
}

#[test]
fn a_term_may_be_lost_in_which_a_replica_has_only_refused() {
    let settings = Test::named("refuser-restarts").unwrap().settings();
    let run = judge(&settings, solution(Stage::Disk, "unsaved:term"));
    assert_eq!(run.test.unwrap().status, Status::Passed);
}

#[test]
fn a_saved_run_has_its_requests_as_data() {
    let settings = Test::named("read").unwrap().settings();
    let run = judge(&settings, solution(Stage::Store, ""));
    let saved = serde_json::to_value(&run.operations).unwrap();
    assert_eq!(saved[0]["request"]["value"], "501");
    assert_eq!(saved[1]["request"]["type"], "read");
}
