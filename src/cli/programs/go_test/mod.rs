//! `raftarium go-test`: runs a Go package's own tests in [virtual time](super::virtual_time), once for each seed.
//!
//! [`package`] builds the tests with the user's [`settings`], and [`selection`] picks some. [`campaign`] gives each test
//! and seed to [`runner`], which decides the outcome. [`summary`] holds the results, and [`text`] prints them.
//! [`recording`] repeats a failed run to find its cause.
//!
//! The verdict must be that of `go test`. Wherever virtual time may have caused a failure, or has kept a check from
//! running, the result names that reason, and the status is neither 0 nor 1.

mod campaign;
mod contents;
mod daemons;
mod excerpt;
mod explanation;
mod package;
mod paths;
mod races;
mod recording;
mod runner;
mod selection;
mod settings;
mod summary;
mod text;

use std::collections::BTreeSet;
use std::error::Error;
use std::io::{self, Write};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use campaign::Campaign;
use clap::Args;
use contents::Contents;
use package::Builder;
use runner::{Run, Runner};
use summary::{Row, Summary};

use super::go::packages;
use super::judge::quoted;
use super::virtual_time::{self, Machine, Overlay, PROCESSOR_SECONDS};
use crate::output::{self, Force, Format, Output};
use crate::{CliError, Exit, SEED_MAX, number_in, seeds, signals, write_json};

const SEEDS_MAX: u64 = 1_000_000;
const SLOWDOWN_MAX: u64 = 1_000;
const THREADS_MAX: usize = 1_024;
/// The lab allows a test 120 s, but notices a longer one only when it ends.
const TIMEOUT_SECONDS: u64 = 150;
/// This is the default timeout of `go test`.
const REAL_SECONDS: u64 = 600;
const TIMEOUT_SECONDS_MAX: u64 = 1_000_000;

#[derive(Args)]
pub(crate) struct Options {
    /// The package whose tests run. The folder of a whole lab means its Raft.
    #[arg(default_value = ".")]
    folder: PathBuf,
    /// Run only the tests that match this regular expression, as `go test -run` does.
    #[arg(long, value_name = "PATTERN")]
    run: Option<String>,
    /// Run each test with the seeds 1 to N, or from A up to but not including B.
    #[arg(long, value_name = seeds::VALUE_NAME, default_value = "10", value_parser = seeds::at_most(SEEDS_MAX))]
    seeds: Range<u64>,
    /// Run each test with this one seed, and show its output.
    #[arg(long, value_name = "N", conflicts_with = "seeds", value_parser = number_in(0..=SEED_MAX))]
    seed: Option<u64>,
    /// Also look for data races, as `go test -race` does. On Linux, this needs a C compiler.
    #[arg(long)]
    race: bool,
    /// Stop at the first run that fails or is undecided.
    #[arg(long)]
    fail_fast: bool,
    /// Fail a test that has not ended after this much virtual time.
    #[arg(long, value_name = "SECONDS", default_value_t = TIMEOUT_SECONDS, value_parser = number_in(1..=TIMEOUT_SECONDS_MAX))]
    timeout: u64,
    /// Give up a run after this much processor time.
    #[arg(long, value_name = "SECONDS", default_value_t = PROCESSOR_SECONDS, value_parser = number_in(1..=TIMEOUT_SECONDS_MAX))]
    processor_limit: u64,
    /// Give up a run after this much real time.
    #[arg(long, value_name = "SECONDS", default_value_t = REAL_SECONDS, value_parser = number_in(1..=TIMEOUT_SECONDS_MAX))]
    real_limit: u64,
    /// Make encoding N times slower in virtual time, so that busy clients need less processor time [default: 1, and
    /// 10 after a run reaches the processor limit].
    #[arg(long, value_name = "N", value_parser = number_in(1..=SLOWDOWN_MAX))]
    slowdown: Option<u64>,
    /// The number of runs at a time. The results do not depend on it [default: one per core].
    #[arg(long, value_name = "N", value_parser = number_in(1..=THREADS_MAX))]
    threads: Option<usize>,
    /// Record one run of each Raft test, even if it passes, and save the most telling one as HTML [default: only failed
    /// runs, in raftarium-report.html].
    #[arg(long = "out", value_name = "FILE")]
    report: Option<PathBuf>,
    #[command(flatten)]
    force: Force,
    /// Print the results as one JSON object. With --seed, the tests' output goes to the standard error.
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    let folder =
        package::find(&options.folder).map_err(|cause| CliError::file(&options.folder, cause))?;
    let stop = signals::interrupt()?;
    if let Some(file) = &options.report {
        output::refuse_dash("--out", Some(file))?;
        Output::new(
            file,
            Format::Report,
            &packages::sources(&folder),
            options.force,
        )?;
    }
    let (builder, mut campaign) = match prepare(options, &folder, &stop) {
        Err(_) if signals::was_interrupted() => return Ok(Exit::Cut),
        prepared => prepared.map_err(|cause| CliError::file(&folder, cause))?,
    };
    #[expect(clippy::disallowed_types, reason = "the real time is only printed")]
    let start = std::time::Instant::now();
    let result = if options.json {
        campaign.run(&mut io::stderr())
    } else {
        campaign.run(out)
    };
    let mut summary = result.map_err(|error| match options.seed {
        Some(_) => error.into(),
        None => CliError::file(&folder, format!("a test can't be started: {error}")),
    })?;
    summary.real_us = start.elapsed().as_micros().try_into().unwrap_or(u64::MAX);
    summary.interrupted = signals::was_interrupted();
    if summary.needs_outside() && summary.total(|row| row.runs) == 0 {
        return Err(CliError::file(&folder, text::OUTSIDE));
    }
    if summary.is_unmatched() {
        let cause = format!("no subtest matches `{}`", options.pattern());
        return Err(CliError::file(&folder, cause));
    }
    let report = options.report.as_deref();
    recording::explain(
        &mut summary,
        builder,
        campaign.runner,
        &campaign.tests,
        report,
        options.force,
    );
    if report.is_some() && summary.report.is_none() {
        eprintln!(
            "raftarium: no report was written; a report needs a recorded test of the lab's Raft"
        );
    }
    if options.json {
        write_json(&summary, out)?;
    } else {
        text::print(&summary, out)?;
    }
    Ok(summary.exit())
}

