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
use super::replication::Extent;
use super::state::{Cluster, Visible};
use super::{Director, Named, Outcome, messages, replication};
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
    begin(director, leader, successor)?;

    // The leader sends TimeoutNow only once the successor has confirmed the whole log.
    if !has_sent_timeout_now(director) && director.cluster.can_reach(leader, successor) {
        let followers = Named::These(&[successor]);
        replication::send(
            director,
            leader,
            followers,
            Extent::WholeLog,
            Delivery::default(),
        )?;
    }
    if !has_sent_timeout_now(director) && director.cluster.leads(leader) {
        return describe_wait(director, leader, successor, fate);
    }
    send_timeout_now(director, fate)
}

fn begin(director: &mut Director, leader: ReplicaId, successor: ReplicaId) -> Outcome {
    let name = director.cluster.name(leader);
    let other = director.cluster.name(successor);
    director
        .transcript
        .narrate(sentence!(hands_over, name, other));
    director
        .transcript
        .label_cause(leader, sentence!(label_hands_over, other), Visible::Always);
    director
        .pending
        .handovers
        .push((leader, director.cluster.term(leader)));
    let to = Some(successor.into());
    director.act_at_leader(leader, Action::TransferLeadership { to })
}

fn has_sent_timeout_now(director: &Director) -> bool {
    !director.pending.timeouts_now.is_empty()
}

/// Says that the handover waits. Fails if the line wants to lose or delay `TimeoutNow`, which has not been sent.
fn describe_wait(
    director: &mut Director,
    leader: ReplicaId,
    successor: ReplicaId,
    fate: MessageFate,
) -> Outcome {
    let name = director.cluster.name(leader);
    let other = director.cluster.name(successor);
    if fate != MessageFate::Arrives {
        return Err(sentence!(handover_has_no_fate, name, other));
    }
    director
        .transcript
        .narrate(sentence!(handover_waits, name, other));
    Ok(())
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
        .label_cause(leader, sentence!(label_gives_up), Visible::Always);
    director.pending.handovers.retain(|&(id, _)| id != leader);

    // Advancing the clock would also make check-quorum depose the leader, so that check is switched off meanwhile.
    let protocol = director.protocol();
    let unchecked = Protocol {
        check_quorum: false,
        ..protocol
    };
    director.set_protocol(leader, unchecked)?;
    director.pass_election_timeout(leader)?;
    director.set_protocol(leader, protocol)?;
    // No heartbeat was answered meanwhile, so until the next one the leader grants pre-votes.
    if protocol.pre_vote && !protocol.check_quorum && director.cluster.leads(leader) {
        director
            .transcript
            .narrate(sentence!(grants_pre_votes, name));
    }
    Ok(())
}

/// Lets the last message of a handover travel, if the present line has caused it.
///
/// The director also calls this after each event line, which completes a handover that was waiting.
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
        let is_lost = fate == MessageFate::Arrives && !director.cluster.can_reach(from, to);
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
        // In a joint configuration, an outgoing voter still votes, but only one of the new voters may take over.
        TransferDecision::NotAVoter { .. } if cluster.configuration(leader).votes(successor) => {
            Err(sentence!(successor_leaves, name, other))
        }
        TransferDecision::NotAVoter { .. } => Err(sentence!(no_voter_there, name, other)),
        TransferDecision::AlreadyLeading => Err(sentence!(sends_to_itself, name)),
        _ => Err(sentence!(cannot_give_up, fact = cluster.role_fact(leader))),
    }
}
