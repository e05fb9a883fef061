//! Puts a voter's reason for refusing a candidate into words: a label for the picture, and a whole sentence.
//!
//! | the voter B | label | sentence |
//! |---|---|---|
//! | is in a later term | already in term 3 | B refuses, because it is already in term 3. |
//! | has voted | voted for C | B refuses, because it has voted for C in term 2. |
//! | has a better log | has a longer log | B refuses, because its log is longer than that of A. |
//! | hears from a leader | trusts C | B gives A no vote, because it still trusts its leader C. |
//!
//! In the sentences, `name` is the voter.

use raftarium_raft::variant::Variant;
use raftarium_raft::{Position, ReplicaId, VoteDecision};
use raftarium_sentence::sentence;
use raftarium_sim::view::MessageView;

use crate::story::director::messages::{receiver, sender};
use crate::story::director::state::{Cluster, Explanation};

/// Returns the reason for a refusal, or `None` if the vote is granted.
pub(super) fn explain(
    cluster: &Cluster,
    request: &MessageView,
    decision: VoteDecision,
) -> Option<Explanation> {
    let name = cluster.name(receiver(request));
    Some(match decision {
        VoteDecision::Granted => return None,
        VoteDecision::OlderTerm { current: term } => Explanation {
            label: sentence!(reason_later_term, term),
            sentence: sentence!(refuses_older_term, name, term),
        },
        VoteDecision::AlreadyVoted { candidate } => {
            explain_earlier_vote(cluster, request, candidate)
        }
        VoteDecision::LogOutOfDate { ours, theirs } => {
            explain_better_log(cluster, request, ours, theirs)
        }
        VoteDecision::LeaderAlive { leader, .. } => explain_live_leader(cluster, request, leader),
        // This needs leader leases, which stories never use.
        VoteDecision::Promised { .. } => explain_own_lead(cluster, request),
    })
}

fn explain_earlier_vote(
    cluster: &Cluster,
    request: &MessageView,
    chosen: ReplicaId,
) -> Explanation {
    let name = cluster.name(receiver(request));
    let other = cluster.name(chosen);
    let term = request.term;
    let sentence = if chosen == receiver(request) {
        sentence!(refuses_as_candidate, name, term)
    } else {
        sentence!(refuses_second_vote, name, other, term)
    };
    let label = sentence!(reason_voted, name = other);
    Explanation { label, sentence }
}

/// Compares the last entries of the two logs. The length decides only if their terms are equal (paper §5.4.1).
fn explain_better_log(
    cluster: &Cluster,
    request: &MessageView,
    voter_last: Position,
    candidate_last: Position,
) -> Explanation {
    let voter = receiver(request);
    let name = cluster.name(voter);
    let other = cluster.name(sender(request));
    let term = voter_last.term;
    let other_term = candidate_last.term;
    let ignores_terms = cluster.flaws(voter).has_variant(Variant::LongestLogWins);
    if ignores_terms || term == other_term {
        return Explanation {
            label: sentence!(reason_longer_log),
            sentence: sentence!(refuses_shorter_log, name, other),
        };
    }
    let sentence = if candidate_last.index.0 == 0 {
        sentence!(refuses_empty_log, name, other, term)
    } else {
        sentence!(refuses_older_log, name, other, term, other_term)
    };
    let label = sentence!(reason_newer_log);
    Explanation { label, sentence }
}

fn explain_live_leader(
    cluster: &Cluster,
    request: &MessageView,
    leader: Option<ReplicaId>,
) -> Explanation {
    let voter = receiver(request);
    let candidate = sender(request);
    let name = cluster.name(voter);
    let other = cluster.name(candidate);
    let mut reason = match leader {
        Some(id) if id != voter => Explanation {
            label: sentence!(reason_trusts, leader = cluster.name(id)),
            sentence: sentence!(refuses_for_leader, name, other, leader = cluster.name(id)),
        },
        _ => explain_own_lead(cluster, request),
    };
    // Plain Raft protects a leader only against a candidate that is no voter (paper §6), so the reader needs that fact.
    if !cluster.configuration(voter).votes(candidate) {
        reason.sentence = reason.sentence.then(sentence!(no_voter_there, name, other));
    }
    reason
}

fn explain_own_lead(cluster: &Cluster, request: &MessageView) -> Explanation {
    let name = cluster.name(receiver(request));
    let other = cluster.name(sender(request));
    Explanation {
        label: sentence!(reason_leads),
        sentence: sentence!(refuses_as_leader, name, other),
    }
}
