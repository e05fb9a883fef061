//! The result of each stage, as text and as JSON.

use std::collections::BTreeSet;

use raftarium_judge::evidence;
use raftarium_judge::stages::named::Checklist;
use raftarium_judge::stages::{Cost, Stage};
use serde::Serialize;

use super::checklist;
use crate::Exit;
use crate::programs::judge::findings::{self, print_costs};
use crate::programs::judge::summary::{SCREEN_LINES, Summary};
use crate::terminal::{BAD, GOOD, Text, UNSURE};

/// The results of the chosen stages, in their order.
#[derive(Serialize)]
pub(super) struct Ladder {
    pub(super) stages: Vec<Rung>,
    /// True if every chosen stage has passed.
    pub(super) clean: bool,
    /// The reason why MIT's lab could not run in virtual time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) real_time_because: Option<String>,
    /// The error that ended the judging, such as a program that cannot be started.
    #[serde(skip)]
    pub(super) error: Option<String>,
    /// The only seed that was tried, if the user chose one. The named tests are then left out.
    #[serde(skip)]
    pub(super) only_seed: Option<u64>,
}

/// The result of one stage.
#[derive(Serialize)]
pub(super) struct Rung {
    pub(super) stage: Stage,
    pub(super) status: Status,
    /// The results of the named tests that were run.
    pub(super) tests: Checklist,
    /// The summary of the stage's runs, unless the stage was not tried.
    #[serde(flatten)]
    pub(super) summary: Option<Summary>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Status {
    Passed,
    /// All runs passed, but options have changed what the stage tests.
    Changed,
    Failed,
    Undecided,
    Interrupted,
    NotTried,
}

impl Status {
    /// True if the later stages are not judged. An undecided stage is no evidence against the program.
    pub(super) fn ends_judging(self) -> bool {
        matches!(self, Self::Failed | Self::Interrupted)
    }

    fn style(self) -> anstyle::Style {
        match self {
            Self::Passed => GOOD,
            Self::Failed => BAD,
            _ => UNSURE,
        }
    }

    pub(super) fn label(self) -> &'static str {
        match self {
            Self::Passed => "passed",
            Self::Changed => "changed",
            Self::Failed => "FAILED",
            Self::Undecided => "undecided",
            Self::Interrupted => "interrupted",
            Self::NotTried => "not tried",
        }
    }
}

impl Ladder {
    pub(super) fn new(stages: &[Stage]) -> Self {
        let untried = |&stage| Rung {
            stage,
            status: Status::NotTried,
            tests: Checklist::default(),
            summary: None,
        };
        Self {
            stages: stages.iter().map(untried).collect(),
            clean: false,
            real_time_because: None,
            error: None,
            only_seed: None,
        }
    }

    /// Records the summary of the stage at index `place`.
    pub(super) fn record(&mut self, place: usize, summary: Summary, is_changed: bool) {
        let rung = &mut self.stages[place];
        rung.status = match summary.failures[..] {
            [_, ..] => Status::Failed,
            [] if summary.interrupted => Status::Interrupted,
            [] if !summary.clean => Status::Undecided,
            [] if is_changed => Status::Changed,
            [] => Status::Passed,
        };
        rung.summary = Some(summary);
        self.clean = self.stages.iter().all(|rung| rung.status == Status::Passed);
    }

    pub(super) fn exit(&self) -> Exit {
        let has = |status| self.stages.iter().any(|rung| rung.status == status);
        if has(Status::Failed) {
            Exit::Violated
        } else if self.clean || has(Status::Changed) {
            Exit::Clean
        } else {
            Exit::Cut
        }
    }

    /// Prints the row of the stage at index `place`. Prints nothing if only one stage was chosen, or this one was not tried.
    pub(super) fn print_row(&self, place: usize, text: &mut Text) {
        let rung = &self.stages[place];
        if rung.summary.is_some() && self.stages.len() > 1 {
            let status = text.paint(rung.status.style(), &format!("{:<10}", rung.status.label()));
            text.wrap(
                14,
                &format!("  {status}  {}: {}", rung.name(), rung.verdict()),
            );
        }
    }

