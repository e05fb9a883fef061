//! Checks and draws the stories and tables of course notes while the notes are built. This module serves
//! `raftarium notes`, its adapters and the plugin for markdown-it, and is not a stable interface.
//!
//! A *block* is the text of one story, such as `A wins`, or of one table of logs. A *doubt* is a warning to its author.
//!
//! | module | job |
//! |---|---|
//! | `options` | the author's choices for one block |
//! | `block`, `finding` | check a [`Block`], and list its errors and doubts |
//! | `still`, `image` | draw it as SVG files with alternative text |
//! | `figure_html`, `story_html`, `slide_html`, `table_html` | draw it as HTML, which `www/src/app/notes/` styles and plays |
//! | `frames` | lists what the reader of a built story sees, from press to press |
//! | [`controls`] | a story's buttons and questions |
//! | `html` | the type of markup, which escapes all text |
//!
//! `<raft-story>` gets its options, controls and legends from here too.
//!
//! The callers find the blocks. So no parser of Markdown or HTML enters a wasm module that readers download.

// This generated file lets the submodules write `sentence!(key, …)` for the sentences of `src/text/en/notes.json`.
include!(concat!(env!("OUT_DIR"), "/notes.rs"));

mod block;
pub mod controls;
mod figure_html;
mod finding;
mod frames;
mod html;
mod image;
mod options;
mod slide_html;
mod still;
mod story_html;
mod table_html;

pub use block::{Block, BlockKind};
pub(crate) use finding::BlockFinding;
pub use finding::Severity;
pub use frames::legend_before;
pub(crate) use html::Html;
pub use image::Image;
pub use options::BlockOptions;
use raftarium_runs::svg::Translate;
use raftarium_sentence::Text;
use raftarium_text::printable::one_line;
pub(crate) use still::PrintedFigure;
pub use still::Sheet;
pub use story_html::printed_pictures;

/// The width of a printed picture, in pixels. The smallest text then keeps 7 pt, even if the page shrinks the picture
/// to 15 cm.
pub const PAPER_WIDTH: i32 = 660;

/// The language in which a block is drawn.
#[derive(Clone, Copy)]
pub struct Locale<'a> {
    /// The code, such as `zh-Hans`.
    pub code: &'a str,
    /// The function that writes this language.
    pub translate: Translate<'a>,
}

impl Locale<'_> {
    /// Translates a text into one line of plain text.
    fn plain(self, text: &Text) -> String {
        one_line(&(self.translate)(text))
    }

    /// Translates a text, and escapes it.
    fn html(self, text: &Text) -> Html {
        Html::text(&(self.translate)(text))
    }
}
