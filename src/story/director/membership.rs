//! Performs `adds` and `removes`, and finds configurations and their majorities.

use raftarium_sentence::{ToText, sentence};

use super::state::Cluster;
use super::{Director, Outcome, leadership};
use crate::raft::{ChangeDecision, LogIndex, Membership, Position, ReplicaId};
use crate::sim::action::Action;
use crate::story::Seat;
use crate::story::grammar::Change;

pub(super) fn change_membership(director: &mut Director, change: &Change) -> Outcome {
    let leader = change.leader;
    let target = target_of(director, change)?;
    let abandoned = director
        .cluster
        .replicas_where(&|id| awaits(director, leader, id) && target.learners.contains(&id));
    if !abandoned.is_empty() {
        director.transcript.doubt(&sentence!(
            doubt_replaced_change,
            names = director.cluster.names(&abandoned)
        ));
    }
    let voters = director.cluster.group(&target.voters);
    let learners = director.cluster.group(&target.learners);
    director.transcript.event.cause = Some(sentence!(
        cause_change,
        name = director.cluster.name(leader)
    ));
    leadership::act_at_leader(
        director,
        leader,
        Action::ChangeMembership { voters, learners },
    )?;
    let awaited = director
        .cluster
        .replicas_where(&|id| awaits(director, leader, id));
    if !awaited.is_empty() {
        director.transcript.narrate(sentence!(
            awaits_learners,
            name = director.cluster.name(leader),
            names = director.cluster.names(&awaited)
        ));
    }
    Ok(())
}

/// Returns the configuration that a change asks for, or the reason why it cannot begin.
pub(super) fn target_of(director: &Director, change: &Change) -> Outcome<Membership> {
    let leader = director.cluster.leading(change.leader)?;
    let name = director.cluster.name(change.leader);
    let mut target = leader.membership().left();
    let mut needless = None;
    for (group, seat) in &change.seats {
        needless = needless.or(group.iter().find(|&&id| Seat::of(id, &target) == *seat));
        for id in director.cluster.named_or(group, &|_| true) {
            target.voters.remove(&id);
            target.learners.remove(&id);
            if *seat == Seat::Voter {
                target.voters.insert(id);
            } else if *seat == Seat::Learner {
                target.learners.insert(id);
            }
        }
    }
    Err(match (leader.change_decision(&target), needless) {
        (ChangeDecision::Started, None) => return Ok(target),
        (ChangeDecision::Started | ChangeDecision::Unchanged, Some(&id)) => {
            sentence!(change_needless, name = director.cluster.name(id))
                .then(director.cluster.configuration_fact(change.leader))
        }
        (ChangeDecision::NoOwnCommit { .. }, _) => sentence!(change_too_early, name),
        (ChangeDecision::UnderWay { index }, _) => sentence!(change_under_way, name, index),
        (ChangeDecision::HandingOver { to }, _) => {
            sentence!(is_handing_over, name, other = director.cluster.name(to))
        }
        (other, _) => sentence!(change_refused, name, reason = other.text()),
    })
}

/// Describes a configuration that a leader has just appended, and labels its entry by the difference.
pub(super) fn describe_configuration(director: &mut Director, leader: ReplicaId, index: LogIndex) {
    let Ok(replica) = director.cluster.running(leader) else {
        return;
    };
    let mut newest_first = replica.memberships().rev().filter(|(at, _)| *at <= index);
    let (Some((_, new)), Some((_, old))) = (newest_first.next(), newest_first.next()) else {
        return;
    };
    drop(newest_first);
    let label = if new.is_joint() {
        sentence!(label_joint)
    } else if old.is_joint() {
        sentence!(label_after_joint)
    } else {
        difference(&director.cluster, old, new).to_text()
    };
    let position = Position {
        term: replica.term(),
        index,
    };
    director.transcript.narrate(sentence!(
        appends_configuration,
        name = director.cluster.name(leader),
        index,
        members = director.cluster.members(new)
    ));
    director
        .transcript
        .remark(leader, sentence!(label_appends, entries = label));
    director.configuration_labels.push((position, label));
}

/// Returns the latest leader or, if none leads, the replica with the most up-to-date log.
pub(super) fn best_informed(director: &Director) -> ReplicaId {
    let rank = |id| {
        (
            director
                .cluster
                .leads(id)
                .then(|| director.cluster.term(id)),
            director.cluster.world.disk_of(id).log.last(),
        )
    };
    director.cluster.all().fold(
        ReplicaId(1),
        |best, id| if rank(id) > rank(best) { id } else { best },
    )
}

/// True if a leader will make this replica a voter once it has caught up.
fn awaits(director: &Director, leader: ReplicaId, id: ReplicaId) -> bool {
    let target = director
        .cluster
        .world
        .running_replica(leader)
        .and_then(|it| it.leadership()?.change.as_ref());
    target.is_some_and(|target| target.votes(id))
        && !director.cluster.configuration(leader).votes(id)
}

/// Writes the seats that change, such as `+D −C` for a new voter and a removal, or `(D,E)` for new learners.
fn difference(cluster: &Cluster, old: &Membership, new: &Membership) -> String {
    let moved = cluster.replicas_where(&|id| Seat::of(id, old) != Seat::of(id, new));
    let is_learner = |id| Seat::of(id, new) == Seat::Learner;
    let mut parts = Vec::new();
    for group in moved.chunk_by(|&one, &next| is_learner(one) && is_learner(next)) {
        let names: Vec<&str> = group.iter().map(|&id| cluster.name(id)).collect();
        let names = names.join(",");
        parts.push(match Seat::of(group[0], new) {
            Seat::Voter => format!("+{names}"),
            Seat::Learner => format!("({names})"),
            Seat::Outside => format!("−{names}"),
        });
    }
    parts.join(" ")
}