    /// Prints the checklist of the stage at index `place`, if it is the only stage or its tests have failed.
    pub(super) fn print_tests(&self, place: usize, text: &mut Text) {
        let rung = &self.stages[place];
        if self.stages.len() > 1 && rung.status == Status::Failed {
            text.line(&format!("{} {}:", self.noun(), rung.name()));
            rung.print_tests(text);
            text.line("");
        } else if self.stages.len() == 1 && rung.summary.is_none() {
            checklist::print_briefly(&rung.tests, text);
        } else if self.stages.len() == 1 {
            rung.print_tests(text);
        }
    }

    /// Returns the word for a stage. MIT's lab has parts.
    pub(super) fn noun(&self) -> &'static str {
        if self.stages.iter().any(|rung| rung.part().is_some()) {
            "part"
        } else {
            "stage"
        }
    }

    /// Returns each warning once, from the first stage that has passed with it.
    fn warnings(&self) -> impl Iterator<Item = &evidence::Finding> {
        let mut topics = BTreeSet::new();
        let passed = self
            .stages
            .iter()
            .filter(|rung| rung.status == Status::Passed);
        passed
            .flat_map(|rung| &rung.summary)
            .flat_map(|summary| &summary.findings)
            .filter(move |row| row.status == evidence::Status::Warning && topics.insert(row.topic))
    }

    /// Returns each cost once, from the highest stage that has measured it.
    fn costs(&self) -> Vec<&Cost> {
        let mut costs: Vec<&Cost> = Vec::new();
        let summaries = self.stages.iter().filter_map(|rung| rung.summary.as_ref());
        for cost in summaries.flat_map(|summary| &summary.costs) {
            costs.retain(|earlier| earlier.name != cost.name);
            costs.push(cost);
        }
        costs
    }

    /// Prints the details of a single stage, or of those that did not pass, and last the verdict.
    pub(super) fn print_details(&self, text: &mut Text) {
        if let [rung] = &self.stages[..] {
            rung.print_runs(text);
            if rung.tests.rows.len() == 1 {
                return;
            }
        } else {
            let mut notes = BTreeSet::new();
            for (rung, summary) in self
                .stages
                .iter()
                .filter_map(|rung| Some((rung, rung.summary.as_ref()?)))
            {
                if rung.status == Status::Passed {
                    notes.extend(summary.notes.iter().cloned().chain(summary.report_line()));
                } else if summary.has_runs() {
                    text.line("");
                    summary.print_details(SCREEN_LINES - self.passed() - 2, text);
                }
            }
            if self.clean {
                let last = self.stages.last().and_then(|rung| rung.summary.as_ref());
                let rows = last.iter().flat_map(|summary| &summary.findings);
                findings::print(
                    rows.filter(|finding| {
                        !matches!(
                            finding.status,
                            evidence::Status::Shown | evidence::Status::Warning
                        )
                    }),
                    text,
                );
                print_costs(&self.costs(), text);
            }
            findings::print(self.warnings(), text);
            for note in notes {
                text.wrap(2, &note);
            }
        }
        let style = match self.exit() {
            Exit::Clean if self.reservation().is_empty() => GOOD,
            Exit::Violated => BAD,
            Exit::Clean | Exit::Cut => UNSURE,
        };
        text.wrap(2, &text.paint(style, &self.verdict()));
    }

    /// Returns a sentence that names the stage that failed, or else the first stage that did not pass, or
    /// says that all have passed.
    pub(super) fn verdict(&self) -> String {
        let (total, noun) = (self.stages.len(), self.noun());
        let failed = self
            .stages
            .iter()
            .find(|rung| rung.status == Status::Failed);
        let open = self
            .stages
            .iter()
            .find(|rung| rung.status != Status::Passed);
        let rung = failed.or(open).unwrap_or(&self.stages[0]);
        let but = self.reservation();
        let outcome = match rung.status {
            Status::Passed if total > 1 => return format!("all {total} {noun}s pass{but}"),
            Status::Passed => "passes",
            Status::Changed => "was changed by your options, so this does not count as a pass",
            Status::Failed => "fails",
            Status::Undecided => "is undecided",
            Status::Interrupted => "was interrupted",
            Status::NotTried => "was not tried",
        };
        let sentence = format!("{noun} {} {outcome}", rung.name());
        match total {
            1 => sentence + &but,
            _ => format!(
                "{sentence}; {} of {total} {noun}s passed{but}",
                self.passed()
            ),
        }
    }

    /// Returns the end of the verdict, which says if stages have passed without running or reaching most of their tests.
    fn reservation(&self) -> String {
        if let Some(seed) = self.only_seed
            && self.clean
        {
            return format!(" with seed {seed} only; leave out --seed for a full verdict");
        }
        let passed = self
            .stages
            .iter()
            .filter(|rung| rung.status == Status::Passed);
        let counts: Vec<String> = passed
            .filter_map(|rung| {
                let (missed, all) = (
                    checklist::mostly_missed(&rung.tests)?,
                    rung.tests.rows.len(),
                );
                Some(format!("{missed} of {all} tests of {}", rung.name()))
            })
            .collect();
        if counts.is_empty() {
            return String::new();
        }
        format!(", but {} were not reached", counts.join(" and "))
    }

    /// Returns the number of stages that have passed.
    pub(super) fn passed(&self) -> usize {
        let statuses = self.stages.iter().map(|rung| rung.status);
        statuses.filter(|&status| status == Status::Passed).count()
    }
}

