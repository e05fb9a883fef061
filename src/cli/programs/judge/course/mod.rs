//! `raftarium judge --protocol course`: runs the user's program on the networks course's test files, and
//! prints the table of grades.
//!
//! A test file describes the clients' requests, the faults, and the bounds for each grade. A *run* plays one file with one
//! seed. The library's `raftarium_course::processes` judges each run by the course's own criteria.
//!
//! 1. `paths` finds the test files.
//! 2. `jobs` lists their runs, and `runs` performs them, in `real_time` or in `virtual_time`.
//! 3. `results` collects the verdicts of each file, and writes its report.
//! 4. `json` or `output` prints them. The text consists of the `table`, and the `causes` of the `bugs`.

mod bugs;
mod causes;
mod commands;
mod ending;
mod jobs;
mod json;
mod output;
mod paths;
mod progress;
mod real_time;
mod results;
mod runs;
mod shim;
mod switch;
mod table;
mod virtual_time;
mod workers;

use std::io::{self, ErrorKind, Write};
use std::path::PathBuf;
use std::sync::atomic::AtomicBool;

use raftarium_course::{SEEDS_MAX, Table};
use raftarium_runs::test_file::Choice;
use results::FileResults;

use super::options::Options;
use super::program::check_line_endings;
use crate::{CliError, Exit, course};

const LOCK_STEP_HINT: &str = "These runs take real time. If the replica has no threads, --lock-step makes them quick and repeatable.";

/// Judges the program on the test files. The results so far are printed even if an error ends the work.
///
/// Setting `stop` cancels the runs, as Ctrl-C does.
pub(super) fn run(
    options: &Options,
    stop: &AtomicBool,
    out: &mut impl Write,
) -> Result<Exit, CliError> {
    let mut files = read_all(&paths::find(&options.course.files)?, options)?;
    check_line_endings(&options.program)?;
    suggest_lock_step(options);
    let outcome = runs::judge_all(options, &mut files, stop);
    if outcome.is_ok() || files.iter().any(|file| file.finished_runs > 0) {
        print(&files, options, out)?;
    }
    outcome?;
    exit_status(&files)
}

/// Tells a person with a Python replica about `--lock-step`, which runs it in virtual time.
fn suggest_lock_step(options: &Options) {
    if options.lock_step || options.json {
        return;
    }
    if commands::seems_python(&options.program) {
        // The standard error may be a closed pipe.
        let _ = writeln!(io::stderr(), "{LOCK_STEP_HINT}");
    }
}

/// Reads the test files. A malformed file is no error yet, so that the others are still run.
fn read_all(paths: &[PathBuf], options: &Options) -> Result<Vec<FileResults>, CliError> {
    let mut table = empty_table(options)?;
    let mut files = Vec::new();
    for (place, path) in paths.iter().enumerate() {
        // The name is the file's stem, such as `crash-1`, or its path if two files have the same stem.
        let reserved_names = [];
        let name = course::name_of(place, paths, &reserved_names);
        course::add(&mut table, path, &name)?;
        // The table serves only to parse the file. Its new line has the file or its error, and no outcomes yet.
        let mut graded = table.lines()[place].clone();
        if options.lock_step
            && let Ok(file) = &mut graded.file
        {
            // Computing takes no virtual time, so the latency says little about the replica, and is not graded.
            file.tests.benchmarks.median_latency = None;
        }
        let report_path = paths::report(options.report.as_deref(), &graded.name, paths.len());
        files.push(FileResults::new(graded, path.clone(), report_path));
    }
    Ok(files)
}

/// Returns the table of `raftarium course`, which reads and grades test files. It has a line for each file and each
/// choice of settings for our own Raft. That Raft does not run here, so any one choice will do.
fn empty_table(options: &Options) -> Result<Table, CliError> {
    let seed_count = options.given_seeds().map(|seeds| seeds.end - seeds.start);
    Table::new(&[Choice::default()], seed_count).map_err(|_| {
        CliError::option(
            "--seeds",
            format!("a file can be run with at most {SEEDS_MAX} seeds"),
        )
    })
}

fn print(files: &[FileResults], options: &Options, out: &mut impl Write) -> Result<(), CliError> {
    let printed = if options.json {
        json::print(files, options, out)
    } else {
        output::text(files, options)
            .print(out)
            .map_err(CliError::from)
    };
    match printed {
        // The exit status is the verdict, even if the reader of a pipe did not wait for it.
        Err(CliError::Output(error)) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
        printed => printed,
    }
}

/// Returns the verdict on all files, or the error of the first malformed one.
fn exit_status(files: &[FileResults]) -> Result<Exit, CliError> {
    for file in files {
        if let Err(error) = &file.graded.file {
            return Err(CliError::file(&file.path, error.as_str()));
        }
    }
    Ok(if files.iter().all(FileResults::passed) {
        Exit::Clean
    } else if files.iter().all(|file| file.failures.is_empty()) {
        // Nothing failed, but a run was undecided or interrupted.
        Exit::Cut
    } else {
        Exit::Violated
    })
}

#[cfg(test)]
mod tests {
    use clap::{Args, Command, FromArgMatches};
    use raftarium_course::processes::{Input, Simulator};
    use raftarium_judge::failure::{Doubt, Load};

    use super::ending::Finished;
    use super::*;

    #[test]
    fn an_undecided_run_keeps_its_diagnosis_and_its_report() {
        let path = "src/runs/test_file/shipped/010-simple-reads.json";
        let matches = Options::augment_args(Command::new("judge"))
            .get_matches_from(["judge", path, "--", "mute"]);
        let options = Options::from_arg_matches(&matches).unwrap();
        let mut file = read_all(&[path.into()], &options).unwrap().remove(0);
        let mut simulator = Simulator::new(file.graded.file.clone().unwrap(), 1, 1);
        let hello = br#"{"src":"0000","dst":"FFFF","leader":"FFFF","type":"hello"}"#;
        for node in 0..simulator.replicas().len() {
            simulator.step(0, Input::Datagram(node, hello));
        }
        while !simulator.is_over() {
            simulator.step(simulator.wakes_at_us(), Input::Clock);
        }
        let folder = tempfile::tempdir().unwrap();
        let report = folder.path().join("report.html");
        file.report.path.clone_from(&report);
        let finished = Finished {
            verdict: simulator.verdict(),
            doubt: Some(Doubt::Crowded(Load::default())),
        };
        file.record(finished, &options).unwrap();
        assert_eq!(file.row().passed, "undecided");
        let mut printed = Vec::new();
        print(&[file], &options, &mut printed).unwrap();
        assert!(String::from_utf8_lossy(&printed).contains("The file has no verdict."));
        for text in [printed, std::fs::read(report).unwrap()] {
            assert!(String::from_utf8_lossy(&text).contains("No election started"));
        }
    }
}
