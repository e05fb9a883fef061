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

use super::tile::Tile;
use super::{BOLD_TYPE, TYPE};
use crate::story::painter::content::marks::MarkTarget;
use crate::story::painter::content::outline::Outline;
use crate::story::painter::content::row::LogCell;
use crate::story::painter::drawing::Rect;
use crate::story::painter::layout::paragraph;
use crate::story::painter::sizes::Sizes;
use crate::svg::{fitting, times};

/// The room for the sign of a role.
pub(super) const SIGN_WIDTH: i32 = 15;
/// A footer widens its tile up to this width, and then wraps.
const FOOTER_WIDTH: i32 = 92;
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

/// Returns the number of slots that each tile of a story may have, if `room` is the width for all tiles of a line.
pub(super) fn slot_count(sizes: &Sizes, outline: &Outline, room: i32) -> usize {
    let widest_text = TYPE
        .font
        .widest(&outline.commands)
        .max(TYPE.font.width(&outline.last_index.to_string()))
        .max(BOLD_TYPE.font.width(&outline.highest_term.to_string()));
    let slot_width = cell_width(sizes, widest_text) + sizes.cell.gap;
    let for_cells = room - SIGN_WIDTH - TYPE.font.width(&outline.highest_term_label);
    let fitting_slots = fitting(for_cells, slot_width).max(1);
    if outline.index_count <= fitting_slots {
        outline.index_count
    } else {
        fitting_slots.min(SHORTENED_SLOTS_MAX)
    }
}

/// Returns the top of a row's cells, which are below the heading and the indexes.
pub(super) fn row_top(sizes: &Sizes, row: usize) -> i32 {
    2 * TYPE.line_height + sizes.small_gap + times(row, sizes.cell.height + sizes.cell.gap)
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
        let mut rows_width = x - sizes.cell.gap;
        for row in content.rows.iter_mut().filter(|row| !row.note.is_empty()) {
            row.note = TYPE.font.fit(&row.note, room - x);
            rows_width = rows_width.max(x + TYPE.font.width(&row.note));
        }
        let width = rows_width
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
    pub(super) fn marked_area(&self, rows: Range<usize>, target: &MarkTarget) -> Rect {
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

fn footer_width(tile: &Tile) -> i32 {
    let mut widest = TYPE.font.widest(&tile.voters).min(FOOTER_WIDTH);
    for mark in &tile.marks {
        widest = widest.max(paragraph::used_width(
            &mark.named_words,
            BOLD_TYPE.font,
            FOOTER_WIDTH,
        ));
    }
    widest
}
