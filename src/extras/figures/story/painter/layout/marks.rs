//! Places a step's *marks*: the rings by which an author points at entries or replicas, and their words.
//!
//! Words never lie on the rows, so they cover nothing. They go beside the rows if the grid has a column for them, and
//! otherwise below. `pointers.rs` connects them with their rings.

use super::grid::{Arrangement, Grid};
use super::pointers::{self, MarkedRows, WORDS_DISTANCE};
use super::{paragraph, state_places as places};
use crate::story::painter::content::marks::{MarkTarget, Ring, ShownMark};
use crate::story::painter::content::row::{LogCell, StateRow};
use crate::story::painter::content::state::{StateBlock, StatePart};
use crate::story::painter::drawing::{BoxKind, Drawing, Point, Rect, Shape, point};
use crate::story::painter::sizes::{Sizes, TypeSize};

/// The distance from a cell to the middle of its ring's line.
pub(super) const RING_DISTANCE: i32 = 3;
/// The greatest width of words beside the rows, in multiples of their font's size.
pub(super) const COLUMN_WIDTH_EM_MAX: i32 = 13;
/// In a narrower column, words may take only two lines.
pub(super) const COLUMN_WIDTH_EM_MIN: i32 = 8;

/// Returns the rings, the words and the lines between them.
pub(super) fn place(grid: &Grid, block: &StateBlock) -> Drawing {
    let mut drawing = Drawing::default();
    let rows = Rows { grid, block };
    for mark in &block.marks {
        for ring in &mark.rings {
            drawing.add(Shape::Box(BoxKind::Ring, rows.ring(mark, ring)));
        }
    }
    let size = words_size(&grid.sizes);
    let room = room_for_words(grid);
    let marks = worded_for_place(grid, &block.marks);
    if grid.state.mark_words > 0 {
        pointers::add_beside(&mut drawing, &rows, &marks, size, room);
    } else {
        let rail = places::first_rail(grid);
        pointers::add_below(&mut drawing, &rows, &marks, size, room, rail);
    }
    drawing
}

/// Returns the width of a column for the words of all marks, or 0 if it needs more than the `spare` width. The words
/// wrap at `least_em`, or as much later as keeps them beside their own rings.
pub(super) fn column_width(grid: &Grid, spare: i32, least_em: i32) -> i32 {
    let size = words_size(&grid.sizes);
    let font = size.font;
    let room = spare - WORDS_DISTANCE - grid.sizes.tiny_gap;
    let widest = COLUMN_WIDTH_EM_MAX * font.size;
    for em in least_em..=COLUMN_WIDTH_EM_MAX {
        let mut width = 0;
        let mut is_too_high = false;
        for mark in grid.footnotes.marks.iter().flatten() {
            let unbroken = paragraph::widest_word(&mark.words, font).min(widest);
            let line = room.min(em * font.size).max(unbroken);
            let rows = &mark.rings[0].rows;
            let height_max = if room < COLUMN_WIDTH_EM_MIN * font.size {
                2 * size.line_height
            } else {
                places::row_top(grid, rows.end) - places::row_top(grid, rows.start)
            };
            width = width.max(paragraph::used_width(&mark.words, font, line));
            is_too_high |= line < widest && paragraph::height(&mark.words, size, line) > height_max;
        }
        if width <= room && !is_too_high {
            return width;
        }
    }
    0
}

/// Returns the height that the words of a step's marks need below the rows.
pub(super) fn height_below(grid: &Grid, marks: &[ShownMark]) -> i32 {
    let room = room_for_words(grid);
    let marks = worded_for_place(grid, marks);
    (pointers::words_height(&marks, words_size(&grid.sizes), room.width) - room.height).max(0)
}

/// Returns the marks with the words that suit their place, beside the rows or below.
fn worded_for_place(grid: &Grid, marks: &[ShownMark]) -> Vec<ShownMark> {
    let mut marks = marks.to_vec();
    if grid.state.mark_words == 0 {
        for mark in &mut marks {
            mark.words = mark.words_below.clone();
        }
    }
    marks
}

/// Returns the room for the words. Its height counts only the part beside the rows.
fn room_for_words(grid: &Grid) -> Rect {
    let footer = places::footer(grid);
    let rails = grid.state.mark_rails + WORDS_DISTANCE;
    if grid.state.mark_words == 0 {
        let width = footer.width + grid.sizes.tiny_gap - rails;
        return Rect {
            width,
            height: 0,
            ..footer
        };
    }
    let top = places::row_top(grid, places::FIRST_ROW) - places::row_gap(grid) / 2;
    Rect {
        left: places::first_rail(grid) + rails,
        top,
        width: grid.state.mark_words,
        height: footer.top - places::row_gap(grid) / 2 - top,
    }
}

/// The rows at the end of a step.
struct Rows<'a> {
    grid: &'a Grid,
    block: &'a StateBlock,
}

impl MarkedRows for Rows<'_> {
    fn ring(&self, mark: &ShownMark, ring: &Ring) -> Rect {
        let grid = self.grid;
        let first = ringed_part(grid, mark, ring.rows.start);
        let last = ringed_part(grid, mark, ring.rows.end - 1);
        let mut rect = first.through(last).grown(RING_DISTANCE);
        if has_hanging_entries(grid, self.block, mark) {
            // The ring passes below the entries that hang from the row above, and below its own.
            rect.top += grid.sizes.tiny_gap;
            rect.height += places::hanging_depth(grid) - grid.sizes.tiny_gap;
        }
        rect
    }

    fn row_end(&self, row: usize) -> Point {
        let mut x = 0;
        for timed in &self.block.parts {
            x = x.max(match &timed.part {
                StatePart::Replica(replica) if replica.row == row => right_edge(self.grid, replica),
                // The frame around a lost entry counts as a cell.
                StatePart::Harm {
                    slot: Some(slot), ..
                } => places::cell_rect(self.grid, row, *slot).right(),
                _ => 0,
            });
        }
        point(x, places::row_middle(self.grid, row))
    }

    fn lane_y(&self, row: usize) -> i32 {
        let grid = self.grid;
        let top = places::row_top(grid, row);
        if row == places::FIRST_ROW {
            // The lane passes below the headings.
            top - RING_DISTANCE
        } else if grid.hangs_old_entries() && !self.block.overwritten.is_empty() {
            top - grid.sizes.tiny_gap
        } else {
            top - places::row_gap(grid) / 2
        }
    }
}

/// Returns the right edge of everything that follows a replica's role, or 0 if nothing does.
fn right_edge(grid: &Grid, replica: &StateRow) -> i32 {
    let has_replaced =
        |cell: &LogCell| matches!(cell, LogCell::Entry(entry) if entry.replaced.is_some());
    let has_old_cell = grid.state.old_column_count > 0 && replica.cells.iter().any(has_replaced);
    if has_old_cell || (grid.state.has_store() && replica.store.is_some()) {
        return places::first_rail(grid);
    }
    match (replica.cells.iter()).rposition(|cell| !matches!(cell, LogCell::Empty)) {
        Some(slot) => places::cell_rect(grid, replica.row, slot).right(),
        None if grid.state.has_voters_column() => places::log_left(grid),
        None => 0,
    }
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

/// The words are bold, so that they belong to the thick ring in greyscale too.
fn words_size(sizes: &Sizes) -> TypeSize {
    TypeSize {
        font: sizes.remark.font.bold(),
        ..sizes.remark
    }
}
