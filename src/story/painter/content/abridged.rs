//! Shortens a step that is too long for one slide, by leaving out three kinds of routine *column*. A column is one exchange
//! of messages, or an event without any.
//!
//! 1. A leader appends to its own log, which the log itself shows.
//! 2. A further heartbeat, which the author has not written, tells the followers of a commit. Their logs show that too.
//! 3. A leader *probes* for the end of a follower's log: it is refused, and tries again within the same line of the story.
//!    Only the last try stays:
//!
//! ```text
//!     heartbeat        entry 2                     entry 2
//! A ━━●━━━━━━━━━━━━━━━━●━━━━━━     becomes     A ━━●━━━━━━━━━━
//! B ───▸✗ no entry 2 ───▸✓────                 B ───▸✓────────
//! ```
//!
//! If the author's marks explain the step, they also replace a leader's remarks, such as `no commit: older term`.
//! An author who wants to show a refusal or a heartbeat gives it a line of its own: `A sends to B, once`.

use super::PictureSource;
use super::brief::{self, BriefColumn};
use super::notes::Tone;
use crate::sim::view::RoleKind;
use crate::story::{MessageFate, Origin, StoryMessage};

/// Returns the columns of a step that are no routine.
pub(crate) fn columns(source: &PictureSource, step: usize) -> Vec<BriefColumn> {
    let mut kept = Vec::new();
    let is_explained = source.story.steps[step]
        .marks
        .iter()
        .any(|mark| !mark.words.is_empty());
    for mut brief in brief::columns(source, step) {
        let position = source.timeline.steps[step].start + brief.played - 1;
        if is_probe(source, position) || is_shown_by_logs(source, position) {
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
        kept.push(brief);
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
        && this
            .messages
            .iter()
            .any(|message| message.refusal.is_some())
        && this.messages.iter().all(is_routine)
        && hides_nothing
        && !this.has_harm()
}

fn is_shown_by_logs(source: &PictureSource, position: usize) -> bool {
    let exchange = &source.timeline.exchanges[position];
    let announces_commit = exchange
        .events
        .iter()
        .all(|event| matches!(event.origin, Origin::Announcement));
    // While a request waits, the heartbeat may be the round that confirms a read.
    if announces_commit && source.timeline.before(position).waiting.is_none() {
        let is_accepted = |message: &StoryMessage| {
            message.fate == MessageFate::Arrives && message.refusal.is_none()
        };
        return exchange.messages.iter().all(is_accepted) && !exchange.has_harm();
    }
    is_own_append(source, position) || introduces_own_append(source, position)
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
