//! Performs `hands over` and `gives up the handover` (thesis §3.10).
//!
//! In `A hands over to B`, A stops accepting commands, sends B any missing entries, and then sends `TimeoutNow`, which
//! makes B start an election at once. If A cannot reach B, the handover waits until a later line brings B up to date,
//! or A gives up.
//!
//! Whenever an action makes A send `TimeoutNow`, that message appears in `pending.timeouts_now`.

use std::mem::take;

use raftarium_sentence::sentence;

use super::messages::{receiver, sender};
use super::state::Cluster;
use super::{Director, Outcome, leadership, messages, replication};
use crate::raft::{ReplicaId, TransferDecision};
use crate::sim::action::Action;
use crate::sim::scenario::Protocol;
use crate::story::MessageFate;
use crate::story::grammar::Delivery;

/// Brings the successor up to date, and tells it to start an election. `fate` is that of this last message.
pub(super) fn hand_over(
    director: &mut Director,
    leader: ReplicaId,
    successor: ReplicaId,
    fate: MessageFate,
) -> Outcome {
    // A leader has one handover at a time, so an earlier one times out first.
    if director.cluster.successor(leader).is_some() {
        give_up(director, leader)?;
        director.end_event();
    }
    check_successor(&director.cluster, leader, successor)?;
    let name = director.cluster.name(leader);
    let other = director.cluster.name(successor);
    director
        .transcript
        .narrate(sentence!(hands_over, name, other));
    director
        .transcript
        .remark_cause(leader, sentence!(label_hands_over, other));
    director
        .pending
        .handovers
        .push((leader, director.cluster.term(leader)));
    let to = Some(successor.into());
    leadership::act_at_leader(director, leader, Action::TransferLeadership { to })?;

    // The leader sends TimeoutNow only once the successor has confirmed the whole log.
    if director.pending.timeouts_now.is_empty()
        && director.cluster.reaches(leader, successor).is_ok()
    {
        replication::send(director, leader, &[successor], None, Delivery::default())?;
    }
    // If there is still no TimeoutNow, the handover waits, and the line has no message to lose or delay.
    if director.pending.timeouts_now.is_empty() && director.cluster.leads(leader) {
        if fate != MessageFate::Arrives {
            return Err(sentence!(handover_has_no_fate, name, other));
        }
        director
            .transcript
            .narrate(sentence!(handover_waits, name, other));
    }
    send_timeout_now(director, fate)
}

/// Lets an election timeout pass at a leader, which then ends its handover and accepts commands again.
pub(super) fn give_up(director: &mut Director, leader: ReplicaId) -> Outcome {
    let name = director.cluster.name(leader);
    if director.cluster.successor(leader).is_none() {
        return Err(sentence!(no_handover, name));
    }
    director.transcript.narrate(sentence!(gives_up, name));
    director
        .transcript
        .remark_cause(leader, sentence!(label_gives_up));
    director.pending.handovers.retain(|&(id, _)| id != leader);

    // Advancing the clock would also make check-quorum depose the leader, so that check is switched off meanwhile.
    let replica = Some(leader);
    let protocol = director.protocol();
    let ticks = director.cluster.longest_timeout();
    director.act(Action::SetProtocol {
        replica,
        protocol: Protocol {
            check_quorum: false,
            ..protocol
        },
    })?;
    director.act(Action::JumpClock {
        replica: leader.into(),
        ticks,
    })?;
    director.act(Action::Tick { replica: leader })?;
    director.act(Action::SetProtocol { replica, protocol })?;
    // No heartbeat was answered meanwhile, so until the next one the leader grants pre-votes.
    if protocol.pre_vote && !protocol.check_quorum && director.cluster.leads(leader) {
        director
            .transcript
            .narrate(sentence!(grants_pre_votes, name));
    }
    Ok(())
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

/// Fails with Raft's reason if this handover cannot begin.
fn check_successor(cluster: &Cluster, leader: ReplicaId, successor: ReplicaId) -> Outcome {
    let name = cluster.name(leader);
    let other = cluster.name(successor);
    match cluster.running(leader)?.transfer_decision(Some(successor)) {
        TransferDecision::Started { .. } => Ok(()),
        TransferDecision::NotAVoter { .. } if cluster.configuration(leader).votes(successor) => {
            Err(sentence!(successor_leaves, name, other))
        }
        TransferDecision::NotAVoter { .. } => Err(sentence!(no_voter_there, name, other)),
        TransferDecision::AlreadyLeading => Err(sentence!(sends_to_itself, name)),
        _ => Err(sentence!(cannot_give_up, fact = cluster.role_fact(leader))),
    }
}
