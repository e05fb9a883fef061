//! Narrates a log entry that holds a configuration, and gives it a label that fits into the entry's box.
//!
//! | the configuration | label |
//! |---|---|
//! | makes D a voter | `+D` |
//! | removes C | `−C` |
//! | makes D and E learners | `(D,E)` |
//! | is joint (paper §6) | `old,new` |
//! | follows a joint one | `new` |

use raftarium_raft::{LogIndex, Membership, Position, ReplicaId};
use raftarium_sentence::{Text, ToText, sentence};

use crate::story::Seat;
use crate::story::director::Director;
use crate::story::director::state::Cluster;

/// Describes the configuration that a leader has just appended at this index.
pub(crate) fn describe_configuration(director: &mut Director, leader: ReplicaId, index: LogIndex) {
    let cluster = &director.cluster;
    let Ok(replica) = cluster.running(leader) else {
        return;
    };
    // The leader may already have appended a further configuration, which is skipped.
    let mut newest_first = replica.memberships().rev().filter(|(at, _)| *at <= index);
    let Some((_, new)) = newest_first.next() else {
        return;
    };
    let Some((_, old)) = newest_first.next() else {
        return;
    };

    let name = cluster.name(leader);
    let members = cluster.members(new);
    let label = entry_label(cluster, old, new);
    let transcript = &mut director.transcript;
    transcript.narrate(sentence!(appends_configuration, name, index, members));
    transcript.write_beside(leader, sentence!(label_appends, entries = label));

    // The entry keeps this label in every log to which it is copied.
    let term = replica.term();
    let position = Position { term, index };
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

/// Lists the replicas whose [`Seat`] changes, that is, their place as a voter, as a learner or outside.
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
