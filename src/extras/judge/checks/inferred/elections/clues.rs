//! Collects the clues, steps and causes of a failed election.

use raftarium_sentence::{Text, sentence};

use super::{Election, Elections, Ending};
use crate::checks::inferred::is_client_request;
use crate::checks::inferred::outage::Diagnosis;
use crate::checks::inferred::rpc::{Body, RpcKind};
use crate::data::failure::{Cause, Citation, Clue, Length, Names};
use crate::data::run::{Message, Step};

impl Elections<'_> {
    pub(super) fn describe(&self, election: &Election, result: Ending) -> Diagnosis {
        let run = self.outage.run;
        let (lane, name) = (Some(election.candidate), run.name(election.candidate));
        let votes = if election.is_pre_vote {
            sentence!(pre_votes)
        } else {
            sentence!(votes)
        };
        let request = match election.term {
            Some(term) => sentence!(asked_in_term, node = name, votes, term),
            None => sentence!(asked_at, node = name, votes, at = run.at(election.at_us)),
        };
        let (explained, cause) = self.explain(election, &request, result);
        let mut diagnosis = Diagnosis {
            steps: vec![Step::of(election.at_us, lane, &request).citing(Some(election.request))],
            hints: vec![Clue::OfMessage(
                explained,
                self.decisive_message(election, result),
            )],
            causes: vec![cause],
        };
        if result == Ending::Answered {
            diagnosis.causes.push(Cause::VoteRefused);
        }
        // Without state reports, a winner that sends nothing looks like a candidate that does not count.
        if cause == Cause::VotesNotCounted && !self.outage.is_reported {
            if let Some(claim) = self.claim(election) {
                diagnosis.hints.push(claim);
                diagnosis.causes.insert(0, Cause::WinnerSilent);
            } else {
                diagnosis.causes.push(Cause::WinnerSilent);
            }
        }
        self.add_replies(election, &mut diagnosis);
        if let Some(ended_us) = election.ended_us.filter(|_| election.is_repeated) {
            let event = sentence!(repeated_election, node = name);
            diagnosis.steps.push(Step::of(ended_us, lane, &event));
        }
        diagnosis
    }

    /// Returns a clue if the candidate began to name itself as `leader` between the replies and its next election.
    fn claim(&self, election: &Election) -> Option<Clue> {
        let run = self.outage.run;
        let node = election.candidate;
        let names_itself = |message: &Message| {
            message.from == node
                && !is_client_request(message)
                && Body::of(&message.text).leader() == Some(run.name(node))
        };
        let mut later = self.all.iter().filter(|other| other.at_us > election.at_us);
        let next = later.find(|other| other.candidate == node);
        let until_us = next.map_or(self.outage.until_us, |next| next.at_us);
        let message = (election.request..run.messages.len())
            .take_while(|&index| run.messages[index].sent_us <= until_us)
            .find(|&index| names_itself(&run.messages[index]))?;
        let sent_us = run.messages[message].sent_us;
        let at = run.at(sent_us);
        let text = sentence!(named_itself, node = run.name(node), at);
        // Some candidates name themselves before they have won.
        let replies = election.timely().filter(|reply| {
            reply.index < message
                && reply.arrived_us <= Some(sent_us)
                && reply.rpc.accepted != Some(false)
        });
        (replies.count() >= run.nodes.len() / 2)
            .then_some(Clue::OfMessage(text, Citation { message, node }))
    }

    /// Returns the words for what the candidate was seen to do after the replies.
    fn sequel(&self, election: &Election) -> Text {
        let during_us = election.at_us..election.ended_us.unwrap_or(u64::MAX);
        let sent_more = self.outage.messages.iter().any(|sent| {
            sent.message.from == election.candidate
                && during_us.contains(&sent.message.sent_us)
                && !matches!(sent.rpc.kind, RpcKind::VoteRequest | RpcKind::VoteReply)
        });
        if election.is_repeated {
            sentence!(then_repeated)
        } else if self.outage.is_reported {
            sentence!(did_not_lead)
        } else if sent_more {
            sentence!(no_heartbeat_recognised)
        } else {
            sentence!(sent_no_heartbeat)
        }
    }

    /// Returns the message that shows the election's result best.
    fn decisive_message(&self, election: &Election, result: Ending) -> Citation {
        let messages = &self.outage.run.messages;
        let mut replies = election.replies.values();
        let first_answering = |answer| {
            let alike = election
                .timely()
                .filter(|reply| reply.rpc.accepted == answer);
            alike.min_by_key(|reply| reply.arrived_us)
        };
        let reply = match result {
            Ending::Won => first_answering(Some(true)),
            Ending::Answered => first_answering(None),
            Ending::Refused => first_answering(Some(false)),
            Ending::Misdirected => replies.find(|reply| reply.to != election.candidate),
            Ending::Late => replies.find(|reply| reply.arrived_us.is_some()),
            Ending::Split | Ending::Unanswered | Ending::Unclear => None,
        };
        let message = reply.map_or(election.request, |reply| reply.index);
        let node = match result {
            Ending::Refused | Ending::Misdirected | Ending::Split => messages[message].from,
            _ => messages[message].to,
        };
        Citation { message, node }
    }

    /// Returns the facts of the election's result, and its likely cause.
    fn explain(&self, election: &Election, request: &Text, result: Ending) -> (Text, Cause) {
        let run = self.outage.run;
        let sequel = self.sequel(election);
        let question = if self.outage.is_reported {
            sentence!(are_votes_counted)
        } else {
            sentence!(is_winner_silent)
        };
        let last_us = election.timely().filter_map(|reply| reply.arrived_us).max();
        let within = Length(last_us.unwrap_or(election.at_us) - election.at_us);
        let replies = sentence!(replies, count = election.timely().count(), within);
        match result {
            Ending::Won => {
                let granted = election
                    .timely()
                    .filter(|reply| reply.rpc.accepted == Some(true));
                let (count, all) = (granted.count() + 1, run.nodes.len());
                (
                    sentence!(election_won, request, replies, sequel, count, all, question),
                    Cause::VotesNotCounted,
                )
            }
            Ending::Answered => (
                sentence!(election_answered, request, replies, sequel, question),
                Cause::VotesNotCounted,
            ),
            Ending::Refused => self.explain_refusal(election, request, &replies),
            Ending::Split => {
                let rivals = self.rivals(election);
                (
                    sentence!(election_split, request, count = rivals),
                    Cause::TimeoutRange,
                )
            }
            Ending::Misdirected => {
                let mut replies = election.replies.iter();
                let wrong = replies.find(|(_, reply)| reply.to != election.candidate);
                let (&voter, reply) = wrong.expect("a reply went elsewhere");
                let (voter, to) = (run.name(voter), run.name(reply.to));
                let result = if to == voter {
                    sentence!(replied_to_itself, request, voter)
                } else {
                    sentence!(replied_to_other, request, voter, to)
                };
                (result, Cause::VoteMisaddressed)
            }
            Ending::Late => (sentence!(election_late, request), Cause::TimeoutRange),
            _ => {
                let result = match (election.reached.len(), election.replies.len()) {
                    (0, _) => sentence!(asked_only_itself, request),
                    (count, 0) => sentence!(election_unanswered, request, count),
                    (count, few) => sentence!(election_few_replies, request, count, replied = few),
                };
                (result, Cause::VoteUnanswered)
            }
        }
    }

    /// Explains an election that voters refused. A refusal is correct if the candidate's log is behind; then
    /// the mistake is that the voter never starts an election.
    fn explain_refusal(
        &self,
        election: &Election,
        request: &Text,
        replies: &Text,
    ) -> (Text, Cause) {
        let refusers = election
            .replies
            .iter()
            .filter(|(_, reply)| reply.rpc.accepted == Some(false));
        let count = election
            .timely()
            .filter(|reply| reply.rpc.accepted == Some(false))
            .count();
        let idle: Names = refusers
            .filter(|(voter, _)| !self.latest.contains_key(voter))
            .map(|(&voter, _)| self.outage.run.name(voter))
            .collect();
        if idle.0.is_empty() {
            (
                sentence!(election_refused, request, replies, count),
                Cause::VoteRefused,
            )
        } else {
            (
                sentence!(election_refused_by_idle, request, replies, count, idle),
                Cause::IdleVoter,
            )
        }
    }

    /// Adds a step for each reply, and a hint if a timely reply has an older term than the request.
    fn add_replies(&self, election: &Election, diagnosis: &mut Diagnosis) {
        let run = self.outage.run;
        for (&lane, reply) in &election.replies {
            let (voter, to) = (run.name(lane), run.name(reply.to));
            let event = match reply.rpc.accepted {
                Some(true) => sentence!(sent_vote, voter, to),
                Some(false) => sentence!(sent_refusal, voter, to),
                None => sentence!(sent_reply, voter, to),
            };
            diagnosis
                .steps
                .push(Step::of(reply.sent_us, Some(lane), &event).citing(Some(reply.index)));
        }
        let terms = election.timely().filter_map(|reply| reply.rpc.term);
        if let Some((older, term)) = terms
            .min()
            .zip(election.term)
            .filter(|(older, term)| older < term)
        {
            diagnosis
                .hints
                .push(Clue::Fact(sentence!(older_reply, older, term)));
        }
    }
}
