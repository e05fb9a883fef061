//! Summarises the runs of a campaign, as text and as JSON.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::{Discriminant, discriminant};

use raftarium_input::plain::counted;
use raftarium_judge::Run;
use raftarium_judge::evidence::{Absences, Evidence, Finding, Status};
use raftarium_judge::failure::Doubt;
use raftarium_judge::run::{FaultKind, Outcome, Tried};
use raftarium_judge::stages::Cost;
use serde::Serialize;

use super::failing::{self, Failing};
use super::findings;
use crate::terminal::{BAD, GOOD, Text, UNSURE};

/// The lines that the details of two kinds of failure may take, so that they fit into 40 with progress and verdict.
pub(super) const SCREEN_LINES: usize = 37;

const NOTES_MAX: usize = 10;

#[derive(Default, Serialize)]
pub(super) struct Summary {
    /// The name of the stage in MIT's lab, such as `3B`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) part: Option<String>,
    runs: u64,
    /// The number of runs that were requested. Fewer are made if the campaign is interrupted, reaches its
    /// limit of failing runs, or has a failure at startup.
    runs_asked: u64,
    /// The failing runs, ordered by seed.
    pub(super) failures: Vec<Failing>,
    /// The seeds that neither passed nor failed.
    undecided: Vec<u64>,
    /// The reason why each undecided seed is undecided.
    undecided_because: BTreeMap<u64, String>,
    /// The undecided seeds, by the kind of their reason.
    #[serde(skip)]
    doubts: Vec<(Option<Discriminant<Doubt>>, BTreeSet<u64>)>,
    /// The reason why the runs together are undecided, although each has passed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) why_undecided: Option<String>,
    #[serde(skip)]
    absences: Absences,
    /// True if Ctrl-C or another signal ended the campaign.
    pub(super) interrupted: bool,
    /// The number of requests that succeeded.
    answered: usize,
    partitions: usize,
    pauses: usize,
    pub(super) kills: usize,
    /// The number of state reports that the replicas sent.
    states: usize,
    pub(super) clean: bool,
    /// The table of the abilities that the runs did and did not demonstrate. It is empty unless all runs
    /// pass.
    pub(super) findings: Vec<Finding>,
    /// The counts from which `findings` is derived, summed over the runs that pass.
    evidence: Evidence,
    /// The costs that a stage has measured, each with its target. The list is empty unless all runs pass.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) costs: Vec<Cost>,
    pub(super) notes: Vec<String>,
    pub(super) shrunk: Option<Smaller>,
    pub(super) twice: Option<Twice>,
    /// The name of the report file, if one was written.
    pub(super) report: Option<String>,
    #[serde(skip)]
    pub(super) campaign: Vec<Tried>,
}

/// The result of shrinking a failing run.
#[derive(Serialize)]
pub(super) struct Smaller {
    #[serde(flatten)]
    pub(super) failing: Failing,
    /// The number of faults before and after shrinking. `clients` and `requests` are pairs of the same kind.
    pub(super) faults: [usize; 2],
    pub(super) clients: [usize; 2],
    pub(super) requests: [usize; 2],
    /// The number of fresh runs, out of `tries`, in which the shrunk settings failed.
    pub(super) fails: usize,
    pub(super) tries: usize,
}

#[derive(Serialize)]
pub(super) struct Twice {
    pub(super) first_difference: Option<String>,
}

impl Twice {
    pub(super) fn sentence(&self) -> String {
        match &self.first_difference {
            Some(difference) => format!("the two runs differ: {difference}"),
            None => "each replica sent the same messages in both runs".into(),
        }
    }
}

impl Summary {
    pub(super) fn of(runs_asked: u64) -> Self {
        Self {
            runs_asked,
            ..Self::default()
        }
    }

