//! Measures whether the machine is too busy to judge timing.
//!
//! The load average alone proves nothing: a replica that hangs is not waiting for a processor. So the judge measures
//! how late its own timers fire, and how long the replicas could have run but had no processor (Linux only).

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::thread;

use raftarium::judge::traceback::CHECK_TRACEBACK;
use raftarium::judge::{Run, seconds};

use crate::cli::judge::processes::system;
use crate::cli::judge::summary::leave_undecided;

/// The time between two samples.
const SAMPLE_US: u64 = 250_000;
/// A timer that fires up to this much too late counts as punctual.
const JITTER_US: u64 = 30_000;
/// The thresholds at which the machine counts as busy, and as too busy for a verdict, in percent of elapsed
/// time. `WAITING_PERCENT` is for the time that replicas waited for a processor, and `LATE_PERCENT` for the
/// lateness of the judge's timers.
const WAITING_PERCENT: [u64; 2] = [30, 50];
const LATE_PERCENT: [u64; 2] = [5, 20];

const NOTE_BUSY: &str =
    "The machine was very busy during some runs, so the measured times are probably too long.";

/// Measurements of how busy the machine was during a part of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_field_names, reason = "units come last")]
pub(in crate::cli::judge) struct Load {
    /// The elapsed time of the measured part of the run.
    passed_us: u64,
    /// The total lateness of the judge's timers, counting only those that were more than `JITTER_US` late.
    late_us: u64,
    /// The time that replicas waited for a processor. Each interval between samples counts only the replica
    /// that waited longest in it.
    waiting_us: u64,
    /// The processor time of all replicas.
    running_us: u64,
}

/// Records how busy the machine is during one real-time run.
#[derive(Debug, Default)]
pub(in crate::cli::judge) struct Meter {
    /// The cumulative measurements since the start of the run, one for each sample.
    samples: Vec<Load>,
    total: Load,
    /// The times of each thread at the last sample, by the thread's id.
    threads: BTreeMap<u32, system::ThreadTimes>,
}

impl Meter {
    /// Records that the judge's timer was due at `due_us` and fired at `now_us`.
    pub(in crate::cli::judge) fn woke(&mut self, due_us: u64, now_us: u64) {
        let late_us = now_us.saturating_sub(due_us);
        if late_us > JITTER_US {
            self.total.late_us += late_us;
        }
    }

    /// True if the next sample is due.
    pub(in crate::cli::judge) fn is_due(&self, now_us: u64) -> bool {
        now_us >= self.total.passed_us + SAMPLE_US
    }

    /// Takes a sample of the threads of all replicas.
    pub(in crate::cli::judge) fn sample(&mut self, now_us: u64, threads: Vec<system::ThreadTimes>) {
        let mut waiting_by_replica = BTreeMap::<u32, u64>::new();
        for thread in threads {
            let before = self.threads.insert(thread.id, thread).unwrap_or_default();
            self.total.running_us += thread.running_us.saturating_sub(before.running_us);
            *waiting_by_replica.entry(thread.group).or_default() +=
                thread.waiting_us.saturating_sub(before.waiting_us);
        }
        self.total.waiting_us += waiting_by_replica.into_values().max().unwrap_or(0);
        self.total.passed_us = now_us;
        self.samples.push(self.total);
    }

    /// Returns the measurements for this part of the run, widened to the nearest samples before and after it.
    pub(in crate::cli::judge) fn between(&self, from_us: u64, until_us: u64) -> Load {
        let first = self.samples.iter().rfind(|it| it.passed_us <= from_us);
        let last = self.samples.iter().find(|it| it.passed_us >= until_us);
        let (first, last) = (
            first.copied().unwrap_or_default(),
            last.unwrap_or(&self.total),
        );
        let passed_us = last.passed_us - first.passed_us;
        Load {
            passed_us,
            late_us: (last.late_us - first.late_us).min(passed_us),
            // Several threads of one replica may wait at once, so cap their sum at the elapsed time.
            waiting_us: (last.waiting_us - first.waiting_us).min(passed_us),
            running_us: last.running_us - first.running_us,
        }
    }

