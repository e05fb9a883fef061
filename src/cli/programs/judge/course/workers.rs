//! Performs jobs on several threads, and hands their results back in the order of the jobs.
//!
//! If job 1 finishes before job 0, its result waits until that of job 0 has been handed back. So the program's output
//! does not depend on which thread is faster.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};

use super::ending::RunResult;
use super::jobs::Job;
use crate::work::side_by_side;

/// Calls `perform` for each job on a worker thread, and then `record` with its result on the calling thread.
///
/// Once `stop` is set, no further job starts.
pub(super) fn perform_all(
    jobs: &[Job],
    thread_count: usize,
    stop: &AtomicBool,
    perform: impl Fn(&Job) -> RunResult + Sync,
    mut record: impl FnMut(&Job, RunResult),
) {
    // A thread takes the next number only when it is free, so `stop` is checked just before each job.
    let numbers = (0..jobs.len()).take_while(|_| !stop.load(Ordering::Relaxed));
    let perform_numbered = |number: usize| (number, perform(&jobs[number]));

    side_by_side(thread_count, numbers, perform_numbered, |finished| {
        let mut waiting = BTreeMap::new();
        let mut next = 0;
        for (number, result) in finished {
            waiting.insert(number, result);
            while let Some(result) = waiting.remove(&next) {
                record(&jobs[next], result);
                next += 1;
            }
        }
    });
}
