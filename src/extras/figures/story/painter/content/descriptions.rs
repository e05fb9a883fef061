//! Writes the texts that are not drawn: the details of a column, and the descriptions for screen readers.
//!
//! A *column* shows one exchange of messages, and a *panel* is the picture of one step on paper. A `Text` is not yet
//! translated, and `source.words` turns it into a `String` in the reader's language.

use std::ops::Range;

use raftarium_sentence::{Join, Text, sentence};

use super::exchange::Exchange;
use super::logs::TrackedLogs;
use super::replica::{RoleLabel, StoreLabel};
use super::{PictureSource, marks, prose, recital, voters};
use crate::story::performance::ReplicaState;
use crate::story::{StoryEntry, StoryMessage, StoryRule};

/// The number of a log's last entries that a screen reader hears.
const SPOKEN_ENTRIES_MAX: usize = 20;

/// The texts that a page shows when the reader points at a column.
pub(crate) struct ColumnDetails {
    pub sentences: String,
    /// A line for each different message, such as `B, C → A: reply(term=1, success=true)`.
    pub fields: Vec<String>,
}

/// Returns the details of each column of a step.
pub(crate) fn of_columns(source: &PictureSource, step: usize) -> Vec<ColumnDetails> {
    let timeline = &source.timeline;
    let exchanges = &timeline.exchanges[timeline.steps[step].clone()];
    exchanges
        .iter()
        .map(|exchange| details(source, exchange))
        .collect()
}

/// Describes all roles, logs and stores as `logs` has them. The step's marks follow.
pub(crate) fn of_state(source: &PictureSource, step: usize, logs: &TrackedLogs) -> String {
    let replicas = logs
        .rows
        .iter()
        .map(|log| spoken_replica(source, step, &log.replica));
    let mut sentences: Vec<Text> = replicas.collect();
    sentences.extend(marks::spoken(source, step));
    source.words(&Text::list(Join::Sentences, sentences))
}

/// Returns the sentences of each event of a step that has some, after the background of its questions.
pub(crate) fn of_events(source: &PictureSource, step: usize) -> Vec<String> {
    let mut texts = vec![recital::background(source, step)];
    for event in &source.story.steps[step].events {
        texts.push(Text::list(Join::Sentences, &event.sentences));
    }
    texts.retain(|text| !text.is_empty());
    texts.iter().map(|text| source.words(text)).collect()
}

/// Returns the alternative text of each step's panel.
pub(crate) fn of_panels(
    source: &PictureSource,
    steps: Range<usize>,
    shows_answers: bool,
) -> Vec<Text> {
    let mut texts = Vec::new();
    for position in steps.clone() {
        let mut sentences = Vec::new();
        // Every panel shows the rules, but a listener needs them only once.
        if position == steps.start {
            sentences.extend(source.story.rules.iter().map(StoryRule::note));
        }
        sentences.extend(spoken_step(source, position, shows_answers));
        texts.push(Text::list(Join::Sentences, sentences));
    }
    texts
}

/// Returns a step's caption, its marks, any broken safety properties, and its questions with the facts that they depend on.
fn spoken_step(source: &PictureSource, position: usize, shows_answers: bool) -> Vec<Text> {
    let step = &source.story.steps[position];
    let caption = prose::caption(source, position).plain();
    let mut sentences = vec![Text::Plain(format!("({}) {caption}", position + 1))];
    let shows_results = shows_answers || step.questions.is_empty();
    if shows_results {
        sentences.extend(marks::spoken(source, position));
        sentences.extend(step.harm_sentences());
    }
    sentences.push(recital::complete(source, position));
    for question in &step.questions {
        sentences.push(Text::Plain(prose::prompt(source, question).plain()));
        if shows_answers {
            sentences.push(question.explanation());
        }
    }
    sentences
}

fn details(source: &PictureSource, exchange: &Exchange) -> ColumnDetails {
    let mut fields = Vec::new();
    for messages in [exchange.messages, exchange.replies] {
        for alike in messages.chunk_by(|one, next| one.fields == next.fields) {
            // The client's messages have no fields, and a question may hide those of others.
            if !alike[0].fields.is_empty() {
                fields.push(fields_line(source, alike));
            }
        }
    }
    let sentences = exchange.events.iter().flat_map(|event| &event.sentences);
    ColumnDetails {
        sentences: source.words(&Text::list(Join::Sentences, sentences)),
        fields,
    }
}

/// Writes messages that have equal fields as one line. There must be at least one, and none from or to the client.
fn fields_line(source: &PictureSource, messages: &[StoryMessage]) -> String {
    let mut senders = Vec::new();
    let mut receivers = Vec::new();
    for message in messages {
        senders.push(source.name(message.from));
        receivers.push(source.name(message.to));
    }
    senders.dedup();
    receivers.dedup();
    let first = &messages[0];
    let fields: Vec<String> = first
        .fields
        .iter()
        .map(|(name, value)| format!("{name}={value}"))
        .collect();
    format!(
        "{} → {}: {}({})",
        senders.join(", "),
        receivers.join(", "),
        source.words(&first.title),
        fields.join(", ")
    )
}

/// Describes a replica for a screen reader: its role and term, the end of its log, and its store.
fn spoken_replica(source: &PictureSource, step: usize, shown: &ReplicaState) -> Text {
    let state = &shown.latest;
    let mut facts = vec![
        Text::Plain(RoleLabel::in_step(source, step, state).words),
        sentence!(label_term, term = state.term),
    ];
    let names = voters::lines(source, state).join(" ");
    if !names.is_empty() {
        facts.push(sentence!(label_voters_are, names));
    }
    if let Some(count) = state.votes {
        facts.push(sentence!(label_votes, count));
    }
    if state.snapshot > 0 {
        facts.push(sentence!(label_snapshot_through, index = state.snapshot));
    }
    if let Some(log) = spoken_log(source, &shown.log) {
        facts.push(log);
        if !source.hides_commits(step) {
            facts.push(sentence!(spoken_commit, index = state.commit));
        }
    }
    if let Some(store) = StoreLabel::in_step(source, step, state) {
        let values = store.full_lines().join(", ");
        facts.push(sentence!(spoken_store, values));
    }
    let facts = Text::list(Join::Clauses, facts);
    sentence!(spoken_replica, name = source.name(state.id), facts)
}

/// Lists the last entries of a log, if the picture shows any.
fn spoken_log(source: &PictureSource, log: &[StoryEntry]) -> Option<Text> {
    let excess = log.len().saturating_sub(SPOKEN_ENTRIES_MAX);
    let skipped = excess.max(source.hidden_entries());
    if log.len() <= skipped {
        return None;
    }
    let entries = Text::list(Join::Items, log[skipped..].iter().map(spoken_entry));
    Some(sentence!(spoken_log, first = skipped + 1, entries))
}

fn spoken_entry(entry: &StoryEntry) -> Text {
    if entry.command.is_empty() {
        sentence!(label_term, term = entry.term)
    } else {
        sentence!(spoken_entry, term = entry.term, command = entry.command)
    }
}
