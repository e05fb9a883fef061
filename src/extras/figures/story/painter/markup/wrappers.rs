//! Writes the elements around drawings: the root of a file, or the HTML that `painter/screen.rs` describes.

use raftarium_runs::svg::Svg;
use raftarium_runs::svg::typeset::Font;

use super::{Theme, write};
use crate::story::painter::drawing::SizedDrawing;
use crate::story::painter::layout::grid::Arrangement;
use crate::story::painter::layout::strip::PlayingBand;

const PIXELS_PER_EM: i32 = 16;

/// Returns a complete SVG file.
pub(crate) fn file(content: Svg, width: i32, height: i32, title: &str, language: &str) -> String {
    let mut file = Svg::default();
    file.root(width, height)
        .in_language(language)
        .titled(title)
        .containing(content);
    file.into_file()
}

/// Returns a step's picture as HTML: the bands into which its lifelines wrap, and the roles, logs and stores.
pub(crate) fn picture(
    arrangement: Arrangement,
    bands: &[PlayingBand],
    state: &SizedDrawing,
    theme: Theme,
) -> String {
    let mut parts = Svg::default();
    for band in bands {
        let mut lifelines = inline("names", &band.names, theme);
        lifelines.append(inline("columns", &band.columns, theme));
        parts
            .element("div")
            .set("class", "band")
            .containing(lifelines);
        if let Some(continuation) = &band.continuation {
            parts.append(inline("continuation", continuation, theme));
        }
    }
    parts.append(inline("state", state, theme));
    let class = match arrangement {
        Arrangement::Beside => "picture beside",
        Arrangement::Below => "picture below",
        Arrangement::Alone => "picture alone",
    };
    let mut picture = Svg::default();
    picture.element("div").set("class", class).containing(parts);
    picture.into_markup()
}

/// Wraps a drawing in an `svg` element whose size follows the page's font.
pub(crate) fn inline(class: &str, part: &SizedDrawing, theme: Theme) -> Svg {
    // `Svg::text` omits the font size if it is the usual one, so texts must inherit it. It is set on an inner group,
    // because on the `svg` element it would change the `em` in which the width and the height are given.
    let mut content = Svg::default();
    content
        .group(write(&part.drawing, theme))
        .set("font-size", Font::SMALL.size);
    let mut svg = Svg::default();
    svg.element("svg")
        .set("class", class)
        .set(
            "viewBox",
            format_args!("0 0 {} {}", part.width, part.height),
        )
        .set("width", in_em(part.width))
        .set("height", in_em(part.height))
        .containing(content);
    svg
}

/// Writes a length such as `1.5000em`. Four decimals hold any sixteenth exactly.
fn in_em(pixels: i32) -> String {
    let whole = pixels / PIXELS_PER_EM;
    let decimals = pixels % PIXELS_PER_EM * 10_000 / PIXELS_PER_EM;
    format!("{whole}.{decimals:04}em")
}
