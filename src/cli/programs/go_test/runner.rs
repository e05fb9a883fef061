//! Runs one test with one seed, in a process of its own, and decides the outcome.

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::path::PathBuf;
use std::process::ExitStatus;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use serde::Serialize;

use super::contents::Contents;
use super::daemons::sharing;
use super::excerpt::Excerpt;
use super::paths::Paths;
use super::races::{self, Race};
use super::selection::Selected;
use crate::programs::virtual_time::{
    Distortion, Event, Machine, Program, Report, Stop, temporary_folder,
};

/// The flags of every run. Go would allow one parallel subtest for each real thread, but there are four virtual cores.
const FLAGS: [&str; 3] = ["-test.v", "-test.paniconexit0", "-test.parallel=4"];

/// The slowdown of a campaign's second pass. A much slower machine would miss the lab's deadlines.
pub(super) const SLOWDOWN: u64 = 10;

/// The built tests of a package, and the limits of their runs.
pub(super) struct Runner<'a> {
    pub(super) program: Program,
    /// The canonical path of the package.
    pub(super) folder: PathBuf,
    pub(super) contents: Contents,
    pub(super) paths: Paths,
    pub(super) detects_races: bool,
    pub(super) machine: Machine,
    pub(super) real_limit: Duration,
    /// The package variables that would begin with another value in each server's process.
    pub(super) random_variables: BTreeSet<String>,
    pub(super) stop: &'a AtomicBool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Outcome {
    Passed,
    Failed,
    /// The run reached a limit that real time does not have, or virtual time may have caused its failure.
    Undecided,
    NotJudged(Obstacle),
}

/// The reason why a test has no verdict.
#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Obstacle {
    Speed,
    ProcessorTime,
    Outside,
    Skipped,
    Unmatched,
}

pub(super) struct Run {
    pub(super) seed: u64,
    pub(super) slowdown: u64,
    pub(super) report: Report,
    pub(super) status: ExitStatus,
    pub(super) races: Vec<Race>,
    /// The panic, or else the last lines before the test failed or ended.
    pub(super) excerpt: Vec<String>,
    /// The run's working folder, if its output was shown and it wrote files.
    pub(super) kept: Option<PathBuf>,
}

/// The destination of a run's output.
enum Output<'a> {
    Dropped,
    Shown(&'a mut dyn Write),
    Overheard(Listener<'a>),
}

type Listener<'a> = &'a mut dyn FnMut(&[u8], &Report);

impl Runner<'_> {
    /// Lists the tests that match a regular expression. Their names are in the run's report.
    pub(super) fn list(&self, expression: &str) -> io::Result<Run> {
        let flag = format!("-test.list={expression}");
        self.execute(&flag, 1, Output::Dropped, || false)
    }

    /// Initialises the program with a few seeds, and compares its package variables.
    pub(super) fn find_random_variables(&mut self) -> io::Result<()> {
        let start = |seed| {
            self.execute("-test.list=^$", seed, Output::Dropped, || false)
                .map(|run| run.report.variables)
        };
        let (first, mut random) = (start(1)?, BTreeSet::new());
        for seed in 2..=4 {
            random.extend(start(seed)?.differing_from(&first));
        }
        self.random_variables = random;
        Ok(())
    }

    /// Runs a test, and kills it once its result `is_needless`.
    pub(super) fn run_unless(
        &self,
        test: &Selected,
        seed: u64,
        is_needless: impl Fn() -> bool + Sync,
    ) -> io::Result<Run> {
        self.execute(
            &format!("-test.run={}", test.pattern),
            seed,
            Output::Dropped,
            is_needless,
        )
    }

    /// Runs a test, copies its output to `out`, and keeps the files that it writes.
    pub(super) fn show(&self, test: &Selected, seed: u64, out: &mut dyn Write) -> io::Result<Run> {
        self.execute(
            &format!("-test.run={}", test.pattern),
            seed,
            Output::Shown(out),
            || false,
        )
    }

    /// Runs a test, and gives each line of its output to `listen`, with the report so far.
    pub(super) fn overhear(&self, test: &Selected, seed: u64, listen: Listener) -> io::Result<Run> {
        self.execute(
            &format!("-test.run={}", test.pattern),
            seed,
            Output::Overheard(listen),
            || false,
        )
    }

    pub(super) fn is_stopped(&self) -> bool {
        self.stop.load(Ordering::SeqCst)
    }

    fn execute(
        &self,
        argument: &str,
        seed: u64,
        mut destination: Output,
        is_needless: impl Fn() -> bool + Sync,
    ) -> io::Result<Run> {
        let keeps_files = matches!(destination, Output::Shown(_));
        let mut folder = temporary_folder()?;
        // Some tests look for a name such as `src` in the path of their folder.
        let working = folder
            .path()
            .join(self.folder.strip_prefix("/").map_err(io::Error::other)?);
        self.contents.write(&working)?;
        let mut command = self.program.command(seed, self.machine);
        command
            .arg(argument)
            .args(FLAGS)
            .current_dir(&working)
            .env("PWD", &working)
            .env("TMPDIR", &working);
        let (mut excerpt, mut reader) = (Excerpt::default(), races::Reader::default());
        let output = |line: &[u8], report: &Report| {
            let resolved = self.paths.resolved(line);
            let line = resolved.as_ref().map_or(line, String::as_bytes);
            if !(self.detects_races && reader.take(line, &self.paths)) {
                excerpt.add(line, report);
            }
            match &mut destination {
                Output::Dropped => {}
                Output::Shown(out) => out.write_all(line)?,
                Output::Overheard(listen) => listen(line, report),
            }
            Ok(())
        };
        let is_cancelled = || self.is_stopped() || is_needless();
        let (mut report, status) = Report::of(command, self.real_limit, is_cancelled, output)?;
        let is_missing = |path: &&String| self.contents.lacks(path, &self.folder, &working);
        if let Some(path) = report.files.iter().find(is_missing) {
            report.distortion = Some(Distortion::MissingFile(path.clone()));
        } else if self.machine.slowdown > 1
            && report.work_us > 0
            && report.distortion != Some(Distortion::SharedVariable)
        {
            report.distortion = Some(Distortion::SlowMachine);
        }
        let races = sharing::settle(&mut report, &self.random_variables, reader);
        let is_kept = keeps_files && self.contents.was_changed(&working);
        folder.disable_cleanup(is_kept);
        Ok(Run {
            seed,
            slowdown: self.machine.slowdown,
            report,
            status,
            races,
            excerpt: excerpt.lines(&self.paths, &working.to_string_lossy()),
            kept: is_kept.then_some(working),
        })
    }
}

