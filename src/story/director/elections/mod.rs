//! Performs `wins` and `loses`, which combine a timeout and the asking for votes, and then check the result.
//!
//! `wins` takes as many attempts as Raft needs. Suppose that C is in term 0, and its voter B in term 1. Without
//! pre-vote, C times out twice, and asks in term 2. With pre-vote, timeouts raise no term. So C asks, learns of term 1
//! from B's refusal, times out again, and then wins a pre-vote and term 2.

use std::cmp::Ordering;

use raftarium_sentence::{Join, Text, sentence};

use super::asking::ask;
use super::receivers::{Audience, receivers};
use super::state::Cluster;
use super::timeouts::Repeat;
use super::{Director, Named, Outcome, timeouts};
use crate::raft::ReplicaId;
use crate::sim::view::RoleKind;
use crate::story::MessageFate;
use crate::story::grammar::Delivery;

/// A line such as `A wins term 2 with B`.
pub(super) struct Election<'a> {
    pub(super) candidate: ReplicaId,
    pub(super) voters: Named<'a>,
    /// The term, if the line names one.
    pub(super) term: Option<u64>,
    /// True for `wins`, and false for `loses`.
    pub(super) must_win: bool,
}

/// Holds an election, and fails unless it ends as the author says.
pub(super) fn elect(director: &mut Director, election: &Election) -> Outcome {
    let cluster = &director.cluster;
    cluster.running(election.candidate)?;
    let voters = receivers(
        cluster,
        election.candidate,
        election.voters,
        MessageFate::Arrives,
        Audience::Voters,
    )?;
    if !continues_open_election(director, election, &voters) {
        begin(director, election, &voters)?;
    }
    let reasons = collect_votes(director, election)?;
    check_result(&director.cluster, election, &reasons)?;
    if election.must_win {
        let win = (
            election.candidate,
            director.cluster.term(election.candidate),
        );
        director.ballots.declared_wins.push(win);
        doubt_refusers(director, election.candidate, election.voters, &reasons);
    }
    Ok(())
}

/// True if the candidate is already in an election that can end as the line says.
///
/// After `A times out`, `A wins with B` continues that election. If B has voted for a rival meanwhile, A needs a new
/// term instead. A line that names a term continues only the election for that term.
fn continues_open_election(director: &Director, election: &Election, voters: &[ReplicaId]) -> bool {
    let Some(open) = open_term(director, election.candidate, voters) else {
        return false;
    };
    match election.term {
        Some(wanted) => open == wanted,
        None if election.must_win => voters
            .iter()
            .all(|&voter| can_still_vote(&director.cluster, voter, election.candidate)),
        None => true,
    }
}

/// Asks the voters, and returns the sentences about their decisions in the last round.
fn collect_votes(director: &mut Director, election: &Election) -> Outcome<Text> {
    let candidate = election.candidate;
    let began_with_pre_vote = director.cluster.is_pre_candidate(candidate);
    let configuration = director.cluster.configuration(candidate);
    let mut reasons = Vec::new();
    // A sole voter has no other replica to ask.
    if configuration.all_voters().any(|id| id != candidate) {
        reasons = ask(director, candidate, election.voters, Delivery::default())?;
    }
    // A won pre-vote starts the real election, which needs a second round.
    if began_with_pre_vote && director.cluster.role(candidate) == Some(RoleKind::Candidate) {
        director.end_event();
        reasons = ask(director, candidate, election.voters, Delivery::default())?;
    }
    Ok(Text::list(Join::Sentences, reasons))
}

fn check_result(cluster: &Cluster, election: &Election, reasons: &Text) -> Outcome {
    let name = cluster.name(election.candidate);
    let has_won = cluster.leads(election.candidate);
    if has_won == election.must_win {
        Ok(())
    } else if has_won {
        Err(sentence!(does_not_lose, name))
    } else {
        let count = cluster.vote_count(election.candidate).unwrap_or_default();
        let reasons = reasons.clone().then(count);
        Err(sentence!(cannot_win, name, reasons))
    }
}

