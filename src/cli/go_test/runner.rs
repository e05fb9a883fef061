//! Runs one test with one seed, in a process of its own, and decides the outcome.

use std::collections::VecDeque;
use std::error::Error;
use std::io::{self, Write};
use std::path::PathBuf;
use std::process::ExitStatus;
use std::sync::atomic::{AtomicBool, Ordering};

use serde::Serialize;

use super::contents::Contents;
use crate::cli::virtual_time::{Program, Report, Stop, temporary_folder};

/// The size of the excerpt from a run's output.
const EXCERPT_LINES_MAX: usize = 6;
const EXCERPT_LINE_BYTES_MAX: usize = 300;
/// The number of lines of a panic that are searched for the program's own files.
const PANIC_LINES_MAX: usize = 60;

/// The built tests of a package.
pub(super) struct Runner<'a> {
    pub(super) program: Program,
    /// The canonical path of the package.
    pub(super) folder: PathBuf,
    pub(super) contents: Contents,
    /// The start of the paths that is left out of messages.
    pub(super) path_prefix: String,
    /// The value of `--run`.
    pub(super) pattern: &'a str,
    pub(super) timeout_seconds: u64,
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
}

pub(super) struct Run {
    pub(super) seed: u64,
    pub(super) report: Report,
    pub(super) status: ExitStatus,
    /// The panic, or else the last lines before the test failed or ended.
    pub(super) excerpt: Vec<String>,
    /// The run's working folder, if its output was shown and it wrote files.
    pub(super) kept: Option<PathBuf>,
}

impl Runner<'_> {
    /// Returns the names of the tests that match the pattern.
    pub(super) fn list(&self) -> Result<Vec<String>, Box<dyn Error>> {
        let (tests, _) = split(self.pattern);
        let argument = format!("-test.list={}", if tests.is_empty() { "." } else { tests });
        let mut printed = Vec::new();
        let run = self.execute(&argument, 1, &mut printed, false)?;
        if !run.status.success() {
            let lines = super::text::explanation(&run, &self.path_prefix);
            return Err(format!("the tests can't be listed:\n    {}", lines.join("\n    ")).into());
        }
        let is_test = |line: &&str| {
            ["Test", "Example", "Fuzz"]
                .iter()
                .any(|kind| line.starts_with(kind))
                && line
                    .chars()
                    .all(|next| next.is_alphanumeric() || next == '_')
        };
        let names: Vec<_> = String::from_utf8_lossy(&printed)
            .lines()
            .filter(is_test)
            .map(String::from)
            .collect();
        if names.is_empty() {
            return Err(
                format!("no test matches `{tests}`; `go test -list .` lists the tests").into(),
            );
        }
        Ok(names)
    }

    /// Returns the pattern that selects exactly this test, and the subtests that the user has selected.
    pub(super) fn pattern_of(&self, test: &str) -> String {
        let (_, subtests) = split(self.pattern);
        format!("^{test}${subtests}")
    }

    /// Runs a test. With `shown`, it copies the output there and keeps the files that the test writes.
    pub(super) fn run(
        &self,
        test: &str,
        seed: u64,
        shown: Option<&mut dyn Write>,
    ) -> io::Result<Run> {
        let argument = format!("-test.run={}", self.pattern_of(test));
        match shown {
            Some(out) => self.execute(&argument, seed, out, true),
            None => self.execute(&argument, seed, &mut io::sink(), false),
        }
    }

    pub(super) fn is_stopped(&self) -> bool {
        self.stop.load(Ordering::SeqCst)
    }

    fn execute(
        &self,
        argument: &str,
        seed: u64,
        out: &mut dyn Write,
        keeps_files: bool,
    ) -> io::Result<Run> {
        let mut folder = temporary_folder()?;
        // Some tests look for a name such as `src` in the path of their folder.
        let working = folder
            .path()
            .join(self.folder.strip_prefix("/").map_err(io::Error::other)?);
        self.contents.write(&working)?;
        let mut command = self.program.command(seed, self.timeout_seconds);
        command.args([argument, "-test.v", "-test.paniconexit0"]);
        command
            .current_dir(&working)
            .env("PWD", &working)
            .env("TMPDIR", &working);
        let mut excerpt = Excerpt::default();
        let (report, status) = Report::of(
            command,
            || self.is_stopped(),
            |line, report| {
                excerpt.add(line, report);
                out.write_all(line)
            },
        )?;
        let mut excerpt = excerpt.lines(&self.path_prefix);
        // The temporary folder has another name in each run.
        for line in &mut excerpt {
            *line = line
                .replace(&*working.to_string_lossy(), "$TMPDIR")
                .replace(&self.path_prefix, "");
        }
        let is_kept = keeps_files && self.contents.was_changed(&working);
        folder.disable_cleanup(is_kept);
        Ok(Run {
            seed,
            report,
            status,
            excerpt,
            kept: is_kept.then_some(working),
        })
    }
}

