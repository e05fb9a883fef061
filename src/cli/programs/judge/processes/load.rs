//! Measures whether the machine is too busy to judge timing.
//!
//! The load average alone proves nothing: a replica that hangs is not waiting for a processor. So the judge measures
//! how late its own timers fire, and how long the replicas could have run but had no processor (Linux only).

use std::collections::BTreeMap;

use raftarium_judge::Run;
use raftarium_judge::failure::{Clue, Doubt, Load};

use super::system;

/// The time between two samples.
const SAMPLE_US: u64 = 250_000;
/// A timer that fires up to this much too late counts as punctual.
const JITTER_US: u64 = 30_000;
// These thresholds are percentages of the elapsed time.
/// A replica that waits this long for a processor makes the machine count as busy.
const BUSY_PERCENT: u64 = 30;
/// The machine is overloaded if a replica waits this long for any reason.
const STARVED_PERCENT: u64 = 50;
/// The machine is overloaded if a replica waits this long for other programs.
const CROWDED_PERCENT: u64 = 10;
/// The machine is overloaded if the judge's timers are this late.
const LATE_PERCENT: u64 = 5;

const NOTE_BUSY: &str =
    "The machine was very busy during some runs, so the measured times are probably too long.";

/// Records how busy the machine is during one real-time run.
#[derive(Debug, Default)]
pub(in crate::programs::judge) struct Meter {
    /// The cumulative measurements since the start of the run, one for each sample.
    samples: Vec<Load>,
    total: Load,
    /// The times of each thread at the last sample, by the thread's id.
    threads: BTreeMap<u32, system::ThreadTimes>,
}

impl Meter {
    /// Records that the judge's timer was due at `due_us` and fired at `now_us`.
    pub(in crate::programs::judge) fn woke(&mut self, due_us: u64, now_us: u64) {
        let late_us = now_us.saturating_sub(due_us);
        if late_us > JITTER_US {
            self.total.late_us += late_us;
        }
    }

    /// True if the next sample is due.
    pub(in crate::programs::judge) fn is_due(&self, now_us: u64) -> bool {
        now_us >= self.total.passed_us + SAMPLE_US
    }

    /// Takes a sample of the threads of all replicas.
    pub(in crate::programs::judge) fn sample(
        &mut self,
        now_us: u64,
        threads: Vec<system::ThreadTimes>,
    ) {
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
    pub(in crate::programs::judge) fn between(&self, from_us: u64, until_us: u64) -> Load {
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
    pub(in crate::programs::judge) fn review(&self, run: &mut Run, wait_us: u64) {
        match &mut run.failure {
            Some(failure) if failure.is_timeout() => {
                let load = self.between(failure.at_us.saturating_sub(wait_us), failure.at_us);
                if is_overloaded(load) {
                    run.leave_undecided(Doubt::Overload(load));
                } else if is_busy(load) {
                    failure.clues.push(Clue::Busy(load));
                }
            }
            None if is_overloaded(self.between(0, run.end_us)) => run.note(NOTE_BUSY),
            _ => {}
        }
    }

    /// Does the same for a whole run of the networks course, but returns the doubt and leaves the failure in place.
    /// The course's simulator would meet the load that the replicas make, so only other work excuses a failure.
    pub(in crate::programs::judge) fn review_course(&self, run: &mut Run) -> Option<Doubt> {
        let load = self.between(0, run.end_us);
        match &mut run.failure {
            Some(failure) if failure.is_timeout() && is_overloaded(load) => {
                if load.waiting_us.max(load.late_us) > load.running_us {
                    return Some(Doubt::Crowded(load));
                }
                failure.clues.push(Clue::Busy(load));
            }
            _ => self.review(run, u64::MAX),
        }
        None
    }
}

/// True if the machine was busy enough to mention it to the user.
pub(in crate::programs::judge) fn is_busy(load: Load) -> bool {
    100 * load.waiting_us > BUSY_PERCENT * load.passed_us
}

/// True if the machine was so busy that the measured times say little about the replicas.
pub(in crate::programs::judge) fn is_overloaded(load: Load) -> bool {
    // Replicas that spin make each other wait. If they wait longer than they all run, other programs are to blame.
    let waiting_percent = if load.waiting_us > load.running_us {
        CROWDED_PERCENT
    } else {
        STARVED_PERCENT
    };
    100 * load.waiting_us > waiting_percent * load.passed_us
        || 100 * load.late_us > LATE_PERCENT * load.passed_us
}

#[cfg(test)]
mod tests {
    use raftarium_judge::failure::{Failure, Kind};

    use super::*;

    /// Reviews a failure at 10 s. In each of the last four seconds, every replica waited `waiting_ms` for a
    /// processor, and the judge's timer was `late_ms` late.
    fn reviewed(kind: Kind, waiting_ms: u64, late_ms: u64) -> Run {
        let mut meter = Meter::default();
        for second in 1..=10_u64 {
            let now_us = second * 1_000_000;
            meter.woke(now_us - u64::from(second > 6) * late_ms * 1_000, now_us);
            let thread = |id| system::ThreadTimes {
                id,
                group: id,
                is_runnable: false,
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
                reviewed(Kind::Silent, 280, 0),
                "within 4.000 s, a replica waited 1.120 s",
            ),
            (
                reviewed(Kind::Failover, 0, 300),
                "the judge's own timers were 1.200 s late",
            ),
        ] {
            assert!(run.undecided && run.failure.is_none());
            assert!(
                run.why_undecided.is_some_and(|why| why.contains(fact)),
                "{fact}"
            );
        }
    }

    #[test]
    fn in_the_course_only_the_load_of_others_is_an_excuse() {
        for (running_us, is_excused) in [(150, false), (20, true)] {
            let total = Load {
                passed_us: 100,
                late_us: 10,
                waiting_us: 60,
                running_us,
            };
            let mut run = reviewed(Kind::Silent, 0, 0);
            let doubt = Meter {
                total,
                ..Meter::default()
            }
            .review_course(&mut run);
            assert_eq!(doubt.is_some(), is_excused);
            assert!(run.failure.is_some());
        }
    }

    #[test]
    fn other_failures_remain_and_a_somewhat_busy_machine_only_adds_a_hint() {
        let hints = |run: Run| run.failure.expect("the failure stands").clues.len();
        assert_eq!(hints(reviewed(Kind::Silent, 100, 20)), 0);
        let spinning = Load {
            passed_us: 100,
            late_us: 0,
            waiting_us: 40,
            running_us: 200,
        };
        assert!(is_busy(spinning) && !is_overloaded(spinning));
        assert_eq!(hints(reviewed(Kind::Linearizability, 900, 900)), 0);
    }
}
