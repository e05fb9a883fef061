//! Performs `asks`, `wins` and `loses`.
//!
//! A timeout makes a candidate send its vote requests, which wait in the network. `A asks B` delivers one, and the reply.
//! `wins` and `loses` combine the timeout and the asking, and then check the result.
//!
//! `wins` takes as many attempts as Raft needs. Suppose that C is in term 0, and its voter B in term 1. Without
//! pre-vote, C times out twice, and asks in term 2. With pre-vote, timeouts raise no term. So C asks, learns of term 1
//! from B's refusal, times out again, and then wins a pre-vote and term 2.

use raftarium_sentence::{Join, Text, sentence};

use super::messages::{Audience, receiver, sender};
use super::state::Cluster;
use super::{Director, Outcome, leadership, messages, timeouts};
use crate::raft::ReplicaId;
use crate::sim::action::Action;
use crate::sim::view::{MessageKind, MessageView, RoleKind};
use crate::story::MessageFate;
use crate::story::grammar::Delivery;

/// Keeps the requests among a replica's new messages, in place of its earlier ones. Returns true if there are any.
pub(super) fn keep_vote_requests(
    director: &mut Director,
    id: ReplicaId,
    sent: &[MessageView],
) -> bool {
    let asks = |message: &&MessageView| {
        matches!(
            message.kind,
            MessageKind::RequestVote | MessageKind::RequestPreVote
        )
    };
    let mut requests = sent.iter().filter(asks).peekable();
    let has_requests = requests.peek().is_some();
    if has_requests {
        director.pending.forget_vote_requests(id);
        director.pending.vote_requests.extend(requests);
    }
    has_requests
}

/// Delivers a candidate's requests and their answers. Returns the sentences about the voters.
pub(super) fn ask(
    director: &mut Director,
    candidate: ReplicaId,
    named: &[ReplicaId],
    delivery: Delivery,
) -> Outcome<Vec<Text>> {
    director.cluster.running(candidate)?;
    let voters = messages::receivers(
        director,
        candidate,
        named,
        delivery.request,
        Audience::Voters,
    )?;
    if voters.is_empty() {
        return Ok(vec![messages::describe_no_receivers(
            director,
            candidate,
            named,
            Audience::Voters,
        )]);
    }
    // The originals stay in flight, so that a later line can ask the same voter again.
    let mut copies = Vec::new();
    for &voter in &voters {
        let request = vote_request(director, candidate, voter)
            .ok_or_else(|| sentence!(no_candidate, name = director.cluster.name(candidate)))?;
        copies.extend(director.act(Action::Duplicate {
            message: request.id,
        })?);
    }
    if delivery.request == MessageFate::Arrives {
        leadership::end_trust(director, &copies)?;
    }
    let name = director.cluster.name(candidate);
    let asked = director.cluster.names(&voters);
    let is_pre_vote = copies
        .iter()
        .any(|copy| copy.kind == MessageKind::RequestPreVote);
    // A replica that has left its election asks nobody, but its requests can still arrive.
    let is_over = director.cluster.candidacy(candidate).is_none();
    if is_over {
        describe_old_request(director, candidate, &voters);
    }
    director.transcript.narrate(if is_over {
        sentence!(asked_earlier, name, names = asked)
    } else if is_pre_vote {
        sentence!(asks_pre_vote, name, names = asked)
    } else {
        sentence!(asks, name, names = asked)
    });
    let sentences = messages::exchange(director, &copies, delivery)?;
    // A won pre-vote starts a new count, which says nothing about these replies.
    let is_same_round = is_pre_vote == director.cluster.is_pre_candidate(candidate);
    if is_same_round && let Some(count) = director.cluster.vote_count(candidate) {
        director.transcript.narrate(count);
    }
    Ok(sentences)
}

/// Labels the requests of an election that is over, and warns the author if they look like a mistake.
fn describe_old_request(director: &mut Director, from: ReplicaId, voters: &[ReplicaId]) {
    let Director {
        cluster,
        transcript,
        ballots,
        ..
    } = director;
    transcript.remark(from, sentence!(label_old_request));

    let has_voted = |&voter: &ReplicaId| {
        ballots
            .votes_by(voter, cluster.term(from))
            .any(|id| id == from)
    };
    // In `A asks B` and `A asks C`, A may have won before C is asked. That is no mistake, and a label that stayed
    // visible during a question would give the win away.
    let is_winner_asking_the_rest = cluster.leads(from) && !voters.iter().any(has_voted);
    if !is_winner_asking_the_rest {
        transcript.name_cause(from, sentence!(label_old_request));
        transcript.doubt(&sentence!(doubt_old_request, name = cluster.name(from)));
    }
}

