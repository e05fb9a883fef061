//! Records which fields of a solution's RPCs keep a rule from being checked, so that the summary can name them.

use serde_json::Value as Json;

use super::event::Body;
use super::fields::Fields;
use super::replies::{Answer, Meaning, names_conflict};
use super::rpc::Request;
use crate::data::failure::Obstacle;

/// The first obstacle for each group of rules.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Obstacles {
    /// Keeps the votes from being counted.
    pub(super) votes: Option<Obstacle>,
    /// Keeps the copies of an entry from being counted.
    pub(super) commits: Option<Obstacle>,
    /// Keeps a log from being compared with what its peer had accepted.
    pub(super) logs: Option<Obstacle>,
    /// The reason to give if no run has a vote that binds its voter.
    pub(super) if_no_votes: Option<Obstacle>,
    /// The reason to give if no run shows how a follower says yes and no.
    pub(super) if_no_acceptance: Option<Obstacle>,
}

impl Obstacles {
    pub(super) fn note_request(&mut self, request: &Request, body: &Body) {
        let (slot, wanted) = match request {
            Request::UnclearVote => (&mut self.votes, "Term"),
            Request::UnclearAppend(Some(wanted)) => (&mut self.commits, *wanted),
            Request::UnclearAppend(None) => {
                self.commits.get_or_insert_with(|| Obstacle::MayBeReply {
                    rpc: body.r#type.clone(),
                });
                return;
            }
            Request::Vote(vote) if !vote.is_binding => {
                self.if_no_votes
                    .get_or_insert_with(|| Obstacle::MayBePreVote {
                        rpc: body.r#type.clone(),
                        fields: names(&body.args),
                    });
                return;
            }
            Request::Vote(vote) if vote.log_end.is_none() => {
                match Fields::of(&body.args).index_named("last") {
                    Some(_) => (&mut self.logs, "LastLogTerm"),
                    None => (&mut self.logs, "LastLogIndex"),
                }
            }
            Request::Append(append) if append.previous_term.is_none() => {
                (&mut self.logs, "PrevLogTerm")
            }
            _ => return,
        };
        slot.get_or_insert_with(|| Obstacle::MissingField {
            rpc: body.r#type.clone(),
            wanted,
            fields: names(&body.args),
        });
    }

    pub(super) fn note_reply(&mut self, request: &Request, answer: Option<Answer>, body: &Body) {
        let (slot, wanted) = match (request, answer) {
            (Request::Vote(_), None) => (&mut self.votes, "VoteGranted"),
            (Request::Vote(_), Some(_)) => (&mut self.if_no_votes, "VoteGranted"),
            (Request::Append(_), None) => (&mut self.commits, "Success"),
            (Request::Append(_), Some(answer)) => {
                if answer.term.is_none() {
                    self.logs.get_or_insert_with(|| Obstacle::MissingField {
                        rpc: body.r#type.clone(),
                        wanted: "Term",
                        fields: names(&body.reply),
                    });
                }
                if answer.meaning == Meaning::Yes && answer.has_conflict {
                    self.logs.get_or_insert_with(|| Obstacle::ConflictInYes {
                        rpc: body.r#type.clone(),
                        fields: Fields::of(&body.reply)
                            .iter()
                            .filter(|field| names_conflict(field))
                            .map(|field| field.spelling.into())
                            .collect(),
                    });
                }
                (&mut self.if_no_acceptance, "Success")
            }
            _ => return,
        };
        slot.get_or_insert_with(|| Obstacle::UnclearResult {
            rpc: body.r#type.clone(),
            wanted,
            fields: names(&body.reply),
        });
    }

    /// Adds those of another run. The result does not depend on the order of the runs.
    pub(super) fn add(&mut self, other: &Self) {
        for (own, other) in [
            (&mut self.votes, &other.votes),
            (&mut self.commits, &other.commits),
            (&mut self.logs, &other.logs),
            (&mut self.if_no_votes, &other.if_no_votes),
            (&mut self.if_no_acceptance, &other.if_no_acceptance),
        ] {
            *own = own.take().into_iter().chain(other.clone()).min();
        }
    }
}

fn names(json: &Json) -> Vec<String> {
    Fields::of(json)
        .iter()
        .map(|field| field.spelling.into())
        .collect()
}
