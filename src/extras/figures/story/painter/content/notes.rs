//! Chooses the few words beside a lifeline, such as `timeout`, `lost` or `commit 2`.
//!
//! A *lifeline* is a replica's horizontal line in the picture. Most notes come from comparing the replica before and
//! after an event: a follower of term 0 that becomes a candidate of term 5 gets `5 timeouts`. An event also
//! carries ready-made *remarks* for whatever such a comparison cannot show.
//!
//! A column shows one *exchange*: messages that travel together, with their replies. A `ReplicaChange` holds a replica's
//! whole state, except that its log is a difference, in which the first `kept` entries stay.

use raftarium_sentence::{Text, sentence};
use raftarium_sim::view::RoleKind::{Candidate, Follower, Leader, PreCandidate};

use super::PictureSource;
use super::exchange::Exchange;
use crate::story::performance::CLIENT;
use crate::story::{MessageFate, PerformedEvent, ReplicaChange, StoryMessage};

/// A few words beside a lifeline.
#[derive(Clone)]
pub(crate) struct LifelineNote {
    pub words: String,
    pub tone: Tone,
}

/// The kind of news in a note, which decides its colour and its weight.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tone {
    Plain,
    Success,
    Fault,
}

/// Collects the notes of one lifeline, and translates them.
struct NoteList<'a> {
    source: &'a PictureSource<'a>,
    notes: Vec<LifelineNote>,
    /// The last note before its translation.
    latest: Option<Text>,
}

impl NoteList<'_> {
    /// Adds a note, unless it repeats the one before.
    fn add(&mut self, tone: Tone, text: Text) {
        if self.latest.as_ref() != Some(&text) {
            let words = self.source.words(&text);
            self.notes.push(LifelineNote { words, tone });
            self.latest = Some(text);
        }
    }
}

/// Returns a replica's notes in a column: first those about its messages, then those about their effects.
pub(super) fn on_lifeline(source: &PictureSource, column: usize, id: u16) -> Vec<LifelineNote> {
    let exchange = &source.timeline.exchanges[column];
    let mut list = NoteList {
        source,
        notes: Vec::new(),
        latest: None,
    };
    note_messages(&mut list, exchange, id);
    note_effects(
        &mut list,
        exchange,
        source.timeline.before(column).replica(id),
    );
    list.notes
}

fn note_messages(list: &mut NoteList, exchange: &Exchange, id: u16) {
    if !exchange.has_one_label() {
        note_own_label(list, exchange, id);
    }
    let messages = exchange.messages;
    if let Some(message) = messages.iter().find(|message| noted_at(message) == id) {
        note_fate(list, message);
        note_refusal(list, exchange, message);
    }
}

/// Follows a replica through the events, from its state at the start of the column.
fn note_effects(list: &mut NoteList, exchange: &Exchange, start: &ReplicaChange) {
    let mut before = start;
    for event in exchange.events {
        if let Some(after) = event.changes.iter().find(|change| change.id == start.id) {
            note_commit(list, before, after);
            note_role(list, before, after, event);
            note_log(list, before, after);
            before = after;
        }
        for (id, remark) in &event.remarks {
            if *id == start.id {
                list.add(Tone::Plain, remark.clone());
            }
        }
    }
}

/// Returns the replica that gets the notes about a message. The client's line has no room for notes.
fn noted_at(message: &StoryMessage) -> u16 {
    if message.to == CLIENT {
        message.from
    } else {
        message.to
    }
}

/// Labels one of several different messages, at the end where their arrows are apart. If A sends different entries to B
/// and C, the labels go to the receivers. If B and C send to A, they go to the senders.
fn note_own_label(list: &mut NoteList, exchange: &Exchange, id: u16) {
    let messages = exchange.messages;
    let first = &messages[0];
    let has_one_sender = messages.iter().all(|message| message.from == first.from);
    let own = if has_one_sender {
        messages.iter().find(|message| message.to == id)
    } else {
        messages.iter().find(|message| message.from == id)
    };
    let Some(own) = own else { return };
    // The heading has the first message's title, so a message of another kind must give its own.
    let text = if own.title == first.title {
        &own.label
    } else {
        &own.title
    };
    list.add(Tone::Plain, text.clone());
}

