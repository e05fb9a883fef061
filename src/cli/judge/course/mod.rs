//! `raftarium judge --protocol course`: runs the user's program on the networks course's test files, and
//! prints the table of grades.
//!
//! The course has its own protocol and criteria, so the judge's engine is not used. `raftarium::course::processes`
//! judges each file, and gives a run of the same form as the engine's, for the same report. `sockets` connects it to
//! the replicas in real time, and `shim` in virtual time.

mod output;
mod paths;
mod shim;
mod sockets;

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::{env, iter};

use raftarium::course::{Choice, FileRuns, Row, SEEDS_MAX, Standing, Table};
use raftarium::judge::compare::first_difference;
use raftarium::judge::course::{Escape, Simulator, Verdict};
use raftarium::judge::failure::Doubt;
use raftarium::judge::{Run, short};

use super::failing::Failing;
use super::options::Options;
use super::program::{quoted, unstartable};
use super::progress::Progress;
use super::report;
use super::summary::Twice;
use crate::cli::course::{add, name_of};
use crate::cli::work::{fit_open_files, side_by_side};
use crate::cli::{CliError, Exit};
use shim::Shim;

/// Once a file has this many notes, the notes of its later runs are dropped.
const NOTES_MAX: usize = 3;

const QUICK_WAY: &str = "These runs take real time. If the replica has no threads, --lock-step makes them quick and repeatable.";

const UNREPEATABLE: &str = "the seed did not repeat, so the replica depends on something outside virtual time. Judge it without --lock-step";

/// A run that has ended.
struct Finished {
    verdict: Verdict,
    /// The reason why the run's failure does not count.
    doubt: Option<Doubt>,
}

