//! Performs `hands over` and `gives up the handover` (thesis §3.10).
//!
//! `A hands over to B` takes three steps:
//!
//! 1. A stops accepting commands.
//! 2. A sends B any missing entries.
//! 3. Once B has confirmed them, A sends `TimeoutNow`, which makes B start an election at once. That message waits in
//!    `pending.timeouts_now` until [`send_timeout_now`] delivers it.
//!
//! If A cannot reach B, the handover stops before step 2, until a later line brings B up to date, or A gives up.

use std::mem::take;

use raftarium_raft::{ReplicaId, TransferDecision};
use raftarium_sentence::sentence;
use raftarium_sim::action::Action;
use raftarium_sim::scenario::Protocol;

use super::messages::{Handover, receiver, sender};
use super::replication::Extent;
use super::state::{Cluster, Visible};
use super::{Director, Named, Outcome, messages, replication};
use crate::story::MessageFate;
use crate::story::grammar::Delivery;

/// Brings the successor up to date, and tells it to start an election.
///
/// `fate` says whether that last message arrives, is lost or is delayed.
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

/// Narrates the start of the handover, and asks the leader for it.
fn begin(director: &mut Director, leader: ReplicaId, successor: ReplicaId) -> Outcome {
    let name = director.cluster.name(leader);
    let other = director.cluster.name(successor);
    director
        .transcript
        .narrate(sentence!(hands_over, name, other));
    director
        .transcript
        .label_cause(leader, sentence!(label_hands_over, other), Visible::Always);
    let term = director.cluster.term(leader);
    director.pending.handovers.push(Handover { leader, term });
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
    let handovers = &mut director.pending.handovers;
    handovers.retain(|handover| handover.leader != leader);
    wait_without_stepping_down(director, leader)?;

    // A leader refuses pre-votes only while its followers answer it, and none did during the wait. That side effect
    // would surprise the reader, so it is narrated.
    let protocol = director.protocol();
    let has_only_pre_vote = protocol.pre_vote && !protocol.check_quorum;
    if has_only_pre_vote && director.cluster.leads(leader) {
        director
            .transcript
            .narrate(sentence!(grants_pre_votes, name));
    }
    Ok(())
}

/// Lets an election timeout pass. Check-quorum would depose the leader meanwhile, so it is switched off for that time.
fn wait_without_stepping_down(director: &mut Director, leader: ReplicaId) -> Outcome {
    let usual = director.protocol();
    let unchecked = Protocol {
        check_quorum: false,
        ..usual
    };
    director.set_protocol(leader, unchecked)?;
    director.pass_election_timeout(leader)?;
    director.set_protocol(leader, usual)
}

/// Delivers, loses or delays each `TimeoutNow` that a leader has sent during the present line.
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
        let delivery = Delivery {
            request,
            ..Delivery::default()
        };
        messages::exchange(director, &[message], delivery)?;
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
