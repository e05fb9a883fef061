//! Draws a *block*, which is a story or a table, as still pictures for the places that run no scripts.
//!
//! | method | place | a story with five steps gives |
//! |---|---|---|
//! | [`Block::image`] | a web page, such as one on GitHub | one picture |
//! | [`Block::printed`] | paper | one picture, or several if it is taller than a page |
//! | [`Block::slides`] | slides | five pictures, or more if a step is long or has a question |
//!
//! A table is always one picture. Each method returns nothing for a block with an error, and may add findings.
//!
//! *Findings* are the errors and warnings for the author. A story has two *views*: its lifelines show the messages
//! between the replicas, and its logs show their entries. The `Painter` makes the SVG for both.

use super::block::BlockContent;
use super::image::{self, Image};
use super::{Block, Locale, Severity};
use crate::story::{Layout, Painter, PictureOptions, SlideArea, SlidePaging, StoryView};
use crate::tables::Findings;

/// A table's sentences have 12 pixels. A slide must enlarge them to this share at least, or the author is warned.
const TABLE_PERCENT_MIN: i32 = 115;

/// The room for a picture on a sheet of paper, in the picture's own pixels.
#[derive(Clone, Copy)]
pub struct Sheet {
    /// The width of a line.
    pub width: i32,
    /// The height beyond which a story is divided.
    pub height: i32,
}

/// A block for paper.
pub struct PrintedFigure {
    /// The pictures, between which a page may end. The last one has the legend.
    pub parts: Vec<Image>,
    /// The width in pixels, if the author has chosen one.
    pub own_width: Option<i32>,
}

