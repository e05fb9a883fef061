//! The named tests pass the correct node, and catch each bug in its stage.

#![cfg(not(target_family = "wasm"))]

use bugs::{Bug, Variant};
use raftarium_judge::stages::named::Test;

#[test]
fn the_correct_node_fails_no_test_and_reaches_all() {
    let mut missed = Vec::new();
    for test in Test::all() {
        let run = bugs::run_test(Variant::default(), test);
        assert_eq!((run.failure, run.undecided), (None, false), "{}", test.name);
        missed.extend(run.test.unwrap().reason.map(|reason| (test.name, reason)));
    }
    assert_eq!(missed, []);
}

#[test]
fn each_bug_fails_a_test_of_its_stage() {
    let passes = |&bug: &&'static Bug| {
        let variant = Variant {
            bug: Some(bug),
            ..Variant::default()
        };
        bugs::first_failed_test(variant, bug.stage).is_none()
    };
    let uncaught: Vec<&str> = Bug::all().filter(passes).map(|bug| bug.name).collect();
    assert!(uncaught.is_empty(), "{uncaught:?}");
}
