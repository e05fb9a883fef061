//! The painter's third step writes a [`Drawing`] as SVG. It chooses colours, strokes and attributes, and moves nothing.
//!
//! For example, B's tick for entry 1 arrives as `Sign(Acceptance, point(33, 98))`, in a group that stands for the
//! reply. In the light theme, the sign becomes:
//!
//! ```text
//! <circle cx="33" cy="98" r="7" fill="#ffffff" stroke="#161b22" stroke-width="1"/>
//! <path d="M33 98m-3.5 0l2.5 3l4.5 -5.5" fill="none" stroke="#161b22" stroke-width="1.7"/>
//! ```
//!
//! The group becomes a `<g>` whose `data-message` is the reply's ID. [`Svg`] escapes all texts.
//!
//! | module | writes |
//! |---|---|
//! | `signs`, `lines`, `boxes`, `text` | these kinds of shapes |
//! | `wrappers` | the elements around a drawing, for a file or for a page |

mod boxes;
mod lines;
mod signs;
pub(super) mod text;
pub(super) mod wrappers;

use raftarium_runs::svg::log::CellSizes;
use raftarium_runs::svg::{Colours, Element, Svg};

use super::content::state::Period;
use super::drawing::{Drawing, GroupKind, Ink, Shape};

/// The values that the third step needs besides a drawing.
#[derive(Clone, Copy)]
pub(crate) struct Theme<'a> {
    pub colours: &'a Colours,
    /// The sizes inside a log's cell, which `svg::log` writes alike for stories and for tables.
    pub cell: &'a CellSizes,
}

/// Returns the elements of a drawing.
pub(super) fn write(drawing: &Drawing, theme: Theme) -> Svg {
    let mut svg = Svg::default();
    for shape in &drawing.shapes {
        write_shape(&mut svg, shape, theme);
    }
    svg
}

fn write_shape(svg: &mut Svg, shape: &Shape, theme: Theme) {
    let colours = theme.colours;
    match shape {
        Shape::Label(lettering, words) => text::label(svg, colours, *lettering, words),
        Shape::StyledLine(lettering, runs) => text::styled_line(svg, colours, *lettering, runs),
        Shape::RightToLeftLine(lettering, words) => {
            text::right_to_left_line(svg, colours, *lettering, words);
        }
        Shape::Details(details) => text::details(svg, details),
        Shape::Sign(sign, centre) => signs::write(svg, colours, *sign, *centre),
        Shape::Horizontal { kind, span, y } => lines::horizontal(svg, colours, *kind, span, *y),
        Shape::Shaft { start, route, pen } => lines::shaft(svg, colours, *start, *route, *pen),
        Shape::Arrowhead { tip, angle, ink } => lines::arrowhead(svg, colours, *tip, *angle, *ink),
        Shape::Hairline { from, to, ink } => lines::hairline(svg, colours, *from, *to, *ink),
        Shape::Pointer { start, turn, end } => lines::pointer(svg, colours, *start, *turn, *end),
        Shape::Box(kind, rect) => boxes::write(svg, theme, *kind, *rect),
        Shape::Entry {
            rect,
            term,
            command,
            style,
        } => boxes::entry(svg, theme, *rect, *term, command, *style),
        Shape::Group {
            kind,
            origin,
            content,
        } => {
            let group = with_kind(svg.group(write(content, theme)), *kind);
            if let Some(origin) = origin {
                group.at(origin.x, origin.y);
            }
        }
    }
}

fn with_kind(group: Element<'_>, kind: GroupKind) -> Element<'_> {
    match kind {
        GroupKind::Plain => group,
        GroupKind::Mark => group.set("class", "ring-words"),
        GroupKind::Legend => group.set("class", "legend"),
        GroupKind::Earlier => group.set("class", "earlier").set("opacity", "0.45"),
        GroupKind::Message(id) => group.set("data-message", id),
        GroupKind::Exchange(period) => with_period(group.set("class", "exchange"), period),
        GroupKind::Replica(period) => with_period(group.set("class", "replica"), period),
        GroupKind::Timed(period) => with_period(group, period),
    }
}

/// Sets the period in which the page shows a group, counted in the columns that have played (see `painter/screen.rs`).
/// Without a script, the markup shows the end of the step, so a group that ends is hidden.
fn with_period(group: Element<'_>, period: Period) -> Element<'_> {
    let group = group.set("data-from", period.from);
    match period.until {
        Some(until) => group.set("data-until", until).set("display", "none"),
        None => group,
    }
}

fn colour_of(colours: &Colours, ink: Ink) -> &str {
    match ink {
        Ink::Normal => &colours.ink,
        Ink::Muted => &colours.muted,
        Ink::Faint => &colours.line,
        Ink::Accent => &colours.accent,
        Ink::Danger => &colours.danger,
        Ink::Success => &colours.success,
    }
}
