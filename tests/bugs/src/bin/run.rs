//! Judges the node within one process, which is quicker than the command line.

#![cfg_attr(target_family = "wasm", no_main, cfg(false))]

use std::ops::Range;

use bugs::{Bug, Variant};
use clap::Parser;
use raftarium_judge::run::Failure;
use raftarium_judge::stages::Stage;

/// Judges each bug over a range of seeds, and prints its first failure.
#[derive(Parser)]
#[expect(clippy::struct_excessive_bools, reason = "they are flags")]
struct Arguments {
    /// The bugs to judge [default: the correct node]
    #[arg(value_parser = Bug::named)]
    bugs: Vec<&'static Bug>,
    /// Judge every bug of the list
    #[arg(long, conflicts_with = "bugs")]
    all: bool,
    /// Judge each bug in its stage, or the correct node in every stage, instead of with `--strict`
    #[arg(long, conflicts_with = "quiet")]
    stages: bool,
    /// Judge in this stage instead of with `--strict`
    #[arg(long, value_name = "NAME", value_parser = stage, conflicts_with_all = ["stages", "quiet"])]
    stage: Option<Stage>,
    /// The seeds, from the first up to but not including the last
    #[arg(long, value_name = "A..B", default_value = "1..201", value_parser = seeds)]
    seeds: Range<u64>,
    /// Let the node report no state
    #[arg(long)]
    quiet: bool,
    /// Stop at each bug's first failure
    #[arg(long)]
    first: bool,
    /// Print each bug's first seed with a right verdict, to be pinned in the list
    #[arg(long, conflicts_with_all = ["quiet", "first"])]
    pin: bool,
}

impl Arguments {
    fn stage_of(&self, bug: &Bug) -> Option<Stage> {
        self.stage.or(self.stages.then_some(bug.stage))
    }
}

fn stage(name: &str) -> Result<Stage, String> {
    let names = Stage::ALL.map(Stage::name).join(", ");
    Stage::from_name(name).ok_or(format!("the stages are {names}"))
}

fn seeds(text: &str) -> Result<Range<u64>, String> {
    let range = |(first, end): (&str, &str)| Some(first.parse().ok()?..end.parse().ok()?);
    let seeds = text.split_once("..").and_then(range);
    seeds.ok_or_else(|| "expected a range such as 1..201".to_owned())
}

fn main() {
    let mut arguments = Arguments::parse();
    if arguments.all {
        let has_stage = arguments.stages || arguments.stage.is_some();
        arguments.bugs = Bug::all()
            .filter(|bug| has_stage || !bug.needs_stage())
            .collect();
    }
    if arguments.pin {
        for bug in &arguments.bugs {
            pin(bug, arguments.stage_of(bug), arguments.seeds.clone());
        }
    } else if arguments.bugs.is_empty() && arguments.stages {
        for stage in Stage::ALL {
            judge(None, Some(stage), &arguments);
        }
    } else if arguments.bugs.is_empty() {
        judge(None, arguments.stage, &arguments);
    } else {
        let (mut found, mut right) = (0, 0);
        for &bug in &arguments.bugs {
            if let Some(failure) = judge(Some(bug), arguments.stage_of(bug), &arguments) {
                found += 1;
                right += usize::from(bug.is_explained_by(&failure));
            }
        }
        let all = arguments.bugs.len();
        println!("{found} of {all} found, {right} with the right rule or advice");
    }
}

fn pin(bug: &'static Bug, stage: Option<Stage>, mut seeds: Range<u64>) {
    let variant = Variant {
        bug: Some(bug),
        ..Variant::default()
    };
    let seed = seeds.find(|&seed| {
        let failure = bugs::run(variant, stage, seed).failure;
        failure.is_some_and(|failure| bug.is_explained_by(&failure))
    });
    let field = stage.map_or("seed", |_| "stage_seed");
    match seed {
        Some(seed) => println!("{}: {field}: Some({seed}),", bug.name),
        None => println!("{}: no seed gives a right verdict", bug.name),
    }
}

/// Runs the seeds, prints the result, and returns the first failure.
fn judge(
    bug: Option<&'static Bug>,
    stage: Option<Stage>,
    arguments: &Arguments,
) -> Option<Failure> {
    let variant = Variant {
        bug,
        quiet: arguments.quiet,
        ..Variant::default()
    };
    let (mut runs, mut undecided, mut failures) = (0, 0, Vec::new());
    for seed in arguments.seeds.clone() {
        let run = bugs::run(variant, stage, seed);
        runs += 1;
        undecided += usize::from(run.undecided);
        failures.extend(run.failure.map(|failure| (seed, failure)));
        if arguments.first && !failures.is_empty() {
            break;
        }
    }

    let is_right = |failure: &Failure| bug.is_some_and(|bug| bug.is_explained_by(failure));
    let right = failures.iter().filter(|(_, failure)| is_right(failure));
    println!(
        "{} in {}: {} of {runs} seeds fail, {} with the right verdict; {undecided} undecided",
        bug.map_or("the correct node", |bug| bug.name),
        stage.map_or("--strict", Stage::name),
        failures.len(),
        right.count(),
    );
    let (seed, failure) = failures.into_iter().next()?;
    let mark = if is_right(&failure) { "right" } else { "wrong" };
    println!("    seed {seed}, {mark}: {}", failure.title);
    println!("    what: {}", failure.what);
    println!(
        "    check: {}",
        failure.check().as_deref().unwrap_or("nothing")
    );
    for hint in failure.hints() {
        println!("    hint: {hint}");
    }
    Some(failure)
}
