//! Leaves out the details that an audience has no time to read, for slides.
//!
//! A *column* is one exchange of messages, or an event such as a crash. Its *notes* are the words beside the replicas'
//! lines. Every message stays, and so does every refusal, fault and commit. These details go:
//!
//! | detail | what shows it instead |
//! |---|---|
//! | the timeout with which `A wins` begins | the `RequestVote` that follows |
//! | `appends entry 2` below a client's request | the log |
//! | the box with a replica's new term | the colour of its line, and the term at the end of that line |
//! | the word `follower` | the absence of another role |
//! | the dot on a new entry, which needs a legend | the difference from the slide before |

use raftarium_runs::svg::log::CellStyle;
use raftarium_sim::view::{MessageKind, RoleKind};

use super::column::{self, Column};
use super::indexes::{self, Slot};
use super::logs::TrackedLogs;
use super::notes::Tone;
use super::row::LogCell;
use super::state::{self, StateBlock, StatePart};
use super::{PictureSource, replica, row_of};
use crate::story::Seat;

/// A column that a slide shows.
pub(crate) struct BriefColumn {
    pub column: Column,
    /// The number of the step's columns up to and including this one, counting the omitted ones too.
    pub played: usize,
}

/// Returns the columns of a step, without their details.
pub(crate) fn columns(source: &PictureSource, step: usize) -> Vec<BriefColumn> {
    let positions = source.timeline.steps[step].clone();
    let mut kept = Vec::new();
    for (position, mut column) in positions.clone().zip(column::of_step(source, step).columns) {
        for (row, annotation) in column.annotations.iter_mut().enumerate() {
            annotation.term = None;
            if begins_election(source, position, row) || takes_request(source, position, row) {
                annotation.notes.retain(|note| note.tone != Tone::Plain);
            }
        }
        if !is_blank(&column) {
            let played = position + 1 - positions.start;
            kept.push(BriefColumn { column, played });
        }
    }
    kept
}

/// Returns the roles, logs and stores at the end of a step.
pub(crate) fn final_state(source: &PictureSource, step: usize, slot_count: usize) -> StateBlock {
    let mut logs = TrackedLogs::before(source.story, step);
    let mut block = state::at_rest(source, step, &mut logs, slot_count);
    simplify(source, step, slot_count, &mut block);
    block
}

/// Returns the roles, logs and stores after this many of a step's columns have `played`.
pub(crate) fn state_midway(
    source: &PictureSource,
    step: usize,
    played: usize,
    slot_count: usize,
) -> StateBlock {
    let mut logs = TrackedLogs::before(source.story, step);
    let mut block = state::playing(source, step, &mut logs, slot_count);
    block.parts.retain(|timed| {
        timed.period.from <= played && timed.period.until.is_none_or(|until| played < until)
    });
    // The author's marks point at the end of the step.
    block.marks.clear();
    simplify(source, step, slot_count, &mut block);
    block
}

fn simplify(source: &PictureSource, step: usize, slot_count: usize, block: &mut StateBlock) {
    let logs = TrackedLogs::before(source.story, step);
    let slots = indexes::of_step(source, step, &logs, slot_count);
    let known = earlier_commits(source, step);
    let follower = source.words(&replica::role_name(Some(RoleKind::Follower), Seat::Voter));
    for timed in &mut block.parts {
        let StatePart::Replica(row) = &mut timed.part else {
            continue;
        };
        if row.role.words == follower {
            row.role.words.clear();
        }
        for (cell, &slot) in row.cells.iter_mut().zip(&slots) {
            if let LogCell::Entry(entry) = cell {
                entry.is_new = false;
                let was_committed =
                    matches!(slot, Slot::Index(index) if index as u64 <= known[row.row]);
                if was_committed && entry.style == CellStyle::Dashed {
                    entry.style = CellStyle::Solid;
                }
            }
        }
    }
}

/// Returns, for each replica, the last entry that it knew to be committed at any time before a step, and still has after it.
///
/// A restarted replica forgets its commit index. Without a legend, that would look like a commit that is undone. A story
/// with questions or changed rules may be about just that, so it gets 0 for every replica.
fn earlier_commits(source: &PictureSource, step: usize) -> Vec<u64> {
    let story = source.story;
    if !story.rules.is_empty() || story.steps.iter().any(|step| !step.questions.is_empty()) {
        return vec![0; story.names.len()];
    }
    let mut commits: Vec<u64> = story.opening.iter().map(|replica| replica.commit).collect();
    let columns = &source.timeline.steps[step];
    for (position, exchange) in source.timeline.exchanges[..columns.end].iter().enumerate() {
        for change in exchange.changes() {
            let commit = &mut commits[row_of(change.id)];
            *commit = (*commit).min(change.kept as u64);
            if position < columns.start {
                *commit = (*commit).max(change.commit);
            }
        }
    }
    commits
}

/// True if a replica times out in this column, and the same line of the story makes it ask for votes in the next.
/// A timeout that the author has written as a line of its own is therefore shown.
fn begins_election(source: &PictureSource, position: usize, row: usize) -> bool {
    let [this, next, ..] = &source.timeline.exchanges[position..] else {
        return false;
    };
    let id = source.timeline.after(position).replicas[row].id;
    let asks = (next.messages.iter())
        .any(|message| message.from == id && message.kind == MessageKind::RequestVote);
    let shares_line = this.events.last().map(|event| event.line) == Some(next.events[0].line);
    this.messages.is_empty() && asks && shares_line
}

/// True if a replica appends the client's command in this column.
fn takes_request(source: &PictureSource, position: usize, row: usize) -> bool {
    let timeline = &source.timeline;
    let before = timeline.before(position).replicas[row];
    let after = timeline.after(position).replicas[row];
    timeline.exchanges[position].client_message().is_some() && after.length() > before.length()
}

fn is_blank(column: &Column) -> bool {
    let has_messages = column.client_arrow.is_some() || !column.arrows.is_empty();
    let has_annotations = (column.annotations.iter())
        .any(|annotation| !annotation.notes.is_empty() || !annotation.signs.is_empty());
    column.title.is_empty() && !has_messages && !has_annotations
}
