//! Narrates how a follower replies to a leader's entries or snapshot, and how the leader takes a rejection.
//!
//! An ordinary acceptance needs no words. If A sends entry 3 to B, which lacks entry 2, the reader is told:
//!
//! 1. when the request arrives: “B rejects prevLogIndex 2, because it has no entry there.”
//! 2. when the reply arrives: “A lowers nextIndex for B to 2.”
//!
//! Each function is called just after a delivery. `before` is the receiver's state just before it.

use raftarium_raft::{Body, Term};
use raftarium_sentence::sentence;
use raftarium_sim::view::{MessageKind, MessageView};

use super::BeforeDelivery;
use crate::story::director::messages::{receiver, sender};
use crate::story::director::state::{Cluster, Explanation};
use crate::story::director::{Director, replication};

/// Explains a follower's reply to a leader, unless it is an ordinary acceptance.
pub(super) fn describe_reply(
    director: &mut Director,
    request: &MessageView,
    reply: &MessageView,
    before: &BeforeDelivery,
) {
    let cluster = &director.cluster;
    let transcript = &mut director.transcript;
    let follower = receiver(request);
    let name = cluster.name(follower);
    let is_from_older_term = request.term.0 < before.term;

    if reply.kind != MessageKind::AppendRejected && has_skipped_snapshot(cluster, request, before) {
        // A follower that already has the entries keeps its log.
        transcript.narrate(sentence!(needs_no_snapshot, name));
        transcript.write_beside(follower, sentence!(label_not_installed));
    } else if reply.kind == MessageKind::AppendAccepted && is_from_older_term {
        // Only a replica with a bug does this.
        transcript.narrate(sentence!(accepts_older_term, name, term = before.term));
        transcript.write_beside(follower, sentence!(label_accepts_older));
    } else if let Some(reason) = why_rejected(cluster, reply, before) {
        transcript.last_arrow().refusal = Some(reason.label);
        transcript.narrate(reason.sentence);
        describe_if_beyond_repair(director, reply);
    }
}

/// True if the request carries a snapshot, but the follower still has its old one.
fn has_skipped_snapshot(cluster: &Cluster, request: &MessageView, before: &BeforeDelivery) -> bool {
    let snapshot_now = cluster.world.disk_of(receiver(request)).log.base();
    request.kind == MessageKind::InstallSnapshot && snapshot_now == before.snapshot
}

/// Returns the follower's reason, if the reply is a rejection.
fn why_rejected(
    cluster: &Cluster,
    reply: &MessageView,
    before: &BeforeDelivery,
) -> Option<Explanation> {
    let name = cluster.name(sender(reply));
    let request = before.body.as_ref()?;
    match cluster.body(reply)? {
        Body::AppendStale => Some(Explanation {
            label: sentence!(reason_later_term, term = reply.term),
            sentence: sentence!(rejects_older_term, name, term = reply.term),
        }),
        Body::AppendRejected { conflict_term, .. } => {
            explain_mismatch(name, request, conflict_term)
        }
        _ => None,
    }
}

/// Explains a failed consistency check (paper §5.3). `own_term` is that of the follower's entry at `prevLogIndex`.
fn explain_mismatch(name: &str, request: &Body, own_term: Option<Term>) -> Option<Explanation> {
    let Body::AppendEntries { prev_log, .. } = request else {
        return None;
    };
    let index = prev_log.index;
    let other_term = prev_log.term;
    Some(match own_term {
        Some(term) => Explanation {
            label: sentence!(reason_conflict, index),
            sentence: sentence!(rejects_conflict, name, index, term, other_term),
        },
        None => Explanation {
            label: sentence!(reason_gap, index),
            sentence: sentence!(rejects_gap, name, index),
        },
    })
}

/// Says so if the follower has lost entries that it had confirmed. A leader never goes back below `matchIndex`, so
/// the follower will reject all its further messages.
fn describe_if_beyond_repair(director: &mut Director, rejection: &MessageView) {
    let cluster = &director.cluster;
    let follower = sender(rejection);
    let leader = receiver(rejection);
    let Some(confirmed) = cluster.match_index(leader, follower) else {
        return;
    };
    let stored = cluster.world.disk_of(follower).log.last_index().0;
    let is_same_term = rejection.term.0 == cluster.term(leader);
    if stored < confirmed && is_same_term {
        let name = cluster.name(leader);
        let other = cluster.name(follower);
        director
            .transcript
            .narrate(sentence!(stranded, name, other, index = confirmed));
    }
}

/// Says so if a message has made a leader lower its `nextIndex` for the sender.
pub(super) fn describe_next_index(
    director: &mut Director,
    message: &MessageView,
    before: &BeforeDelivery,
) {
    let cluster = &director.cluster;
    let leader = receiver(message);
    let follower = sender(message);
    let Some(progress) = cluster.progress(leader, follower) else {
        return;
    };
    let index = progress.next_index.0;
    let is_lowered = before.next_index.is_some_and(|earlier| index < earlier);
    if !is_lowered {
        return;
    }
    let name = cluster.name(leader);
    let other = cluster.name(follower);
    let sentence = if replication::needs_snapshot(progress) {
        sentence!(turns_to_snapshot, name, other)
    } else {
        sentence!(lowers_next_index, name, other, index)
    };
    director.transcript.narrate(sentence);
}