#[derive(Debug, thiserror::Error)]
enum RunError {
    #[error(transparent)]
    Start(#[from] io::Error),
    #[error("{0}")]
    Escape(Escape),
}

/// A test file and the results of its runs so far.
struct Judged {
    /// The file's table row, with the outcomes of the runs that were not cut short by a failure.
    line: FileRuns,
    path: PathBuf,
    /// The path to which this test file's report is written, if it gets one.
    report_path: PathBuf,
    runs: u64,
    /// The reason why each undecided seed is undecided.
    undecided: BTreeMap<u64, String>,
    failures: Vec<Failing>,
    /// The failures of undecided runs.
    doubted: Vec<Failing>,
    /// Each different note, with the first seed that had it.
    notes: Vec<(u64, String)>,
    /// With `--twice`, the first run until the second has ended.
    first_run: Option<Run>,
    twice: Option<Twice>,
    report: Option<PathBuf>,
}

/// Judges the program on the test files. The results so far are printed even if an error ends the work.
pub(super) fn run(
    options: &Options,
    stop: &AtomicBool,
    out: &mut impl Write,
) -> Result<Exit, CliError> {
    let paths = paths::find(&options.course.files)?;
    let lines = read_all(&paths, options)?;
    let new = |(line, path): (&FileRuns, &PathBuf)| {
        Judged::new(line, path, report_path(options, &line.name, paths.len()))
    };
    let mut files: Vec<Judged> = lines.iter().zip(&paths).map(new).collect();
    if !options.lock_step && !options.json && shim::seems_python(&options.program) {
        // The standard error may be a closed pipe.
        let _ = writeln!(io::stderr(), "{QUICK_WAY}");
    }
    let done = judge_all(options, &lines, &mut files, stop);
    if done.is_ok() || files.iter().any(|it| it.runs > 0) {
        match output::print(&files, options, out) {
            // The exit status is the verdict, even if the reader of a pipe did not wait for it.
            Err(CliError::Output(error)) if error.kind() == ErrorKind::BrokenPipe => {}
            printed => printed?,
        }
    }
    done?;
    for (path, line) in paths.iter().zip(lines) {
        line.file.map_err(|error| CliError::file(path, error))?;
    }
    Ok(if files.iter().all(Judged::passed) {
        Exit::Clean
    } else if files.iter().all(|it| it.failures.is_empty()) {
        Exit::Cut
    } else {
        Exit::Violated
    })
}

fn read_all(paths: &[PathBuf], options: &Options) -> Result<Vec<FileRuns>, CliError> {
    let seeds = options.given_seeds().map(|it| it.end - it.start);
    let mut table = Table::new(&[Choice::default()], seeds).map_err(|_| {
        CliError::option(
            "--seeds",
            format!("a file can be run with at most {SEEDS_MAX} seeds"),
        )
    })?;
    for (place, path) in paths.iter().enumerate() {
        add(&mut table, path, &name_of(place, paths, &[]))?;
    }
    let mut lines = table.lines().to_vec();
    if options.lock_step {
        // Computing takes no virtual time, so a latency says little about the replica.
        for file in lines.iter_mut().flat_map(|line| &mut line.file) {
            file.tests.benchmarks.median_latency = None;
        }
    }
    Ok(lines)
}

fn judge_all(
    options: &Options,
    lines: &[FileRuns],
    files: &mut [Judged],
    stop: &AtomicBool,
) -> Result<(), CliError> {
    let wait_us = options.settings(1).wait_us;
    let shim = options.lock_step.then(Shim::unpack).transpose();
    let shim = shim.map_err(|error| CliError::file(&env::temp_dir(), error))?;
    let repeats: u8 = if options.twice { 2 } else { 1 };
    let readable = lines
        .iter()
        .enumerate()
        .filter_map(|(place, it)| Some((place, it.file.as_ref().ok()?)));
    let replicas_max = readable.clone().map(|(_, file)| file.replicas).max();
    let runs = readable.flat_map(|(place, file)| {
        let own = file.seed.unwrap_or(1);
        let seeds = options.given_seeds().unwrap_or(own..own + 1);
        let seeds = seeds.flat_map(move |seed| iter::repeat_n(seed, repeats.into()));
        seeds.map(move |seed| (place, Simulator::new(file.clone(), seed, wait_us)))
    });
    let runs = runs.take_while(|_| !stop.load(Ordering::Relaxed));
    let count = lines
        .iter()
        .map(|line| line.runs * u64::from(repeats))
        .sum();
    let progress = Progress::new(options, "judging", count);
    let mut done = Ok(());
    let judge = |(number, (place, simulator))| {
        let result = match &shim {
            Some(shim) => shim.run(simulator, &options.program, wait_us, stop),
            None => sockets::run(simulator, &options.program, stop).map_err(RunError::from),
        };
        (number, place, result)
    };
    let mut take = |place: usize, result: Result<Option<Finished>, RunError>| match result {
        _ if stop.load(Ordering::Relaxed) => {}
        Ok(Some(finished)) => {
            progress.inc(1);
            if let Some(failure) = &finished.verdict.run.failure
                && finished.doubt.is_none()
                && count > 1
            {
                progress.set_message(format!("; {} failed", short(&lines[place].name)));
                // A failure at startup would recur with every file, so stop.
                stop.fetch_or(failure.is_at_start, Ordering::Relaxed);
            }
            if let Err(error) = files[place].take(finished, options) {
                done = Err(error);
            }
        }
        Ok(None) => {}
        Err(error) => {
            stop.store(true, Ordering::Relaxed);
            done = Err(explain(error, options));
        }
    };
    // In real time, run one cluster at a time by default, as the course does: latencies are graded, and many
    // replicas busy-wait.
    let wanted = if options.lock_step {
        options.threads(0.0)
    } else {
        options.threads.unwrap_or(1)
    };
    let threads = fit_open_files(wanted, replicas_max.unwrap_or(0).into());
    side_by_side(threads, runs.enumerate(), judge, |results| {
        // Take the runs in order, so that the output does not depend on which thread is faster.
        let (mut waiting, mut next) = (BTreeMap::new(), 0_usize);
        for (number, place, result) in results {
            waiting.insert(number, (place, result));
            while let Some((place, result)) = waiting.remove(&next) {
                next += 1;
                take(place, result);
            }
        }
    });
    progress.finish_and_clear();
    done
}

/// Returns the command of one replica: `PROGRAM port id other-id…`.
fn command_of(program: &[OsString], port: u16, id: &str, ids: &[String]) -> Vec<OsString> {
    let mut command = program.to_vec();
    command.extend([port.to_string().into(), id.into()]);
    command.extend(ids.iter().filter(|&other| other != id).map(OsString::from));
    command
}

fn explain(error: RunError, options: &Options) -> CliError {
    match error {
        RunError::Start(error) => unstartable(&options.program, &error),
        RunError::Escape(escape) if escape.allows_real_time() => {
            let files: Vec<OsString> = options.course.files.iter().map(OsString::from).collect();
            let command = format!(
                "raftarium judge --protocol course {} {}",
                quoted(&files),
                options.subject()
            );
            CliError::option(
                "--lock-step",
                format!("{escape}\nTo judge it in real time: {command}"),
            )
        }
        RunError::Escape(_) => CliError::option("--protocol course", error),
    }
}

impl Judged {
    fn new(line: &FileRuns, path: &Path, report_path: PathBuf) -> Self {
        Self {
            path: path.into(),
            report_path,
            line: line.clone(),
            runs: 0,
            undecided: BTreeMap::new(),
            failures: Vec::new(),
            doubted: Vec::new(),
            notes: Vec::new(),
            first_run: None,
            twice: None,
            report: None,
        }
    }

    fn passed(&self) -> bool {
        self.line.file.is_ok()
            && self.failures.is_empty()
            && self.undecided.is_empty()
            && self.runs == self.line.runs
    }

