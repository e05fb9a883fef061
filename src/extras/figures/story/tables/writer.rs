//! Collects the lines of a story that is generated from a table of logs.
//!
//! The writer also follows the state to which those lines lead, because the next line may depend on it. For example,
//! `a wins term 3` must follow `a reboots` if a still leads term 2.
//!
//! A replica is identified by its row in the table, from 0.

use raftarium_sentence::Text;

use super::{WrittenLine, written_name};
use crate::tables::Table;
use crate::tables::moves::Log;

/// The lines so far, and the state of the cluster after them.
pub(super) struct StoryWriter<'a> {
    pub(super) table: &'a Table,
    /// The name of each row, as a story must write it.
    pub(super) names: Vec<String>,
    pub(super) lines: Vec<WrittenLine>,
    /// The terms of each row's entries.
    pub(super) logs: Vec<Log>,
    /// The term of the latest election.
    pub(super) term: u32,
    /// The row that has started the latest election, unless it has lost its role since.
    pub(super) leader: Option<usize>,
}

impl<'a> StoryWriter<'a> {
    pub(super) fn new(table: &'a Table) -> Self {
        let names = table.rows.iter().map(|row| written_name(&row.name));
        Self {
            table,
            names: names.collect(),
            lines: Vec::new(),
            logs: vec![Log::new(); table.rows.len()],
            term: 0,
            leader: None,
        }
    }

    /// Writes an event such as `wins`, with which a replica starts an election in `term`.
    pub(super) fn campaign(&mut self, row: usize, event: &str, term: u32) {
        // A leader has no election timer, so it must first become a follower.
        if self.leader == Some(row) {
            self.write_event(row, "reboots");
        }
        self.write_event(row, event);
        self.leader = Some(row);
        self.term = term;
    }

    /// Writes a line that begins with a row's name.
    pub(super) fn write_event(&mut self, row: usize, event: &str) {
        self.write_code(format!("{} {event}", self.names[row]));
    }

    /// Writes any line but a caption.
    pub(super) fn write_code(&mut self, line: String) {
        self.lines.push(WrittenLine::Code(line));
    }

    pub(super) fn end_step(&mut self, caption: Text) {
        self.lines.push(WrittenLine::Caption { caption });
    }
}
