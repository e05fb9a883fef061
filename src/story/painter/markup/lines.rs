//! Draws lifelines, walls, tracks and arrows.
//!
//! A *lifeline* is a replica's line through time. A *wall* separates the sides of a split network. A *track* is the line
//! between two rows on which a delayed message waits.

use std::ops::Range;

use super::colour_of;
use crate::sim::view::RoleKind;
use crate::story::Seat;
use crate::story::painter::content::column::Lifeline;
use crate::story::painter::drawing::{Ink, LineKind, Pen, Point, Route};
use crate::svg::{Colours, Svg};

/// A triangle that points to the right, with its tip at the origin.
const ARROWHEAD: &str = "M1 0l-8 3.3v-6.6z";

pub(super) fn horizontal(
    svg: &mut Svg,
    colours: &Colours,
    kind: LineKind,
    span: &Range<i32>,
    y: i32,
) {
    let Range { start, end } = span;
    let path = format!("M{start} {y}H{end}");
    match kind {
        LineKind::Lifeline(look) => lifeline(svg, colours, &path, look),
        LineKind::Client { waits } => {
            let colour = if waits { &colours.muted } else { &colours.line };
            svg.path(path, colour, 2);
        }
        LineKind::Wall => {
            let double_line = format!("M{start} {}H{end}m0 2.5H{start}", y - 1);
            svg.path(double_line, &colours.danger, 1);
        }
        LineKind::Track => stroke(svg, colours, &path, Pen::Delay),
    }
}

/// Draws an arrow without its head. In an SVG path, `M` moves to the start, `h` and `V` draw straight lines, and `Q` and
/// `C` draw Bézier curves.
pub(super) fn shaft(svg: &mut Svg, colours: &Colours, start: Point, route: Route, pen: Pen) {
    let xy = |point: Point| format!("{} {}", point.x, point.y);
    let way = match route {
        Route::Rightwards { length } => format!("h{length}"),
        Route::Vertical { end_y } => format!("V{end_y}"),
        Route::Bend { control, end } => format!("Q{} {}", xy(control), xy(end)),
        Route::Curve { controls, end } => {
            format!("C{} {} {}", xy(controls[0]), xy(controls[1]), xy(end))
        }
    };
    stroke(svg, colours, &format!("M{}{way}", xy(start)), pen);
}

pub(super) fn arrowhead(svg: &mut Svg, colours: &Colours, tip: Point, angle: i32, ink: Ink) {
    let transform = format!("translate({} {}) rotate({angle})", tip.x, tip.y);
    svg.shape(ARROWHEAD, colour_of(colours, ink))
        .set("transform", transform);
}

pub(super) fn hairline(svg: &mut Svg, colours: &Colours, from: Point, to: Point, ink: Ink) {
    svg.line((from.x, from.y), (to.x, to.y))
        .stroke(colour_of(colours, ink), 1);
}

fn stroke(svg: &mut Svg, colours: &Colours, path: &str, pen: Pen) {
    match pen {
        Pen::Solid(ink) => svg.path(path, colour_of(colours, ink), "1.2"),
        Pen::Delay => svg.path(path, &colours.accent, "1.5").dashed("3 3"),
    };
}

/// Draws a piece of a lifeline. Its colour shows the term, and its width and dashes show the role, also in grey.
fn lifeline(svg: &mut Svg, colours: &Colours, path: &str, look: Lifeline) {
    let muted = &colours.muted;
    let of_term = if look.term == 0 {
        muted
    } else {
        &colours.term(look.term).edge
    };
    // Each pattern must fit evenly into `DASH_PERIOD`.
    match look.role {
        // A crashed replica has no role.
        None => svg.path(path, muted, 1).dashed("1 5"),
        Some(RoleKind::Follower) => match look.seat {
            Seat::Voter => svg.path(path, of_term, 2),
            Seat::Learner => svg.path(path, of_term, 2).dashed("4 2"),
            Seat::Outside => svg.path(path, muted, 1).dashed("3 3"),
        },
        Some(RoleKind::PreCandidate) => svg.path(path, of_term, 5).dashed("1 2"),
        Some(RoleKind::Candidate) => svg.path(path, of_term, 4).dashed("4 2"),
        Some(RoleKind::Leader) => svg.path(path, of_term, 8),
    };
}
