//! Turns the finished run of a named test into its result.

use crate::checks::diagnosis::rules;
use crate::data::failure::{Cause, Failure, Kind, Names, Seconds, Symptom};
use crate::data::run::{self, Run};
use crate::data::script::{Condition, Step};
use crate::data::test::{Status, Test, TestResult};

/// The course of a test's run.
#[derive(Debug, Default)]
pub(crate) struct TestSteps {
    /// The steps so far, each with the time at which it began.
    pub(crate) begun: Vec<(u64, Step)>,
    /// The step that waited in vain for its situation.
    pub(crate) missed: Option<Step>,
    /// True if an expectation of the test has failed the run.
    pub(crate) is_unmet: bool,
}

/// A step that can be put into words.
pub(crate) trait Narrated {
    /// Returns the sentence for a step, without its full stop, or `None` if the step is not worth telling.
    fn told(self, run: &Run) -> Option<String>;
    /// Returns the reason why a test was not reached, if it got no further than this step.
    fn missed(self, run: &Run) -> String;
}

impl Test {
    /// Returns the failure for a step `Expect` or `Forbid` that is not met.
    pub(super) fn unmet(&self, step: Step, run: &Run, waited_us: u64) -> Failure {
        let kind = match step {
            Step::Expect(Condition::KeyIsMissing) => Kind::Test,
            Step::Expect(_) => Kind::Silent,
            _ => Kind::Raft,
        };
        let symptom = Symptom::Unmet {
            step,
            cause: self.cause,
            nodes: Names(run.nodes.clone()),
            waited: Seconds(waited_us / 100_000 * 100_000),
        };
        let cause = match step {
            Step::Forbid(Condition::SendsHeartbeats(_)) => Cause::HeartbeatsAfterStepDown,
            _ => self.cause,
        };
        Failure {
            causes: vec![cause],
            ..Failure::of(kind, symptom)
        }
    }

    /// Adds the result to the test's finished run, and lists the test's steps in its failure.
    pub(crate) fn conclude(
        &self,
        run: &mut Run,
        TestSteps {
            mut begun, missed, ..
        }: TestSteps,
    ) {
        let Some(mut failure) = run.failure.take() else {
            let reason = missed
                .map(|step| step.missed(run))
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
        let is_early = then.is_none_or(|&(at_us, _)| failure.at_us < at_us);
        let then_us = then.filter(|_| !is_early).map(|&(at_us, _)| at_us);
        let rule_broke = rules::is_broken(self, run, &failure, then_us);
        // The test's own mistake counts even if it shows before the situation is complete.
        let is_in_setup = is_early && failure.causes != [self.cause];
        if !is_in_setup {
            rules::favour(self, &mut failure);
        }
        // The lab has a test that repeats one step many times.
        begun.dedup_by(|(_, one), (_, other)| one == other && self.is_of_lab());
        // Of a race that is tried again and again, only the last round is told.
        let is_race = |(_, step): &(u64, Step)| matches!(step, Step::DeliverAtTimer(..));
        let races = begun.iter().enumerate().filter(|(_, step)| is_race(step));
        if let Some((place, _)) = races.rev().nth(1) {
            begun.drain(..=place);
        }
        let earlier = begun
            .into_iter()
            .filter(|&(at_us, _)| at_us <= failure.at_us);
        let told =
            earlier.filter_map(|(at_us, step)| Some(run::Step::new(at_us, None, step.told(run)?)));
        // The steps of a failure in the lab point to its RPCs, which the test's steps do not.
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
            rule_broke,
            is_in_setup,
            ..self.result(Status::Failed, None)
        });
    }
}
