//! Performs `adds` and `removes`, and describes the configurations that a leader appends.
//!
//! A replica's *seat* is its place in a configuration: voter, learner or outside. A [`Change`] lists groups with their
//! new seats, beginning with the group of the line's first verb. Its *target* is the configuration once the change is
//! done.
//!
//! Raft may need several entries to get there. For `A adds D`, A can first make D a learner, labelled `(D)`, and make
//! it a voter, `+D`, once D has caught up.

use raftarium_sentence::{ToText, sentence};

use super::state::Cluster;
use super::{Director, Outcome, leadership};
use crate::raft::{ChangeDecision, LogIndex, Membership, Position, ReplicaId};
use crate::sim::action::Action;
use crate::story::grammar::Change;
use crate::story::{Seat, retelling};

/// Lets a leader begin a change. Later lines must send its entries.
pub(super) fn change_membership(director: &mut Director, change: &Change) -> Outcome {
    let leader = change.leader;
    let target = target_of(director, change).map_err(|reason| {
        // The author has probably forgotten to declare the new replica as a spare.
        if adds_founder(director, change) {
            reason.then(sentence!(syntax_spares))
        } else {
            reason
        }
    })?;
    doubt_change(director, change, &target);

    // The first configuration may only add learners, so the aim of the change is shown before it.
    director
        .transcript
        .narrate(retelling::change(director.script, change));
    for part in retelling::parts_of_change(director.script, change) {
        director.transcript.remark_cause(leader, part);
    }
    director.end_event();

    let voters = director.cluster.group(&target.voters);
    let learners = director.cluster.group(&target.learners);
    leadership::act_at_leader(
        director,
        leader,
        Action::ChangeMembership { voters, learners },
    )?;
    let awaited = director
        .cluster
        .replicas_where(&|id| awaits(director, leader, id));
    if !awaited.is_empty() {
        let name = director.cluster.name(leader);
        let names = director.cluster.names(&awaited);
        director
            .transcript
            .narrate(sentence!(awaits_learners, name, names));
    }
    Ok(())
}

/// True if the story's first change adds a replica that has been a voter from the start.
fn adds_founder(director: &Director, change: &Change) -> bool {
    let configuration = director.cluster.configuration(change.leader);
    let (group, seat) = &change.seats[0];
    director.configuration_labels.is_empty()
        && *seat == Seat::Voter
        && group.iter().any(|&id| configuration.votes(id))
}

/// Warns the author of a change that cancels a waiting one, or whose verb does not fit the present seats.
fn doubt_change(director: &mut Director, change: &Change, target: &Membership) {
    let cluster = &director.cluster;
    let abandoned = cluster
        .replicas_where(&|id| awaits(director, change.leader, id) && target.learners.contains(&id));
    if !abandoned.is_empty() {
        let names = cluster.names(&abandoned);
        director
            .transcript
            .doubt(&sentence!(doubt_replaced_change, names));
    }
    // Each verb expects a present seat: `promotes D` expects a learner, and really adds D if it is outside.
    let (group, _) = &change.seats[0];
    for &id in group {
        let name = cluster.name(id);
        let doubt = match (
            change.expected,
            Seat::of(id, &cluster.configuration(change.leader)),
        ) {
            (Some(Seat::Voter | Seat::Learner), Seat::Outside) => sentence!(doubt_adds, name),
            (Some(Seat::Outside), Seat::Voter) => sentence!(doubt_demotes, name),
            _ => continue,
        };
        director.transcript.doubt(&doubt);
    }
}

/// Returns the configuration that a change asks for, or the reason why it cannot begin.
pub(super) fn target_of(director: &Director, change: &Change) -> Outcome<Membership> {
    let leader = director.cluster.running(change.leader)?;
    if leader.leadership().is_none() {
        return Err(sentence!(
            change_needs_leader,
            fact = director.cluster.role_fact(change.leader)
        ));
    }
    let name = director.cluster.name(change.leader);
    // The change starts from the present configuration, or from the new half of a joint one.
    let mut target = leader.membership().left();
    // Raft would accept a change of which only a part is needless, but the author has probably made a mistake.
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
