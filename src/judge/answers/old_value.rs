//! Turns the evidence about an answer that overlooks an earlier write into advice. If the evidence can't
//! distinguish a stale read from a lost write, the advice names both.

use super::cause::Diagnosis;
use super::end_us;
use super::leaders::{Change, Leaders, Position, hedged};
use super::oversight::{Conclusion, Oversight};
use super::trace::Delivery;
use crate::failure::Cause;
use crate::run::{Fault, FaultKind, Run};

impl<'a> Oversight<'a> {
    /// Returns the advice. `nearest` is the fault to name if the evidence points to no other.
    pub(super) fn diagnose(&self, run: &'a Run, nearest: Option<&'a Fault>) -> Diagnosis<'a> {
        let (old, new) = (self.earlier_service.node, self.service.node);
        let (from_us, until_us) = (self.earlier.called_us, end_us(self.wrong));
        let leaders = Leaders::of(run);
        let is_cut_off = nearest.is_some_and(|fault| {
            !matches!(fault.kind, FaultKind::Kill | FaultKind::Loss)
                && fault.nodes.contains(&new)
                && fault.from_us <= end_us(self.earlier)
                && old != new
        });
        let conclusion = self.conclusion(is_cut_off);
        let change = leaders.change(old, new, end_us(self.earlier), until_us);
        // A kill counts only if the replica restarted before the wrong answer: a replica that stays down
        // can't spread its loss of state to others.
        let restarts = run.faults.iter().filter(|fault| {
            fault.kind == FaultKind::Kill && from_us <= fault.from_us && fault.until_us < until_us
        });
        let restart = restarts.max_by_key(|fault| (fault.nodes.contains(&new), fault.nodes.len()));

