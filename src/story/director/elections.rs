//! Performs `times out`, `asks`, `wins` and `loses`.

use raftarium_sentence::{Join, Text, sentence};

use super::messages::{receiver, sender};
use super::{Director, Outcome, faults, leadership, messages, votes};
use crate::raft::ReplicaId;
use crate::sim::action::Action;
use crate::sim::scenario::Protocol;
use crate::sim::view::{MessageKind, MessageView, RoleKind};
use crate::story::MessageFate;
use crate::story::grammar::Delivery;

/// Performs `times out`. `all` means the running voters.
pub(super) fn time_out_each(
    director: &mut Director,
    named: &[ReplicaId],
    term: Option<u64>,
    count: u64,
) -> Outcome {
    let is_running_voter =
        |id| director.cluster.running(id).is_ok() && director.cluster.configuration(id).votes(id);
    for id in director.cluster.named_or(named, &is_running_voter) {
        time_out(director, id, term, count)?;
    }
    Ok(())
}

/// Lets a replica time out `count` times, or until it reaches `term`.
pub(super) fn time_out(
    director: &mut Director,
    id: ReplicaId,
    term: Option<u64>,
    count: u64,
) -> Outcome {
    let own = director.cluster.running(id)?.term().0;
    let is_jump = term.is_some_and(|term| term > own + 1);
    let name = director.cluster.name(id);
    let term = term.unwrap_or(own + count);
    if director.cluster.leads(id) {
        return Err(sentence!(still_leads, name, term = own));
    }
    if term <= own {
        return Err(sentence!(term_passed, name, term = own));
    }
    if !director.protocol().pre_vote {
        return campaign_until(director, id, term);
    }
    if is_jump {
        return Err(sentence!(pre_vote_keeps_term, name));
    }
    director
        .transcript
        .narrate(sentence!(starts_pre_vote, name, count, term = own));
    director.transcript.event.cause =
        Some(sentence!(cause_timeout, name = director.cluster.name(id)));
    director.transcript.remark(id, sentence!(label_timeout));
    // Further timeouts change nothing.
    expire_timer(director, id)
}

fn campaign_until(director: &mut Director, id: ReplicaId, term: u64) -> Outcome {
    director.transcript.event.cause =
        Some(sentence!(cause_timeout, name = director.cluster.name(id)));
    let name = director.cluster.name(id);
    let own = director.cluster.term(id);
    director.transcript.narrate(if term == own + 1 {
        sentence!(times_out, name, term)
    } else {
        sentence!(times_out_often, name, term)
    });
    let replica = id.into();
    let sentences = director.transcript.event.sentences.len();
    for _ in own..term {
        // A replica that is a majority by itself wins every term on the way.
        if director.cluster.leads(id) {
            director.act(Action::crash(id))?;
            director.act(Action::Restart { replica })?;
            director.transcript.event.sentences.truncate(sentences);
        }
        expire_timer(director, id)?;
    }
    Ok(())
}

fn expire_timer(director: &mut Director, id: ReplicaId) -> Outcome {
    director
        .pending
        .vote_requests
        .retain(|request| sender(request) != id);
    messages::drop_unused(director)?;
    let before = director.cluster.term(id);
    let sent = director.act(Action::TimeOut { replica: id.into() })?;
    if director.cluster.term(id) > before {
        votes::note_vote(director, id, director.cluster.term(id), id);
    } else if director.cluster.role(id) == Some(RoleKind::Follower) {
        director.transcript.event.sentences.pop();
        return Err(sentence!(cannot_campaign, name = director.cluster.name(id))
            .then(director.cluster.configuration_fact(id)));
    }
    keep_vote_requests(director, id, &sent);
    Ok(())
}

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
        director
            .pending
            .vote_requests
            .retain(|request| sender(request) != id);
        director.pending.vote_requests.extend(requests);
    }
    has_requests
}

/// Delivers a candidate's requests and their answers. Returns the sentences about the voters.
pub(super) fn ask(
    director: &mut Director,
    candidate: ReplicaId,
    voters: &[ReplicaId],
    delivery: Delivery,
) -> Outcome<Vec<Text>> {
    director.cluster.running(candidate)?;
    let voters = messages::receivers(director, candidate, voters, delivery.request, true)?;
    if voters.is_empty() {
        director.transcript.narrate(sentence!(
            reaches_nobody,
            name = director.cluster.name(candidate)
        ));
        director
            .transcript
            .remark(candidate, sentence!(label_reaches_nobody));
        return Ok(Vec::new());
    }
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
    let names = director.cluster.names(&voters);
    let is_pre_vote = copies
        .iter()
        .any(|copy| copy.kind == MessageKind::RequestPreVote);
    director.transcript.narrate(if is_pre_vote {
        sentence!(asks_pre_vote, name, names)
    } else {
        sentence!(asks, name, names)
    });
    let sentences = messages::exchange(director, &copies, delivery)?;
    if is_pre_vote == director.cluster.is_pre_candidate(candidate) {
        if let Some(count) = director.cluster.vote_count(candidate) {
            director.transcript.narrate(count);
        }
    }
    Ok(sentences)
}

