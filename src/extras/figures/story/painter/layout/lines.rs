//! Places the horizontal lines: the lifelines with their terms, the client's line, walls and tracks.
//!
//! A *lifeline* is a replica's line through time. A *wall* separates the sides of a split network. A *track* is the line
//! between two rows on which a delayed message waits. A `CrossSection` lists the lines that exist at one moment, and a
//! `span` is the range of `x` over which they are drawn.

use std::ops::Range;

use super::grid::Grid;
use crate::story::painter::content::column::CrossSection;
use crate::story::painter::drawing::{BoxKind, Drawing, Ink, LineKind, Point, Rect, Shape, point};
use crate::story::painter::sizes::Sizes;

/// Returns the short piece of the lifelines before the first column. Each shows its term there, unless the replica has
/// crashed (it has no role), or the term is 0 or too wide.
pub(super) fn lead(grid: &Grid, lines: &CrossSection) -> Drawing {
    let sizes = &grid.sizes;
    let mut drawing = empty_stretch(grid, lines, 0..sizes.column.lead_width);
    // A term may reach into the first column, as far as the start of its arrows.
    let room = sizes.column.lead_width + sizes.column.sent_x;
    for (row, lifeline) in lines.lifelines.iter().enumerate() {
        let has_term = lifeline.role.is_some() && lifeline.term > 0;
        if has_term && term_width(sizes, lifeline.term) < room {
            // At 0, the picture's edge would cut the box's outline.
            let start = point(1, grid.lifeline_y(row));
            add_term(&mut drawing, sizes, start, lifeline.term);
        }
    }
    drawing
}

/// Returns all lines for a stretch in which nothing happens.
pub(super) fn empty_stretch(grid: &Grid, lines: &CrossSection, span: Range<i32>) -> Drawing {
    let mut drawing = Drawing::default();
    add_client_and_walls(&mut drawing, grid, lines, span.clone());
    add_tracks(&mut drawing, grid, lines, span.clone());
    for (row, &lifeline) in lines.lifelines.iter().enumerate() {
        let y = grid.lifeline_y(row);
        drawing.horizontal(LineKind::Lifeline(lifeline), span.clone(), y);
    }
    drawing
}

pub(super) fn add_client_and_walls(
    drawing: &mut Drawing,
    grid: &Grid,
    lines: &CrossSection,
    span: Range<i32>,
) {
    if grid.has_client {
        let waits = lines.client_waits;
        drawing.horizontal(LineKind::Client { waits }, span.clone(), grid.client_y());
    }
    for &row in &lines.walls {
        drawing.horizontal(LineKind::Wall, span.clone(), grid.border_y(row));
    }
}

pub(super) fn add_tracks(
    drawing: &mut Drawing,
    grid: &Grid,
    lines: &CrossSection,
    span: Range<i32>,
) {
    for &row in &lines.tracks {
        drawing.horizontal(LineKind::Track, span.clone(), grid.border_y(row));
    }
}

/// Adds a term's number in a box. `start` is the middle of the box's left edge.
pub(super) fn add_term(drawing: &mut Drawing, sizes: &Sizes, start: Point, term: u64) {
    let font = sizes.label.font.bold();
    let height = font.size + 1;
    let rect = Rect {
        left: start.x,
        top: start.y - height / 2,
        width: term_width(sizes, term),
        height,
    };
    drawing.add(Shape::Box(BoxKind::Term(term), rect));
    let at = point(rect.centre().x, font.baseline(start.y));
    drawing.centred_label(at, font, Ink::Normal, &term.to_string());
}

pub(super) fn term_width(sizes: &Sizes, term: u64) -> i32 {
    sizes.label.font.bold().width(&term.to_string()) + sizes.gap
}
