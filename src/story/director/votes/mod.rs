//! Describes and remembers the voters' decisions.
//!
//! Raft logs each decision on a vote request, with its reason. This module turns a refusal into a short label for the
//! picture and a sentence for the narration: if C asks B, which has voted for A, both name that earlier vote. Granted
//! votes are recorded, so that a second vote in one term is noticed.

use raftarium_sentence::{Text, sentence};

use super::Director;
use super::messages::{receiver, sender};
use super::state::Cluster;
use crate::raft::variant::Variant;
use crate::raft::{Decision, Position, ReplicaId, VoteDecision};
use crate::sim::property::harm::{HarmKind, HarmReport};
use crate::sim::view::{MessageKind, MessageView};

/// Returns the decision on a request that has just arrived.
pub(super) fn vote_decision(director: &Director, request: &MessageView) -> Option<VoteDecision> {
    let detail = director.cluster.detail(receiver(request))?;
    for logged in detail.decisions.iter().rev() {
        if let Decision::Vote {
            candidate,
            term,
            decision,
            ..
        } = logged.decision
            && candidate == sender(request)
            && term == request.term
        {
            return Some(decision);
        }
    }
    None
}

/// Narrates a voter's decision. There is no `reply` if the voter ignores the request.
pub(super) fn describe_vote(
    director: &mut Director,
    request: &MessageView,
    decision: VoteDecision,
    reply: Option<&MessageView>,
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
    if reply.is_some() {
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
    let cluster = &director.cluster;
    let name = cluster.name(receiver(request));
    match decision {
        VoteDecision::Granted => None,
        VoteDecision::OlderTerm { current: term } => Some((
            sentence!(reason_later_term, term),
            sentence!(refuses_older_term, name, term),
        )),
        VoteDecision::AlreadyVoted { candidate } => {
            Some(explain_earlier_vote(cluster, request, candidate))
        }
        VoteDecision::LogOutOfDate { ours, theirs } => {
            Some(explain_better_log(cluster, request, ours, theirs))
        }
        VoteDecision::LeaderAlive { leader, .. } => {
            Some(explain_live_leader(cluster, request, leader))
        }
        // This needs leader leases, which stories never use.
        VoteDecision::Promised { .. } => Some(explain_own_lead(cluster, request)),
    }
}

fn explain_earlier_vote(
    cluster: &Cluster,
    request: &MessageView,
    chosen: ReplicaId,
) -> (Text, Text) {
    let name = cluster.name(receiver(request));
    let other = cluster.name(chosen);
    let term = request.term;
    let sentence = if chosen == receiver(request) {
        sentence!(refuses_as_candidate, name, term)
    } else {
        sentence!(refuses_second_vote, name, other, term)
    };
    (sentence!(reason_voted, name = other), sentence)
}

/// Compares the last entries of the two logs. The length decides only if their terms are equal (paper §5.4.1).
fn explain_better_log(
    cluster: &Cluster,
    request: &MessageView,
    voter_last: Position,
    candidate_last: Position,
) -> (Text, Text) {
    let voter = receiver(request);
    let name = cluster.name(voter);
    let other = cluster.name(sender(request));
    let term = voter_last.term;
    let other_term = candidate_last.term;
    let ignores_terms = cluster.flaws(voter).has_variant(Variant::LongestLogWins);
    if ignores_terms || term == other_term {
        let sentence = sentence!(refuses_shorter_log, name, other);
        return (sentence!(reason_longer_log), sentence);
    }
    let sentence = if candidate_last.index.0 == 0 {
        sentence!(refuses_empty_log, name, other, term)
    } else {
        sentence!(refuses_older_log, name, other, term, other_term)
    };
    (sentence!(reason_newer_log), sentence)
}

fn explain_live_leader(
    cluster: &Cluster,
    request: &MessageView,
    leader: Option<ReplicaId>,
) -> (Text, Text) {
    let voter = receiver(request);
    let Some(leader) = leader.filter(|&id| id != voter) else {
        return explain_own_lead(cluster, request);
    };
    let name = cluster.name(voter);
    let other = cluster.name(sender(request));
    let leader = cluster.name(leader);
    (
        sentence!(reason_trusts, leader),
        sentence!(refuses_for_leader, name, other, leader),
    )
}

fn explain_own_lead(cluster: &Cluster, request: &MessageView) -> (Text, Text) {
    let name = cluster.name(receiver(request));
    let other = cluster.name(sender(request));
    (
        sentence!(reason_leads),
        sentence!(refuses_as_leader, name, other),
    )
}

/// Records the vote that a new candidate gives itself.
pub(super) fn note_own_vote(director: &mut Director, candidate: ReplicaId, term: u64) {
    note_vote(director, candidate, term, candidate);
}

/// Records a vote. A second vote in one term is harm.
fn note_vote(director: &mut Director, voter: ReplicaId, term: u64, candidate: ReplicaId) {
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
