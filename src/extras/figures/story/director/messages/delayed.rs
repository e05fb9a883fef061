//! Holds delayed messages back, and delivers them when a later line says so.
//!
//! ```text
//! A sends to B, delayed          # `delay` keeps the message.
//! B wins with C
//! the delayed message arrives    # `deliver_delayed`: B rejects it, and its reply is held back in turn.
//! the reply arrives              # `deliver_replies`: A learns of the new term.
//! ```

use std::mem::take;

use raftarium_sentence::sentence;
use raftarium_sim::view::MessageView;

use super::{is_request, receiver, sender};
use crate::story::MessageFate;
use crate::story::director::{Director, Named, Outcome, labels, leadership, reactions};

/// The limit on delayed messages. It is half the number at which the simulated network begins to lose some.
const DELAYED_MAX: usize = 50_000;

/// The messages that are held back. Each list begins with the oldest.
#[derive(Default)]
pub(super) struct DelayedMessages {
    /// The messages of lines that end in `delayed` or `reply delayed`.
    messages: Vec<MessageView>,
    /// The replies to delayed messages that have since arrived.
    late_replies: Vec<MessageView>,
}

/// Keeps a message in the network, and narrates that.
pub(super) fn delay(director: &mut Director, message: &MessageView) -> Outcome {
    if director.pending.delayed.messages.len() >= DELAYED_MAX {
        return Err(sentence!(too_many_delayed, count = DELAYED_MAX));
    }
    let name = director.cluster.name(sender(message));
    let other = director.cluster.name(receiver(message));
    director.transcript.narrate(if is_request(message) {
        sentence!(message_delayed, name, other)
    } else {
        sentence!(reply_delayed, name, other)
    });
    director.pending.never_drop(message.id);
    director.pending.delayed.messages.push(*message);
    Ok(())
}

/// Performs `the delayed message arrives`, for the named receivers or for all.
pub(crate) fn deliver_delayed(director: &mut Director, at: Named) -> Outcome {
    let delayed = &mut director.pending.delayed;
    let is_chosen = |message: &mut MessageView| at == Named::All || at.lists(receiver(message));
    let chosen: Vec<_> = delayed.messages.extract_if(.., is_chosen).collect();
    if chosen.is_empty() {
        return Err(sentence!(nothing_delayed));
    }
    deliver_late(director, &chosen)
}

/// Performs `the reply arrives`, which delivers every reply that is held back.
pub(crate) fn deliver_replies(director: &mut Director) -> Outcome {
    let delayed = &mut director.pending.delayed;
    let is_reply = |message: &mut MessageView| !is_request(message);
    let mut replies = take(&mut delayed.late_replies);
    replies.extend(delayed.messages.extract_if(.., is_reply));
    if replies.is_empty() {
        return Err(sentence!(no_reply_waits));
    }
    deliver_late(director, &replies)
}

/// Delivers messages in their order. Those that were sent together also arrive together.
fn deliver_late(director: &mut Director, messages: &[MessageView]) -> Outcome {
    for broadcast in messages.chunk_by(is_same_broadcast) {
        let replies = deliver_broadcast(director, broadcast)?;
        hold_back_replies(director, replies);
    }
    Ok(())
}

/// A broadcast lists its receivers in ascending order, so a lower or equal receiver begins the next one.
fn is_same_broadcast(one: &MessageView, next: &MessageView) -> bool {
    let is_alike = (one.from, one.kind, one.term) == (next.from, next.kind, next.term);
    is_alike && receiver(one) < receiver(next)
}

/// Delivers messages in one movement of the picture, and returns the replies.
fn deliver_broadcast(
    director: &mut Director,
    broadcast: &[MessageView],
) -> Outcome<Vec<MessageView>> {
    // These may be vote requests, which a voter may refuse as long as it believes that its leader is alive.
    leadership::end_trust(director, broadcast)?;
    director.transcript.show_during_question();
    let mut replies = Vec::new();
    for message in broadcast {
        show_late_arrival(director, message)?;
        replies.extend(reactions::deliver(director, message)?);
    }
    director.end_event();
    Ok(replies)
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
    labels::draw_message(director, message, MessageFate::Arrives);
    director.transcript.last_arrow().is_late = true;
    Ok(())
}

fn hold_back_replies(director: &mut Director, replies: Vec<MessageView>) {
    for reply in replies {
        labels::draw_message(director, &reply, MessageFate::Delayed);
        director.pending.never_drop(reply.id);
        director.pending.delayed.late_replies.push(reply);
    }
    director.end_event();
}
