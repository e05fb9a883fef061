//! Places the block of roles, logs and stores.
//!
//! Beside the lifelines, each row is level with its lifeline. In the other arrangements, the block has the names too,
//! its rows are as close as their contents allow, and a configuration goes under its row:
//!
//! ```text
//!     y=2 waits
//!        index   1     2     store
//! A   leader   ┌ 1 ┐ ┌ 1 ┐  ┌─────┐
//!     term 1   └x=1┘ └y=2┘  └ x=1 ┘
//!     voters: A B C
//! ```
//!
//! A *slot* is the position of a cell in a drawn log, from 0. `grid.state` holds the width of each part.
//! A *wall* is the line between the sides of a split network.
//! A *lifeline* is a replica's line through time. A `StateBlock` has a part for each version of a row during a step. The
//! versions lie on top of each other, and each part's `period` says when it is visible.

use super::grid::{Arrangement, Grid};
use super::names;
use super::state_places::{
    FIRST_ROW, cell_rect, has_voter_lines, headings_baseline, log_left, role_left, role_rect,
    row_middle, row_top, store_rect, text_left, two_baselines,
};
use super::state_widths::role_font;
use crate::story::painter::content::replica::{StoreLabel, VotersLabel};
use crate::story::painter::content::signs::Sign;
use crate::story::painter::content::state::{
    LogCell, ShownEntry, StateBlock, StatePart, StateRow, TimedPart,
};
use crate::story::painter::drawing::{
    BoxKind, Drawing, GroupKind, Ink, LineKind, Rect, Shape, SizedDrawing, point,
};
use crate::story::painter::sizes::Sizes;

/// The distance from a new entry's corner to the centre of its dot, along each edge.
const DOT_INSET: i32 = 3;

/// Returns a block at rest, for paper.
pub(super) fn still(grid: &Grid, block: &StateBlock) -> SizedDrawing {
    let mut drawing = headings(grid, &block.indexes);
    for timed in &block.parts {
        drawing.append(place_part(grid, &timed.part));
    }
    with_size(grid, drawing)
}

/// Returns a block for a screen, where each part is a group that the page can show and hide.
pub(crate) fn playing(grid: &Grid, block: &StateBlock) -> SizedDrawing {
    let mut drawing = headings(grid, &block.indexes);
    for TimedPart { part, period } in &block.parts {
        let kind = match part {
            // The last version of a row gets a CSS class of its own.
            StatePart::Replica(_) if period.until.is_none() => GroupKind::Replica(*period),
            _ => GroupKind::Timed(*period),
        };
        drawing.group(kind, place_part(grid, part));
    }
    with_size(grid, drawing)
}

/// Returns the width of the block, with any names.
pub(super) fn width(grid: &Grid) -> i32 {
    let rows = role_left(grid) + grid.state.total(&grid.sizes);
    if has_voter_lines(grid) {
        let voters = role_left(grid) + grid.state.voters_line;
        rows.max(voters.min(grid.width))
    } else {
        rows
    }
}

fn with_size(grid: &Grid, drawing: Drawing) -> SizedDrawing {
    let height = if grid.arrangement == Arrangement::Beside {
        grid.strip_height()
    } else {
        row_top(grid, grid.row_count()) + grid.sizes.tiny_gap
    };
    SizedDrawing {
        drawing,
        width: width(grid),
        height,
    }
}

/// Returns the texts that stay the same during a step: the headings, and any names.
fn headings(grid: &Grid, indexes: &[String]) -> Drawing {
    let sizes = &grid.sizes;
    let font = sizes.label.font;
    let y = headings_baseline(grid);
    let mut drawing = Drawing::default();
    for (slot, index) in indexes.iter().enumerate() {
        let x = cell_rect(grid, FIRST_ROW, slot).centre().x;
        drawing.centred_label(point(x, y), font, Ink::Muted, index);
    }
    // There is room for only one heading to the left of the indexes.
    if grid.state.has_voters_column() {
        let at = point(grid.state.role, y);
        drawing.label(at, font, Ink::Muted, &grid.labels.voters);
    } else if !indexes.is_empty() {
        let words = font.fit(&grid.labels.index, grid.state.role - sizes.gap);
        let x = log_left(grid) - sizes.tiny_gap - font.width(&words);
        drawing.label(point(x, y), font, Ink::Muted, &words);
    }
    if grid.state.has_store() {
        let words = font.fit(&grid.labels.store, grid.state.store);
        let x = store_rect(grid, FIRST_ROW).centre().x;
        drawing.centred_label(point(x, y), font, Ink::Muted, &words);
    }
    if grid.arrangement != Arrangement::Beside {
        for row in 0..grid.row_count() {
            names::add_name(&mut drawing, grid, row, row_middle(grid, row));
        }
    }
    drawing
}

fn place_part(grid: &Grid, part: &StatePart) -> Drawing {
    let mut drawing = Drawing::default();
    match part {
        StatePart::Surroundings { waiting, walls } => {
            if let Some(words) = waiting {
                add_waiting(&mut drawing, grid, words);
            }
            // Lifelines have walls of their own.
            if !grid.has_lifelines() {
                add_walls(&mut drawing, grid, walls);
            }
        }
        StatePart::Replica(replica) => add_replica(&mut drawing, grid, replica),
        StatePart::Harm { rows, slot } => add_alarms(&mut drawing, grid, rows, *slot),
    }
    drawing
}

fn add_replica(drawing: &mut Drawing, grid: &Grid, replica: &StateRow) {
    add_role(drawing, grid, replica);
    if let Some(voters) = &replica.voters {
        add_voters(drawing, grid, replica.row, voters);
    }
    add_log(drawing, grid, replica);
    if let Some(store) = &replica.store {
        add_store(drawing, grid, replica.row, store);
    }
}

