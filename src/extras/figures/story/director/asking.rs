//! Performs `asks`.
//!
//! A timeout makes a candidate send its vote requests, which wait in the network. `A asks B` delivers one, and then the
//! reply. A request can still arrive after its election is over, and the picture then labels it as old.

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, sentence};
use raftarium_sim::action::Action;
use raftarium_sim::view::{MessageKind, MessageView};

use super::receivers::{Audience, describe_no_receivers, receivers};
use super::state::Visible;
use super::{Director, Named, Outcome, leadership, messages};
use crate::story::MessageFate;
use crate::story::grammar::{Delivery, Round};

/// Delivers a candidate's requests and their answers. Returns the sentences about the voters.
pub(super) fn ask(
    director: &mut Director,
    candidate: ReplicaId,
    named: Named,
    delivery: Delivery,
) -> Outcome<Vec<Text>> {
    director.cluster.check_running(candidate)?;
    let fate = delivery.request;
    let voters = receivers(&director.cluster, candidate, named, fate, Audience::Voters)?;
    if voters.is_empty() {
        let reason = describe_no_receivers(director, candidate, named, Audience::Voters);
        return Ok(vec![reason]);
    }
    let requests = copy_requests(director, candidate, &voters)?;
    if fate == MessageFate::Arrives {
        // Time stands still in a story, so voters would otherwise stay loyal to a dead leader for ever.
        leadership::end_trust(director, &requests)?;
    }
    let round = round_of(&requests);
    describe_requests(director, candidate, &voters, round);
    let sentences = messages::exchange(director, &requests, delivery)?;
    describe_count(director, candidate, round);
    Ok(sentences)
}

/// Duplicates the requests for these voters. The originals stay in flight, so that a later line can ask again.
fn copy_requests(
    director: &mut Director,
    candidate: ReplicaId,
    voters: &[ReplicaId],
) -> Outcome<Vec<MessageView>> {
    let name = director.cluster.name(candidate);
    let mut copies = Vec::new();
    for &voter in voters {
        let Some(request) = director.pending.vote_requests.find(candidate, voter) else {
            return Err(sentence!(no_candidate, name));
        };
        copies.extend(director.act(Action::Duplicate {
            message: request.id,
        })?);
    }
    Ok(copies)
}

fn round_of(requests: &[MessageView]) -> Round {
    if requests
        .iter()
        .any(|request| request.kind == MessageKind::RequestPreVote)
    {
        Round::PreVote
    } else {
        Round::Vote
    }
}

fn describe_requests(
    director: &mut Director,
    candidate: ReplicaId,
    voters: &[ReplicaId],
    round: Round,
) {
    let name = director.cluster.name(candidate);
    let names = director.cluster.names(voters);
    if director.cluster.candidacy(candidate).is_none() {
        label_old_requests(director, candidate, voters);
        director
            .transcript
            .narrate(sentence!(asked_earlier, name, names));
        return;
    }
    director.transcript.narrate(match round {
        Round::PreVote => sentence!(asks_pre_vote, name, names),
        Round::Vote => sentence!(asks, name, names),
    });
}

/// Labels the requests of an election that is over, and warns the author if they look like a mistake.
///
/// For example, `A wins` includes the asking, so a following `A asks B` gets the warning.
fn label_old_requests(director: &mut Director, from: ReplicaId, voters: &[ReplicaId]) {
    let cluster = &director.cluster;
    let transcript = &mut director.transcript;
    let term = cluster.term(from);
    let asks_again = voters
        .iter()
        .any(|&voter| director.ballots.has_voted_for(voter, term, from));
    let has_wins_line = director.ballots.declared_wins.contains(&(from, term));
    let has_won_by_asking = cluster.leads(from) && !has_wins_line;
    if has_won_by_asking && !asks_again {
        // In `A asks B` and `A asks C`, A may have won before C is asked. That is no mistake, and a label that stayed
        // visible during a question would give the win away.
        transcript.write_beside(from, sentence!(label_old_request));
    } else {
        transcript.label_cause(from, sentence!(label_old_request), Visible::Always);
        transcript.warn_author(&sentence!(doubt_old_request, name = cluster.name(from)));
    }
}

/// Says how many votes the candidate has, if it is still in the round that it has asked for. A won pre-vote starts a
/// new count, which says nothing about these replies.
fn describe_count(director: &mut Director, candidate: ReplicaId, asked_for: Round) {
    let present = if director.cluster.is_pre_candidate(candidate) {
        Round::PreVote
    } else {
        Round::Vote
    };
    if present == asked_for
        && let Some(count) = director.cluster.vote_count(candidate)
    {
        director.transcript.narrate(count);
    }
}
