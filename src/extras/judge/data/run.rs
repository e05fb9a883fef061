//! A run of the user's replicas, as data. A report contains it, and the page displays it.
//!
//! The judge of processes, the judge in the page and the log importers all produce a [`Run`]. Saved reports
//! hold it as JSON, so its fields never change; fields that are `None` are omitted.
//!
//! A *lane* is an index into [`Run::nodes`] followed by [`Run::clients`]. Times are microseconds since the
//! run began. Each list is sorted by the start time of its items. Within one microsecond, a lane receives
//! before it does anything else.

use std::collections::BTreeMap;
use std::ops::Range;

use serde::Serialize;

pub use super::events::{
    Clock, Entry, Fault, FaultKind, ImpliedState, Line, LogChange, Lost, Message, Operation,
    Outcome, Role, State, Step, Unanswered,
};
use super::evidence::{Absences, Evidence, Finding};
use super::failure::{Circumstance, Doubt, Names, Time, Undecided};
use super::test::{Status, TestResult};
pub use crate::data::failure::Failure;
use crate::data::stage::Stage;

/// The record of one run: its messages, operations, faults, states and verdict.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Run {
    /// The version of the format. The field's name identifies the kind of file.
    pub judged_run: Edition,
    /// The program that ran, or the file that was read.
    pub source: String,
    /// The seed that determined the network, the faults and the clients.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seed: Option<u64>,
    /// The stage that was judged, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stage: Option<Stage>,
    /// The part of MIT's lab that was judged, such as `3B`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub part: Option<String>,
    /// The named test that this run performed, with its result.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub test: Option<TestResult>,
    /// The command that repeats the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub again: Option<String>,
    /// The meaning of the run's times.
    pub clock: Clock,
    /// The time of day at the run's time 0, in microseconds since midnight, if an imported log has it. It is in
    /// the log's own time zone.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_of_day_us: Option<u64>,
    /// The time at which the run ended.
    pub end_us: u64,
    /// The names of the replicas.
    pub nodes: Vec<String>,
    /// The names of the clients.
    pub clients: Vec<String>,
    /// All messages, including those of clients. Each copy of a duplicated message is listed separately.
    pub messages: Vec<Message>,
    /// The clients' requests, with their answers.
    pub operations: Vec<Operation>,
    /// A linearization that explains the answers up to the first wrong one, as indices into `operations`, one
    /// key after another.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub order: Vec<usize>,
    /// The faults that were injected into the cluster.
    pub faults: Vec<Fault>,
    /// The periods in which a replica of an imported log asked for votes and got no answer.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unanswered: Vec<Unanswered>,
    /// The log lines that the replicas printed.
    pub lines: Vec<Line>,
    /// The states that the replicas reported, or that were inferred.
    pub states: Vec<State>,
    /// The logs that the RPCs imply, for replicas that report none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub implied_logs: Vec<ImpliedState>,
    /// The failure, if the run failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failure: Option<Failure>,
    /// A serious problem of a run that passed, such as a lasting outage.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub warning: Option<Failure>,
    /// True if the run neither passed nor failed, for example because the answers were too many to check.
    pub undecided: bool,
    /// The reason why the run is undecided, as sentences without the last full stop. It is `None` if the answers were
    /// too many to check.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub why_undecided: Option<String>,
    /// The reason behind `why_undecided`, for a run of the judge.
    #[serde(skip)]
    pub doubt: Option<Doubt>,
    /// Remarks for the reader, one sentence each, such as what was omitted or could not be tested.
    pub notes: Vec<String>,
    /// The number of notes, from the first on, that qualify the verdict and are shown next to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub caveat_count: Option<usize>,
    /// The summaries of all runs in the same campaign (one invocation of the judge, with several seeds).
    pub campaign: Vec<Tried>,
    /// The counts behind `findings`, for this run alone. Only runs of the engine that pass have them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub evidence: Option<Evidence>,
    /// The replicas that were out, if the run has `evidence`.
    #[serde(skip)]
    pub absences: Absences,
    /// The table of the abilities that the runs of `campaign` did and did not demonstrate. It is empty unless
    /// they all pass.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub findings: Vec<Finding>,
}

