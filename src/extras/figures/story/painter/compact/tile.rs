//! Decides what a *tile* shows, which is one step of the compact figure:
//!
//! ```text
//! (b) term 2            the label, and the highest term
//!    1   2              the indexes
//! ★ [1] [1]  term 1     a row: a sign for the role, the cells, and a note
//! ★ [1] [2]
//!   [1] [2]
//! ```
//!
//! It starts from the *state block*, the larger pictures' table of roles, logs and stores, and keeps what a small figure
//! has room for. A *slot* is a cell's position in its row, from 0. A *mark* is the author's ring around cells or rows.
//! An entry is *settled* if every replica had committed it before the step.

use raftarium_runs::svg::log::CellStyle;
use raftarium_sentence::sentence;
use raftarium_sim::view::RoleKind;

use crate::story::painter::Painter;
use crate::story::painter::content::logs::TrackedLogs;
use crate::story::painter::content::marks::{MarkTarget, ShownMark};
use crate::story::painter::content::prose::{self, PanelProse};
use crate::story::painter::content::row::{LogCell, StateRow};
use crate::story::painter::content::signs::Sign;
use crate::story::painter::content::state::{self, StatePart};
use crate::story::painter::content::styled::StyledText;
use crate::story::painter::content::voters;

pub(super) struct Tile {
    /// The label that connects the tile with its caption, such as `2.` or `(b)`. A lone tile may have none.
    pub label: String,
    pub heading: String,
    pub indexes: Vec<String>,
    pub rows: Vec<TileRow>,
    /// The rows that a split of the network separates from the row above.
    pub walls: Vec<usize>,
    pub alarms: Vec<Alarm>,
    pub marks: Vec<ShownMark>,
    /// The configurations that leaders use. The other replicas' logs show whether they know of them.
    pub voters: Vec<String>,
    /// The caption, and any rules, warnings and questions.
    pub prose: PanelProse,
    /// The number of leading cells that the previous tile shows as committed in every log.
    settled: usize,
}

pub(super) struct TileRow {
    pub sign: Option<Sign>,
    pub cells: Vec<LogCell>,
    pub note: String,
}

/// A row that breaks a safety property, with the position of the cell at fault, if there is one.
pub(super) struct Alarm {
    pub row: usize,
    pub slot: Option<usize>,
}

impl Tile {
    /// Describes a step, with at most `slot_count` cells in a log. It moves `logs` from the start of the step to its end.
    pub(super) fn of(
        painter: &Painter,
        step: usize,
        logs: &mut TrackedLogs,
        slot_count: usize,
    ) -> Self {
        let source = &painter.source;
        let block = state::at_rest(source, step, logs, slot_count);
        let cluster = source.timeline.after_step(step);
        let terms = cluster.replicas.iter().map(|replica| replica.term);
        let highest_term = source.words(&sentence!(label_term, term = terms.max().unwrap_or(0)));
        let no_prefix = "";
        let mut prose = prose::of_panel(source, step, no_prefix, painter.options.answers);
        let label = match take_own_label(&mut prose.caption) {
            Some(own) => own,
            None if painter.chosen_steps().len() > 1 => format!("{}.", step + 1),
            None => String::new(),
        };
        let is_first = step == painter.chosen_steps().start;
        let mut tile = Self {
            heading: format!("{label} {highest_term}").trim_start().into(),
            label,
            indexes: block.indexes,
            rows: Vec::new(),
            walls: Vec::new(),
            alarms: Vec::new(),
            marks: block.marks,
            voters: voters::of_leaders(source, cluster),
            prose,
            settled: if is_first { 0 } else { block.settled_slots },
        };
        for timed in block.parts {
            tile.add_part(timed.part, &highest_term);
        }
        tile.drop_unused_indexes();
        tile
    }

