//! Notices when a removed replica disrupts the cluster (paper §6).
//!
//! Suppose that the leader A has removed C. C gets no more heartbeats, times out, and asks for votes in a later term. A
//! correct replica ignores C as long as it hears from A. With the bug `heeds-removed`, it adopts C's term, and so gives
//! up a leader that works. The picture shows that in red, as a harm.

use raftarium_raft::flaw::Flaw;
use raftarium_raft::{Body, ReplicaId, VotePurpose};
use raftarium_sentence::sentence;
use raftarium_sim::property::harm::HarmKind;
use raftarium_sim::view::MessageView;

use super::BeforeDelivery;
use crate::story::director::Director;
use crate::story::director::messages::{receiver, sender};
use crate::story::director::state::Cluster;

/// Notes the harm, if the message that was just delivered has caused it. `before` is the receiver's earlier state.
pub(super) fn note_if_disrupted(
    director: &mut Director,
    message: &MessageView,
    before: &BeforeDelivery,
) {
    let Some(leader) = before.trusted_leader else {
        return;
    };
    let cluster = &director.cluster;
    let to = receiver(message);
    let has_bug = cluster.flaws(to).has(Flaw::HeedsRemoved);
    let has_adopted_term = cluster.term(to) > before.term;
    if has_bug && has_adopted_term && is_from_removed_candidate(cluster, message, before) {
        note_disruption(director, message, leader);
    }
}

/// True if this is a vote request that a correct replica ignores, because its sender is no longer a voter.
fn is_from_removed_candidate(
    cluster: &Cluster,
    message: &MessageView,
    before: &BeforeDelivery,
) -> bool {
    let Some(Body::RequestVote { last_log, purpose }) = before.body else {
        return false;
    };
    // In a handover, the leader itself wants the election.
    if purpose == VotePurpose::Transfer {
        return false;
    }
    let to = receiver(message);
    // A candidate with a newer log may have a newer configuration, in which it has a vote.
    let has_older_log = last_log < cluster.world.disk_of(to).log.last();
    has_older_log && !cluster.configuration(to).votes(sender(message))
}

fn note_disruption(director: &mut Director, message: &MessageView, leader: ReplicaId) {
    let cluster = &director.cluster;
    let transcript = &mut director.transcript;
    let to = receiver(message);
    let name = cluster.name(to);
    let other = cluster.name(sender(message));
    let term = cluster.term(to);
    if to == leader {
        // An event shows only one harm. A deposed leader matters more than a follower that has left it.
        let earlier_harm = &mut transcript.event.harm;
        earlier_harm.take_if(|harm| harm.kind == HarmKind::Stalled);
        transcript.note_liveness_bug(sentence!(harm_deposed, name, other, term), to, None);
    } else {
        transcript.note_liveness_bug(sentence!(harm_leaves_leader, name, other, term), to, None);
    }
}
