//! Reads a table as people type it, or paste it from notes, Markdown, LaTeX or a spreadsheet.
//!
//! `markup` and `layout` make a plain line for each replica. This file sorts those lines into settings, rulers and
//! logs. `names` takes the remarks from a log, `tuples` makes its entries plain, and `line` reads them.
//!
//! Notations are recognised by their shape. If a text has two readings, the plain one is taken, with a [`Doubt`].
//! No choice depends on whether the logs can occur, because quizzes show impossible tables on purpose.

// The submodules use the macro that this defines.
include!(concat!(env!("OUT_DIR"), "/figure.rs"));

mod doubts;
mod heading;
mod layout;
mod line;
mod markup;
mod names;
mod tokens;
mod tuples;

use std::str::FromStr;

use raftarium_sentence::{Text, sentence};
use serde::Serialize;

use super::table::{Entry, Row, Table};
pub use doubts::{Doubt, DoubtKind};
use line::Line;
pub(crate) use markup::half_width;
use markup::is_rule;
use names::{Note, stem};
use tokens::{DELIMITERS, OPENING, is_mark, is_printable, keyword, quoted, term, words};

/// The greatest length of a table's text.
pub const TEXT_BYTES_MAX: usize = 256 * 1024;
pub(super) const REPLICAS_MAX: usize = 15;
const ENTRIES_MAX: usize = 60;
const TERM_MAX: u32 = 999;
const FIRST_INDEX_MAX: usize = 1_000_000;
/// The greatest length of a name or a command. Any command then fits into a key of the store.
const CHARACTERS_MAX: usize = 64;

const TERM_NAMES: [&str; 4] = ["term", "current term", "currentterm", "highest term"];
const INDEX_NAMES: [&str; 12] = [
    "first index",
    "first",
    "from",
    "from index",
    "start",
    "index",
    "indexes",
    "indices",
    "idx",
    "log index",
    "entry",
    "",
];
/// Names of a value that lecturers write beside logs, and that would pass for a log or an entry.
const COMMIT_NAMES: [&str; 4] = ["commit", "committed", "commit index", "commitindex"];
/// Titles of the column of names.
const HEADINGS: [&str; 4] = ["replica", "server", "node", "name"];

/// A mistake in the text of a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, thiserror::Error)]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "FigureError")
)]
#[error("line {line}: {reason}")]
pub struct TableError {
    /// The number of the line, from 1.
    pub line: usize,
    /// A description of the mistake.
    pub reason: String,
    /// @internal The reason, for the page to translate.
    pub text: Text,
}

/// A table, and the places where its text could also mean another table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    /// The table as it was read.
    pub table: Table,
    /// The first doubt of each kind.
    pub doubts: Vec<Doubt>,
}

impl FromStr for Table {
    type Err = TableError;

    fn from_str(text: &str) -> Result<Self, TableError> {
        text.parse().map(|reading: Reading| reading.table)
    }
}

impl FromStr for Reading {
    type Err = TableError;

    fn from_str(text: &str) -> Result<Self, TableError> {
        if text.len() > TEXT_BYTES_MAX {
            return Err(error(1, sentence!(too_many_bytes, most = TEXT_BYTES_MAX)));
        }
        let text = text
            .replace("\r\n", "\n")
            .replace('\r', "\n")
            .replace(['\u{feff}', '\u{200b}'], "");
        let lines = markup::plain_lines(&text);
        let doubt = |line, kind| Doubt {
            line,
            kind,
            text: String::new(),
        };
        let mut result = Reader::read(&lines);
        if let Some(other) = layout::transposed(&lines) {
            match &mut result {
                Ok(reading) if !other.is_certain => {
                    reading.doubts = vec![doubt(other.line, DoubtKind::NotTransposed)];
                }
                _ => result = Reader::read(&other.lines?),
            }
        } else if (result.is_err()
            || lines
                .iter()
                .any(|(_, line)| layout::has_bracketed_names(line)))
            && let Some(rows) =
                layout::with_numbered_names(&lines).or_else(|| layout::rebroken(&lines))
        {
            // If the text is no table either way, its own lines explain the mistake best, unless they are clearly joined.
            let other = Reader::read(&rows);
            if other.is_ok() || result.is_ok() || rows.len() > lines.len() && text.contains(':') {
                result = other;
            }
        }
        if let Ok(reading) = &mut result
            && reading.table.first_index == 1
            && let Some(before) = text.split('\n').position(doubts::is_commented_ruler)
        {
            reading
                .doubts
                .push(doubt(before + 1, DoubtKind::CommentedRuler));
        }
        // A comment ends with its line, so it swallows the rows that were joined to it.
        if let Some(before) = text.split('\n').position(layout::comment_hides_row) {
            match &mut result {
                Ok(reading) if reading.table.rows.len() > 1 && lines.len() > 1 => {
                    reading.doubts.push(doubt(before + 1, DoubtKind::Comment));
                }
                Err(_) if lines.len() > 1 => {}
                _ => {
                    return Err(error(before + 1, sentence!(comment_hides_row)));
                }
            }
        }
        if let Ok(reading) = &mut result {
            reading.doubts.extend(super::first_line::doubt(&text));
        }
        result.map_err(|mistake| match text.split('\n').nth(mistake.line - 1) {
            Some(line) if is_mark_of_story(line) => error(mistake.line, sentence!(mark_in_table)),
            _ => mistake,
        })
    }
}

