//! The named tests, over solutions that run in this process.

use std::collections::BTreeSet;

use super::{CLEVER, SLOW, judge, solution};
use crate::data::stage::Stage;
use crate::stages::named::{Status, Test};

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
            shown.flat_map(str::split_whitespace).count() <= 400,
            "{stage:?}"
        );
    }
    let names: BTreeSet<&str> = Test::all().map(|test| test.name).collect();
    assert_eq!(names.len(), Test::all().count());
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

#[test]
fn other_correct_designs_fail_no_test_and_reach_nine_in_ten() {
    for design in [
        SLOW,
        CLEVER,
        solution(Stage::Snapshots, "no-op group-commit"),
    ] {
        let mut missed = Vec::new();
        for test in Test::all() {
            let run = judge(&test.settings(), design);
            assert_eq!(run.failure, None, "{}, {design:?}", test.name);
            missed.extend(run.test.unwrap().reason.map(|reason| (test.name, reason)));
        }
        assert!(
            10 * missed.len() <= Test::all().count(),
            "{design:?}: {missed:?}"
        );
    }
}
