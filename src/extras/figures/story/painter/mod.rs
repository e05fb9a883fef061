//! Draws a performance as SVG. Each replica is a lifeline that ends in its role, its log and its store.
//!
//! A *performance* is the record of a story's events, divided into the story's steps. Time runs from left to right, and a
//! *column* is one exchange of messages. A question is *open* while its answer is hidden from the reader.
//!
//! The painter works in three steps, with plain data between them. Each step's `mod.rs` has a worked example.
//!
//! | step | decides | from | result |
//! |---|---|---|---|
//! | [`content`] | what is shown | the performance and the language | columns, rows, sentences and the legend's keys |
//! | [`layout`] | where it goes | those, the width and the [`Sizes`] | a [`drawing`]: shapes with coordinates |
//! | [`markup`] | how it looks | the drawing and the colours | SVG |
//!
//! Two modules run these steps: [`paper`] for files and print, and [`screen`] for a page. They tell the first step how
//! much fits, such as the number of cells in a log, so that it need not describe all of a long story for each picture.
//! [`compact`] is a second, smaller layout for paper, and [`slides`] runs the same steps with larger type.
//! While a question is open, they draw the performance that [`posing`] builds for it.
//!
//! # Adding a sign to the lifelines
//!
//! 1. In `content/signs.rs`, add a variant to `Sign`, and its condition to `on_lifeline`.
//! 2. In `markup/signs.rs`, draw it. The layout already makes room for it. It puts the centre slightly below the
//!    lifeline, to clear the note above; see `add_signs` in `layout/column.rs`.
//! 3. In `content/lifeline_keys.rs`, give it a key in `explain_signs`. The key's words go into `src/text/en/narration.json`.
//! 4. Translate those words: run `cargo xtask translations zh-Hans --update`, and fill in `src/text/zh-Hans.po`.
//! 5. Look at it with `cargo run -- story FILE --out out.svg`, and test it in `tests/authoring/stories/picture.rs`.
//!
//! A sign on an entry needs a field in `ShownEntry` and a place in `layout/row.rs`, as `is_new` has.

mod compact;
mod content;
mod drawing;
mod layout;
mod markup;
mod options;
mod paper;
mod screen;
mod sheets;
mod sizes;
mod slides;

use std::ops::Range;

use content::PictureSource;
use content::legend::{LegendKey, LegendScope, Motion};
use content::outline::{FixedLabels, Outline};
use layout::grid::Grid;
use layout::strip::Strip;
use markup::Theme;
pub use options::{Hidden, Layout, PictureOptions, StoryView};
use raftarium_runs::svg::Translate;
use raftarium_sentence::Text;
pub(crate) use screen::ScreenQuestion;
pub use screen::{ScreenPictures, ScreenStep, UnansweredStep};
pub use sheets::FigurePart;
use sizes::Sizes;
pub use slides::{Slide, SlideArea, SlidePaging, Slides};

use super::{StoryPerformance, posing};

/// The greatest product of columns and replicas in one picture. A larger picture shows only the logs.
const CROSSINGS_MAX: usize = 10_000;

/// The greatest height of a part of the compact figure. It is 490 of a LaTeX article's 550 pt, so a caption fits below.
const COMPACT_HEIGHT_MAX: i32 = 767;

/// A story that is measured, and ready to be drawn.
pub struct Painter<'a> {
    /// The performance, its columns and the reader's language.
    source: PictureSource<'a>,
    options: &'a PictureOptions,
    /// The measures that all steps of the story share.
    grid: Grid,
}

impl<'a> Painter<'a> {
    /// The width in pixels at which the compact figure's text has 7 pt, if it fills the 345 pt of a LaTeX article.
    pub const COMPACT_WIDTH: i32 = 540;

    /// Measures a story.
    pub fn new(
        story: &'a StoryPerformance,
        options: &'a PictureOptions,
        translate: Translate<'a>,
    ) -> Self {
        let source = PictureSource::new(story, translate, options);
        let width = options
            .width
            .clamp(PictureOptions::WIDTH_MIN, PictureOptions::WIDTH_MAX);
        // A screen shows one step at a time. `paper` decides again, for all its steps together.
        let longest_step = source.timeline.steps.iter().map(Range::len).max();
        let has_lifelines = shows_lifelines(story, options, longest_step.unwrap_or(0));
        let outline = Outline::of(&source);
        let labels = FixedLabels::of(&source);
        let grid = Grid::new(&Sizes::READING, width, &outline, labels, has_lifelines);
        Self {
            source,
            options,
            grid,
        }
    }

    /// Returns one SVG file with the chosen steps, the legend and any error.
    ///
    /// # Errors
    /// Fails if the story has none of the chosen steps, or if the file would be too large.
    pub fn file(mut self) -> Result<String, Text> {
        let panels = paper::panels(&mut self, paper::panel_per_step)?;
        Ok(sheets::join(&self, panels))
    }

    /// Divides [`Self::file`] between steps, into parts of at most this height. The legend stays with the last step.
    ///
    /// # Errors
    /// Fails as [`Self::file`] does.
    pub fn parts(mut self, height_max: i32) -> Result<Vec<FigurePart>, Text> {
        let panels = paper::panels(&mut self, paper::panel_per_step)?;
        Ok(sheets::divide(&self, panels, height_max))
    }