    pub(super) fn add(&mut self, run: &Run) {
        let seed = run.seed.unwrap_or_default();
        self.part.clone_from(&run.part);
        self.runs += 1;
        self.answered += run
            .operations
            .iter()
            .filter(|it| it.outcome == Outcome::Ok)
            .count();
        self.states += run.states.iter().filter(|state| !state.guessed).count();
        for fault in &run.faults {
            match fault.kind {
                FaultKind::Kill => self.kills += fault.nodes.len(),
                FaultKind::Pause => self.pauses += fault.nodes.len(),
                FaultKind::Loss | FaultKind::Hold => {}
                _ => self.partitions += fault.nodes.len(),
            }
        }
        if run.undecided {
            let kind = run.doubt.as_ref().map(discriminant);
            match self.doubts.iter_mut().find(|(known, _)| *known == kind) {
                Some((_, seeds)) => _ = seeds.insert(seed),
                None => self.doubts.push((kind, [seed].into())),
            }
            let reason = run
                .why_undecided
                .as_deref()
                .unwrap_or("too many requests had no answer");
            self.undecided_because.insert(seed, reason.into());
        }
        for note in &run.notes {
            if self.notes.len() < NOTES_MAX && !self.notes.contains(note) {
                self.notes.push(note.clone());
            }
        }
        self.undecided.extend(run.undecided.then_some(seed));
        self.undecided.sort_unstable();
        self.failures.extend(Failing::of(run));
        self.failures.sort_by_key(|failing| failing.seed);
        self.clean = self.failures.is_empty() && self.undecided.is_empty();
        run.evidence
            .iter()
            .for_each(|evidence| self.evidence.add(evidence));
        self.absences.add(&run.absences);
        self.findings = if self.clean {
            self.evidence.findings()
        } else {
            Vec::new()
        };
        self.costs = if self.clean {
            self.evidence.costs()
        } else {
            Vec::new()
        };
        let failure = run.failure.as_ref().map(|it| it.title.clone());
        let again = run.again.clone().filter(|_| failure.is_some());
        let place = self.campaign.partition_point(|it| it.seed < seed);
        self.campaign.insert(
            place,
            Tried {
                seed,
                failure,
                again,
            },
        );
    }

    /// Adds the run of a named test that has failed or is undecided.
    pub(super) fn add_test(&mut self, run: &Run) {
        self.part.clone_from(&run.part);
        self.failures.extend(Failing::of(run));
        // A slow repair only keeps a test from its situation. Any other doubt may hide a failure.
        self.clean &= run.doubt == Some(Doubt::SlowRepair);
    }

    /// True if the random runs were begun.
    pub(super) fn has_runs(&self) -> bool {
        self.runs_asked > 0
    }

    /// Records that the campaign was interrupted, so that it does not count as a pass.
    pub(super) fn interrupt(&mut self) {
        (self.interrupted, self.clean) = (true, false);
        self.findings.clear();
        self.costs.clear();
    }

    /// Makes a pass undecided if the cluster never served without one of its replicas.
    pub(super) fn doubt_replication(&mut self) {
        if self.clean
            && let Some(doubt) = self.absences.doubt()
        {
            self.why_undecided = Some(format!("{doubt}. --require failover decides it"));
            self.clean = false;
            self.findings.clear();
        }
    }

    /// Prints the failures, the doubts and the findings, and last the verdict.
    pub(super) fn print(&self, text: &mut Text) {
        self.print_details(SCREEN_LINES, text);
        let style = match self.failures[..] {
            [] if self.clean => GOOD,
            [] => UNSURE,
            _ => BAD,
        };
        text.wrap(2, &text.paint(style, &self.verdict()));
    }

    /// Returns the line that names the report, if one was written.
    pub(super) fn report_line(&self) -> Option<String> {
        Some(format!("to see the run, open {}", self.report.as_ref()?))
    }

