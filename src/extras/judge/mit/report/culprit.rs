//! Finds the RPC that did the damage, which may lie long before the failure, and makes it a step.

use raftarium_sentence::{Text, sentence};

use crate::data::failure::{Breach, Cause, Clue, LabAct, Seconds, Symptom};
use crate::data::run::{Failure, Step};
use crate::mit::calls::Call;
use crate::mit::replies::Meaning;
use crate::mit::rpc::Request;
use crate::mit::{Watch, When};

/// The RPCs behind a failure.
pub(super) struct RpcSteps {
    pub(super) culprit: Step,
    /// The earlier RPCs without which the guilty one would be harmless.
    pub(super) before: Vec<Step>,
    /// The causes that the guilty RPC leaves, if it narrows them down.
    causes: Vec<Cause>,
    /// The index after which the log has lost its entries.
    cut: Option<i64>,
}

impl RpcSteps {
    pub(super) fn of(culprit: Step) -> Self {
        Self {
            culprit,
            before: Vec::new(),
            causes: Vec::new(),
            cut: None,
        }
    }

    pub(super) fn after(mut self, earlier: Option<Step>) -> Self {
        self.before.extend(earlier);
        self
    }

    pub(super) fn because(self, cause: Cause) -> Self {
        Self {
            causes: vec![cause],
            ..self
        }
    }

    /// Marks the entry that the guilty RPC is about.
    pub(super) fn about(mut self, index: i64) -> Self {
        self.culprit.index = u64::try_from(index).ok();
        self
    }
}

impl Watch {
    pub(super) fn add_culprit(&mut self, failure: &mut Failure) {
        let node = self
            .names
            .iter()
            .position(|name| Some(name) == failure.node.as_ref());
        let at_us = failure.at_us;
        let when = node.map(|node| When { node, at_us });
        let steps = match failure.symptom.as_deref() {
            Some(Symptom::Lab { .. }) => when.and_then(|when| self.guilty_rpcs(when, failure)),
            _ if failure.is_outage() && self.stuck.is_none() => {
                self.endless_rejection(at_us, None).inspect(|_| {
                    // This clue counts the replies of all followers together, and so points elsewhere.
                    failure
                        .clues
                        .retain(|clue| !matches!(clue, Clue::AppendsAnswered(_)));
                })
            }
            _ => None,
        };
        let Some(RpcSteps {
            mut culprit,
            mut before,
            causes,
            cut,
        }) = steps
        else {
            return;
        };
        if let Some((when, index)) = when.zip(cut) {
            self.logs.note_loss(when, index);
        }
        if !causes.is_empty() {
            failure.causes = causes;
        }
        let last = failure.steps.pop().map(|last| Step {
            index: culprit.index,
            ..last
        });
        // An RPC's step replaces the check's step for the same time and peer, because it has more detail.
        failure.steps.retain(|old| {
            !before
                .iter()
                .chain([&culprit])
                .any(|new| (new.at_us, new.lane) == (old.at_us, old.lane))
        });
        culprit.is_culprit = true;
        before.push(culprit);
        failure.steps.append(&mut before);
        failure.steps.sort_by_key(|step| step.at_us);
        failure.steps.extend(last);
    }

    fn guilty_rpcs(&self, when: When, failure: &Failure) -> Option<RpcSteps> {
        let Symptom::Lab {
            breach,
            did,
            earlier,
            ..
        } = failure.symptom.as_deref()?
        else {
            return None;
        };
        let held = match earlier.as_ref().map(|earlier| &earlier.done) {
            Some(&(LabAct::StoredCommitted { index, .. } | LabAct::Accepted(index))) => Some(index),
            _ => None,
        };
        match *did {
            LabAct::Led { term, .. } if failure.may_be(Cause::VotesTwice) => {
                (0..self.names.len()).find_map(|node| self.second_vote(When { node, ..when }, term))
            }
            LabAct::Led { term, .. } | LabAct::LedMinority { term, .. } => {
                self.false_election(when, term)
            }
            LabAct::Granted { term, .. } => self.second_vote(when, term),
            LabAct::VotedForLog { .. } => {
                self.vote_for_older_log(when, |call| call.receiver == when.node)
            }
            LabAct::AskedForVotes { index, term } => self
                .misread_snapshot(when, index, term)
                .or_else(|| self.lost_entry(when, held?, Some(index))),
            LabAct::Rejected { .. } => self.lost_entry(when, held?, None),
            LabAct::AppliedOlderTerm { index, term } => self.older_term_commit(when, index, term),
            LabAct::AppliedEarly { index, .. } => self.early_commit(when, index),
            LabAct::Applied { index, .. } if *breach == Breach::AppliesOtherCommand => {
                self.wrong_entry(when, index)
            }
            LabAct::Delivered { index, holds: ..=0 } => self.empty_snapshot(when, Some(index)),
            LabAct::Lagged { .. } => self
                .empty_snapshot(when, None)
                .or_else(|| self.endless_rejection(when.at_us, Some(when.node))),
            LabAct::SavedOtherBytes | LabAct::AppliedOutOfOrder { .. } => {
                self.empty_snapshot(when, None)
            }
            _ => None,
        }
    }

