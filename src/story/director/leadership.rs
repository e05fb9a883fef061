//! Performs `steps down`, and ends a voter's trust in a silent leader. Both make a replica's clock jump.

use raftarium_sentence::sentence;

use super::messages::{receiver, sender};
use super::{Director, Outcome};
use crate::raft::{Body, ReplicaId, VotePurpose};
use crate::sim::action::Action;
use crate::sim::view::{MessageView, RoleKind};

/// Lets a leader's check of its quorum fail (thesis §6.2).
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
    director
        .transcript
        .remark_cause(id, sentence!(label_no_majority));
    // The line still plays, since heartbeats can be lost on working links.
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
    let ticks = director
        .cluster
        .world
        .scenario()
        .timing
        .election_timeout_ticks_min;
    let mut is_shown = false;
    for request in requests {
        if !meets_outdated_trust(director, request) {
            continue;
        }
        let id = receiver(request);
        if let Some(leader) = shown_leader(director, id) {
            describe_lost_trust(director, id, leader);
            is_shown = true;
        }
        director.act(Action::JumpClock {
            replica: id.into(),
            ticks,
        })?;
    }
    if is_shown {
        director.end_event();
    }
    Ok(())
}

/// Returns the leader that a replica trusts, unless that one has led only in the unseen run to the table.
pub(super) fn shown_leader(director: &Director, id: ReplicaId) -> Option<ReplicaId> {
    let leader = director.cluster.trusted_leader(id)?;
    let opening = &director.transcript.performance.opening;
    let at_start = opening.iter().find(|replica| replica.id == leader.0)?;
    let is_set_up =
        at_start.role != Some(RoleKind::Leader) && at_start.term == director.cluster.term(id);
    (director.cluster.leads(leader) || !is_set_up).then_some(leader)
}

/// True if this is a vote request whose receiver would refuse it for a leader that it can no longer hear.
fn meets_outdated_trust(director: &Director, request: &MessageView) -> bool {
    let cluster = &director.cluster;
    let protocol = director.protocol();
    let id = receiver(request);
    let Some(Body::RequestVote { purpose, .. }) = cluster.body(request) else {
        return false;
    };
    let Some(leader) = cluster.trusted_leader(id) else {
        return false;
    };
    // In plain Raft, trust in a leader counts only against a candidate that is no voter (§6).
    let matters = protocol.pre_vote
        || protocol.check_quorum
        || !cluster.configuration(id).votes(sender(request));
    let is_silent = if leader == id {
        // With check-quorum, a leader trusts itself until it steps down.
        protocol.pre_vote
            && !protocol.check_quorum
            && cluster.successor(id).is_none()
            && !cluster.reaches_majority(id)
    } else {
        cluster.progress(leader, id).is_none() || cluster.reaches(leader, id).is_err()
    };
    matters && is_silent && purpose != VotePurpose::Transfer
}

fn describe_lost_trust(director: &mut Director, id: ReplicaId, leader: ReplicaId) {
    let name = director.cluster.name(id);
    let other = director.cluster.name(leader);
    let transcript = &mut director.transcript;
    if leader == id {
        transcript.narrate(sentence!(loses_quorum, name));
        transcript.remark(id, sentence!(label_no_majority));
    } else {
        transcript.narrate(sentence!(stops_trusting, name, other));
        transcript.remark(id, sentence!(label_stops_trusting, other));
    }
}