    /// Returns one SVG file with the compact figure for paper, which has the logs of the chosen steps side by side.
    ///
    /// # Errors
    /// Fails as [`Self::file`] does.
    pub fn compact_file(mut self) -> Result<String, Text> {
        let panels = paper::panels(&mut self, compact::panels)?;
        Ok(sheets::join(&self, panels))
    }

    /// Returns [`Self::compact_file`] as one part, or as several if it is taller than a page.
    ///
    /// # Errors
    /// Fails as [`Self::file`] does.
    pub fn compact_figure(mut self) -> Result<Vec<FigurePart>, Text> {
        let panels = paper::panels(&mut self, compact::panels)?;
        Ok(sheets::divide(&self, panels, COMPACT_HEIGHT_MAX))
    }

    /// Returns the panels of [`Self::file`] as pictures of their own, so that pages can break between them. There is one
    /// for each chosen step. A last one has the legend and any error, unless there is neither.
    ///
    /// # Errors
    /// Fails as [`Self::file`] does.
    pub fn panels(self) -> Result<Vec<String>, Text> {
        paper::file_per_panel(self)
    }

    /// Returns the chosen steps as slides that fill this area. The width in `options` has no effect.
    ///
    /// # Errors
    /// Fails if the story has none of the chosen steps, too many of them, or a text that fits at no size.
    pub fn slides(
        story: &'a StoryPerformance,
        options: &'a PictureOptions,
        translate: Translate<'a>,
        area: SlideArea,
        paging: SlidePaging,
    ) -> Result<Slides, Text> {
        slides::paint(&Self::new(story, options, translate), area, paging)
    }

    /// Returns the markup for a page.
    pub fn screen(&self) -> ScreenPictures {
        screen::pictures(self)
    }

    /// True if a chosen step has a question whose answer is hidden.
    pub fn hides_answers(&self) -> bool {
        self.chosen_steps().any(|step| self.has_open_question(step))
    }

    /// Returns the words below each chosen step's panel, for readers who can't see it.
    pub(crate) fn alternative_texts(&self) -> Vec<Text> {
        content::descriptions::of_panels(&self.source, self.chosen_steps(), self.options.answers)
    }

    /// Returns the legend of this many steps from the first, as HTML.
    pub(crate) fn inline_legend(&self, step_count: usize) -> String {
        screen::legend(self, step_count)
    }

    /// Returns the steps that the author has chosen, counted from 0.
    fn chosen_steps(&self) -> Range<usize> {
        let end = self.end_of_range();
        let start = self.source.first_step.min(end);
        // A step after an open question would give the answer away.
        match (start..end).find(|&step| self.has_open_question(step)) {
            Some(asking) => start..asking + 1,
            None => start..end,
        }
    }

    /// Returns the number of the last step in the author's range, even if an open question hides that step.
    fn end_of_range(&self) -> usize {
        let count = self.source.story.steps.len();
        self.options
            .range
            .map_or(count, |(_, last)| last.min(count))
    }

    /// True if a step has a question, and the author hides the answers.
    fn has_open_question(&self, step: usize) -> bool {
        !self.options.answers && !self.source.story.steps[step].questions.is_empty()
    }

    /// Calls `draw` with a painter whose story ends at the step `open`, before that step's questions are answered.
    fn with_answers_hidden<T>(&self, open: usize, draw: impl FnOnce(&Painter) -> T) -> T {
        let story = posing::until_question(self.source.story, open);
        let options = PictureOptions {
            answers: false,
            ..self.options.clone()
        };
        draw(&Painter {
            source: PictureSource {
                open_step: Some(open),
                ..PictureSource::new(&story, self.source.translate, &options)
            },
            options: &options,
            // The complete story's grid keeps the picture from shifting when the answers appear.
            grid: self.grid.clone(),
        })
    }

    /// Returns a step's *strip*, which is its columns side by side, if the picture has lifelines.
    fn strip(&self, step: usize) -> Option<Strip> {
        if !self.grid.has_lifelines() {
            return None;
        }
        let columns = content::column::of_step(&self.source, step);
        let past = content::column::before_step(&self.source, step);
        Some(Strip::new(&self.grid, columns, past))
    }

    /// Returns the legend's items for some steps. They also cover the faded earlier columns before the first of these steps.
    fn legend_keys(&self, steps: Range<usize>, motion: Motion) -> Vec<LegendKey> {
        if steps.is_empty() || self.options.hide.legend {
            return Vec::new();
        }
        let first_strip = self.strip(steps.start);
        let mut keys = Vec::new();
        if self.grid.has_role_signs() {
            keys = content::legend::role_signs(&self.source, steps.clone());
        }
        let scope = LegendScope {
            steps,
            has_lifelines: self.grid.has_lifelines(),
            earlier_columns: first_strip.map_or(0, |strip| strip.earlier_count()),
            motion,
        };
        keys.append(&mut content::legend::keys(&self.source, &scope));
        keys
    }

    fn theme(&self) -> Theme<'_> {
        Theme {
            colours: &self.options.colours,
            cell: &self.grid.sizes.cell,
        }
    }
}

/// True if the author wants lifelines, and a picture with this many columns is not too large for them.
fn shows_lifelines(story: &StoryPerformance, options: &PictureOptions, columns: usize) -> bool {
    options.view == StoryView::Lifelines && columns * story.names.len() <= CROSSINGS_MAX
}

#[cfg(test)]
mod tests;
