//! Writes texts: as SVG in a picture, and as HTML for a page's captions.
//!
//! A *run* is a piece of text in one style: the caption `A **leads**` has a plain run and a strong one. [`Svg`] only writes
//! elements and escapes text, so it serves for the HTML too.

use super::colour_of;
use crate::story::painter::content::descriptions::ColumnDetails;
use crate::story::painter::content::styled::{StyledRun, StyledText, TextStyle};
use crate::story::painter::drawing::Lettering;
use crate::svg::{Colours, Element, Svg};

/// Returns a caption or a question as HTML, which the browser wraps.
pub(crate) fn html(text: &StyledText) -> String {
    let mut html = Svg::default();
    for run in text.runs(0..text.characters.len()) {
        let mut markup = escaped(&run.words);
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
    let mut line = Svg::default();
    for StyledRun { words, style } in runs {
        if *style == TextStyle::default() {
            line.characters(words);
        } else {
            line.element("tspan")
                .set_if(style.is_code, "font-family", "monospace")
                .set_if(style.is_strong, "font-weight", 700)
                .set_if(style.is_emphasised, "font-style", "italic")
                .containing(escaped(words));
        }
    }
    // Without `xml:space`, a viewer may drop the spaces at the ends of a run.
    begin_text(svg, lettering, "")
        .set("class", "caption-line")
        .set("xml:space", "preserve")
        .fill(colour_of(colours, lettering.ink))
        .containing(line);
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