impl Run {
    pub(super) fn outcome(&self) -> Outcome {
        let report = &self.report;
        if !self.races.is_empty() {
            return Outcome::Failed;
        }
        if self.has_failed() {
            return self
                .excuse()
                .map_or(Outcome::Failed, |_| Outcome::Undecided);
        }
        match report.stop {
            Some(Stop::Outside) => Outcome::NotJudged(Obstacle::Outside),
            Some(Stop::Benchmark) => Outcome::NotJudged(Obstacle::Speed),
            _ if !self.status.success() => Outcome::Undecided,
            _ if report.has(Event::Unmatched) => Outcome::NotJudged(Obstacle::Unmatched),
            _ if report.has(Event::Skipped) => Outcome::NotJudged(Obstacle::Skipped),
            _ if report.has(Event::Measured) => Outcome::NotJudged(Obstacle::ProcessorTime),
            _ => Outcome::Passed,
        }
    }

    /// Returns the reason why the run's failure might not occur with `go test`.
    pub(super) fn excuse(&self) -> Option<&Distortion> {
        let report = &self.report;
        // A failed check may be a missed deadline, but a slowed loop justifies no crash or deadlock. The slower
        // machine is our own choice, and a test may panic when it misses a deadline there.
        let is_broken = report.has(Event::Panicked) || report.stop == Some(Stop::Deadlock);
        let distortion = report.distortion.as_ref().filter(|_| self.has_failed())?;
        (!is_broken
            || matches!(
                distortion,
                Distortion::MissingFile(_) | Distortion::SharedVariable | Distortion::SlowMachine
            ))
        .then_some(distortion)
    }

    /// True if the test has run to its end, and would have passed without its data races.
    pub(super) fn has_only_races(&self) -> bool {
        let report = &self.report;
        !self.races.is_empty()
            && report.has(Event::Raced)
            && report.stop.is_none()
            && !report.has(Event::Failed)
            && !report.has(Event::Panicked)
    }

    fn has_failed(&self) -> bool {
        let has_ended_badly = match self.report.stop {
            Some(stop) => matches!(stop, Stop::Deadlock | Stop::Timeout),
            // Without a code, another process has killed this one.
            None => self.status.code().is_some_and(|code| code != 0),
        };
        has_ended_badly || self.report.has(Event::Failed) || self.report.has(Event::Panicked)
    }
}
