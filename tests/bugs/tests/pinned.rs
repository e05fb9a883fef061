//! The judge finds each bug at its pinned seed, and raises no alarm about the correct node.

#![cfg(not(target_family = "wasm"))]

use std::collections::BTreeSet;

use bugs::{Bug, Variant};
use raftarium_judge::failure::Cause;
use raftarium_judge::stages::Stage;

/// The judge finds these bugs, but its advice does not lead to them.
const UNEXPLAINED: [&str; 2] = ["cas-ignores-batch", "short-append-crashes"];

/// The same, for the bugs' stages.
const UNEXPLAINED_IN_STAGE: [&str; 1] = ["short-append-crashes"];

/// Returns the bugs whose pinned run passes, or fails with other advice than expected.
fn missed(
    pin: impl Fn(&Bug) -> Option<(Option<Stage>, u64)>,
    unexplained: &[&str],
) -> Vec<(&'static str, Option<String>)> {
    let mut missed = Vec::new();
    for bug in Bug::all() {
        let Some((stage, seed)) = pin(bug) else {
            continue;
        };
        let variant = Variant {
            bug: Some(bug),
            ..Variant::default()
        };
        match bugs::run(variant, stage, seed).failure {
            Some(failure) if bug.is_explained_by(&failure) != unexplained.contains(&bug.name) => {}
            failure => missed.push((bug.name, failure.map(|failure| failure.title))),
        }
    }
    missed
}

#[test]
fn each_bug_gets_its_verdict_at_its_pinned_seed() {
    let missed = missed(|bug| Some((None, bug.seed?)), &UNEXPLAINED);
    assert!(
        missed.is_empty(),
        "{missed:#?}\n`cargo run --package bugs --bin bugs-run -- --all --pin` prints new seeds"
    );
    // A run without a stage neither repeats requests nor asks for snapshots.
    for bug in Bug::all().filter(|bug| bug.seed.is_none()) {
        assert!(
            matches!(bug.stage, Stage::Clients | Stage::Snapshots),
            "{}",
            bug.name
        );
    }
}

#[test]
fn each_bug_gets_its_verdict_in_its_stage() {
    let missed = missed(
        |bug| Some((Some(bug.stage), bug.stage_seed?)),
        &UNEXPLAINED_IN_STAGE,
    );
    assert!(
        missed.is_empty(),
        "{missed:#?}\n`cargo run --package bugs --bin bugs-run -- --all --stages --pin` prints new seeds"
    );
    assert!(Bug::all().filter(|bug| bug.stage_seed.is_none()).count() <= 2);
}

#[test]
fn the_correct_node_passes_every_stage() {
    for (stage, seed) in Stage::ALL
        .into_iter()
        .flat_map(|stage| [(stage, 2), (stage, 3)])
    {
        let run = bugs::run(Variant::default(), Some(stage), seed);
        assert_eq!(
            (run.failure, run.undecided),
            (None, false),
            "{stage:?}, seed {seed}"
        );
    }
}

#[test]
fn the_correct_node_raises_no_alarm() {
    for seed in 1..=8 {
        let quiet = seed > 6;
        let run = bugs::run(
            Variant {
                quiet,
                ..Variant::default()
            },
            None,
            seed,
        );
        assert_eq!((run.failure, run.undecided), (None, false), "seed {seed}");
        assert_eq!(
            run.states.iter().all(|state| state.guessed),
            quiet,
            "seed {seed}"
        );
    }
}

#[test]
fn each_bug_has_its_own_name_a_source_and_right_verdicts() {
    let names: BTreeSet<&str> = Bug::all().map(|bug| bug.name).collect();
    assert_eq!(names.len(), Bug::all().count());
    for bug in Bug::all() {
        assert!(bug.source.starts_with("http"), "{}", bug.name);
        assert!(!bug.right.is_empty(), "{}", bug.name);
    }
}

#[test]
fn the_advice_names_the_step_that_failed() {
    for (name, cause, words) in [
        (
            "old-vote-counts",
            Cause::OldVoteCounted,
            "counted an answer from term",
        ),
        (
            "votes-not-voters",
            Cause::VoteCountedTwice,
            "a second answer from",
        ),
        (
            "own-vote-not-recorded",
            Cause::OwnVoteUnrecorded,
            "without a vote for itself",
        ),
        (
            "vote-needs-term-and-length",
            Cause::LogComparison,
            "although it had not voted and",
        ),
        (
            "candidate-never-retries",
            Cause::NoSecondElection,
            "never started another election",
        ),
        (
            "stale-leader-appends",
            Cause::OldMessageAccepted,
            "obeyed a message",
        ),
        ("match-from-own-log", Cause::MatchIndex, ""),
        (
            "answers-by-index",
            Cause::AnswersByIndex,
            "had replaced its entries",
        ),
    ] {
        let bug = Bug::named(name).unwrap();
        let variant = Variant {
            bug: Some(bug),
            ..Variant::default()
        };
        let failure = bugs::run(variant, Some(bug.stage), bug.stage_seed.unwrap())
            .failure
            .unwrap();
        assert!(
            failure.may_be(cause) && failure.hints().concat().contains(words),
            "{name}: {failure:?}"
        );
    }
}

#[test]
fn one_split_vote_is_not_blamed_on_the_range_of_timeouts() {
    let variant = Variant {
        bug: Bug::named("candidate-never-retries").ok(),
        quiet: true,
        ..Variant::default()
    };
    let failure = bugs::run(variant, None, 7).failure.unwrap();
    assert_eq!(failure.causes, [Cause::NoSecondElection]);
}
