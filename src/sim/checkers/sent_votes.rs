//! Finds a replica that sends two different votes in one term.
//!
//! `never_back` compares only the votes that a replica remembers, so it misses a vote that was never saved. This
//! checker stops no world, because stored runs must stop where they always did.

use raftarium_raft::{Body, Message, ReplicaId, Term, VotePurpose};

use super::by_replica::ByReplica;
use crate::property::violation::Violation;

#[derive(Clone, Debug, Default)]
pub(super) struct SentVotes {
    /// The term and the candidate of each replica's latest vote.
    latest: ByReplica<Option<(Term, ReplicaId)>>,
    /// The earliest second vote.
    pub(super) second: Option<Violation>,
}

impl SentVotes {
    pub(super) fn on_send(&mut self, message: &Message) {
        let Message { from, to, term, .. } = *message;
        let candidate = match message.body {
            // A candidate has voted for itself.
            Body::RequestVote { purpose, .. } if purpose != VotePurpose::PreVote => from,
            Body::Vote {
                granted: true,
                pre_vote: false,
                ..
            } => to,
            _ => return,
        };
        if let Some((earlier_term, first)) = self.latest.get_mut(from).replace((term, candidate))
            && earlier_term == term
            && first != candidate
        {
            self.second.get_or_insert(Violation::OneVoteATerm {
                replica: from,
                term,
                first,
                second: Some(candidate),
            });
        }
    }
}
