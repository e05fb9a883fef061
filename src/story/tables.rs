//! Writes the moves of a table of logs as the lines of a story.

use raftarium_sentence::{Text, sentence};
use serde::Serialize;

use super::grammar::is_keyword;
use super::sections::setting;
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
    let mut writer = StoryWriter {
        table,
        names: table
            .rows
            .iter()
            .map(|row| written_name(&row.name))
            .collect(),
        lines: Vec::new(),
        logs: vec![Log::new(); table.rows.len()],
        term: 0,
        leader: None,
    };
    writer.history(&history.moves, history.term);
    if request != (RunRequest::History {}) {
        let moves = table.later_moves(request, &writer.logs, history.term)?;
        writer.begin_with_table();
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
    logs: Vec<Log>,
    term: u32,
    leader: Option<usize>,
}

impl StoryWriter<'_> {
    /// Writes the run from empty logs to the table, which ends in `term`.
    fn history(&mut self, moves: &[Move], term: u32) {
        let Table {
            rows, first_index, ..
        } = self.table;
        self.lines.push(WrittenLine::Code(format!(
            "replicas: {}",
            self.names.join(" ")
        )));
        if *first_index > 1 {
            self.lines
                .push(WrittenLine::Code(format!("first index: {first_index}")));
        }
        for step in moves {
            self.play(step);
        }
        let written = self.lines.len();
        if term > self.term {
            // The others learn the term from a candidate, but their votes do not reach it.
            let row = rows.iter().position(|row| !row.crashed).unwrap_or(0);
            self.campaign(row, &format!("times out in term {term}"), term);
            if rows.len() > 1 {
                self.write(row, "asks all, reply lost");
                self.write(row, "reboots");
                self.leader = None;
            }
        }
        // Only a row that is marked as the leader may still lead.
        for (row, given) in rows.iter().enumerate() {
            if given.crashed {
                self.write(row, "crashes");
            } else if self.leader == Some(row) && !given.leader {
                self.write(row, "reboots");
            }
        }
        self.leader = self
            .leader
            .filter(|&row| rows[row].leader && !rows[row].crashed);
        if self.lines.len() > written {
            self.caption(sentence!(caption_given));
        }
    }

    /// Replaces the lines so far by the table itself.
    fn begin_with_table(&mut self) {
        // A replica may have the name of a setting.
        let unmistakable = |line: &str| match line.split_once(':') {
            Some((name, log)) if setting(line).is_some() => format!("{}:{log}", quote(name)),
            _ => line.to_owned(),
        };
        self.lines = self
            .table
            .to_string()
            .lines()
            .map(unmistakable)
            .map(WrittenLine::Code)
            .collect();
        self.caption(sentence!(caption_given));
    }

    /// Writes the events after the table that demonstrate the answer.
    fn future(&mut self, request: RunRequest, moves: &[Move]) {
        let rows = &self.table.rows;
        match request {
            RunRequest::History {} => {}
            RunRequest::Election { row } => {
                let name = &rows[row].name;
                let term = self.term + 1;
                let wins = self.table.wins_next(&self.logs, row);
                self.campaign(row, if wins { "wins" } else { "loses" }, term);
                self.caption(if wins {
                    sentence!(caption_wins, name, term)
                } else {
                    sentence!(caption_loses, name, term)
                });
            }
            RunRequest::Loss { row, index } => {
                for crashed in (0..rows.len()).filter(|&row| rows[row].crashed) {
                    self.write(crashed, "restarts");
                }
                for step in moves {
                    self.play(step);
                }
                // The last move's caption gives way to the result.
                self.lines.pop();
                self.caption(sentence!(caption_lost, index, name = rows[row].name));
            }
            RunRequest::Repair { row: leader } => {
                // The leader first appends without sending, so that each follower gets a step of its own.
                for step in moves.iter().filter(|step| step.appends > 0) {
                    self.play(&Move {
                        sent: Vec::new(),
                        ..step.clone()
                    });
                }
                for (row, given) in rows.iter().enumerate() {
                    if self.logs[row] != self.logs[leader] {
                        if given.crashed {
                            self.write(row, "restarts");
                        }
                        self.write(leader, &format!("sends to {}", self.names[row]));
                        self.caption(sentence!(
                            caption_repaired,
                            name = given.name,
                            leader = rows[leader].name
                        ));
                    }
                }
            }
        }
    }

    /// Writes one term, as one step.
    fn play(&mut self, step: &Move) {
        let leader = step.leader;
        let term = step.term;
        if term > self.term {
            self.campaign(leader, &format!("wins term {term}"), term);
        }
        let before = self.logs.clone();
        step.apply(&mut self.logs);
        let first = before[leader].len() + 1;
        let last = self.logs[leader].len();
        let commands: Vec<Option<&str>> = (first..=last)
            .map(|index| self.table.command(index, term))
            .collect();
        // Neighbouring entries without commands share a line.
        for run in commands.chunk_by(|one, next| one.is_none() && next.is_none()) {
            self.write(
                leader,
                &match run {
                    [Some(command)] => format!("appends {}", quote(command)),
                    [None] => "appends an entry".into(),
                    _ => format!("appends {} entries", run.len()),
                },
            );
        }
        // Followers that get the same prefix share a line. The longest goes first, as it may commit the others.
        for length in (1..=last).rev() {
            let receives = |&row: &usize| {
                row != leader && self.logs[row].len() == length && self.logs[row] != before[row]
            };
            let names: Vec<&str> = (0..before.len())
                .filter(receives)
                .map(|row| &*self.names[row])
                .collect();
            if !names.is_empty() {
                let part = if length < last {
                    format!(" entry {length}")
                } else {
                    String::new()
                };
                self.write(leader, &format!("sends{part} to {}", names.join(" ")));
            }
        }
        let name = &self.table.rows[leader].name;
        self.caption(if first <= last {
            sentence!(caption_appends, name, term, entries = entries(first, last))
        } else {
            sentence!(caption_wins, name, term)
        });
    }

    /// Writes an event with which a replica starts an election in `term`.
    fn campaign(&mut self, row: usize, event: &str, term: u32) {
        // A leader has no election timer.
        if self.leader == Some(row) {
            self.write(row, "reboots");
        }
        self.write(row, event);
        self.leader = Some(row);
        self.term = term;
    }

    fn write(&mut self, row: usize, event: &str) {
        self.lines
            .push(WrittenLine::Code(format!("{} {event}", self.names[row])));
    }

    fn caption(&mut self, caption: Text) {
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
