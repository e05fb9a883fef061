//! Writes a story that shows how a table of logs came about (its *history*), or what can happen next (a *future*).
//!
//! `crate::figure` finds the *moves*. A move is one term: its leader, that leader's new entries, and who receives them.
//! Each move becomes one step of the story. For the logs `a: 1 1`, `b: 1` and `c: 1 1`, a history is:
//!
//! ```text
//! replicas: a b c
//! a wins term 1
//! a appends 2 entries
//! a sends to c
//! a sends entry 1 to b
//! ```
//!
//! In this file, a replica is identified by its row in the table, from 0.

use std::ops::RangeInclusive;

use raftarium_sentence::{Text, sentence};
use serde::Serialize;

use super::grammar::is_keyword;
use super::manner::setting;
use super::tokens::quote;
use crate::figure::labels::entries;
use crate::figure::moves::{Log, Move};
use crate::figure::{RunError, RunRequest, Table};

/// A line of a table's story.
#[derive(Debug, Serialize)]
#[serde(untagged)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum WrittenLine {
    /// A setting, a log or an event, which is the same in every language.
    Code(String),
    /// The end of a step.
    Caption {
        /// The text after the `>`.
        caption: Text,
    },
}

/// Returns [`lines_of_table`] as one text, with English captions.
///
/// # Errors
/// As [`lines_of_table`].
pub fn of_table(table: &Table, request: RunRequest) -> Result<String, RunError> {
    let english = |line| match line {
        WrittenLine::Code(code) => code + "\n",
        WrittenLine::Caption { caption } => format!("> {}\n", caption.english()),
    };
    Ok(lines_of_table(table, request)?
        .into_iter()
        .map(english)
        .collect())
}

/// Returns the story that demonstrates an answer about a table. It chooses possible contents for unknown logs.
///
/// # Errors
/// Fails if the logs have no known history, or if the requested future is impossible.
pub fn lines_of_table(table: &Table, request: RunRequest) -> Result<Vec<WrittenLine>, RunError> {
    let history = table.history()?;
    let mut writer = StoryWriter::new(table);
    // A future needs the history too, for the logs, the term and the leader from which it starts.
    writer.history(&history.moves, history.term);
    if request != (RunRequest::History {}) {
        let moves = table.later_moves(request, &writer.logs, history.term)?;
        writer.start_again_from_table();
        writer.future(request, &moves);
    }
    Ok(writer.lines)
}

/// Collects the lines, and follows the logs, the term and the leader that they lead to.
struct StoryWriter<'a> {
    table: &'a Table,
    /// The names as a story must write them.
    names: Vec<String>,
    lines: Vec<WrittenLine>,
    /// The terms of each row's entries.
    logs: Vec<Log>,
    term: u32,
    /// The row that has started the latest election, unless it has lost its role since.
    leader: Option<usize>,
}