/// Holds an election, and fails unless it ends as the author says.
pub(super) fn elect(
    director: &mut Director,
    candidate: ReplicaId,
    named: &[ReplicaId],
    term: Option<u64>,
    wins: bool,
) -> Outcome {
    director.cluster.running(candidate)?;
    let voters = messages::receivers(
        director,
        candidate,
        named,
        MessageFate::Arrives,
        Audience::Voters,
    )?;
    // An open election continues, unless the line names another term, or wants a win that this term cannot give.
    let continues = match (open_term(director, candidate, &voters), term) {
        (None, _) => false,
        (Some(open), Some(wanted)) => open == wanted,
        (Some(_), None) if wins => is_term_free(&director.cluster, candidate, &voters),
        (Some(_), None) => true,
    };
    if !continues {
        begin(director, candidate, &voters, term, wins)?;
    }

    // A won pre-vote starts the real election, which needs a second round.
    let began_with_pre_vote = director.cluster.is_pre_candidate(candidate);
    let mut reasons = Vec::new();
    let configuration = director.cluster.configuration(candidate);
    let has_other_voters = configuration.all_voters().any(|id| id != candidate);
    if has_other_voters {
        reasons = ask(director, candidate, named, Delivery::default())?;
    }
    if began_with_pre_vote && director.cluster.role(candidate) == Some(RoleKind::Candidate) {
        director.end_event();
        reasons = ask(director, candidate, named, Delivery::default())?;
    }

    let name = director.cluster.name(candidate);
    let reasons = Text::list(Join::Sentences, reasons);
    match (wins, director.cluster.leads(candidate)) {
        (true, true) => doubt_refusers(director, candidate, named, &reasons),
        (true, false) => {
            let count = director.cluster.vote_count(candidate).unwrap_or_default();
            return Err(sentence!(cannot_win, name, reasons = reasons.then(count)));
        }
        (false, true) => return Err(sentence!(does_not_lose, name)),
        (false, false) => {}
    }
    Ok(())
}

/// Returns the term that a replica is trying to win, if it has a request for each of these voters.
fn open_term(director: &Director, candidate: ReplicaId, voters: &[ReplicaId]) -> Option<u64> {
    let cluster = &director.cluster;
    cluster.candidacy(candidate)?;
    for &voter in voters {
        vote_request(director, candidate, voter)?;
    }
    let own = cluster.term(candidate);
    Some(if cluster.is_pre_candidate(candidate) {
        own + 1
    } else {
        own
    })
}

/// True if no voter has left the term of an open election, or has voted for a rival in it.
fn is_term_free(cluster: &Cluster, candidate: ReplicaId, voters: &[ReplicaId]) -> bool {
    let own = cluster.term(candidate);
    voters.iter().all(|&voter| {
        let vote = cluster.world.disk_of(voter).voted_for;
        // A pre-vote is about the next term, in which this voter has not voted.
        let has_vote =
            cluster.is_pre_candidate(candidate) || vote.is_none_or(|other| other == candidate);
        cluster.term(voter) < own || (cluster.term(voter) == own && has_vote)
    })
}

/// Starts an election for `term`. By default, that is the term after those of the candidate and its voters.
fn begin(
    director: &mut Director,
    candidate: ReplicaId,
    voters: &[ReplicaId],
    term: Option<u64>,
    wins: bool,
) -> Outcome {
    let cluster = &director.cluster;
    let has_pre_vote = director.protocol().pre_vote;
    let own = cluster.term(candidate);
    let highest = voters
        .iter()
        .map(|&id| cluster.term(id))
        .fold(own, u64::max);
    let term = match term {
        Some(term) => term,
        // A loser need not catch up with its voters.
        None if has_pre_vote && !wins => own + 1,
        None => highest + 1,
    };
    // A pre-vote can win only the next term, so a winner must first reach the term before the wanted one.
    let must_catch_up = has_pre_vote && wins && term > own + 1;
    // A leader cannot start an election, which `time_out` reports.
    if must_catch_up && !cluster.leads(candidate) {
        reach_term(director, candidate, voters, term - 1)?;
    }
    timeouts::time_out(director, candidate, Some(term), 1)?;
    director.end_event();
    Ok(())
}

/// Brings a replica to a later term under pre-vote, where timeouts raise no term.
///
/// If a voter is ahead, the replica asks it, and learns its term from the refusal. Any remaining terms are skipped by a
/// [jump](timeouts::jump).
fn reach_term(
    director: &mut Director,
    candidate: ReplicaId,
    voters: &[ReplicaId],
    term: u64,
) -> Outcome {
    let cluster = &director.cluster;
    let own = cluster.term(candidate);
    let audible = voters
        .iter()
        .filter(|&&voter| cluster.reaches(voter, candidate).is_ok());
    let learnable = audible
        .map(|&voter| cluster.term(voter))
        .fold(own, u64::max);
    let refusal_helps = own < learnable && learnable <= term;
    // A replica that is a majority alone would win before any refusal arrived.
    if refusal_helps && !cluster.is_majority_alone(candidate) {
        let has_open_pre_vote = open_term(director, candidate, voters) == Some(own + 1);
        if !has_open_pre_vote {
            timeouts::time_out(director, candidate, None, 1)?;
            director.end_event();
        }
        ask(director, candidate, voters, Delivery::default())?;
        director.end_event();
    }
    if director.cluster.term(candidate) < term {
        timeouts::jump(director, candidate, term)?;
    }
    Ok(())
}

/// Warns the author of `A wins with B` if A has won without the vote of B.
fn doubt_refusers(director: &mut Director, winner: ReplicaId, named: &[ReplicaId], reasons: &Text) {
    let cluster = &director.cluster;
    let has_helped = |voter| {
        let mut chosen = director.ballots.votes_by(voter, cluster.term(winner));
        chosen.any(|id| id == winner) && cluster.reaches(voter, winner).is_ok()
    };
    let refusers =
        cluster.replicas_where(&|id| named.contains(&id) && id != winner && !has_helped(id));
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

fn vote_request(
    director: &Director,
    candidate: ReplicaId,
    voter: ReplicaId,
) -> Option<MessageView> {
    let mut requests = director.pending.vote_requests.iter().copied();
    requests.find(|request| sender(request) == candidate && receiver(request) == voter)
}
