//! Writes a story that begins with a table of logs, and demonstrates the answer to a question about it.
//!
//! | question | `RunRequest` | the story shows |
//! |---|---|---|
//! | Can b win the next election? | `Election` | `b wins`, or `b loses` |
//! | Can entry 3 of b still be lost? | `Loss` | the terms in which other leaders overwrite it |
//! | How would b repair the other logs? | `Repair` | `b sends to …`, for each log that differs |
//!
//! A [`Move`] is one leader's term, which the caller has found. A replica is identified by its row in the table.

use raftarium_sentence::sentence;

use super::terms::write_move;
use super::writer::StoryWriter;
use crate::story::manner::setting;
use crate::story::tokens::quote;
use crate::tables::RunRequest;
use crate::tables::moves::Move;

/// Writes the table and the events after it. The writer must already be in the table's state.
pub(super) fn write(writer: &mut StoryWriter, request: RunRequest, moves: &[Move]) {
    start_again_from_table(writer);
    match request {
        RunRequest::History {} => {}
        RunRequest::Election { row } => next_election(writer, row),
        RunRequest::Loss { row, index } => lose_entry(writer, row, index, moves),
        RunRequest::Repair { row: leader } => repair_logs(writer, leader, moves),
    }
}

/// Replaces the lines so far by the table itwriter.
fn start_again_from_table(writer: &mut StoryWriter) {
    writer.lines.clear();
    for line in writer.table.to_string().lines() {
        writer.write_code(quote_if_like_setting(line));
    }
    writer.end_step(sentence!(caption_given));
}

/// A row such as `bug: 1 1` would be read as a setting, so its name gets quotation marks.
fn quote_if_like_setting(row: &str) -> String {
    match row.split_once(':') {
        Some((name, log)) if setting(row).is_some() => format!("{}:{log}", quote(name)),
        _ => row.to_owned(),
    }
}

/// Writes the election that a row would win or lose in the next term.
fn next_election(writer: &mut StoryWriter, row: usize) {
    let rows = &writer.table.rows;
    let name = &rows[row].name;
    let term = writer.term + 1;
    if writer.table.wins_next(&writer.logs, row) {
        writer.campaign(row, "wins", term);
        writer.end_step(sentence!(caption_wins, name, term));
    } else {
        writer.campaign(row, "loses", term);
        writer.end_step(sentence!(caption_loses, name, term));
    }
}

/// Writes the moves after which a row's entry at this index is overwritten.
fn lose_entry(writer: &mut StoryWriter, row: usize, index: usize, moves: &[Move]) {
    let rows = &writer.table.rows;
    for crashed in (0..rows.len()).filter(|&row| rows[row].crashed) {
        writer.write_event(crashed, "restarts");
    }
    for step in moves {
        write_move(writer, step);
    }
    // The last move's caption gives way to the result.
    writer.lines.pop();
    writer.end_step(sentence!(caption_lost, index, name = rows[row].name));
}

/// Writes how a leader makes each other log equal to its own.
fn repair_logs(writer: &mut StoryWriter, leader: usize, moves: &[Move]) {
    let rows = &writer.table.rows;
    // The leader first appends without sending, so that each follower gets a step of its own.
    for step in moves.iter().filter(|step| step.appends > 0) {
        write_move(
            writer,
            &Move {
                sent: Vec::new(),
                ..step.clone()
            },
        );
    }
    for (row, given) in rows.iter().enumerate() {
        if writer.logs[row] != writer.logs[leader] {
            if given.crashed {
                writer.write_event(row, "restarts");
            }
            writer.write_event(leader, &format!("sends to {}", writer.names[row]));
            writer.end_step(sentence!(
                caption_repaired,
                name = given.name,
                leader = rows[leader].name
            ));
        }
    }
}
