//! Records that a story has broken one of Raft's guarantees, which takes a bug or a disk that loses data.
//!
//! The simulator detects the violation, and knows replicas and clients only by number. This module turns it into a
//! [`HarmReport`]: a sentence with the author's names, and the replicas at which the picture draws a red sign. An
//! example is “A answers a read without entry 2, which a client has already seen.”

use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_sentence::{Text, ToText, sentence};
use raftarium_sim::property::NO_STALE_READ;
use raftarium_sim::property::harm::{HarmKind, HarmReport, Party};
use raftarium_sim::violation::Violation;

use super::Director;
use super::state::Cluster;

/// Records that a replica has answered a read without the committed entry at this index.
pub(super) fn note_stale_read(director: &mut Director, replica: ReplicaId, index: LogIndex) {
    let name = director.cluster.name(replica);
    let text = sentence!(harm_stale_read, name, index);
    let harm = HarmReport::new(HarmKind::StaleRead, text, &[replica], None);
    director.transcript.note_broken(NO_STALE_READ.name, harm);
}

/// Records the violation of any other safety property.
pub(super) fn note_violation(director: &mut Director, violation: &Violation) {
    let cluster = &director.cluster;
    let mut harm = violation.harm(&|party| Some(name_of(director, party)));
    harm.text = sentence_about(cluster, violation, &harm.text);

    // A request that was applied twice names no replica, so the sign goes to those that have applied it.
    if let Violation::ExactlyOnce { index, .. } = violation {
        let appliers = cluster.replicas_where(&|id| cluster.commit_index(id) >= index.0);
        harm.replicas = appliers.iter().map(|id| id.0).collect();
    }
    let property = violation.property().name;
    director.transcript.note_broken(property, harm);
}

/// Returns “A rule is broken: …” with the simulator's description, except where that could mislead in a story.
fn sentence_about(cluster: &Cluster, violation: &Violation, description: &Text) -> Text {
    match *violation {
        // The description blames a replica for the commit, though a disk may only have dropped the entry.
        Violation::CommittedOnQuorum { index, .. } => sentence!(harm_no_majority, index),
        // The description blames this entry, though the difference may be in the one before it.
        Violation::LogMatching {
            replica,
            index,
            term,
        } => sentence!(harm_logs_differ, name = cluster.name(replica), index, term),
        _ => sentence!(harm, what = description),
    }
}

fn name_of(director: &Director, party: Party) -> Text {
    match party {
        Party::Replica(id) => director.cluster.name(id).to_text(),
        Party::Client(_) => sentence!(harm_client),
        Party::Request(client, _) => director.requests.command_by(client).to_text(),
    }
}
