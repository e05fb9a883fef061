//! Lets a voter notice that its leader has gone silent, just before a candidate asks it.
//!
//! A replica trusts a leader that it has heard from recently, and may refuse candidates meanwhile (thesis §4.2.3).
//! Time stands still in a story, so that trust would never end:
//!
//! ```text
//! pre-vote: yes
//! A wins
//! A sends to all
//! A crashes
//! B wins            # By its own clock, C has only just heard from A, and would refuse B.
//! ```
//!
//! So C's clock is advanced by an election timeout before B's request arrives.

use raftarium_raft::{Body, ReplicaId, VotePurpose};
use raftarium_sentence::sentence;
use raftarium_sim::action::Action;
use raftarium_sim::view::{MessageView, RoleKind};

use crate::story::director::messages::{receiver, sender};
use crate::story::director::state::Cluster;
use crate::story::director::{Director, Outcome};

/// Ends the trust of these requests' receivers in leaders that they can no longer hear. Call it before the delivery.
pub(crate) fn end_trust(director: &mut Director, requests: &[MessageView]) -> Outcome {
    let ticks = director.cluster.shortest_timeout();
    let mut has_narrated = false;
    for request in requests {
        let id = receiver(request);
        let must_expire = depends_on_trust(director, request) && trusts_silent_leader(director, id);
        if !must_expire {
            continue;
        }
        if let Some(leader) = shown_leader(director, id) {
            describe_lost_trust(director, id, leader);
            has_narrated = true;
        }
        director.act(Action::JumpClock {
            replica: id.into(),
            ticks,
        })?;
    }
    if has_narrated {
        director.end_event();
    }
    Ok(())
}

/// True if this is a vote request that its receiver refuses as long as it trusts a leader.
fn depends_on_trust(director: &Director, request: &MessageView) -> bool {
    let Some(Body::RequestVote { purpose, .. }) = director.cluster.body(request) else {
        return false;
    };
    // In a handover, the leader itself wants the election.
    if purpose == VotePurpose::Transfer {
        return false;
    }
    // Each of these switches protects a leader against all candidates.
    let protocol = director.protocol();
    if protocol.pre_vote || protocol.check_quorum {
        return true;
    }
    // Plain Raft protects it only against candidates without a vote, such as removed replicas (paper §6).
    let configuration = director.cluster.configuration(receiver(request));
    !configuration.votes(sender(request))
}

/// True if a replica trusts a leader, but would stop if time passed. A leader trusts itself.
fn trusts_silent_leader(director: &Director, id: ReplicaId) -> bool {
    match director.cluster.trusted_leader(id) {
        None => false,
        Some(leader) if leader == id => stops_trusting_itself(director, leader),
        Some(leader) => !gets_heartbeats(&director.cluster, leader, id),
    }
}

/// True if `leader` still leads, has `follower` as a member, and can reach it.
fn gets_heartbeats(cluster: &Cluster, leader: ReplicaId, follower: ReplicaId) -> bool {
    cluster.progress(leader, follower).is_some() && cluster.can_reach(leader, follower)
}

/// True if a leader should begin to grant pre-votes, because no majority answers it.
fn stops_trusting_itself(director: &Director, leader: ReplicaId) -> bool {
    let protocol = director.protocol();
    // With check-quorum, the leader would step down instead. The author decides that, with `steps down`.
    if protocol.check_quorum {
        return false;
    }
    // Advancing the clock would also let a handover time out, which has a line of its own too.
    if director.cluster.successor(leader).is_some() {
        return false;
    }
    protocol.pre_vote && !director.cluster.reaches_majority(leader)
}

fn describe_lost_trust(director: &mut Director, id: ReplicaId, leader: ReplicaId) {
    let name = director.cluster.name(id);
    let other = director.cluster.name(leader);
    let transcript = &mut director.transcript;
    if leader == id {
        transcript.narrate(sentence!(loses_quorum, name));
        transcript.write_beside(id, sentence!(label_no_majority));
    } else {
        transcript.narrate(sentence!(stops_trusting, name, other));
        transcript.write_beside(id, sentence!(label_stops_trusting, other));
    }
}

/// Returns the leader that a replica trusts, if the reader has seen it lead.
///
/// A replica may still trust a leader from the hidden run that produced the story's first logs. Naming that one would
/// confuse the reader.
pub(crate) fn shown_leader(director: &Director, id: ReplicaId) -> Option<ReplicaId> {
    let leader = director.cluster.trusted_leader(id)?;
    let opening = &director.transcript.performance.opening;
    let at_start = opening.iter().find(|replica| replica.id == leader.0)?;
    let led_at_start = at_start.role == Some(RoleKind::Leader);
    // The trusted leader is that of the replica's term. If it began the story in another term, it has won since.
    let won_during_story = at_start.term != director.cluster.term(id);
    let leads_now = director.cluster.leads(leader);
    (led_at_start || won_during_story || leads_now).then_some(leader)
}
