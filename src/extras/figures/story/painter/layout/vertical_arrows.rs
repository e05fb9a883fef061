//! Places the vertical arrows in one column of the picture: the client's messages, and cut links.
//!
//! ```text
//!          request   answer   cut link
//! client ───[x=1]─────[OK]─────────────
//!             ↓        ↑
//! A      ━━━━━━━━━━━━━━●━━━━━━━━━━━━━━━   a *lifeline*: a replica's line through time
//!                                ×
//!                                ↓
//! B      ──────────────────────────────
//! ```
//!
//! Lengths are in pixels. `x` counts from the column's left edge, and `y` grows downwards.

use super::grid::Grid;
use super::measure::request_width;
use crate::story::painter::content::arrows::ClientArrow;
use crate::story::painter::content::network::CutLink;
use crate::story::painter::content::signs::Sign;
use crate::story::painter::drawing::{
    BoxKind, Drawing, GroupKind, Ink, Pen, Point, Rect, Route, Shape, point,
};

/// A vertical arrow ends this far from the middle of a lifeline, which clears a leader's thick line.
const CLEARANCE: i32 = 5;
/// The angle of an arrowhead, in degrees clockwise from the right.
const STRAIGHT_DOWN: i32 = 90;
/// The room between the client's box and its arrow. A lost answer stops short, and leaves room for its sign.
const BOX_GAP: i32 = 1;
const LOST_ANSWER_GAP: i32 = 11;

/// Adds a box on the client's line, and a vertical arrow between the box and a lifeline.
pub(super) fn add_client_arrow(drawing: &mut Drawing, grid: &Grid, arrow: &ClientArrow, x: i32) {
    let sizes = &grid.sizes;
    let is_lost = arrow.is_lost;
    let ink = if is_lost { Ink::Danger } else { Ink::Normal };
    let width = request_width(sizes, &arrow.label);
    let height = sizes.label.line_height + sizes.small_gap;
    let rect = Rect {
        left: x - width / 2,
        top: grid.client_y() - height / 2,
        width,
        height,
    };

    let box_bottom = point(x, rect.top + height);
    let mut shapes = vertical_arrow(grid, arrow, box_bottom, ink);
    let font = sizes.label.font.bold();
    let baseline = font.baseline(grid.client_y());
    shapes.add(Shape::Box(BoxKind::Request { is_lost }, rect));
    shapes.centred_label(point(x, baseline), font, ink, &arrow.label);
    drawing.group(GroupKind::Message(arrow.message_id), shapes);
}

/// Returns the arrow between the client's box and a lifeline. A request points down, and an answer up.
fn vertical_arrow(grid: &Grid, arrow: &ClientArrow, box_bottom: Point, ink: Ink) -> Drawing {
    let x = box_bottom.x;
    let gap = if arrow.is_lost {
        LOST_ANSWER_GAP
    } else {
        BOX_GAP
    };
    let top = point(x, box_bottom.y + gap);
    let lifeline_y = grid.lifeline_y(arrow.row);
    let end_y = lifeline_y - CLEARANCE;
    let mut shapes = Drawing::default();
    shapes.shaft(top, Route::Vertical { end_y }, Pen::Solid(ink));
    if arrow.is_request {
        shapes.arrowhead(point(x, end_y), STRAIGHT_DOWN, ink);
        return shapes;
    }
    shapes.sign(Sign::Dot, point(x, lifeline_y));
    if arrow.is_lost {
        shapes.sign(Sign::Loss, point(x, top.y - BOX_GAP));
    } else {
        shapes.arrowhead(top, -STRAIGHT_DOWN, ink);
    }
    shapes
}

/// Adds a vertical arrow with a cross for each cut link, side by side.
pub(super) fn add_cuts(drawing: &mut Drawing, grid: &Grid, cuts: &[CutLink]) {
    let ink = Ink::Danger;
    let mut x = grid.sizes.column.first_cut_x;
    for link in cuts {
        let from_y = grid.lifeline_y(link.from);
        let to_y = grid.lifeline_y(link.to);
        // This is 1 for an arrow that points down, and -1 for one that points up.
        let down = (to_y - from_y).signum();
        let tail = point(x, from_y + CLEARANCE * down);
        let tip = point(x, to_y - CLEARANCE * down);
        // The line is moved back by a pixel, so that it does not blunt the tip.
        let route = Route::Vertical {
            end_y: tip.y - down,
        };
        drawing.shaft(point(x, tail.y - down), route, Pen::Solid(ink));
        drawing.arrowhead(tip, STRAIGHT_DOWN * down, ink);
        if link.is_both_ways {
            drawing.arrowhead(tail, -STRAIGHT_DOWN * down, ink);
        }
        let half_row = grid.sizes.row_height / 2;
        drawing.sign(Sign::Cut, point(x, to_y - half_row * down));
        x += grid.sizes.column.cut_width;
    }
}
