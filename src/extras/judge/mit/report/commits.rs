//! Finds the guilty RPC of a failure that is about an applied entry.

use raftarium_sentence::sentence;

use super::culprit::RpcSteps;
use crate::mit::calls::Call;
use crate::mit::replies::Meaning;
use crate::mit::{Watch, When};

impl Watch {
    /// Blames the reply that gave an entry from an earlier term its majority (Figure 8).
    pub(super) fn older_term_commit(&self, when: When, index: i64, term: i64) -> Option<RpcSteps> {
        let leader = When {
            node: self.votes.leader_of(term)?,
            ..when
        };
        let mut followers = std::collections::BTreeSet::new();
        let call = self
            .returned_to(leader)
            .into_iter()
            .filter(|call| {
                call.term() == Some(term) && call.end() >= Some(index) && !call.says(Meaning::No)
            })
            .filter(|call| followers.insert(call.receiver))
            .nth((self.names.len() / 2).checked_sub(1)?)?;
        let last = call.append()?.ids().last()?;
        let (caller, receiver) = self.parties(call);
        let event = sentence!(
            older_term,
            caller,
            receiver,
            end = last.index,
            entry_term = last.term,
            term
        );
        let step = call.reply_step(&event).filter(|_| last.term < term)?;
        Some(
            RpcSteps::of(step)
                .after(self.acceptance_step(call))
                .about(index),
        )
    }

    /// Explains why an index was applied that no majority has.
    pub(super) fn early_commit(&self, when: When, index: i64) -> Option<RpcSteps> {
        let is_own = |call: &&Call| call.caller == when.node && call.out.sent_us <= when.at_us;
        let led = self
            .calls
            .history
            .iter()
            .filter(is_own)
            .filter_map(Call::append)
            .map(|append| append.term)
            .max();
        let followed = self
            .handled_by(when)
            .into_iter()
            .rfind(|call| call.append().is_some() && call.term() > led);
        let Some(call) = followed else {
            return self.miscounted_reply(when, index, led?);
        };
        let append = call.append()?;
        match append.commit? {
            commit if commit < index => {
                let (caller, receiver) = self.parties(call);
                let event = sentence!(beyond_commit, caller, receiver, commit, index);
                Some(RpcSteps::of(call.request_step(&event)?).about(index))
            }
            _ => self.miscounted_reply(
                When {
                    node: call.caller,
                    at_us: call.out.sent_us,
                },
                index,
                append.term,
            ),
        }
    }

    /// Blames a reply that the leader of `term` may have taken for a copy of the entry at `index`.
    fn miscounted_reply(&self, leader: When, index: i64, term: i64) -> Option<RpcSteps> {
        let since_us = self.votes.campaign_us(leader.in_term(term))?;
        let mut replies = self.returned_to(leader);
        replies.retain(|call| call.append().is_some() && call.returned_us() >= Some(since_us));
        let is_stale = |call: &Call| call.term() < Some(term) && !call.says(Meaning::No);
        let reaching = replies
            .iter()
            .rfind(|call| is_stale(call) && call.end() >= Some(index));
        // Any other reply can only have counted if the entry existed when it arrived.
        let started_us = self.applies.started_us(index).unwrap_or(0);
        let call = reaching.or(replies
            .last()
            .filter(|call| call.returned_us() >= Some(started_us)))?;
        let (asked, end) = (call.term()?, call.end()?);
        let (caller, receiver) = self.parties(call);
        let event = if is_stale(call) {
            sentence!(stale_acceptance, caller, receiver, asked, end, term)
        } else if call.says(Meaning::No) {
            sentence!(last_rejection, caller, receiver, index)
        } else if end < index {
            sentence!(short_acceptance, caller, receiver, end, index)
        } else {
            sentence!(
                last_acceptance,
                caller,
                receiver,
                index,
                needed = self.names.len() / 2 + 1
            )
        };
        let accepted = self
            .acceptance_step(call)
            .filter(|_| call.says(Meaning::Yes));
        Some(
            RpcSteps::of(call.reply_step(&event)?)
                .after(accepted)
                .about(index),
        )
    }

    /// Explains why a peer has applied another entry at this index than the others.
    pub(super) fn wrong_entry(&self, when: When, index: i64) -> Option<RpcSteps> {
        let own_term = self.applies.conflicting_term?;
        let mut calls = self.handled_by(when);
        calls.retain(|call| call.append().is_some_and(|append| append.term > own_term));
        if self.applies.term_at(index)? < own_term {
            return self.incomplete_leader(when, own_term, index);
        }
        let covering = calls
            .iter()
            .find(|call| call.end() >= Some(index) && call.says(Meaning::Yes));
        let call = covering.or_else(|| {
            calls.iter().rfind(|call| {
                call.append()
                    .is_some_and(|append| append.commit >= Some(index))
            })
        })?;
        let append = call.append()?;
        let (caller, receiver) = self.parties(call);
        let event = if append.end < index {
            sentence!(
                unmatched_commit,
                caller,
                receiver,
                commit = append.commit?,
                end = append.end,
                index,
                own_term
            )
        } else if append.previous < index && !call.says(Meaning::No) {
            sentence!(kept_conflict, caller, receiver, index, own_term)
        } else {
            sentence!(
                mismatch,
                caller,
                receiver,
                previous = append.previous,
                previous_term = append.previous_term?,
                index,
                own_term
            )
        };
        Some(RpcSteps::of(call.request_step(&event)?).about(index))
    }
}
