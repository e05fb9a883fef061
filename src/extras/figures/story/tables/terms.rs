//! Writes one leader's term as one step of a story.
//!
//! A [`Move`] describes the term: its leader, that leader's new entries, and who receives them. If a appends two
//! entries, of which c gets both and b only the first, the step is these lines and a caption:
//!
//! ```text
//! a wins term 1
//! a appends 2 entries
//! a sends to c
//! a sends entry 1 to b
//! ```
//!
//! A replica is identified by its row in the table of logs, from 0.

use std::ops::RangeInclusive;

use raftarium_sentence::sentence;

use super::writer::StoryWriter;
use crate::story::tokens::quote;
use crate::tables::labels::entries;
use crate::tables::moves::{Log, Move};

/// Writes the step, and updates the writer's logs.
pub(super) fn write_move(writer: &mut StoryWriter, step: &Move) {
    let leader = step.leader;
    let term = step.term;
    if term > writer.term {
        writer.campaign(leader, &format!("wins term {term}"), term);
    }
    let before = writer.logs.clone();
    step.apply(&mut writer.logs);
    let first = before[leader].len() + 1;
    let last = writer.logs[leader].len();
    write_appends(writer, leader, term, first..=last);
    write_sends(writer, leader, &before);
    let name = &writer.table.rows[leader].name;
    writer.end_step(if first <= last {
        sentence!(caption_appends, name, term, entries = entries(first, last))
    } else {
        sentence!(caption_wins, name, term)
    });
}

/// Writes the lines that append the entries at these indexes.
fn write_appends(
    writer: &mut StoryWriter,
    leader: usize,
    term: u32,
    indexes: RangeInclusive<usize>,
) {
    let commands: Vec<Option<&str>> = indexes
        .map(|index| writer.table.command(index, term))
        .collect();
    // Neighbouring entries without commands share a line.
    for batch in commands.chunk_by(|one, next| one.is_none() && next.is_none()) {
        let event = match batch {
            [Some(command)] => format!("appends {}", quote(command)),
            [None] => "appends an entry".into(),
            _ => format!("appends {} entries", batch.len()),
        };
        writer.write_event(leader, &event);
    }
}

/// Writes the lines that change the followers' logs from `before` to their present contents.
fn write_sends(writer: &mut StoryWriter, leader: usize, before: &[Log]) {
    // Followers that get the same prefix of the log share a line. The longest goes first, as it may commit the others.
    for length in (1..=writer.logs[leader].len()).rev() {
        let names = receivers(writer, leader, before, length);
        if names.is_empty() {
            continue;
        }
        let names = names.join(" ");
        if length < writer.logs[leader].len() {
            writer.write_event(leader, &format!("sends entry {length} to {names}"));
        } else {
            writer.write_event(leader, &format!("sends to {names}"));
        }
    }
}

/// Names the followers whose logs have changed, and now have this length.
fn receivers<'a>(
    writer: &'a StoryWriter,
    leader: usize,
    before: &[Log],
    length: usize,
) -> Vec<&'a str> {
    let mut names = Vec::new();
    for (row, log) in writer.logs.iter().enumerate() {
        let has_received = row != leader && *log != before[row];
        if has_received && log.len() == length {
            names.push(writer.names[row].as_str());
        }
    }
    names
}
