//! `pandoc --filter raftarium`: a filter, which gets the document as JSON and returns it with figures.
//!
//! The document is a tree of nodes such as `{"t": "CodeBlock", "c": […]}`, with a type and contents. Each code block that
//! is marked `raft-story` or `raft-logs` is replaced by a figure that suits the output format. Quarto is a publishing tool
//! that runs pandoc, and so this filter too.
//!
//! | module | job |
//! |---|---|
//! | `target` | knows what each output format needs |
//! | `nodes` | reads and makes nodes |
//! | `code`, `missed` | find our code blocks, and those that pandoc has read as something else |
//! | `drawer` | checks and draws one block |
//! | `pictures` | converts a picture, and gives it an address |
//! | `web`, `paper`, `paper_width`, `typst` | make the figure for a web page, or for a document with pages |
//! | `deck` | divides the document into slides |
//! | `powerpoint`, `beamer`, `slide_room` | put the figures onto those slides |

mod beamer;
mod code;
mod deck;
mod drawer;
mod missed;
mod nodes;
mod paper;
mod paper_width;
mod pictures;
mod powerpoint;
mod slide_room;
mod target;
mod typst;
mod web;

use std::ffi::OsString;
use std::io::Write;
use std::path::Path;

use deck::WrittenSlide;
use drawer::Drawer;
use serde_json::Value;
use target::{Medium, Target};
use web::WebPage;

use super::solutions::SolutionRule;
use super::{AdapterError, Host, Verdict, live, write_json};
use crate::translation::Language;

/// The names in the metadata by which an author sets up the filter.
const SETTINGS: [&str; 2] = ["raftarium-answers", "raftarium-script"];

/// Returns the output format, if pandoc has started the program as a filter. pandoc passes no other argument.
pub fn format(host: &dyn Host, arguments: &[OsString]) -> Option<String> {
    let is_set = |name| host.variable(name).is_some();
    match arguments {
        [format] if is_set("PANDOC_VERSION") && is_set("PANDOC_READER_OPTIONS") => {
            format.to_str().map(String::from)
        }
        _ => None,
    }
}

/// Reads the document from the standard input, and writes it to `out` with its figures.
///
/// # Errors
/// If the document or a block cannot be read, or an output cannot be written.
pub fn run(host: &dyn Host, format: &str, out: &mut impl Write) -> Result<Verdict, AdapterError> {
    let input = host
        .standard_input()
        .map_err(|error| AdapterError::unread(Path::new("pandoc's document"), &error))?;
    let mut document: Value = serde_json::from_slice(&input)
        .map_err(|error| AdapterError::option("pandoc's document", error))?;
    let metadata = document["meta"].clone();
    let mut drawer = Drawer::new(host, Target::new(host, format, &document), &metadata);

    warn_of_unknown_settings(&metadata, &mut drawer);
    if let Some(blocks) = document.get_mut("blocks") {
        for missed in missed::all_in(blocks) {
            drawer.warn(missed.position.as_ref(), &missed.message);
        }
        draw_figures(blocks, &metadata, &mut drawer);
    }

    // A web page may need our script, for tags such as `<raft-cluster>`. Other formats cannot run it.
    let medium = drawer.target.medium;
    let solutions = SolutionRule::for_build(drawer.shows_answers(), "`raftarium-answers: true`");
    let (mut report, pictures) = drawer.finish();
    if matches!(medium, Medium::WebPage | Medium::WebSlides) {
        let script = nodes::text_of(&metadata["raftarium-script"]);
        let language = Language::find(&nodes::text_of(&metadata["lang"])).unwrap_or_default();
        live::pandoc::finish_web_page(
            host,
            &mut document,
            &script,
            language,
            solutions,
            &mut report,
        );
    } else {
        live::pandoc::finish_other_format(&document, &mut report);
    }
    if medium == Medium::FlowingText {
        live::pandoc::check_kept_tags(&document, solutions, &mut report);
    }
    // After an error, pandoc writes no document.
    if report.error_count() == 0 {
        pictures.write_files()?;
    }
    report.print_findings(&mut host.standard_error())?;
    write_json(&document, out)?;
    report.exit()
}

fn warn_of_unknown_settings(metadata: &Value, drawer: &mut Drawer) {
    let Some(settings) = metadata.as_object() else {
        return;
    };
    for name in settings.keys() {
        if name.starts_with("raftarium") && !SETTINGS.contains(&name.as_str()) {
            let known = SETTINGS.join(" and ");
            let message = format!("The setting {name:?} is ignored: there are only {known}.");
            drawer.warn(None, &message);
        }
    }
}

/// Replaces our code blocks. `blocks` is the document's body: its list of paragraphs, headings and so on.
fn draw_figures(blocks: &mut Value, metadata: &Value, drawer: &mut Drawer) {
    match drawer.target.medium {
        Medium::WebPage | Medium::WebSlides => {
            WebPage::new(metadata).draw_figures(blocks, metadata, drawer);
        }
        Medium::Paper | Medium::FlowingText => {
            code::replace_in(blocks, &mut |code| paper::figure(code, drawer));
        }
        Medium::PowerPoint => draw_deck(blocks, metadata, drawer, powerpoint::draw),
        Medium::Beamer => {
            let area = slide_room::below_heading(metadata);
            draw_deck(blocks, metadata, drawer, |slide, drawer| {
                beamer::draw(slide, area, drawer)
            });
        }
    }
}

/// Replaces each slide that has a story or a table by the blocks that `draw_slide` returns.
fn draw_deck(
    blocks: &mut Value,
    metadata: &Value,
    drawer: &mut Drawer,
    draw_slide: impl Fn(WrittenSlide, &mut Drawer) -> Vec<Value>,
) {
    let mut deck = Vec::new();
    for mut slide in deck::slides_of(nodes::children(blocks), metadata) {
        let in_notes = slide.remove_figures_from_notes();
        if slide.body.iter().any(code::is_in) {
            deck.extend(draw_slide(slide, drawer));
        } else {
            deck.extend(slide.into_blocks());
        }
        for code in in_notes {
            let reason = "This block is left out, because a speaker's notes take only text.";
            drawer.leave_out(&code, reason);
        }
    }
    *blocks = deck.into();
}
