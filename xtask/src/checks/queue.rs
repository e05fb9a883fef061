//! The queue from which the checks run. A free worker takes the first check that has nothing to wait for.

use std::sync::{Condvar, Mutex};
use std::thread;

use super::{Check, Finished, Status};
use crate::programs::Program;

/// The number of checks that run side by side. Most checks use every processor only for a part of their time, and a
/// second check fills the gaps. On macOS, Cargo copies a program into place instead of linking it, and so could take it
/// away from another check for a moment.
pub(super) const WORKERS: usize = if cfg!(target_os = "macos") { 1 } else { 2 };

/// Runs the checks, and returns their results in the order in which they finished. `passes` runs one check.
pub(super) fn run(
    checks: &[&'static Check],
    missing: &[&Program],
    workers: usize,
    passes: impl Fn(&Check) -> bool + Sync,
) -> Vec<Finished> {
    let shared = Mutex::new(Queue::new(checks));
    let one_finished = Condvar::new();
    let work = || {
        let mut queue = shared.lock().expect("no worker panics");
        while !queue.waiting.is_empty() {
            let Some(check) = queue.start_next() else {
                queue = one_finished.wait(queue).expect("no worker panics");
                continue;
            };
            let obstacle = check.obstacle(missing, &queue.finished);
            drop(queue);
            let status = match obstacle {
                Some(status) => status,
                None if passes(check) => Status::Passed,
                None => Status::Failed,
            };
            check.report_if_skipped(&status);
            queue = shared.lock().expect("no worker panics");
            queue.finish(check.name, status);
            one_finished.notify_all();
        }
    };
    thread::scope(|scope| {
        for _ in 0..workers {
            scope.spawn(work);
        }
    });
    let mut finished = shared.into_inner().expect("no worker panics").finished;
    repeat_in_real_time(checks, &mut finished, passes);
    finished
}

/// Runs each failed check in real time once more, while no other check loads the machine.
fn repeat_in_real_time(
    checks: &[&'static Check],
    finished: &mut [Finished],
    passes: impl Fn(&Check) -> bool,
) {
    for result in finished {
        let check = checks.iter().find(|check| check.name == result.name);
        let check = check.expect("only chosen checks finish");
        if check.is_in_real_time && result.status == Status::Failed {
            check.report("repeated alone, because a busy machine can fail it");
            result.was_repeated = true;
            if passes(check) {
                result.status = Status::Passed;
            }
        }
    }
}

struct Queue {
    waiting: Vec<&'static Check>,
    running: Vec<&'static Check>,
    finished: Vec<Finished>,
}

impl Queue {
    fn new(checks: &[&'static Check]) -> Self {
        Self {
            waiting: checks.to_vec(),
            running: Vec::new(),
            finished: Vec::new(),
        }
    }

    /// Marks the first check that can start as running, and returns it.
    fn start_next(&mut self) -> Option<&'static Check> {
        let position = self.waiting.iter().position(|check| {
            let mut unfinished = self.running.iter().chain(&self.waiting);
            !unfinished.any(|other| waits_for(check, other))
        })?;
        let check = self.waiting.remove(position);
        self.running.push(check);
        Some(check)
    }

    fn finish(&mut self, name: &'static str, status: Status) {
        self.running.retain(|check| check.name != name);
        self.finished.push(Finished {
            name,
            status,
            was_repeated: false,
        });
    }
}

/// True if `check` must not start before `other` has finished.
fn waits_for(check: &Check, other: &Check) -> bool {
    check.built_by.contains(&other.name)
        || check.after.contains(&other.name)
        || (check.is_in_real_time && !other.is_in_real_time)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::tests::chosen;

    /// Starts every check that can start, and returns their names.
    fn start_all(queue: &mut Queue) -> Vec<&'static str> {
        let started = std::iter::from_fn(|| queue.start_next());
        started.map(|check| check.name).collect()
    }

    #[test]
    fn a_check_that_waits_for_a_build_holds_up_no_other() {
        let mut queue = Queue::new(&chosen(&["page", "format"]));
        assert_eq!(start_all(&mut queue), ["format", "site"]);
        queue.finish("site", Status::Passed);
        assert_eq!(start_all(&mut queue), ["page"]);
    }

    #[test]
    fn a_check_waits_for_an_earlier_one_only_if_that_is_chosen() {
        assert_eq!(start_all(&mut Queue::new(&chosen(&["site"]))), ["site"]);
        let mut queue = Queue::new(&chosen(&["site", "golden"]));
        assert_eq!(start_all(&mut queue), ["golden"]);
        queue.finish("golden", Status::Failed);
        assert_eq!(start_all(&mut queue), ["site"]);
    }

    #[test]
    fn checks_in_real_time_run_only_beside_each_other() {
        let mut queue = Queue::new(&chosen(&["real-time", "real-time-go", "lint-rust"]));
        assert_eq!(start_all(&mut queue), ["lint-rust"]);
        queue.finish("lint-rust", Status::Passed);
        assert_eq!(start_all(&mut queue), ["real-time", "real-time-go"]);
    }
}
