//! Finds the guilty RPC of a failure that is about votes or leaders.

use raftarium_sentence::sentence;

use super::culprit::RpcSteps;
use crate::data::failure::{Cause, Seconds};
use crate::data::run::Step;
use crate::mit::calls::Call;
use crate::mit::replies::Meaning;
use crate::mit::{Watch, When};

impl Watch {
    /// Explains how a peer came to lead a term that it has not won.
    pub(super) fn false_election(&self, when: When, term: i64) -> Option<RpcSteps> {
        let is_campaign = |call: &&Call| {
            call.caller == when.node && call.vote().is_some_and(|vote| vote.term == term)
        };
        let campaign = self.calls.history.iter().find(is_campaign);
        let news = self.news_of_term(when, term);
        let since_us = campaign
            .map(|call| call.out.sent_us)
            .or(news.as_ref().map(|steps| steps.culprit.at_us))?;
        let mut replies = self.returned_to(when);
        replies.retain(|call| call.vote().is_some());
        // A reply may wait for the lock while the next election begins, so the last one always counts.
        let old = replies.partition_point(|call| call.returned_us() < Some(since_us));
        let kept = usize::from(campaign.is_some() && old == replies.len());
        replies.drain(..old.saturating_sub(kept));
        let Some(stale) = replies
            .iter()
            .rfind(|call| granted_term(call).is_some_and(|asked| asked < term))
        else {
            if campaign.is_none() {
                return news;
            }
            let last = replies.last().filter(|call| call.term() == Some(term))?;
            let (caller, receiver) = self.parties(last);
            let needed = self.names.len() / 2 + 1;
            let event = if last.says(Meaning::No) {
                sentence!(last_refusal, caller, receiver, needed)
            } else {
                sentence!(last_vote, caller, receiver, needed)
            };
            return Some(RpcSteps::of(last.reply_step(&event)?));
        };
        let asked = granted_term(stale)?;
        let (caller, receiver) = self.parties(stale);
        let event = sentence!(stale_vote, caller, receiver, asked, term);
        let steps = RpcSteps::of(stale.reply_step(&event)?);
        Some(
            steps
                .after(self.vote_step(stale, asked))
                .because(Cause::VotesMiscounted),
        )
    }

    /// Blames the first request or reply that told a peer of this term.
    fn news_of_term(&self, when: When, term: i64) -> Option<RpcSteps> {
        let request = self
            .handled_by(when)
            .into_iter()
            .find(|call| call.term() == Some(term));
        let reply = self.returned_to(when).into_iter().find(|call| {
            call.reply
                .as_ref()
                .is_some_and(|reply| reply.term == Some(term))
        });
        let steps = [
            request.and_then(|call| {
                let (caller, receiver) = self.parties(call);
                call.request_step(&sentence!(new_term_in_request, caller, receiver, term))
            }),
            reply.and_then(|call| {
                let (caller, receiver) = self.parties(call);
                call.reply_step(&sentence!(new_term_in_reply, caller, receiver, term))
            }),
        ];
        // Every peer starts in term 0, and a term below its own is no news either.
        let passed_us = self
            .calls
            .history
            .iter()
            .find(|call| call.caller == when.node && call.term() > Some(term))
            .map_or(u64::MAX, |call| call.out.sent_us);
        steps
            .into_iter()
            .flatten()
            .filter(|step| term > 0 && step.at_us <= passed_us)
            .min_by_key(|step| step.at_us)
            .map(RpcSteps::of)
    }

    /// Blames a vote that a peer has granted in a term in which it had voted for another peer, or for itself.
    pub(super) fn second_vote(&self, when: When, term: i64) -> Option<RpcSteps> {
        let mut granted = self.handled_by(when);
        granted.retain(|call| granted_term(call) == Some(term) && call.caller != when.node);
        let last = granted.last()?;
        let first = granted.iter().find(|call| call.caller != last.caller);
        let first_us = match first {
            Some(call) => call.handled_us()?,
            None => self.votes.campaign_us(when.in_term(term))?,
        };
        let restart = self
            .restart_since(when.node, first_us)
            .filter(|&us| Some(us) <= last.handled_us());
        let (caller, receiver) = self.parties(last);
        let mut voted = match first {
            Some(call) => sentence!(voted_for_other, first = self.names[call.caller]),
            None if self.votes.leader_of(term) == Some(when.node) => sentence!(won_term),
            None => sentence!(voted_for_itself),
        };
        if let Some(us) = restart {
            voted = sentence!(before_restart, voted, at = Seconds(us));
        }
        let event = sentence!(second_vote, caller, receiver, term, voted);
        let first = first.and_then(|call| self.vote_step(call, term));
        let cause = restart.map_or(Cause::VotesTwice, |_| Cause::VoteUnsaved);
        Some(
            RpcSteps::of(last.request_step(&event)?)
                .after(first)
                .because(cause),
        )
    }

    fn vote_step(&self, call: &Call, term: i64) -> Option<Step> {
        let (caller, receiver) = self.parties(call);
        call.request_step(&sentence!(granted, caller, receiver, term))
    }

    /// Blames the last vote that fits, among those for a log that is less up to date than the voter's.
    pub(super) fn vote_for_older_log(
        &self,
        when: When,
        fits: impl Fn(&Call) -> bool,
    ) -> Option<RpcSteps> {
        let calls = self.calls.history.iter().rev();
        let mut granted = calls.filter(|call| {
            granted_term(call).is_some() && call.handled_us() <= Some(when.at_us) && fits(call)
        });
        granted.find_map(|call| {
            let (theirs, own) = (call.vote()?.log_end?, call.reply.as_ref()?.log.entry);
            let (caller, receiver) = self.parties(call);
            let event = sentence!(
                older_log,
                caller,
                receiver,
                index = theirs.index,
                term = theirs.term,
                own_index = own.index,
                own_term = own.term
            );
            let step = call
                .request_step(&event)
                .filter(|_| (theirs.term, theirs.index) < (own.term, own.index))?;
            Some(RpcSteps::of(step).about(own.index))
        })
    }
}

/// Returns the term of a real vote that was granted.
fn granted_term(call: &Call) -> Option<i64> {
    call.vote()
        .filter(|vote| vote.is_binding && call.says(Meaning::Yes))
        .map(|vote| vote.term)
}
