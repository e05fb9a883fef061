//! Reads the ending of a line, which says what the network does with the line's messages.
//!
//! An ending is `once`, or a fate such as `reply lost`, or both: `A sends to B once, reply lost`.

use super::{Delivery, Statement};
use crate::story::MessageFate;
use crate::story::tokens::Token;

/// The endings that are suggested to an author.
pub(in crate::story) const ENDINGS: [&str; 5] =
    ["once", "lost", "delayed", "reply lost", "reply delayed"];

/// Returns the words before the ending, and the ending's meaning. It reads backwards from the last word.
pub(super) fn split_off(mut words: &[Token]) -> (&[Token], Delivery) {
    let mut delivery = Delivery::default();
    if let Some(fate) = take_fate(&mut words) {
        // The exchange cannot continue after a message that does not arrive.
        delivery.once = true;
        if take_last(&mut words, "reply") || take_last(&mut words, "replies") {
            delivery.reply = fate;
        } else {
            delivery.request = fate;
        }
    }
    if take_last(&mut words, "once") {
        delivery.once = true;
    }
    (words, delivery)
}

/// True if the statement can have this ending.
///
/// `asks` and `sends` take any ending. `hands over` takes `lost` or `delayed`, for its `TimeoutNow`. A client's request
/// or retry takes `reply lost`.
pub(super) fn allows(statement: &Statement, delivery: Delivery) -> bool {
    match statement {
        Statement::Ask { .. } | Statement::Send { .. } => true,
        Statement::HandOver { .. } => delivery.request != MessageFate::Arrives,
        Statement::Request { .. } | Statement::Retry { .. } => delivery.reply == MessageFate::Lost,
        _ => false,
    }
}

fn take_fate(words: &mut &[Token]) -> Option<MessageFate> {
    if take_last(words, "lost") {
        Some(MessageFate::Lost)
    } else if take_last(words, "delayed") {
        Some(MessageFate::Delayed)
    } else {
        None
    }
}

/// Removes the last word and returns true, if that word is the keyword.
fn take_last(words: &mut &[Token], keyword: &str) -> bool {
    match words.split_last() {
        Some((last, rest)) if last.is(keyword) => {
            *words = rest;
            true
        }
        _ => false,
    }
}
