//! Warns the author of a line that names one kind of message, while the replica has sent another.
//!
//! A line only chooses who sends to whom, and Raft chooses the contents. If B lacks an entry, `A sends a heartbeat to
//! B` sends that entry, and the author is told: “This is more than a heartbeat, because a leader sends all that a
//! follower lacks.”

use raftarium_sentence::{Text, sentence};
use raftarium_sim::view::MessageKind;

use crate::story::grammar::{Payload, Round, Statement};
use crate::story::script::Line;
use crate::story::{MessageFate, PerformedEvent};

/// Compares an `asks` or `sends` line with the events that it has caused. Returns a warning if they differ.
pub(super) fn warning(line: &Line, events: &[&PerformedEvent]) -> Option<Text> {
    let loses_or_delays_reply = line.delivery.reply != MessageFate::Arrives;
    if loses_or_delays_reply && !has_reply(events) {
        return Some(sentence!(doubt_no_reply));
    }
    match &line.statement {
        Statement::Send(sending) => wrong_contents(sending.payload, sending.through, events),
        Statement::Ask(request) => wrong_kind_of_vote(request.round?, events),
        _ => None,
    }
}

/// Checks a line that names a heartbeat, a snapshot, or an entry's index as in `A sends entry 2 to B`.
fn wrong_contents(
    named: Payload,
    named_index: Option<u64>,
    events: &[&PerformedEvent],
) -> Option<Text> {
    let has_snapshot = has_message(events, MessageKind::InstallSnapshot);
    let has_data = has_snapshot || has_message(events, MessageKind::AppendEntries);
    match (named, named_index) {
        (Payload::Heartbeat, _) if has_data => Some(sentence!(doubt_no_heartbeat)),
        (Payload::Snapshot, _) if !has_snapshot => Some(sentence!(doubt_no_snapshot)),
        (_, Some(index)) if !has_data => Some(sentence!(doubt_only_heartbeat, index)),
        _ => None,
    }
}

/// Checks a line that says whether it asks for votes or for pre-votes.
fn wrong_kind_of_vote(named: Round, events: &[&PerformedEvent]) -> Option<Text> {
    let asks_pre_votes = has_message(events, MessageKind::RequestPreVote);
    let asks_votes = has_message(events, MessageKind::RequestVote);
    match named {
        Round::Vote if asks_pre_votes => Some(sentence!(doubt_asks_pre_votes)),
        Round::PreVote if asks_votes => Some(sentence!(doubt_asks_votes)),
        _ => None,
    }
}

pub(super) fn has_message(events: &[&PerformedEvent], kind: MessageKind) -> bool {
    let mut messages = events.iter().flat_map(|event| &event.messages);
    messages.any(|message| message.kind == kind)
}

fn has_reply(events: &[&PerformedEvent]) -> bool {
    let mut messages = events.iter().flat_map(|event| &event.messages);
    messages.any(|message| message.reply.is_some())
}
