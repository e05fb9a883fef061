//! Performs each test file's runs, several at a time, and passes their verdicts on in a fixed order.
//!
//! A *job* is one run of one file with one seed. Two files with `--seeds 3` make six jobs, and twelve with `--twice`.
//! Worker threads perform the jobs, and the calling thread records their results.
//!
//! With `--lock-step`, `shim` performs a run in virtual time. Otherwise `sockets` performs it in real time.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use std::{env, io};

use raftarium::course::TestFile;
use raftarium::judge::course::lock_step::Pace;
use raftarium::judge::course::{Escape, Simulator, Verdict};
use raftarium::judge::failure::{Doubt, Failure};
use raftarium::judge::short;

use super::results::FileResults;
use super::shim::Shim;
use super::sockets;
use crate::cli::CliError;
use crate::cli::judge::options::Options;
use crate::cli::judge::program::{quoted, unstartable};
use crate::cli::judge::progress::Progress;
use crate::cli::work::{fit_open_files, side_by_side};

/// The seed of a test file that names none.
const DEFAULT_SEED: u64 = 1;
/// The factor for the judge's time limits, unless the user gives `--stretch`.
const DEFAULT_STRETCH: u64 = 1;
/// Load can't change a result in virtual time, so a run reserves no share of a processor.
const VIRTUAL_TIME_CPU_LOAD: f64 = 0.0;

/// A run that has ended.
pub(super) struct Finished {
    pub(super) verdict: Verdict,
    /// Present if a busy machine may have caused the run's failure. `results` then makes the run undecided.
    pub(super) doubt: Option<Doubt>,
}

/// The reason why a program can't be judged at all.
#[derive(Debug, thiserror::Error)]
pub(super) enum RunError {
    /// A process, or something that it needs, such as a socket, could not be set up.
    #[error(transparent)]
    Start(#[from] io::Error),
    /// A replica did something that the shim can't control, such as starting a thread.
    #[error("{0}")]
    Escape(Escape),
}

/// The end of a run. It is `Ok(None)` if the run was interrupted.
type RunResult = Result<Option<Finished>, RunError>;

/// One run of one test file.
struct Job {
    /// The index of the test file.
    file_index: usize,
    file: Arc<TestFile>,
    seed: u64,
    attempt: Attempt,
}

#[derive(Clone, Copy)]
enum Attempt {
    First,
    /// The second run of a seed, which `--twice` requests.
    Repetition,
}

/// The things that all runs share.
struct Session<'a> {
    options: &'a Options,
    /// The Python package that gives replicas virtual time. Runs in real time have none.
    shim: Option<Shim>,
    progress: Progress,
    /// The name of the first file that failed.
    first_failed: OnceLock<String>,
    /// True once no further run is wanted.
    stop: &'a AtomicBool,
}

/// Performs all runs, and records each in the results of its file.
pub(super) fn judge_all(
    options: &Options,
    files: &mut [FileResults],
    stop: &AtomicBool,
) -> Result<(), CliError> {
    let jobs = jobs(files, options);
    let shim = options.lock_step.then(Shim::unpack).transpose();
    let session = Session {
        options,
        shim: shim.map_err(|error| CliError::file(&env::temp_dir(), error))?,
        progress: Progress::new(options, "judging", jobs.len() as u64),
        first_failed: OnceLock::new(),
        stop,
    };
    // `side_by_side` takes the next number only when a thread is free, so no job starts after a stop. It calls
    // `perform` on the workers, and the last closure on this thread, with the results in the order in which they finish.
    let numbers = (0..jobs.len()).take_while(|_| !session.is_stopped());
    let perform = |number: usize| (number, session.perform(&jobs[number]));
    let judged = side_by_side(thread_count(&jobs, options), numbers, perform, |results| {
        session.record_all(results, &jobs, files)
    });
    session.progress.finish_and_clear();
    judged
}

/// Passes numbered results on in the order 0, 1, 2, …, so that the output does not depend on which thread is faster.
/// `FileResults` also relies on this order: a repetition must directly follow its seed's first run.
fn in_order<T>(results: impl IntoIterator<Item = (usize, T)>, mut take: impl FnMut(usize, T)) {
    let mut waiting = BTreeMap::new();
    let mut next = 0;
    for (number, result) in results {
        waiting.insert(number, result);
        while let Some(result) = waiting.remove(&next) {
            take(next, result);
            next += 1;
        }
    }
}

/// Returns the command of one replica: `PROGRAM port id other-id…`.
pub(super) fn command_of(
    program: &[OsString],
    port: u16,
    id: &str,
    ids: &[String],
) -> Vec<OsString> {
    let mut command = program.to_vec();
    command.extend([port.to_string().into(), id.into()]);
    command.extend(ids.iter().filter(|&other| other != id).map(OsString::from));
    command
}

