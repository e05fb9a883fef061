//! Draws the signs: the small symbols on arrows, lifelines and entries, such as the tick for an accepted request.
//!
//! Each stays within 10 pixels of its centre, and should be recognisable in greyscale. `colours.ground` is the colour of
//! the page, and `colours.panel` that of the figure's background. The last argument of `path` and `stroke` is a line width.

use raftarium_runs::svg::{Colours, Svg};

use crate::story::painter::content::signs::Sign;
use crate::story::painter::drawing::{DISC_RADIUS, Point};

// These are SVG paths that begin at the sign's centre.
const TICK: &str = "m-3.5 0l2.5 3l4.5 -5.5";
const SMALL_CROSS: &str = "m-3 -3l6 6m0 -6l-6 6";
const CROSS: &str = "m-4 -4l8 8m0 -8l-8 8";
const BOLT: &str = "m3 -8l-8 9h4l-2 7l8 -9h-4z";
const STAR: &str =
    "m0 -5.5l1.3 3.9h4.1l-3.3 2.4l1.3 3.9l-3.4 -2.4l-3.4 2.4l1.3 -3.9l-3.3 -2.4h4.1z";
const TRIANGLE: &str = "m0 -10l10 17h-20z";
const EXCLAMATION_MARK: &str = "m0 -4v5.5m0 1.5v2";

pub(super) fn write(svg: &mut Svg, colours: &Colours, sign: Sign, centre: Point) {
    let Point { x, y } = centre;
    let centred = |path: &str| format!("M{x} {y}{path}");
    match sign {
        Sign::Acceptance => {
            disc(svg, colours, centre, &colours.ground);
            svg.path(centred(TICK), &colours.ink, "1.7");
        }
        // A refusal is no fault, so it is not red.
        Sign::Refusal => {
            disc(svg, colours, centre, &colours.ink);
            svg.path(centred(SMALL_CROSS), &colours.ground, "1.7");
        }
        Sign::Loss => {
            svg.shape(centred(BOLT), &colours.danger);
        }
        Sign::Leader => {
            svg.shape(centred(STAR), &colours.ink);
        }
        Sign::Candidate => {
            svg.path(centred(STAR), &colours.ink, "0.8");
        }
        Sign::Cut | Sign::Down => {
            svg.path(centred(CROSS), &colours.danger, 2);
        }
        Sign::Crash => bar(svg, centre, &colours.danger),
        Sign::Restart => bar(svg, centre, &colours.ink),
        // An outline in the background's colour sets a sign apart from the lifeline under it.
        Sign::Harm => {
            svg.shape(centred(TRIANGLE), &colours.danger)
                .stroke(&colours.panel, 1);
            svg.path(centred(EXCLAMATION_MARK), &colours.ground, 2);
        }
        Sign::Dot => {
            svg.circle(x, y, 4)
                .fill(&colours.ink)
                .stroke(&colours.panel, "1.5");
        }
    }
}

fn disc(svg: &mut Svg, colours: &Colours, centre: Point, fill: &str) {
    svg.circle(centre.x, centre.y, DISC_RADIUS)
        .fill(fill)
        .stroke(&colours.ink, 1);
}

/// Draws a bar across a lifeline.
fn bar(svg: &mut Svg, centre: Point, colour: &str) {
    svg.path(format_args!("M{} {}v13", centre.x, centre.y - 6), colour, 3);
}
