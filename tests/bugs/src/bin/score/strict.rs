//! Times the first failure of `raftarium judge --strict` for each bug, with and without state reports.

#![expect(clippy::disallowed_types, reason = "the score is a wall time")]

use std::ops::Range;
use std::time::{Duration, Instant};

use bugs::Bug;
use serde::Deserialize;

use crate::{Arguments, built};

/// The number of seeds for each start of the judge. The time limit is checked between starts.
const BATCH: u64 = 10;

/// The part of the judge's JSON summary that the score needs.
#[derive(Deserialize)]
struct Summary {
    failures: Vec<Verdict>,
}

#[derive(Deserialize)]
struct Verdict {
    seed: u64,
    title: String,
    #[serde(default)]
    causes: Vec<String>,
}

/// The first failure of a bug.
struct Find {
    /// The number of runs, including the failing one.
    runs: u64,
    time: Duration,
    title: String,
    is_right: bool,
}

/// The finds of one bug: with state reports, and without.
type Row = [Option<Find>; 2];

/// Prints a row for each bug that needs no stage, and the totals.
pub(crate) fn print(arguments: &Arguments) -> Result<(), String> {
    let mut bugs = arguments.bugs.clone();
    bugs.retain(|bug| !bug.needs_stage());
    if bugs.is_empty() {
        return Ok(());
    }
    println!("| bug | source | with state reports | without |\n|---|---|---|---|");
    let mut rows: Vec<Row> = Vec::new();
    for bug in bugs {
        let row = [
            search(arguments, bug, false)?,
            search(arguments, bug, true)?,
        ];
        let [with, without] = row.each_ref().map(|find| cell(find.as_ref()));
        let (name, project, source) = (bug.name, bug.project, bug.source);
        println!("| `{name}` | [{project}]({source}) | {with} | {without} |");
        rows.push(row);
    }
    let [with, without] = [0, 1].map(|column| totals(&rows, column));
    println!("| **all {}** | | {with} | {without} |", rows.len());
    Ok(())
}

fn cell(find: Option<&Find>) -> String {
    find.map_or("**not found**".to_owned(), |find| {
        let (runs, seconds, title) = (find.runs, find.time.as_secs_f64(), &find.title);
        let advice = if find.is_right {
            "right advice"
        } else {
            "**cause not named**"
        };
        format!("run {runs}, {seconds:.1} s: “{title}”; {advice}")
    })
}

fn totals(rows: &[Row], column: usize) -> String {
    let finds: Vec<&Find> = rows.iter().filter_map(|row| row[column].as_ref()).collect();
    let right = finds.iter().filter(|find| find.is_right).count();
    let mut times: Vec<Duration> = finds.iter().map(|find| find.time).collect();
    times.sort_unstable();
    // The median is over all bugs, and a bug that was not found counts as slower than any other.
    let middle = times
        .get((rows.len() - 1) / 2)
        .zip(times.get(rows.len() / 2));
    let median = middle.map_or("over the limit".to_owned(), |(&low, &high)| {
        format!("{:.1} s", ((low + high) / 2).as_secs_f64())
    });
    let found = finds.len();
    format!("{found} found, median {median}, {right} with right advice")
}

/// Runs the seeds from 1 on, until one fails or the time is over.
fn search(arguments: &Arguments, bug: &Bug, quiet: bool) -> Result<Option<Find>, String> {
    let limit = Duration::from_secs(arguments.limit);
    let (mut first, mut time) = (1, Duration::ZERO);
    while time < limit {
        let (verdict, batch_time) = judge(arguments, bug, quiet, first..first + BATCH)?;
        let Some(verdict) = verdict else {
            (first, time) = (first + BATCH, time + batch_time);
            continue;
        };
        // The judge goes on after a failure, so the batch is timed again up to the failing seed.
        let (_, time_to_failure) = judge(arguments, bug, quiet, first..verdict.seed + 1)?;
        time += time_to_failure;
        let mut right = bug.right.iter().filter_map(|cause| cause.id());
        let is_right = right.any(|id| verdict.causes.iter().any(|named| named == id));
        return Ok((time <= limit).then_some(Find {
            runs: verdict.seed,
            time,
            title: verdict.title,
            is_right,
        }));
    }
    Ok(None)
}

/// Starts the judge once. Returns its first failure, and the time that it took.
fn judge(
    arguments: &Arguments,
    bug: &Bug,
    quiet: bool,
    seeds: Range<u64>,
) -> Result<(Option<Verdict>, Duration), String> {
    let mut command = arguments.judge(seeds)?;
    command
        .args(&arguments.options)
        .args(["--threads", "1", "--"])
        .arg(built("bugs-node")?)
        .arg(bug.name)
        .args(quiet.then_some("--quiet"));
    let start = Instant::now();
    let summary: Summary = arguments.summary(&mut command)?;
    let time = start.elapsed();
    let first = summary
        .failures
        .into_iter()
        .min_by_key(|verdict| verdict.seed);
    Ok((first, time))
}
