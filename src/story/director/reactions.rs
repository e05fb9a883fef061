//! Delivers a single message, and describes how its receiver reacts.

use raftarium_sentence::sentence;

use super::messages::{is_request, receiver, sender};
use super::{Director, Outcome, elections, votes};
use crate::raft::{Body, Refusal, ReplicaId};
use crate::sim::action::Action;
use crate::sim::view::{MessageKind, MessageView};

/// Delivers a message, describes the receiver's reaction, and returns its reply.
pub(super) fn deliver(
    director: &mut Director,
    message: &MessageView,
) -> Outcome<Option<MessageView>> {
    let from = sender(message);
    let to = receiver(message);
    let body = director.cluster.body(message);
    let next_index = director.cluster.next_index(to, from);
    let base = director.cluster.world.disk_of(to).log.base();
    let sent = director.act(Action::Deliver {
        message: message.id,
    })?;
    let starts_election = elections::keep_vote_requests(director, to, &sent);
    if starts_election {
        director.transcript.narrate(sentence!(
            starts_election,
            name = director.cluster.name(to),
            term = director.cluster.term(to)
        ));
        votes::note_vote(director, to, director.cluster.term(to), to);
    }
    let reply = sent.into_iter().find(|sent| !is_request(sent));
    director.transcript.last_shown().reply = reply.map(|reply| reply.id.0);
    let is_ignored = if is_request(message) {
        reply.is_none()
            && !starts_election
            && !(message.kind == MessageKind::TimeoutNow && director.cluster.leads(to))
    } else {
        director.cluster.term(to) < message.term.0
    };
    match (body, &reply) {
        _ if let Some(refusal) = director.refusal => describe_guard(director, from, to, refusal),
        (Some(Body::RequestVote { .. }), _)
            if let Some(decision) = votes::vote_decision(director, message) =>
        {
            votes::describe_vote(director, message, decision, reply.is_some());
        }
        (Some(Body::InstallSnapshot { .. }), Some(reply))
            if reply.kind != MessageKind::AppendRejected
                && director.cluster.world.disk_of(to).log.base() == base =>
        {
            director.transcript.narrate(sentence!(
                needs_no_snapshot,
                name = director.cluster.name(to)
            ));
            director
                .transcript
                .remark(to, sentence!(label_not_installed));
        }
        (Some(request), Some(reply)) => describe_rejection(director, &request, reply),
        _ if is_ignored && director.cluster.world.violation().is_none() => {
            director.transcript.remark(to, sentence!(label_ignored));
            director.transcript.narrate(sentence!(
                ignores,
                name = director.cluster.name(to),
                other = director.cluster.name(from)
            ));
        }
        _ => {}
    }
    if director.cluster.leads(to) && director.cluster.term(to) < message.term.0 {
        director.transcript.note_stall(
            sentence!(
                harm_still_leads,
                name = director.cluster.name(to),
                term = message.term
            ),
            to,
            None,
        );
    }
    if let Some(index) = director
        .cluster
        .next_index(to, from)
        .filter(|&index| Some(index) < next_index)
    {
        director.transcript.narrate(sentence!(
            lowers_next_index,
            name = director.cluster.name(to),
            other = director.cluster.name(from),
            index
        ));
    }
    Ok(reply)
}

/// Explains why a replica drops a message that no correct cluster sends.
fn describe_guard(director: &mut Director, from: ReplicaId, to: ReplicaId, refusal: Refusal) {
    let reason = match refusal {
        Refusal::SecondLeader { known } => {
            sentence!(guard_second_leader, name = director.cluster.name(known))
        }
        other => other.text(),
    };
    let sentence = sentence!(
        guard,
        name = director.cluster.name(to),
        other = director.cluster.name(from),
        reason
    );
    director.transcript.doubt(&sentence);
    director.transcript.narrate(sentence);
    director.transcript.remark(to, sentence!(label_guard));
}

/// Explains why a follower rejects a leader's message, if it does.
fn describe_rejection(director: &mut Director, request: &Body, reply: &MessageView) {
    let name = director.cluster.name(sender(reply));
    let (reason, sentence) = match (request, director.cluster.body(reply)) {
        (_, Some(Body::AppendStale)) => (
            sentence!(reason_later_term, term = reply.term),
            sentence!(rejects_older_term, name, term = reply.term),
        ),
        (
            Body::AppendEntries { prev_log, .. },
            Some(Body::AppendRejected { conflict_term, .. }),
        ) => {
            let index = prev_log.index;
            let other_term = prev_log.term;
            match conflict_term {
                Some(term) => (
                    sentence!(reason_conflict, index),
                    sentence!(rejects_conflict, name, index, term, other_term),
                ),
                None => (
                    sentence!(reason_gap, index),
                    sentence!(rejects_gap, name, index),
                ),
            }
        }
        _ => return,
    };
    director.transcript.last_shown().refusal = Some(reason);
    director.transcript.narrate(sentence);
    let follower = sender(reply);
    let leader = receiver(reply);
    // A follower that has lost confirmed entries will reject every further message of this leader.
    if let Some((index, _)) = director.cluster.indexes(leader, follower)
        && index > director.cluster.world.disk_of(follower).log.last_index().0
        && reply.term.0 == director.cluster.term(leader)
    {
        director.transcript.narrate(sentence!(
            stranded,
            name = director.cluster.name(leader),
            other = director.cluster.name(follower),
            index
        ));
    }
}
