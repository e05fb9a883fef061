//! Computes the coordinates within the block of roles, logs and stores, in pixels from its top left corner.
//!
//! ```text
//!     role_left         log_left                    first_rail
//!     │         voters  │ 1     2    old 2  store   │          headings_baseline
//! A    leader   A B C   ┌ 1 ┐ ┌ 3 ┐  ┌ 2 ┐  ┌─────┐  3 of 5    row_top
//!      term 3           └x=1┘ └y=2┘  └y=1┘  └ x=1 ┘
//! voters: A B C                                                footer
//! ```
//!
//! Each replica has a *row*, and each cell of its log a *slot*. Both count from 0. `grid.state` has the width of each part.
//! A block that is `Beside` the lifelines has no names, and each of its rows is level with a lifeline.
//!
//! A part that a picture lacks has the width 0. Voters and marks' words that have no column become *footnotes*: sentences
//! in the footer. An overwritten entry that has no column, such as “old 2”, hangs under the cell that replaced it.

use raftarium_runs::svg::times;

use super::grid::{Arrangement, Grid};
use super::pointers;
use crate::story::painter::drawing::Rect;

/// The headings are aligned with this row.
pub(super) const FIRST_ROW: usize = 0;
/// The least width of a block with sentences below it, in percent of the narrowest picture of a step.
const FOOTER_WIDTH_PERCENT: i32 = 175;

/// Returns the width of the block, with any names.
pub(super) fn width(grid: &Grid) -> i32 {
    let rows = role_left(grid) + grid.state.total(&grid.sizes);
    if grid.arrangement == Arrangement::Beside || !grid.has_footnotes() {
        return rows;
    }
    // Sentences below narrow rows would take many lines.
    let for_sentences = grid.sizes.panel_width_min * FOOTER_WIDTH_PERCENT / 100;
    rows.max(for_sentences.min(grid.width))
}

/// Returns the room below the rows, for the configurations and the words of marks.
pub(super) fn footer(grid: &Grid) -> Rect {
    let margin = grid.sizes.margin;
    Rect {
        left: margin - grid.footer_overhang,
        top: row_top(grid, grid.row_count()),
        width: width(grid) - 2 * margin + grid.footer_overhang,
        height: grid.footer_height,
    }
}

/// Returns the left edge of the room for roles, which follows any names.
pub(super) fn role_left(grid: &Grid) -> i32 {
    if grid.arrangement == Arrangement::Beside {
        0
    } else {
        grid.names_width
    }
}

/// Returns the position at which the words of a role and a term begin.
pub(super) fn text_left(grid: &Grid) -> i32 {
    role_left(grid) + grid.sizes.gap
}

pub(super) fn log_left(grid: &Grid) -> i32 {
    role_left(grid) + grid.state.role + grid.state.voters_column
}

pub(super) fn headings_baseline(grid: &Grid) -> i32 {
    row_top(grid, FIRST_ROW) - grid.sizes.gap
}

/// Returns the top of a row's cells.
pub(super) fn row_top(grid: &Grid, row: usize) -> i32 {
    let sizes = &grid.sizes;
    if grid.arrangement == Arrangement::Beside {
        return grid.lifeline_y(row) - sizes.cell.height / 2;
    }
    sizes.gap + headings_height(grid) + times(row, row_distance(grid))
}

/// The indexes take one line above the rows, and the client's waiting requests another.
fn headings_height(grid: &Grid) -> i32 {
    let line_height = grid.sizes.label.line_height;
    if grid.has_client {
        2 * line_height
    } else if grid.slot_count() > 0 {
        line_height
    } else {
        0
    }
}

/// Returns the distance between rows that need not be level with lifelines.
fn row_distance(grid: &Grid) -> i32 {
    let sizes = &grid.sizes;
    if grid.hangs_old_entries() {
        // Overwritten entries are named under the cells, and need a taller row.
        sizes.row_height
    } else if grid.footnotes.marks.is_empty() {
        sizes.cell.height + sizes.gap
    } else {
        sizes.cell.height + pointers::ROW_GAP
    }
}

/// Returns the distance between the cells of two rows.
pub(super) fn row_gap(grid: &Grid) -> i32 {
    row_top(grid, FIRST_ROW + 1) - row_top(grid, FIRST_ROW) - grid.sizes.cell.height
}

/// Returns the distance from a cell to the baseline of an overwritten entry that hangs under it.
pub(super) fn hanging_depth(grid: &Grid) -> i32 {
    grid.sizes.label.line_height - grid.sizes.small_gap
}

pub(super) fn row_middle(grid: &Grid, row: usize) -> i32 {
    row_top(grid, row) + grid.sizes.cell.height / 2
}

/// Returns the upper and the lower baseline of two lines that are centred in a row, such as the role and the term.
pub(super) fn two_baselines(grid: &Grid, row: usize) -> [i32; 2] {
    [0, 1].map(|line| grid.sizes.label.baseline(row_middle(grid, row), line, 2))
}

/// Returns the box around a row's role and term.
pub(super) fn role_rect(grid: &Grid, row: usize) -> Rect {
    Rect {
        left: role_left(grid) + grid.sizes.gap / 2,
        top: row_top(grid, row),
        width: grid.state.role - grid.sizes.large_gap,
        height: grid.sizes.cell.height,
    }
}

pub(super) fn cell_rect(grid: &Grid, row: usize, slot: usize) -> Rect {
    Rect {
        left: log_left(grid) + times(slot, grid.state.cell + grid.sizes.cell.gap),
        top: row_top(grid, row),
        width: grid.state.cell,
        height: grid.sizes.cell.height,
    }
}

/// Returns the cell of an overwritten entry, in one of the columns between the log and the store.
pub(super) fn old_cell_rect(grid: &Grid, row: usize, column: usize) -> Rect {
    let after_log = cell_rect(grid, row, grid.slot_count());
    let indent = (grid.state.old_column - grid.state.cell) / 2;
    Rect {
        left: after_log.left + times(column, grid.state.old_column) + indent,
        ..after_log
    }
}

/// Returns the right edge of the logs and stores.
pub(super) fn rows_right(grid: &Grid) -> i32 {
    let sizes = &grid.sizes;
    role_left(grid) + grid.state.total(sizes) - sizes.margin - grid.state.for_marks(sizes)
}

/// Returns the first place after the rows at which the line from a ring to its words can run up or down.
pub(super) fn first_rail(grid: &Grid) -> i32 {
    rows_right(grid) + grid.sizes.tiny_gap
}

pub(super) fn store_rect(grid: &Grid, row: usize) -> Rect {
    let after_log = cell_rect(grid, row, grid.slot_count());
    Rect {
        left: after_log.left
            + times(grid.state.old_column_count, grid.state.old_column)
            + grid.sizes.gap,
        width: grid.state.store,
        ..after_log
    }
}
