//! Assembles the failure for a wrong answer: its symptom, the steps that lead to it, and its causes.

use raftarium_history::Record;
use raftarium_sentence::{ToText, sentence};

use super::reason::{Reason, answer};
use super::{Case, end_us};
use crate::data::failure::{
    Circumstance, Clue, Contradiction, Exchange, Kind, Parties, Server, Symptom,
};
use crate::data::run::{Failure, Fault, Operation, Role, Run, Step};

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
        let reason = self
            .reason(last)
            .unwrap_or(Reason::new(Contradiction::NoOrder, None));
        let diagnosis = self.diagnose(last, &reason);
        let (fault, at_us) = (diagnosis.fault, end_us(wrong));
        let event = diagnosis.copy.as_ref().map(|(_, event)| event.clone());
        let symptom = Symptom::WrongAnswer {
            exchange: self.exchange(last),
            contradiction: reason.contradiction.clone(),
            anomaly: diagnosis.anomaly,
            after: event.or_else(|| Some(Circumstance::of(run, fault?, at_us).to_text())),
        };

        let mut records: Vec<&Record> = part
            .operations
            .iter()
            .chain(part.source(self.history))
            .collect();
        records.sort_by_key(|record| record.called_at);
        let others = records.iter().copied().filter(|record| *record != last);
        let mut steps = self.steps(others.clone(), fault, at_us);
        steps.extend(diagnosis.copy.map(|(copy, event)| {
            Step::of(
                copy.arrived_us.unwrap_or(copy.sent_us),
                Some(copy.to),
                &event,
            )
        }));
        steps.sort_by_key(|step| step.at_us);
        let event = sentence!(
            wrong_answer,
            exchange = self.exchange(last),
            contradiction = reason.contradiction
        );
        steps.push(Step::of(at_us, Some(wrong.client), &event));
        Failure {
            at_us,
            node: node.map(|node| run.name(node).into()),
            operations: records
                .iter()
                .map(|it| {
                    let row = Row {
                        exchange: self.exchange(it),
                        run,
                        shown: self.shown(it),
                        has_ended: it.ended.is_some(),
                    };
                    row.to_string()
                })
                .collect(),
            contradicting: others.chain([last]).map(|it| self.place(it)).collect(),
            steps,
            clues: diagnosis
                .clue
                .into_iter()
                .chain(diagnosis.hints.into_iter().map(Clue::Fact))
                .collect(),
            causes: diagnosis.causes,
            ..Failure::of(Kind::Linearizability, symptom)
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
            Step::of(at_us, Some(shown.client), &self.exchange(record))
        };
        let mut steps: Vec<Step> = others.map(step).filter(|it| it.at_us <= at_us).collect();
        steps.extend(fault.map(|fault| {
            Step::of(
                fault.from_us,
                fault.nodes.first().copied(),
                &Circumstance::of(self.run, fault, u64::MAX),
            )
        }));
        let from_us = steps.iter().map(|it| it.at_us).min().unwrap_or(at_us);
        let mut term = 0;
        for state in self.run.states.iter().filter(|it| it.role == Role::Leader) {
            if state.term > term && (from_us..at_us).contains(&state.at_us) {
                let (node, term) = (self.run.name(state.node), state.term);
                let event = if state.guessed {
                    sentence!(seems_elected, node, term)
                } else {
                    sentence!(elected, node, term)
                };
                steps.push(Step::of(state.at_us, Some(state.node), &event));
            }
            term = term.max(state.term);
        }
        steps
    }

    /// Returns the names of an operation's client and of the replica that answered it, and the time of the
    /// answer.
    pub(super) fn parties(&self, record: &Record) -> Parties {
        let shown = self.shown(record);
        let node = shown.answered_by.or(shown.node);
        Parties {
            client: self.run.name(shown.client).into(),
            node: Server(node.map(|it| self.run.name(it).into())),
            at: self.run.at(end_us(shown)),
        }
    }

    fn exchange(&self, record: &Record) -> Exchange {
        Exchange {
            parties: self.parties(record),
            key: self.part.key.clone(),
            operation: record.operation.clone(),
            answer: answer(record).cloned(),
        }
    }
}

/// A row in the table of the contradicting operations.
pub(crate) struct Row<'a> {
    pub(crate) exchange: Exchange,
    pub(crate) run: &'a Run,
    /// The same operation in the run.
    pub(crate) shown: &'a Operation,
    pub(crate) has_ended: bool,
}
