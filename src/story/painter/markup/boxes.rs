//! Draws backgrounds, frames and the cells of logs.

use super::Theme;
use crate::story::painter::drawing::{BoxKind, Rect};
use crate::svg::log::{CellStyle, LogPainter};
use crate::svg::{Element, Svg};

pub(super) fn write(svg: &mut Svg, theme: Theme, kind: BoxKind, rect: Rect) {
    let colours = theme.colours;
    match kind {
        BoxKind::Panel => {
            rounded(svg, rect, 10).fill(&colours.panel);
        }
        BoxKind::Term(term) => {
            rounded(svg, rect, 3)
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
            rounded(svg, rect, 5)
                .fill(&colours.ground)
                .stroke(&colours.line, 1);
        }
        // A sample cell in the legend.
        BoxKind::Swatch(style) => log_at(theme, rect).swatch(svg, rect.top, style),
        // The frame that marks a broken safety property.
        BoxKind::Alarm => log_at(theme, rect).alarm(svg, 0, rect.top),
        // An invisible box, by which the page knows which column the reader points at.
        BoxKind::PointerArea => {
            svg.rect(rect.left, rect.top, rect.width, rect.height)
                .set("class", "area")
                .set("rx", 6)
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
    log_at(theme, rect).entry(svg, 0, rect.top, (term, command), style);
}

/// Returns a painter of logs whose column 0 is this rectangle.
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
