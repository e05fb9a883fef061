//! Performs the lines that change the members of the cluster, such as `A adds D and removes C`.
//!
//! Such a line only begins the change. Raft may need several log entries for it, and later lines must send them. For
//! `A adds D`, the leader A can first make D a learner, which has no vote, and make it a voter once it has caught up.
//!
//! - `target` works out the configuration that the line asks for, and checks that the leader accepts it.
//! - `mistakes` helps an author who has probably meant something else.
//! - `entries` describes each configuration that the leader appends on the way.

mod entries;
mod mistakes;
mod target;

pub(super) use entries::describe_configuration;
use raftarium_raft::ReplicaId;
use raftarium_sentence::sentence;
use raftarium_sim::action::Action;
pub(super) use target::target_of;

use super::state::{Cluster, Visible};
use super::{Director, Outcome};
use crate::story::grammar::{Change, Group};
use crate::story::retelling;

/// Lets a leader begin a change. Later lines must send its entries.
pub(super) fn change_membership(director: &mut Director, change: &Change) -> Outcome {
    let target = target_of(&director.cluster, change)
        .map_err(|reason| mistakes::with_hint_about_spares(director, change, reason))?;
    mistakes::warn_of_cancelled_promotions(director, change.leader, &target);
    mistakes::warn_of_wrong_verb(director, change);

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

/// Narrates “A lets D catch up before it changes the voters.”, if that is so.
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

/// Returns the replicas that a leader will make voters once they have caught up.
fn awaited_learners(cluster: &Cluster, leader: ReplicaId) -> Group {
    let replica = cluster.world.running_replica(leader);
    let Some(target) = replica.and_then(|replica| replica.leadership()?.change.as_ref()) else {
        return Group::new();
    };
    let present = cluster.configuration(leader);
    cluster.replicas_where(&|id| target.votes(id) && !present.votes(id))
}
