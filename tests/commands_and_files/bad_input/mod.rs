//! Tests bad input at every entry point: nothing panics, refused input changes nothing, and the error message
//! is actionable.
//!
//! `targets` has a function of bytes for each entry point, which asserts these properties. Here the bytes are
//! random. In `fuzz/` a fuzzer chooses them:
//!
//! ```text
//! cargo xtask test wide-input
//! cargo +nightly fuzz run messages -- -max_total_time=300
//! ```

mod targets;

use std::ops::Range;

use raftarium_history::Verdict;
use raftarium_raft::rng::Pcg32;
use raftarium_sim::action::Action;
use targets::{Came, Reached, Tally};

use crate::seeds::{has_few_seeds, seeds};

/// Calls `check` with random bytes for each seed of `seeds(default)`, or in the range that `HOSTILE_SEEDS` names.
fn for_each_seed(default: Range<u64>, length_max: u32, mut check: impl FnMut(&[u8])) {
    let asked = std::env::var("HOSTILE_SEEDS").ok();
    let seeds = asked.as_deref().map_or(seeds(default), |range| {
        let ends = range.split_once("..").expect("a range such as 0..1000");
        let end = |end: &str| end.parse().expect("a number");
        end(ends.0)..end(ends.1)
    });
    for seed in seeds {
        let mut rng = Pcg32::fork(seed, "hostile", 0);
        let length = rng.below(length_max);
        let bytes: Vec<u8> = (0..length)
            .map(|_| rng.next_u32().to_le_bytes()[3])
            .collect();
        let shown = Seed(seed);
        check(&bytes);
        drop(shown);
    }
}

/// A guard that prints its seed if it is dropped during a panic.
struct Seed(u64);

impl Drop for Seed {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("seed {}: HOSTILE_SEEDS={0}..{}", self.0, self.0 + 1);
        }
    }
}

#[test]
fn no_input_makes_a_replica_panic() {
    let mut reached = Reached::default();
    for_each_seed(0..400, 16_384, |bytes| {
        targets::messages(bytes, &mut reached);
    });
    if has_few_seeds() {
        return;
    }
    // Check that the messages were plausible enough to reach the interesting code.
    let Reached {
        refused,
        truncated,
        committed,
        led,
        joint,
        restored,
        compacted,
        restarted,
    } = reached;
    for (name, times) in [
        ("refused", refused),
        ("truncated", truncated),
        ("committed", committed),
        ("led", led),
        ("joint", joint),
        ("restored", restored),
        ("compacted", compacted),
        ("restarted", restarted),
    ] {
        assert!(times > 20, "{name}: {times}");
    }
}

fn many_are_accepted_and_many_refused(seeds: Range<u64>, target: fn(&[u8]) -> bool) {
    let (mut accepted, mut refused) = (0, 0);
    for_each_seed(seeds, 256, |bytes| {
        if target(bytes) {
            accepted += 1;
        } else {
            refused += 1;
        }
    });
    if has_few_seeds() {
        return;
    }
    assert!(accepted > 100 && refused > 100, "{accepted}, {refused}");
}

#[test]
fn no_scenario_hurts() {
    many_are_accepted_and_many_refused(0..2_000, targets::scenarios);
}

#[test]
fn no_action_hurts() {
    let mut tally = Tally::new();
    for_each_seed(0..200, 2_048, |bytes| targets::actions(bytes, &mut tally));
    if has_few_seeds() {
        return;
    }
    // Some actions rarely succeed: those that the world schedules by itself, `format`, which needs a
    // replica that all know to be removed, and `deliver_all`, which needs the one scenario by hand.
    for name in names_of_actions() {
        let (done, refused) = tally.get(&name).copied().unwrap_or_default();
        assert!(done + refused > 0, "{name} was never tried");
        let rare = ["persist", "wake", "offer", "format", "deliver_all"].contains(&name.as_str());
        assert!(done > 0 || rare, "{name} was never done");
    }
}

/// Returns the names of all actions, taken from the parser's error message.
fn names_of_actions() -> Vec<String> {
    let error = Action::from_json(r#"{"no_such": {}}"#).expect_err("there is none");
    let (_, known) = error
        .fault
        .split_once("expected one of ")
        .expect("it lists them");
    let names = known
        .split(", ")
        .map(|name| name.trim_matches('`').to_owned());
    names.collect()
}

#[test]
fn no_recording_hurts() {
    let mut came: Vec<Came> = Vec::new();
    for_each_seed(0..2_500, 192, |bytes| came.push(targets::cases(bytes)));
    if has_few_seeds() {
        return;
    }
    for wanted in [Came::NotRead, Came::NotReplayed, Came::Replayed] {
        let times = came.iter().filter(|&it| *it == wanted).count();
        assert!(times > 50, "{wanted:?}: {times}");
    }
}

#[test]
fn no_imported_file_hurts() {
    many_are_accepted_and_many_refused(0..1_000, targets::imports);
}

#[test]
fn no_test_file_hurts() {
    many_are_accepted_and_many_refused(0..1_500, targets::courses);
}

#[test]
fn no_link_hurts() {
    many_are_accepted_and_many_refused(0..2_000, targets::links);
}

#[test]
fn no_history_hurts() {
    let (mut refused, mut good, mut bad) = (0, 0, 0);
    for_each_seed(0..4_000, 256, |bytes| match targets::histories(bytes) {
        None => refused += 1,
        Some(Verdict::NotLinearizable(_)) => bad += 1,
        Some(_) => good += 1,
    });
    if has_few_seeds() {
        return;
    }
    assert!(
        refused > 100 && good > 100 && bad > 100,
        "{refused}, {good}, {bad}"
    );
}
