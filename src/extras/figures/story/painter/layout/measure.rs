//! Fits a column's texts into their room, and finds the column's width. The column's left edge is at 0.
//!
//! ```text
//!            steps down        the notes: one line above the lifeline, and one below
//! ━━━━━━━▸✓──[3]──⚠──────      the verdict at `turn_x`, then the term, then the signs
//!            deletes entry 2
//! ```
//!
//! The *verdict* is the tick or cross with which a receiver accepts or refuses a message. A row's notes, new term and
//! signs together are its *annotation*.
//!
//! A *column* shows one exchange of messages. Each replica has a *row*, along which its *lifeline* runs through time.

use raftarium_runs::svg::times;
use raftarium_runs::svg::typeset::Font;

use super::grid::Grid;
use super::lines::term_width;
use super::note_lines;
use crate::story::painter::content::column::{Annotation, Column};
use crate::story::painter::content::notes::Tone;
use crate::story::painter::drawing::{DASH_PERIOD, DISC_RADIUS};
use crate::story::painter::sizes::Sizes;

/// A column whose texts fit. Each of its annotations has at most two notes, one for each line.
pub(super) struct MeasuredColumn {
    pub content: Column,
    pub width: i32,
    /// The place where the events take effect, and the lifelines change their look.
    pub turn_x: i32,
}

impl MeasuredColumn {
    pub(super) fn new(grid: &Grid, mut content: Column) -> Self {
        let sizes = &grid.sizes;
        let room = room_for_contents(grid);
        shorten_heading(sizes, &mut content, room);
        let width = width_without_annotations(sizes, &content);
        let turn_x = turn_x(sizes, &content, width);
        let mut column = Self {
            content,
            width,
            turn_x,
        };
        for row in 0..grid.row_count() {
            column.fit_notes(sizes, row, room);
            column.width = column.width.max(column.annotation_right(sizes, row));
        }
        // With a whole number of dashes, a lifeline continues evenly in the next column.
        column.width = round_up(column.width + sizes.small_gap, DASH_PERIOD);
        column
    }

    /// Returns the left edge of a row's notes, which keeps them clear of the arrows.
    pub(super) fn notes_x(&self, sizes: &Sizes, row: usize) -> i32 {
        let arrows = &self.content.arrows;
        let sends_all = arrows
            .iter()
            .all(|arrow| arrow.from == row && !arrow.is_late);
        if self.content.client_arrow.is_some() {
            self.turn_x + sizes.large_gap
        } else if arrows.is_empty() {
            sizes.tiny_gap
        } else if sends_all {
            // A fan of arrows is still narrow beside its sender.
            sizes.column.sender_notes_x
        } else {
            sizes.column.receiver_notes_x
        }
    }

    /// Returns the left edge of a new term.
    pub(super) fn term_x(&self, sizes: &Sizes) -> i32 {
        self.turn_x + DISC_RADIUS + sizes.small_gap
    }

    /// Returns the left edge of an annotation's signs.
    pub(super) fn signs_x(&self, sizes: &Sizes, annotation: &Annotation) -> i32 {
        self.term_x(sizes) + annotation.term.map_or(0, |term| term_width(sizes, term))
    }

    /// Puts a row's notes into at most two lines.
    fn fit_notes(&mut self, sizes: &Sizes, row: usize, column_room: i32) {
        let room = column_room - self.notes_x(sizes, row);
        let annotation = &mut self.content.annotations[row];
        annotation.notes = note_lines::fit(sizes, &annotation.notes, room);
    }

    /// Returns the right edge of a row's signs and notes.
    fn annotation_right(&self, sizes: &Sizes, row: usize) -> i32 {
        let annotation = &self.content.annotations[row];
        let signs_width = times(annotation.signs.len(), sizes.column.sign_width);
        let mut right = self.signs_x(sizes, annotation) + signs_width;
        for note in &annotation.notes {
            let width = note_font(sizes, note.tone).width(&note.words);
            right = right.max(self.notes_x(sizes, row) + width);
        }
        right
    }
}

pub(super) fn note_font(sizes: &Sizes, tone: Tone) -> Font {
    if tone == Tone::Success {
        sizes.label.font.bold()
    } else {
        sizes.label.font
    }
}

/// Returns the width of the box around the client's request or answer.
pub(super) fn request_width(sizes: &Sizes, label: &str) -> i32 {
    sizes.label.font.bold().width(label) + 2 * sizes.gap
}

/// Returns the greatest width of a column's contents. Any column must fit between the names and the logs.
fn room_for_contents(grid: &Grid) -> i32 {
    let sizes = &grid.sizes;
    let available = grid.last_room() - sizes.column.lead_width;
    let gap_and_rounding = sizes.small_gap + DASH_PERIOD;
    available.min(sizes.column.width_max) - gap_and_rounding
}

/// Returns the place where a column's events take effect. A client's message does so under the middle of its box, an event
/// without messages near the left edge, and messages between replicas where they arrive.
fn turn_x(sizes: &Sizes, column: &Column, width: i32) -> i32 {
    if column.client_arrow.is_some() {
        i32::midpoint(sizes.tiny_gap, width)
    } else if column.arrows.is_empty() {
        sizes.small_gap
    } else {
        sizes.column.received_x
    }
}

/// Shortens the texts above the lifelines: the title, the label, and the client's words. `fit` replaces the middle of a
/// text that is too wide with `…`.
fn shorten_heading(sizes: &Sizes, column: &mut Column, room: i32) {
    let bold = sizes.label.font.bold();
    let room = room.min(sizes.column.heading_width_max);
    column.title = bold.fit(&column.title, room);
    column.label = bold.fit(&column.label, room);
    if let Some(arrow) = &mut column.client_arrow {
        arrow.label = bold.fit(&arrow.label, sizes.column.request_width_max);
    }
}

fn width_without_annotations(sizes: &Sizes, column: &Column) -> i32 {
    let font = sizes.label.font;
    let mut widest = font
        .width(&column.title)
        .max(font.bold().width(&column.label));
    if let Some(arrow) = &column.client_arrow {
        widest = widest.max(request_width(sizes, &arrow.label));
    }
    let cuts = times(column.cuts.len(), sizes.column.cut_width);
    cuts.max(sizes.tiny_gap + widest)
}

pub(super) fn round_up(length: i32, unit: i32) -> i32 {
    (length + unit - 1) / unit * unit
}
