//! Collects the clues, steps and causes of a failed election.

use super::{Election, Elections, Ending};
use crate::checks::inferred::outage::Diagnosis;
use crate::data::failure::{
    Cause, ElectionResult, Incident, Length, Names, OutageClue, Replies, VoteRequest,
};
use crate::data::run::Step;

impl Elections<'_> {
    pub(super) fn describe(&self, election: &Election, result: Ending) -> Diagnosis {
        let run = self.outage.run;
        let (lane, name) = (Some(election.candidate), run.name(election.candidate));
        let request = VoteRequest {
            node: name.into(),
            is_pre_vote: election.is_pre_vote,
            term: election.term,
            at: run.at(election.at_us),
        };
        let (explained, cause) = self.explain(election, result);
        let mut diagnosis = Diagnosis {
            steps: vec![Step::of(election.at_us, lane, &request)],
            hints: vec![OutageClue::Election {
                request,
                result: explained,
            }],
            causes: vec![cause],
        };
        if result == Ending::Answered {
            diagnosis.causes.push(Cause::VoteRefused);
        }
        self.add_replies(election, &mut diagnosis);
        if let Some(ended_us) = election.ended_us.filter(|_| election.is_repeated) {
            let event = Incident::RepeatedElection { node: name.into() };
            diagnosis.steps.push(Step::of(ended_us, lane, &event));
        }
        diagnosis
    }

    /// Returns the facts of the election's result, and its likely cause.
    fn explain(&self, election: &Election, result: Ending) -> (ElectionResult, Cause) {
        let (run, is_repeated) = (self.outage.run, election.is_repeated);
        let last_us = election.timely().filter_map(|reply| reply.arrived_us).max();
        let replies = Replies {
            count: election.timely().count(),
            within: Length(last_us.unwrap_or(election.at_us) - election.at_us),
        };
        match result {
            Ending::Won => {
                let granted = election
                    .timely()
                    .filter(|reply| reply.rpc.accepted == Some(true));
                let (count, all) = (granted.count() + 1, run.nodes.len());
                (
                    ElectionResult::Won {
                        replies,
                        is_repeated,
                        count,
                        all,
                    },
                    Cause::VotesNotCounted,
                )
            }
            Ending::Answered => (
                ElectionResult::Answered {
                    replies,
                    is_repeated,
                },
                Cause::VotesNotCounted,
            ),
            Ending::Refused => self.explain_refusal(election, replies),
            Ending::Split => {
                let rivals = self.rivals(election);
                (ElectionResult::Split { rivals }, Cause::TimeoutRange)
            }
            Ending::Misdirected => {
                let mut replies = election.replies.iter();
                let wrong = replies.find(|(_, reply)| reply.to != election.candidate);
                let (&voter, reply) = wrong.expect("a reply went elsewhere");
                let (voter, to) = (run.name(voter).into(), run.name(reply.to).into());
                (
                    ElectionResult::Misdirected { voter, to },
                    Cause::VoteMisaddressed,
                )
            }
            Ending::Late => (ElectionResult::Late, Cause::TimeoutRange),
            _ => {
                let result = ElectionResult::Unanswered {
                    reached: election.reached.len(),
                    replied: election.replies.len(),
                };
                (result, Cause::VoteUnanswered)
            }
        }
    }

    /// Explains an election that voters refused. A refusal is correct if the candidate's log is behind; then
    /// the mistake is that the voter never starts an election.
    fn explain_refusal(&self, election: &Election, replies: Replies) -> (ElectionResult, Cause) {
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
                ElectionResult::Refused { replies, count },
                Cause::VoteRefused,
            )
        } else {
            (
                ElectionResult::RefusedByIdle {
                    replies,
                    count,
                    idle,
                },
                Cause::IdleVoter,
            )
        }
    }

    /// Adds a step for each reply, and a hint if a timely reply has an older term than the request.
    fn add_replies(&self, election: &Election, diagnosis: &mut Diagnosis) {
        let run = self.outage.run;
        for (&voter, reply) in &election.replies {
            let event = Incident::Replied {
                voter: run.name(voter).into(),
                to: run.name(reply.to).into(),
                is_granted: reply.rpc.accepted,
            };
            diagnosis
                .steps
                .push(Step::of(reply.sent_us, Some(voter), &event));
        }
        let terms = election.timely().filter_map(|reply| reply.rpc.term);
        if let Some((older, term)) = terms
            .min()
            .zip(election.term)
            .filter(|(older, term)| older < term)
        {
            diagnosis.hints.push(OutageClue::OlderReply { older, term });
        }
    }
}