/// Returns the term that a replica is trying to win, if it has a request for each of these voters.
fn open_term(director: &Director, candidate: ReplicaId, voters: &[ReplicaId]) -> Option<u64> {
    let cluster = &director.cluster;
    cluster.candidacy(candidate)?;
    for &voter in voters {
        director.pending.vote_request(candidate, voter)?;
    }
    let own = cluster.term(candidate);
    Some(if cluster.is_pre_candidate(candidate) {
        own + 1
    } else {
        own
    })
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

/// Starts an election for the line's term. By default, that is the term after those of the candidate and its voters.
fn begin(director: &mut Director, election: &Election, voters: &[ReplicaId]) -> Outcome {
    let candidate = election.candidate;
    let cluster = &director.cluster;
    let has_pre_vote = director.protocol().pre_vote;
    let own = cluster.term(candidate);
    let highest = voters
        .iter()
        .map(|&id| cluster.term(id))
        .fold(own, u64::max);
    let term = match election.term {
        Some(term) => term,
        // A loser need not catch up with its voters.
        None if has_pre_vote && !election.must_win => own + 1,
        None => highest + 1,
    };
    // A pre-vote can win only the next term, so a winner must first reach the term before the wanted one.
    let must_catch_up = has_pre_vote && election.must_win && term > own + 1;
    // A leader cannot start an election, which `time_out` reports.
    if must_catch_up && !cluster.leads(candidate) {
        reach_term(director, candidate, voters, term - 1)?;
    }
    timeouts::time_out(director, candidate, Repeat::UntilTerm(term))?;
    director.end_event();
    Ok(())
}

/// Brings a replica to a later term under pre-vote, where timeouts raise no term.
///
/// If a voter is ahead, the replica asks it, and learns its term from the refusal. Any remaining terms are skipped by a
/// [jump](timeouts::jump_under_pre_vote).
fn reach_term(
    director: &mut Director,
    candidate: ReplicaId,
    voters: &[ReplicaId],
    term: u64,
) -> Outcome {
    let cluster = &director.cluster;
    let own = cluster.term(candidate);
    let voters_that_can_reply = voters
        .iter()
        .filter(|&&voter| cluster.can_reach(voter, candidate));
    let refusal_term = voters_that_can_reply
        .map(|&voter| cluster.term(voter))
        .fold(own, u64::max);
    let refusal_helps = own < refusal_term && refusal_term <= term;
    // A replica that is a majority alone would win before any refusal arrived.
    if refusal_helps && !cluster.is_majority_alone(candidate) {
        let has_open_pre_vote = open_term(director, candidate, voters) == Some(own + 1);
        if !has_open_pre_vote {
            timeouts::time_out(director, candidate, Repeat::Times(1))?;
            director.end_event();
        }
        ask(
            director,
            candidate,
            Named::These(voters),
            Delivery::default(),
        )?;
        director.end_event();
    }
    if director.cluster.term(candidate) < term {
        timeouts::jump_under_pre_vote(director, candidate, term)?;
    }
    Ok(())
}

/// Warns the author of `A wins with B` if A has won without the vote of B.
fn doubt_refusers(director: &mut Director, winner: ReplicaId, named: Named, reasons: &Text) {
    let cluster = &director.cluster;
    let has_helped = |voter| {
        director
            .ballots
            .has_voted_for(voter, cluster.term(winner), winner)
            && cluster.can_reach(voter, winner)
    };
    let refusers = cluster.replicas_where(&|id| named.lists(id) && id != winner && !has_helped(id));
    if !refusers.is_empty() {
        let name = cluster.name(winner);
        director.transcript.doubt(&sentence!(
            doubt_refuser,
            name,
            names = cluster.names(&refusers),
            reasons
        ));
    }
}
