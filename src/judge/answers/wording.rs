//! Describes a wrong answer for the user: a sentence, the steps that lead to it, and what to check.

use raftarium_history::{Answer, Operation, Record, Value};

use super::reason::{IMPOSSIBLE, Reason, answer};
use super::{Case, end_us};
use crate::failure::{Clue, Kind};
use crate::run::{Failure, Fault, FaultKind, Role, Run, Step};
use crate::{listed, short};

/// The words with which a sentence says who answered an operation for whom, and when.
pub(super) struct Parties<'a> {
    pub(super) client: &'a str,
    /// The name of the replica that answered, or "the store" if it is unknown.
    pub(super) node: &'a str,
    /// The formatted time of the answer.
    pub(super) at: String,
}

impl Case<'_> {
    pub(super) fn failure(&self) -> Failure {
        let Self { run, part, .. } = self;
        let is_wrong = |it: &&Record| matches!(it.ended, Some((end, _)) if end == part.breaks_at);
        let last = part
            .operations
            .iter()
            .find(is_wrong)
            .or(part.operations.last());
        let last = last.expect("what fails has an operation");
        let wrong = self.shown(last);
        let node = wrong.answered_by.or(wrong.node);
        let reason = self.reason(last).unwrap_or_else(|| {
            Reason::new(
                IMPOSSIBLE,
                "and there is no order of these requests in which all their answers are correct"
                    .into(),
                None,
            )
        });
        let diagnosis = self.diagnose(last, &reason);
        let (fault, at_us) = (diagnosis.fault, end_us(wrong));
        let sentence = format!("{}, {}", self.sentence(last), reason.words);
        let event = diagnosis.event.as_ref().map(|step| step.text.clone());
        let what = match event.or_else(|| Some(trouble(run, fault?, at_us))) {
            Some(circumstance) => format!("{sentence}; {circumstance}"),
            None => sentence.clone(),
        };

        let mut records: Vec<&Record> = part
            .operations
            .iter()
            .chain(part.source(self.history))
            .collect();
        records.sort_by_key(|record| record.called_at);
        let others = records.iter().copied().filter(|record| *record != last);
        let mut steps = self.steps(others.clone(), fault, at_us);
        steps.extend(diagnosis.event);
        steps.sort_by_key(|step| step.at_us);
        steps.push(Step::new(at_us, Some(wrong.client), sentence));
        let culprit = node.map_or("The store", |it| run.name(it));
        Failure {
            kind: Kind::Linearizability,
            title: diagnosis
                .title
                .unwrap_or_else(|| format!("{culprit} {}", reason.title)),
            what,
            at_us,
            node: node.map(|node| run.name(node).into()),
            operations: records.iter().map(|it| self.line(it)).collect(),
            contradicting: others.chain([last]).map(|it| self.place(it)).collect(),
            steps,
            clues: diagnosis
                .clue
                .into_iter()
                .chain(diagnosis.hints.into_iter().map(Clue::Text))
                .collect(),
            causes: diagnosis.causes.to_vec(),
            ..Failure::default()
        }
    }

    /// Returns the timeline that leads to the wrong answer at `at_us`: the other operations, the fault, and
    /// the elections since the earliest of these.
    fn steps<'r>(
        &self,
        others: impl Iterator<Item = &'r Record>,
        fault: Option<&Fault>,
        at_us: u64,
    ) -> Vec<Step> {
        let step = |record: &Record| {
            let shown = self.shown(record);
            let at_us = if answer(record).is_some() {
                end_us(shown)
            } else {
                shown.called_us
            };
            Step::new(at_us, Some(shown.client), self.sentence(record))
        };
        let mut steps: Vec<Step> = others.map(step).filter(|it| it.at_us <= at_us).collect();
        steps.extend(fault.map(|fault| {
            Step::new(
                fault.from_us,
                fault.nodes.first().copied(),
                trouble(self.run, fault, u64::MAX),
            )
        }));
        let from_us = steps.iter().map(|it| it.at_us).min().unwrap_or(at_us);
        let mut term = 0;
        for state in self.run.states.iter().filter(|it| it.role == Role::Leader) {
            if state.term > term && (from_us..at_us).contains(&state.at_us) {
                let became = if state.guessed {
                    "seems to have become"
                } else {
                    "became"
                };
                let name = self.run.name(state.node);
                let text = format!("{name} {became} the leader of term {}", state.term);
                steps.push(Step::new(state.at_us, Some(state.node), text));
            }
            term = term.max(state.term);
        }
        steps
    }

    /// Returns the names of an operation's client and of the replica that answered it, and the time of the
    /// answer.
    pub(super) fn parties(&self, record: &Record) -> Parties<'_> {
        let shown = self.shown(record);
        let node = shown
            .answered_by
            .or(shown.node)
            .map_or("the store", |it| self.run.name(it));
        Parties {
            client: self.run.name(shown.client),
            node,
            at: self.run.time(end_us(shown)),
        }
    }

    fn key(&self) -> String {
        match &self.part.key {
            Value::Null => "the register".into(),
            key => format!("key {key:#}"),
        }
    }

    /// Describes an operation in a sentence.
    fn sentence(&self, record: &Record) -> String {
        let Parties { client, node, at } = self.parties(record);
        let key = self.key();
        let that = match (&record.operation, answer(record)) {
            (operation, None) => {
                return format!("{client} asked {node} for “{operation:#}” on {key}");
            }
            (
                _,
                Some(
                    Answer::Value(Value::Null)
                    | Answer::NotSwapped {
                        found: Some(Value::Null),
                    }
                    | Answer::Deleted { existed: false },
                ),
            ) => {
                format!("{key} does not exist")
            }
            (_, Some(Answer::Value(value))) => {
                return format!("{client} read {value:#} for {key} from {node} at {at}");
            }
            (_, Some(Answer::NotSwapped { found: Some(value) })) => {
                format!("{key} holds {value:#}")
            }
            (Operation::Cas { expected, new }, Some(Answer::Swapped)) => {
                format!("it had set {key} from {expected:#} to {new:#}")
            }
            (Operation::Cas { expected, .. }, _) => format!("{key} does not hold {expected:#}"),
            (Operation::Write(value), _) => format!("it had set {key} to {value:#}"),
            (Operation::Append(text), _) => {
                format!("it had appended {:#} to {key}", Value::Text(text.clone()))
            }
            (Operation::Read | Operation::Delete, _) => format!("it had deleted {key}"),
        };
        format!("{node} told {client} at {at} that {that}")
    }

    /// Formats an operation as a line of a table.
    fn line(&self, record: &Record) -> String {
        let shown = self.shown(record);
        let Parties { client, node, at } = self.parties(record);
        let asked = shown.node.map_or(node, |it| self.run.name(it));
        let (until, outcome) = match record.ended {
            None => ("...".into(), "not answered by then".into()),
            Some(_) if asked == node => (at, shown.answer.clone()),
            Some(_) => (at, format!("{} (by {node})", shown.answer)),
        };
        let (from, key) = (self.run.time(shown.called_us), self.key());
        format!(
            "{from} to {until:>8}  {client} asked {asked}, {key}: {}: {outcome}",
            shown.asked
        )
    }
}

