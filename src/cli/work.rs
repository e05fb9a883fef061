//! Helpers for long work: parallel jobs, their open files, and a progress bar.

use std::sync::mpsc::{self, Receiver};
use std::sync::{Mutex, MutexGuard};
use std::thread;

use indicatif::{ProgressBar, ProgressStyle};

/// Runs the jobs on `threads` threads. `take` receives the results on the caller's thread as they finish.
///
/// A job is taken from `jobs` only when a thread is free, so the iterator can end the work early. Jobs that
/// have started still finish, so the finished jobs are the first ones rather than the quickest ones.
pub(super) fn side_by_side<Job, Done: Send, T>(
    threads: usize,
    jobs: impl Iterator<Item = Job> + Send,
    work: impl Fn(Job) -> Done + Sync,
    take: impl FnOnce(Receiver<Done>) -> T,
) -> T {
    let (jobs, work) = (Mutex::new(jobs), &work);
    let next = || jobs.lock().ok()?.next();
    thread::scope(|scope| {
        // A result may hold a whole run, so the channel buffers only a few results.
        let (sender, results) = mpsc::sync_channel(threads - 1);
        for sender in vec![sender; threads] {
            scope.spawn(move || while next().is_some_and(|job| sender.send(work(job)).is_ok()) {});
        }
        take(results)
    })
}

/// Raises the limit of open files, and returns how many of the `wanted` jobs can run at once, if each job has
/// this many processes. The result is at least 1.
pub(super) fn fit_open_files(wanted: usize, processes: usize) -> usize {
    /// The standard streams, inherited files and a report.
    const RESERVED: usize = 16;
    // A process has four ends of pipes, and perhaps a socket and its predecessor's input. Starting or measuring a
    // process briefly takes a few more files.
    let per_job = 6 * processes + 8;
    let limit = raise_open_files().unwrap_or(usize::MAX);
    wanted.min(limit.saturating_sub(RESERVED) / per_job).max(1)
}

/// Returns a lock to hold from making a process's pipes until the process has started. macOS needs two steps to
/// make a pipe that is not inherited, so another thread's process could get the pipe, and keep it open.
pub(super) fn lock_starts() -> Option<MutexGuard<'static, ()>> {
    static STARTS: Mutex<()> = Mutex::new(());
    cfg!(target_os = "macos").then(|| STARTS.lock().ok())?
}

/// Returns a progress bar on the standard error, if that is a terminal. The bar is cleared when it is
/// dropped.
pub(super) fn bar(template: &str, length: u64) -> ProgressBar {
    let style = ProgressStyle::with_template(template).expect("the template is good");
    ProgressBar::new(length).with_style(style)
}

/// Raises the limit of open files, which is only 256 on macOS. Returns the new limit, if there is one.
#[cfg(unix)]
fn raise_open_files() -> Option<usize> {
    use rustix::process::{Resource, getrlimit, setrlimit};

    /// macOS may refuse more than this, even if it reports no hard limit.
    const OPEN_MAX: u64 = 10_240;
    let mut limit = getrlimit(Resource::Nofile);
    let allowed = limit.maximum.unwrap_or(OPEN_MAX).min(OPEN_MAX);
    limit.current = Some(limit.current?.max(allowed));
    // After a refusal, the old limit still applies.
    let _ = setrlimit(Resource::Nofile, limit);
    getrlimit(Resource::Nofile).current?.try_into().ok()
}

#[cfg(not(unix))]
fn raise_open_files() -> Option<usize> {
    None
}
