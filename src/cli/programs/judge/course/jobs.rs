//! Lists the runs that the command line asks for, and decides how many to perform at once.
//!
//! A job is one run of one test file with one seed. With two seeds and `--twice`, each file has four jobs:
//!
//! 1. the first seed;
//! 2. the first seed again, to see whether its run repeats exactly;
//! 3. the second seed;
//! 4. the second seed again.

use std::sync::Arc;

use raftarium_runs::test_file::TestFile;

use super::results::FileResults;
use crate::programs::judge::options::Options;
use crate::work::fit_open_files;

/// The seed of a test file that names none.
const DEFAULT_SEED: u64 = 1;

/// Load can't change a result in virtual time, so a run reserves no share of a processor.
const VIRTUAL_TIME_CPU_LOAD: f64 = 0.0;

/// One run of one test file.
pub(super) struct Job {
    /// The position of the test file among all files.
    pub(super) file_index: usize,
    pub(super) file: Arc<TestFile>,
    pub(super) seed: u64,
    pub(super) attempt: Attempt,
}

#[derive(Clone, Copy)]
pub(super) enum Attempt {
    First,
    /// The second run of a seed, which `--twice` requests.
    Repetition,
}

/// Returns the jobs, file by file. A malformed file has none.
pub(super) fn list(files: &[FileResults], options: &Options) -> Vec<Job> {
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
pub(super) fn thread_count(jobs: &[Job], options: &Options) -> usize {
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
