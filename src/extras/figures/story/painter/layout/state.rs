//! Places the *state block* of a step: the table that has a row for each replica.
//!
//! ```text
//!     y=2 waits                        the client's waiting requests
//!        index   1     2     store     the headings
//! A   leader   ┌ 1 ┐ ┌ 1 ┐  ┌─────┐    a row, which `row.rs` places
//!     term 1   └x=1┘ └y=2┘  └ x=1 ┘
//! voters: A B C                        the footer, which `footer.rs` places
//! ```
//!
//! The block may be `Beside` the *lifelines*, which are the replicas' lines through time. It then omits the names.
//! The `Grid` holds the measures that all steps share, and `places` computes coordinates from them.

use super::grid::{Arrangement, Grid};
use super::state_places::{self as places, FIRST_ROW};
use super::{footer, marks, names, row};
use crate::story::painter::content::state::{Period, StateBlock, StatePart, TimedPart};
use crate::story::painter::drawing::{
    BoxKind, Drawing, GroupKind, Ink, LineKind, Rect, Shape, SizedDrawing, point,
};

/// Returns a block that does not change, for paper.
pub(crate) fn still(grid: &Grid, block: &StateBlock) -> SizedDrawing {
    let mut drawing = headings_and_names(grid, block);
    drawing.append(old_headings(grid, block));
    for timed in &block.parts {
        drawing.append(place_part(grid, block, &timed.part));
    }
    drawing.append(marks::place(grid, block));
    with_size(grid, drawing, footer::height(grid, block))
}

/// Returns a block for a screen. All versions of a row lie on top of each other, in groups that the page shows in turn.
pub(crate) fn playing(grid: &Grid, block: &StateBlock) -> SizedDrawing {
    let mut drawing = headings_and_names(grid, block);
    for TimedPart { part, period } in &block.parts {
        let kind = match part {
            // The last version of a row gets a CSS class of its own.
            StatePart::Replica(_) if period.until.is_none() => GroupKind::Replica(*period),
            _ => GroupKind::Timed(*period),
        };
        drawing.group(kind, place_part(grid, block, part));
    }
    let mut at_end = old_headings(grid, block);
    at_end.append(marks::place(grid, block));
    if !at_end.shapes.is_empty() {
        drawing.group(GroupKind::Timed(Period::since(block.end)), at_end);
    }
    // All steps get the same height, so that the page does not jump.
    with_size(grid, drawing, grid.footer_height)
}

fn with_size(grid: &Grid, drawing: Drawing, footer_height: i32) -> SizedDrawing {
    // Beside the lifelines, a block without a footer is exactly as high as they are.
    let height = if grid.arrangement == Arrangement::Beside && footer_height == 0 {
        grid.strip_height()
    } else {
        places::footer(grid).top + footer_height + grid.sizes.tiny_gap
    };
    SizedDrawing {
        drawing,
        width: places::width(grid),
        height,
    }
}

fn headings_and_names(grid: &Grid, block: &StateBlock) -> Drawing {
    let mut drawing = Drawing::default();
    for (slot, index) in block.indexes.iter().enumerate() {
        add_heading(
            &mut drawing,
            grid,
            places::cell_rect(grid, FIRST_ROW, slot),
            index,
        );
    }
    add_left_heading(&mut drawing, grid);
    if grid.state.has_store() {
        let words = grid
            .sizes
            .label
            .font
            .fit(&grid.labels.store, grid.state.store);
        add_heading(
            &mut drawing,
            grid,
            places::store_rect(grid, FIRST_ROW),
            &words,
        );
    }
    if grid.arrangement != Arrangement::Beside {
        for row in 0..grid.row_count() {
            names::add_name(&mut drawing, grid, row, places::row_middle(grid, row));
        }
    }
    drawing
}

/// Returns the headings of the overwritten entries that have columns of their own.
fn old_headings(grid: &Grid, block: &StateBlock) -> Drawing {
    let mut drawing = Drawing::default();
    for (column, old) in (0..grid.state.old_column_count).zip(&block.overwritten) {
        let cell = places::old_cell_rect(grid, FIRST_ROW, column);
        add_heading(&mut drawing, grid, cell, &old.heading);
    }
    drawing
}

fn add_heading(drawing: &mut Drawing, grid: &Grid, first_cell: Rect, words: &str) {
    let at = point(first_cell.centre().x, places::headings_baseline(grid));
    drawing.centred_label(at, grid.sizes.label.font, Ink::Muted, words);
}

/// Adds “voters” or “index”. There is room for only one of them to the left of the indexes.
fn add_left_heading(drawing: &mut Drawing, grid: &Grid) {
    let sizes = &grid.sizes;
    let font = sizes.label.font;
    let y = places::headings_baseline(grid);
    if grid.state.has_voters_column() {
        let at = point(grid.state.role, y);
        drawing.label(at, font, Ink::Muted, &grid.labels.voters);
    } else if grid.slot_count() > 0 && !grid.has_role_signs() {
        let words = font.fit(&grid.labels.index, grid.state.role - sizes.gap);
        let x = places::log_left(grid) - sizes.tiny_gap - font.width(&words);
        drawing.label(point(x, y), font, Ink::Muted, &words);
    }
}

fn place_part(grid: &Grid, block: &StateBlock, part: &StatePart) -> Drawing {
    let mut drawing = Drawing::default();
    match part {
        StatePart::Replica(replica) => row::add(&mut drawing, grid, replica, &block.overwritten),
        StatePart::Surroundings {
            waiting,
            walls,
            voters,
        } => {
            if let Some(words) = waiting {
                add_waiting(&mut drawing, grid, words);
            }
            // Lifelines show a split network themselves.
            if !grid.has_lifelines() {
                add_walls(&mut drawing, grid, walls);
            }
            footer::add_voters(&mut drawing, grid, block, voters);
        }
        StatePart::Harm { rows, slot } => add_alarms(&mut drawing, grid, rows, *slot),
    }
    drawing
}

fn add_waiting(drawing: &mut Drawing, grid: &Grid, words: &str) {
    let sizes = &grid.sizes;
    let font = sizes.label.font.bold();
    let room = grid.state.total(sizes) - sizes.gap - sizes.tiny_gap;
    let y = places::headings_baseline(grid) - sizes.label.line_height;
    let at = point(places::text_left(grid), y);
    drawing.label(at, font, Ink::Muted, &font.fit(words, room));
}

/// Shows a split network by a line above each of these rows.
fn add_walls(drawing: &mut Drawing, grid: &Grid, rows: &[usize]) {
    let span = grid.sizes.margin..places::rows_right(grid);
    for &row in rows {
        let y = places::row_top(grid, row) - grid.sizes.gap / 2;
        drawing.horizontal(LineKind::Wall, span.clone(), y);
    }
}

/// Shows a broken safety property by a frame around the entries at fault, or else around the roles.
fn add_alarms(drawing: &mut Drawing, grid: &Grid, rows: &[usize], slot: Option<usize>) {
    for &row in rows {
        let rect = match slot {
            Some(slot) => places::cell_rect(grid, row, slot),
            None => places::role_rect(grid, row),
        };
        drawing.add(Shape::Box(BoxKind::Alarm, rect));
    }
}
