//! Puts configurations into words. `A B C & A B D (E)` is a joint configuration, with the learner E.
//!
//! Each replica uses the latest configuration in its own log, so replicas may disagree. A wide picture has a column with
//! the configuration of each. A narrow one says each configuration once, below the logs:
//!
//! ```text
//! voters for A, B: A B C & A B D
//! voters for C: A B C
//! ```

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Join, Text, sentence};
use raftarium_sim::view::RoleKind;

use super::PictureSource;
use super::timeline::ClusterState;
use crate::story::ReplicaChange;

/// Returns a replica's configuration in one or two short lines, such as `A B C` and `& A B D (E)`. There are none if
/// the replica knows no configuration, or the picture shows none.
pub(super) fn lines(source: &PictureSource, replica: &ReplicaChange) -> Vec<String> {
    let configuration = match &replica.configuration {
        Some(configuration) if !source.hidden.voters => configuration,
        _ => return Vec::new(),
    };
    let voters = list_names(source, &configuration.voters);
    let learners = list_names(source, &configuration.learners);
    let mut lines = Vec::new();
    if configuration.is_joint() {
        lines.push(list_names(source, &configuration.outgoing));
        lines.push(format!("& {voters}"));
    } else if !voters.is_empty() {
        lines.push(voters);
    }
    if !learners.is_empty() {
        // A row has no room for a third line.
        match lines.get_mut(1) {
            Some(second) => *second = format!("{second} ({learners})"),
            None => lines.push(format!("({learners})")),
        }
    }
    lines
}

/// Returns a sentence for each different configuration in the cluster.
pub(super) fn of_cluster(source: &PictureSource, cluster: &ClusterState) -> Vec<String> {
    of_replicas(source, cluster, &cluster.replicas)
}

/// Returns a sentence for each configuration that a leader uses. Without leaders, the longest log decides.
pub(crate) fn of_leaders(source: &PictureSource, cluster: &ClusterState) -> Vec<String> {
    let foremost = cluster.foremost().id;
    let mut leaders = cluster.replicas.clone();
    leaders.retain(|replica| replica.role == Some(RoleKind::Leader) || replica.id == foremost);
    of_replicas(source, cluster, &leaders)
}

/// Returns a sentence for each different configuration of these replicas. It names them unless the whole cluster agrees.
fn of_replicas(
    source: &PictureSource,
    cluster: &ClusterState,
    replicas: &[&ReplicaChange],
) -> Vec<String> {
    let groups = group_by_configuration(source, replicas);
    let all_agree = group_by_configuration(source, &cluster.replicas).len() == 1;
    let mut sentences = Vec::new();
    for group in groups {
        let names = group.configuration;
        let sentence = if all_agree {
            sentence!(label_voters_are, names)
        } else {
            let replicas = Text::list(Join::Items, group.replicas);
            sentence!(label_voters_for, replicas, names)
        };
        sentences.push(source.words(&sentence));
    }
    sentences
}

/// The replicas that use one configuration.
struct Group<'a> {
    configuration: String,
    replicas: Vec<&'a str>,
}

fn group_by_configuration<'a>(
    source: &PictureSource<'a>,
    replicas: &[&ReplicaChange],
) -> Vec<Group<'a>> {
    let mut groups: Vec<Group> = Vec::new();
    for replica in replicas {
        let configuration = lines(source, replica).join(" ");
        if configuration.is_empty() {
            continue;
        }
        let name = source.name(replica.id);
        match groups
            .iter_mut()
            .find(|group| group.configuration == configuration)
        {
            Some(group) => group.replicas.push(name),
            None => groups.push(Group {
                configuration,
                replicas: vec![name],
            }),
        }
    }
    groups
}

fn list_names<'a>(source: &PictureSource, ids: impl IntoIterator<Item = &'a ReplicaId>) -> String {
    let names: Vec<&str> = ids
        .into_iter()
        .map(|&ReplicaId(id)| source.name(id))
        .collect();
    names.join(" ")
}
