//! Draws a *tile*, which is one step of the compact figure, once `tile_layout.rs` has measured it.
//!
//! ```text
//! 2. term 2           `add_headings`
//!    1   2
//! ★ [1] [1] term 1    `add_row`: a sign for the role, the log's cells, and a note
//! ╌╌╌╌╌╌╌╌╌           `add_faults`: here a *wall*, which shows a split network
//! ★ [1] (2)           `add_rings`: a *mark*, with which the author points at entries or replicas
//! 1 of 2              the footer: the words of the marks, and the voters
//! ```
//!
//! Each replica has a *row*, and each cell in it a *slot*. Both count from 0.

use super::tile_layout::{
    FOOTER_WIDTH, MeasuredTile, RAIL_OVERHANG, SIGN_WIDTH, beside_words, row_top,
};
use super::{BOLD_TYPE, TYPE};
use crate::story::painter::content::styled::StyledText;
use crate::story::painter::drawing::{
    BoxKind, Drawing, GroupKind, Ink, LineKind, Rect, Shape, SizedDrawing, point,
};
use crate::story::painter::layout::pointers::{self, MarkedRows};
use crate::story::painter::layout::{paragraph, row};

impl MeasuredTile<'_> {
    /// Returns the tile. Its footer may use this width, which is at least the tile's own. The words of its marks may
    /// use all `room` up to the next tile or the margin.
    pub(super) fn place(&self, width: i32, room: i32) -> SizedDrawing {
        let mut drawing = Drawing::default();
        self.add_headings(&mut drawing);
        for row in 0..self.content.rows.len() {
            self.add_row(&mut drawing, row);
        }
        self.add_faults(&mut drawing);
        self.add_rings(&mut drawing);

        let mut height = self.add_mark_words(&mut drawing, width, room);
        for sentence in &self.content.voters {
            let lines = paragraph::place(&StyledText::literal(sentence), TYPE, Ink::Muted, width);
            drawing.group_at(point(0, height), GroupKind::Plain, lines.drawing);
            height += lines.height;
        }
        SizedDrawing {
            drawing,
            width,
            height,
        }
    }

    /// Adds the words of the marks beside the rows if they fit there, and else below. Returns the tile's height so far.
    fn add_mark_words(&self, drawing: &mut Drawing, width: i32, room: i32) -> i32 {
        let marks = &self.content.marks;
        let top = row_top(self.sizes, 0);
        let bottom = row_top(self.sizes, self.content.rows.len());
        let rail = self.rows_width + RAIL_OVERHANG;
        let left = rail + pointers::rails_width(marks) + pointers::WORDS_DISTANCE;
        let column = Rect {
            left,
            top,
            width: room - left,
            height: bottom - top,
        };
        if column.width >= FOOTER_WIDTH
            && pointers::words_height(marks, BOLD_TYPE, column.width) <= column.height
        {
            pointers::add_beside(drawing, self, marks, BOLD_TYPE, column);
            return bottom;
        }
        let width = width - beside_words(marks);
        let height = pointers::words_height(marks, BOLD_TYPE, width);
        let footer = Rect {
            left: 0,
            top: bottom,
            width,
            height,
        };
        pointers::add_below(drawing, self, marks, BOLD_TYPE, footer, rail);
        footer.bottom()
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
            for ring in &mark.rings {
                drawing.add(Shape::Box(BoxKind::Ring, self.ring(mark, ring)));
            }
        }
    }
}