/// Holds an election, and fails unless it ends as the author says.
pub(super) fn elect(
    director: &mut Director,
    candidate: ReplicaId,
    named: &[ReplicaId],
    term: Option<u64>,
    wins: bool,
) -> Outcome {
    let own = director.cluster.running(candidate)?.term().0;
    let voters = messages::receivers(director, candidate, named, MessageFate::Arrives, true)?;
    // An election that has begun continues, unless it is to be won and a voter has used its term for another.
    let is_open = director.cluster.votes_of(candidate).is_some()
        && voters
            .iter()
            .all(|&voter| vote_request(director, candidate, voter).is_some());
    let is_free = |&voter: &ReplicaId| {
        let vote = director.cluster.world.disk_of(voter).voted_for;
        director.cluster.term(voter) < own
            || director.cluster.term(voter) == own && vote.is_none_or(|other| other == candidate)
    };
    let highest = voters
        .iter()
        .map(|&voter| director.cluster.term(voter))
        .fold(own, u64::max);
    let (open_term, can_win) = if director.cluster.is_pre_candidate(candidate) {
        (own + 1, highest == own)
    } else {
        (own, voters.iter().all(is_free))
    };
    if !is_open || !term.map_or(!wins || can_win, |term| term == open_term) {
        let has_pre_vote = director.protocol().pre_vote;
        let term = term.unwrap_or(1 + if has_pre_vote && !wins { own } else { highest });
        if has_pre_vote && wins && term > own + 1 && !director.cluster.leads(candidate) {
            skip_terms(director, candidate, term - 1)?;
        }
        time_out(director, candidate, Some(term), 1)?;
        director.end_event();
    }
    let mut reasons = Vec::new();
    let began_with_pre_vote = director.cluster.is_pre_candidate(candidate);
    if director
        .cluster
        .configuration(candidate)
        .all_voters()
        .any(|id| id != candidate)
    {
        reasons = ask(director, candidate, named, Delivery::default())?;
    }
    if began_with_pre_vote && director.cluster.role(candidate) == Some(RoleKind::Candidate) {
        director.end_event();
        reasons = ask(director, candidate, named, Delivery::default())?;
    }
    let name = director.cluster.name(candidate);
    match (wins, director.cluster.leads(candidate)) {
        (true, false) => {
            reasons.extend(director.cluster.vote_count(candidate));
            Err(sentence!(
                cannot_win,
                name,
                reasons = Text::list(Join::Sentences, reasons)
            ))
        }
        (false, true) => Err(sentence!(does_not_lose, name)),
        (true, true) => {
            let term = director.cluster.term(candidate);
            let helps = |id| {
                director
                    .ballots
                    .votes_by(id, term)
                    .any(|other| other == candidate)
                    && director.cluster.reaches(id, candidate).is_ok()
            };
            let others = director
                .cluster
                .replicas_where(&|id| named.contains(&id) && id != candidate && !helps(id));
            if !others.is_empty() {
                let reasons = Text::list(Join::Sentences, reasons);
                director.transcript.doubt(&sentence!(
                    doubt_refuser,
                    name,
                    names = director.cluster.names(&others),
                    reasons
                ));
            }
            Ok(())
        }
        (false, false) => Ok(()),
    }
}

/// Takes a replica through elections without a result. It must win the next pre-vote, so theirs are left out.
fn skip_terms(director: &mut Director, id: ReplicaId, term: u64) -> Outcome {
    let replica = Some(id);
    let protocol = director.protocol();
    director.act(Action::SetProtocol {
        replica,
        protocol: Protocol {
            pre_vote: false,
            ..protocol
        },
    })?;
    campaign_until(director, id, term)?;
    director.act(Action::SetProtocol { replica, protocol })?;
    if director.cluster.leads(id) {
        faults::crash(director, &[id])?;
        faults::restart(director, &[id])?;
    }
    director.end_event();
    Ok(())
}

fn vote_request(
    director: &Director,
    candidate: ReplicaId,
    voter: ReplicaId,
) -> Option<MessageView> {
    let mut requests = director.pending.vote_requests.iter().copied();
    requests.find(|request| sender(request) == candidate && receiver(request) == voter)
}
