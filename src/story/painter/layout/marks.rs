//! Places a step's *marks*: the rings by which an author points at entries or replicas, and their words.
//!
//! Words never lie on the rows, so they cover nothing. They go beside their rings if the grid has a column for them,
//! and each mark has its rows to itself. Otherwise they go below the rows, and name their rings where necessary:
//!
//! ```text
//!  A   1 ╭2╮  2 of 3              A   1 ╭2╮
//!  B   1 ╰2╯                      B   1 ╰2╯
//! (C)  1      cannot win         (C)  1
//!                                entry 2: 2 of 3
//!                                C: cannot win
//! ```

use std::ops::Range;

use super::grid::{Arrangement, Grid};
use super::{paragraph, state_places as places};
use crate::story::painter::content::marks::{MarkTarget, ShownMark};
use crate::story::painter::content::state::StateBlock;
use crate::story::painter::drawing::{BoxKind, Drawing, GroupKind, Ink, Rect, Shape, point};
use crate::story::painter::sizes::{Sizes, TypeSize};

/// The distance from a cell to the middle of its ring's line.
pub(super) const RING_DISTANCE: i32 = 3;
/// The greatest width of words beside their ring, in multiples of their font's size.
pub(super) const COLUMN_WIDTH_EM_MAX: i32 = 13;

/// Returns the rings and the words.
pub(super) fn place(grid: &Grid, block: &StateBlock) -> Drawing {
    let mut drawing = Drawing::default();
    for mark in &block.marks {
        for rows in mark.runs() {
            let mut rect = ring(grid, mark, rows);
            if has_hanging_entries(grid, block, mark) {
                // The ring passes below the entries that hang from the row above, and below its own.
                rect.top += grid.sizes.tiny_gap;
                rect.height += places::hanging_depth(grid) - grid.sizes.tiny_gap;
            }
            drawing.add(Shape::Box(BoxKind::Ring, rect));
        }
    }
    if fit_beside(grid, &block.marks) {
        add_words_beside(&mut drawing, grid, &block.marks);
    } else {
        add_words_below(&mut drawing, grid, &block.marks);
    }
    drawing
}

/// Returns the width that the words of a step's marks need beside the rows.
pub(super) fn column_width(sizes: &Sizes, marks: &[ShownMark]) -> i32 {
    let font = words_size(sizes).font;
    let mut widest = 0;
    for mark in marks {
        widest = widest.max(paragraph::used_width(
            &mark.words,
            font,
            COLUMN_WIDTH_EM_MAX * font.size,
        ));
    }
    widest
}

/// Returns the height that the words of a step's marks need below the rows.
pub(super) fn height_below(grid: &Grid, marks: &[ShownMark]) -> i32 {
    if fit_beside(grid, marks) {
        return 0;
    }
    let size = words_size(&grid.sizes);
    let room = places::footer(grid).width;
    marks
        .iter()
        .map(|mark| paragraph::height(&mark.named_words, size, room))
        .sum()
}

fn fit_beside(grid: &Grid, marks: &[ShownMark]) -> bool {
    grid.state.mark_words > 0 && fit_in_column(grid, marks, grid.state.mark_words)
}

/// True if, in a column of this width, all words fit beside their own rings, and beside no other.
pub(super) fn fit_in_column(grid: &Grid, marks: &[ShownMark], width: i32) -> bool {
    for mark in marks.iter().filter(|mark| !mark.words.is_empty()) {
        let rows = rows_of_tallest_ring(mark);
        let is_level = |other: &&ShownMark| other.rows.iter().any(|row| rows.contains(row));
        let room = places::row_top(grid, rows.end) - places::row_top(grid, rows.start);
        let height = paragraph::height(&mark.words, words_size(&grid.sizes), width);
        if height > room || marks.iter().filter(is_level).count() > 1 {
            return false;
        }
    }
    true
}

fn add_words_beside(drawing: &mut Drawing, grid: &Grid, marks: &[ShownMark]) {
    let size = words_size(&grid.sizes);
    for mark in marks {
        let words = paragraph::place(&mark.words, size, Ink::Accent, grid.state.mark_words);
        let middle = ring(grid, mark, rows_of_tallest_ring(mark)).centre().y;
        let origin = point(places::mark_words_left(grid), middle - words.height / 2);
        drawing.group_at(origin, GroupKind::Plain, words.drawing);
    }
}

/// Centres the words of each mark below its ring, as far as the edges allow.
fn add_words_below(drawing: &mut Drawing, grid: &Grid, marks: &[ShownMark]) {
    let size = words_size(&grid.sizes);
    let footer = places::footer(grid);
    let mut top = footer.top;
    for mark in marks {
        let width = paragraph::used_width(&mark.named_words, size.font, footer.width);
        let words = paragraph::place(&mark.named_words, size, Ink::Accent, width);
        let centred = ring(grid, mark, rows_of_tallest_ring(mark)).centre().x - width / 2;
        let left = centred.min(footer.right() - width).max(footer.left);
        drawing.group_at(point(left, top), GroupKind::Plain, words.drawing);
        top += words.height;
    }
}

/// Returns a mark's ring around some neighbouring rows.
fn ring(grid: &Grid, mark: &ShownMark, rows: Range<usize>) -> Rect {
    let first = ringed_part(grid, mark, rows.start);
    let last = ringed_part(grid, mark, rows.end - 1);
    first.through(last).grown(RING_DISTANCE)
}

/// Returns the marked cells of a row, or else its role with any name before it.
fn ringed_part(grid: &Grid, mark: &ShownMark, row: usize) -> Rect {
    if let MarkTarget::Slots(slots) = &mark.target {
        let last = places::cell_rect(grid, row, slots.end - 1);
        return places::cell_rect(grid, row, slots.start).through(last);
    }
    let role = places::role_rect(grid, row);
    let text_left = if grid.arrangement == Arrangement::Beside {
        places::text_left(grid)
    } else {
        grid.sizes.margin
    };
    let left = text_left - grid.sizes.tiny_gap;
    Rect { left, ..role }.through(role)
}

/// True if overwritten entries hang under the marked cells, where the ring must not cross them.
fn has_hanging_entries(grid: &Grid, block: &StateBlock, mark: &ShownMark) -> bool {
    let MarkTarget::Slots(slots) = &mark.target else {
        return false;
    };
    grid.hangs_old_entries()
        && block
            .overwritten
            .iter()
            .any(|old| slots.contains(&old.slot))
}

pub(super) fn rows_of_tallest_ring(mark: &ShownMark) -> Range<usize> {
    mark.runs()
        .into_iter()
        .max_by_key(Range::len)
        .expect("a mark has a row")
}

/// The words are bold, so that they belong to the thick ring in greyscale too.
pub(super) fn words_size(sizes: &Sizes) -> TypeSize {
    TypeSize {
        font: sizes.remark.font.bold(),
        ..sizes.remark
    }
}
