//! `raftarium judge --protocol course`: runs the user's program on the networks course's test files, and
//! prints the table of grades.
//!
//! The course has its own protocol and criteria, so the judge's engine is not used. `raftarium::course::processes`
//! judges each file, and gives a run of the same form as the engine's, for the same report.

mod paths;
mod sockets;

use std::collections::BTreeMap;
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};

use raftarium::course::{Choice, FileRuns, Row, SEEDS_MAX, Standing, Table, formats};
use raftarium::judge::course::{Simulator, Verdict};
use raftarium::judge::short;
use serde_json::json;

use super::failing::{self, Failing};
use super::options::Options;
use super::program::{quoted, unstartable};
use super::progress::Progress;
use super::report;
use super::summary::SCREEN_LINES;
use crate::cli::course::{add, name_of};
use crate::cli::terminal::Text;
use crate::cli::work::{fit_open_files, side_by_side};
use crate::cli::{CliError, Exit, write_json};

/// Once a file has this many notes, the notes of its later runs are dropped.
const NOTES_MAX: usize = 3;
/// The lines that are kept free for the table of one file.
const TABLE_LINES: usize = 8;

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
    notes: Vec<String>,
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
    let done = judge_all(options, &lines, &mut files, stop);
    if done.is_ok() || files.iter().any(|it| it.runs > 0) {
        match print(&files, options, out) {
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
    Ok(table.lines().to_vec())
}

fn judge_all(
    options: &Options,
    lines: &[FileRuns],
    files: &mut [Judged],
    stop: &AtomicBool,
) -> Result<(), CliError> {
    let wait_us = options.settings(1).wait_us;
    let readable = lines
        .iter()
        .enumerate()
        .filter_map(|(place, it)| Some((place, it.file.as_ref().ok()?)));
    let replicas_max = readable.clone().map(|(_, file)| file.replicas).max();
    let runs = readable.flat_map(|(place, file)| {
        let own = file.seed.unwrap_or(1);
        let seeds = options.given_seeds().unwrap_or(own..own + 1);
        seeds.map(move |seed| (place, Simulator::new(file.clone(), seed, wait_us)))
    });
    let runs = runs.take_while(|_| !stop.load(Ordering::Relaxed));
    let count = lines.iter().map(|it| it.runs).sum();
    let progress = Progress::new(options, "judging", count);
    let mut done = Ok(());
    let judge = |(place, simulator)| (place, sockets::run(simulator, &options.program, stop));
    // Run one cluster at a time by default, as the course does: latencies are graded, and many replicas
    // busy-wait.
    let wanted = options.threads.unwrap_or(1);
    let threads = fit_open_files(wanted, replicas_max.unwrap_or(0).into());
    side_by_side(threads, runs, judge, |verdicts| {
        for (place, verdict) in verdicts {
            match verdict {
                Ok(Some(verdict)) if !stop.load(Ordering::Relaxed) => {
                    progress.inc(1);
                    if let Some(failure) = verdict.run.failure.as_ref().filter(|_| count > 1) {
                        let name = short(&lines[place].name);
                        progress.set_message(format!("; {name} failed"));
                        // A failure at startup would recur with every file, so stop.
                        stop.fetch_or(failure.is_at_start, Ordering::Relaxed);
                    }
                    if let Err(error) = files[place].take(verdict, options) {
                        done = Err(error);
                    }
                }
                Ok(_) => {}
                Err(error) => {
                    stop.store(true, Ordering::Relaxed);
                    done = Err(unstartable(&options.program, &error));
                }
            }
        }
    });
    progress.finish_and_clear();
    done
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
            notes: Vec::new(),
            report: None,
        }
    }

    fn passed(&self) -> bool {
        self.line.file.is_ok()
            && self.failures.is_empty()
            && self.undecided.is_empty()
            && self.runs == self.line.runs
    }

    /// Records a run. Writes a report of the file's first failing run. With `--report`, also writes a report
    /// of its first run, which a later failure replaces.
    fn take(&mut self, verdict: Verdict, options: &Options) -> Result<(), CliError> {
        let mut run = verdict.run;
        let seed = run.seed.unwrap_or_default();
        let file = quoted(&[self.path.clone().into()]);
        let program = quoted(&options.program);
        let again = format!("raftarium judge --protocol course --seed {seed} {file} -- {program}");
        run.source = format!("{program}, {}", self.line.name);
        run.again = Some(again);
        let is_wanted = run.failure.is_some() || (options.report.is_some() && self.runs == 0);
        let is_reported = is_wanted && self.failures.is_empty();
        self.runs += 1;
        self.undecided
            .extend(run.why_undecided.clone().map(|why| (seed, why)));
        self.line.outcomes.extend(verdict.outcome);
        if self.notes.len() < NOTES_MAX {
            self.notes
                .extend(run.notes.iter().map(|note| format!("seed {seed}: {note}")));
        }
        self.failures.extend(Failing::of(&run));
        if is_reported {
            report::write(&run, &self.report_path)?;
            self.report = Some(self.report_path.clone());
        }
        Ok(())
    }

    /// Returns the table row as `raftarium course` prints it, except that the pass count also includes runs
    /// that failed before they could be graded.
    fn row(&self) -> Row {
        let mut row = self.line.row();
        row.remarks.extend_from_slice(&self.notes);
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

fn print(files: &[Judged], options: &Options, out: &mut impl Write) -> Result<(), CliError> {
    let rows: Vec<Row> = files.iter().map(Judged::row).collect();
    for (file, row) in files.iter().zip(&rows) {
        if !options.json {
            print_failures(file, out)?;
            continue;
        }
        let result = json!({
            "file": row.file,
            "malformed": file.line.file.as_ref().err(),
            "passed": file.passed(),
            "runs": file.runs,
            "undecided_because": file.undecided,
            "medians": file.line.medians(),
            "outcomes": file.line.outcomes,
            "unlucky": row.unlucky,
            "remarks": row.remarks,
            "failures": file.failures,
            "report": file.report.as_deref().map(Path::to_string_lossy),
        });
        write_json(&result, out)?;
    }
    if !options.json {
        table(&rows, Text::for_stdout()).print(out)?;
    }
    Ok(())
}

/// Adds the table to a text. The remarks under each row are wrapped, and the rows are not.
fn table(rows: &[Row], mut text: Text) -> Text {
    let table = formats::text(rows);
    let mut lines = table.lines();
    text.line(lines.next().unwrap_or_default());
    for row in rows {
        text.line(lines.next().unwrap_or_default());
        for remark in lines.by_ref().take(row.remarks.len()) {
            text.wrap(remark.len() - remark.trim_start().len() + 2, remark);
        }
    }
    text
}

fn print_failures(file: &Judged, out: &mut impl Write) -> Result<(), CliError> {
    let (name, mut text) = (short(&file.line.name), Text::for_stdout());
    failing::print_all(
        &file.failures,
        &format!("{name}, "),
        SCREEN_LINES - TABLE_LINES,
        &mut text,
    );
    if let Some((seed, why)) = file.undecided.first_key_value() {
        text.wrap(2, &format!("{name}, seed {seed} is undecided: {why}"));
    }
    if let Some(path) = &file.report {
        text.line(&format!(
            "the report of {name}: {}\n",
            short(&path.to_string_lossy())
        ));
    }
    Ok(text.print(out)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn remarks_under_the_table_are_wrapped() {
        let mut files = Table::new(&[Choice::default()], None).unwrap();
        let path = Path::new("src/course/shipped/010-simple-reads.json");
        assert!(add(&mut files, path, "reads").is_ok());
        let mut row = files.lines()[0].row();
        row.remarks = vec!["word ".repeat(60)];
        let text = table(&[row], Text::plain()).to_string();
        assert_eq!(text.matches("word").count(), 60);
        assert!(text.lines().skip(2).all(|line| line.len() <= 100), "{text}");
    }
}
