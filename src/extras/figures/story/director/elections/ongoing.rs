//! Decides whether `wins` or `loses` continues an election that is under way, or needs a new one.
//!
//! Suppose that `A times out` has made A a candidate in term 1:
//!
//! | next line | continues that election |
//! |---|---|
//! | `A wins term 1` | yes |
//! | `A wins term 2` | no |
//! | `A wins with B` | only if B can still vote for A in term 1 |
//! | `A loses` | yes |

use std::cmp::Ordering;

use raftarium_raft::ReplicaId;

use super::Election;
use crate::story::director::Director;
use crate::story::director::state::Cluster;

/// True if the candidate is already in an election that can end as the line says.
pub(super) fn can_continue(director: &Director, election: &Election, voters: &[ReplicaId]) -> bool {
    let Some(contested) = contested_term(director, election.candidate, voters) else {
        return false;
    };
    match election.term {
        Some(wanted) => contested == wanted,
        None if election.must_win => voters
            .iter()
            .all(|&voter| can_still_vote(&director.cluster, voter, election.candidate)),
        None => true,
    }
}

/// Returns the term that a replica is trying to win, if it is a candidate with a request for each of these voters.
pub(super) fn contested_term(
    director: &Director,
    candidate: ReplicaId,
    voters: &[ReplicaId],
) -> Option<u64> {
    let cluster = &director.cluster;
    let requests = &director.pending.vote_requests;
    let is_candidate = cluster.candidacy(candidate).is_some();
    let can_ask_all = voters
        .iter()
        .all(|&voter| requests.find(candidate, voter).is_some());
    if !is_candidate || !can_ask_all {
        None
    } else if cluster.is_pre_candidate(candidate) {
        // A pre-vote asks about the next term.
        Some(cluster.term(candidate) + 1)
    } else {
        Some(cluster.term(candidate))
    }
}

/// True unless the voter has left the term of the candidate's open election, or has voted for a rival in it.
fn can_still_vote(cluster: &Cluster, voter: ReplicaId, candidate: ReplicaId) -> bool {
    let vote = cluster.world.disk_of(voter).voted_for;
    match cluster.term(voter).cmp(&cluster.term(candidate)) {
        Ordering::Less => true,
        // A pre-vote is about the next term, in which this voter has not voted.
        Ordering::Equal if cluster.is_pre_candidate(candidate) => true,
        Ordering::Equal => vote.is_none_or(|chosen| chosen == candidate),
        Ordering::Greater => false,
    }
}
