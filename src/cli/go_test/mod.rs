//! `raftarium go-test`: runs a Go package's own tests in [virtual time](super::virtual_time), once for each seed.

mod contents;
mod package;
mod runner;
mod summary;
mod text;

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::io::{self, Write};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

use clap::Args;

use super::judge::quoted;
use super::virtual_time::{self, Overlay};
use super::{CliError, Exit, SEED_MAX, number_in, seeds, signals, work, write_json};
use contents::Contents;
use runner::{Run, Runner};
use summary::{Example, Row, Summary};

const SEEDS_MAX: u64 = 1_000_000;
const THREADS_MAX: usize = 1_024;
/// The lab allows a test 120 s, but notices a longer one only when it ends.
const TIMEOUT_SECONDS: u64 = 150;
const TIMEOUT_SECONDS_MAX: u64 = 1_000_000;

#[derive(Args)]
pub(super) struct Options {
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
    /// Stop at the first run that fails or is undecided.
    #[arg(long)]
    fail_fast: bool,
    /// Fail a test that has not ended after this much virtual time.
    #[arg(long, value_name = "SECONDS", default_value_t = TIMEOUT_SECONDS, value_parser = number_in(1..=TIMEOUT_SECONDS_MAX))]
    timeout: u64,
    /// The number of runs at a time. The results do not depend on it [default: one per core].
    #[arg(long, value_name = "N", value_parser = number_in(1..=THREADS_MAX))]
    threads: Option<usize>,
    /// Print the results as one JSON object. With --seed, the tests' output goes to the standard error.
    #[arg(long)]
    json: bool,
}

/// The runs of one command.
struct Campaign<'a> {
    options: &'a Options,
    runner: &'a Runner<'a>,
    names: &'a [String],
    summary: Summary,
}

pub(super) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    let folder =
        package::find(&options.folder).map_err(|cause| CliError::file(&options.folder, cause))?;
    let stop = signals::interrupt()?;
    let (overlay, runner, names) = match prepare(options, &folder, &stop) {
        Err(_) if signals::was_interrupted() => return Ok(Exit::Cut),
        prepared => prepared.map_err(|cause| CliError::file(&folder, cause))?,
    };
    let summary = Summary {
        package: folder.display().to_string(),
        go: overlay.go_version.clone(),
        seeds: options
            .seed
            .map_or(options.seeds.clone(), |seed| seed..seed + 1),
        interrupted: false,
        real_us: 0,
        tests: names.iter().map(|name| Row::new(name)).collect(),
        busy_loops: BTreeSet::new(),
    };
    let mut campaign = Campaign {
        options,
        runner: &runner,
        names: &names,
        summary,
    };
    #[expect(clippy::disallowed_types, reason = "the real time is only printed")]
    let start = std::time::Instant::now();
    match options.seed {
        Some(seed) if options.json => campaign.show(seed, &mut io::stderr())?,
        Some(seed) => campaign.show(seed, out)?,
        None => campaign.search().map_err(|error| {
            CliError::file(&folder, format!("a test can't be started: {error}"))
        })?,
    }
    let mut summary = campaign.summary;
    summary.real_us = start.elapsed().as_micros().try_into().unwrap_or(u64::MAX);
    summary.interrupted = signals::was_interrupted();
    if summary.needs_outside() && summary.total(|row| row.runs) == 0 {
        return Err(CliError::file(&folder, text::OUTSIDE));
    }
    if options.json {
        write_json(&summary, out)?;
    } else {
        text::print(&summary, out)?;
    }
    Ok(summary.exit())
}

/// Builds the tests and lists their names. The built program lasts as long as the overlay.
fn prepare<'a>(
    options: &'a Options,
    folder: &Path,
    stop: &'a AtomicBool,
) -> Result<(Overlay, Runner<'a>, Vec<String>), Box<dyn Error>> {
    let _progress = virtual_time::building();
    let folder = folder.canonicalize()?;
    let mut overlay = Overlay::checked()?;
    let runner = Runner {
        program: package::build(&folder, &mut overlay)?,
        contents: Contents::read(&folder),
        path_prefix: format!("{}/", folder.parent().unwrap_or(&folder).display()),
        folder,
        pattern: options.run.as_deref().unwrap_or("."),
        timeout_seconds: options.timeout,
        stop,
    };
    let names = runner.list()?;
    Ok((overlay, runner, names))
}