fn note_fate(list: &mut NoteList, message: &StoryMessage) {
    match message.fate {
        MessageFate::Lost => list.add(Tone::Fault, sentence!(label_lost)),
        MessageFate::Delayed => list.add(Tone::Plain, sentence!(label_delayed)),
        // A late message was delayed in an earlier column. Its start may be far to the left, or in another step.
        MessageFate::Arrives if message.is_late => {
            let name = list.source.name(message.from);
            list.add(
                Tone::Plain,
                sentence!(label_late, name, term = message.term),
            );
        }
        MessageFate::Arrives => {}
    }
}

/// Gives the reason for a refusal, unless the nearest refusal above has the same reason. Lower IDs are drawn higher up.
fn note_refusal(list: &mut NoteList, exchange: &Exchange, message: &StoryMessage) {
    let Some(reason) = &message.refusal else {
        return;
    };
    let nearest_above = exchange
        .messages
        .iter()
        .filter(|other| other.to < noted_at(message) && other.refusal.is_some())
        .max_by_key(|other| other.to);
    let is_repetition = nearest_above.is_some_and(|other| other.refusal == message.refusal);
    if !is_repetition {
        list.add(Tone::Plain, reason.clone());
    }
}

/// Notes a leader's commit. A follower only learns of a commit, and its log shows that.
fn note_commit(list: &mut NoteList, before: &ReplicaChange, after: &ReplicaChange) {
    // The earlier role counts, because a removed leader commits and steps down in one event.
    let acts_as_leader = before.role == Some(Leader) && after.term == before.term;
    if acts_as_leader && after.commit > before.commit {
        list.add(Tone::Success, sentence!(label_commit, index = after.commit));
    }
}

/// Notes a new role, or else a candidate's new votes.
fn note_role(
    list: &mut NoteList,
    before: &ReplicaChange,
    after: &ReplicaChange,
    event: &PerformedEvent,
) {
    // A crashed replica has no role.
    match (before.role, after.role) {
        (Some(_), None) => list.add(Tone::Fault, sentence!(label_crash)),
        (None, Some(_)) => list.add(Tone::Plain, sentence!(label_restart)),
        (Some(Leader), Some(Follower)) => list.add(Tone::Plain, sentence!(label_steps_down)),
        (Some(Follower | PreCandidate | Candidate), Some(Leader)) => {
            list.add(Tone::Success, sentence!(label_elected));
        }
        (_, Some(Candidate)) if after.term > before.term => {
            let new_terms = after.term - before.term;
            list.add(Tone::Plain, start_of_election(event, new_terms));
        }
        // Pre-votes are no votes, so they are not counted.
        (_, Some(PreCandidate)) => {}
        _ => note_votes(list, before, after),
    }
}

/// Returns the note for a new candidate. If the event has messages, a pre-vote or a hand-over has started the election.
/// Otherwise each new term took a timeout.
fn start_of_election(event: &PerformedEvent, new_terms: u64) -> Text {
    if !event.messages.is_empty() {
        sentence!(label_candidate)
    } else if new_terms == 1 {
        sentence!(label_timeout)
    } else {
        sentence!(label_timeouts, count = new_terms)
    }
}

fn note_votes(list: &mut NoteList, before: &ReplicaChange, after: &ReplicaChange) {
    let Some(count) = after.votes else { return };
    let has_grown = before.votes.is_none_or(|earlier| count > earlier);
    if has_grown {
        list.add(Tone::Plain, sentence!(label_votes, count));
    }
}

/// Notes deleted entries and a new snapshot.
fn note_log(list: &mut NoteList, before: &ReplicaChange, after: &ReplicaChange) {
    if after.kept < before.length() {
        let first = after.kept + 1;
        let through = before.length();
        let indexes = if first == through {
            first.to_string()
        } else {
            format!("{first}–{through}")
        };
        let count = through - after.kept;
        list.add(Tone::Fault, sentence!(label_deletes, indexes, count));
    }
    if after.snapshot != before.snapshot && after.snapshot > 0 {
        let index = after.snapshot;
        list.add(Tone::Plain, sentence!(label_snapshot_through, index));
    }
}
