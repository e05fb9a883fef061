//! Performs `wins` and `loses`, each of which stands for a whole election.
//!
//! `A wins with B` takes three steps:
//!
//! 1. A times out, unless it is already in a suitable election.
//! 2. A asks B for its vote. With pre-vote, it asks twice.
//! 3. The result is checked. Raft decides it, so the line may fail: “A cannot win. B refuses, because …”

mod ongoing;
mod starting;

use raftarium_sentence::{Join, Text, sentence};
use raftarium_sim::view::RoleKind;

use super::asking::ask;
use super::receivers::{Audience, receivers};
use super::state::Cluster;
use super::{Director, Named, Outcome};
use crate::story::MessageFate;
use crate::story::grammar::{Delivery, Election};

/// Holds an election, and fails unless it ends as the author says.
pub(super) fn elect(director: &mut Director, election: &Election) -> Outcome {
    let cluster = &director.cluster;
    let candidate = election.candidate;
    cluster.check_running(candidate)?;
    let voters = receivers(
        cluster,
        candidate,
        Named::of(&election.voters),
        MessageFate::Arrives,
        Audience::Voters,
    )?;

    if !ongoing::can_continue(director, election, &voters) {
        starting::start(director, election, &voters)?;
    }
    let reasons = collect_votes(director, election)?;
    check_result(&director.cluster, election, &reasons)?;

    if election.must_win {
        // The win is remembered, because a later `A asks B` in this term deserves a warning.
        let term = director.cluster.term(candidate);
        director.ballots.declared_wins.push((candidate, term));
        warn_of_missing_votes(director, election, &reasons);
    }
    Ok(())
}

/// Asks the voters, and returns the sentences about their decisions in the last round.
fn collect_votes(director: &mut Director, election: &Election) -> Outcome<Text> {
    let candidate = election.candidate;
    let began_with_pre_vote = director.cluster.is_pre_candidate(candidate);
    let configuration = director.cluster.configuration(candidate);
    let mut reasons = Vec::new();
    // A sole voter has no other replica to ask.
    if configuration.all_voters().any(|id| id != candidate) {
        reasons = ask(
            director,
            candidate,
            Named::of(&election.voters),
            Delivery::default(),
        )?;
    }
    // A won pre-vote starts the real election, which needs a second round.
    if began_with_pre_vote && director.cluster.role(candidate) == Some(RoleKind::Candidate) {
        director.end_event();
        reasons = ask(
            director,
            candidate,
            Named::of(&election.voters),
            Delivery::default(),
        )?;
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

/// Warns the author of `A wins with B C` if A has won without the vote of C.
fn warn_of_missing_votes(director: &mut Director, election: &Election, reasons: &Text) {
    let cluster = &director.cluster;
    let winner = election.candidate;
    let term = cluster.term(winner);
    let has_helped = |voter| {
        director.ballots.has_voted_for(voter, term, winner) && cluster.can_reach(voter, winner)
    };
    let is_named_voter = |id| Named::of(&election.voters).lists(id) && id != winner;

    let missing = cluster.replicas_where(&|id| is_named_voter(id) && !has_helped(id));
    if !missing.is_empty() {
        let name = cluster.name(winner);
        let names = cluster.names(&missing);
        let warning = sentence!(doubt_refuser, name, names, reasons);
        director.transcript.warn_author(&warning);
    }
}