/// Marks a broken safety property by a frame around the entries at fault, or else around the roles.
fn add_alarms(drawing: &mut Drawing, grid: &Grid, rows: &[usize], slot: Option<usize>) {
    for &row in rows {
        let rect = match slot {
            Some(slot) => cell_rect(grid, row, slot),
            None => role_rect(grid, row),
        };
        drawing.add(Shape::Box(BoxKind::Alarm, rect));
    }
}

fn add_waiting(drawing: &mut Drawing, grid: &Grid, words: &str) {
    let sizes = &grid.sizes;
    let font = sizes.label.font.bold();
    let room = grid.state.total(sizes) - sizes.gap - sizes.tiny_gap;
    let y = headings_baseline(grid) - sizes.label.line_height;
    let at = point(text_left(grid), y);
    drawing.label(at, font, Ink::Muted, &font.fit(words, room));
}

fn add_walls(drawing: &mut Drawing, grid: &Grid, rows: &[usize]) {
    let margin = grid.sizes.margin;
    for &row in rows {
        let y = row_top(grid, row) - grid.sizes.gap / 2;
        drawing.horizontal(LineKind::Wall, margin..width(grid) - margin, y);
    }
}

/// Adds the role, and the term below it.
fn add_role(drawing: &mut Drawing, grid: &Grid, replica: &StateRow) {
    let sizes = &grid.sizes;
    let x = text_left(grid);
    let [upper, lower] = two_baselines(grid, replica.row);
    let role = &replica.role;
    let has_crashed = role.kind.is_none();
    let ink = if has_crashed {
        Ink::Danger
    } else {
        Ink::Normal
    };
    drawing.label(point(x, upper), role_font(sizes, role), ink, &role.words);
    drawing.label(point(x, lower), sizes.label.font, Ink::Muted, &replica.term);
}

fn add_voters(drawing: &mut Drawing, grid: &Grid, row: usize, voters: &VotersLabel) {
    let sizes = &grid.sizes;
    let font = sizes.label.font;
    if has_voter_lines(grid) {
        let above_next_row = row_top(grid, row + 1) - 2 * sizes.gap;
        let at = point(text_left(grid), above_next_row);
        let words = font.fit(&voters.sentence, grid.width - sizes.margin - at.x);
        drawing.label(at, font, Ink::Muted, &words);
    } else {
        for (words, y) in voters.lines.iter().zip(two_baselines(grid, row)) {
            drawing.label(point(grid.state.role, y), font, Ink::Normal, words);
        }
    }
}

fn add_log(drawing: &mut Drawing, grid: &Grid, replica: &StateRow) {
    let font = grid.sizes.label.font;
    for (slot, cell) in replica.cells.iter().enumerate() {
        let rect = cell_rect(grid, replica.row, slot);
        match cell {
            LogCell::Empty => {}
            LogCell::Omitted => {
                // Dots lie on the baseline, so they are raised towards the middle.
                let at = point(rect.centre().x, font.baseline(rect.centre().y) - 1);
                drawing.centred_label(at, font, Ink::Muted, "…");
            }
            LogCell::Entry(entry) => add_entry(drawing, &grid.sizes, rect, entry),
        }
    }
}

fn add_entry(drawing: &mut Drawing, sizes: &Sizes, rect: Rect, entry: &ShownEntry) {
    drawing.add(Shape::Entry {
        rect,
        term: entry.term,
        command: entry.command.clone(),
        style: entry.style,
    });
    if entry.is_new {
        let corner = point(rect.right() - DOT_INSET, rect.top + DOT_INSET);
        drawing.sign(Sign::Dot, corner);
    }
    if let Some(replaced) = &entry.replaced {
        add_replaced(drawing, sizes, rect, replaced);
    }
}

/// Adds a replaced entry, which hangs under the cell of its successor, and is struck out.
fn add_replaced(drawing: &mut Drawing, sizes: &Sizes, rect: Rect, replaced: &str) {
    let font = sizes.label.font;
    let y = rect.top + rect.height + sizes.label.line_height - sizes.small_gap;
    let words = font.fit(replaced, rect.width);
    drawing.centred_label(point(rect.centre().x, y), font, Ink::Danger, &words);
    let rise = sizes.label.line_height / 2;
    drawing.add(Shape::Hairline {
        from: point(rect.left + sizes.tiny_gap, y),
        to: point(rect.right() - sizes.tiny_gap, y - rise),
        ink: Ink::Danger,
    });
}

fn add_store(drawing: &mut Drawing, grid: &Grid, row: usize, store: &StoreLabel) {
    let label = grid.sizes.label;
    let rect = store_rect(grid, row);
    let room = rect.width - grid.sizes.state.store_padding;
    drawing.add(Shape::Box(BoxKind::Store, rect));
    let centre = rect.centre();
    let lines = fitting_store_lines(&grid.sizes, store, room);
    for (line, words) in lines.iter().enumerate() {
        let at = point(centre.x, label.baseline(centre.y, line, lines.len()));
        drawing.centred_label(at, label.font, Ink::Normal, &label.font.fit(words, room));
    }
}

/// Leaves out pairs such as `x=1` until the rest fits. The omitted pairs are counted, as in `+2`.
fn fitting_store_lines(sizes: &Sizes, store: &StoreLabel, room: i32) -> Vec<String> {
    // A second and last pair stays, because `+1` would take its line anyway.
    let least = if store.keys == 2 { 2 } else { 1 };
    let mut count = store.pairs.len().max(least);
    while count > least && sizes.label.font.widest(&store.lines(count)) > room {
        count -= 1;
    }
    store.lines(count)
}