/// Builds the tests, and selects those that will run.
fn prepare<'a>(
    options: &'a Options,
    package: &Path,
    stop: &'a AtomicBool,
) -> Result<(Builder, Campaign<'a>), Box<dyn Error>> {
    let _progress = virtual_time::building();
    let folder = package.canonicalize()?;
    let mut overlay = if options.race {
        Overlay::with_race_detector()?
    } else {
        Overlay::checked()?
    };
    let built = package::build(&folder, &mut overlay)?;
    let mut runner = Runner {
        program: built.program,
        contents: Contents::read(&folder),
        paths: built.paths,
        folder,
        detects_races: options.race,
        machine: options.machine(),
        real_limit: Duration::from_secs(options.real_limit),
        random_variables: BTreeSet::new(),
        stop,
    };
    if built.has_daemons {
        runner.find_random_variables()?;
    }
    let pattern = options.pattern();
    let tests = selection::select(pattern, |expression| list(&runner, expression))?;
    if tests.is_empty() {
        return Err(
            format!("no test matches `{pattern}`; `go test -list .` lists the tests").into(),
        );
    }
    let summary = Summary {
        package: package.display().to_string(),
        go: overlay.toolchain.version.clone(),
        seeds: options
            .seed
            .map_or(options.seeds.clone(), |seed| seed..seed + 1),
        tests: tests.iter().map(|test| Row::new(&test.name)).collect(),
        races: options.race.then(Vec::new),
        ignored: built.ignored,
        shared_variables: built.has_daemons.then(BTreeSet::new),
        ..Summary::default()
    };
    let builder = Builder {
        overlay,
        command: built.again,
    };
    Ok((builder, Campaign::new(options, runner, tests, summary)))
}

/// Returns the names of the tests that match a regular expression.
fn list(runner: &Runner, expression: &str) -> Result<Vec<String>, Box<dyn Error>> {
    let run = runner.list(expression)?;
    if !run.status.success() {
        let lines = explanation::of(&run, runner);
        return Err(format!("the tests can't be listed:\n    {}", lines.join("\n    ")).into());
    }
    Ok(run.report.tests)
}

impl Options {
    fn pattern(&self) -> &str {
        self.run.as_deref().unwrap_or(".")
    }

    fn machine(&self) -> Machine {
        Machine {
            timeout_seconds: self.timeout,
            processor_seconds: self.processor_limit,
            slowdown: self.slowdown.unwrap_or(1),
        }
    }

    fn repeating_command(&self, package: &str, pattern: &str, run: &Run) -> String {
        let selection = quoted(&[package, "--run", pattern].map(Into::into));
        let mut command = format!("raftarium go-test {selection} --seed {}", run.seed);
        command.extend(self.race.then_some(" --race"));
        for (flag, value, default) in [
            ("timeout", self.timeout, TIMEOUT_SECONDS),
            ("processor-limit", self.processor_limit, PROCESSOR_SECONDS),
            ("real-limit", self.real_limit, REAL_SECONDS),
        ] {
            command.extend((value != default).then(|| format!(" --{flag} {value}")));
        }
        let slowdown = self.slowdown.or((run.slowdown > 1).then_some(run.slowdown));
        command.extend(slowdown.map(|factor| format!(" --slowdown {factor}")));
        command
    }
}
