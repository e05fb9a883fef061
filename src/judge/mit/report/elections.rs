//! Finds the guilty RPC of a failure that is about votes or leaders.

use super::culprit::Story;
use crate::data::failure::{Cause, RpcEvent, Seconds};
use crate::mit::calls::Call;
use crate::mit::replies::Meaning;
use crate::mit::{Watch, When};

impl Watch {
    /// Explains how a peer came to lead a term that it has not won.
    pub(super) fn false_election(&self, when: When, term: i64) -> Option<Story> {
        let is_campaign = |call: &&Call| {
            call.caller == when.node && call.vote().is_some_and(|vote| vote.term == term)
        };
        let campaign = self.calls.history.iter().find(is_campaign);
        let news = self.news_of_term(when, term);
        let since_us = campaign
            .map(|call| call.out.sent_us)
            .or(news.as_ref().map(|story| story.culprit.at_us))?;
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
            let event = RpcEvent::LastVote {
                is_granted: !last.says(Meaning::No),
                needed: self.names.len() / 2 + 1,
            };
            return Some(Story::of(self.reply_step(last, event)?));
        };
        let asked = granted_term(stale)?;
        let story = Story::of(self.reply_step(stale, RpcEvent::StaleVote { asked, term })?);
        Some(
            story
                .after(self.request_step(stale, RpcEvent::Granted { term: asked }))
                .because(Cause::VotesMiscounted),
        )
    }

    /// Blames the first request or reply that told a peer of this term.
    fn news_of_term(&self, when: When, term: i64) -> Option<Story> {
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
            request.and_then(|call| self.request_step(call, RpcEvent::NewTermInRequest { term })),
            reply.and_then(|call| self.reply_step(call, RpcEvent::NewTermInReply { term })),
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
            .map(Story::of)
    }

    /// Blames a vote that a peer has granted in a term in which it had voted for another peer, or for itself.
    pub(super) fn second_vote(&self, when: When, term: i64) -> Option<Story> {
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
        let event = RpcEvent::SecondVote {
            term,
            first: first.map(|call| self.names[call.caller].clone()),
            has_led: self.votes.leader_of(term) == Some(when.node),
            restart: restart.map(Seconds),
        };
        let first = first.and_then(|call| self.request_step(call, RpcEvent::Granted { term }));
        let cause = restart.map_or(Cause::VotesTwice, |_| Cause::VoteUnsaved);
        Some(
            Story::of(self.request_step(last, event)?)
                .after(first)
                .because(cause),
        )
    }

    /// Blames the last vote that fits, among those for a log that is less up to date than the voter's.
    pub(super) fn vote_for_older_log(
        &self,
        when: When,
        fits: impl Fn(&Call) -> bool,
    ) -> Option<Story> {
        let calls = self.calls.history.iter().rev();
        let mut granted = calls.filter(|call| {
            granted_term(call).is_some() && call.handled_us() <= Some(when.at_us) && fits(call)
        });
        granted.find_map(|call| {
            let (theirs, own) = (call.vote()?.log_end?, call.reply.as_ref()?.log.entry);
            let event = RpcEvent::OlderLog {
                index: theirs.index,
                term: theirs.term,
                own_index: own.index,
                own_term: own.term,
            };
            let step = self
                .request_step(call, event)
                .filter(|_| (theirs.term, theirs.index) < (own.term, own.index))?;
            Some(Story::of(step).about(own.index))
        })
    }
}

/// Returns the term of a real vote that was granted.
fn granted_term(call: &Call) -> Option<i64> {
    call.vote()
        .filter(|vote| vote.is_binding && call.says(Meaning::Yes))
        .map(|vote| vote.term)
}
