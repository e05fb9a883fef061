//! Explains why a message has arrived, but has had no effect. The reader would otherwise wait for a reply.
//!
//! For example, `TimeoutNow` tells its receiver to start an election, but a candidate has one already. The picture
//! then says “ignores it” beside that replica, and the narration gives the reason.
//!
//! Each function is called just after a delivery. `before` is the receiver's state just before it.

use raftarium_raft::Refusal;
use raftarium_raft::variant::Variant;
use raftarium_sentence::sentence;
use raftarium_sim::view::{MessageKind, MessageView};

use super::BeforeDelivery;
use crate::story::director::Director;
use crate::story::director::messages::{is_request, receiver, sender};
use crate::story::director::state::Cluster;

/// Explains a message that has got no reply, if its receiver has ignored it.
pub(super) fn describe_if_ignored(
    director: &mut Director,
    message: &MessageView,
    before: &BeforeDelivery,
) {
    let has_simulator_stopped = director.cluster.world.violation().is_some();
    if !has_simulator_stopped && is_ignored(&director.cluster, message, before) {
        describe_reason(director, message);
        note_ignored_term(director, message);
    }
}

/// True if a message without a reply should have had some effect, and has had none.
fn is_ignored(cluster: &Cluster, message: &MessageView, before: &BeforeDelivery) -> bool {
    let term = cluster.term(receiver(message));
    // A receiver that heeds a message adopts its higher term.
    if term < message.term.0 {
        return true;
    }
    // A reply needs no reply, and neither does a TimeoutNow that starts an election.
    let has_campaigned = term > before.term.max(message.term.0);
    is_request(message) && !has_campaigned
}

fn describe_reason(director: &mut Director, message: &MessageView) {
    let cluster = &director.cluster;
    let transcript = &mut director.transcript;
    let to = receiver(message);
    let name = cluster.name(to);
    let other = cluster.name(sender(message));
    let is_candidate = cluster.candidacy(to).is_some();
    let is_voter = cluster.configuration(to).votes(to);

    transcript.write_beside(to, sentence!(label_ignored));
    match message.kind {
        MessageKind::TimeoutNow if is_candidate => {
            transcript.narrate(sentence!(ignores_as_candidate, name, other));
            transcript.write_beside(to, sentence!(reason_no_follower));
        }
        MessageKind::TimeoutNow if !is_voter => {
            transcript.narrate(sentence!(cannot_campaign, name));
        }
        _ => transcript.narrate(sentence!(ignores, name, other)),
    }
}

/// Points out a receiver that keeps its older term because the story has given it that bug.
fn note_ignored_term(director: &mut Director, message: &MessageView) {
    let cluster = &director.cluster;
    let to = receiver(message);
    let has_bug = cluster.flaws(to).has_variant(Variant::IgnoresHigherTerm);
    if has_bug && cluster.term(to) < message.term.0 {
        let name = cluster.name(to);
        let harm = sentence!(harm_still_leads, name, term = message.term);
        director.transcript.note_liveness_bug(harm, to, None);
    }
}

/// Explains why a replica drops a message that no correct cluster sends, such as entries from a second leader of its
/// term. The paper has no such guard, so the author is warned too.
pub(super) fn describe_impossible_message(
    director: &mut Director,
    message: &MessageView,
    refusal: Refusal,
) {
    let cluster = &director.cluster;
    let transcript = &mut director.transcript;
    let reason = match refusal {
        Refusal::SecondLeader { known } => {
            sentence!(guard_second_leader, name = cluster.name(known))
        }
        other => other.text(),
    };
    let name = cluster.name(receiver(message));
    let other = cluster.name(sender(message));
    let sentence = sentence!(guard, name, other, reason);
    transcript.warn_author(&sentence);
    transcript.narrate(sentence);
    transcript.write_beside(receiver(message), sentence!(label_guard));
}
