//! Checks and draws the stories and tables of course notes while the notes are built. This module serves
//! `raftarium notes`, its adapters and the plugin for markdown-it, and is not a stable interface.
//!
//! | module | job |
//! |---|---|
//! | `options` | the author's choices for one block |
//! | `block` | reads a [`Block`], and lists its errors and doubts |
//! | `image` | draws it as SVG files with alternative text |
//! | `html`, `story_html`, `table_html` | draw it as HTML, which `www/src/app/notes/` styles and plays |
//!
//! The callers find the blocks. So no parser of Markdown or HTML enters a wasm module.

// The submodules use the macro that this defines.
include!(concat!(env!("OUT_DIR"), "/notes.rs"));

mod block;
mod html;
mod image;
mod options;
mod story_html;
mod table_html;

pub use block::{Block, BlockKind, Finding, Severity};
pub use html::escaped;
pub use image::Image;

use crate::svg::Translate;

/// At this width the smallest text keeps 7 pt, even if the page shrinks the picture to 15 cm.
pub const PAPER_WIDTH: i32 = 660;

/// The language in which a block is drawn.
#[derive(Clone, Copy)]
pub struct Locale<'a> {
    /// The code, such as `zh-Hans`.
    pub code: &'a str,
    /// The function that writes this language.
    pub translate: Translate<'a>,
}
