//! Counts the bugs that the stages find, and the stages' alarms about correct replicas.

use std::ops::Range;

use bugs::{Bug, Variant};
use raftarium_judge::stages::Stage;
use serde::Deserialize;
use serde::de::IgnoredAny;

use crate::{Arguments, built};

/// The seeds of each bug.
const SEEDS: Range<u64> = 1..51;

/// The part of the judge's JSON for stages that the score needs.
#[derive(Deserialize)]
struct Ladder {
    stages: [Summary; 1],
}

#[derive(Deserialize)]
struct Summary {
    status: String,
    failures: Vec<IgnoredAny>,
}

/// Prints the named test, or else the random run, in which each bug first fails its stage, and whether that failure has
/// the right advice.
pub(crate) fn print_finds(bugs: &[&'static Bug]) {
    let mut bugs = bugs.to_vec();
    bugs.sort_by_key(|bug| bug.stage);
    println!("| stage | bug | first failure | advice |\n|---|---|---|---|");
    let (mut found, mut by_test, mut right) = (0, 0, 0);
    for &bug in &bugs {
        let variant = Variant {
            bug: Some(bug),
            ..Variant::default()
        };
        let tested = bugs::first_failed_test(variant, bug.stage)
            .map(|(test, failure)| (format!("`{}`", test.name), failure));
        by_test += usize::from(tested.is_some());
        let random = |seed| {
            let failure = bugs::run(variant, Some(bug.stage), seed).failure?;
            Some((format!("seed {seed}"), failure))
        };
        let (place, failure) = tested
            .or_else(|| SEEDS.into_iter().find_map(random))
            .unzip();
        let is_right = failure.map(|failure| bug.is_explained_by(&failure));
        let advice = match is_right {
            Some(true) => "right",
            Some(false) => "**cause not named**",
            None => "**not found**",
        };
        found += usize::from(is_right.is_some());
        right += usize::from(is_right == Some(true));
        let (stage, name, source) = (bug.stage.name(), bug.name, bug.source);
        println!(
            "| {stage} | [{name}]({source}) | {} | {advice} |",
            place.unwrap_or_default()
        );
    }
    println!(
        "| | **all {}** | {found} found, {by_test} by a named test | {right} right |",
        bugs.len()
    );
}

/// Prints the number of failing runs in each stage, for the node without a bug and for the library's `Node`.
pub(crate) fn print_alarms(arguments: &Arguments) -> Result<(), String> {
    let runs = arguments.runs.unwrap_or(1000);
    let seeds = 1..u64::from(runs) + 1;
    println!(
        "Alarms in the named tests and {runs} runs:\n\n| stage | the node without a bug | `Node` |\n|---|--:|--:|"
    );
    for stage in Stage::ALL {
        let tests = stage
            .tests()
            .iter()
            .map(|test| bugs::run_test(Variant::default(), test));
        let random = seeds
            .clone()
            .map(|seed| bugs::run(Variant::default(), Some(stage), seed));
        let alarms = tests
            .chain(random)
            .filter(|run| run.failure.is_some() || run.undecided)
            .count();

        let mut command = arguments.judge(seeds.clone())?;
        command.args(["--stage", stage.name(), "--"]);
        command.arg(built("examples/maelstrom_node")?);
        let Ladder { stages: [summary] } = arguments.summary(&mut command)?;
        let count = summary.failures.len();
        let cell = match summary.status.as_str() {
            "passed" => count.to_string(),
            status => format!("{count}, {status}"),
        };
        println!("| {} | {alarms} | {cell} |", stage.name());
    }
    Ok(())
}
