//! Warns of lines that pass, but may not mean what their author thinks. Links carry stories, so they can't be refused.

use raftarium_sentence::sentence;

use super::Director;
use super::state::command_label;
use crate::sim::view::MessageKind;
use crate::story::grammar::{Claim, Payload};

/// Doubts a claim about something that has never existed.
pub(super) fn doubt_claim(director: &mut Director, claim: &Claim) {
    let doubt = match claim {
        Claim::PutCommitted { operation, .. } if !director.requests.was_requested(operation) => {
            sentence!(doubt_no_put, command = command_label(operation))
        }
        &Claim::EntryCommitted { index, .. }
            if !(1..=director.shown.longest as u64).contains(&index) =>
        {
            sentence!(doubt_no_entry, index)
        }
        Claim::ReadReturns(None) => match director.requests.misspelt_key() {
            Some(key) => sentence!(doubt_other_key, key),
            None => return,
        },
        _ => return,
    };
    director.transcript.doubt(&doubt);
}

/// Doubts a line that names other contents than its messages had.
pub(super) fn doubt_payload(director: &mut Director, payload: Payload) {
    let has = |kind| {
        let events = director
            .transcript
            .step
            .events
            .iter()
            .rev()
            .take_while(|event| event.line == director.transcript.event.line);
        events
            .flat_map(|event| &event.messages)
            .any(|message| message.kind == kind)
    };
    let has_snapshot = has(MessageKind::InstallSnapshot);
    match payload {
        Payload::Heartbeat if has_snapshot || has(MessageKind::AppendEntries) => {
            director.transcript.doubt(&sentence!(doubt_no_heartbeat));
        }
        Payload::Snapshot if !has_snapshot => {
            director.transcript.doubt(&sentence!(doubt_no_snapshot))
        }
        _ => {}
    }
}

/// Doubts a `first index:` without a table, unless the story itself fills the hidden indexes.
pub(super) fn doubt_hidden_entries(director: &mut Director) {
    let index = director.script.first_index;
    if director.script.table.is_none()
        && (director.shown.longest + 1 < index || director.requests.has_put_before(index as u64))
    {
        director.transcript.event.line = director.script.table_line;
        director.transcript.doubt(&sentence!(doubt_hidden, index));
    }
}
