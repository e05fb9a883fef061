//! Long work: on several threads, and with a bar that shows how far it is.

use std::sync::Mutex;
use std::sync::mpsc::{self, Receiver};
use std::thread;

use indicatif::{ProgressBar, ProgressStyle};

/// Does the jobs on so many threads. `take` gets the results as they come, on the caller's thread.
///
/// A job is drawn only when a thread is free for it, so `jobs` can end the work early. Jobs that have begun still
/// end: those that are done are the first ones, and not the quickest.
pub(super) fn side_by_side<Job, Done: Send, T>(
    threads: usize,
    jobs: impl Iterator<Item = Job> + Send,
    work: impl Fn(Job) -> Done + Sync,
    take: impl FnOnce(Receiver<Done>) -> T,
) -> T {
    let (jobs, work) = (Mutex::new(jobs), &work);
    let next = || jobs.lock().ok()?.next();
    thread::scope(|scope| {
        // A result may hold a whole run, so only a few wait.
        let (sender, results) = mpsc::sync_channel(threads - 1);
        for sender in vec![sender; threads] {
            scope.spawn(move || while next().is_some_and(|job| sender.send(work(job)).is_ok()) {});
        }
        take(results)
    })
}

/// A bar on the standard error, if that is a terminal. It is cleared when it is dropped.
pub(super) fn bar(template: &str, length: u64) -> ProgressBar {
    let style = ProgressStyle::with_template(template).expect("the template is good");
    ProgressBar::new(length).with_style(style)
}