impl Session<'_> {
    fn is_stopped(&self) -> bool {
        self.stop.load(Ordering::Relaxed)
    }

    /// Performs a run.
    fn perform(&self, job: &Job) -> RunResult {
        let program = &self.options.program;
        let wait_us = self.options.settings(DEFAULT_STRETCH).wait_us;
        let simulator = Simulator::new(TestFile::clone(&job.file), job.seed, wait_us);
        match &self.shim {
            Some(shim) => shim.run(simulator, program, wait_us, self.stop, &|pace| {
                self.show_progress(Some(pace));
            }),
            None => Ok(sockets::run(simulator, program, self.stop)?),
        }
    }

    /// Records each result, which comes with its job's number. Returns the last error, once all jobs have ended.
    fn record_all(
        &self,
        results: impl IntoIterator<Item = (usize, RunResult)>,
        jobs: &[Job],
        files: &mut [FileResults],
    ) -> Result<(), CliError> {
        let mut recorded = Ok(());
        in_order(results, |number, result| {
            let job = &jobs[number];
            if let Err(error) = self.record(job, result, &mut files[job.file_index]) {
                recorded = Err(error);
            }
        });
        recorded
    }

    /// Records the result of a run, and stops the work if every further run would end in the same way.
    fn record(&self, job: &Job, result: RunResult, file: &mut FileResults) -> Result<(), CliError> {
        if self.is_stopped() {
            return Ok(());
        }
        let finished = match result {
            Ok(Some(finished)) => finished,
            Ok(None) => return Ok(()),
            Err(error) => {
                self.stop.store(true, Ordering::Relaxed);
                return Err(explain(error, self.options));
            }
        };
        self.progress.inc(1);
        if let Some(failure) = &finished.verdict.run.failure
            && finished.doubt.is_none()
        {
            self.note_failure(failure, file);
        }
        match job.attempt {
            Attempt::First => file.record(finished, self.options)?,
            Attempt::Repetition => file.record_repetition(&finished.verdict.run),
        }
        Ok(())
    }

    /// Names the first failed file in the line of progress, and stops the work if it is hopeless.
    fn note_failure(&self, failure: &Failure, file: &FileResults) {
        self.first_failed.get_or_init(|| short(&file.graded.name));
        self.show_progress(None);
        // A replica that fails as it starts would do so with every file.
        if failure.is_at_start {
            self.stop.store(true, Ordering::Relaxed);
        }
    }

    /// Updates the words after the count of finished runs.
    fn show_progress(&self, pace: Option<Pace>) {
        let mut parts = Vec::new();
        if let Some(name) = self.first_failed.get() {
            parts.push(format!("; {name} failed"));
        }
        if let Some(pace) = pace {
            let seconds = Duration::from_micros(pace.now_us).as_secs();
            parts.push(format!("; at {seconds} s of virtual time"));
            // A replica that polls makes many short waits, and each costs real time.
            if pace.polls {
                parts.push("; longer timeouts would be faster".into());
            }
        }
        self.progress.set_message(parts.concat());
    }
}

/// Returns a job for each seed of each valid file, and two with `--twice`.
fn jobs(files: &[FileResults], options: &Options) -> Vec<Job> {
    let attempts: &[Attempt] = if options.twice {
        &[Attempt::First, Attempt::Repetition]
    } else {
        &[Attempt::First]
    };
    let mut jobs = Vec::new();
    for (file_index, results) in files.iter().enumerate() {
        let Ok(file) = &results.graded.file else {
            continue;
        };
        let file = Arc::new(file.clone());
        let own_seed = file.seed.unwrap_or(DEFAULT_SEED);
        for seed in options.given_seeds().unwrap_or(own_seed..own_seed + 1) {
            for &attempt in attempts {
                jobs.push(Job {
                    file_index,
                    file: Arc::clone(&file),
                    seed,
                    attempt,
                });
            }
        }
    }
    jobs
}

/// Returns the number of runs to perform at once, which the system's limit of open files may reduce.
fn thread_count(jobs: &[Job], options: &Options) -> usize {
    // In real time, run one cluster at a time by default, as the course does: latencies are graded, and many
    // replicas busy-wait.
    let wanted = if options.lock_step {
        options.threads(VIRTUAL_TIME_CPU_LOAD)
    } else {
        options.threads.unwrap_or(1)
    };
    let replicas_max = jobs.iter().map(|job| job.file.replicas).max();
    fit_open_files(wanted, replicas_max.unwrap_or(0).into())
}

/// Returns the error for the user, with the command for real time if that may work.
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
