//! Writes the texts that are not drawn: the details of a column, and the descriptions for screen readers.

use std::ops::Range;

use raftarium_sentence::{Join, Text, sentence};

use super::logs::TrackedLogs;
use super::replica::{self, StoreLabel};
use super::timeline::Exchange;
use super::{PictureSource, prose};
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

/// Describes all roles, logs and stores.
pub(crate) fn of_state(source: &PictureSource, step: usize, logs: &TrackedLogs) -> String {
    let replicas = logs
        .rows
        .iter()
        .map(|log| spoken_replica(source, &log.replica, source.hides_commits(step)));
    source.words(&Text::list(Join::Sentences, replicas))
}

/// Returns the sentences of each event of a step that has some.
pub(crate) fn of_events(source: &PictureSource, step: usize) -> Vec<String> {
    source.story.steps[step]
        .events
        .iter()
        .filter(|event| !event.sentences.is_empty())
        .map(|event| source.words(&Text::list(Join::Sentences, &event.sentences)))
        .collect()
}

/// Returns the alternative text of each step's panel.
pub(crate) fn of_panels(
    source: &PictureSource,
    steps: Range<usize>,
    shows_answers: bool,
) -> Vec<Text> {
    let mut texts = Vec::new();
    for position in steps.clone() {
        let step = &source.story.steps[position];
        let mut parts = Vec::new();
        // Every panel shows the rules, but a listener needs them only once.
        if position == steps.start {
            parts.extend(source.story.rules.iter().map(StoryRule::note));
        }
        let number = format!("({}) ", position + 1);
        parts.push(Text::Plain(
            prose::caption(source, position, &number).plain(),
        ));
        let shows_results = shows_answers || step.questions.is_empty();
        if shows_results {
            parts.extend(step.harm_sentences());
        }
        parts.push(prose::premises(source, position));
        for question in &step.questions {
            parts.push(Text::Plain(prose::prompt(source, question).plain()));
            if shows_answers {
                parts.push(question.explanation());
            }
        }
        texts.push(Text::list(Join::Sentences, parts));
    }
    texts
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

/// Writes messages that have equal fields as one line.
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
fn spoken_replica(source: &PictureSource, shown: &ReplicaState, hides_commits: bool) -> Text {
    let state = &shown.latest;
    let mut facts = vec![
        replica::role_name(state.role, state.seat()),
        sentence!(label_term, term = state.term),
    ];
    if let Some(lines) = replica::voter_lines(source, state) {
        facts.push(replica::voters_sentence(&lines));
    }
    if let Some(count) = state.votes {
        facts.push(sentence!(label_votes, count));
    }
    if state.snapshot > 0 {
        facts.push(sentence!(label_snapshot_through, index = state.snapshot));
    }
    let excess = state.length().saturating_sub(SPOKEN_ENTRIES_MAX);
    let skipped = excess.max(source.hidden_entries());
    if state.length() > skipped {
        let entries = Text::list(Join::Items, shown.log[skipped..].iter().map(spoken_entry));
        facts.push(sentence!(spoken_log, first = skipped + 1, entries));
        if !hides_commits {
            facts.push(sentence!(spoken_commit, index = state.commit));
        }
    }
    if !hides_commits && let Some(store) = StoreLabel::of(state) {
        let values = store.full_lines().join(", ");
        facts.push(sentence!(spoken_store, values));
    }
    let facts = Text::list(Join::Clauses, facts);
    sentence!(spoken_replica, name = source.name(state.id), facts)
}

fn spoken_entry(entry: &StoryEntry) -> Text {
    if entry.command.is_empty() {
        sentence!(label_term, term = entry.term)
    } else {
        sentence!(spoken_entry, term = entry.term, command = entry.command)
    }
}
