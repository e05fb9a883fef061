//! The named tests with which each stage begins: short scripts that each make the situation of one rule.
//!
//! To add a test, add it to the file of its stage. `setup` makes the situation, and `then` tests the rule. Raft's rules
//! and the answers are checked throughout, so many tests need no expectation of their own. Until `RunTimers`, no
//! follower times out unless the test lets it. A test comes after the tests of the rules that its setup relies on.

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
use crate::engine::steps::{Condition, Step};
use crate::failure::{Cause, Kind};
use crate::wording::story;
use crate::{Allowed, Run, Settings, run};

/// The words in which the tests are written.
mod prelude {
    pub(super) use super::Test;
    pub(super) use crate::engine::steps::Condition::*;
    pub(super) use crate::engine::steps::LONG;
    pub(super) use crate::engine::steps::Request::*;
    pub(super) use crate::engine::steps::Step::{self, *};
    pub(super) use crate::failure::Cause;

    pub(super) const N1: usize = 0;
    pub(super) const N2: usize = 1;
    pub(super) const N3: usize = 2;
    pub(super) const N4: usize = 3;
    pub(super) const N5: usize = 4;
    pub(super) const ALL_THREE: &[usize] = &[N1, N2, N3];
    /// Waits for a few round trips.
    pub(super) const SETTLE: Step = Wait(40_000);
    /// Waits for at least one heartbeat.
    pub(super) const HEARTBEATS: Step = Wait(400_000);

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
}

/// A named test.
#[derive(Debug, PartialEq, Eq)]
pub struct Test {
    /// The name for `--test`. It is unique among all stages.
    pub name: &'static str,
    /// The statement that the test checks.
    pub claim: &'static str,
    /// The number of the rule in the stage's text, from 1. It is 0 in MIT's lab, which has no such text.
    pub rule: usize,
    /// The mistake that the test looks for.
    pub(crate) cause: Cause,
    nodes: usize,
    setup: &'static [&'static [Step]],
    then: &'static [Step],
}

/// The course of a test's run.
#[derive(Debug, Default)]
pub(crate) struct Story {
    /// The steps so far, each with the time at which it began.
    pub(crate) begun: Vec<(u64, Step)>,
    /// The step that waited in vain for its situation.
    pub(crate) missed: Option<Step>,
    /// True if an expectation of the test has failed the run.
    pub(crate) is_unmet: bool,
}

/// A row of the checklist.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct TestResult {
    /// The test's name.
    pub name: &'static str,
    /// The statement that the test checks.
    pub claim: &'static str,
    /// The rule, as the stage's text states it.
    pub rule: &'static str,
    /// The result.
    pub status: Status,
    /// The reason why the test was not reached.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// True if the run failed before it had made the test's situation.
    #[serde(skip)]
    pub is_in_setup: bool,
}

/// The result of a test.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// The situation was made, and no rule was broken.
    Passed,
    /// The run failed.
    Failed,
    /// The situation could not be made. A correct design may avoid it, so this fails no stage.
    NotReached,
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

    /// Returns the task, in Markdown.
    pub fn text(self) -> &'static str {
        match self {
            Self::Store => include_str!("../../../text/en/stages/store.md"),
            Self::Elections => include_str!("../../../text/en/stages/elections.md"),
            Self::Replication => include_str!("../../../text/en/stages/replication.md"),
            Self::Repair => include_str!("../../../text/en/stages/repair.md"),
            Self::Disk => include_str!("../../../text/en/stages/disk.md"),
            Self::Clients => include_str!("../../../text/en/stages/clients.md"),
            Self::Snapshots => include_str!("../../../text/en/stages/snapshots.md"),
        }
    }

    /// Returns the rules, which are the items of the task's numbered list.
    pub fn rules(self) -> impl Iterator<Item = &'static str> {
        let items = self.text().lines().filter_map(|line| line.split_once(". "));
        items.filter_map(|(number, rule)| number.parse::<u32>().is_ok().then_some(rule))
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

    /// Returns the rule, as the stage's text states it.
    pub fn rule_text(&self) -> &'static str {
        if self.is_of_lab() {
            return self.claim;
        }
        self.stage().rules().nth(self.rule - 1).unwrap_or_default()
    }

    /// True if the test is one of [MIT's lab](lab).
    pub fn is_of_lab(&self) -> bool {
        self.rule == 0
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
            crate::mit::adjust(&mut settings);
        }
        settings
    }

    pub(crate) fn steps(&self) -> Vec<Step> {
        self.halves().concat()
    }

    /// True if a step waits until a replica has the entries of another.
    pub(crate) fn awaits_log(&self) -> bool {
        self.steps()
            .iter()
            .any(|step| matches!(step, Step::Until(Condition::HasLogOf(..))))
    }

    /// Returns the steps that make the situation, and those that test the rule.
    fn halves(&self) -> [Vec<Step>; 2] {
        let halves = [
            [&[Step::NewKey], &self.setup.concat()[..]].concat(),
            self.then.into(),
        ];
        if self.is_of_lab() {
            lab::adapted(halves)
        } else {
            halves
        }
    }

    fn result(&self, status: Status, reason: Option<String>) -> TestResult {
        let rule = self.rule_text();
        TestResult {
            name: self.name,
            claim: self.claim,
            rule,
            status,
            reason,
            is_in_setup: false,
        }
    }

    /// Adds the result to the test's finished run, and tells the story in the steps of its failure.
    pub(crate) fn conclude(
        &self,
        run: &mut Run,
        Story {
            mut begun, missed, ..
        }: Story,
    ) {
        let Some(mut failure) = run.failure.take() else {
            let reason = missed
                .map(|step| story::missed(step, run))
                .or(run.why_undecided.clone());
            let status = if reason.is_some() || run.undecided {
                Status::NotReached
            } else {
                Status::Passed
            };
            run.test = Some(self.result(status, reason));
            return;
        };
        let then = begun.get(self.halves()[0].len());
        let is_in_setup =
            then.is_none_or(|&(at_us, _)| failure.at_us < at_us) && failure.causes != [self.cause];
        // The story was made to provoke this mistake, so it leads the causes that a wrong answer or a crash leaves open.
        if !is_in_setup
            && (failure.may_be(self.cause)
                || matches!(failure.kind, Kind::Linearizability | Kind::Ended)
                    && failure.causes.len() < 3)
        {
            let is_covered =
                |cause| self.cause == Cause::SnapshotShared && cause == Cause::SnapshotContents;
            failure
                .causes
                .retain(|&cause| cause != self.cause && !is_covered(cause));
            failure.causes.insert(0, self.cause);
        }
        // The lab has a test that repeats one step many times.
        begun.dedup_by(|(_, one), (_, other)| one == other && self.is_of_lab());
        let earlier = begun
            .into_iter()
            .filter(|&(at_us, _)| at_us <= failure.at_us);
        let told = earlier
            .filter_map(|(at_us, step)| Some(run::Step::new(at_us, None, story::told(step, run)?)));
        // The steps of a failure in the lab point to its RPCs, which the story does not.
        let first_kept = if self.is_of_lab() {
            0
        } else {
            failure.steps.len().saturating_sub(1)
        };
        failure.steps = told.chain(failure.steps.split_off(first_kept)).collect();
        if let [before @ .., _] = &mut failure.steps[..] {
            before.sort_by_key(|step| step.at_us);
        }
        run.failure = Some(failure);
        run.test = Some(TestResult {
            is_in_setup,
            ..self.result(Status::Failed, None)
        });
    }
}
