//! Describes the arrows of an *exchange*: messages that travel together, with their replies.
//!
//! Each replica has a *row* in the picture, from 0, and each exchange a *column*. If A asks B for its vote and gets it,
//! one arrow runs from row 0 to row 1. The reply is only a tick at its end. That tick, or a cross, is the *verdict*.
//!
//! A delayed message has two arrows. The first ends on a *track*, a line between two rows. The second, in a later column,
//! leads from there to the receiver, and is called *late*.

use super::exchange::Exchange;
use super::signs::Sign;
use super::timeline::track_of;
use super::{PictureSource, row_of};
use crate::story::performance::CLIENT;
use crate::story::{MessageFate, StoryMessage};

/// A message from one row to another.
pub(crate) struct Arrow {
    pub message_id: u64,
    pub from: usize,
    pub to: usize,
    pub fate: MessageFate,
    /// True if an earlier column has delayed the message.
    pub is_late: bool,
    /// The track on which the message waits, if it is delayed or late.
    pub track: usize,
    /// The receiver's tick or cross, if it replies.
    pub verdict: Option<Sign>,
    /// The reply for which the verdict stands. A lost or delayed reply has an arrow of its own instead.
    pub reply_id: Option<u64>,
}

/// A message between the client and a row.
pub(crate) struct ClientArrow {
    pub message_id: u64,
    pub row: usize,
    /// True for a request, and false for an answer.
    pub is_request: bool,
    pub is_lost: bool,
    /// The contents, such as `x=1` or `OK`.
    pub label: String,
}

/// Returns an arrow for each message, unless the exchange is with the client.
pub(super) fn between_replicas(exchange: &Exchange) -> Vec<Arrow> {
    if exchange.client_message().is_some() {
        return Vec::new();
    }
    exchange
        .messages
        .iter()
        .map(|message| arrow(exchange, message))
        .collect()
}

fn arrow(exchange: &Exchange, message: &StoryMessage) -> Arrow {
    let verdict = match message.reply {
        None => None,
        Some(_) if message.refusal.is_some() => Some(Sign::Refusal),
        Some(_) => Some(Sign::Acceptance),
    };
    let prompt_reply = exchange
        .replies
        .iter()
        .find(|reply| message.reply == Some(reply.id));
    Arrow {
        message_id: message.id,
        from: row_of(message.from),
        to: row_of(message.to),
        fate: message.fate,
        is_late: message.is_late,
        track: track_of(message),
        verdict,
        reply_id: prompt_reply.map(|reply| reply.id),
    }
}

pub(super) fn of_client(source: &PictureSource, message: &StoryMessage) -> ClientArrow {
    let is_request = message.from == CLIENT;
    let replica = if is_request { message.to } else { message.from };
    ClientArrow {
        message_id: message.id,
        row: row_of(replica),
        is_request,
        is_lost: message.fate == MessageFate::Lost,
        label: source.words(&message.label),
    }
}