/// Adds context to a failure that an external checker has found, so that it reads like the judge's own
/// failures. Lists the contradicting operations and the last few faults during them, and names the replica
/// that gave the wrong answer.
pub fn surround(run: &Run, failure: &mut Failure) {
    const FAULTS_MAX: usize = 4;
    let (last, at_us) = (failure.steps.pop(), failure.at_us);
    let mut operations: Vec<_> = failure
        .contradicting
        .iter()
        .map(|&it| &run.operations[it])
        .collect();
    let node = operations.last().and_then(|it| it.answered_by);
    operations.sort_by_key(|it| it.called_us);
    for it in &operations {
        let (client, node) = (
            run.name(it.client),
            it.node.map_or("the store", |it| run.name(it)),
        );
        let key = if it.key.is_empty() {
            String::new()
        } else {
            format!(", key {}", it.key)
        };
        let sentence = format!("{client} asked {node}{key}: {}: {}", it.asked, it.answer);
        let (from, until) = (run.time(it.called_us), run.time(end_us(it)));
        failure
            .operations
            .push(format!("{from} to {until:>8}  {sentence}"));
        failure
            .steps
            .extend((end_us(it) < at_us).then(|| Step::new(end_us(it), Some(it.client), sentence)));
    }
    let from_us = operations.first().map_or(at_us, |it| it.called_us);
    let near: Vec<_> = run
        .faults
        .iter()
        .filter(|it| it.from_us <= at_us && from_us <= it.until_us)
        .collect();
    // Replicas that were killed together are reported in one step.
    let together = near.chunk_by(|a, b| {
        (a.kind, b.kind, a.from_us) == (FaultKind::Kill, FaultKind::Kill, b.from_us)
    });
    for (place, faults) in together.rev().take(FAULTS_MAX).enumerate() {
        let nodes = faults.iter().flat_map(|it| it.nodes.clone()).collect();
        let fault = Fault {
            nodes,
            ..faults[0].clone()
        };
        if place == 0 && !operations.is_empty() {
            failure.what = format!("{}; {}", failure.what, trouble(run, &fault, at_us));
        }
        failure.steps.push(Step::new(
            fault.from_us,
            fault.nodes.first().copied(),
            trouble(run, &fault, at_us),
        ));
    }
    failure.node = node.map(|it| run.name(it).into());
    failure.steps.sort_by_key(|it| it.at_us);
    failure.steps.extend(last);
}

/// Describes a fault in a clause such as "n1 had been paused since 1.250 s". The fault's end is mentioned
/// only if it lies before `at_us`, and never for a kill.
pub(super) fn trouble(run: &Run, fault: &Fault, at_us: u64) -> String {
    let mut names: Vec<&str> = fault.nodes.iter().map(|&it| run.name(it)).collect();
    names.sort_unstable();
    let names = if names.is_empty() {
        "some replicas".into()
    } else {
        listed(&names)
    };
    let from = run.time(fault.from_us);
    let what = match fault.kind {
        FaultKind::Cut => format!("{names} had been cut off from the others"),
        FaultKind::Mute => format!("{names} had been unable to send to the others"),
        FaultKind::Deaf => format!("{names} had been unable to hear the others"),
        FaultKind::Loss => "the network had been losing messages".into(),
        FaultKind::Pause => format!("{names} had been paused"),
        FaultKind::Hold => format!("messages to {names} had been held back"),
        FaultKind::Kill => return format!("{names} had been killed at {from}"),
        FaultKind::Other => match short(fault.text.as_deref().unwrap_or(&names)) {
            text if text.starts_with("no ") => format!("there had been {text}"),
            text => format!("there had been a fault ({text})"),
        },
    };
    if fault.until_us >= at_us {
        format!("{what} since {from}")
    } else {
        format!("{what} from {from} to {}", run.time(fault.until_us))
    }
}