    /// Replaces the settled entries at the start of the logs with one `…`. The last index always stays.
    /// If three of five are settled, `1 2 3 4 5` becomes `… 4 5`, and a mark on slot 4 moves to slot 2.
    pub(super) fn fold_settled_entries(&mut self) {
        let most = self.settled.min(self.indexes.len().saturating_sub(1));
        let count = (0..most).take_while(|&slot| self.can_fold(slot)).count();
        if count == 0 || !self.alarms.is_empty() {
            return;
        }
        // Slot 0 stays, and becomes the `…`.
        self.indexes.drain(1..count);
        self.indexes[0].clear();
        for row in &mut self.rows {
            row.cells.drain(1..count);
            row.cells[0] = LogCell::Omitted;
        }
        let removed = count - 1;
        for mark in &mut self.marks {
            if let MarkTarget::Slots(slots) = &mut mark.target {
                *slots = slots.start - removed..slots.end - removed;
            }
        }
    }

    /// True if a settled cell is still committed in every row, is in no snapshot, and has no ring.
    fn can_fold(&self, slot: usize) -> bool {
        let is_committed = |row: &TileRow| match &row.cells[slot] {
            LogCell::Entry(entry) => entry.style == CellStyle::Solid,
            LogCell::Omitted => true,
            LogCell::Empty => false,
        };
        let rings_slot = |mark: &ShownMark| match &mark.target {
            MarkTarget::Slots(slots) => slots.contains(&slot),
            MarkTarget::Replicas => false,
        };
        self.rows.iter().all(is_committed) && !self.marks.iter().any(rings_slot)
    }

    fn add_part(&mut self, part: StatePart, highest_term: &str) {
        match part {
            StatePart::Replica(replica) => self.rows.push(TileRow {
                sign: Sign::of_role(replica.role.kind),
                note: note(&replica, highest_term),
                cells: replica.cells.into_iter().map(without_history).collect(),
            }),
            StatePart::Surroundings { walls, .. } => self.walls = walls,
            StatePart::Harm { rows, slot } => {
                for row in rows {
                    self.alarms.push(Alarm { row, slot });
                }
            }
        }
    }

    /// Removes the indexes after the end of the longest log.
    fn drop_unused_indexes(&mut self) {
        while let Some(last) = self.indexes.len().checked_sub(1) {
            let has_entry = self
                .rows
                .iter()
                .any(|row| !matches!(row.cells[last], LogCell::Empty));
            if has_entry || self.alarms.iter().any(|alarm| alarm.slot == Some(last)) {
                break;
            }
            self.indexes.pop();
        }
    }
}

/// Removes a label such as `(a)` or `(d1)` from the start of a caption, and returns it.
fn take_own_label(caption: &mut StyledText) -> Option<String> {
    let length = match caption.characters[..] {
        ['(', _, ')', ..] | ['（', _, '）', ..] => 3,
        ['(', 'a'..='z' | '0'..='9', '0'..='9', ')', ..] => 4,
        _ => return None,
    };
    let label = caption.characters[..length].iter().collect();
    let spaces = caption.characters[length..]
        .iter()
        .take_while(|&&next| next == ' ')
        .count();
    caption.characters.drain(..length + spaces);
    caption.styles.drain(..length + spaces);
    Some(label)
}

/// Returns the words after a row. They give its term if the heading would mislead, as it would for a deposed leader, or
/// if the story has no logs and so is about terms.
fn note(replica: &StateRow, highest_term: &str) -> String {
    match replica.role.kind {
        Some(RoleKind::PreCandidate) => replica.role.words.clone(),
        Some(RoleKind::Leader | RoleKind::Candidate) if replica.term != highest_term => {
            replica.term.clone()
        }
        _ if replica.cells.is_empty() => replica.term.clone(),
        _ => String::new(),
    }
}

/// Removes the signs of a new or a deleted entry.
fn without_history(cell: LogCell) -> LogCell {
    match cell {
        LogCell::Entry(entry) if entry.style == CellStyle::StruckOut => LogCell::Empty,
        LogCell::Entry(mut entry) => {
            entry.is_new = false;
            LogCell::Entry(entry)
        }
        other => other,
    }
}
