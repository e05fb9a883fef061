//! Draws backgrounds, frames and the cells of logs.
//!
//! An `Element` writes into its `Svg` and closes its tag when it is dropped, so the results below need no further use.

use raftarium_runs::svg::log::{CellStyle, LogPainter};
use raftarium_runs::svg::{Element, Svg};

use super::Theme;
use crate::story::painter::drawing::{BoxKind, Rect};

// The radii of the corners, in pixels.
const PANEL_RADIUS: i32 = 10;
const TERM_RADIUS: i32 = 3;
const STORE_RADIUS: i32 = 5;
const RING_RADIUS: i32 = 7;
const AREA_RADIUS: i32 = 6;
/// The layout has placed each cell, so each is drawn as the first cell of a log of its own.
const FIRST_CELL: usize = 0;

pub(super) fn write(svg: &mut Svg, theme: Theme, kind: BoxKind, rect: Rect) {
    let colours = theme.colours;
    match kind {
        BoxKind::Panel => {
            rounded(svg, rect, PANEL_RADIUS).fill(&colours.panel);
        }
        BoxKind::Term(term) => {
            rounded(svg, rect, TERM_RADIUS)
                .fill(&colours.ground)
                .stroke(&colours.term(term).edge, 1);
        }
        BoxKind::Request { is_lost } => {
            let pill = rounded(svg, rect, rect.height / 2).fill(&colours.ground);
            if is_lost {
                pill.stroke(&colours.danger, 1).dashed("2 2");
            } else {
                pill.stroke(&colours.ink, 1);
            }
        }
        BoxKind::Store => {
            rounded(svg, rect, STORE_RADIUS)
                .fill(&colours.ground)
                .stroke(&colours.line, 1);
        }
        // A sample cell in the legend.
        BoxKind::Swatch(style) => log_at(theme, rect).swatch(svg, rect.top, style),
        // The frame that marks a broken safety property.
        BoxKind::Alarm => log_at(theme, rect).alarm(svg, FIRST_CELL, rect.top),
        BoxKind::Ring => {
            rounded(svg, rect, RING_RADIUS)
                .set("class", "ring")
                .fill("none")
                .stroke(&colours.accent, "2.2");
        }
        // An invisible box, by which the page knows which column the reader points at.
        BoxKind::PointerArea => {
            svg.rect(rect.left, rect.top, rect.width, rect.height)
                .set("class", "area")
                .set("rx", AREA_RADIUS)
                .set("pointer-events", "all")
                .fill("none");
        }
    }
}

pub(super) fn entry(
    svg: &mut Svg,
    theme: Theme,
    rect: Rect,
    term: u64,
    command: &str,
    style: CellStyle,
) {
    log_at(theme, rect).entry(svg, FIRST_CELL, rect.top, (term, command), style);
}

/// Returns a painter of logs whose first cell is this rectangle.
fn log_at(theme: Theme<'_>, rect: Rect) -> LogPainter<'_> {
    LogPainter {
        colours: theme.colours,
        sizes: theme.cell,
        left: rect.left,
        cell_width: rect.width,
    }
}

fn rounded(svg: &mut Svg, rect: Rect, radius: i32) -> Element<'_> {
    svg.rect(rect.left, rect.top, rect.width, rect.height)
        .set("rx", radius)
}
