//! Describes one replica at one moment, as a row of the picture:
//!
//! ```text
//! role, term   voters   cells           store
//! leader       A B C    ┌ 1 ┐ ┌ 2 ┐     x=1
//! term 2                └x=1┘ └y=2┘
//! ```
//!
//! All rows have the same *slots* for their cells. A slot shows one index or, if the logs are too long, a gap.

use raftarium_runs::svg::log::CellStyle;
use raftarium_sentence::sentence;

use super::indexes::Slot;
use super::logs::TrackedLog;
use super::replica::{self, RoleLabel, StoreLabel};
use super::{PictureSource, row_of, voters};

pub(crate) struct StateRow {
    /// The position from the top, from 0.
    pub row: usize,
    pub role: RoleLabel,
    /// The label of the term, such as `term 2`.
    pub term: String,
    /// The replica's configuration, in at most two lines.
    pub voters: Vec<String>,
    /// The contents of each slot.
    pub cells: Vec<LogCell>,
    pub store: Option<StoreLabel>,
}

pub(crate) enum LogCell {
    /// The log ends before this slot.
    Empty,
    /// The log has entries here, for which there is no room.
    Omitted,
    Entry(ShownEntry),
}

pub(crate) struct ShownEntry {
    pub term: u64,
    pub command: String,
    pub style: CellStyle,
    /// True if this step has added the entry.
    pub is_new: bool,
    /// The entry that it has overwritten in this step.
    pub replaced: Option<ReplacedEntry>,
}

pub(crate) struct ReplacedEntry {
    pub term: u64,
    pub command: String,
}

impl StateRow {
    /// Describes the replica that has this log, during a step of the story.
    pub(super) fn of(
        source: &PictureSource,
        step: usize,
        log: &TrackedLog,
        slots: &[Slot],
    ) -> Self {
        let replica = &log.replica.latest;
        let cells = slots.iter().map(|&slot| match slot {
            Slot::Index(index) => cell(source, step, log, index),
            Slot::Gap { first } if first <= replica.length() => LogCell::Omitted,
            Slot::Gap { .. } => LogCell::Empty,
        });
        Self {
            row: row_of(replica.id),
            role: RoleLabel::in_step(source, step, replica),
            term: source.words(&sentence!(label_term, term = replica.term)),
            voters: voters::lines(source, replica),
            cells: cells.collect(),
            store: StoreLabel::in_step(source, step, replica),
        }
    }
}

fn cell(source: &PictureSource, step: usize, log: &TrackedLog, index: usize) -> LogCell {
    match (log.entry(index), log.deleted_entry(index)) {
        (Some(entry), deleted) => LogCell::Entry(ShownEntry {
            term: entry.term,
            command: replica::command(source, entry),
            style: style(source, step, log, index as u64),
            is_new: log.is_new(index),
            replaced: deleted.map(|old| ReplacedEntry {
                term: old.term,
                command: replica::command(source, old),
            }),
        }),
        // A deleted entry that no other has replaced keeps its slot for this step.
        (None, Some(deleted)) => LogCell::Entry(ShownEntry {
            term: deleted.term,
            command: replica::command(source, deleted),
            style: CellStyle::StruckOut,
            is_new: false,
            replaced: None,
        }),
        (None, None) => LogCell::Empty,
    }
}

/// Returns the look of an entry. A committed entry is solid even if the step is about another one, because a paler
/// cell would mean “not committed”. An author points at the important entry with a mark.
fn style(source: &PictureSource, step: usize, log: &TrackedLog, index: u64) -> CellStyle {
    if index <= log.replica.latest.snapshot {
        CellStyle::Snapshot
    } else if source.hides_commits(step) {
        CellStyle::Pale
    } else if index <= log.replica.latest.commit {
        CellStyle::Solid
    } else {
        CellStyle::Dashed
    }
}