    /// Takes a busy machine into account in the run's verdict. If the run failed only by a timeout, examines
    /// the `wait_us` before the failure: a very busy machine makes the run undecided, and a busy one adds a
    /// hint. A run without a failure gets a note if the machine was very busy.
    pub(in crate::cli::judge) fn review(&self, run: &mut Run, wait_us: u64) {
        let rests_on_timing =
            |kind, check| matches!(kind, "silent" | "failover") && check != Some(CHECK_TRACEBACK);
        match &mut run.failure {
            Some(failure) if rests_on_timing(failure.kind, failure.check) => {
                let load = self.between(failure.at_us.saturating_sub(wait_us), failure.at_us);
                if load.is_too_busy() {
                    let doubt = format!(
                        "the machine was too busy to judge timing ({load}). Try again when it is idle, or with --threads 1, a longer --wait or a greater --stretch"
                    );
                    leave_undecided(run, &doubt);
                } else if load.is_busy() {
                    let hint = format!(
                        "The machine was busy, which may have slowed the replicas down: {load}."
                    );
                    failure.hints.push(hint);
                }
            }
            None if self.between(0, run.end_us).is_too_busy() => run.note(NOTE_BUSY),
            _ => {}
        }
    }
}

impl Load {
    /// True if the machine was busy enough to mention it to the user.
    pub(in crate::cli::judge) fn is_busy(self) -> bool {
        self.reaches(0)
    }

    /// True if the machine was so busy that the measured times say little about the replicas.
    pub(in crate::cli::judge) fn is_too_busy(self) -> bool {
        self.reaches(1)
    }

    fn reaches(self, level: usize) -> bool {
        100 * self.waiting_us > WAITING_PERCENT[level] * self.passed_us
            || 100 * self.late_us > LATE_PERCENT[level] * self.passed_us
    }
}

impl std::fmt::Display for Load {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let mut facts = Vec::new();
        if self.waiting_us > 0 {
            let (waiting, running) = (seconds(self.waiting_us), seconds(self.running_us));
            facts.push(format!(
                "a replica waited {waiting} for a processor, and all together ran for {running}"
            ));
        }
        if self.late_us > 0 {
            facts.push(format!(
                "the judge's own timers were {} late",
                seconds(self.late_us)
            ));
        }
        let mut text = format!(
            "within {}, {}",
            seconds(self.passed_us),
            facts.join(", and ")
        );
        if let Some(load) = system::load_average() {
            let cores = thread::available_parallelism().map_or(1, usize::from);
            let noun = if cores == 1 { "core" } else { "cores" };
            write!(text, "; the load is {load} on {cores} {noun}")?;
        }
        out.write_str(&text)
    }
}

#[cfg(test)]
mod tests {
    use raftarium::judge::run::Failure;

    use super::*;

    /// Reviews a failure at 10 s. In each of the last four seconds, every replica waited `waiting_ms` for a
    /// processor, and the judge's timer was `late_ms` late.
    fn reviewed(kind: &'static str, waiting_ms: u64, late_ms: u64) -> Run {
        let mut meter = Meter::default();
        for second in 1..=10_u64 {
            let now_us = second * 1_000_000;
            meter.woke(now_us - u64::from(second > 6) * late_ms * 1_000, now_us);
            let thread = |id| system::ThreadTimes {
                id,
                group: id,
                running_us: second * 1_000,
                waiting_us: second.saturating_sub(6) * waiting_ms * 1_000,
            };
            meter.sample(now_us, vec![thread(1), thread(2), thread(3)]);
        }
        let mut failure = Failure::new(kind, "Silent".into(), "nothing was served".into());
        failure.at_us = 10_000_000;
        let mut run = Run {
            failure: Some(failure),
            ..Run::default()
        };
        meter.review(&mut run, 4_000_000);
        run
    }

    #[test]
    fn a_failure_of_timing_is_undecided_on_a_machine_that_is_too_busy() {
        for (run, fact) in [
            (
                reviewed("silent", 700, 0),
                "within 4.000 s, a replica waited 2.800 s",
            ),
            (
                reviewed("failover", 0, 300),
                "the judge's own timers were 1.200 s late",
            ),
        ] {
            assert!(run.undecided && run.failure.is_none());
            assert!(run.notes[0].contains(fact), "{:?}", run.notes);
        }
    }

    #[test]
    fn other_failures_remain_and_a_somewhat_busy_machine_only_adds_a_hint() {
        let hints = |run: Run| run.failure.expect("the failure stands").hints.len();
        assert_eq!(hints(reviewed("silent", 100, 20)), 0);
        assert_eq!(hints(reviewed("silent", 400, 0)), 1);
        assert_eq!(hints(reviewed("linearizability", 900, 900)), 0);
    }
}
