//! Delivers a single message, and describes how its receiver reacts.
//!
//! The receiver is compared before and after the delivery, and its reply is inspected. For example, if B lacks the
//! entry before those that A sends, B's reply is a rejection, and the narration names the missing entry. When that
//! reply is delivered in turn, A's `nextIndex` falls, and the narration says so.
//!
//! In the transcript, `narrate` adds a sentence, `remark` adds a few words to the picture, and `note_stall` marks a
//! bug that prevents progress.

use raftarium_sentence::sentence;

use super::messages::{is_request, is_vote_request, receiver, sender};
use super::state::Cluster;
use super::{Director, Outcome, replication, votes};
use crate::flaw::Flaw;
use crate::raft::variant::Variant;
use crate::raft::{Body, Position, Refusal, ReplicaId, VotePurpose};
use crate::sim::action::Action;
use crate::sim::property::harm::HarmKind;
use crate::sim::view::{MessageKind, MessageView, RoleKind};

/// The facts about a message and its receiver that the delivery destroys.
struct BeforeDelivery {
    body: Option<Body>,
    role: Option<RoleKind>,
    term: u64,
    /// The leader that the receiver believes to be alive. It may be the receiver itself.
    trusted_leader: Option<ReplicaId>,
    /// The receiver's `nextIndex` for the sender.
    next_index: Option<u64>,
    /// The last entry of the receiver's snapshot.
    snapshot: Position,
}

/// Delivers a message, describes the receiver's reaction, and returns its reply.
///
/// The caller must just have shown the message, because the reaction is attached to the transcript's last arrow. The
/// reply is still in the network, and the caller decides its fate.
pub(super) fn deliver(
    director: &mut Director,
    message: &MessageView,
) -> Outcome<Option<MessageView>> {
    let to = receiver(message);
    let cluster = &director.cluster;
    let before = BeforeDelivery {
        body: cluster.body(message),
        role: cluster.role(to),
        term: cluster.term(to),
        trusted_leader: cluster.trusted_leader(to),
        next_index: cluster.next_index(to, sender(message)),
        snapshot: cluster.world.disk_of(to).log.base(),
    };
    let sent = director.act(Action::Deliver {
        message: message.id,
    })?;
    follow_candidacy(director, to, &sent, &before);

    // Any requests that the receiver sends at once travel only if a later line asks for them.
    let reply = sent.into_iter().find(|sent| !is_request(sent));
    director.transcript.last_shown().reply = reply.map(|reply| reply.id.0);
    describe_decision(director, message, reply.as_ref(), &before);
    note_disruption(director, message, &before);
    describe_next_index(director, message, &before);
    Ok(reply)
}

/// Records and narrates an election that a message has started, or a pre-vote that it has ended. The simulator reports
/// all other changes of a role by itself.
fn follow_candidacy(
    director: &mut Director,
    to: ReplicaId,
    sent: &[MessageView],
    before: &BeforeDelivery,
) {
    let name = director.cluster.name(to);
    let term = director.cluster.term(to);
    if sent.iter().any(is_vote_request) {
        director.pending.keep_vote_requests(to, sent);
        director
            .transcript
            .narrate(sentence!(starts_election, name, term));
        votes::note_own_vote(director, to, term);
    } else if before.role == Some(RoleKind::PreCandidate)
        && director.cluster.role(to) == Some(RoleKind::Follower)
    {
        director
            .transcript
            .narrate(sentence!(steps_down, name, term));
    }
}

/// Says so if a rejection has made a leader lower its `nextIndex` for the sender.
fn describe_next_index(director: &mut Director, message: &MessageView, before: &BeforeDelivery) {
    let to = receiver(message);
    let name = director.cluster.name(to);
    if let Some(index) = director.cluster.next_index(to, sender(message))
        && before.next_index.is_some_and(|earlier| index < earlier)
    {
        let other = director.cluster.name(sender(message));
        let progress = director.cluster.progress(to, sender(message));
        director
            .transcript
            .narrate(if progress.is_some_and(replication::needs_snapshot) {
                sentence!(turns_to_snapshot, name, other)
            } else {
                sentence!(lowers_next_index, name, other, index)
            });
    }
}

