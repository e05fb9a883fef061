//! Writes texts: as SVG in a picture, and as HTML for a page's captions.
//!
//! A *run* is a piece of text in one style: the caption `A **leads**` has a plain run and a strong one. [`Svg`] only writes
//! elements and escapes text, so it serves for the HTML too.

use raftarium_runs::svg::typeset::Font;
use raftarium_runs::svg::{Colours, Element, Svg};

use super::colour_of;
use crate::story::painter::content::descriptions::ColumnDetails;
use crate::story::painter::content::styled::{Level, StyledRun, StyledText, TextStyle};
use crate::story::painter::drawing::Lettering;

/// Typst knows no generic families, but has the second font built in.
const CODE_FAMILY: &str = "monospace, DejaVu Sans Mono";

/// Returns a caption or a question as HTML, which the browser wraps.
pub(crate) fn html(text: &StyledText) -> String {
    let mut html = Svg::default();
    for run in text.runs(0..text.characters.len()) {
        let mut markup = escaped(&run.words);
        match run.style.level {
            Level::Baseline => {}
            Level::Subscript => markup = wrapped("sub", markup),
            Level::Superscript => markup = wrapped("sup", markup),
        }
        if run.style.is_code {
            markup = wrapped("code", markup);
        }
        if run.style.is_emphasised {
            markup = wrapped("em", markup);
        }
        if run.style.is_strong {
            markup = wrapped("strong", markup);
        }
        html.append(markup);
    }
    html.into_markup()
}

pub(super) fn label(svg: &mut Svg, colours: &Colours, lettering: Lettering, words: &str) {
    begin_text(svg, lettering, words).fill(colour_of(colours, lettering.ink));
}

pub(super) fn styled_line(
    svg: &mut Svg,
    colours: &Colours,
    lettering: Lettering,
    runs: &[StyledRun],
) {
    begin_line(svg, colours, lettering).containing(spans(runs, lettering.font));
}

pub(super) fn right_to_left_line(
    svg: &mut Svg,
    colours: &Colours,
    lettering: Lettering,
    words: &str,
) {
    begin_line(svg, colours, lettering)
        .set("text-anchor", "end")
        .containing(escaped(words).right_to_left());
}

fn begin_line<'a>(svg: &'a mut Svg, colours: &Colours, lettering: Lettering) -> Element<'a> {
    // Without `xml:space`, a viewer may drop the spaces at the ends of a run.
    begin_text(svg, lettering, "")
        .set("class", "caption-line")
        .set("xml:space", "preserve")
        .fill(colour_of(colours, lettering.ink))
}

/// Returns the contents of a line, with a `tspan` for each run that needs attributes.
fn spans(runs: &[StyledRun], font: Font) -> Svg {
    // Even a subscript must stay legible in print.
    let subscript_size = (font.size * 4 / 5).max(Font::SMALL.size);
    let mut line = Svg::default();
    let mut previous_drop = 0;
    for StyledRun { words, style } in runs {
        // Not all viewers know `baseline-shift`. But `dy` also moves the following text, so the next run moves back.
        let drop = match style.level {
            Level::Baseline => 0,
            Level::Subscript => font.size / 4,
            Level::Superscript => -font.size / 3,
        };
        if *style == TextStyle::default() && drop == previous_drop {
            line.characters(words);
        } else {
            line.element("tspan")
                .set_if(drop != previous_drop, "dy", drop - previous_drop)
                .set_if(style.level != Level::Baseline, "font-size", subscript_size)
                .set_if(style.is_code, "font-family", CODE_FAMILY)
                .set_if(style.is_strong, "font-weight", 700)
                .set_if(style.is_emphasised, "font-style", "italic")
                .containing(escaped(words));
        }
        previous_drop = drop;
    }
    line
}

/// Writes the invisible descriptions of a column, which the page shows on request.
pub(super) fn details(svg: &mut Svg, details: &ColumnDetails) {
    svg.element("desc")
        .set("class", "sentence")
        .containing(escaped(&details.sentences));
    for line in &details.fields {
        svg.element("desc")
            .set("class", "fields")
            .containing(escaped(line));
    }
}

fn begin_text<'a>(svg: &'a mut Svg, lettering: Lettering, words: &str) -> Element<'a> {
    let text = svg.text(lettering.at.x, lettering.at.y, lettering.font, words);
    if lettering.is_centred {
        text.centred()
    } else {
        text
    }
}

fn escaped(words: &str) -> Svg {
    let mut markup = Svg::default();
    markup.characters(words);
    markup
}

fn wrapped(tag: &'static str, content: Svg) -> Svg {
    let mut markup = Svg::default();
    markup.element(tag).containing(content);
    markup
}
