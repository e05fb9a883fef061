//! Runs the user's program on each test file, and records the verdicts.
//!
//! A job is one run of one file with one seed. It runs in virtual time with `--lock-step`, and otherwise in real time.
//! An ordinary failure does not stop the other jobs. They are cancelled only if all would end in the same way, for
//! example because the program does not exist, or crashes as it starts.

use std::env;
use std::sync::atomic::{AtomicBool, Ordering};

use raftarium_course::processes::Simulator;
use raftarium_runs::test_file::TestFile;

use super::ending::{Finished, RunResult};
use super::jobs::{Attempt, Job};
use super::progress::ProgressLine;
use super::results::FileResults;
use super::shim::Shim;
use super::{jobs, real_time, virtual_time, workers};
use crate::CliError;
use crate::programs::judge::options::Options;

/// The factor for the judge's time limits, unless the user gives `--stretch`.
const DEFAULT_STRETCH: u64 = 1;

/// Performs all runs, and records each in the results of its file. If several cause an error, returns the last.
pub(super) fn judge_all(
    options: &Options,
    files: &mut [FileResults],
    stop: &AtomicBool,
) -> Result<(), CliError> {
    let jobs = jobs::list(files, options);
    let runner = Runner {
        options,
        clock: choose_clock(options)?,
        progress: ProgressLine::new(options, jobs.len()),
        stop,
    };

    let mut outcome = Ok(());
    let perform = |job: &Job| runner.perform(job);
    let record = |job: &Job, result: RunResult| {
        if let Err(error) = runner.record(job, result, &mut files[job.file_index]) {
            outcome = Err(error);
        }
    };
    let thread_count = jobs::thread_count(&jobs, options);
    workers::perform_all(&jobs, thread_count, stop, perform, record);

    runner.progress.clear();
    outcome
}

/// The kind of time in which the replicas run.
enum Clock {
    Real,
    /// The shim is the Python package that replaces a replica's clocks and sockets.
    Virtual(Shim),
}

fn choose_clock(options: &Options) -> Result<Clock, CliError> {
    if !options.lock_step {
        return Ok(Clock::Real);
    }
    let shim = Shim::unpack().map_err(|error| CliError::file(&env::temp_dir(), error))?;
    Ok(Clock::Virtual(shim))
}

/// The things that all runs share.
struct Runner<'a> {
    options: &'a Options,
    clock: Clock,
    progress: ProgressLine,
    /// True once the remaining runs are cancelled, here or by Ctrl-C.
    stop: &'a AtomicBool,
}

impl Runner<'_> {
    /// Performs one run. The simulator plays the network and the clients that the test file describes.
    fn perform(&self, job: &Job) -> RunResult {
        let program = &self.options.program;
        let wait_us = self.options.settings(DEFAULT_STRETCH).wait_us;
        let simulator = Simulator::new(TestFile::clone(&job.file), job.seed, wait_us);
        match &self.clock {
            Clock::Real => real_time::run(simulator, program, self.stop),
            Clock::Virtual(shim) => {
                virtual_time::run(simulator, program, shim, wait_us, self.stop, &self.progress)
            }
        }
    }

    /// Records how a run has ended, unless the runs have been cancelled.
    fn record(&self, job: &Job, result: RunResult, file: &mut FileResults) -> Result<(), CliError> {
        if self.stop.load(Ordering::Relaxed) {
            return Ok(());
        }
        match result {
            Ok(Some(finished)) => self.record_verdict(job, finished, file),
            // The run was interrupted.
            Ok(None) => Ok(()),
            Err(error) => {
                self.cancel_remaining_runs();
                Err(error.explain(self.options))
            }
        }
    }

    fn record_verdict(
        &self,
        job: &Job,
        finished: Finished,
        file: &mut FileResults,
    ) -> Result<(), CliError> {
        self.progress.count_run();
        let was_machine_busy = finished.doubt.is_some();
        if !was_machine_busy && let Some(failure) = &finished.verdict.run.failure {
            self.progress.show_failure(&file.graded.name);
            // A replica that fails as it starts would do so with every file.
            if failure.is_at_start {
                self.cancel_remaining_runs();
            }
        }
        match job.attempt {
            Attempt::First => file.record(finished, self.options)?,
            Attempt::Repetition => file.record_repetition(&finished.verdict.run),
        }
        Ok(())
    }

    fn cancel_remaining_runs(&self) {
        self.stop.store(true, Ordering::Relaxed);
    }
}
