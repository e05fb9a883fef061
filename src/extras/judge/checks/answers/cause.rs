//! Chooses the advice for a wrong answer: a doubled request, a refused write, an overlooked write, or none of those.

use raftarium_history::{Answer, Completion, Record, Value};
use raftarium_sentence::{Text, sentence};

use super::leaders::{AFTERMATH_US, Leaders};
use super::reason::{Reason, answer, is_before, proposed, seen, written};
use super::trace::{self, Delivery, Service};
use super::{Case, end_us};
use crate::data::failure::{Anomaly, Cause, Clue, Contradiction, Parties};
use crate::data::run::{Clock, Fault, FaultKind, Message, Operation};
use crate::short;

/// The maximum number of recently refused requests that are examined as the cause of a wrong answer.
const SUSPECTS_MAX: usize = 20;

/// The likely cause of a wrong answer.
pub(super) struct Diagnosis<'a> {
    /// A finding that is more specific than the [`Reason`].
    pub(super) anomaly: Option<Anomaly>,
    /// The injected fault that the failure message mentions as the likely trigger.
    pub(super) fault: Option<&'a Fault>,
    /// The second copy of a request, and its arrival, which the failure mentions instead of a fault.
    pub(super) copy: Option<(&'a Message, Text)>,
    pub(super) hints: Vec<Text>,
    pub(super) clue: Option<Clue>,
    pub(super) causes: Vec<Cause>,
}

impl<'a> Diagnosis<'a> {
    pub(super) fn new(causes: &[Cause], fault: Option<&'a Fault>) -> Self {
        Self {
            anomaly: None,
            fault,
            copy: None,
            hints: Vec::new(),
            clue: None,
            causes: causes.into(),
        }
    }
}

/// A write that was refused, but seems to have taken effect.
#[derive(Clone, Copy)]
struct RefusedWrite<'a> {
    record: &'a Record,
    /// True if an answer shows the value. Otherwise it was only replicated.
    is_certain: bool,
}

