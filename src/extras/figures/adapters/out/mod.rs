//! Replaces the stories and tables of one page by images, for `raftarium notes --out`.
//!
//! The first story of `week1.md` gets these files beside the page:
//!
//! | case | files | markup |
//! |---|---|---|
//! | usually | `raft-week1.md-1.svg`, and `…-1-narrow.svg` for phones | a `<picture>` around the image |
//! | the site's generator needs plain images, see `site` | `raft-week1.md-1.svg`, narrow enough for a phone | an image |
//! | `--layout slide`, see `slides` | `…-1-1.svg`, `…-1-2.svg` and so on | an image on each slide |

pub(super) mod site;
mod slides;

use std::path::Path;

use clap::ValueEnum;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use slides::MarkdownDeck;

use super::copy::NotesCopy;
use super::pages::page::{FoundBlock, NotesPage};
use super::sources::NotesFile;
use crate::blocks::{Block, BlockKind, Image, Locale, Severity};
use crate::story::{Layout, SlideArea};

const ESCAPED_IN_NAME: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.');
/// A prefix is already an address, and keeps the signs that divide one.
const ESCAPED_IN_PREFIX: &AsciiSet = &ESCAPED_IN_NAME.remove(b'/').remove(b':').remove(b'%');
/// The width of the text on a phone of 360 pixels.
const PHONE_WIDTH: i32 = 328;
/// The width of a picture that serves all screens. A phone shrinks its labels from 12 pixels to about 10.
const SHARED_WIDTH: i32 = 400;
const NESTED: &str = "This story needs whole slides, which breaks the columns, list or quotation around it. Move it out of them.";
/// The room for a table on a slide, which leaves a line or two for text.
const TABLE_AREA: SlideArea = SlideArea {
    height: 400,
    ..SlideArea::MARP
};

/// The way in which a story suits both phones and laptops.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum ImageStyle {
    /// A wide and a narrow image, in HTML's element `picture`.
    Responsive,
    /// One narrow image, without HTML.
    Plain,
}

/// The author's choices for all images.
#[derive(Clone, Copy)]
pub(super) struct ImageSettings<'a> {
    pub(super) style: ImageStyle,
    /// `light` or `dark`, for the blocks that name no theme.
    pub(super) theme: Option<&'a str>,
    /// The address at which the copy's folder is served. Without it, addresses are relative to the page.
    pub(super) prefix: Option<&'a str>,
}

/// Draws the blocks of one page in their order, and adds the images to the copy.
pub(super) struct PageImages<'a> {
    source: &'a NotesFile,
    settings: ImageSettings<'a>,
    copy: &'a mut NotesCopy,
    /// Absent for HTML, in which we cannot begin a slide.
    deck: Option<MarkdownDeck<'a>>,
    /// The number of the current block, from 1.
    number: usize,
    /// The offset after the last story that was spread over slides.
    slides_end: usize,
}

impl<'a> PageImages<'a> {
    pub(super) fn new(
        source: &'a NotesFile,
        page: &'a NotesPage,
        settings: ImageSettings<'a>,
        copy: &'a mut NotesCopy,
    ) -> Self {
        Self {
            source,
            settings,
            copy,
            deck: page.is_markdown.then(|| MarkdownDeck::read(&page.text)),
            number: 0,
            slides_end: 0,
        }
    }

    /// Returns the markup that replaces a block, unless the block has an error.
    pub(super) fn draw(
        &mut self,
        found: &FoundBlock,
        block: &mut Block,
        locale: Locale,
    ) -> Option<String> {
        self.number += 1;
        if let Some(theme) = self.settings.theme {
            block.default_to_theme(theme);
        }
        if block.layout() == Layout::Slide && found.takes_markdown {
            return self.on_slides(found, block, locale);
        }
        if self.settings.style == ImageStyle::Plain {
            block.default_to_width(SHARED_WIDTH);
        }
        let image = block.image(locale)?;
        let address = self.add(&image, "");
        // A table has only one shape.
        let is_wide_story = found.kind == BlockKind::Story && image.width > SHARED_WIDTH;
        if self.settings.style == ImageStyle::Plain || !is_wide_story {
            return Some(found.image_markup(&image, &address));
        }
        let narrow = self.add(&block.image_of_width(PHONE_WIDTH, locale)?, "-narrow");
        Some(found.picture_markup(&image, &address, &narrow))
    }

    fn on_slides(
        &mut self,
        found: &FoundBlock,
        block: &mut Block,
        locale: Locale,
    ) -> Option<String> {
        let mut images = block.slides(SlideArea::MARP, locale)?;
        // A table is small enough to share its slide.
        if found.kind == BlockKind::Table {
            let image = images.pop()?.enlarged_within(TABLE_AREA);
            let address = self.add(&image, "");
            return Some(found.image_markup(&image, &address));
        }
        let mut lines = Vec::new();
        for (slide, image) in (1..).zip(images) {
            let address = self.add(&image, &format!("-{slide}"));
            lines.push(found.image_markup(&image, &address));
        }
        let deck = self.deck.as_ref()?;
        if deck.is_nested(&found.range) {
            block.note(None, Severity::Warning, NESTED);
        }
        let markdown = deck.spread(&found.range, &lines, self.slides_end);
        self.slides_end = found.range.end;
        Some(markdown)
    }

    /// Puts an image of the current block beside the page, and returns its address.
    fn add(&mut self, image: &Image, suffix: &str) -> String {
        let page = &self.source.relative;
        let page_name = page.file_name().unwrap_or_default().display();
        // Jekyll publishes no file whose name begins with `_`, as that of a page may.
        let name = format!("raft-{page_name}-{}{suffix}.svg", self.number);
        let file = page.with_file_name(&name);
        self.copy.add_image(self.source, &file, &image.svg);
        match self.settings.prefix {
            Some(prefix) => address_below(prefix, &file),
            None => address_below(".", Path::new(&name)),
        }
    }
}

/// Joins `/notes/` and `week 1/a.svg` into `/notes/week%201/a.svg`.
fn address_below(prefix: &str, file: &Path) -> String {
    let prefix = prefix.trim_end_matches('/');
    let mut address = utf8_percent_encode(prefix, ESCAPED_IN_PREFIX).to_string();
    for name in file {
        address.push('/');
        address.extend(utf8_percent_encode(
            &name.to_string_lossy(),
            ESCAPED_IN_NAME,
        ));
    }
    address
}
