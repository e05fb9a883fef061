//! Places the row of one replica: its role, its configuration, its log and its store.
//!
//! ```text
//!            voters     1     2     old 2   store
//! follower   A B C    ┌ 1 ┐ ┌ 3 •   ┌ 2╱┐   x=1
//! term 3              └x=1┘ └y=3┘   └╱=2┘
//! ```
//!
//! The dot says that this step has added entry 2. The entry that it has overwritten follows the log, struck out.
//! `state_places.rs` has the coordinates of all parts.
//!
//! A *slot* is a cell's position in the row, from 0. `grid.state` has the width of each part.

use raftarium_runs::svg::log::CellStyle;

use super::grid::Grid;
use super::state_places::{
    cell_rect, hanging_depth, old_cell_rect, role_rect, store_rect, text_left, two_baselines,
};
use super::state_widths::role_font;
use crate::story::painter::content::replica::StoreLabel;
use crate::story::painter::content::row::{LogCell, ReplacedEntry, StateRow};
use crate::story::painter::content::signs::Sign;
use crate::story::painter::content::state::OverwrittenSlot;
use crate::story::painter::drawing::{BoxKind, Drawing, Ink, Rect, Shape, point};
use crate::story::painter::sizes::Sizes;

/// The distance from a new entry's corner to the centre of its dot, along each edge.
const DOT_INSET: i32 = 3;

/// Adds a row. `overwritten` lists the places in the logs at which the step overwrites entries.
pub(super) fn add(
    drawing: &mut Drawing,
    grid: &Grid,
    replica: &StateRow,
    overwritten: &[OverwrittenSlot],
) {
    add_role(drawing, grid, replica);
    if grid.state.has_voters_column() {
        add_voters(drawing, grid, replica);
    }
    for (slot, cell) in replica.cells.iter().enumerate() {
        add_cell(
            drawing,
            &grid.sizes,
            cell_rect(grid, replica.row, slot),
            cell,
        );
    }
    add_old_entries(drawing, grid, replica, overwritten);
    if let Some(store) = &replica.store
        && grid.state.has_store()
    {
        add_store(drawing, grid, replica.row, store);
    }
}

/// Adds the role, and the term below it.
fn add_role(drawing: &mut Drawing, grid: &Grid, replica: &StateRow) {
    let sizes = &grid.sizes;
    let x = text_left(grid);
    let [upper, lower] = two_baselines(grid, replica.row);
    let role = &replica.role;
    if grid.has_role_signs() {
        if let Some(sign) = Sign::of_role(role.kind) {
            drawing.sign(sign, role_rect(grid, replica.row).centre());
        }
        return;
    }
    if role.words.is_empty() {
        // A slide does not name its followers.
        let at = point(x, i32::midpoint(upper, lower));
        drawing.label(at, sizes.label.font, Ink::Muted, &replica.term);
        return;
    }
    let has_crashed = role.kind.is_none();
    let ink = if has_crashed {
        Ink::Danger
    } else {
        Ink::Normal
    };
    drawing.label(point(x, upper), role_font(sizes, role), ink, &role.words);
    drawing.label(point(x, lower), sizes.label.font, Ink::Muted, &replica.term);
}

fn add_voters(drawing: &mut Drawing, grid: &Grid, replica: &StateRow) {
    let font = grid.sizes.label.font;
    for (words, y) in replica.voters.iter().zip(two_baselines(grid, replica.row)) {
        drawing.label(point(grid.state.role, y), font, Ink::Normal, words);
    }
}

pub(crate) fn add_cell(drawing: &mut Drawing, sizes: &Sizes, rect: Rect, cell: &LogCell) {
    match cell {
        LogCell::Empty => {}
        LogCell::Omitted => {
            let font = sizes.label.font;
            // Dots lie on the baseline, so they are raised towards the middle.
            let at = point(rect.centre().x, font.baseline(rect.centre().y) - 1);
            drawing.centred_label(at, font, Ink::Muted, "…");
        }
        LogCell::Entry(entry) => {
            let mut command = entry.command.clone();
            let needed = sizes.cell.label_font.width(&command) + sizes.cell.padding;
            if rect.width < needed.min(sizes.state.command_cell_width_min) {
                // Little more than `…` would remain of it.
                command.clear();
            }
            drawing.add(Shape::Entry {
                rect,
                term: entry.term,
                command,
                style: entry.style,
            });
            if entry.is_new {
                let corner = point(rect.right() - DOT_INSET, rect.top + DOT_INSET);
                drawing.sign(Sign::Dot, corner);
            }
        }
    }
}

/// Adds the entries that this replica has overwritten: after the log if there are columns for them, or else under it.
fn add_old_entries(
    drawing: &mut Drawing,
    grid: &Grid,
    replica: &StateRow,
    overwritten: &[OverwrittenSlot],
) {
    for (column, place) in overwritten.iter().enumerate() {
        let LogCell::Entry(entry) = &replica.cells[place.slot] else {
            continue;
        };
        let Some(old) = &entry.replaced else {
            continue;
        };
        if column < grid.state.old_column_count {
            drawing.add(Shape::Entry {
                rect: old_cell_rect(grid, replica.row, column),
                term: old.term,
                command: old.command.clone(),
                style: CellStyle::StruckOut,
            });
        } else {
            hang_under(drawing, grid, cell_rect(grid, replica.row, place.slot), old);
        }
    }
}

/// Names an overwritten entry in one line under its successor's cell, because there is no room for another cell.
fn hang_under(drawing: &mut Drawing, grid: &Grid, cell: Rect, old: &ReplacedEntry) {
    let sizes = &grid.sizes;
    let font = sizes.label.font;
    let words = if old.command.is_empty() {
        old.term.to_string()
    } else {
        old.command.clone()
    };
    let y = cell.bottom() + hanging_depth(grid);
    drawing.centred_label(
        point(cell.centre().x, y),
        font,
        Ink::Danger,
        &font.fit(&words, cell.width),
    );
    let rise = sizes.label.line_height / 2;
    drawing.add(Shape::Hairline {
        from: point(cell.left + sizes.tiny_gap, y),
        to: point(cell.right() - sizes.tiny_gap, y - rise),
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
