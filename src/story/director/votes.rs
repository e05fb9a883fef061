//! Describes and remembers the voters' decisions.
//!
//! Raft logs each decision on a vote request, with its reason. This module turns a refusal into a short label for the
//! picture and a sentence for the narration: if C asks B, which has voted for A, both name that earlier vote. Granted
//! votes are recorded, so that a second vote in one term is noticed.

use raftarium_sentence::{Text, sentence};

use super::Director;
use super::messages::{receiver, sender};
use crate::raft::variant::Variant;
use crate::raft::{Decision, ReplicaId, VoteDecision};
use crate::sim::property::harm::{HarmKind, HarmReport};
use crate::sim::view::{MessageKind, MessageView};

/// Returns the decision on a request that has just arrived.
pub(super) fn vote_decision(director: &Director, request: &MessageView) -> Option<VoteDecision> {
    let detail = director
        .cluster
        .world
        .replica_detail(receiver(request), 0)
        .ok()?;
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
            } if (candidate, term) == (sender(request), request.term) => Some(decision),
            _ => None,
        })
}

/// Narrates a voter's decision. `replies` is false if the voter ignores the request.
pub(super) fn describe_vote(
    director: &mut Director,
    request: &MessageView,
    decision: VoteDecision,
    replies: bool,
) {
    let voter = receiver(request);
    let Some((label, mut sentence)) = why_refused(director, request, decision) else {
        return describe_grant(director, request);
    };
    // Even in plain Raft, a replica with a live leader refuses a candidate that is not among its voters (paper §6).
    // The reader needs that fact to understand the refusal.
    let cluster = &director.cluster;
    if matches!(decision, VoteDecision::LeaderAlive { .. })
        && !cluster.configuration(voter).votes(sender(request))
    {
        let other = cluster.name(sender(request));
        sentence = sentence.then(sentence!(no_voter_there, name = cluster.name(voter), other));
    }
    if replies {
        director.transcript.last_shown().refusal = Some(label);
    } else {
        director.transcript.remark(voter, sentence!(label_ignored));
        director.transcript.remark(voter, label);
    }
    director.transcript.narrate(sentence);
}

fn describe_grant(director: &mut Director, request: &MessageView) {
    let name = director.cluster.name(receiver(request));
    let other = director.cluster.name(sender(request));
    // A pre-vote promises nothing.
    let is_binding = request.kind == MessageKind::RequestVote;
    if director.narrates_votes {
        director.transcript.narrate(if is_binding {
            sentence!(votes, name, other)
        } else {
            sentence!(would_vote, name, other)
        });
    }
    if is_binding {
        note_vote(director, receiver(request), request.term.0, sender(request));
    }
}

/// Returns the reason for a refusal, as a label and as a sentence. Returns `None` if the vote is granted.
fn why_refused(
    director: &Director,
    request: &MessageView,
    decision: VoteDecision,
) -> Option<(Text, Text)> {
    let id = receiver(request);
    let name = director.cluster.name(id);
    let other = director.cluster.name(sender(request));
    let term = request.term;
    let by_length = director
        .cluster
        .flaws(id)
        .has_variant(Variant::LongestLogWins);
    Some(match decision {
        VoteDecision::Granted => return None,
        VoteDecision::OlderTerm { current: term } => (
            sentence!(reason_later_term, term),
            sentence!(refuses_older_term, name, term),
        ),
        VoteDecision::AlreadyVoted { candidate } => {
            let other = director.cluster.name(candidate);
            let sentence = if candidate == id {
                sentence!(refuses_as_candidate, name, term)
            } else {
                sentence!(refuses_second_vote, name, other, term)
            };
            (sentence!(reason_voted, name = other), sentence)
        }
        VoteDecision::LogOutOfDate { ours, theirs } if theirs.index.0 == 0 && !by_length => (
            sentence!(reason_newer_log),
            sentence!(refuses_empty_log, name, other, term = ours.term),
        ),
        // The length decides only between logs that end in the same term (§5.4.1).
        VoteDecision::LogOutOfDate { ours, theirs } if by_length || ours.term == theirs.term => (
            sentence!(reason_longer_log),
            sentence!(refuses_shorter_log, name, other),
        ),
        VoteDecision::LogOutOfDate { ours, theirs } => {
            let term = ours.term;
            let other_term = theirs.term;
            (
                sentence!(reason_newer_log),
                sentence!(refuses_older_log, name, other, term, other_term),
            )
        }
        VoteDecision::LeaderAlive {
            leader: Some(leader),
            ..
        } if leader != id => {
            let leader = director.cluster.name(leader);
            (
                sentence!(reason_trusts, leader),
                sentence!(refuses_for_leader, name, other, leader),
            )
        }
        // The voter is itself the leader. `Promised` needs leader leases, which stories never use.
        VoteDecision::LeaderAlive { .. } | VoteDecision::Promised { .. } => (
            sentence!(reason_leads),
            sentence!(refuses_as_leader, name, other),
        ),
    })
}

/// Records a vote. A second vote in one term is harm.
pub(super) fn note_vote(
    director: &mut Director,
    voter: ReplicaId,
    term: u64,
    candidate: ReplicaId,
) {
    let earlier = director.ballots.votes_by(voter, term).next();
    if earlier == Some(candidate) {
        return;
    }
    if let Some(first) = earlier {
        let first = director.cluster.name(first);
        let second = director.cluster.name(candidate);
        let text = sentence!(
            votes_twice,
            name = director.cluster.name(voter),
            term,
            first,
            second
        );
        director.transcript.narrate(text.clone());
        director
            .transcript
            .note_harm(HarmReport::new(HarmKind::TwoVotes, text, &[voter], None));
    }
    director.ballots.record(voter, term, candidate);
}
