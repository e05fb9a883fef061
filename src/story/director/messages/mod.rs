//! Delivers, delays and loses messages.
//!
//! Each message has a *fate*, which the ending of its line chooses:
//!
//! | line | `MessageFate` of the request | `MessageFate` of the reply |
//! |---|---|---|
//! | `A sends to B` | `Arrives` | `Arrives` |
//! | `A sends to B, reply lost` | `Arrives` | `Lost` |
//! | `A sends to B, delayed` | `Delayed`: it stays in the network | none yet |
//! | `the delayed message arrives` | `Arrives` | `Delayed`, until `the reply arrives` |
//!
//! Replicas also send messages that no line mentions: for `A sends to B`, the leader sends to C too. [`drop_unused`]
//! removes those at the end of the line, together with the lost ones.

use std::mem::take;

use raftarium_sentence::{Text, sentence};

use super::{Director, Named, Outcome, labels, leadership, reactions};
use crate::raft::ReplicaId;
use crate::sim::action::{Action, MessageId};
use crate::sim::view::{Endpoint, MessageKind, MessageView};
use crate::story::grammar::Delivery;
use crate::story::{MessageFate, Origin};

/// The limit on delayed messages. It is half the number at which the simulated network begins to lose some.
const DELAYED_MAX: usize = 50_000;

/// The messages that a line may still use.
#[derive(Default)]
pub(super) struct PendingMessages {
    /// The requests of each replica's latest election. `asks` delivers copies of them.
    pub(super) vote_requests: Vec<MessageView>,
    /// The replies to clients that the present line has caused.
    pub(super) answers: Vec<MessageView>,
    /// The leaders that a line has told to hand over, with their terms. A removed leader also hands over by
    /// itself, but a story does not deliver that message.
    pub(super) handovers: Vec<(ReplicaId, u64)>,
    /// The `TimeoutNow` messages of those leaders, each of which starts a successor's election.
    pub(super) timeouts_now: Vec<MessageView>,
    /// The sender's commit index for each `AppendEntries`, in order.
    pub(super) leader_commits: Vec<(MessageId, u64)>,
    /// The messages that a line has delayed, the oldest first.
    delayed: Vec<MessageView>,
    /// The replies to the delayed messages that have arrived.
    late_replies: Vec<MessageView>,
    /// The messages that [`drop_unused`] examines, sorted by ID: all that may be in flight, except the delayed ones.
    drop_candidates: Vec<MessageId>,
}

impl PendingMessages {
    /// Forgets the messages of the set-up, so that the story cannot use them. The set-up delays none.
    pub(super) fn forget_setup_messages(&mut self) {
        self.vote_requests.clear();
        self.answers.clear();
    }

    /// Forgets a replica's vote requests, so that no later `asks` can deliver them.
    pub(super) fn forget_vote_requests(&mut self, candidate: ReplicaId) {
        self.vote_requests
            .retain(|request| sender(request) != candidate);
    }

    /// Keeps any vote requests among a replica's new messages, in place of its earlier ones.
    pub(super) fn keep_vote_requests(&mut self, candidate: ReplicaId, sent: &[MessageView]) {
        if sent.iter().any(is_vote_request) {
            self.forget_vote_requests(candidate);
            self.vote_requests
                .extend(sent.iter().copied().filter(is_vote_request));
        }
    }

    pub(super) fn vote_request(
        &self,
        candidate: ReplicaId,
        voter: ReplicaId,
    ) -> Option<MessageView> {
        let mut requests = self.vote_requests.iter().copied();
        requests.find(|request| sender(request) == candidate && receiver(request) == voter)
    }

    /// True if this is the `TimeoutNow` of a handover that a line has asked for.
    fn completes_handover(&self, message: &MessageView) -> bool {
        message.kind == MessageKind::TimeoutNow
            && self.handovers.contains(&(sender(message), message.term.0))
    }

    fn is_still_needed(&self, id: MessageId) -> bool {
        [&self.vote_requests, &self.answers, &self.timeouts_now]
            .into_iter()
            .flatten()
            .any(|message| message.id == id)
    }
}

