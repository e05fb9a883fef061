//! Places the words of the author's marks as near to their rings as the logs allow.
//!
//! A column after the logs is reserved for the words. They move left from there where the logs are short:
//!
//! ```text
//! S1   1 ╭2╮ 4
//! S2   1 │2│ 3 of 5, but from
//! S3   1 ╰2╯ an older term
//! ```

use std::ops::Range;

use crate::story::painter::content::marks::ShownMark;
use crate::story::painter::content::row::LogCell;
use crate::story::painter::content::state::{StateBlock, StatePart};
use crate::story::painter::drawing::{Drawing, GroupKind, Ink, Rect, point};
use crate::story::painter::layout::grid::Grid;
use crate::story::painter::layout::{marks, paragraph, state_places as places};
use crate::svg::times;

/// Adds a mark's words to the drawing of the logs that `block` describes.
pub(super) fn add(drawing: &mut Drawing, grid: &Grid, block: &StateBlock, mark: &ShownMark) {
    let size = marks::words_size(&grid.sizes);
    let Range { start, end } = marks::rows_of_tallest_ring(mark);
    let mut room = room_beside(grid, block, start..end);
    // The ring's first or last row may have a longer log than the others.
    for rows in [start + 1..end, start..end - 1] {
        let nearer = room_beside(grid, block, rows);
        if nearer.left < room.left
            && paragraph::height(&mark.words, size, nearer.width) <= nearer.height
        {
            room = nearer;
        }
    }
    let words = paragraph::place(&mark.words, size, Ink::Accent, room.width);
    let origin = point(room.left, room.centre().y - words.height / 2);
    drawing.group_at(origin, GroupKind::Plain, words.drawing);
}

/// Returns the free room to the right of some rows.
fn room_beside(grid: &Grid, block: &StateBlock, rows: Range<usize>) -> Rect {
    let mut left = places::mark_words_left(grid);
    let right = left + grid.state.mark_words;
    let rows_end_with_logs = !grid.state.has_store() && block.overwritten.is_empty();
    if rows_end_with_logs {
        left = places::cell_rect(grid, rows.start, used_slots(block, &rows)).left
            + grid.sizes.small_gap;
    }
    Rect {
        left,
        top: grid.lifeline_y(rows.start) - grid.sizes.row_height / 2,
        width: right - left,
        height: times(rows.len(), grid.sizes.row_height),
    }
}

/// Counts the cells of the longest log in some rows. The frame around a lost entry counts as a cell.
fn used_slots(block: &StateBlock, rows: &Range<usize>) -> usize {
    let mut count = 0;
    for timed in &block.parts {
        let last = match &timed.part {
            StatePart::Replica(replica) if rows.contains(&replica.row) => replica
                .cells
                .iter()
                .rposition(|cell| !matches!(cell, LogCell::Empty)),
            StatePart::Harm { slot, .. } => *slot,
            _ => None,
        };
        count = count.max(last.map_or(0, |slot| slot + 1));
    }
    count
}
