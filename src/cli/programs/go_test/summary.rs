//! The results of all runs, which `--json` prints.

use std::collections::BTreeSet;
use std::ops::Range;

use raftarium_judge::failure::Failure;
use serde::{Serialize, Serializer};

use super::races::Race;
use super::runner::{Obstacle, Outcome, Run};
use super::settings::Ignored;
use crate::Exit;
use crate::programs::virtual_time::Stop;

/// The maximum number of runs that are explained. An unfinished solution fails every test.
pub(super) const EXAMPLES_MAX: usize = 5;

#[derive(Default, Serialize)]
pub(super) struct Summary {
    pub(super) package: String,
    pub(super) go: String,
    pub(super) seeds: Range<u64>,
    pub(super) interrupted: bool,
    /// The real time that the runs took, without building.
    pub(super) real_us: u64,
    pub(super) tests: Vec<Row>,
    pub(super) busy_loops: BTreeSet<String>,
    pub(super) ignored: Vec<Ignored>,
    /// The package variables that make the results uncertain, if the servers would have been processes.
    pub(super) shared_variables: Option<BTreeSet<String>>,
    /// The different data races, if the runs looked for them.
    pub(super) races: Option<Vec<FoundRace>>,
    pub(super) report: Option<Written>,
    /// True if the package is a solution of the Raft lab.
    #[serde(skip)]
    pub(super) is_raft: bool,
    /// True if a signal has kept a failure from being explained.
    #[serde(skip)]
    pub(super) lacks_diagnosis: bool,
}

/// A data race, with the first run that has it.
#[derive(Serialize)]
pub(super) struct FoundRace {
    pub(super) accesses: Race,
    pub(super) runs: u64,
    pub(super) test: String,
    pub(super) seed: u64,
    pub(super) command: String,
}

/// The results of one test.
#[derive(Default, Serialize)]
pub(super) struct Row {
    pub(super) name: String,
    pub(super) runs: u64,
    pub(super) failures: u64,
    pub(super) undecided: u64,
    pub(super) not_judged: Option<Obstacle>,
    /// The number of runs on a slower virtual machine, and its factor.
    pub(super) slowed: u64,
    pub(super) slowdown: Option<u64>,
    /// This is left out of JSON, where a row must not depend on the real machine.
    #[serde(skip)]
    pub(super) processor_us: u64,
    pub(super) virtual_us: u64,
    /// The sum of the runs' fingerprints.
    #[serde(serialize_with = "hexadecimal")]
    pub(super) fingerprint: u64,
    pub(super) first_failure: Option<Example>,
    pub(super) first_undecided: Option<Example>,
    /// This is kept only for `--out`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) first_passed: Option<Example>,
}

/// The first run of a test with some outcome.
#[derive(Serialize)]
pub(super) struct Example {
    pub(super) seed: u64,
    pub(super) stop: Option<Stop>,
    #[serde(serialize_with = "hexadecimal")]
    pub(super) fingerprint: u64,
    /// The reason why the run did not pass. It is empty if the run passed.
    pub(super) explanation: Vec<String>,
    pub(super) diagnosis: Option<Diagnosis>,
    #[serde(skip)]
    pub(super) slowdown: u64,
    /// The command that repeats the run with its output.
    pub(super) command: String,
    #[serde(skip)]
    pub(super) has_only_races: bool,
}

/// The result of repeating a run with the recorder.
#[derive(Serialize)]
#[serde(tag = "result", rename_all = "snake_case")]
pub(super) enum Diagnosis {
    /// A peer has broken a rule, or has stopped making progress.
    Broken {
        failure: Box<Failure>,
        notes: Vec<String>,
    },
    /// The checks found no broken rule. A failure may still have clues.
    Unbroken {
        failure: Option<Box<Failure>>,
        notes: Vec<String>,
    },
    Contradiction {
        operations: Vec<String>,
    },
    Unexplained {
        reason: String,
    },
}

/// A report, and the test that it shows.
#[derive(Serialize)]
pub(super) struct Written {
    pub(super) file: String,
    pub(super) test: String,
}