impl<'a> StoryWriter<'a> {
    fn new(table: &'a Table) -> Self {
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

    /// Writes the run from empty logs to the table, which ends in `term`.
    fn history(&mut self, moves: &[Move], term: u32) {
        self.write_code(format!("replicas: {}", self.names.join(" ")));
        if self.table.first_index > 1 {
            self.write_code(format!("first index: {}", self.table.first_index));
        }
        for step in moves {
            self.write_move(step);
        }
        // The logs are now those of the table. If its term or its roles differ, one more step adjusts them.
        let line_count = self.lines.len();
        if term > self.term {
            self.raise_term(term);
        }
        self.adjust_roles();
        if self.lines.len() > line_count {
            self.end_step(sentence!(caption_given));
        }
    }

    /// Brings all replicas into a later term by an election that fails, so that no log changes.
    fn raise_term(&mut self, term: u32) {
        let rows = &self.table.rows;
        let candidate = rows.iter().position(|row| !row.crashed).unwrap_or(0);
        self.campaign(candidate, &format!("times out in term {term}"), term);
        // A single replica has won at once, and has no others to inform.
        if rows.len() > 1 {
            // The requests spread the term. The votes are lost, and the reboot makes the candidate a follower again.
            self.write_event(candidate, "asks all, reply lost");
            self.write_event(candidate, "reboots");
            self.leader = None;
        }
    }

    /// Crashes the rows that are marked as crashed. Reboots the leader, unless its row is marked as the leader.
    /// A reboot is a crash with an immediate restart, which leaves a follower with the same log and term.
    fn adjust_roles(&mut self) {
        let rows = &self.table.rows;
        let last_leader = self.leader.take();
        for (row, given) in rows.iter().enumerate() {
            let leads = last_leader == Some(row);
            if given.crashed {
                self.write_event(row, "crashes");
            } else if leads && given.leader {
                self.leader = Some(row);
            } else if leads {
                self.write_event(row, "reboots");
            }
        }
    }

    /// Replaces the lines so far by the table itself.
    fn start_again_from_table(&mut self) {
        self.lines.clear();
        for line in self.table.to_string().lines() {
            self.write_code(unlike_setting(line));
        }
        self.end_step(sentence!(caption_given));
    }

    /// Writes the events after the table that demonstrate the answer.
    fn future(&mut self, request: RunRequest, moves: &[Move]) {
        match request {
            RunRequest::History {} => {}
            RunRequest::Election { row } => self.next_election(row),
            RunRequest::Loss { row, index } => self.lose_entry(row, index, moves),
            RunRequest::Repair { row: leader } => self.repair_logs(leader, moves),
        }
    }

    /// Writes the election that a row would win or lose in the next term.
    fn next_election(&mut self, row: usize) {
        let rows = &self.table.rows;
        let name = &rows[row].name;
        let term = self.term + 1;
        if self.table.wins_next(&self.logs, row) {
            self.campaign(row, "wins", term);
            self.end_step(sentence!(caption_wins, name, term));
        } else {
            self.campaign(row, "loses", term);
            self.end_step(sentence!(caption_loses, name, term));
        }
    }

    /// Writes the moves after which a row's entry at this index is overwritten.
    fn lose_entry(&mut self, row: usize, index: usize, moves: &[Move]) {
        let rows = &self.table.rows;
        for crashed in (0..rows.len()).filter(|&row| rows[row].crashed) {
            self.write_event(crashed, "restarts");
        }
        for step in moves {
            self.write_move(step);
        }
        // The last move's caption gives way to the result.
        self.lines.pop();
        self.end_step(sentence!(caption_lost, index, name = rows[row].name));
    }

    /// Writes how a leader makes each other log equal to its own.
    fn repair_logs(&mut self, leader: usize, moves: &[Move]) {
        let rows = &self.table.rows;
        // The leader first appends without sending, so that each follower gets a step of its own.
        for step in moves.iter().filter(|step| step.appends > 0) {
            self.write_move(&Move {
                sent: Vec::new(),
                ..step.clone()
            });
        }
        for (row, given) in rows.iter().enumerate() {
            if self.logs[row] != self.logs[leader] {
                if given.crashed {
                    self.write_event(row, "restarts");
                }
                self.write_event(leader, &format!("sends to {}", self.names[row]));
                self.end_step(sentence!(
                    caption_repaired,
                    name = given.name,
                    leader = rows[leader].name
                ));
            }
        }
    }

    /// Writes one term, as one step.
    fn write_move(&mut self, step: &Move) {
        let leader = step.leader;
        let term = step.term;
        if term > self.term {
            self.campaign(leader, &format!("wins term {term}"), term);
        }
        let before = self.logs.clone();
        step.apply(&mut self.logs);
        let first = before[leader].len() + 1;
        let last = self.logs[leader].len();
        self.write_appends(leader, term, first..=last);
        self.write_sends(leader, &before);
        let name = &self.table.rows[leader].name;
        self.end_step(if first <= last {
            sentence!(caption_appends, name, term, entries = entries(first, last))
        } else {
            sentence!(caption_wins, name, term)
        });
    }

    /// Writes the lines that append the entries at these indexes.
    fn write_appends(&mut self, leader: usize, term: u32, indexes: RangeInclusive<usize>) {
        let commands: Vec<Option<&str>> = indexes
            .map(|index| self.table.command(index, term))
            .collect();
        // Neighbouring entries without commands share a line.
        for batch in commands.chunk_by(|one, next| one.is_none() && next.is_none()) {
            let event = match batch {
                [Some(command)] => format!("appends {}", quote(command)),
                [None] => "appends an entry".into(),
                _ => format!("appends {} entries", batch.len()),
            };
            self.write_event(leader, &event);
        }
    }

    /// Writes the lines that change the followers' logs from `before` to their present contents.
    fn write_sends(&mut self, leader: usize, before: &[Log]) {
        // Followers that get the same prefix of the log share a line. The longest goes first, as it may commit the others.
        for length in (1..=self.logs[leader].len()).rev() {
            let names = self.receivers(leader, before, length);
            if names.is_empty() {
                continue;
            }
            let names = names.join(" ");
            if length < self.logs[leader].len() {
                self.write_event(leader, &format!("sends entry {length} to {names}"));
            } else {
                self.write_event(leader, &format!("sends to {names}"));
            }
        }
    }

    /// Names the followers whose logs have changed, and now have this length.
    fn receivers(&self, leader: usize, before: &[Log], length: usize) -> Vec<&str> {
        let mut names = Vec::new();
        for (row, log) in self.logs.iter().enumerate() {
            let has_received = row != leader && *log != before[row];
            if has_received && log.len() == length {
                names.push(self.names[row].as_str());
            }
        }
        names
    }

    /// Writes an event with which a replica starts an election in `term`.
    fn campaign(&mut self, row: usize, event: &str, term: u32) {
        // A leader has no election timer, so it must first become a follower.
        if self.leader == Some(row) {
            self.write_event(row, "reboots");
        }
        self.write_event(row, event);
        self.leader = Some(row);
        self.term = term;
    }

    /// Writes a line that begins with a row's name.
    fn write_event(&mut self, row: usize, event: &str) {
        self.write_code(format!("{} {event}", self.names[row]));
    }

    fn write_code(&mut self, line: String) {
        self.lines.push(WrittenLine::Code(line));
    }

    fn end_step(&mut self, caption: Text) {
        self.lines.push(WrittenLine::Caption { caption });
    }
}

/// Returns a name as a line must spell it, with quotation marks if it could be misread.
pub(super) fn written_name(name: &str) -> String {
    let is_plain = name.chars().all(char::is_alphanumeric) && name.starts_with(char::is_alphabetic);
    if is_plain && !is_keyword(name) {
        name.into()
    } else {
        quote(name)
    }
}

/// A row such as `bug: 1 1` would be read as a setting, so its name gets quotation marks.
fn unlike_setting(row: &str) -> String {
    match row.split_once(':') {
        Some((name, log)) if setting(row).is_some() => format!("{}:{log}", quote(name)),
        _ => row.to_owned(),
    }
}
