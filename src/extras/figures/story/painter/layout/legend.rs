//! Places the keys of the legend from left to right, in as many lines as they need.
//!
//! A *key* explains one symbol of the picture. It has a *sample* of the symbol, such as a tick, and some words after it.

use raftarium_runs::svg::log::CellStyle;

use super::grid::Grid;
use super::lines;
use crate::story::painter::content::legend::{KeySample, LegendKey};
use crate::story::painter::content::signs::Sign;
use crate::story::painter::drawing::{
    BoxKind, Drawing, Ink, LineKind, Pen, Point, Rect, Route, Shape, SizedDrawing, point,
};
use crate::story::painter::sizes::Sizes;

/// The number in the sample of a term's box.
const SAMPLE_TERM: u64 = 1;

/// Returns the legend. Without keys, its height is 0.
pub(crate) fn place(grid: &Grid, keys: &[LegendKey]) -> SizedDrawing {
    let sizes = &grid.sizes;
    let font = sizes.label.font;
    let indent = sizes.sample_width + sizes.small_gap;
    let room_for_words = grid.width - 2 * sizes.margin - indent;
    let mut drawing = Drawing::default();
    let mut x = sizes.margin;
    let mut height = if keys.is_empty() {
        0
    } else {
        sizes.legend_line_height
    };
    for key in keys {
        let words = font.fit(&key.words, room_for_words);
        let key_width = indent + font.width(&words);
        if x + key_width > grid.width - sizes.margin {
            x = sizes.margin;
            height += sizes.legend_line_height;
        }
        let y = height - sizes.legend_line_height / 2;
        add_sample(&mut drawing, sizes, key.sample, point(x, y));
        let at = point(x + indent, font.baseline(y));
        drawing.label(at, font, Ink::Muted, &words);
        x += key_width + sizes.margin;
    }
    SizedDrawing {
        drawing,
        width: grid.width,
        height,
    }
}

/// Adds a sample. `start` is the middle of its left edge.
fn add_sample(drawing: &mut Drawing, sizes: &Sizes, sample: KeySample, start: Point) {
    let length = sizes.sample_width;
    let span = start.x..start.x + length;
    let centre = point(start.x + length / 2, start.y);
    let inset = sizes.tiny_gap;
    let square = sample_cell(sizes, start);
    match sample {
        KeySample::Sign(sign) => drawing.sign(sign, centre),
        KeySample::Lifeline(lifeline) => {
            drawing.horizontal(LineKind::Lifeline(lifeline), span, start.y);
        }
        KeySample::Wall => drawing.horizontal(LineKind::Wall, span, start.y),
        KeySample::Delay => drawing.shaft(start, Route::Rightwards { length }, Pen::Delay),
        KeySample::Term => {
            lines::add_term(drawing, sizes, point(square.left, start.y), SAMPLE_TERM);
        }
        KeySample::Cell(style) => drawing.add(Shape::Box(BoxKind::Swatch(style), square)),
        KeySample::NewEntry => {
            drawing.add(Shape::Box(BoxKind::Swatch(CellStyle::Dashed), square));
            drawing.sign(Sign::Dot, point(square.right() - inset, square.top + inset));
        }
        KeySample::Notation(characters) => {
            let font = sizes.label.font;
            let at = point(centre.x, font.baseline(centre.y));
            drawing.centred_label(at, font, Ink::Normal, characters);
        }
    }
}

/// Returns the square of a log's cell, which is a little narrower than the other samples.
fn sample_cell(sizes: &Sizes, start: Point) -> Rect {
    let side = sizes.sample_width - 2 * sizes.tiny_gap;
    Rect {
        left: start.x + sizes.tiny_gap,
        top: start.y - side / 2,
        width: side,
        height: side,
    }
}