/// Returns the messages for replicas that were sent since the last call, and keeps those for clients.
pub(super) fn take_new_messages(director: &mut Director) -> Vec<MessageView> {
    // The network numbers its messages consecutively.
    let counters = director.cluster.world.counters();
    let newest = counters.replica_messages + counters.client_messages;
    let ids = (director.newest_message.0 + 1..=newest).map(MessageId);
    director.newest_message = MessageId(newest);
    let mut sent = Vec::new();
    for detail in ids.filter_map(|id| director.cluster.world.message_detail(id)) {
        director.pending.drop_candidates.push(detail.view.id);
        if director.pending.completes_handover(&detail.view) {
            director.pending.timeouts_now.push(detail.view);
        }
        match detail.view.to {
            Endpoint::Replica(_) => sent.push(detail.view),
            Endpoint::Client(_) => director.pending.answers.push(detail.view),
        }
    }
    sent
}

/// Lets requests travel together, and then their replies. Returns copies of the transcript's sentences about the requests'
/// arrival, and about replies that a cut link has blocked.
pub(super) fn exchange(
    director: &mut Director,
    requests: &[MessageView],
    delivery: Delivery,
) -> Outcome<Vec<Text>> {
    // The author has dictated the first messages of a line, so they are shown even while a question hides the results.
    if !director.transcript.line_has_sent() {
        director.transcript.mark_cause();
    }
    let earlier = director.transcript.event.sentences.len();
    let replies = travel(director, requests, delivery.request)?;
    let mut sentences = director.transcript.event.sentences[earlier..].to_vec();
    let announces = matches!(director.transcript.event.origin, Origin::Announcement);
    director.end_event();

    // An announcement is a further heartbeat that follows only from a commit. Its replies would reveal that commit too,
    // so a question hides them with it. A lost or delayed reply is dictated by the author.
    if announces {
        director.transcript.event.origin = Origin::Announcement;
    } else if delivery.reply != MessageFate::Arrives {
        director.transcript.mark_cause();
    }
    sentences.extend(return_replies(director, replies, delivery.reply)?);
    Ok(sentences)
}

/// Lets replies travel. A link may be cut in their direction only: such replies are lost, in an event of their own,
/// whose sentences are returned.
fn return_replies(
    director: &mut Director,
    replies: Vec<MessageView>,
    fate: MessageFate,
) -> Outcome<Vec<Text>> {
    let cuts = &director.cluster.cuts;
    let (blocked, free): (Vec<_>, Vec<_>) = replies.into_iter().partition(|reply| {
        fate == MessageFate::Arrives && cuts.contains(&(sender(reply), receiver(reply)))
    });
    travel(director, &free, fate)?;
    if blocked.is_empty() {
        return Ok(Vec::new());
    }
    director.end_event();
    travel(director, &blocked, MessageFate::Lost)?;
    Ok(director.transcript.event.sentences.clone())
}

/// Performs `the delayed message arrives`, for these receivers or for all.
pub(super) fn deliver_delayed(director: &mut Director, at: Named) -> Outcome {
    let is_meant = |message: &mut MessageView| at == Named::All || at.lists(receiver(message));
    let messages: Vec<_> = director.pending.delayed.extract_if(.., is_meant).collect();
    if messages.is_empty() {
        return Err(sentence!(nothing_delayed));
    }
    deliver_late(director, &messages)
}

/// Performs `the reply arrives`, for the replies to late messages and for those that a line has delayed itself.
pub(super) fn deliver_replies(director: &mut Director) -> Outcome {
    let mut replies = take(&mut director.pending.late_replies);
    replies.extend(
        director
            .pending
            .delayed
            .extract_if(.., |message| !is_request(message)),
    );
    if replies.is_empty() {
        return Err(sentence!(no_reply_waits));
    }
    deliver_late(director, &replies)
}

/// Drops the messages that no later line can use.
pub(super) fn drop_unused(director: &mut Director) -> Outcome {
    for id in take(&mut director.pending.drop_candidates) {
        if director.pending.is_still_needed(id) {
            director.pending.drop_candidates.push(id);
        } else if director.cluster.world.message_detail(id).is_some() {
            director.act(Action::Drop { message: id })?;
        }
    }
    Ok(())
}

