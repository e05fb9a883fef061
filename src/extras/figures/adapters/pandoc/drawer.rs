//! Checks and draws one story or table of pandoc's document, and collects the errors and warnings.
//!
//! pandoc does not usually say where a block is written. So a message begins with the best place that is known:
//!
//! | case | place |
//! |---|---|
//! | Quarto has started pandoc, and its file has a block with the same text | `week1.qmd:12` |
//! | pandoc supplies a position, with its extension `sourcepos` | `week1.md:12` |
//! | otherwise, the block's number, and the line within the block | `block 3:2` |
//!
//! A *block* is one story or table, and `MarkedCode` is its code block as pandoc passes it. Quarto is a publishing tool
//! that runs pandoc.

use std::path::Path;

use serde_json::Value;

use super::code::{MarkedCode, SourcePosition};
use super::nodes;
use super::pictures::Pictures;
use super::target::{Medium, Target};
use crate::adapters::Host;
use crate::adapters::origins::BlockOrigins;
use crate::adapters::pages::page::FoundBlock;
use crate::adapters::report::{NotesReport, PageSettings};
use crate::blocks::{Block, BlockKind, Image, Locale, Severity};
use crate::story::{Layout, SlideArea};
use crate::translation::Language;

const LOST_TABS: &str =
    "If this table has tabs, give pandoc `--preserve-tabs`. Otherwise it turns them into spaces.";

/// The things that all blocks of a document share.
pub(super) struct Drawer<'a> {
    /// The output format.
    pub(super) target: Target<'a>,
    /// Converts the pictures for that format, and keeps their files until the end.
    pub(super) pictures: Pictures<'a>,
    /// Present if Quarto has started pandoc.
    quarto: Option<QuartoDocument>,
    settings: PageSettings,
    /// The number of stories and tables so far.
    block_count: usize,
    report: NotesReport,
}

/// The author's file, which Quarto names although pandoc does not.
struct QuartoDocument {
    name: String,
    /// The lines of the blocks in that file, if it can be read.
    origins: Option<BlockOrigins>,
}

impl<'a> Drawer<'a> {
    pub(super) fn new(host: &'a dyn Host, target: Target<'a>, metadata: &Value) -> Self {
        let language = Language::find(&nodes::text_of(&metadata["lang"]));
        let layout = match target.medium {
            Medium::WebSlides | Medium::PowerPoint | Medium::Beamer => Layout::Slide,
            Medium::WebPage | Medium::Paper | Medium::FlowingText => Layout::Page,
        };
        Self {
            target,
            pictures: Pictures::new(host, target),
            quarto: QuartoDocument::from_environment(host),
            settings: PageSettings {
                language: language.unwrap_or_default(),
                // pandoc writes this setting as `{"t": "MetaBool", "c": true}`.
                shows_answers: metadata["raftarium-answers"]["c"] == true,
                layout,
            },
            block_count: 0,
            report: NotesReport::default(),
        }
    }

    /// Checks a block, and returns the result of `draw`, which is nothing for a block with an error.
    pub(super) fn draw<T>(
        &mut self,
        code: &MarkedCode,
        draw: impl FnOnce(&mut Block, Locale) -> Option<T>,
    ) -> Option<T> {
        self.block_count += 1;
        let (file, found) = self.locate(code);
        for warning in &code.info.warnings {
            self.report.warn(&file, found.lines.opening, warning);
        }
        let drawing = self.report.draw(&file, &found, self.settings, draw);
        // A table from a spreadsheet has tabs between its cells. If a table fails and has several spaces in a row,
        // pandoc may have replaced those tabs.
        if drawing.is_none() && code.kind == BlockKind::Table && code.text.contains("  ") {
            self.report.warn(&file, found.lines.opening, LOST_TABS);
        }
        drawing
    }

    /// Checks a block, and draws a picture for each of its slides.
    pub(super) fn slides(&mut self, code: &MarkedCode, mut area: SlideArea) -> Option<Vec<Image>> {
        // This applies an author's `width=50%`.
        area.width = code.share_of(area.width);
        self.draw(code, |block, locale| block.slides(area, locale))
    }

    /// Checks a block, and says why it is not drawn.
    pub(super) fn leave_out(&mut self, code: &MarkedCode, reason: &str) {
        self.draw(code, |block, _| {
            block.note(None, Severity::Warning, reason);
            Some(())
        });
    }

    /// Adds a warning that belongs to no block.
    pub(super) fn warn(&mut self, position: Option<&SourcePosition>, message: &str) {
        let file = match (position, &self.quarto) {
            (Some(position), _) => &position.file,
            (None, Some(quarto)) => &quarto.name,
            (None, None) => "the document",
        };
        let line = position.map(|position| position.line);
        self.report.warn(file, line, message);
    }

    pub(super) fn shows_answers(&self) -> bool {
        self.settings.shows_answers
    }

    /// Returns all errors and warnings, and the pictures, whose files are not written yet.
    pub(super) fn finish(mut self) -> (NotesReport, Pictures<'a>) {
        if let Some(warning) = self.pictures.warning() {
            self.warn(None, warning);
        }
        (self.report, self.pictures)
    }

    /// Returns the name of a block's file, and the block with its lines there. It tries the three cases at the top of
    /// this file in their order.
    fn locate(&mut self, code: &MarkedCode) -> (String, FoundBlock) {
        let opening = code.position.as_ref().map(|position| position.line);
        // The filter replaces nodes, and so needs no range of bytes.
        let no_bytes = 0..0;
        let mut found = FoundBlock::fenced(code.kind, code.text.clone(), no_bytes, opening);
        found.attributes.clone_from(&code.info.attributes);
        if let Some(quarto) = &mut self.quarto
            && let Some(origins) = &mut quarto.origins
            && let Some(lines) = origins.take_lines(&found)
        {
            found.lines = lines;
            return (quarto.name.clone(), found);
        }
        match &code.position {
            Some(position) => (position.file.clone(), found),
            None => (format!("block {}", self.block_count), found),
        }
    }
}

impl QuartoDocument {
    fn from_environment(host: &dyn Host) -> Option<Self> {
        let name = host.variable("QUARTO_DOCUMENT_FILE")?;
        let origins = host
            .variable("QUARTO_DOCUMENT_PATH")
            .and_then(|folder| BlockOrigins::of(host, &Path::new(&folder).join(&name)));
        Some(Self { name, origins })
    }
}
