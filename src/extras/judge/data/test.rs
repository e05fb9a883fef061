//! A named test and its result. [`stages::named`](crate::stages::named) has the tests themselves.

use serde::Serialize;

use super::failure::Cause;
use super::rule::Rule;
use super::script::{Condition, HEARTBEATS, Request, Step};

/// A named test.
#[derive(Debug, PartialEq, Eq)]
pub struct Test {
    /// The name for `--test`. It is unique among all stages.
    pub name: &'static str,
    /// The statement that the test checks.
    pub claim: &'static str,
    /// The rule that the test is about.
    pub rule: Rule,
    /// The mistake that the test looks for.
    pub(crate) cause: Cause,
    pub(crate) nodes: usize,
    pub(crate) setup: &'static [&'static [Step]],
    pub(crate) then: &'static [Step],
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
    /// True if the failure shows that this rule broke. Otherwise the rule is not to be quoted.
    pub rule_broke: bool,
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

impl Test {
    /// Returns the rule, as the stage's text states it.
    pub fn rule_text(&self) -> &'static str {
        self.rule.statement().map_or(self.claim, |rule| rule.text)
    }

    /// True if the test is one of [MIT's lab](crate::stages::named::lab).
    pub fn is_of_lab(&self) -> bool {
        self.rule == Rule::OfLab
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
    pub(crate) fn halves(&self) -> [Vec<Step>; 2] {
        let halves = [
            [&[Step::NewKey], &self.setup.concat()[..]].concat(),
            self.then.into(),
        ];
        if self.is_of_lab() {
            adapted_to_lab(halves)
        } else {
            halves
        }
    }

    pub(crate) fn result(&self, status: Status, reason: Option<String>) -> TestResult {
        let rule = self.rule_text();
        TestResult {
            name: self.name,
            claim: self.claim,
            rule,
            status,
            reason,
            rule_broke: false,
            is_in_setup: false,
        }
    }
}

/// Replaces the steps that the lab can't take as they are.
fn adapted_to_lab([setup, mut then]: [Vec<Step>; 2]) -> [Vec<Step>; 2] {
    use Request::{Put, Swap, Write};
    use Step::{Ask, AwaitEqualLogs, Expect, Send};
    // Many solutions commit and apply only when a timer fires.
    then.push(HEARTBEATS);
    let adapt = |step| match step {
        // No two commands may be equal, even if a client tries again.
        Ask(Put(_) | Swap(..)) => vec![Ask(Write)],
        Send(node, Put(_) | Swap(..)) => vec![Send(node, Write)],
        // A new leader need not commit anything before it gets a command.
        AwaitEqualLogs => vec![Ask(Write), Expect(Condition::CaughtUp)],
        step => vec![step],
    };
    [setup, then].map(|steps| steps.into_iter().flat_map(adapt).collect())
}
