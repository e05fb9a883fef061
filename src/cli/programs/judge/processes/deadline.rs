//! Decides whether a replica hangs in lock-step. Only the time in which it computes or sleeps counts against it, and
//! not the time in which it waits for a processor.

use std::collections::BTreeMap;

use raftarium_judge::failure::Load;

use super::system::ThreadTimes;

/// The time between two samples. Nearly all inputs are handled before the first.
const SAMPLE_US: u64 = 200_000;
/// The judge gives up on a replica that gets no processor after this many times its timeout, or after a minute if
/// that is longer.
const EXTENSION_MAX: u64 = 6;
const MINUTE_US: u64 = 60_000_000;

/// The time that a replica has taken for one input.
#[derive(Default)]
pub(in crate::programs::judge) struct Deadline {
    used_us: u64,
    load: Load,
    /// The times of each thread at the last sample, by the thread's id.
    threads: BTreeMap<u32, ThreadTimes>,
}

/// The reason why the judge stops waiting.
#[derive(Debug, PartialEq, Eq)]
pub(in crate::programs::judge) enum Expiry {
    Hangs,
    Starved(Load),
}

impl Deadline {
    /// Takes a sample of the replica's threads if one is due, `passed_us` after the input.
    pub(in crate::programs::judge) fn check(
        &mut self,
        passed_us: u64,
        wait_us: u64,
        threads: impl FnOnce() -> Vec<ThreadTimes>,
    ) -> Option<Expiry> {
        let interval_us = Some(passed_us - self.load.passed_us).filter(|&us| us >= SAMPLE_US)?;
        let (mut running_us, mut waiting_us, mut is_runnable) = (0, 0, false);
        for thread in threads() {
            let before = self.threads.insert(thread.id, thread).unwrap_or(thread);
            running_us += thread.running_us.saturating_sub(before.running_us);
            waiting_us += thread.waiting_us.saturating_sub(before.waiting_us);
            is_runnable |= thread.is_runnable;
        }
        // After a much longer interval, the judge itself was not running, and may not have read the answer yet.
        let asleep_us = if is_runnable {
            0
        } else {
            interval_us.min(2 * SAMPLE_US).saturating_sub(waiting_us)
        };
        let used_us = running_us.max(asleep_us).min(interval_us);
        self.used_us += used_us;
        self.load = Load {
            passed_us,
            waiting_us: passed_us - self.used_us,
            running_us: self.load.running_us + running_us,
            late_us: 0,
        };
        if self.used_us >= wait_us {
            return Some(Expiry::Hangs);
        }
        (passed_us >= MINUTE_US.max(EXTENSION_MAX * wait_us)).then_some(Expiry::Starved(self.load))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns when and why a timeout of 10 s expires for a thread that gets this percentage of a processor.
    fn expiry(is_runnable: bool, percent: u64) -> (u64, Expiry) {
        let mut deadline = Deadline::default();
        let found = (1..1_000).map(|sample| sample * SAMPLE_US).find_map(|us| {
            let thread = ThreadTimes {
                running_us: us * percent / 100,
                is_runnable,
                ..ThreadTimes::default()
            };
            Some((
                us / 1_000_000,
                deadline.check(us, 10_000_000, || vec![thread])?,
            ))
        });
        found.expect("it expires")
    }

    #[test]
    fn a_replica_hangs_only_by_its_own_computing_or_sleeping() {
        assert_eq!(expiry(false, 0), (10, Expiry::Hangs));
        assert_eq!(expiry(true, 100), (10, Expiry::Hangs));
        assert_eq!(expiry(true, 25), (40, Expiry::Hangs));
        assert!(matches!(expiry(true, 2), (60, Expiry::Starved(_))));
    }
}
