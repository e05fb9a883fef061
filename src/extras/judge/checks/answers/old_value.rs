//! Turns the evidence about an answer that overlooks an earlier write into advice. If the evidence can't
//! distinguish a stale read from a lost write, the advice names both.

use raftarium_history::Operation;
use raftarium_sentence::{Join, Text, sentence};

use super::cause::Diagnosis;
use super::end_us;
use super::leaders::{Change, Leaders, Position, hedged};
use super::oversight::{Conclusion, Oversight};
use super::trace::Delivery;
use crate::data::failure::{Anomaly, CAUSES_MAX, Cause, Loss, Server};
use crate::data::run::{Fault, FaultKind, Run};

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
            diagnosis.causes = vec![Cause::VotesTwice, Cause::VotesMiscounted, Cause::Unsaved];
            diagnosis.fault = diagnosis.fault.or(nearest);
            return diagnosis;
        }
        diagnosis.hints.extend(self.observations(run, conclusion));
        // A replica may hear from a majority that lacks the value, for example because it has rejected the entry.
        if let Some(holders) = &self.minority
            && matches!(conclusion, Conclusion::Lost | Conclusion::Undecided)
        {
            let holders = holders.iter().map(|&node| run.name(node));
            let fact = sentence!(
                acknowledged_with_minority,
                node = run.name(old),
                value = format!("{:#}", self.value),
                holders = Text::list(Join::And, holders),
                all = run.nodes.len()
            );
            diagnosis.hints.insert(0, fact);
            diagnosis.causes.insert(0, Cause::AnswersWithoutMajority);
            diagnosis.causes.truncate(CAUSES_MAX);
        }
        let is_about_change = !matches!(
            conclusion,
            Conclusion::StaleReplica | Conclusion::OldLeaderCommits
        );
        // Mention the change of leader only if the answering replica heard from a majority, or if the run
        // shows leaders. Otherwise two different replicas may have answered without any election.
        if let Some(Change { fault, clue, .. }) = change.filter(|change| {
            is_about_change && (change.is_seen || !matches!(self.position, Position::Behind(_)))
        }) && (self.service.has_majority == Some(true) || !run.states.is_empty())
        {
            diagnosis.hints.push(clue);
            diagnosis.fault = restart.or(fault).or(diagnosis.fault);
        }
        if let Some(state) = self
            .successor
            .filter(|_| !is_stale && self.comeback.is_none())
        {
            let fact = sentence!(replaced_before_write, node = run.name(old));
            diagnosis.hints.push(hedged(state, &fact));
            if matches!(conclusion, Conclusion::Lost | Conclusion::Unreplicated) {
                diagnosis.causes = vec![
                    Cause::AnswersByIndex,
                    Cause::FollowerCommit,
                    Cause::LogRules,
                ];
            }
        }
        diagnosis
    }

    fn loss(&self, restart: Option<&'a Fault>, has_new_leader: bool) -> Diagnosis<'a> {
        let (causes, loss): (&[Cause], _) = match restart {
            _ if self.delivery == Delivery::Never => (
                &[
                    Cause::VotesForOlderLog,
                    Cause::TooFewCopies,
                    Cause::ConfirmedEntryLost,
                ],
                Loss::NewLeader,
            ),
            Some(_) if has_new_leader => (
                &[Cause::Unsaved, Cause::LogRules, Cause::Apply],
                Loss::RestartAndNewLeader,
            ),
            Some(_) => (
                &[Cause::Unsaved, Cause::LogRules, Cause::Apply],
                Loss::Restart,
            ),
            None if has_new_leader => (&[Cause::LogRules, Cause::Apply], Loss::NewLeader),
            // Both compare-and-sets may have been checked against the same old value. The first write was
            // then overlooked, not undone.
            None if matches!(self.wrong.request, Some(Operation::Cas { .. })) => {
                (&[Cause::WriteUndone], Loss::Overlooked)
            }
            None => (&[Cause::WriteUndone], Loss::Undone),
        };
        let is_acknowledged = self.is_acknowledged;
        let anomaly = Anomaly::Lost {
            loss,
            is_acknowledged,
        };
        Diagnosis {
            hints: vec![sentence!(lost, anomaly, loss)],
            anomaly: Some(anomaly),
            ..Diagnosis::new(causes, restart)
        }
    }

    /// Returns the evidence that speaks for a cause.
    fn observations(&self, run: &Run, conclusion: Conclusion) -> Vec<Text> {
        let (node, value) = (run.name(self.service.node), format!("{:#}", self.value));
        let mut hints = Vec::new();
        if self.earlier_service.has_majority == Some(false) {
            let node = run.name(self.earlier_service.node);
            hints.push(if self.is_acknowledged {
                sentence!(acknowledged_without_majority, node, value)
            } else {
                sentence!(returned_without_majority, node, value)
            });
        }
        match self.service.has_majority {
            _ if run.nodes.len() == 1 => {}
            Some(false) => hints.push(sentence!(without_majority, node)),
            Some(true) if self.service.is_replicated => {
                hints.push(sentence!(replicated_to_majority, node));
            }
            Some(true) => hints.push(sentence!(with_majority, node)),
            None => {}
        }
        if let Position::Behind(state) = self.position {
            let fact = sentence!(
                former_leader,
                node,
                leader = run.name(state.node),
                term = state.term,
                at = run.at(state.at_us)
            );
            hints.push(hedged(state, &fact));
        }
        if let Position::Leader(state) = self.position
            && matches!(
                conclusion,
                Conclusion::NotYetApplied | Conclusion::Undecided
            )
            && self.later_write.is_none()
            && state.at_us > self.earlier.called_us
        {
            let fact = sentence!(new_leader, node);
            hints.push(hedged(state, &fact));
        }
        if let Some(later) = self.comeback.map(|comeback| comeback.operation) {
            hints.push(sentence!(
                came_back,
                value,
                node = Server(later.answered_by.map(|it| run.name(it).into())),
                at = run.at(end_us(later))
            ));
        }
        if !self.is_acknowledged && matches!(conclusion, Conclusion::Lost | Conclusion::Undecided) {
            hints.push(sentence!(unacknowledged, value));
        }
        if conclusion == Conclusion::Lost {
            hints.extend(
                self.later_write
                    .map(|write| sentence!(later_write, node, at = run.at(end_us(write)))),
            );
            match self.delivery {
                Delivery::Unknown => {}
                Delivery::Never => hints.push(sentence!(not_delivered, node, value)),
                Delivery::At(at_us) => {
                    hints.push(sentence!(delivered, node, value, at = run.at(at_us)));
                }
            }
        }
        hints
    }
}
