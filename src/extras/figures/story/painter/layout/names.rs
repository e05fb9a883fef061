//! Places the names of the client and the replicas, at the left margin.

use super::grid::Grid;
use crate::story::painter::drawing::{Drawing, Ink, SizedDrawing, point};

/// Returns the names at the start of the lifelines.
pub(crate) fn place(grid: &Grid) -> SizedDrawing {
    let sizes = &grid.sizes;
    let mut drawing = Drawing::default();
    if grid.has_client {
        let font = sizes.label.font;
        let words = font.fit(&grid.labels.client, grid.names_width - sizes.margin);
        let at = point(sizes.margin, font.baseline(grid.client_y()));
        drawing.label(at, font, Ink::Muted, &words);
    }
    for row in 0..grid.row_count() {
        add_name(&mut drawing, grid, row, grid.lifeline_y(row));
    }
    SizedDrawing {
        drawing,
        width: grid.names_width,
        height: grid.strip_height(),
    }
}

/// Adds a row's name in one or two lines, centred on the height `middle`.
pub(super) fn add_name(drawing: &mut Drawing, grid: &Grid, row: usize, middle: i32) {
    let sizes = &grid.sizes;
    let room = grid.names_width - sizes.margin - sizes.gap;
    let lines = sizes.name.font.two_lines(&grid.labels.names[row], room);
    for (line, words) in lines.iter().enumerate() {
        let at = point(sizes.margin, sizes.name.baseline(middle, line, lines.len()));
        drawing.label(at, sizes.name.font, Ink::Normal, words);
    }
}

/// Adds the name of a row that is too low for two lines.
pub(crate) fn add_name_in_one_line(drawing: &mut Drawing, grid: &Grid, row: usize, middle: i32) {
    let sizes = &grid.sizes;
    let font = sizes.name.font;
    let words = font.fit(
        &grid.labels.names[row],
        grid.names_width - sizes.margin - sizes.gap,
    );
    drawing.label(
        point(sizes.margin, font.baseline(middle)),
        font,
        Ink::Normal,
        &words,
    );
}
