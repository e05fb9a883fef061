//! The named tests with which each stage begins: short scripts that each make the situation of one rule.
//!
//! To add a test, add it to the file of its stage. `setup` makes the situation, and `then` tests the rule. Raft's rules
//! and the answers are checked throughout, so many tests need no expectation of their own. Until `RunTimers`, no
//! follower times out unless the test lets it. A test comes after the tests of the rules that its setup relies on.
//! Give it a planted bug in `tests/runs/stages/planted.rs`. Never change the run of an existing test, because `--test` repeats it.

mod clients;
mod disk;
mod elections;
pub mod lab;
mod repair;
mod replication;
mod snapshots;
mod store;

use serde::Serialize;

use super::Stage;
use crate::data::failure::Cause;
pub use crate::data::test::{Status, Test, TestResult};
use crate::{Allowed, Run, Settings};

/// The words in which the tests are written.
mod prelude {
    pub(super) use super::Test;
    pub(super) use crate::data::failure::Cause;
    pub(super) use crate::data::rule::Rule;
    pub(super) use crate::data::script::Condition::*;
    pub(super) use crate::data::script::Request::*;
    pub(super) use crate::data::script::Step::{self, *};
    pub(super) use crate::data::script::{HEARTBEATS, LONG};

    pub(super) const N1: usize = 0;
    pub(super) const N2: usize = 1;
    pub(super) const N3: usize = 2;
    pub(super) const N4: usize = 3;
    pub(super) const N5: usize = 4;
    pub(super) const ALL_THREE: &[usize] = &[N1, N2, N3];
    /// Waits for a few round trips.
    pub(super) const SETTLE: Step = Wait(40_000);

    pub(super) const fn elect(node: usize) -> Step {
        TimeOut(node, Leads(node))
    }

    pub(super) const fn campaign(node: usize) -> Step {
        TimeOut(node, Campaigns(node))
    }

    /// n1 leads, and every replica knows that the test's key holds 501.
    pub(super) const N1_LEADS: &[Step] = &[elect(N1), Ask(Put(501)), Until(InStep)];
    /// n1 is cut off, and n2 replaces it.
    pub(super) const N2_TAKES_OVER: &[Step] = &[Connect(&[N2, N3]), elect(N2)];
    /// The next message of n2 makes n1 step down.
    pub(super) const N2_DEPOSES_N1: &[Step] =
        &[Block(N1, N2), Connect(&[N1, N2]), Until(SteppedDown(N1))];
    /// n1 catches up with the leader n2, and replaces it.
    pub(super) const N1_TAKES_OVER_AGAIN: &[Step] = &[
        Connect(ALL_THREE),
        Until(InStep),
        Connect(&[N1, N3]),
        elect(N1),
    ];
    /// n1 is left alone, and must behave as a follower.
    pub(super) const N1_ONLY_TIMES_OUT: &[Step] = &[
        Connect(&[]),
        SETTLE,
        RunTimers,
        Expect(SeeksVotes(N1)),
        HEARTBEATS,
        Forbid(SendsHeartbeats(N1)),
    ];
}

/// The results of a stage's tests so far.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(transparent)]
pub struct Checklist {
    /// The rows, in the order of the tests.
    pub rows: Vec<TestResult>,
}

impl Checklist {
    /// Adds the run of the stage's next test. Returns false if the other tests are not worth running, in which case their
    /// rows are added too.
    ///
    /// After a failure, a run that breaks during its setup counts as not reached: it says nothing about its own rule.
    pub fn add(&mut self, run: &Run, later: &[&'static Test]) -> bool {
        let Some(mut row) = run.test.clone() else {
            return true;
        };
        if let Some(failure) = run
            .failure
            .as_ref()
            .filter(|_| row.is_in_setup && self.count(Status::Failed) > 0)
        {
            (row.status, row.reason) = (
                Status::NotReached,
                Some(format!("another rule broke first ({})", failure.title)),
            );
        }
        self.rows.push(row);
        let hopeless = [
            Cause::NeverDone,
            Cause::Flood,
            Cause::NotAMessage,
            Cause::ElectionUnreported,
            Cause::LogUnreported,
        ];
        let ends = run.failure.as_ref().is_some_and(|failure| {
            failure.is_at_start || hopeless.iter().any(|&cause| failure.may_be(cause))
        });
        if ends {
            self.rows.extend(later.iter().map(|test| {
                test.result(
                    Status::NotReached,
                    Some("the failure above has to be fixed first".into()),
                )
            }));
        }
        !ends
    }

    /// Returns the number of tests with this result.
    pub fn count(&self, status: Status) -> usize {
        self.rows.iter().filter(|row| row.status == status).count()
    }
}

impl Stage {
    /// Returns the named tests, in the order in which they run.
    pub fn tests(self) -> &'static [Test] {
        match self {
            Self::Store => store::TESTS,
            Self::Elections => elections::TESTS,
            Self::Replication => replication::TESTS,
            Self::Repair => repair::TESTS,
            Self::Disk => disk::TESTS,
            Self::Clients => clients::TESTS,
            Self::Snapshots => snapshots::TESTS,
        }
    }
}

impl Test {
    /// Returns the tests of all stages.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        Stage::ALL.into_iter().flat_map(Stage::tests)
    }

    /// Returns the test with this name.
    pub fn named(name: &str) -> Option<&'static Self> {
        Self::all().find(|test| test.name == name)
    }

    /// Returns the stage that has this test.
    pub fn stage(&self) -> Stage {
        let has_it = |stage: &Stage| stage.tests().iter().any(|test| test.name == self.name);
        let stage = if self.is_of_lab() {
            lab::part_of(self)
        } else {
            Stage::ALL.into_iter().find(has_it)
        };
        stage.unwrap_or(Stage::Store)
    }

    /// Returns the settings of the test's run, which must be made in lock-step.
    pub fn settings(&'static self) -> Settings {
        let mut settings = Settings {
            nodes: self.nodes,
            allowed: Allowed::default(),
            test: Some(self),
            ..self.stage().settings(1)
        };
        if self.is_of_lab() {
            super::lab_settings::adjust(&mut settings);
        }
        settings
    }
}