/// Says how the receiver has decided, unless it has simply accepted the message.
///
/// The first case that applies counts:
///
/// 1. A *guard* has dropped a message that no correct cluster sends, such as entries from a second leader of the term.
///    `Director::act` has left the reason in `director.refusal`.
/// 2. The message asks for a vote, which is granted or refused.
/// 3. There is a reply, such as a rejection of entries.
/// 4. There is no reply, as when a candidate ignores a `TimeoutNow`.
fn describe_decision(
    director: &mut Director,
    message: &MessageView,
    reply: Option<&MessageView>,
    before: &BeforeDelivery,
) {
    let to = receiver(message);
    if let Some(refusal) = director.refusal {
        return describe_guard(director, sender(message), to, refusal);
    }
    if is_vote_request(message)
        && let Some(decision) = votes::vote_decision(director, message)
    {
        return votes::describe_vote(director, message, decision, reply);
    }
    match reply {
        Some(reply) => describe_reply(director, message, reply, before),
        None => describe_silence(director, message, before),
    }
}

/// Explains a follower's reply to a leader, unless it is an ordinary acceptance.
fn describe_reply(
    director: &mut Director,
    message: &MessageView,
    reply: &MessageView,
    before: &BeforeDelivery,
) {
    let to = receiver(message);
    let name = director.cluster.name(to);
    let transcript = &mut director.transcript;
    let is_snapshot_skipped = message.kind == MessageKind::InstallSnapshot
        && director.cluster.world.disk_of(to).log.base() == before.snapshot;
    if is_snapshot_skipped && reply.kind != MessageKind::AppendRejected {
        // A follower that already has the entries keeps its log.
        transcript.narrate(sentence!(needs_no_snapshot, name));
        transcript.remark(to, sentence!(label_not_installed));
    } else if reply.kind == MessageKind::AppendAccepted && message.term.0 < before.term {
        // Only a bug lets a replica accept entries from a leader of an older term.
        transcript.narrate(sentence!(accepts_older_term, name, term = before.term));
        transcript.remark(to, sentence!(label_accepts_older));
    } else if let Some(request) = &before.body {
        describe_rejection(director, request, reply);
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

/// Explains why a message has got no reply, if its receiver has ignored it.
fn describe_silence(director: &mut Director, message: &MessageView, before: &BeforeDelivery) {
    let cluster = &director.cluster;
    let transcript = &mut director.transcript;
    let to = receiver(message);
    let keeps_older_term = cluster.term(to) < message.term.0;
    if !is_ignored(cluster, message, before) || cluster.world.violation().is_some() {
        return;
    }
    let name = cluster.name(to);
    let other = cluster.name(sender(message));
    transcript.remark(to, sentence!(label_ignored));
    if message.kind == MessageKind::TimeoutNow && cluster.candidacy(to).is_some() {
        transcript.narrate(sentence!(ignores_as_candidate, name, other));
        transcript.remark(to, sentence!(reason_no_follower));
    } else if message.kind == MessageKind::TimeoutNow && !cluster.configuration(to).votes(to) {
        transcript.narrate(sentence!(cannot_campaign, name));
    } else {
        transcript.narrate(sentence!(ignores, name, other));
    }
    // Keeping an older term is correct only against a vote request, which `votes` describes. Here it is a bug.
    if keeps_older_term && cluster.flaws(to).has_variant(Variant::IgnoresHigherTerm) {
        transcript.note_stall(
            sentence!(harm_still_leads, name, term = message.term),
            to,
            None,
        );
    }
}

/// Notes the harm of the bug `heeds-removed`: a replica gives up a live leader for a removed candidate (paper §6).
fn note_disruption(director: &mut Director, message: &MessageView, before: &BeforeDelivery) {
    let cluster = &director.cluster;
    let transcript = &mut director.transcript;

    let Some(leader) = before.trusted_leader else {
        return;
    };
    let to = receiver(message);
    let term = cluster.term(to);
    let heeds = cluster.flaws(to).has(Flaw::HeedsRemoved) && term > before.term;
    let is_disrupted = heeds && is_from_removed_candidate(cluster, message, before);
    if !is_disrupted {
        return;
    }
    let name = cluster.name(to);
    let other = cluster.name(sender(message));
    if leader == to {
        // An event shows one harm, and a deposed leader matters more than a follower that has left it.
        transcript
            .event
            .harm
            .take_if(|harm| harm.kind == HarmKind::Stalled);
        transcript.note_stall(sentence!(harm_deposed, name, other, term), to, None);
    } else {
        transcript.note_stall(sentence!(harm_leaves_leader, name, other, term), to, None);
    }
}

/// True if this is a vote request that a correct replica ignores, because its sender is no longer a voter.
fn is_from_removed_candidate(
    cluster: &Cluster,
    message: &MessageView,
    before: &BeforeDelivery,
) -> bool {
    let Some(Body::RequestVote { last_log, purpose }) = before.body else {
        return false;
    };
    // In a handover, the leader itself wants the election.
    if purpose == VotePurpose::Transfer {
        return false;
    }
    let to = receiver(message);
    // A candidate with a newer log may have a newer configuration, in which it has a vote.
    let has_older_log = last_log < cluster.world.disk_of(to).log.last();
    has_older_log && !cluster.configuration(to).votes(sender(message))
}

/// Explains why a replica drops a message that no correct cluster sends.
fn describe_guard(director: &mut Director, from: ReplicaId, to: ReplicaId, refusal: Refusal) {
    let reason = match refusal {
        Refusal::SecondLeader { known } => {
            sentence!(guard_second_leader, name = director.cluster.name(known))
        }
        other => other.text(),
    };
    let sentence = sentence!(
        guard,
        name = director.cluster.name(to),
        other = director.cluster.name(from),
        reason
    );
    director.transcript.doubt(&sentence);
    director.transcript.narrate(sentence);
    director.transcript.remark(to, sentence!(label_guard));
}

/// Explains why a follower rejects a leader's message, if it does.
fn describe_rejection(director: &mut Director, request: &Body, reply: &MessageView) {
    let name = director.cluster.name(sender(reply));
    // The short reason goes beside the cross in the picture.
    let (reason, sentence) = match (request, director.cluster.body(reply)) {
        (_, Some(Body::AppendStale)) => (
            sentence!(reason_later_term, term = reply.term),
            sentence!(rejects_older_term, name, term = reply.term),
        ),
        (
            Body::AppendEntries { prev_log, .. },
            Some(Body::AppendRejected { conflict_term, .. }),
        ) => {
            let index = prev_log.index;
            let other_term = prev_log.term;
            match conflict_term {
                Some(term) => (
                    sentence!(reason_conflict, index),
                    sentence!(rejects_conflict, name, index, term, other_term),
                ),
                None => (
                    sentence!(reason_gap, index),
                    sentence!(rejects_gap, name, index),
                ),
            }
        }
        _ => return,
    };
    director.transcript.last_shown().refusal = Some(reason);
    director.transcript.narrate(sentence);
    describe_stranded_follower(director, reply);
}

/// Says so if the sender of a rejection has lost entries that it had confirmed. A leader never goes back below
/// `matchIndex`, so the follower will reject all its further messages.
fn describe_stranded_follower(director: &mut Director, reply: &MessageView) {
    let follower = sender(reply);
    let leader = receiver(reply);
    if let Some(index) = director.cluster.match_index(leader, follower)
        && index > director.cluster.world.disk_of(follower).log.last_index().0
        && reply.term.0 == director.cluster.term(leader)
    {
        director.transcript.narrate(sentence!(
            stranded,
            name = director.cluster.name(leader),
            other = director.cluster.name(follower),
            index
        ));
    }
}
