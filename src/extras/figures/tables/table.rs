//! A table of logs, and its canonical text.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::moves::Log;
use super::parse::needs_quotes;

/// The logs of a cluster at one moment, as an author gives them. They may be impossible.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "FigureTable")
)]
pub struct Table {
    /// One row for each replica.
    #[cfg_attr(target_family = "wasm", tsify(type = "FigureRow[]"))]
    pub rows: Vec<Row>,
    /// The index of the first column. Earlier entries are committed, and are in every log.
    pub first_index: usize,
    /// The highest term so far, if the author gives it.
    #[serde(default)]
    pub term: Option<u32>,
}

/// One replica of a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "FigureRow")
)]
pub struct Row {
    /// The author's name for the replica.
    pub name: String,
    /// The entries from the first column on, unless the log is unknown. A missing entry is a gap.
    #[cfg_attr(
        target_family = "wasm",
        tsify(type = "(FigureEntry | undefined)[] | undefined")
    )]
    #[serde(default)]
    pub log: Option<Vec<Option<Entry>>>,
    /// True if the replica takes no part in the next election. It may restart later.
    pub crashed: bool,
    /// True if the replica won the highest term so far.
    pub leader: bool,
}

/// One entry of a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "FigureEntry")
)]
pub struct Entry {
    /// The term in which a leader created the entry.
    pub term: u32,
    /// The author's text for the command.
    #[serde(default)]
    pub command: Option<String>,
}

impl Row {
    /// Iterates over the entries with their columns, from 0.
    pub fn entries(&self) -> impl Iterator<Item = (usize, &Entry)> {
        let cells = self.log.iter().flatten().enumerate();
        cells.filter_map(|(column, cell)| Some((column, cell.as_ref()?)))
    }

    pub(super) fn entry(&self, column: usize) -> Option<&Entry> {
        self.log.as_ref()?.get(column)?.as_ref()
    }
}

impl Table {
    /// Returns the number of votes that win an election.
    pub fn majority(&self) -> usize {
        self.rows.len() / 2 + 1
    }

    /// Returns the highest term of any entry, or 0.
    pub(crate) fn highest_shown_term(&self) -> u32 {
        let entries = self.rows.iter().flat_map(Row::entries);
        entries.map(|(_, entry)| entry.term).max().unwrap_or(0)
    }

    pub(super) fn leader(&self) -> Option<usize> {
        self.rows.iter().position(|row| row.leader)
    }

    /// Returns the terms of each known log, with 0 for a gap.
    pub(super) fn logs(&self) -> Vec<Option<Log>> {
        let term = |cell: &Option<Entry>| cell.as_ref().map_or(0, |entry| entry.term);
        let terms = |row: &Row| Some(row.log.as_ref()?.iter().map(term).collect());
        self.rows.iter().map(terms).collect()
    }

    /// Returns the command that any row gives for an entry.
    pub(crate) fn command(&self, index: usize, term: u32) -> Option<&str> {
        let column = index.checked_sub(self.first_index)?;
        let entries = self.rows.iter().filter_map(|row| row.entry(column));
        entries
            .filter(|entry| entry.term == term)
            .find_map(|entry| entry.command.as_deref())
    }
}

impl fmt::Display for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(term) = self.term {
            writeln!(f, "term: {term}")?;
        }
        if self.first_index != 1 {
            writeln!(f, "first index: {}", self.first_index)?;
        }
        self.rows.iter().try_for_each(|row| writeln!(f, "{row}"))
    }
}

impl fmt::Display for Row {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if needs_quotes(&self.name) {
            write!(f, "{}:", serde_json::Value::from(self.name.as_str()))?;
        } else {
            write!(f, "{}:", self.name)?;
        }
        match &self.log {
            None => f.write_str(" ?")?,
            Some(log) if log.is_empty() => f.write_str(" empty")?,
            Some(_) => {}
        }
        for cell in self.log.iter().flatten() {
            match cell {
                None => f.write_str(" _")?,
                Some(Entry {
                    term,
                    command: None,
                }) => write!(f, " {term}")?,
                Some(Entry {
                    term,
                    command: Some(command),
                }) => write!(f, " {term}({command})")?,
            }
        }
        if self.leader {
            f.write_str(", leader")?;
        }
        if self.crashed {
            f.write_str(", crashed")?;
        }
        Ok(())
    }
}
