//! Measures and places a *tile*, which is one step of the compact figure. Coordinates count from its top left corner.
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

use std::ops::Range;

use super::tile::Tile;
use super::{BOLD_TYPE, TYPE};
use crate::story::painter::content::marks::MarkTarget;
use crate::story::painter::content::outline::Outline;
use crate::story::painter::content::row::LogCell;
use crate::story::painter::content::styled::StyledText;
use crate::story::painter::drawing::{
    BoxKind, Drawing, GroupKind, Ink, LineKind, Rect, Shape, SizedDrawing, point,
};
use crate::story::painter::layout::{paragraph, row};
use crate::story::painter::sizes::Sizes;
use crate::svg::{fitting, times};

/// The room for the sign of a role.
const SIGN_WIDTH: i32 = 15;
/// A footer widens its tile up to this width, and then wraps.
const FOOTER_WIDTH: i32 = 92;
/// Logs that must be shortened anyway get at most this many slots, so that two tiles can share a line.
const SHORTENED_SLOTS_MAX: usize = 9;

pub(super) struct MeasuredTile<'a> {
    pub content: Tile,
    sizes: &'a Sizes,
    /// The left edge of each slot, and then that of the notes.
    edges: Vec<i32>,
    rows_width: i32,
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
        let mut tile = Self::unchanged(sizes, content, room);
        // Complete logs are clearer, as long as three tiles fit side by side.
        if tile.width > room / 3 {
            tile.content.fold_settled_entries();
            tile = Self::unchanged(sizes, tile.content, room);
        }
        tile
    }

    fn unchanged(sizes: &'a Sizes, mut content: Tile, room: i32) -> Self {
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

    /// Returns the tile. Its footer may use this width, which is at least the tile's own.
    pub(super) fn place(&self, width: i32) -> SizedDrawing {
        let mut drawing = Drawing::default();
        self.add_headings(&mut drawing);
        for row in 0..self.content.rows.len() {
            self.add_row(&mut drawing, row);
        }
        self.add_faults(&mut drawing);
        self.add_rings(&mut drawing);

        let mut height = row_top(self.sizes, self.content.rows.len());
        let mut add_to_footer = |lines: SizedDrawing| {
            drawing.group_at(point(0, height), GroupKind::Plain, lines.drawing);
            height += lines.height;
        };
        for mark in &self.content.marks {
            add_to_footer(paragraph::place(
                &mark.named_words,
                BOLD_TYPE,
                Ink::Accent,
                width,
            ));
        }
        for sentence in &self.content.voters {
            add_to_footer(paragraph::place(
                &StyledText::literal(sentence),
                TYPE,
                Ink::Muted,
                width,
            ));
        }
        SizedDrawing {
            drawing,
            width,
            height,
        }
    }

    fn add_headings(&self, drawing: &mut Drawing) {
        let y = TYPE.font.size;
        drawing.label(
            point(0, y),
            BOLD_TYPE.font,
            Ink::Normal,
            &self.content.heading,
        );
        for (slot, index) in self.content.indexes.iter().enumerate() {
            let at = point(self.cell(0, slot).centre().x, y + TYPE.line_height - 1);
            drawing.centred_label(at, TYPE.font, Ink::Muted, index);
        }
    }

    fn add_row(&self, drawing: &mut Drawing, row: usize) {
        let content = &self.content.rows[row];
        let middle = self.whole_row(row).centre().y;
        if let Some(sign) = content.sign {
            drawing.sign(sign, point((SIGN_WIDTH - self.sizes.small_gap) / 2, middle));
        }
        let slot_count = self.content.indexes.len();
        for (slot, cell) in content.cells[..slot_count].iter().enumerate() {
            row::add_cell(drawing, self.sizes, self.cell(row, slot), cell);
        }
        if !content.note.is_empty() {
            let at = point(self.edges[slot_count], TYPE.font.baseline(middle));
            drawing.label(at, TYPE.font, Ink::Muted, &content.note);
        }
    }

    /// Adds the lines of a split network, and the frames of broken safety properties.
    fn add_faults(&self, drawing: &mut Drawing) {
        for &row in &self.content.walls {
            let y = row_top(self.sizes, row) - self.sizes.cell.gap / 2;
            drawing.horizontal(LineKind::Wall, 0..self.rows_width, y);
        }
        for alarm in &self.content.alarms {
            let rect = match alarm.slot {
                Some(slot) => self.cell(alarm.row, slot),
                None => self.whole_row(alarm.row),
            };
            drawing.add(Shape::Box(BoxKind::Alarm, rect));
        }
    }

    fn add_rings(&self, drawing: &mut Drawing) {
        for mark in &self.content.marks {
            for rows in mark.runs() {
                let ring = self.area(rows, &mark.target).grown(self.sizes.cell.gap / 2);
                drawing.add(Shape::Box(BoxKind::Ring, ring));
            }
        }
    }

    fn area(&self, rows: Range<usize>, target: &MarkTarget) -> Rect {
        let last_row = rows.end - 1;
        match target {
            MarkTarget::Replicas => self.whole_row(rows.start).through(self.whole_row(last_row)),
            MarkTarget::Slots(slots) => self
                .cell(rows.start, slots.start)
                .through(self.cell(last_row, slots.end - 1)),
        }
    }

    fn whole_row(&self, row: usize) -> Rect {
        Rect {
            left: 0,
            top: row_top(self.sizes, row),
            width: self.rows_width,
            height: self.sizes.cell.height,
        }
    }

    fn cell(&self, row: usize, slot: usize) -> Rect {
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
