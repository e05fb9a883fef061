//! Writes the story that leads from empty logs to a given table of logs.
//!
//! Each [`Move`] is one leader's term, and together they produce the table's logs. But a table may also give a later
//! term, and say which replicas lead or have crashed. A last step then adjusts those:
//!
//! ```text
//! b times out in term 5     # The table is in term 5, which has left no entry.
//! b asks all, reply lost
//! b reboots
//! c crashes                 # The table shows c as crashed.
//! > These are the given logs.
//! ```
//!
//! A replica is identified by its row in the table, from 0.

use raftarium_sentence::sentence;

use super::terms::write_move;
use super::writer::StoryWriter;
use crate::tables::moves::Move;

/// Writes the run from empty logs to the table, which ends in `term`.
pub(super) fn write(writer: &mut StoryWriter, moves: &[Move], term: u32) {
    writer.write_code(format!("replicas: {}", writer.names.join(" ")));
    if writer.table.first_index > 1 {
        writer.write_code(format!("first index: {}", writer.table.first_index));
    }
    for step in moves {
        write_move(writer, step);
    }
    // The logs are now those of the table. If its term or its roles differ, one more step adjusts them.
    let line_count = writer.lines.len();
    if term > writer.term {
        raise_term(writer, term);
    }
    adjust_roles(writer);
    if writer.lines.len() > line_count {
        writer.end_step(sentence!(caption_given));
    }
}

/// Brings all replicas into a later term by an election that fails, so that no log changes.
fn raise_term(writer: &mut StoryWriter, term: u32) {
    let rows = &writer.table.rows;
    let candidate = rows.iter().position(|row| !row.crashed).unwrap_or(0);
    writer.campaign(candidate, &format!("times out in term {term}"), term);
    // A single replica has won at once, and has no others to inform.
    if rows.len() > 1 {
        // The requests spread the term. The votes are lost, and the reboot makes the candidate a follower again.
        writer.write_event(candidate, "asks all, reply lost");
        writer.write_event(candidate, "reboots");
        writer.leader = None;
    }
}

/// Crashes the rows that are marked as crashed. Reboots the leader, unless its row is marked as the leader.
/// A reboot is a crash with an immediate restart, which leaves a follower with the same log and term.
fn adjust_roles(writer: &mut StoryWriter) {
    let rows = &writer.table.rows;
    let last_leader = writer.leader.take();
    for (row, given) in rows.iter().enumerate() {
        let leads = last_leader == Some(row);
        if given.crashed {
            writer.write_event(row, "crashes");
        } else if leads && given.leader {
            writer.leader = Some(row);
        } else if leads {
            writer.write_event(row, "reboots");
        }
    }
}