/// True for a line such as `mark entry 2`, but not for `Mark 1 1`, which is meant as a log.
fn is_mark_of_story(line: &str) -> bool {
    line.trim_start()
        .split_once(' ')
        .is_some_and(|(verb, rest)| {
            verb.eq_ignore_ascii_case("mark") && rest.starts_with(char::is_alphabetic)
        })
}

/// True if a name might be read as something else without quotation marks.
pub(super) fn needs_quotes(name: &str) -> bool {
    let key = keyword(name);
    TERM_NAMES.contains(&&*key)
        || INDEX_NAMES.contains(&&*key)
        || COMMIT_NAMES.contains(&&*key)
        || Note::default().take_from_name(name) != name
        || key.starts_with("leader ")
        || !name
            .chars()
            .all(|c| c.is_alphanumeric() && !('！'..='～').contains(&c) || " _.".contains(c))
}

/// Texts with the numbers of their lines.
type Lines = Vec<(usize, String)>;

/// A replica whose log is still text.
struct Draft {
    line: usize,
    name: String,
    is_quoted: bool,
    note: Note,
    log: String,
}

#[derive(Default)]
struct Reader {
    drafts: Vec<Draft>,
    doubts: Vec<Doubt>,
    /// True after a heading with several titles and no indexes. Only one of its columns may be the log.
    has_titles: bool,
    first_index: Option<usize>,
    term: Option<u32>,
    /// True after a line that numbers the columns. Tabs then delimit cells, rather than align them.
    has_columns: bool,
    /// Says whether the first log has a colon after its name.
    has_colons: Option<bool>,
}

impl Reader {
    fn read(lines: &Lines) -> Result<Reading, TableError> {
        let mut reader = Self::default();
        for (place, (number, line)) in lines.iter().enumerate() {
            if !is_rule(line) {
                reader
                    .line(*number, line.trim_start(), &lines[place + 1..])
                    .map_err(|reason| error(*number, reason))?;
            }
        }
        if reader.drafts.is_empty() {
            return Err(error(1, sentence!(no_log)));
        }
        let is_plain = reader.rows().is_ok();
        reader.rewrite_tuples(is_plain)?;
        let mut rows = reader.rows()?;
        reader.doubt_indexes(&rows, is_plain);
        reader.apply_notes(&mut rows);
        reader.doubt_rows(&rows);
        Ok(Reading {
            table: Table {
                rows,
                first_index: reader.first_index.unwrap_or(1),
                term: reader.term,
            },
            doubts: reader.doubts,
        })
    }

    fn line(&mut self, number: usize, text: &str, below: &[(usize, String)]) -> Result<(), Text> {
        let line = Line::split(text);
        let Line {
            rest, has_colon, ..
        } = line;
        let key = keyword(&line.name);
        if !(line.is_quoted && has_colon) {
            if self.heading(number, text, &line, below)? {
                return Ok(());
            }
            if COMMIT_NAMES.contains(&&*key) {
                return Err(sentence!(commit_row));
            }
            if TERM_NAMES.contains(&&*key) {
                return match words(rest).collect::<Vec<_>>()[..] {
                    [word] => set_once(&mut self.term, term(word)?, sentence!(term_twice)),
                    _ => Err(sentence!(one_highest_term)),
                };
            }
        }
        if !has_colon
            && !self.has_columns
            && words(rest).next().is_none()
            && !text.contains(DELIMITERS)
            && !rest.contains(OPENING)
        {
            return Err(sentence!(not_a_log));
        }
        if stem(&line.name).is_none()
            && words(rest).any(|word| word == line.name && !is_mark(word))
            && !has_colon
        {
            return Err(sentence!(name_twice, text = quoted(&line.name)));
        }
        // A title such as `Figure 7` would otherwise pass for a log.
        if *self.has_colons.get_or_insert(has_colon) != has_colon {
            return Err(sentence!(no_colon));
        }
        self.draft(number, &line)
    }

