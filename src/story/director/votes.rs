//! Describes and remembers the voters' decisions.

use raftarium_sentence::sentence;

use super::Director;
use super::messages::replica_at;
use crate::raft::variant::Variant;
use crate::raft::{Decision, ReplicaId, VoteDecision};
use crate::sim::property::harm::{HarmKind, HarmReport};
use crate::sim::view::{MessageKind, MessageView};

/// The terms and candidates of one replica's votes, sorted by term. The director remembers them, because a replica
/// with a bug or a wiped disk may not.
pub(super) type Votes = Vec<(u64, ReplicaId)>;

impl Director<'_> {
    /// Returns the decision on a request that has just arrived.
    pub(super) fn vote_decision(&self, request: &MessageView) -> Option<VoteDecision> {
        let detail = self.world.replica_detail(replica_at(request.to), 0).ok()?;
        detail
            .decisions
            .iter()
            .rev()
            .find_map(|view| match view.decision {
                Decision::Vote {
                    candidate,
                    term,
                    decision,
                    ..
                } if (candidate, term) == (replica_at(request.from), request.term) => {
                    Some(decision)
                }
                _ => None,
            })
    }

    pub(super) fn describe_vote(
        &mut self,
        request: &MessageView,
        decision: VoteDecision,
        replies: bool,
    ) {
        let (candidate, id, term) = (
            replica_at(request.from),
            replica_at(request.to),
            request.term,
        );
        let (name, other) = (self.name(id), self.name(candidate));
        let by_length = self
            .running(id)
            .is_ok_and(|voter| voter.flaws().has_variant(Variant::LongestLogWins));
        let (reason, sentence) = match decision {
            VoteDecision::Granted => {
                let is_binding = request.kind == MessageKind::RequestVote;
                if self.narrates_votes {
                    self.narrate(if is_binding {
                        sentence!(votes, name, other)
                    } else {
                        sentence!(would_vote, name, other)
                    });
                }
                if is_binding {
                    self.note_vote(id, term.0, candidate);
                }
                return;
            }
            VoteDecision::OlderTerm { current: term } => (
                sentence!(reason_later_term, term),
                sentence!(refuses_older_term, name, term),
            ),
            VoteDecision::AlreadyVoted { candidate } => {
                let other = self.name(candidate);
                let sentence = if candidate == id {
                    sentence!(refuses_as_candidate, name, term)
                } else {
                    sentence!(refuses_second_vote, name, other, term)
                };
                (sentence!(reason_voted, name = other), sentence)
            }

            VoteDecision::LogOutOfDate { ours, theirs }
                if by_length || ours.term == theirs.term || theirs.index.0 == 0 =>
            {
                (
                    sentence!(reason_longer_log),
                    sentence!(refuses_shorter_log, name, other),
                )
            }
            VoteDecision::LogOutOfDate { ours, theirs } => {
                let (term, other_term) = (ours.term, theirs.term);
                (
                    sentence!(reason_newer_log),
                    sentence!(refuses_older_log, name, other, term, other_term),
                )
            }
            VoteDecision::LeaderAlive {
                leader: Some(leader),
                ..
            } if leader != id => {
                let leader = self.name(leader);
                (
                    sentence!(reason_trusts, leader),
                    sentence!(refuses_for_leader, name, other, leader),
                )
            }
            // Stories have no leases, and so no promises.
            VoteDecision::LeaderAlive { .. } | VoteDecision::Promised { .. } => (
                sentence!(reason_leads),
                sentence!(refuses_as_leader, name, other),
            ),
        };
        if replies {
            self.last_shown().refusal = Some(reason);
        } else {
            self.remark(id, sentence!(label_ignored));
            self.remark(id, reason);
        }
        self.narrate(sentence);
    }

    /// Iterates over the candidates that have got a replica's vote in a term, the latest first.
    pub(super) fn votes_by(&self, voter: ReplicaId, term: u64) -> impl Iterator<Item = ReplicaId> {
        let cast = &self.votes[usize::from(voter.0) - 1];
        let until = cast[..end_of(cast, term)].iter().rev();
        until.map_while(move |&(at, candidate)| (at == term).then_some(candidate))
    }

    pub(super) fn note_vote(&mut self, voter: ReplicaId, term: u64, candidate: ReplicaId) {
        let earlier = self.votes_by(voter, term).next();
        if earlier == Some(candidate) {
            return;
        }
        if let Some(first) = earlier {
            let (first, second) = (self.name(first), self.name(candidate));
            let text = sentence!(votes_twice, name = self.name(voter), term, first, second);
            self.narrate(text.clone());
            self.note_harm(HarmReport::new(HarmKind::TwoVotes, text, &[voter], None));
        }
        let cast = &mut self.votes[usize::from(voter.0) - 1];
        cast.insert(end_of(cast, term), (term, candidate));
    }
}

fn end_of(votes: &Votes, term: u64) -> usize {
    votes.partition_point(|&(at, _)| at <= term)
}
