//! Shortens a step that is too long for one slide, and leaves a trace of every message. A *column* is one exchange of
//! messages, or an event without any. Three kinds of column are routine:
//!
//! | column | [`folded`] | [`shortest`] |
//! |---|---|---|
//! | a leader appends to its own log, which the log itself shows | goes | goes |
//! | a further heartbeat, which the author has not written, announces a commit | stays | is named in a sentence |
//! | a leader *probes* for the end of a log: it is refused, and tries again within the same line of the story | joins the probe before it | is counted in that sentence |
//!
//! ```text
//!     heartbeat      entry 3        entries 2 to 3                   2 refusals  entries 2 to 3
//! A ━━●━━━━━━━━━━━━━━●━━━━━━━━━━━━━━●━━━━━━━━━━━━━   is folded to   ━●━━━━━━━━━━━●━━━━━━━━━━━━━
//! B ───▸✗ no entry 3 ─▸✗ no entry 2 ─▸✓───────────                  ──▸✗──────────▸✓───────────
//! ```
//!
//! If the author's marks explain the step, they also replace a leader's remarks, such as `no commit: older term`.
//! An author who wants to show a refusal or a heartbeat gives it a line of its own: `A sends to B, once`.

use raftarium_sentence::{Join, Text, sentence};
use raftarium_sim::view::RoleKind;

use super::brief::{self, BriefColumn};
use super::notes::{LifelineNote, Tone};
use super::{PictureSource, row_of};
use crate::story::{MessageFate, Origin, StoryMessage};

/// Returns the columns of a step, with one for each series of refusals.
pub(crate) fn folded(source: &PictureSource, step: usize) -> Vec<BriefColumn> {
    let mut kept: Vec<BriefColumn> = Vec::new();
    // The number of refusals that the last kept column stands for, if it is a probe.
    let mut count = 0;
    for (position, brief) in without_appends(source, step) {
        let messages = source.timeline.exchanges[position].messages;
        let refusals = if is_probe(source, position) {
            count_refused(messages)
        } else {
            0
        };
        // A column in which some follower accepts begins a new series, so that its tick is seen.
        let continues_series = count > 0 && refusals > 0 && refusals == messages.len();
        if continues_series && let Some(series) = kept.last_mut() {
            count += refusals;
            series.played = brief.played;
            series.column.label = source.words(&sentence!(label_refusals, count));
            // Each try has a reason of its own, so a cross gets only the number of its tries.
            for annotation in &mut series.column.annotations {
                annotation.notes.clear();
            }
            for message in messages {
                series.column.annotations[row_of(message.to)]
                    .notes
                    .push(LifelineNote {
                        words: source.words(&sentence!(label_times, count = count / refusals)),
                        tone: Tone::Plain,
                    });
            }
        } else {
            count = refusals;
            kept.push(brief);
        }
    }
    kept
}

/// Returns the columns of a step that are no routine, and a sentence about the other messages, if there are any.
pub(crate) fn shortest(source: &PictureSource, step: usize) -> (Vec<BriefColumn>, Option<Text>) {
    let mut kept = Vec::new();
    let mut refused = 0;
    let mut accepted = 0;
    let mut heartbeats = 0;
    for (position, brief) in without_appends(source, step) {
        let messages = source.timeline.exchanges[position].messages;
        if is_probe(source, position) {
            refused += count_refused(messages);
            accepted += messages.len() - count_refused(messages);
        } else if only_announces_commit(source, position) {
            heartbeats += messages.len();
        } else {
            kept.push(brief);
        }
    }
    let mut omitted = Vec::new();
    if refused > 0 {
        omitted.push(sentence!(label_refusals, count = refused));
    }
    if accepted > 0 {
        omitted.push(sentence!(omitted_accepted, count = accepted));
    }
    if heartbeats > 0 {
        omitted.push(sentence!(omitted_heartbeats, count = heartbeats));
    }
    if omitted.is_empty() {
        return (kept, None);
    }
    let messages = Text::list(Join::Phrases, omitted);
    (kept, Some(sentence!(omitted_messages, messages)))
}

fn count_refused(messages: &[StoryMessage]) -> usize {
    messages
        .iter()
        .filter(|message| message.refusal.is_some())
        .count()
}

/// Returns a step's columns with their positions in the story, except those in which a leader only appends.
pub(crate) fn without_appends(source: &PictureSource, step: usize) -> Vec<(usize, BriefColumn)> {
    let mut kept = Vec::new();
    let is_explained = source.story.steps[step]
        .marks
        .iter()
        .any(|mark| !mark.words.is_empty());
    for mut brief in brief::columns(source, step) {
        let position = source.timeline.steps[step].start + brief.played - 1;
        if is_own_append(source, position) || introduces_own_append(source, position) {
            continue;
        }
        let column = &mut brief.column;
        if is_explained
            && let Some(arrow) = column.arrows.first()
            && column.after.lifelines[arrow.from].role == Some(RoleKind::Leader)
        {
            column.annotations[arrow.from]
                .notes
                .retain(|note| note.tone != Tone::Plain);
        }
        kept.push((position, brief));
    }
    kept
}

/// True if some followers refuse a leader in this column, the next column tries them again, and nothing else happens.
fn is_probe(source: &PictureSource, position: usize) -> bool {
    let [this, next, ..] = &source.timeline.exchanges[position..] else {
        return false;
    };
    let before = source.timeline.before(position);
    let is_tried_again = |id| next.messages.iter().any(|message| message.to == id);
    let is_routine = |message: &StoryMessage| {
        message.fate == MessageFate::Arrives
            && !message.is_late
            && before.replica(message.from).role == Some(RoleKind::Leader)
            && message.refusal.is_some() == is_tried_again(message.to)
    };
    // A follower that refuses may learn the leader's term. Any other change must be seen.
    let hides_nothing = this
        .changes()
        .all(|after| is_tried_again(after.id) && after.role == before.replica(after.id).role);
    this.client_message().is_none()
        && this.events[0].line == next.events[0].line
        && count_refused(this.messages) > 0
        && this.messages.iter().all(is_routine)
        && hides_nothing
        && !this.has_harm()
}

fn only_announces_commit(source: &PictureSource, position: usize) -> bool {
    let exchange = &source.timeline.exchanges[position];
    let announces_commit = exchange
        .events
        .iter()
        .all(|event| matches!(event.origin, Origin::Announcement));
    let is_accepted =
        |message: &StoryMessage| message.fate == MessageFate::Arrives && message.refusal.is_none();
    // While a request waits, the heartbeat may be the round that confirms a read.
    announces_commit
        && source.timeline.before(position).waiting.is_none()
        && exchange.messages.iter().all(is_accepted)
        && !exchange.has_harm()
}

/// True if the column has only words about the entry that follows, such as `begins a change`.
fn introduces_own_append(source: &PictureSource, position: usize) -> bool {
    let [this, next, ..] = &source.timeline.exchanges[position..] else {
        return false;
    };
    let has_only_words = this.messages.is_empty() && this.changes().next().is_none();
    has_only_words
        && this.events[0].line == next.events[0].line
        && is_own_append(source, position + 1)
}

/// True if the column's only event is that a leader's log grows.
fn is_own_append(source: &PictureSource, position: usize) -> bool {
    let [event] = source.timeline.exchanges[position].events else {
        return false;
    };
    let [after] = &event.changes[..] else {
        return false;
    };
    let before = source.timeline.before(position).replica(after.id);
    let only_grows = after.length() > before.length()
        && after.role == before.role
        && after.commit == before.commit;
    only_grows && event.messages.is_empty() && event.harm.is_none()
}