impl Block<'_> {
    /// Draws one picture, which turns dark on a dark page unless the author has chosen a theme.
    pub fn image(&mut self, locale: Locale) -> Option<Image> {
        self.warn_of_slide_layout();
        if matches!(self.content, Some(BlockContent::Table(..))) && self.options.width.is_some() {
            let message = "The width is ignored: the picture of a table is as wide as its logs.";
            self.note(None, Severity::Warning, message);
        }
        self.image_of_width(self.options.picture.width, locale)
    }

    /// Draws the picture of [`Self::image`] at another width.
    pub(crate) fn image_of_width(&mut self, width: i32, locale: Locale) -> Option<Image> {
        let mut options = self.options.for_painter(width, locale);
        let follows_page = self.options.theme.is_none();
        if follows_page {
            // The picture is drawn in light colours, which its own style sheet exchanges for dark ones.
            options.colours = image::exchangeable_colours();
        }
        let image = match self.content.as_ref()? {
            BlockContent::Story(story) => image::of_story(story, &options, locale),
            BlockContent::Table(table, answers) => Ok(image::of_table(
                table,
                answers,
                Findings::All,
                &options,
                locale,
            )),
        };
        self.warn_of_omitted_steps();
        let mut image = self.note_if_failed(image)?;
        image.id.clone_from(&self.options.id);
        if follows_page {
            image = image.with_dark_style();
        }
        Some(image)
    }

    /// Switches to the view that the author has chosen for paper, as with `print=logs`, if there is one.
    pub(crate) fn use_print_view(&mut self) {
        if let Some(view) = self.options.print_view {
            self.options.picture.view = view;
        }
    }

    /// Draws the block in parts that fit a sheet. The author's own width wins.
    pub fn printed(&mut self, sheet: Sheet, locale: Locale) -> Option<PrintedFigure> {
        self.warn_of_slide_layout();
        let own_width = self.options.width;
        let width = own_width.unwrap_or(sheet.width);
        let options = self.options.for_painter(width, locale);
        let parts = self.parts(&options, sheet.height, locale)?;
        Some(PrintedFigure { parts, own_width })
    }

    /// Draws a picture for each slide. `area` is the room below a slide's heading.
    pub fn slides(&mut self, mut area: SlideArea, locale: Locale) -> Option<Vec<Image>> {
        if let Some(width) = self.options.width {
            area.width = area.width.min(width);
        }
        let options = self.options.for_painter(area.width, locale);
        let mut images = match (self.layout(), self.content.as_ref()?) {
            (Layout::Page, _) => self.parts(&options, area.height, locale)?,
            (Layout::Slide, BlockContent::Story(_)) => self.story_slides(options, area, locale)?,
            (Layout::Slide, BlockContent::Table(table, answers)) => {
                let image = image::of_table(table, answers, Findings::Brief, &options, locale);
                self.warn_of_small_answers(&image, area);
                vec![image]
            }
        };
        // An id must be unique, so links lead to the first slide.
        images.first_mut()?.id.clone_from(&self.options.id);
        Some(images)
    }

    /// Draws the block as for a page, and divides a story that is too tall.
    fn parts(
        &mut self,
        options: &PictureOptions,
        height_max: i32,
        locale: Locale,
    ) -> Option<Vec<Image>> {
        let painter = match self.content.as_ref()? {
            BlockContent::Story(story) => Painter::new(story, options, locale.translate),
            BlockContent::Table(table, answers) => {
                return Some(vec![image::of_table(
                    table,
                    answers,
                    Findings::All,
                    options,
                    locale,
                )]);
            }
        };
        let parts = match options.view {
            StoryView::Lifelines => painter.parts(height_max),
            // This view chooses its own parts, whatever `height_max` is.
            StoryView::Logs => painter.compact_figure(),
        };
        self.warn_of_omitted_steps();
        let parts = self.note_if_failed(parts)?.into_iter();
        Some(parts.map(|part| image::of_part(part, locale)).collect())
    }

    /// Draws a story's slides. A question takes two: one asks, and the next answers. The option `answers` skips the
    /// first.
    fn story_slides(
        &mut self,
        options: PictureOptions,
        area: SlideArea,
        locale: Locale,
    ) -> Option<Vec<Image>> {
        let Some(BlockContent::Story(story)) = &self.content else {
            return None;
        };
        let options = options.for_deck();
        let deck = Painter::slides(story, &options, locale.translate, area, SlidePaging::Split);
        // A warning about a step is reported at that step's last line in the story's text.
        let last_lines: Vec<usize> = story.steps.iter().map(|step| step.last_line).collect();
        let deck = self.note_if_failed(deck)?;
        for warning in deck.warnings {
            let line = last_lines.get(warning.step).copied();
            self.note(line, Severity::Warning, &warning.text.english());
        }
        let slides = deck.slides.into_iter();
        Some(slides.map(|slide| image::of_slide(slide, area)).collect())
    }

    fn warn_of_small_answers(&mut self, table: &Image, area: SlideArea) {
        let percent = (100 * area.width / table.width).min(100 * area.height / table.height);
        if self.options.shows_answers() && percent < TABLE_PERCENT_MIN {
            let message = "The answers of this table are too small for a lecture hall. Give it a slide of its own, use fewer replicas, or leave out `answers`.";
            self.note(None, Severity::Warning, message);
        }
    }

    fn warn_of_slide_layout(&mut self) {
        if self.layout() == Layout::Slide {
            let message = "layout=slide is ignored: this format has no slides.";
            self.note(None, Severity::Warning, message);
        }
    }

    /// A picture without answers ends at its first question. Warns if that leaves out any step.
    fn warn_of_omitted_steps(&mut self) {
        let Some(BlockContent::Story(story)) = &self.content else {
            return;
        };
        if self.options.shows_answers() {
            return;
        }
        let steps = &story.steps[self.options.shown_steps(story.steps.len())];
        if let Some(asking) = steps.iter().position(|step| !step.questions.is_empty())
            && asking + 1 < steps.len()
        {
            let message = "The picture ends at this question. For the later steps, begin the block with `# answers`.";
            self.note(Some(steps[asking].last_line), Severity::Warning, message);
        }
    }
}
