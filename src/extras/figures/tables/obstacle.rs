//! The reasons why a table cannot occur, and the checks that find them without a search.

use std::collections::BTreeMap;

use serde::Serialize;

use super::moves::shared_length;
use super::table::Table;

/// A place in a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct FigureCell {
    /// The replica's row, from 0.
    pub row: usize,
    /// The index in its log.
    pub index: usize,
}

/// The reason why a table cannot occur.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "FigureObstacle")
)]
#[expect(missing_docs, reason = "each variant's sentence explains its fields")]
pub enum Obstacle {
    /// A log lacks an entry, but has a later one.
    Gap { at: FigureCell },
    /// An entry has a lower term than the entry before it.
    TermFalls { at: FigureCell },
    /// An entry has a term above the highest term so far.
    TermTooHigh { at: FigureCell, term: u32 },
    /// The entries of a term begin at different indexes in two logs.
    TwoBeginnings {
        at: FigureCell,
        other: FigureCell,
        term: u32,
    },
    /// Two logs share an entry, but differ at the earlier index `differ_at`.
    TwoPasts {
        at: FigureCell,
        other: FigureCell,
        differ_at: usize,
    },
    /// Two entries with the same index and term have different commands.
    TwoCommands { at: FigureCell, other: FigureCell },
    /// The leader lacks an entry of its own term.
    LeaderLacks {
        at: FigureCell,
        leader: usize,
        term: u32,
    },
    /// Every history needs an election that cannot be won. The fields describe that election in the history that
    /// comes closest.
    NoMajority {
        term: u32,
        candidate: usize,
        refusers: Vec<usize>,
    },
    /// The logs of too many replicas are more up to date than the marked leader's.
    LeaderOutdated { leader: usize, refusers: Vec<usize> },
}

impl Obstacle {
    /// Returns the cells that a picture should mark.
    pub fn cells(&self) -> Vec<FigureCell> {
        match *self {
            Self::Gap { at }
            | Self::TermFalls { at }
            | Self::TermTooHigh { at, .. }
            | Self::LeaderLacks { at, .. } => vec![at],
            Self::TwoBeginnings { at, other, .. }
            | Self::TwoPasts { at, other, .. }
            | Self::TwoCommands { at, other } => vec![other, at],
            Self::NoMajority { .. } | Self::LeaderOutdated { .. } => Vec::new(),
        }
    }
}

/// Checks each log and each pair of logs. If they pass, the logs form a tree in which each term is one path.
pub(super) fn check(table: &Table) -> Result<(), Obstacle> {
    let logs: Vec<_> = table
        .logs()
        .into_iter()
        .map(Option::unwrap_or_default)
        .collect();
    let cell = |row, column| FigureCell {
        row,
        index: table.first_index + column,
    };
    for (row, log) in logs.iter().enumerate() {
        for (column, &term) in log.iter().enumerate() {
            let at = cell(row, column);
            if term == 0 {
                return Err(Obstacle::Gap { at });
            } else if column > 0 && term < log[column - 1] {
                return Err(Obstacle::TermFalls { at });
            } else if table.term.is_some_and(|highest| term > highest) {
                return Err(Obstacle::TermTooHigh { at, term });
            }
        }
    }
    // A term has one leader, so all its entries come from one log (§5.3).
    let (mut beginnings, mut commands) = (BTreeMap::new(), BTreeMap::new());
    for (row, log) in logs.iter().enumerate() {
        for (column, entry) in table.rows[row].entries() {
            let (at, term) = (cell(row, column), entry.term);
            if column == 0 || log[column - 1] != term {
                let other = *beginnings.entry(term).or_insert(at);
                let differ_at = table.first_index + shared_length(log, &logs[other.row]);
                if other.index != at.index {
                    return Err(Obstacle::TwoBeginnings { at, other, term });
                } else if differ_at < at.index {
                    return Err(Obstacle::TwoPasts {
                        at,
                        other,
                        differ_at,
                    });
                }
            }
            // Spaces do not make two commands different.
            if let Some(command) = &entry.command {
                let (other, first) = *commands.entry((column, term)).or_insert((at, command));
                if first.replace(' ', "") != command.replace(' ', "") {
                    return Err(Obstacle::TwoCommands { at, other });
                }
            }
        }
    }
    Ok(())
}
