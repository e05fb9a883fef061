//! Finds the first failure of `raftarium judge --strict` for each bug, with and without state reports.

use bugs::Bug;
use serde::Deserialize;

use crate::{Arguments, built};

/// The default number of runs after which a bug counts as not found. A limit in seconds would depend on the machine.
const RUNS: u32 = 15;

/// The part of the judge's JSON summary that the score needs.
#[derive(Deserialize)]
struct Summary {
    failures: Vec<Verdict>,
}

#[derive(Deserialize)]
struct Verdict {
    title: String,
    #[serde(default)]
    causes: Vec<String>,
}

/// The first failure of a bug.
struct Find {
    /// The number of runs, including the failing one.
    runs: u64,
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
        let (runs, title) = (find.runs, &find.title);
        let advice = if find.is_right {
            "right advice"
        } else {
            "**cause not named**"
        };
        format!("run {runs}: “{title}”; {advice}")
    })
}

fn totals(rows: &[Row], column: usize) -> String {
    let finds: Vec<&Find> = rows.iter().filter_map(|row| row[column].as_ref()).collect();
    let right = finds.iter().filter(|find| find.is_right).count();
    format!("{} found, {right} with right advice", finds.len())
}

/// Runs the seeds from 1 on, until one fails. The judge goes on after a failure, so it gets one seed at a time.
fn search(arguments: &Arguments, bug: &Bug, quiet: bool) -> Result<Option<Find>, String> {
    for seed in 1..=u64::from(arguments.runs.unwrap_or(RUNS)) {
        let mut command = arguments.judge(seed..seed + 1)?;
        command
            .args(&arguments.options)
            .arg("--")
            .arg(built("bugs-node")?)
            .arg(bug.name)
            .args(quiet.then_some("--quiet"));
        let mut summary: Summary = arguments.summary(&mut command)?;
        if let Some(Verdict { title, causes }) = summary.failures.pop() {
            let mut right = bug.right.iter().filter_map(|cause| cause.id());
            let is_right = right.any(|id| causes.iter().any(|named| named == id));
            return Ok(Some(Find {
                runs: seed,
                title,
                is_right,
            }));
        }
    }
    Ok(None)
}
