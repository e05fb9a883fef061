//! Measures a *tile*, which is one step of the compact figure. Coordinates count from its top left corner.
//!
//! ```text
//! 2. term 2               the heading
//!    1     2              the indexes
//! ★ [1] [old,new] term 1  the rows: a sign, the cells and a note
//!   [1]
//! 1 of 2                  the footer: the words of the author's marks, and the configuration
//! ```
//!
//! The cells of one index form a *slot*, which is only as wide as its own texts.
//!
//! With 15 pixels for the sign and gaps of 4, slots of 20 and 50 pixels have the `edges` 15, 39 and 93.
//! `TYPE` is the font and line height of all text. The `Outline` lists the texts of the whole story.

use std::ops::Range;

use raftarium_runs::svg::{fitting, share, times};

use super::tile::Tile;
use super::{BOLD_TYPE, TYPE};
use crate::story::painter::content::marks::{MarkTarget, Ring, ShownMark};
use crate::story::painter::content::outline::Outline;
use crate::story::painter::content::row::LogCell;
use crate::story::painter::drawing::{Point, Rect, point};
use crate::story::painter::layout::paragraph;
use crate::story::painter::layout::pointers::{self, MarkedRows};
use crate::story::painter::sizes::Sizes;

/// The room for the sign of a role.
pub(super) const SIGN_WIDTH: i32 = 15;
/// The line to a mark's words runs down at this distance from the rows, in the gap after the tile.
pub(super) const RAIL_OVERHANG: i32 = 6;
/// A footer widens its tile up to this width, and then wraps.
pub(super) const FOOTER_WIDTH: i32 = 92;
/// Logs that must be shortened anyway get at most this many slots, so that two tiles can share a line.
const SHORTENED_SLOTS_MAX: usize = 9;

pub(super) struct MeasuredTile<'a> {
    pub content: Tile,
    pub sizes: &'a Sizes,
    /// The left edge of each slot, and then that of the notes.
    pub edges: Vec<i32>,
    /// The width of the signs, cells and notes, without the heading and the footer.
    pub rows_width: i32,
    /// The least width of the whole tile.
    pub width: i32,
}

/// Returns sizes in which the cells are narrow enough to show the marked entries, and the rows are far enough apart for
/// the lines to their words.
pub(super) fn sizes_for_marks(usual: &Sizes, outline: &Outline, room: i32) -> Sizes {
    let mut sizes = *usual;
    let marked = slots_for_marks(usual, outline, room);
    let for_cell = share(room_for_cells(outline, room), marked) - usual.cell.gap;
    sizes.state.cell_width_max = for_cell
        .max(usual.state.command_cell_width_min)
        .min(usual.state.cell_width_max);
    let is_crowded = outline
        .footnotes
        .marks
        .iter()
        .any(|step| has_lane_at_other_ring(step));
    sizes.row_height = usual.cell.height
        + if is_crowded {
            pointers::ROW_GAP
        } else {
            usual.cell.gap
        };
    sizes
}

/// True if the line to some words may run along the edge of another ring.
fn has_lane_at_other_ring(marks: &[ShownMark]) -> bool {
    let rings = || marks.iter().flat_map(|mark| &mark.rings);
    rings().any(|ring| {
        let is_at_lane = |other: &&Ring| (other.rows.start..=other.rows.end).contains(&ring.lane);
        rings().filter(is_at_lane).count() > 1
    })
}

fn slots_for_marks(sizes: &Sizes, outline: &Outline, room: i32) -> usize {
    let narrowest = widest_cell(sizes, outline).min(sizes.state.command_cell_width_min);
    // Marked entries may take the room of the notes.
    let for_cells = room_for_cells(outline, room) + TYPE.font.width(&outline.highest_term_label);
    let capacity = fitting(for_cells, narrowest + sizes.cell.gap);
    outline.marked_slots.within(capacity).min(capacity)
}

fn room_for_cells(outline: &Outline, room: i32) -> i32 {
    let rails = outline
        .footnotes
        .marks
        .iter()
        .map(|step| pointers::rails_width(step));
    room - SIGN_WIDTH - TYPE.font.width(&outline.highest_term_label) - rails.max().unwrap_or(0)
}

fn widest_cell(sizes: &Sizes, outline: &Outline) -> i32 {
    let widest_text = TYPE
        .font
        .widest(&outline.commands)
        .max(TYPE.font.width(&outline.last_index.to_string()))
        .max(BOLD_TYPE.font.width(&outline.highest_term.to_string()));
    cell_width(sizes, widest_text)
}

/// Returns the number of slots that each tile of a story may have, if `room` is the width for all tiles of a line.
pub(super) fn slot_count(sizes: &Sizes, outline: &Outline, room: i32) -> usize {
    let slot_width = widest_cell(sizes, outline) + sizes.cell.gap;
    let fitting_slots = fitting(room_for_cells(outline, room), slot_width).max(1);
    if outline.index_count <= fitting_slots {
        outline.index_count
    } else {
        fitting_slots
            .min(SHORTENED_SLOTS_MAX)
            .max(slots_for_marks(sizes, outline, room))
    }
}