impl Run {
    /// Returns the name of a lane.
    pub fn name(&self, lane: usize) -> &str {
        let client = || self.clients.get(lane - self.nodes.len());
        self.nodes
            .get(lane)
            .or_else(client)
            .map_or("somebody", |it| it)
    }

    /// Formats a time in seconds, or as the number of its event if only the order is known.
    pub fn time(&self, us: u64) -> String {
        self.at(us).to_string()
    }

    /// Returns a time together with the run's clock.
    pub(crate) fn at(&self, us: u64) -> Time {
        Time(self.clock, us)
    }

    /// Returns the periods in which a replica led a term, in the order in which they began.
    pub fn reigns(&self) -> Vec<Reign<'_>> {
        let (mut reigns, mut open) = (Vec::<Reign>::new(), BTreeMap::<_, usize>::new());
        for state in &self.states {
            let leads = (state.role == Role::Leader).then_some(state.term);
            if open.get(&state.node).map(|&place| reigns[place].state.term) == leads {
                continue;
            }
            if let Some(place) = open.remove(&state.node) {
                reigns[place].until_us = Some(state.at_us);
            }
            if leads.is_some() {
                open.insert(state.node, reigns.len());
                reigns.push(Reign {
                    state,
                    until_us: None,
                });
            }
        }
        reigns
    }

    /// Records a fault of these replicas during a span of time.
    pub fn fault(
        &mut self,
        kind: FaultKind,
        nodes: Vec<usize>,
        span_us: Range<u64>,
        text: Option<String>,
    ) {
        self.faults.push(Fault {
            kind,
            nodes,
            from_us: span_us.start,
            until_us: span_us.end,
            text,
            guessed: false,
            names_cut_links: false,
        });
    }

    /// Makes the run undecided. If it had failed, the failure is only quoted.
    pub fn leave_undecided(&mut self, doubt: Doubt) {
        let failure = self.failure.take();
        let undecided = Undecided {
            doubt: &doubt,
            excused: failure.as_ref(),
        };
        self.why_undecided = Some(undecided.to_string());
        (self.undecided, self.doubt) = (true, Some(doubt));
        if let Some(test) = &mut self.test {
            (test.status, test.reason) = (Status::NotReached, self.why_undecided.clone());
        }
    }

    /// Makes the run decided, if it has a failure. A wrong answer counts whatever else was in doubt.
    pub fn prefer_failure(&mut self) {
        if self.failure.is_some() {
            (self.undecided, self.why_undecided, self.doubt) = (false, None, None);
        }
    }

    /// Adds a note, unless the run already has it.
    pub fn note(&mut self, note: &str) {
        if !self.notes.iter().any(|it| it == note) {
            self.notes.push(note.into());
        }
    }
}

/// A period in which a replica led a term.
#[derive(Clone, Copy, Debug)]
pub struct Reign<'a> {
    /// The state in which the replica became the leader.
    pub state: &'a State,
    /// The time at which the replica stopped leading, if it did.
    pub until_us: Option<u64>,
}

/// The version of the format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Edition(u32);

impl Default for Edition {
    fn default() -> Self {
        Self(1)
    }
}

/// The summary of one run in a campaign.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Tried {
    /// The seed of the run.
    pub seed: u64,
    /// The title of the run's failure, if it failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failure: Option<String>,
    /// The command that repeats the run, if it failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub again: Option<String>,
}

impl Circumstance {
    /// Returns a fault as it was known at `at_us`: without its end, unless that had come.
    pub(crate) fn of(run: &Run, fault: &Fault, at_us: u64) -> Self {
        let mut names: Names = fault.nodes.iter().map(|&node| run.name(node)).collect();
        names.0.sort_unstable();
        Self {
            kind: fault.kind,
            names,
            text: fault.text.clone(),
            names_cut_links: fault.names_cut_links,
            from: run.at(fault.from_us),
            until: (fault.until_us < at_us).then(|| run.at(fault.until_us)),
        }
    }
}
