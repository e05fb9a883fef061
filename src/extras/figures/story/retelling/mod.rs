//! Retells a story's settings and event lines as sentences in the reader's language.
//!
//! The usual narration of `A sends to B` says whether B accepts the entries. Before a question, that would give the
//! answer away. So the reader gets a retelling instead, which is made from the line alone and says only that A sends.
//! Lines with different effects must get different sentences, or the reader could not work out the answer.
//!
//! `sentence!(key, …)` fills in a sentence of `src/text/en/narration.json`. The keys `given_…` state the facts that a
//! question gives the reader. The usual narration also calls `change`, `parts_of_change`, `links` and `loss`.

mod claims;
mod events;
mod faults;
mod names;

use raftarium_sentence::{Join, Text, sentence};

use super::grammar::{Change, Claim, Selection, Statement};
use super::script::{Line, Script};
use super::{MessageFate, Seat};
use names::selected;

pub(super) use claims::claim;
pub(super) use faults::{links, loss};

/// Describes the switches that are on, and the table. Every picture names the changed rules and the spares anyway.
pub(super) fn settings(script: &Script) -> Text {
    let mut sentences = Vec::new();
    if script.has_no_ops {
        sentences.push(sentence!(given_no_op));
    }
    if script.has_pre_vote {
        sentences.push(sentence!(given_pre_vote));
    }
    if script.checks_quorum {
        sentences.push(sentence!(given_check_quorum));
    }
    if script.has(asks_for_current_members) {
        sentences.push(sentence!(given_whose_members));
    }
    if let Some(table) = &script.table {
        let rows = Text::list(Join::Clauses, table.to_string().lines());
        sentences.push(sentence!(given_table, rows));
    } else if script.first_index > 1 {
        sentences.push(sentence!(given_first_index, index = script.first_index));
    }
    Text::list(Join::Sentences, sentences)
}

/// Describes an event line, with its ending.
pub(super) fn line(script: &Script, line: &Line) -> Text {
    events::describe(script, &line.statement).then(ending(line))
}

/// Says which change a leader begins.
pub(super) fn change(script: &Script, change: &Change) -> Text {
    let parts = Text::list(Join::And, parts_of_change(script, change));
    sentence!(given_change, name = script.name(change.leader), parts)
}

/// Returns phrases such as “adds D” and “removes C”.
pub(super) fn parts_of_change(script: &Script, change: &Change) -> Vec<Text> {
    // The grammar stores `A changes the members to B C` as “removes all, and adds B C”.
    if let [(Selection::All, Seat::Outside), (members, Seat::Voter)] = &change.seats[..] {
        return vec![sentence!(given_members, names = selected(script, members))];
    }
    let mut parts = Vec::new();
    for (group, seat) in &change.seats {
        let names = selected(script, group);
        parts.push(match seat {
            // `expected` is the seat that the author's verb assumes before the change.
            Seat::Voter if change.expected == Some(Seat::Learner) => {
                sentence!(given_promotes, names)
            }
            Seat::Voter => sentence!(given_adds, names),
            Seat::Learner => sentence!(given_adds_learner, names),
            Seat::Outside => sentence!(given_removes, names),
        });
    }
    parts
}

/// True for a question about the members that names no replica. The reader must be told whose configuration counts.
fn asks_for_current_members(statement: &Statement) -> bool {
    let Statement::Question(question) = statement else {
        return false;
    };
    matches!(question.claim, Claim::Configuration { at: None, .. })
}

/// Describes an ending such as `reply lost`.
fn ending(line: &Line) -> Text {
    let delivery = line.delivery;
    let is_handover = matches!(line.statement, Statement::HandOver { .. });
    match (delivery.request, delivery.reply) {
        (MessageFate::Lost, _) if is_handover => sentence!(given_handover_lost),
        (MessageFate::Delayed, _) if is_handover => sentence!(given_handover_delayed),
        (MessageFate::Lost, _) => sentence!(given_lost),
        (MessageFate::Delayed, _) => sentence!(given_delayed),
        (_, MessageFate::Lost) => sentence!(given_reply_lost),
        (_, MessageFate::Delayed) => sentence!(given_reply_delayed),
        _ if delivery.once => sentence!(given_once),
        _ => Text::default(),
    }
}