    /// Prints everything but the verdict, in about `lines` lines at most.
    pub(super) fn print_details(&self, lines: usize, text: &mut Text) {
        let mut end = text.part();
        if let Some(twice) = &self.twice {
            end.wrap(2, &twice.sentence());
        }
        for (_, seeds) in &self.doubts {
            let names: Vec<String> = seeds.iter().map(u64::to_string).collect();
            let heading = match &names[..] {
                [one] => format!("seed {one} is undecided"),
                _ => format!("seeds {} are undecided", names.join(", ")),
            };
            let reason = seeds
                .first()
                .map_or("", |seed| &self.undecided_because[seed]);
            end.wrap(2, &format!("{}: {reason}", end.paint(UNSURE, &heading)));
        }
        if let Some(reason) = &self.why_undecided {
            end.wrap(2, &format!("{}: {reason}", end.paint(UNSURE, "undecided")));
        }
        if self.clean && self.has_runs() && self.evidence.stage.is_none() {
            end.wrap(
                2,
                &format!(
                    "{} succeeded; replicas were cut off {}, paused {}, killed {}",
                    counted(self.answered, "request"),
                    counted(self.partitions, "time"),
                    counted(self.pauses, "time"),
                    counted(self.kills, "time")
                ),
            );
        }
        // The rules of a stage say what its pass shows, so only the gaps are news. MIT's lab has no such text.
        let has_rules = self.evidence.stage.is_some() && !self.evidence.is_sampled;
        findings::print(
            self.findings
                .iter()
                .filter(|finding| !has_rules || finding.status != Status::Shown),
            &mut end,
        );
        findings::print_costs(&Vec::from_iter(&self.costs), &mut end);
        for note in &self.notes {
            end.wrap(2, note);
        }
        if let Some(line) = self.report_line() {
            end.line(&line);
        }
        let lines = lines.saturating_sub(end.height());
        failing::print_all(&self.failures, "", lines, text);
        if let Some(smaller) = &self.shrunk {
            text.wrap(2, &smaller.sentence());
            failing::print_all(std::slice::from_ref(&smaller.failing), "", lines, text);
        }
        text.append(end);
    }

    /// Returns the verdict in one line, such as "all 20 runs pass". It is the last line of the printed
    /// summary.
    pub(super) fn verdict(&self) -> String {
        let (runs, undecided) = (self.runs, self.undecided.len());
        let mut parts = vec![match (self.failures.len(), runs) {
            (_, 0) => return "interrupted before any run had ended".into(),
            (0, 1) if self.clean => "the run passes".into(),
            (0, _) if self.clean => format!("all {runs} runs pass"),
            (0, 1) if undecided == 1 => "the run is undecided".into(),
            (0, 1) => "1 run ended, without a failure".into(),
            (0, _) => format!("{runs} runs ended, without a failure"),
            (1, 1) => "the run fails".into(),
            (1, _) => format!("1 of {runs} runs fails"),
            (failures, _) => format!("{failures} of {runs} runs fail"),
        }];
        parts[0] += &findings::gaps(&self.findings);
        match undecided {
            _ if self.why_undecided.is_some() => parts.push("the verdict is undecided".into()),
            1 if runs > 1 => parts.push("1 is undecided".into()),
            2.. => parts.push(format!("{undecided} are undecided")),
            _ => {}
        }
        match self.runs_asked.saturating_sub(runs) {
            0 => {}
            1 => parts.push("the other one was skipped".into()),
            others => parts.push(format!("the other {others} were skipped")),
        }
        let prefix = if self.interrupted {
            "interrupted: "
        } else {
            ""
        };
        format!("{prefix}{}", parts.join("; "))
    }
}

impl Smaller {
    pub(super) fn sentence(&self) -> String {
        let [faults, clients, requests] =
            [self.faults, self.clients, self.requests].map(|[a, b]| format!("from {a} to {b}"));
        let (fails, tries) = (self.fails, counted(self.tries, "further run"));
        format!(
            "Shrunk: faults {faults}, clients {clients}, requests {requests}. It failed in {fails} of {tries}."
        )
    }
}
