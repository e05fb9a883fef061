//! Works out the configuration that a line asks for, and checks that the leader would begin that change.
//!
//! A [`Seat`] is a replica's place in a configuration: voter, learner or outside. Each clause of a line gives some
//! replicas a new seat. `A adds D and removes C` has the clauses `([D], Voter)` and `([C], Outside)`. If the voters are
//! A, B and C, its target has the voters A, B and D.

use raftarium_raft::{ChangeDecision, Membership, ReplicaId};
use raftarium_sentence::sentence;

use crate::story::Seat;
use crate::story::director::state::Cluster;
use crate::story::director::{Named, Outcome};
use crate::story::grammar::{Change, Selection};

/// Returns the configuration that a change asks for, or the reason why it cannot begin.
pub(crate) fn target_of(cluster: &Cluster, change: &Change) -> Outcome<Membership> {
    let leader = cluster.running(change.leader)?;
    if leader.leadership().is_none() {
        let fact = cluster.role_fact(change.leader);
        return Err(sentence!(change_needs_leader, fact));
    }
    // Of a joint configuration, only the new voters are the starting point.
    let mut start = Membership::clone(leader.membership());
    start.outgoing.clear();
    let target = with_seats(cluster, &start, &change.seats);
    let decision = leader.change_decision(&target);

    // Raft accepts a change of which only a part is needless, but the author has probably made a mistake.
    let is_accepted = matches!(
        decision,
        ChangeDecision::Started | ChangeDecision::Unchanged
    );
    if is_accepted && let Some(id) = already_seated(cluster, &start, change) {
        let needless = sentence!(change_needless, name = cluster.name(id));
        return Err(needless.then(cluster.configuration_fact(change.leader)));
    }
    check_decision(cluster, change.leader, decision)?;
    Ok(target)
}

/// Returns `start` with each group moved to its seat, in order.
fn with_seats(cluster: &Cluster, start: &Membership, seats: &[(Selection, Seat)]) -> Membership {
    let mut moved = start.clone();
    for (group, seat) in seats {
        let ids = cluster.named_or_all(Named::of(group));
        moved.voters.retain(|id| !ids.contains(id));
        moved.learners.retain(|id| !ids.contains(id));
        match seat {
            Seat::Voter => moved.voters.extend(ids),
            Seat::Learner => moved.learners.extend(ids),
            Seat::Outside => {}
        }
    }
    moved
}

/// Finds a replica that already has its new seat, after the line's earlier clauses: B in `A adds B D`, if B is a voter.
fn already_seated(cluster: &Cluster, start: &Membership, change: &Change) -> Option<ReplicaId> {
    for (done, (group, seat)) in change.seats.iter().enumerate() {
        let so_far = with_seats(cluster, start, &change.seats[..done]);
        if let Some(&id) = group
            .listed()
            .iter()
            .find(|&&id| Seat::of(id, &so_far) == *seat)
        {
            return Some(id);
        }
    }
    None
}

/// Fails with the leader's reason, unless it would start the change.
fn check_decision(cluster: &Cluster, leader: ReplicaId, decision: ChangeDecision) -> Outcome {
    let name = cluster.name(leader);
    match decision {
        ChangeDecision::Started => Ok(()),
        ChangeDecision::NoOwnCommit { .. } => Err(sentence!(change_too_early, name)),
        ChangeDecision::UnderWay { index } => Err(sentence!(change_under_way, name, index)),
        ChangeDecision::HandingOver { to } => {
            Err(sentence!(is_handing_over, name, other = cluster.name(to)))
        }
        other => Err(sentence!(change_refused, name, reason = other.text())),
    }
}