impl Rung {
    fn part(&self) -> Option<&str> {
        self.summary.as_ref()?.part.as_deref()
    }

    fn name(&self) -> &str {
        self.part().unwrap_or(self.stage.name())
    }

    /// Prints all results of the stage.
    pub(super) fn print(&self, text: &mut Text) {
        self.print_tests(text);
        self.print_runs(text);
    }

    /// Prints the checklist, and the first failure in it.
    fn print_tests(&self, text: &mut Text) {
        checklist::print(&self.tests, text);
        if let Some(summary) = self.summary.as_ref().filter(|summary| !summary.has_runs()) {
            summary.print_details(SCREEN_LINES, text);
        }
    }

    /// Prints the results of the random runs, if there were any, and the verdict.
    fn print_runs(&self, text: &mut Text) {
        let Some(summary) = &self.summary else {
            return;
        };
        if summary.has_runs() {
            summary.print_details(SCREEN_LINES, text);
        }
        text.wrap(2, &self.verdict());
    }

    /// Returns the results of the tests and of the runs in one line.
    fn verdict(&self) -> String {
        let runs = self
            .summary
            .as_ref()
            .filter(|summary| summary.has_runs())
            .map(Summary::verdict);
        checklist::verdict(&self.tests)
            .into_iter()
            .chain(runs)
            .collect::<Vec<_>>()
            .join("; ")
    }
}

#[cfg(test)]
mod tests {
    use raftarium_judge::stages::named::{self, TestResult};

    use super::*;

    #[test]
    fn a_pass_says_if_most_tests_were_not_reached() {
        let mut ladder = Ladder::new(&[Stage::Repair]);
        let mut summary = Summary::of(1);
        summary.clean = true;
        ladder.record(0, summary, false);
        for (status, end) in [
            (named::Status::Passed, ""),
            (named::Status::NotReached, ""),
            (
                named::Status::NotReached,
                ", but 2 of 3 tests of repair were not reached",
            ),
        ] {
            ladder.stages[0].tests.rows.push(TestResult {
                name: "",
                claim: "",
                rule: "",
                rule_broke: false,
                status,
                reason: None,
                is_in_setup: false,
            });
            assert_eq!(ladder.verdict(), format!("stage repair passes{end}"));
            assert_eq!((ladder.exit(), ladder.passed()), (Exit::Clean, 1));
        }
    }
}