    /// Explains why a peer no longer has the entry at `index`. `log_end` is where its log is known to end now.
    fn lost_entry(&self, when: When, index: i64, log_end: Option<i64>) -> Option<RpcSteps> {
        // That end comes from a `RequestVote`. If its fields are in doubt, the peer may have lost nothing.
        if log_end.is_some() && self.misreport.is_some() {
            return None;
        }
        let mut accepted = self.handled_by(when);
        accepted.retain(|call| !call.says(Meaning::No) && call.end().is_some());
        let last = accepted.iter().rposition(|call| call.end() >= Some(index));
        let (earlier, later) = accepted.split_at(last.map_or(0, |last| last + 1));
        let is_heartbeat = |call: &Call| {
            call.append()
                .is_some_and(|append| append.entries.is_empty())
        };
        let stored = earlier
            .iter()
            .rfind(|call| call.end() >= Some(index) && !is_heartbeat(call));
        let had = |call: &Call| call.reply.as_ref().map_or(0, |reply| reply.log.entry.index);
        let cuts = later
            .iter()
            .filter(|call| had(call) >= index && log_end.is_none_or(|end| call.end() == Some(end)));
        let cut = cuts.min_by_key(|call| is_heartbeat(call));
        let since_us = earlier
            .last()
            .and_then(|call| call.handled_us())
            .unwrap_or(0);
        // A late RPC that ends exactly where the log now ends explains the loss better than a restart.
        let is_explained = log_end.is_some() && cut.is_some_and(|call| !is_heartbeat(call));
        let restart_us = self.restart_since(when.node, since_us);
        if let Some(restart_us) = restart_us.filter(|_| !is_explained) {
            let (caller, receiver) = self.parties(stored?);
            let event = sentence!(
                unsaved,
                caller,
                receiver,
                end = stored?.end()?,
                restart = Seconds(restart_us)
            );
            return Some(RpcSteps {
                // A rejection shows only that this entry is gone.
                cut: log_end.is_none().then_some(index - 1),
                ..RpcSteps::of(stored?.request_step(&event)?).about(index)
            });
        }
        let (cut, end) = (cut?, cut?.end()?);
        let (sent, had) = (Seconds(cut.out.sent_us), had(cut));
        let (caller, receiver) = self.parties(cut);
        let event = match cut.append() {
            Some(append) => {
                let (previous, count) = (append.previous, (end - append.previous).max(0));
                sentence!(
                    short_append,
                    caller,
                    receiver,
                    sent,
                    previous,
                    count,
                    end,
                    had
                )
            }
            None => sentence!(short_snapshot, caller, receiver, sent, end, had),
        };
        let stored = stored.and_then(|call| self.acceptance_step(call));
        let steps = RpcSteps::of(cut.request_step(&event)?)
            .after(stored)
            .about(end + 1);
        // A heartbeat may end by chance at an index that a candidate sends by mistake.
        let mut causes = vec![Cause::LogCut];
        causes.extend((log_end.is_some() && !is_explained).then_some(Cause::VoteFields));
        Some(RpcSteps {
            cut: Some(end),
            causes,
            ..steps
        })
    }

    /// Blames the last change of a peer's log, if that was an `InstallSnapshot` and the log now ends with an earlier term.
    fn misread_snapshot(&self, when: When, index: i64, own_term: i64) -> Option<RpcSteps> {
        let changes_log = |call: &&Call| {
            !call.says(Meaning::No)
                && call.end().is_some()
                && call
                    .append()
                    .is_none_or(|append| !append.entries.is_empty())
        };
        let call = self.handled_by(when).into_iter().rfind(changes_log)?;
        let Request::Snapshot(snapshot) = &call.request else {
            return None;
        };
        let (end, term) = snapshot.end.zip(snapshot.end_term)?;
        if end > index
            || term <= own_term
            || self.restart_since(when.node, call.handled_us()?).is_some()
        {
            return None;
        }
        let cause = if end == index {
            Cause::SnapshotLastTerm
        } else {
            Cause::SuffixKept
        };
        let (caller, receiver) = self.parties(call);
        let event = sentence!(snapshot_end, caller, receiver, end, term);
        let step = call.request_step(&event)?;
        Some(RpcSteps::of(step).about(end).because(cause))
    }

