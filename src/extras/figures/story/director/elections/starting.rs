//! Starts the election of a `wins` or `loses` line, in the right term.
//!
//! Suppose that C is in term 0 and B in term 1. Then `C wins with B` needs an election in term 2.
//!
//! - In plain Raft, each timeout raises the term, so C simply times out twice.
//! - With pre-vote, a timeout raises no term, and C can only try for the term after its own. So C must first get to
//!   term 1: it asks B for a pre-vote, and learns that term from B's refusal. Then it times out again.

use raftarium_raft::ReplicaId;

use super::{Election, ongoing};
use crate::story::director::state::Cluster;
use crate::story::director::{Director, Named, Outcome, asking, timeouts};
use crate::story::grammar::{Delivery, Repeat};

/// Lets the candidate time out, so that it has requests for the voters.
pub(super) fn start(director: &mut Director, election: &Election, voters: &[ReplicaId]) -> Outcome {
    let candidate = election.candidate;
    let term = choose_term(director, election, voters);
    if must_catch_up(director, election, term) {
        catch_up(director, candidate, voters, term - 1)?;
    }
    timeouts::time_out(director, candidate, Repeat::UntilTerm(term))?;
    director.end_event();
    Ok(())
}

/// Returns the term that the line names. The default is the term after those of the candidate and its voters.
fn choose_term(director: &Director, election: &Election, voters: &[ReplicaId]) -> u64 {
    if let Some(term) = election.term {
        return term;
    }
    let own_term = director.cluster.term(election.candidate);
    if director.protocol().pre_vote && !election.must_win {
        // A loser need not catch up with its voters.
        return own_term + 1;
    }
    own_term.max(highest_term(&director.cluster, voters)) + 1
}

/// True if the candidate is to win a term that is too far ahead for a pre-vote.
fn must_catch_up(director: &Director, election: &Election, term: u64) -> bool {
    if director.cluster.leads(election.candidate) {
        // A leader cannot start an election at all, which `time_out` reports.
        return false;
    }
    let next_term = director.cluster.term(election.candidate) + 1;
    director.protocol().pre_vote && election.must_win && term > next_term
}

/// Brings the candidate to this term: by a refusal as far as possible, and the rest of the way by force.
fn catch_up(
    director: &mut Director,
    candidate: ReplicaId,
    voters: &[ReplicaId],
    term: u64,
) -> Outcome {
    if would_refusal_help(&director.cluster, candidate, voters, term) {
        ask_for_pre_votes(director, candidate, voters)?;
    }
    if director.cluster.term(candidate) < term {
        timeouts::jump_under_pre_vote(director, candidate, term)?;
    }
    Ok(())
}

/// True if the voters' replies would raise the candidate's term, but not beyond the wanted one.
fn would_refusal_help(
    cluster: &Cluster,
    candidate: ReplicaId,
    voters: &[ReplicaId],
    wanted_term: u64,
) -> bool {
    if cluster.is_majority_alone(candidate) {
        // It would win before any refusal arrived.
        return false;
    }
    let mut replying = voters.to_vec();
    replying.retain(|&voter| cluster.can_reach(voter, candidate));
    let learnt_term = highest_term(cluster, &replying);
    cluster.term(candidate) < learnt_term && learnt_term <= wanted_term
}

fn ask_for_pre_votes(
    director: &mut Director,
    candidate: ReplicaId,
    voters: &[ReplicaId],
) -> Outcome {
    let next_term = director.cluster.term(candidate) + 1;
    let is_in_pre_vote = ongoing::contested_term(director, candidate, voters) == Some(next_term);
    if !is_in_pre_vote {
        timeouts::time_out(director, candidate, Repeat::Times(1))?;
        director.end_event();
    }
    let voters = Named::These(voters);
    asking::ask(director, candidate, voters, Delivery::default())?;
    director.end_event();
    Ok(())
}

fn highest_term(cluster: &Cluster, ids: &[ReplicaId]) -> u64 {
    ids.iter().map(|&id| cluster.term(id)).max().unwrap_or(0)
}
