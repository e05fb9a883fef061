//! Performs `steps down` and `hands over`, and ends a voter's trust in a silent leader. Only here do clocks jump.

use std::mem::take;

use raftarium_sentence::sentence;

use super::messages::{receiver, sender};
use super::{Director, Outcome, messages, replication};
use crate::raft::{Body, ReplicaId, TransferDecision, VotePurpose};
use crate::sim::action::Action;
use crate::sim::view::MessageView;
use crate::story::MessageFate;
use crate::story::grammar::Delivery;

pub(super) fn step_down(director: &mut Director, id: ReplicaId) -> Outcome {
    let name = director.cluster.name(id);
    if !director.cluster.leads(id) {
        return Err(sentence!(
            cannot_give_up,
            fact = director.cluster.role_fact(id)
        ));
    }
    if !director.script.checks_quorum {
        return Err(sentence!(needs_check_quorum, name));
    }
    if director.cluster.tally(id, &|voter| voter == id).is_enough() {
        return Err(sentence!(own_majority, name));
    }
    director.transcript.narrate(sentence!(loses_quorum, name));
    director.transcript.remark(id, sentence!(label_no_majority));
    if director.cluster.reaches_majority(id) {
        director.transcript.doubt(&sentence!(
            doubt_steps_down,
            name = director.cluster.name(id)
        ));
    }
    // The first check may still count earlier answers.
    let ticks = director
        .cluster
        .world
        .scenario()
        .timing
        .election_timeout_ticks_max;
    for _ in 0..2 {
        if director.cluster.leads(id) {
            director.act(Action::JumpClock {
                replica: id.into(),
                ticks,
            })?;
            director.act(Action::Tick { replica: id })?;
        }
    }
    if director.cluster.leads(id) {
        Err(sentence!(own_majority, name = director.cluster.name(id)))
    } else {
        Ok(())
    }
}

/// Brings the successor up to date, and tells it to start an election. `fate` is that of this last message.
pub(super) fn hand_over(
    director: &mut Director,
    leader: ReplicaId,
    successor: ReplicaId,
    fate: MessageFate,
) -> Outcome {
    let name = director.cluster.name(leader);
    let other = director.cluster.name(successor);
    match director
        .cluster
        .running(leader)?
        .transfer_decision(Some(successor))
    {
        TransferDecision::Started { .. } => {}
        TransferDecision::UnderWay { to } => {
            return Err(sentence!(
                is_handing_over,
                name,
                other = director.cluster.name(to)
            ));
        }
        TransferDecision::NotAVoter { .. } => {
            return Err(sentence!(no_voter_there, name, other));
        }
        TransferDecision::AlreadyLeading => return Err(sentence!(sends_to_itself, name)),
        _ => {
            return Err(sentence!(
                cannot_give_up,
                fact = director.cluster.role_fact(leader)
            ));
        }
    }
    let label = sentence!(label_hands_over, other);
    let waits = sentence!(handover_waits, name, other);
    director
        .transcript
        .narrate(sentence!(hands_over, name, other));
    director.transcript.remark(leader, label);
    director
        .pending
        .handovers
        .push((leader, director.cluster.term(leader)));
    act_at_leader(
        director,
        leader,
        Action::TransferLeadership {
            to: Some(successor.into()),
        },
    )?;
    if director.pending.timeouts_now.is_empty()
        && director.cluster.reaches(leader, successor).is_ok()
    {
        replication::send(director, leader, &[successor], None, Delivery::default())?;
    }
    if director.pending.timeouts_now.is_empty() && director.cluster.leads(leader) {
        if fate != MessageFate::Arrives {
            let name = director.cluster.name(leader);
            let other = director.cluster.name(successor);
            return Err(sentence!(handover_has_no_fate, name, other));
        }
        director.transcript.narrate(waits);
    }
    send_timeout_now(director, fate)
}

/// Lets the last message of a handover travel, if the present line has caused it.
pub(super) fn send_timeout_now(director: &mut Director, fate: MessageFate) -> Outcome {
    for message in take(&mut director.pending.timeouts_now) {
        let from = sender(&message);
        let to = receiver(&message);
        director.end_event();
        director.transcript.narrate(sentence!(
            sends_timeout_now,
            name = director.cluster.name(from),
            other = director.cluster.name(to)
        ));
        let is_lost = fate == MessageFate::Arrives && director.cluster.reaches(from, to).is_err();
        let request = if is_lost { MessageFate::Lost } else { fate };
        messages::exchange(
            director,
            &[message],
            Delivery {
                request,
                ..Delivery::default()
            },
        )?;
    }
    Ok(())
}

/// Applies an action that the world gives to the latest running leader. Other leaders pause meanwhile.
pub(super) fn act_at_leader(director: &mut Director, leader: ReplicaId, action: Action) -> Outcome {
    let rivals = director
        .cluster
        .replicas_where(&|id| id != leader && director.cluster.leads(id));
    for &id in &rivals {
        director.act(Action::Pause { replica: id.into() })?;
    }
    director.act(action)?;
    for &id in &rivals {
        director.act(Action::Resume { replica: id.into() })?;
    }
    Ok(())
}

/// Lets the shortest election timeout pass at each voter that these requests reach, if no heartbeat could have.
pub(super) fn end_trust(director: &mut Director, requests: &[MessageView]) -> Outcome {
    let protocol = director.protocol();
    let sentences = director.transcript.event.sentences.len();
    for request in requests {
        let candidate = sender(request);
        let id = receiver(request);
        let (Some(Body::RequestVote { purpose, .. }), Some(leader)) = (
            director.cluster.body(request),
            director.cluster.trusted_leader(id),
        ) else {
            continue;
        };
        let matters = protocol.pre_vote
            || protocol.check_quorum
            || !director.cluster.configuration(id).votes(candidate);
        let is_silent = if leader == id {
            // With check-quorum, a leader trusts itself until it steps down.
            protocol.pre_vote
                && !protocol.check_quorum
                && director.cluster.successor(id).is_none()
                && !director.cluster.reaches_majority(id)
        } else {
            director.cluster.next_index(leader, id).is_none()
                || director.cluster.reaches(leader, id).is_err()
        };
        if matters && is_silent && purpose != VotePurpose::Transfer {
            let name = director.cluster.name(id);
            let other = director.cluster.name(leader);
            let (sentence, label) = if leader == id {
                (sentence!(loses_quorum, name), sentence!(label_no_majority))
            } else {
                (
                    sentence!(stops_trusting, name, other),
                    sentence!(label_stops_trusting, other),
                )
            };
            director.transcript.narrate(sentence);
            director.transcript.remark(id, label);
            let ticks = director
                .cluster
                .world
                .scenario()
                .timing
                .election_timeout_ticks_min;
            director.act(Action::JumpClock {
                replica: id.into(),
                ticks,
            })?;
        }
    }
    if director.transcript.event.sentences.len() > sentences {
        director.end_event();
    }
    Ok(())
}