    /// Explains why the leader of a term lacked the committed entry at `index`.
    pub(super) fn incomplete_leader(&self, when: When, term: i64, index: i64) -> Option<RpcSteps> {
        let node = self.votes.leader_of(term)?;
        let is_campaign =
            |call: &Call| call.caller == node && call.vote().is_some_and(|vote| vote.term == term);
        let campaign = self.calls.history.iter().find(|call| is_campaign(call))?;
        let log_end = campaign.vote()?.log_end?.index;
        let lost = self.lost_entry(
            When {
                node,
                at_us: campaign.out.sent_us,
            },
            index,
            Some(log_end),
        );
        if let Some(steps) = lost.filter(|steps| steps.cut.is_some()) {
            // The campaign has already shown the shorter log.
            return Some(RpcSteps { cut: None, ..steps });
        }
        let mut steps = self.vote_for_older_log(when, is_campaign)?;
        // A voter that has lost the entry in a restart grants the vote even if it compares logs correctly.
        let held_us = self.applies.started_us(index).unwrap_or(0)..=steps.culprit.at_us;
        let mut restarts = self.boots_us[steps.culprit.lane?].iter().skip(1);
        if restarts.any(|us| held_us.contains(us)) {
            steps.causes = vec![Cause::LogUnsaved, Cause::VotesForOlderLog];
        }
        Some(steps)
    }

    /// Blames the last `InstallSnapshot` that a peer has received, if it had no bytes.
    fn empty_snapshot(&self, when: When, index: Option<i64>) -> Option<RpcSteps> {
        let (call, snapshot) =
            self.handled_by(when)
                .into_iter()
                .rev()
                .find_map(|call| match &call.request {
                    Request::Snapshot(snapshot) if index.is_none() || snapshot.end == index => {
                        Some((call, snapshot))
                    }
                    _ => None,
                })?;
        let end = snapshot.end.filter(|&end| end > 0 && snapshot.is_empty)?;
        let restart = self
            .restart_since(call.caller, 0)
            .filter(|&us| us <= call.out.sent_us)
            .map(Seconds);
        let (caller, receiver) = self.parties(call);
        let event = match restart {
            Some(at) => sentence!(empty_snapshot_after_restart, caller, receiver, end, at),
            None => sentence!(empty_snapshot, caller, receiver, end),
        };
        Some(RpcSteps::of(call.request_step(&event)?))
    }

    /// Returns the calls that have reached a peer by this time, in the order in which it handled them.
    pub(in crate::mit) fn handled_by(&self, when: When) -> Vec<&Call> {
        let has_arrived = |call: &&Call| {
            call.receiver == when.node && call.out.arrived_us.is_some_and(|us| us <= when.at_us)
        };
        let mut calls: Vec<&Call> = self.calls.history.iter().filter(has_arrived).collect();
        calls.sort_by_key(|call| {
            call.reply
                .as_ref()
                .map_or((call.handled_us(), usize::MAX), |reply| {
                    (call.handled_us(), reply.number)
                })
        });
        calls
    }

    /// Returns the calls of a peer whose replies have reached it by this time, in that order.
    pub(super) fn returned_to(&self, when: When) -> Vec<&Call> {
        let has_returned = |call: &&Call| {
            call.caller == when.node && call.returned_us().is_some_and(|us| us <= when.at_us)
        };
        let mut calls: Vec<&Call> = self.calls.history.iter().filter(has_returned).collect();
        calls.sort_by_key(|call| call.returned_us());
        calls
    }

    pub(super) fn acceptance_step(&self, call: &Call) -> Option<Step> {
        let append = call.append()?;
        let (caller, receiver) = self.parties(call);
        let (term, end) = (append.term, append.end);
        call.request_step(&sentence!(accepted, caller, receiver, term, end))
    }

    /// Returns the names of an RPC's caller and receiver.
    pub(super) fn parties(&self, call: &Call) -> (&str, &str) {
        (&self.names[call.caller], &self.names[call.receiver])
    }
}

impl Call {
    /// Returns the step in which a request is handled.
    pub(super) fn request_step(&self, event: &Text) -> Option<Step> {
        let step = Step::of(self.handled_us()?, Some(self.receiver), event);
        Some(Step {
            message: Some(self.out.message?),
            ..step
        })
    }

    /// Returns the step in which a reply arrives.
    pub(super) fn reply_step(&self, event: &Text) -> Option<Step> {
        let step = Step::of(self.returned_us()?, Some(self.caller), event);
        Some(Step {
            message: Some(self.reply.as_ref()?.back.message?),
            ..step
        })
    }
}
