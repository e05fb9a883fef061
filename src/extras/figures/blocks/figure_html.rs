//! The parts that stories and tables have in common on a built page: the outermost element, the widths and the colours.
//!
//! A *built* page is one that mdBook or pandoc writes, and a *figure* is the HTML that replaces a story or a table there.
//!
//! A figure needs no wasm, and can be read without scripts. Its elements are mostly `div`s with classes that begin
//! with `raft-`, because the author's site styles paragraphs, figures and common class names.

use raftarium_runs::svg::Colours;
use raftarium_sentence::sentence;

use super::html::{Element, Html, div};
use super::{BlockKind, BlockOptions, Locale};
use crate::story::Layout;

/// The width of a picture in a column of notes. A figure holds its pictures at both widths, and `figure.css.ts` shows
/// the one that fits.
pub(super) const WIDE: i32 = 688;
/// The width of a picture on a phone.
pub(super) const NARROW: i32 = 328;

/// Puts the drawing of a block into the figure's outermost element. `text` is the block as its author wrote it.
/// `script` is the address of the script that runs live clusters, if the author serves it.
pub(super) fn wrap(
    drawing: Html,
    kind: BlockKind,
    text: &str,
    options: &BlockOptions,
    locale: Locale,
    script: Option<&str>,
) -> Html {
    // MathJax 2 and 3 would take parts of a caption for formulas.
    let mut figure = Element::new("div").class("raft-figure tex2jax_ignore mathjax_ignore");
    if let Some(id) = &options.id {
        figure = figure.set("id", id);
    }
    figure = figure.set("lang", locale.code);
    if let Some(width) = options.width {
        figure = figure.set("style", &format!("--_widest:{width}px"));
    }
    if options.layout == Some(Layout::Slide) {
        figure = figure.set("data-layout", "slide");
    }
    // A printed deck then has only this step.
    if let Some(step) = options.step {
        figure = figure.set("data-chosen-step", &step.to_string());
    }
    if let Some(theme) = &options.theme {
        figure = figure.set("data-raft-theme", theme);
    }
    // The rest serves `live.ts`, which replaces the figure by a `<raft-story>` or `<raft-logs>` with the same text when
    // the reader needs a running cluster.
    if options.shows_answers() {
        figure = figure.set("data-answers", "shown");
    }
    let link = script.map_or_default(script_link);
    figure
        .set("data-tag", kind.tag())
        .set("data-text", text)
        .set("data-failed", &locale.plain(&sentence!(not_loaded)))
        .containing(link + div("raft-box", drawing))
        .safe_from_templates()
}

/// Returns colours that follow the page's theme, through the variables of `figure.css.ts`.
pub(super) fn page_colours() -> Colours {
    let is_dark = false;
    let mut colours = Colours::of(is_dark);
    for (name, colour) in colours.themed() {
        *colour = format!("var(--_{name})");
    }
    colours
}

/// Keeps the script's address in a link, which generators correct when they move a page, as mdBook does for printing.
fn script_link(address: &str) -> Html {
    Element::new("a")
        .class("raft-script")
        .set("href", address)
        .set("hidden", "")
        .containing(Html::default())
}
