//! Draws lifelines, walls, tracks and arrows.
//!
//! A *lifeline* is a replica's line through time. A *wall* separates the sides of a split network. A *track* is the line
//! between two rows on which a delayed message waits.

use std::ops::Range;

use raftarium_runs::svg::{Colours, Svg};
use raftarium_sim::view::RoleKind;

use super::colour_of;
use crate::story::Seat;
use crate::story::painter::content::column::Lifeline;
use crate::story::painter::drawing::{Ink, LineKind, Pen, Point, Route};

// The widths of lines, in pixels.
const THIN: i32 = 1;
const NORMAL: i32 = 2;
const CANDIDATE_WIDTH: i32 = 4;
const PRE_CANDIDATE_WIDTH: i32 = 5;
const LEADER_WIDTH: i32 = 8;

// The lengths of a dash and of the gap after it. Their sum must divide `drawing::DASH_PERIOD`, so that the
// dashes of neighbouring columns join evenly.
const SPARSE_DOTS: &str = "1 5";
const DENSE_DOTS: &str = "1 2";
const SHORT_DASHES: &str = "3 3";
const LONG_DASHES: &str = "4 2";

const DOT_RADIUS: i32 = 3;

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
            svg.path(path, colour, NORMAL);
        }
        LineKind::Wall => {
            let double_line = format!("M{start} {}H{end}m0 2.5H{start}", y - 1);
            svg.path(double_line, &colours.danger, THIN);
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
        .stroke(colour_of(colours, ink), THIN);
}

/// Draws the line from a ring to its words. A dot distinguishes that ring from any other that the line crosses.
pub(super) fn pointer(svg: &mut Svg, colours: &Colours, start: Point, turn: Point, end: Point) {
    let path = format!(
        "M{} {}V{}H{}V{}H{}",
        start.x, start.y, turn.y, turn.x, end.y, end.x
    );
    svg.path(path, &colours.accent, "1.2")
        .set("class", "ring-line");
    svg.circle(start.x, start.y, DOT_RADIUS)
        .fill(&colours.accent);
}

fn stroke(svg: &mut Svg, colours: &Colours, path: &str, pen: Pen) {
    match pen {
        Pen::Solid(ink) => svg.path(path, colour_of(colours, ink), "1.2"),
        Pen::Delay => svg.path(path, &colours.accent, "1.5").dashed(SHORT_DASHES),
    };
}

/// Draws a piece of a lifeline. Its colour shows the term, and its width and dashes show the role, even in greyscale.
fn lifeline(svg: &mut Svg, colours: &Colours, path: &str, look: Lifeline) {
    let muted = &colours.muted;
    let of_term = if look.term == 0 {
        muted
    } else {
        &colours.term(look.term).edge
    };
    match look.role {
        // A crashed replica has no role.
        None => svg.path(path, muted, THIN).dashed(SPARSE_DOTS),
        Some(RoleKind::Follower) => match look.seat {
            Seat::Voter => svg.path(path, of_term, NORMAL),
            Seat::Learner => svg.path(path, of_term, NORMAL).dashed(LONG_DASHES),
            Seat::Outside => svg.path(path, muted, THIN).dashed(SHORT_DASHES),
        },
        Some(RoleKind::PreCandidate) => svg
            .path(path, of_term, PRE_CANDIDATE_WIDTH)
            .dashed(DENSE_DOTS),
        Some(RoleKind::Candidate) => svg.path(path, of_term, CANDIDATE_WIDTH).dashed(LONG_DASHES),
        Some(RoleKind::Leader) => svg.path(path, of_term, LEADER_WIDTH),
    };
}