/// Returns the top of a row's cells, which are below the heading and the indexes.
pub(super) fn row_top(sizes: &Sizes, row: usize) -> i32 {
    2 * TYPE.line_height + sizes.small_gap + times(row, sizes.row_height)
}

impl<'a> MeasuredTile<'a> {
    /// Measures a tile that may be as wide as `room`.
    pub(super) fn new(sizes: &'a Sizes, content: Tile, room: i32) -> Self {
        let mut tile = Self::measure(sizes, content, room);
        // Complete logs are clearer, as long as three tiles fit side by side. Otherwise one `…` replaces the entries
        // that all replicas had already committed.
        if tile.width > room / 3 {
            tile.content.fold_settled_entries();
            tile = Self::measure(sizes, tile.content, room);
        }
        tile
    }

    /// Measures a tile with all its slots, and shortens any note that exceeds the room.
    fn measure(sizes: &'a Sizes, mut content: Tile, room: i32) -> Self {
        let mut x = SIGN_WIDTH;
        let mut edges = vec![x];
        for slot in 0..content.indexes.len() {
            x += cell_width(sizes, widest_text(&content, slot)) + sizes.cell.gap;
            edges.push(x);
        }
        let rails = pointers::rails_width(&content.marks);
        let mut rows_width = x - sizes.cell.gap;
        for row in content.rows.iter_mut().filter(|row| !row.note.is_empty()) {
            if room - rails - x < TYPE.font.size {
                // Not even `…` fits.
                row.note.clear();
                continue;
            }
            row.note = TYPE.font.fit(&row.note, room - rails - x);
            rows_width = rows_width.max(x + TYPE.font.width(&row.note));
        }
        let width = (rows_width + rails)
            .max(BOLD_TYPE.font.width(&content.heading))
            .max(footer_width(&content))
            .min(room);
        Self {
            content,
            sizes,
            edges,
            rows_width,
            width,
        }
    }

    /// Returns the part of these neighbouring rows at which the author points.
    fn marked_area(&self, rows: Range<usize>, target: &MarkTarget) -> Rect {
        let last_row = rows.end - 1;
        match target {
            MarkTarget::Replicas => self.whole_row(rows.start).through(self.whole_row(last_row)),
            MarkTarget::Slots(slots) => self
                .cell(rows.start, slots.start)
                .through(self.cell(last_row, slots.end - 1)),
        }
    }

    pub(super) fn whole_row(&self, row: usize) -> Rect {
        Rect {
            left: 0,
            top: row_top(self.sizes, row),
            width: self.rows_width,
            height: self.sizes.cell.height,
        }
    }

    pub(super) fn cell(&self, row: usize, slot: usize) -> Rect {
        let left = self.edges[slot];
        Rect {
            left,
            width: self.edges[slot + 1] - self.sizes.cell.gap - left,
            ..self.whole_row(row)
        }
    }
}

impl MarkedRows for MeasuredTile<'_> {
    fn ring(&self, mark: &ShownMark, ring: &Ring) -> Rect {
        self.marked_area(ring.rows.clone(), &mark.target)
            .grown(self.sizes.cell.gap / 2)
    }

    fn row_end(&self, row: usize) -> Point {
        let content = &self.content.rows[row];
        let last = content
            .cells
            .iter()
            .rposition(|cell| !matches!(cell, LogCell::Empty));
        let end = match last {
            Some(slot) if content.note.is_empty() && self.content.alarms.is_empty() => {
                self.cell(row, slot)
            }
            _ => self.whole_row(row),
        };
        point(end.right(), end.centre().y)
    }

    fn lane_y(&self, row: usize) -> i32 {
        let sizes = self.sizes;
        // The first lane passes below the indexes.
        let gap = if row == 0 {
            sizes.cell.gap
        } else {
            sizes.row_height - sizes.cell.height
        };
        row_top(sizes, row) - gap / 2
    }
}

fn cell_width(sizes: &Sizes, text_width: i32) -> i32 {
    (text_width + sizes.cell.padding).clamp(sizes.state.cell_width, sizes.state.cell_width_max)
}

/// Measures a slot's index, terms and commands.
fn widest_text(tile: &Tile, slot: usize) -> i32 {
    let mut widest = TYPE.font.width(&tile.indexes[slot]);
    for row in &tile.rows {
        if let LogCell::Entry(entry) = &row.cells[slot] {
            let term = BOLD_TYPE.font.width(&entry.term.to_string());
            widest = widest.max(term).max(TYPE.font.width(&entry.command));
        }
    }
    widest
}

/// Returns the width of a footer that the lines to the words of these marks take.
pub(super) fn beside_words(marks: &[ShownMark]) -> i32 {
    pointers::WORDS_DISTANCE + pointers::rails_width(marks) - RAIL_OVERHANG
}

fn footer_width(tile: &Tile) -> i32 {
    let mut widest = TYPE.font.widest(&tile.voters).min(FOOTER_WIDTH);
    for mark in &tile.marks {
        let words = paragraph::used_width(&mark.words, BOLD_TYPE.font, FOOTER_WIDTH);
        widest = widest.max(words + beside_words(&tile.marks));
    }
    widest
}