impl Campaign<'_> {
    /// Runs the tests one after another with one seed, and prints their output.
    fn show(&mut self, seed: u64, out: &mut impl Write) -> io::Result<()> {
        for (test, name) in self.names.iter().enumerate() {
            if !self.runner.is_stopped() && !self.summary.tests[test].is_closed() {
                let run = self.runner.run(name, seed, Some(out))?;
                text::print_end(&run, out)?;
                self.count(test, &run);
            }
        }
        Ok(())
    }

    /// Runs every test with every seed, on several threads.
    fn search(&mut self) -> io::Result<()> {
        let (runner, names, seeds) = (self.runner, self.names, self.summary.seeds.clone());
        let cores = || thread::available_parallelism().map_or(1, Into::into);
        let length = (seeds.end - seeds.start) * names.len() as u64;
        let progress = work::bar("{wide_bar} {pos}/{len} runs, {msg}{eta} left", length);
        let closed: Vec<AtomicBool> = self
            .summary
            .tests
            .iter()
            .map(|row| row.is_closed().into())
            .collect();
        let jobs = seeds.flat_map(|seed| (0..names.len()).map(move |test| (test, seed)));
        let jobs = jobs.take_while(|_| !runner.is_stopped()).enumerate();
        let run = |(number, (test, seed)): (usize, (usize, u64))| {
            let is_open = !closed[test].load(Ordering::Relaxed);
            (
                number,
                test,
                is_open.then(|| runner.run(&names[test], seed, None)),
            )
        };
        work::side_by_side(
            self.options.threads.unwrap_or_else(cores),
            jobs,
            run,
            |results| {
                // Count the runs in the order in which they began, so that the results don't depend on the threads.
                let (mut waiting, mut next) = (BTreeMap::new(), 0);
                for (number, test, run) in results {
                    progress.inc(1);
                    waiting.insert(number, (test, run.transpose()?));
                    while let Some((test, run)) = waiting.remove(&next) {
                        next += 1;
                        if let Some(run) = run {
                            self.count(test, &run);
                        }
                        closed[test].store(self.summary.tests[test].is_closed(), Ordering::Relaxed);
                    }
                    progress.set_message(format!(
                        "{} failed, ",
                        self.summary.total(|row| row.failures)
                    ));
                }
                Ok(())
            },
        )
    }

    fn count(&mut self, test: usize, run: &Run) {
        let Self {
            options,
            runner,
            summary,
            ..
        } = self;
        let row = &mut summary.tests[test];
        if runner.is_stopped() || row.is_closed() {
            return;
        }
        let pattern = runner.pattern_of(&row.name);
        row.add(run, || Example {
            seed: run.seed,
            stop: run.report.stop,
            fingerprint: run.report.fingerprint.unwrap_or(0),
            explanation: text::explanation(run, &runner.path_prefix),
            command: repeating_command(options, &summary.package, &pattern, run.seed),
        });
        let loops = run.report.busy_loops.iter();
        summary
            .busy_loops
            .extend(loops.map(|line| line.replace(&runner.path_prefix, "")));
        if options.fail_fast && row.failures + row.undecided > 0 {
            runner.stop.store(true, Ordering::SeqCst);
        }
    }
}

fn repeating_command(options: &Options, package: &str, pattern: &str, seed: u64) -> String {
    let selection = quoted(&[package, "--run", pattern].map(Into::into));
    let command = format!("raftarium go-test {selection} --seed {seed}");
    match options.timeout {
        TIMEOUT_SECONDS => command,
        seconds => format!("{command} --timeout {seconds}"),
    }
}
