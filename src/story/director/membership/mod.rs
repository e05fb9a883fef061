//! Performs `adds` and `removes`, and describes the configurations that a leader appends.
//!
//! A replica's *seat* is its place in a configuration: voter, learner or outside. A [`Change`] lists groups with their
//! new seats. Its *target* is the configuration once the change is done.
//!
//! Raft may need several entries to get there. For `A adds D`, A can first make D a learner, labelled `(D)`, and make
//! it a voter, `+D`, once D has caught up.

use raftarium_sentence::{Text, ToText, sentence};

use super::state::{Cluster, Visible};
use super::{Director, Named, Outcome};
use crate::raft::{ChangeDecision, LogIndex, Membership, Position, ReplicaId};
use crate::sim::action::Action;
use crate::story::grammar::{Change, Group};
use crate::story::{Seat, retelling};

/// Lets a leader begin a change. Later lines must send its entries.
pub(super) fn change_membership(director: &mut Director, change: &Change) -> Outcome {
    let target = target_of(&director.cluster, change)
        .map_err(|reason| with_hint_about_spares(director, change, reason))?;
    doubt_cancelled_promotions(director, change.leader, &target);
    doubt_verb(director, change);
    describe_aim(director, change);
    let action = Action::ChangeMembership {
        voters: director.cluster.group(&target.voters),
        learners: director.cluster.group(&target.learners),
    };
    director.act_at_leader(change.leader, action)?;
    describe_awaited_learners(director, change.leader);
    Ok(())
}

/// Shows the whole change as an event of its own, because its first entry may only add learners.
fn describe_aim(director: &mut Director, change: &Change) {
    let transcript = &mut director.transcript;
    transcript.narrate(retelling::change(director.script, change));
    let heading = sentence!(label_begins_change);
    transcript.label_cause(change.leader, heading, Visible::Always);
    for part in retelling::parts_of_change(director.script, change) {
        transcript.label_cause(change.leader, part, Visible::Always);
    }
    director.end_event();
}

fn describe_awaited_learners(director: &mut Director, leader: ReplicaId) {
    let cluster = &director.cluster;
    let awaited = awaited_learners(cluster, leader);
    if !awaited.is_empty() {
        let name = cluster.name(leader);
        let names = cluster.names(&awaited);
        director
            .transcript
            .narrate(sentence!(awaits_learners, name, names));
    }
}

/// Extends an error if the story's first change adds a voter that the cluster has had from the start. The author has
/// then probably forgotten to list it under `spares:`, the replicas that begin outside the configuration.
fn with_hint_about_spares(director: &Director, change: &Change, reason: Text) -> Text {
    let configuration = director.cluster.configuration(change.leader);
    let (group, seat) = first_clause(change);
    let adds_present_voter =
        *seat == Seat::Voter && group.iter().any(|&id| configuration.votes(id));
    if adds_present_voter && !director.has_changed_members() {
        reason.then(sentence!(syntax_spares))
    } else {
        reason
    }
}

/// Returns the replicas after the line's first verb, and their new seat: D as a voter in `A adds D and removes C`.
fn first_clause(change: &Change) -> &(Group, Seat) {
    change.seats.first().expect("a change has a verb")
}

/// Warns the author if learners that were about to become voters now stay learners.
fn doubt_cancelled_promotions(director: &mut Director, leader: ReplicaId, target: &Membership) {
    let mut cancelled = awaited_learners(&director.cluster, leader);
    cancelled.retain(|id| target.learners.contains(id));
    if !cancelled.is_empty() {
        let names = director.cluster.names(&cancelled);
        director
            .transcript
            .doubt(&sentence!(doubt_replaced_change, names));
    }
}

/// Warns the author if the verb does not fit: `promotes D` expects a learner, and really adds D if it is outside.
fn doubt_verb(director: &mut Director, change: &Change) {
    let Some(expected_seat) = change.expected else {
        return;
    };
    let configuration = director.cluster.configuration(change.leader);
    let (group, _) = first_clause(change);
    for &id in group {
        let name = director.cluster.name(id);
        let doubt = match (expected_seat, Seat::of(id, &configuration)) {
            (Seat::Voter | Seat::Learner, Seat::Outside) => sentence!(doubt_adds, name),
            (Seat::Outside, Seat::Voter) => sentence!(doubt_demotes, name),
            _ => continue,
        };
        director.transcript.doubt(&doubt);
    }
}

/// Returns the configuration that a change asks for, or the reason why it cannot begin.
pub(super) fn target_of(cluster: &Cluster, change: &Change) -> Outcome<Membership> {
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
    if matches!(
        decision,
        ChangeDecision::Started | ChangeDecision::Unchanged
    ) && let Some(id) = already_seated(cluster, &start, change)
    {
        let needless = sentence!(change_needless, name = cluster.name(id));
        return Err(needless.then(cluster.configuration_fact(change.leader)));
    }
    check_decision(cluster, change.leader, decision)?;
    Ok(target)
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

/// Returns `start` with each group moved to its seat, in order.
fn with_seats(cluster: &Cluster, start: &Membership, seats: &[(Group, Seat)]) -> Membership {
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
        if let Some(&id) = group.iter().find(|&&id| Seat::of(id, &so_far) == *seat) {
            return Some(id);
        }
    }
    None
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
    let label = entry_label(&director.cluster, old, new);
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

/// Labels a configuration's entry. The two entries of a joint change have fixed labels, and others show the difference.
fn entry_label(cluster: &Cluster, old: &Membership, new: &Membership) -> Text {
    if new.is_joint() {
        sentence!(label_joint)
    } else if old.is_joint() {
        sentence!(label_after_joint)
    } else {
        difference(cluster, old, new).to_text()
    }
}

/// Returns the replicas that a leader will make voters once they have caught up.
fn awaited_learners(cluster: &Cluster, leader: ReplicaId) -> Group {
    let replica = cluster.world.running_replica(leader);
    let Some(target) = replica.and_then(|it| it.leadership()?.change.as_ref()) else {
        return Group::new();
    };
    let present = cluster.configuration(leader);
    cluster.replicas_where(&|id| target.votes(id) && !present.votes(id))
}

/// Writes the seats that change, such as `+D −C` for a new voter and a removal, or `(D,E)` for new learners.
fn difference(cluster: &Cluster, old: &Membership, new: &Membership) -> String {
    let moved = cluster.replicas_where(&|id| Seat::of(id, old) != Seat::of(id, new));
    let is_learner = |id| Seat::of(id, new) == Seat::Learner;
    let mut parts = Vec::new();
    // Neighbouring learners share their brackets. Every other replica is a group by itself.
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