    /// Records a run. Writes a report of the file's first failing run, or else of its first undecided run, or else,
    /// with `--report`, of its first run.
    fn take(&mut self, finished: Finished, options: &Options) -> Result<(), CliError> {
        let Verdict {
            mut run, outcome, ..
        } = finished.verdict;
        if let Some(first) = self.first_run.take() {
            let first_difference = first_difference(&first, &run);
            if first_difference.is_some() && self.failures.is_empty() {
                let seed = run.seed.unwrap_or_default();
                self.undecided
                    .entry(seed)
                    .or_insert_with(|| UNREPEATABLE.into());
            }
            self.twice = Some(Twice { first_difference });
            return Ok(());
        }
        let seed = run.seed.unwrap_or_default();
        let file = quoted(&[self.path.clone().into()]);
        let program = quoted(&options.program);
        let clock = if options.lock_step {
            " --lock-step"
        } else {
            ""
        };
        let again =
            format!("raftarium judge --protocol course{clock} --seed {seed} {file} -- {program}");
        run.source = format!("{program}, {}", self.line.name);
        run.again = Some(again);
        if self.notes.len() < NOTES_MAX {
            for note in &run.notes {
                if self.notes.iter().all(|(_, known)| known != note) {
                    self.notes.push((seed, note.clone()));
                }
            }
        }
        if let Some(doubt) = finished.doubt {
            self.doubted.extend(Failing::of(&run));
            excuse(&mut run, doubt);
        } else {
            self.line.outcomes.extend(outcome);
        }
        let is_wanted = run.failure.is_some()
            || (run.undecided && self.undecided.is_empty())
            || (options.report.is_some() && self.runs == 0);
        let is_reported = is_wanted && self.failures.is_empty();
        self.runs += 1;
        self.undecided
            .extend(run.why_undecided.clone().map(|why| (seed, why)));
        self.failures.extend(Failing::of(&run));
        self.first_run = options.twice.then(|| run.clone());
        if is_reported {
            report::write(&run, &self.report_path, options.force)?;
            self.report = Some(self.report_path.clone());
        }
        Ok(())
    }

    /// Returns the table row as `raftarium course` prints it, except that the pass count also includes runs
    /// that failed before they could be graded.
    fn row(&self) -> Row {
        let mut row = self.line.row();
        let notes = self.notes.iter();
        row.remarks
            .extend(notes.map(|(seed, note)| format!("seed {seed}: {note}")));
        row.remarks.extend(self.twice.as_ref().map(Twice::sentence));
        if !self.undecided.is_empty() {
            row.passed = "undecided".into();
        }
        if !self.failures.is_empty() {
            row.standing = Standing::Failed;
            row.passed = match self.line.runs {
                1 => "NO".into(),
                _ => format!(
                    "{} of {}",
                    self.runs - (self.failures.len() + self.undecided.len()) as u64,
                    self.runs
                ),
            };
        }
        row
    }
}

/// Makes a failed run undecided. Its diagnosis becomes the notes that the report shows next to the verdict.
fn excuse(run: &mut Run, doubt: Doubt) {
    if let Some(failure) = &run.failure {
        let diagnosis: Vec<String> = failure.hints().into_iter().chain(failure.check()).collect();
        run.caveat_count = Some(diagnosis.len());
        run.notes.splice(..0, diagnosis);
    }
    run.leave_undecided(doubt);
}

/// Returns the path of a test file's report. With several test files, the test's name is appended to the file
/// stem.
fn report_path(options: &Options, name: &str, files: usize) -> PathBuf {
    let path = options
        .report
        .as_deref()
        .unwrap_or(Path::new(report::USUAL_NAME));
    if files == 1 {
        return path.to_owned();
    }
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let name = name.replace(['/', '\\', ':'], "_");
    path.with_file_name(format!("{stem}-{name}.html"))
}

#[cfg(test)]
mod tests {
    use clap::{Args, Command, FromArgMatches};
    use raftarium::judge::course::Input;
    use raftarium::judge::failure::Load;

    use super::*;

    #[test]
    fn an_undecided_run_keeps_its_diagnosis_and_its_report() {
        let path = "src/course/shipped/010-simple-reads.json";
        let matches = Options::augment_args(Command::new("judge"))
            .get_matches_from(["judge", path, "--", "mute"]);
        let options = Options::from_arg_matches(&matches).unwrap();
        let line = &read_all(&[path.into()], &options).unwrap()[0];
        let mut simulator = Simulator::new(line.file.clone().unwrap(), 1, 1);
        let hello = br#"{"src":"0000","dst":"FFFF","leader":"FFFF","type":"hello"}"#;
        for node in 0..simulator.replicas().len() {
            simulator.step(0, Input::Datagram(node, hello));
        }
        while !simulator.is_over() {
            simulator.step(simulator.wakes_at_us(), Input::Clock);
        }
        let folder = tempfile::tempdir().unwrap();
        let report = folder.path().join("report.html");
        let mut file = Judged::new(line, Path::new(path), report.clone());
        let finished = Finished {
            verdict: simulator.verdict(),
            doubt: Some(Doubt::Crowded(Load::default())),
        };
        file.take(finished, &options).unwrap();
        assert_eq!(file.row().passed, "undecided");
        let mut printed = Vec::new();
        output::print(&[file], &options, &mut printed).unwrap();
        for text in [printed, std::fs::read(report).unwrap()] {
            assert!(String::from_utf8_lossy(&text).contains("No election started"));
        }
    }
}
