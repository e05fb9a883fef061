//! Describes a failed election in hints and steps, and says what to check.

use super::{Election, Elections, Ending};
use crate::counted;
use crate::failure::Cause;
use crate::inferred::outage::{Diagnosis, duration};
use crate::listed;
use crate::run::Step;

/// A hint that explains an election's result, and the advice on what to check in the code.
struct Explanation {
    hint: String,
    cause: Cause,
}

impl Elections<'_> {
    pub(super) fn describe(&self, election: &Election, result: Ending) -> Diagnosis {
        let run = self.outage.run;
        let (lane, name) = (Some(election.candidate), run.name(election.candidate));
        let votes = if election.is_pre_vote {
            "pre-votes"
        } else {
            "votes"
        };
        let term = election.term.map(|term| format!("in term {term}"));
        let when = term.unwrap_or_else(|| format!("at {}", run.time(election.at_us)));
        let asked = format!("{name} asked for {votes} {when}");
        let Explanation { hint, cause } = self.explain(election, result, &asked);
        let mut diagnosis = Diagnosis {
            hints: vec![hint],
            steps: vec![Step::new(election.at_us, lane, asked)],
            causes: vec![cause],
        };
        if result == Ending::Answered {
            diagnosis.causes.push(Cause::VoteRefused);
        }
        self.add_replies(election, &mut diagnosis);
        if let Some(ended_us) = election.ended_us.filter(|_| election.is_repeated) {
            let text = format!("{name} started another election");
            diagnosis.steps.push(Step::new(ended_us, lane, text));
        }
        diagnosis
    }

    /// Explains the election's result. The hint begins with `asked`, such as "n1 asked for votes in term 2".
    fn explain(&self, election: &Election, result: Ending, asked: &str) -> Explanation {
        let run = self.outage.run;
        let then = if election.is_repeated {
            "then started another election"
        } else {
            "but did not lead"
        };
        let last_us = election.timely().filter_map(|reply| reply.arrived_us).max();
        let got = format!(
            "got {} within {}",
            counted(election.timely().count(), "reply", "replies"),
            duration(last_us.unwrap_or(election.at_us) - election.at_us)
        );
        match result {
            Ending::Won => {
                let granted = election
                    .timely()
                    .filter(|reply| reply.rpc.accepted == Some(true));
                let (count, all) = (granted.count() + 1, run.nodes.len());
                Explanation {
                    hint: format!(
                        "{asked} and {got}, {then}. With its own vote it had {count} of {all}, a majority. Are votes counted?"
                    ),
                    cause: Cause::VotesNotCounted,
                }
            }
            Ending::Answered => Explanation {
                hint: format!(
                    "{asked} and {got}, {then}. The replies do not show whether they grant the vote. Are votes counted, and are they granted?"
                ),
                cause: Cause::VotesNotCounted,
            },
            Ending::Refused => self.explain_refusal(election, &format!("{asked} and {got}")),
            Ending::Split => {
                let others = self.rivals(election);
                let others = counted(others, "other replica", "other replicas");
                Explanation {
                    hint: format!(
                        "{asked}, and so did {others} at the same time, which split the vote. Are election timeouts random?"
                    ),
                    cause: Cause::TimeoutRange,
                }
            }
            Ending::Misdirected => {
                let mut replies = election.replies.iter();
                let wrong = replies.find(|(_, reply)| reply.to != election.candidate);
                let (&voter, reply) = wrong.expect("a reply went elsewhere");
                let to = if reply.to == voter {
                    "itself"
                } else {
                    run.name(reply.to)
                };
                Explanation {
                    hint: format!(
                        "{asked}, but {} sent its reply to {to}. Do replies go to the wrong replica?",
                        run.name(voter)
                    ),
                    cause: Cause::VoteMisaddressed,
                }
            }
            Ending::Late => Explanation {
                hint: format!(
                    "{asked}, but its election had ended before the replies arrived. Is the election timeout too short?"
                ),
                cause: Cause::TimeoutRange,
            },
            _ if election.reached.is_empty() => Explanation {
                hint: format!("{asked}, but sent the request only to itself."),
                cause: Cause::VoteUnanswered,
            },
            _ => {
                let reached = counted(election.reached.len(), "replica", "replicas");
                let replied = match election.replies.len() {
                    0 => "it got no reply".into(),
                    count => format!("only {count} replied"),
                };
                Explanation {
                    hint: format!(
                        "{asked}. The request reached {reached}, but {replied}. Are vote requests handled?"
                    ),
                    cause: Cause::VoteUnanswered,
                }
            }
        }
    }

    /// Explains an election that voters refused. A refusal is correct if the candidate's log is behind; then
    /// the mistake is that the voter never starts an election.
    fn explain_refusal(&self, election: &Election, asked: &str) -> Explanation {
        let refusers = election
            .replies
            .iter()
            .filter(|(_, reply)| reply.rpc.accepted == Some(false));
        let refused = format!(
            "{asked}, of which {} refused the vote.",
            refusers.clone().count()
        );
        let idle: Vec<&str> = refusers
            .filter(|(voter, _)| !self.latest.contains_key(voter))
            .map(|(&voter, _)| self.outage.run.name(voter))
            .collect();
        if idle.is_empty() {
            let hint = format!(
                "{refused} Why do voters refuse? One of them must have the most up-to-date log."
            );
            return Explanation {
                hint,
                cause: Cause::VoteRefused,
            };
        }
        let hint = format!(
            "{refused} That is correct if its log is behind, but {} started no election in all this time. Does the election timer still fire after a refusal, and after a leader steps down?",
            listed(&idle)
        );
        Explanation {
            hint,
            cause: Cause::IdleVoter,
        }
    }

    /// Adds a step for each reply, and a hint if a timely reply has an older term than the request.
    fn add_replies(&self, election: &Election, diagnosis: &mut Diagnosis) {
        let run = self.outage.run;
        for (&voter, reply) in &election.replies {
            let did = match reply.rpc.accepted {
                Some(true) => "sent its vote",
                Some(false) => "sent a refusal",
                None => "sent a reply",
            };
            let text = format!("{} {did} to {}", run.name(voter), run.name(reply.to));
            diagnosis
                .steps
                .push(Step::new(reply.sent_us, Some(voter), text));
        }
        let terms = election.timely().filter_map(|reply| reply.rpc.term);
        if let Some((older, term)) = terms
            .min()
            .zip(election.term)
            .filter(|(older, term)| older < term)
        {
            diagnosis.hints.push(format!(
                "A reply had term {older}, although the request had term {term}. Does a voter adopt the candidate's term before it replies?"
            ));
        }
    }
}
