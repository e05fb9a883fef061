//! Plays one round trip: a replica's requests travel together, and then the replies do.
//!
//! A line's ending gives each direction a [`MessageFate`]: the messages arrive, are lost, or are delayed. Each
//! direction is one event, that is, one movement of the picture. `A sends to B C, reply lost` becomes:
//!
//! 1. Two arrows from A reach B and C, which handle the requests.
//! 2. Two arrows back to A are lost. The narration says “The reply from B to A is lost.”, and the same of C.
//!
//! A story can put a question to its reader. Until that is answered, the picture shows only the events that the author
//! has written down, since the others would give the answer away.

use raftarium_sentence::{Text, sentence};
use raftarium_sim::view::MessageView;

use super::{delayed, is_request, receiver, sender};
use crate::story::director::{Director, Outcome, labels, reactions};
use crate::story::grammar::Delivery;
use crate::story::{MessageFate, Origin};

/// Plays a round trip, and narrates it.
///
/// Also returns the sentences that can explain a lost election: those about the receivers' decisions, and those about
/// replies that were lost on a cut link.
pub(crate) fn exchange(
    director: &mut Director,
    requests: &[MessageView],
    delivery: Delivery,
) -> Outcome<Vec<Text>> {
    // The author has written down a line's first requests. Any further ones depend on the replies.
    if !director.transcript.line_has_sent() {
        director.transcript.show_during_question();
    }
    let earlier_count = director.transcript.event.sentences.len();
    let replies = transmit(director, requests, delivery.request)?;
    let mut sentences = director.transcript.event.sentences[earlier_count..].to_vec();

    begin_event_for_replies(director, delivery.reply);
    if delivery.reply == MessageFate::Arrives {
        sentences.extend(deliver_unless_cut(director, replies)?);
    } else {
        transmit(director, &replies, delivery.reply)?;
    }
    Ok(sentences)
}

/// Ends the event of the requests, and decides whether a question hides that of the replies.
fn begin_event_for_replies(director: &mut Director, fate: MessageFate) {
    let announces_commit = matches!(director.transcript.event.origin, Origin::Announcement);
    director.end_event();
    if announces_commit {
        // The requests were sent only because of a commit. Their replies would reveal that commit too.
        director.transcript.event.origin = Origin::Announcement;
    } else if fate != MessageFate::Arrives {
        // The author has written `reply lost` or `reply delayed`.
        director.transcript.show_during_question();
    }
}

/// Delivers replies, except where a link is cut in their direction. Returns the sentences about those losses.
fn deliver_unless_cut(director: &mut Director, replies: Vec<MessageView>) -> Outcome<Vec<Text>> {
    let is_cut = |reply: &MessageView| director.cluster.is_cut(sender(reply), receiver(reply));
    let (lost, arriving): (Vec<_>, Vec<_>) = replies.into_iter().partition(is_cut);
    transmit(director, &arriving, MessageFate::Arrives)?;
    if lost.is_empty() {
        return Ok(Vec::new());
    }
    director.end_event();
    transmit(director, &lost, MessageFate::Lost)?;
    Ok(director.transcript.event.sentences.clone())
}

/// Draws each message, and delivers, loses or delays it. Returns the replies to those that arrive.
fn transmit(
    director: &mut Director,
    messages: &[MessageView],
    fate: MessageFate,
) -> Outcome<Vec<MessageView>> {
    let mut replies = Vec::new();
    for message in messages {
        labels::draw_message(director, message, fate);
        match fate {
            MessageFate::Arrives => replies.extend(reactions::deliver(director, message)?),
            MessageFate::Lost => describe_loss(director, message),
            MessageFate::Delayed => delayed::delay(director, message)?,
        }
    }
    Ok(replies)
}

/// Narrates a loss. The message itself is dropped at the end of the line, with all other unused ones.
fn describe_loss(director: &mut Director, message: &MessageView) {
    let name = director.cluster.name(sender(message));
    let other = director.cluster.name(receiver(message));
    director.transcript.narrate(if is_request(message) {
        sentence!(message_lost, name, other)
    } else {
        sentence!(reply_lost, name, other)
    });
}