    fn draft(&mut self, number: usize, line: &Line) -> Result<(), Text> {
        let mut note = Note::default();
        let name = if line.is_quoted {
            &line.name
        } else {
            note.take_from_name(&line.name)
        };
        if !is_printable(name) {
            return Err(sentence!(bad_name, most = CHARACTERS_MAX));
        }
        if self.drafts.iter().any(|other| other.name == name) {
            return Err(sentence!(replica_twice, text = quoted(name)));
        }
        if self.drafts.len() == REPLICAS_MAX {
            return Err(sentence!(too_many_replicas, most = REPLICAS_MAX));
        }
        let [before, log, after] = names::split_remarks(line.rest);
        let (log, tail) = line::split_tail(log);
        for remark in [before, tail, after] {
            if words(remark).next().is_some() && !note.add(remark) {
                self.doubt(number, DoubtKind::Remark, remark);
            }
        }
        self.drafts.push(Draft {
            line: number,
            name: name.into(),
            is_quoted: line.is_quoted,
            note,
            log: log.into(),
        });
        Ok(())
    }

    fn rows(&mut self) -> Result<Vec<Row>, TableError> {
        let mut rows: Vec<Row> = Vec::new();
        for place in 0..self.drafts.len() {
            let draft = &self.drafts[place];
            let (line, log) = (draft.line, draft.log.clone());
            let mut row = Row {
                name: draft.name.clone(),
                log: None,
                crashed: draft.note.crashed,
                leader: false,
            };
            self.cells(&log, &mut row)
                .map_err(|reason| error(line, reason))?;
            if row.log.as_ref().is_some_and(|log| log.len() > ENTRIES_MAX) {
                return Err(error(line, sentence!(too_many_entries, most = ENTRIES_MAX)));
            }
            if row.leader && rows.iter().any(|other| other.leader) {
                return Err(error(line, sentence!(leader_twice)));
            }
            rows.push(row);
        }
        Ok(rows)
    }

    /// Finds the highest term and its leader in the remarks. One follower's term says too little about the others.
    fn apply_notes(&mut self, rows: &mut [Row]) {
        let notes: Vec<Note> = self.drafts.iter().map(|draft| draft.note).collect();
        let highest = notes.iter().filter_map(|note| note.term).max();
        if notes.iter().all(|note| note.term.is_some())
            || notes
                .iter()
                .zip(&*rows)
                .any(|(note, row)| (note.leader || row.leader) && note.term == highest)
        {
            self.term = self.term.or(highest);
        }
        let highest = highest.max(self.term);
        let leads = |note: &Note| note.leader && (note.term.is_none() || note.term == highest);
        let is_sole = notes
            .iter()
            .zip(&*rows)
            .filter(|(note, row)| row.leader || leads(note))
            .count()
            == 1;
        for (place, (note, row)) in notes.iter().zip(rows).enumerate() {
            let line = self.drafts[place].line;
            row.leader |= is_sole && leads(note);
            if note.leader && !row.leader {
                self.doubt(line, DoubtKind::FormerLeader, &row.name);
            } else if let Some(own) = note.term
                && note.term != self.term
                && (note.term > self.term
                    || row.leader
                    || row.entries().any(|(_, entry)| entry.term > own))
            {
                self.doubt(line, DoubtKind::OwnTerm, &row.name);
            }
        }
    }
}

fn error(line: usize, text: Text) -> TableError {
    TableError {
        line,
        reason: text.english(),
        text,
    }
}

fn set_once<T: Copy + PartialEq>(
    setting: &mut Option<T>,
    value: T,
    conflict: Text,
) -> Result<(), Text> {
    if *setting.get_or_insert(value) == value {
        return Ok(());
    }
    Err(conflict)
}
