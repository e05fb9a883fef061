//! The small shapes that both the picture and its legend draw.

use crate::sim::view::RoleKind;
use crate::story::Seat;
use crate::svg::typeset::Font;
use crate::svg::{Colours, Svg};

/// The radius of a tick's or a cross's disc.
pub(super) const DISC: i32 = 7;
pub(super) const DELAY_DASHES: &str = "3 3";

/// Draws a piece of a lifeline.
pub(super) fn lifeline(
    svg: &mut Svg,
    colours: &Colours,
    [from, to]: [i32; 2],
    y: i32,
    (role, seat, term): (Option<RoleKind>, Seat, u64),
) {
    let colour =
        if term == 0 || role.is_none() || (role, seat) == (Some(RoleKind::Follower), Seat::Outside)
        {
            &colours.muted
        } else {
            &colours.term(term).edge
        };
    let (width, dashes) = match role {
        None => (1, "1 5"),
        Some(RoleKind::Follower) => match seat {
            Seat::Voter => (2, ""),
            Seat::Learner => (2, "4 2"),
            Seat::Outside => (1, "3 3"),
        },
        Some(RoleKind::PreCandidate) => (5, "1 2"),
        Some(RoleKind::Candidate) => (4, "4 2"),
        Some(RoleKind::Leader) => (8, ""),
    };
    svg.path(format_args!("M{from} {y}H{to}"), colour, width)
        .dashed(dashes);
}

pub(super) fn term_width(term: u64) -> i32 {
    Font::SMALL.bold().width(&term.to_string()) + 6
}

/// Writes a term's number on its lifeline.
pub(super) fn term(svg: &mut Svg, colours: &Colours, left: i32, y: i32, term: u64) {
    let width = term_width(term);
    svg.rect(left, y - 6, width, 12)
        .set("rx", 3)
        .fill(&colours.ground)
        .stroke(&colours.term(term).edge, 1);
    svg.text(
        left + width / 2,
        y + 4,
        Font::SMALL.bold(),
        &term.to_string(),
    )
    .centred()
    .fill(&colours.ink);
}

/// Draws a tick, or a cross for a refusal. A refusal is no fault, so it is not red.
pub(super) fn verdict(svg: &mut Svg, colours: &Colours, x: i32, y: i32, is_refused: bool) {
    let (fill, ink, sign) = if is_refused {
        (&colours.ink, &colours.ground, "m-3 -3l6 6m0 -6l-6 6")
    } else {
        (&colours.ground, &colours.ink, "m-3.5 0l2.5 3l4.5 -5.5")
    };
    svg.circle(x, y, DISC).fill(fill).stroke(&colours.ink, 1);
    svg.path(format_args!("M{x} {y}{sign}"), ink, "1.7");
}

/// Draws the head of an arrow whose tip is at the point. The angle is in degrees, clockwise from the right.
pub(super) fn arrowhead(svg: &mut Svg, colour: &str, x: i32, y: i32, angle: i32) {
    svg.shape("M1 0l-8 3.3v-6.6z", colour).set(
        "transform",
        format_args!("translate({x} {y}) rotate({angle})"),
    );
}

/// Draws the bolt at which a lost message ends.
pub(super) fn loss(svg: &mut Svg, colours: &Colours, x: i32, y: i32) {
    svg.shape(
        format_args!("M{x} {y}m3 -8l-8 9h4l-2 7l8 -9h-4z"),
        &colours.danger,
    );
}

/// Draws the cross on a cut link.
pub(super) fn cut(svg: &mut Svg, colours: &Colours, x: i32, y: i32) {
    svg.path(
        format_args!("M{x} {y}m-4 -4l8 8m0 -8l-8 8"),
        &colours.danger,
        2,
    );
}

/// Draws a warning triangle.
pub(super) fn harm(svg: &mut Svg, colours: &Colours, x: i32, y: i32) {
    svg.shape(format_args!("M{x} {y}m0 -10l10 17h-20z"), &colours.danger)
        .stroke(&colours.panel, 1);
    svg.path(
        format_args!("M{x} {y}m0 -4v5.5m0 1.5v2"),
        &colours.ground,
        2,
    );
}

/// Draws the wall between two sides of a split network.
pub(super) fn wall(svg: &mut Svg, colours: &Colours, [from, to]: [i32; 2], y: i32) {
    svg.path(
        format_args!("M{from} {}H{to}m0 2.5H{from}", y - 1),
        &colours.danger,
        1,
    );
}

/// Draws a dot, for the start of a message or the corner of a new entry.
pub(super) fn dot(svg: &mut Svg, colours: &Colours, x: i32, y: i32) {
    svg.circle(x, y, 4)
        .fill(&colours.ink)
        .stroke(&colours.panel, "1.5");
}