impl Run {
    pub(super) fn outcome(&self) -> Outcome {
        let report = &self.report;
        // A loop that was slowed down may be a long computation, which would have ended soon in real time.
        let failed = if report.busy_loops.is_empty() {
            Outcome::Failed
        } else {
            Outcome::Undecided
        };
        match report.stop {
            _ if report.has_read_processor_time => Outcome::NotJudged(Obstacle::ProcessorTime),
            _ if report.has_failed_test => failed,
            Some(Stop::Outside) => Outcome::NotJudged(Obstacle::Outside),
            Some(Stop::Benchmark) => Outcome::NotJudged(Obstacle::Speed),
            Some(Stop::Deadlock | Stop::Timeout) => failed,
            Some(Stop::Stuck | Stop::Processor | Stop::Memory) => Outcome::Undecided,
            None if report.fingerprint.is_none() => Outcome::Undecided,
            None if !self.status.success() => failed,
            None if report.has_skipped_test => Outcome::NotJudged(Obstacle::Skipped),
            None => Outcome::Passed,
        }
    }
}

/// The lines of output that probably explain a failure.
#[derive(Default)]
struct Excerpt {
    last: VecDeque<Vec<u8>>,
    /// The lines after the runtime has reported the end. Only a panic or a fatal error prints any.
    panic: Vec<Vec<u8>>,
}

impl Excerpt {
    fn add(&mut self, line: &[u8], report: &Report) {
        let line = &line[..line.len().min(EXCERPT_LINE_BYTES_MAX)];
        if report.fingerprint.is_some() {
            if self.panic.len() < PANIC_LINES_MAX {
                self.panic.push(line.into());
            }
        } else if !report.has_failed_test
            && !line.starts_with(b"=== ")
            && !line.trim_ascii().is_empty()
        {
            if self.last.len() == EXCERPT_LINES_MAX {
                self.last.pop_front();
            }
            self.last.push_back(line.into());
        }
    }

    fn lines(&self, path_prefix: &str) -> Vec<String> {
        let text = |line: &Vec<u8>| String::from_utf8_lossy(line).trim().to_owned();
        let Some(first) = self.panic.first().map(text) else {
            return self.last.iter().map(text).collect();
        };
        // Go prints the message of a fatal error before the end is reported, and that of a panic afterwards.
        let message = if first.is_empty() {
            self.last.back().map(text)
        } else {
            Some(first)
        };
        let frames = self.panic.iter().map(text).filter_map(|line| {
            let place = line.strip_prefix(path_prefix)?.split(" +0x").next()?;
            Some(format!("  at {place}"))
        });
        message
            .into_iter()
            .chain(frames)
            .take(EXCERPT_LINES_MAX)
            .collect()
    }
}

/// Splits a pattern before its first slash, which begins the pattern for subtests.
fn split(pattern: &str) -> (&str, &str) {
    pattern.split_at(pattern.find('/').unwrap_or(pattern.len()))
}