        let mut diagnosis = match conclusion {
            Conclusion::StaleReplica => Diagnosis::new(&[Cause::ReadWithoutMajority], nearest),
            Conclusion::NotYetApplied => Diagnosis::new(&[Cause::ReadBeforeApply], nearest),
            Conclusion::Unreplicated => Diagnosis::new(&[Cause::AnswersWithoutMajority], nearest),
            Conclusion::OldLeaderCommits => Diagnosis::new(&[Cause::OldLeaderCommits], nearest),
            Conclusion::Undecided => Diagnosis::new(
                &[
                    Cause::ReadWithoutMajority,
                    Cause::ReadBeforeApply,
                    Cause::LostWrite,
                ],
                nearest,
            ),
            Conclusion::Lost => self.loss(restart, change.is_some()),
        };
        let is_stale = matches!(
            conclusion,
            Conclusion::StaleReplica | Conclusion::NotYetApplied
        );
        if let Some(rivals) = leaders.rivals(from_us, until_us).filter(|_| !is_stale) {
            diagnosis.hints.push(rivals);
            diagnosis.causes = &[Cause::VotesTwice, Cause::VotesMiscounted, Cause::Unsaved];
            diagnosis.fault = diagnosis.fault.or(nearest);
            return diagnosis;
        }
        diagnosis.hints.extend(self.observations(run, conclusion));
        let is_about_change = !matches!(
            conclusion,
            Conclusion::StaleReplica | Conclusion::OldLeaderCommits
        );
        // Mention the change of leader only if the answering replica heard from a majority, or if the run
        // shows leaders. Otherwise two different replicas may have answered without any election.
        if let Some(Change {
            fault, sentence, ..
        }) = change.filter(|change| {
            is_about_change && (change.is_seen || !matches!(self.position, Position::Behind(_)))
        }) && (self.service.has_majority == Some(true) || !run.states.is_empty())
        {
            diagnosis.hints.push(sentence);
            diagnosis.fault = restart.or(fault).or(diagnosis.fault);
        }
        if let Some(state) = self
            .successor
            .filter(|_| !is_stale && self.comeback.is_none())
        {
            let statement = format!(
                "{} had been replaced before it acknowledged the write",
                run.name(old)
            );
            diagnosis.hints.push(hedged(state, &statement));
            if matches!(conclusion, Conclusion::Lost | Conclusion::Unreplicated) {
                diagnosis.causes = &[
                    Cause::AnswersByIndex,
                    Cause::FollowerCommit,
                    Cause::LogRules,
                ];
            }
        }
        diagnosis
    }

    fn loss(&self, restart: Option<&'a Fault>, has_new_leader: bool) -> Diagnosis<'a> {
        let (loss, causes, when): (_, &[Cause], _) = match restart {
            _ if self.delivery == Delivery::Never => (
                "was lost",
                &[
                    Cause::VotesForOlderLog,
                    Cause::TooFewCopies,
                    Cause::ConfirmedEntryLost,
                ],
                "when the leader changed",
            ),
            Some(_) if has_new_leader => (
                "was lost",
                &[Cause::Unsaved, Cause::LogRules, Cause::Apply],
                "across a restart and a change of leader",
            ),
            Some(_) => (
                "was lost",
                &[Cause::Unsaved, Cause::LogRules, Cause::Apply],
                "across a restart",
            ),
            None if has_new_leader => (
                "was lost",
                &[Cause::LogRules, Cause::Apply],
                "when the leader changed",
            ),
            // Both compare-and-sets may have been checked against the same old value. The first write was
            // then overlooked, not undone.
            None if self.wrong.asked.starts_with("cas") => (
                "was overlooked",
                &[Cause::WriteUndone],
                "by the same replica",
            ),
            None => ("was undone", &[Cause::WriteUndone], "by the same replica"),
        };
        let subject = if self.is_acknowledged {
            "An acknowledged write"
        } else {
            "A write that a client had seen"
        };
        Diagnosis {
            title: Some(format!("{subject} {loss}")),
            hints: vec![format!("{subject} {loss} {when}.")],
            ..Diagnosis::new(causes, restart)
        }
    }

    /// Returns the evidence that speaks for a cause, as sentences.
    fn observations(&self, run: &Run, conclusion: Conclusion) -> Vec<String> {
        let (node, value) = (run.name(self.service.node), self.value);
        let mut hints = Vec::new();
        if self.earlier_service.has_majority == Some(false) {
            let other = run.name(self.earlier_service.node);
            let did = if self.is_acknowledged {
                "acknowledged"
            } else {
                "returned"
            };
            hints.push(format!(
                "{other} {did} the value {value:#} without hearing from a majority after the request arrived."
            ));
        }
        match self.service.has_majority {
            _ if run.nodes.len() == 1 => {}
            Some(false) => hints.push(format!(
                "{node} gave the wrong answer without hearing from a majority after the request arrived."
            )),
            Some(true) if self.service.is_replicated => {
                hints.push(format!(
                    "{node} sent the request to the other replicas like any log entry, and heard from a majority before it answered."
                ));
            }
            Some(true) => hints.push(format!("{node} heard from a majority before it answered.")),
            None => {}
        }
        if let Position::Behind(state) = self.position {
            let (leader, at) = (run.name(state.node), run.time(state.at_us));
            let statement = format!(
                "{node} was not the current leader: {leader} had been elected for term {} at {at}",
                state.term
            );
            hints.push(hedged(state, &statement));
        }
        if let Position::Leader(state) = self.position
            && matches!(
                conclusion,
                Conclusion::NotYetApplied | Conclusion::Undecided
            )
            && self.later_write.is_none()
            && state.at_us > self.earlier.called_us
        {
            let statement = format!(
                "{node} was a new leader that had acknowledged no later write before this request, so it may not have known which entries were committed"
            );
            hints.push(hedged(state, &statement));
        }
        if let Some(later) = self.comeback.map(|comeback| comeback.operation) {
            let finder = later.answered_by.map_or("the store", |it| run.name(it));
            let at = run.time(end_us(later));
            hints.push(format!(
                "The value {value:#} came back: {finder} showed it at {at}."
            ));
        }
        if !self.is_acknowledged && matches!(conclusion, Conclusion::Lost | Conclusion::Undecided) {
            hints.push(format!("The write of {value:#} had not been acknowledged, so the earlier answer may have shown an entry that was not committed."));
        }
        if conclusion == Conclusion::Lost {
            hints.extend(self.later_write.map(|write| {
                let at = run.time(end_us(write));
                format!("{node} still gave the old value after it had acknowledged a later write at {at}.")
            }));
            match self.delivery {
                Delivery::Unknown => {}
                Delivery::Never => hints.push(format!("No message with the value {value:#} had reached {node}.")),
                Delivery::At(at_us) => hints.push(format!(
                    "A message with the value {value:#} reached {node} at {}. So {node} may have rejected the entry, removed it, or never applied it.",
                    run.time(at_us)
                )),
            }
        }
        hints
    }
}
