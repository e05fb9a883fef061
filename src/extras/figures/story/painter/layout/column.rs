//! Places the contents of a measured column, from back to front: lines, heading, arrows, and notes and signs.
//!
//! A column shows one event, or one exchange of messages. The event takes effect at the column's *turn*: lines to the left
//! of `turn_x` show the cluster before it, and those to the right the cluster after it. `measure.rs` has a sketch.
//!
//! A *lifeline* is a replica's line through time. A *wall* separates the sides of a split network. A *track* is the line
//! between two rows on which a delayed message waits.

use super::grid::Grid;
use super::measure::{MeasuredColumn, note_font};
use super::{arrows, lines, vertical_arrows};
use crate::story::MessageFate;
use crate::story::painter::content::column::Column;
use crate::story::painter::content::notes::Tone;
use crate::story::painter::drawing::{Drawing, Ink, LineKind, point};

/// Returns the column, with its left edge at 0.
pub(super) fn place(grid: &Grid, column: &MeasuredColumn) -> Drawing {
    let mut drawing = Drawing::default();
    add_surroundings(&mut drawing, grid, column);
    for row in 0..grid.row_count() {
        add_lifeline(&mut drawing, grid, column, row);
    }
    add_heading(&mut drawing, grid, column);
    if let Some(arrow) = &column.content.client_arrow {
        vertical_arrows::add_client_arrow(&mut drawing, grid, arrow, column.turn_x);
    }
    arrows::add_messages(&mut drawing, grid, &column.content.arrows);
    vertical_arrows::add_cuts(&mut drawing, grid, &column.content.cuts);
    for row in 0..grid.row_count() {
        add_notes(&mut drawing, grid, column, row);
        add_signs(&mut drawing, grid, column, row);
    }
    drawing
}

/// Adds the client's line, the walls and the tracks.
fn add_surroundings(drawing: &mut Drawing, grid: &Grid, column: &MeasuredColumn) {
    let Column { before, after, .. } = &column.content;
    lines::add_client_and_walls(drawing, grid, before, 0..column.turn_x);
    lines::add_client_and_walls(drawing, grid, after, column.turn_x..column.width);
    // A newly delayed message reaches its track at the turn, but a late one leaves its track at the left edge.
    if column.content.begins_delay {
        lines::add_tracks(drawing, grid, before, 0..column.turn_x);
        lines::add_tracks(drawing, grid, after, column.turn_x..column.width);
    } else {
        lines::add_tracks(drawing, grid, after, 0..column.width);
    }
}

fn add_lifeline(drawing: &mut Drawing, grid: &Grid, column: &MeasuredColumn, row: usize) {
    let y = grid.lifeline_y(row);
    let before = column.content.before.lifelines[row];
    let after = column.content.after.lifelines[row];
    if before == after {
        drawing.horizontal(LineKind::Lifeline(after), 0..column.width, y);
    } else {
        drawing.horizontal(LineKind::Lifeline(before), 0..column.turn_x, y);
        drawing.horizontal(LineKind::Lifeline(after), column.turn_x..column.width, y);
    }
    let annotation = &column.content.annotations[row];
    if let Some(sign) = annotation.crash_or_restart {
        drawing.sign(sign, point(column.turn_x, y));
    }
    if let Some(term) = annotation.term {
        let start = point(column.term_x(&grid.sizes), y);
        lines::add_term(drawing, &grid.sizes, start, term);
    }
}

fn add_heading(drawing: &mut Drawing, grid: &Grid, column: &MeasuredColumn) {
    let Column { title, label, .. } = &column.content;
    let font = grid.sizes.label.font;
    let first_line = grid.sizes.label.line_height;
    let second_line = 2 * first_line;
    if column.content.client_arrow.is_some() {
        // The box on the client's line serves as the label, so the title moves down to it.
        drawing.centred_label(point(column.turn_x, second_line), font, Ink::Muted, title);
    } else if !title.is_empty() || !label.is_empty() {
        let left = grid.sizes.tiny_gap;
        drawing.label(point(left, first_line), font, Ink::Muted, title);
        drawing.label(point(left, second_line), font.bold(), Ink::Normal, label);
    }
}

/// Adds a row's notes above and below its lifeline. `MeasuredColumn::new` has already reduced them to at most two.
fn add_notes(drawing: &mut Drawing, grid: &Grid, column: &MeasuredColumn, row: usize) {
    let sizes = &grid.sizes;
    let notes = &column.content.annotations[row].notes;
    let on_lifeline = sizes.label.font.baseline(grid.lifeline_y(row));
    let above = on_lifeline - sizes.label.line_height;
    let below = on_lifeline + sizes.label.line_height;
    // The word for a message that does not arrive goes on the side where its arrow ends.
    let baselines: &[i32] = if notes.len() == 1 && has_arrow_ending_below(&column.content, row) {
        &[below]
    } else {
        &[above, below]
    };
    for (note, &baseline) in notes.iter().zip(baselines) {
        let ink = note_ink(note.tone);
        let at = point(column.notes_x(sizes, row), baseline);
        drawing.label(at, note_font(sizes, note.tone), ink, &note.words);
    }
}

/// True if a message to this row comes from below, and stops on the way.
fn has_arrow_ending_below(column: &Column, row: usize) -> bool {
    column.arrows.iter().any(|arrow| {
        let comes_from_below = arrow.to == row && arrow.from > row;
        comes_from_below && arrow.fate != MessageFate::Arrives
    })
}

fn note_ink(tone: Tone) -> Ink {
    match tone {
        Tone::Plain => Ink::Normal,
        Tone::Success => Ink::Success,
        Tone::Fault => Ink::Danger,
    }
}

fn add_signs(drawing: &mut Drawing, grid: &Grid, column: &MeasuredColumn, row: usize) {
    let sizes = &grid.sizes;
    let annotation = &column.content.annotations[row];
    // The signs sit a little low, to clear the note above them.
    let y = grid.lifeline_y(row) + sizes.tiny_gap;
    let mut left = column.signs_x(sizes, annotation);
    for &sign in &annotation.signs {
        drawing.sign(sign, point(left + sizes.column.sign_width / 2, y));
        left += sizes.column.sign_width;
    }
}