impl<'a> Case<'a> {
    /// Returns the likely cause of the wrong answer `last`.
    pub(super) fn diagnose(&self, last: &Record, reason: &Reason) -> Diagnosis<'_> {
        let resent = self.resent_request(last, reason);
        if let Some(diagnosis) = resent.or_else(|| self.repeated_request(last, reason)) {
            return diagnosis;
        }
        let wrong = self.shown(last);
        let overlooked = reason.overlooked.map(|it| self.shown(it));
        let first = overlooked.unwrap_or_else(|| self.shown(&self.part.operations[0]));
        let fault = self.nearest_fault(first, wrong);
        if let Some(refused) = self.refused_write(last, reason) {
            return self.blame_refusal(refused, wrong, fault);
        }
        if let Some(values) = reason
            .overlooked
            .and_then(|it| self.unordered_values(it, last))
        {
            let [one, other] = values.map(|value| format!("{value:#}"));
            return Diagnosis {
                anomaly: Some(Anomaly::Unordered),
                clue: Some(Clue::Fact(sentence!(writes_overlap, one, other))),
                ..Diagnosis::new(
                    &[
                        Cause::ReadWithoutMajority,
                        Cause::ReadBeforeApply,
                        Cause::LostWrite,
                    ],
                    fault,
                )
            };
        }
        if let Some(oversight) = reason.overlooked.and_then(|it| self.oversight(last, it)) {
            return oversight.diagnose(self.run, fault);
        }
        let is_judges_own = self.run.seed.is_some() && self.run.clock == Clock::Real;
        let causes: &[Cause] = match reason.contradiction {
            Contradiction::Refused(_) => &[Cause::RefusesLoggedWrite],
            Contradiction::AppendedTwice(_) => &[Cause::AppliedTwice],
            _ if is_judges_own && self.part.operations.len() == 1 => &[Cause::ForeignValue],
            _ if fault.is_some_and(|it| it.kind == FaultKind::Kill) => {
                &[Cause::Unsaved, Cause::LogRules, Cause::Apply]
            }
            Contradiction::Old(_) => &[
                Cause::ReadWithoutMajority,
                Cause::ReadBeforeApply,
                Cause::LostWrite,
            ],
            _ => &[],
        };
        Diagnosis::new(causes, fault)
    }

    /// Looks for a write that was refused but seems to have taken effect, which would explain the wrong
    /// answer.
    fn refused_write(&self, last: &Record, reason: &Reason) -> Option<RefusedWrite<'a>> {
        let took_effect = |record| RefusedWrite {
            record,
            is_certain: true,
        };
        if reason.is_refused() {
            return self.part.source(self.history).map(took_effect);
        }
        // A failed compare-and-set does not say which value it found. A later answer may show it.
        if answer(last) != Some(&Answer::NotSwapped { found: None }) {
            return None;
        }
        let is_refused = |record: &&Record| {
            matches!(record.ended, Some((_, Completion::Fail)))
                && record.called_at < self.part.breaks_at
        };
        let mut later = self.on_key().filter(|it| it.called_at > last.called_at);
        let shown = later
            .find_map(seen)
            .and_then(|value| self.only_source(value));
        if let Some(source) = shown.filter(is_refused) {
            return Some(took_effect(source));
        }
        // Otherwise a recently refused write is suspect if its value reached any replica in a message between
        // replicas.
        let (run, since_us) = (self.run, self.shown(&self.part.operations[0]).called_us);
        let is_replicated = |record: &&Record| {
            let (from_us, until_us) = (self.shown(record).called_us, end_us(self.shown(last)));
            let value = proposed(record).map(|value| format!("{value:#}"));
            let reaches = |node, value: &str| {
                matches!(
                    trace::delivery(run, value, node, from_us, until_us),
                    Delivery::At(_)
                )
            };
            value.is_some_and(|value| (0..run.nodes.len()).any(|node| reaches(node, &value)))
        };
        let recent = self.on_key().rev().filter(is_refused).take(SUSPECTS_MAX);
        let mut recent = recent.filter(|record| end_us(self.shown(record)) >= since_us);
        let suspect = recent.find(is_replicated)?;
        Some(RefusedWrite {
            record: suspect,
            is_certain: false,
        })
    }

    fn blame_refusal(
        &self,
        RefusedWrite { record, is_certain }: RefusedWrite,
        wrong: &Operation,
        fault: Option<&'a Fault>,
    ) -> Diagnosis<'a> {
        let (run, write) = (self.run, self.shown(record));
        let answers = trace::sent_during(run, end_us(write), end_us(write));
        let answer = answers.iter().find(|it| it.to == write.client);
        // A compare-and-set that found another value was executed, so its effect comes from a second execution.
        let causes = if write.outcome == crate::data::run::Outcome::Ok {
            &[Cause::AppliedTwice, Cause::AnswersBeforeApply][..]
        } else {
            &[Cause::RefusesLoggedWrite]
        };
        let mut diagnosis = Diagnosis::new(causes, fault);
        let (Parties { client, node, at }, asked) = (self.parties(record), &write.asked);
        let refused = if is_certain {
            sentence!(refused_but_applied, node, client, asked, at)
        } else {
            sentence!(refused_but_replicated, node, client, asked, at)
        };
        let quote = answer.map(|it| sentence!(refusal_was, text = short(&it.text)));
        diagnosis
            .hints
            .push(refused.then(quote.unwrap_or_default()));
        if let (Some(old), Some(new)) = (Service::of(run, write), Service::of(run, wrong))
            && !run.states.is_empty()
            && let Some(change) =
                Leaders::of(run).change(old.node, new.node, write.called_us, end_us(wrong))
        {
            diagnosis.fault = change.fault.or(fault);
            diagnosis.hints.push(change.clue);
        }
        diagnosis
    }

    /// Returns the values that two answers show, if their writes overlapped. The order of the writes is then unknown,
    /// and so the earlier answer may be the stale one.
    pub(super) fn unordered_values<'r>(
        &self,
        earlier: &'r Record,
        last: &'r Record,
    ) -> Option<[&'r Value; 2]> {
        let values = [
            seen(earlier).filter(|_| written(earlier).is_none())?,
            seen(last)?,
        ];
        let (one, other) = (self.only_source(values[0])?, self.only_source(values[1])?);
        let is_ordered = is_before(other, one) || seen(one) == Some(values[1]);
        (!is_ordered).then_some(values)
    }

    /// Returns the request that asked to write this value to the failing key, if exactly one did.
    pub(super) fn only_source(&self, value: &Value) -> Option<&'a Record> {
        let mut sources = self.on_key().filter(|it| proposed(it) == Some(value));
        sources.next().filter(|_| sources.next().is_none())
    }

    /// Returns the injected fault that most likely caused the `wrong` answer, among the faults between
    /// `first` and that answer. `first` is the operation that the answer overlooks, or else the earliest
    /// contradicting one.
    ///
    /// Random message loss ranks last. Among other faults, those that can explain a missing value are
    /// preferred, and then those that hit the replicas which served the two operations.
    fn nearest_fault(&self, first: &Operation, wrong: &Operation) -> Option<&'a Fault> {
        let is_near = |fault: &&Fault| {
            fault.from_us <= end_us(wrong)
                && fault.until_us.saturating_add(AFTERMATH_US) >= first.called_us
        };
        let servers = [wrong, first].map(|operation| Service::of(self.run, operation));
        self.run.faults.iter().filter(is_near).max_by_key(|fault| {
            let hits = servers.map(|it| it.is_some_and(|it| fault.nodes.contains(&it.node)));
            // A replica may lack the newer value if the fault began before that value was written, or if the
            // fault was a kill.
            let explains = fault.from_us <= end_us(first) || fault.kind == FaultKind::Kill;
            (fault.kind != FaultKind::Loss, explains, hits)
        })
    }
}