impl Summary {
    /// Counts the races of a run, which `command` repeats.
    pub(super) fn add_races(&mut self, test: &str, run: &Run, command: &str) {
        let Some(found) = &mut self.races else { return };
        for race in &run.races {
            match found
                .iter_mut()
                .find(|known| known.accesses.is_same_as(race))
            {
                Some(known) => known.runs += 1,
                None => found.push(FoundRace {
                    accesses: race.clone(),
                    runs: 1,
                    test: test.into(),
                    seed: run.seed,
                    command: command.into(),
                }),
            }
        }
    }

    pub(super) fn total(&self, count: impl Fn(&Row) -> u64) -> u64 {
        self.tests.iter().map(count).sum()
    }

    /// True if a test could not run because it needs other processes or the network.
    pub(super) fn needs_outside(&self) -> bool {
        self.tests
            .iter()
            .any(|row| row.not_judged == Some(Obstacle::Outside))
    }

    /// True if the pattern names subtests that no test has.
    pub(super) fn is_unmatched(&self) -> bool {
        self.tests
            .iter()
            .all(|row| row.runs == 0 && row.not_judged == Some(Obstacle::Unmatched))
    }

    pub(super) fn exit(&self) -> Exit {
        let is_incomplete = self.interrupted
            || self
                .shared_variables
                .as_ref()
                .is_some_and(|shared| !shared.is_empty())
            || self.tests.iter().any(Row::is_cut_short)
            || self.total(|row| row.runs) == 0;
        if self.total(|row| row.failures) > 0 {
            Exit::Violated
        } else if is_incomplete || self.total(|row| row.undecided) > 0 {
            Exit::Cut
        } else {
            Exit::Clean
        }
    }
}

impl Row {
    pub(super) fn new(name: &str) -> Self {
        Self {
            name: name.into(),
            ..Self::default()
        }
    }

    /// Counts a run. `example` describes it, and is called if it is the first of its kind.
    pub(super) fn add(&mut self, run: &Run, keeps_passed: bool, example: impl FnOnce() -> Example) {
        let kind = match run.outcome() {
            Outcome::NotJudged(obstacle) => {
                self.not_judged = Some(obstacle);
                return;
            }
            Outcome::Passed => None,
            Outcome::Failed => Some((&mut self.failures, &mut self.first_failure)),
            Outcome::Undecided => Some((&mut self.undecided, &mut self.first_undecided)),
        };
        if let Some((count, first)) = kind {
            *count += 1;
            first.get_or_insert_with(example);
        } else if keeps_passed {
            self.first_passed.get_or_insert_with(example);
        }
        self.runs += 1;
        if run.slowdown > 1 {
            self.slowed += 1;
            self.slowdown = Some(run.slowdown);
        }
        self.processor_us += run.report.processor_us;
        self.virtual_us += run.report.elapsed_us;
        self.fingerprint = self
            .fingerprint
            .wrapping_add(run.report.fingerprint.unwrap_or(0));
    }

    /// True if further seeds are not worth their time: the test can't end, or its first run has reached a limit.
    pub(super) fn is_closed(&self) -> bool {
        let stop = self.first_undecided.as_ref().and_then(|first| first.stop);
        let is_costly = matches!(
            stop,
            Some(Stop::Stuck | Stop::Processor | Stop::Memory | Stop::RealTime)
        );
        self.is_cut_short() || self.runs == 1 && is_costly
    }

    /// True if the runs took long, and longer than waiting for their timers would have taken.
    pub(super) fn is_slower_than_real_time(&self) -> bool {
        // If the clock has hardly moved, the test only computes, which takes as long with `go test`.
        let has_waited = self.virtual_us > self.runs * 10_000;
        has_waited && self.processor_us >= self.virtual_us.max(self.runs * 1_000_000)
    }

    /// True if the test was stopped before checks that might have failed.
    fn is_cut_short(&self) -> bool {
        matches!(self.not_judged, Some(Obstacle::Outside | Obstacle::Speed))
    }
}

/// JavaScript can't represent every 64-bit number, so a fingerprint is a string.
fn hexadecimal<S: Serializer>(
    number: &impl std::fmt::LowerHex,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_str(&format_args!("{number:016x}"))
}