/// Delivers delayed messages. Those of one broadcast arrive together, and all replies are delayed in turn.
fn deliver_late(director: &mut Director, messages: &[MessageView]) -> Outcome {
    for broadcast in messages.chunk_by(is_same_broadcast) {
        leadership::end_trust(director, broadcast)?;
        director.transcript.mark_cause();
        let mut replies = Vec::new();
        for message in broadcast {
            show_late_arrival(director, message)?;
            replies.extend(reactions::deliver(director, message)?);
        }
        director.end_event();
        for reply in replies {
            labels::show(director, &reply, MessageFate::Delayed);
            keep_in_flight(director, &reply);
            director.pending.late_replies.push(reply);
        }
        director.end_event();
    }
    Ok(())
}

/// A broadcast lists its receivers in ascending order, so a lower or equal receiver begins the next one.
fn is_same_broadcast(one: &MessageView, next: &MessageView) -> bool {
    let is_alike = (one.from, one.kind, one.term) == (next.from, next.kind, next.term);
    is_alike && receiver(one) < receiver(next)
}

/// Draws and narrates the arrival of a delayed message, or fails if it cannot arrive now.
fn show_late_arrival(director: &mut Director, message: &MessageView) -> Outcome {
    let from = sender(message);
    let to = receiver(message);
    director.cluster.check_reach(from, to)?;
    let name = director.cluster.name(from);
    let other = director.cluster.name(to);
    director
        .transcript
        .narrate(sentence!(arrives_late, name, other, term = message.term));
    labels::show(director, message, MessageFate::Arrives);
    director.transcript.last_shown().is_late = true;
    Ok(())
}

/// Protects a message from [`drop_unused`].
fn keep_in_flight(director: &mut Director, message: &MessageView) {
    if let Ok(place) = director.pending.drop_candidates.binary_search(&message.id) {
        director.pending.drop_candidates.remove(place);
    }
}

/// Gives messages between replicas their fate, and returns the replies.
fn travel(
    director: &mut Director,
    messages: &[MessageView],
    fate: MessageFate,
) -> Outcome<Vec<MessageView>> {
    let mut replies = Vec::new();
    for message in messages {
        labels::show(director, message, fate);
        match fate {
            MessageFate::Arrives => replies.extend(reactions::deliver(director, message)?),
            MessageFate::Lost => describe_loss(director, message),
            MessageFate::Delayed => delay(director, message)?,
        }
    }
    Ok(replies)
}

fn describe_loss(director: &mut Director, message: &MessageView) {
    let name = director.cluster.name(sender(message));
    let other = director.cluster.name(receiver(message));
    director.transcript.narrate(if is_request(message) {
        sentence!(message_lost, name, other)
    } else {
        sentence!(reply_lost, name, other)
    });
}

fn delay(director: &mut Director, message: &MessageView) -> Outcome {
    if director.pending.delayed.len() >= DELAYED_MAX {
        return Err(sentence!(too_many_delayed, count = DELAYED_MAX));
    }
    let name = director.cluster.name(sender(message));
    let other = director.cluster.name(receiver(message));
    director.transcript.narrate(if is_request(message) {
        sentence!(message_delayed, name, other)
    } else {
        sentence!(reply_delayed, name, other)
    });
    keep_in_flight(director, message);
    director.pending.delayed.push(*message);
    Ok(())
}

/// Returns the sender of a message that comes from a replica.
pub(super) fn sender(message: &MessageView) -> ReplicaId {
    replica_at(message.from)
}

/// Returns the receiver of a message that goes to a replica.
pub(super) fn receiver(message: &MessageView) -> ReplicaId {
    replica_at(message.to)
}

fn replica_at(end: Endpoint) -> ReplicaId {
    match end {
        Endpoint::Replica(id) => id,
        Endpoint::Client(_) => unreachable!("the caller knows that this end is a replica"),
    }
}

pub(super) fn is_request(message: &MessageView) -> bool {
    use MessageKind::{
        AppendEntries, Heartbeat, InstallSnapshot, RequestPreVote, RequestVote, TimeoutNow,
    };
    matches!(
        message.kind,
        RequestPreVote | TimeoutNow | RequestVote | Heartbeat | AppendEntries | InstallSnapshot
    )
}

pub(super) fn is_vote_request(message: &MessageView) -> bool {
    matches!(
        message.kind,
        MessageKind::RequestVote | MessageKind::RequestPreVote
    )
}
