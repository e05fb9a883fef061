//! The choices that an author makes in a block's first line, or with the attributes of a tag.
//!
//! For example, the first line `# range=2-4 answers` means the same as `<raft-story range="2-4" answers>`. An invalid
//! value is ignored, with a warning.
//!
//! A *block* is a story or a table of logs in an author's notes. The *painter* is the code that draws it.

use std::ops::Range;

use super::Locale;
use crate::story::{Layout, PictureOptions, SlideArea, StoryView};
use crate::tables::first_line;

/// The options of one block. `docs/src/stories.md` explains them to authors.
#[derive(Default)]
pub struct BlockOptions {
    /// The options that the painter knows, with its defaults where the author has chosen nothing.
    pub picture: PictureOptions,
    /// The width in pixels, if the author has chosen one.
    pub width: Option<i32>,
    /// The view, if the author has chosen one.
    pub view: Option<StoryView>,
    /// The view on paper alone, if the author has chosen one with `print=`.
    pub print_view: Option<StoryView>,
    /// The layout, if the author has chosen one. By default, the document's format decides.
    pub layout: Option<Layout>,
    /// `light` or `dark`. By default, a figure follows its page.
    pub theme: Option<String>,
    /// The code of a language. By default, a figure follows its page.
    pub language: Option<String>,
    /// The step that a page shows first, from 1.
    pub step: Option<usize>,
    /// An English sentence for each option that is ignored.
    pub warnings: Vec<String>,
    /// The room below a heading in a deck of HTML, if the caller knows the deck.
    pub(super) slide_area: Option<SlideArea>,
    /// The figure's `id` in its page.
    pub(super) id: Option<String>,
    pub(super) answers: AnswerMode,
    /// True if readers may change a table's terms.
    pub(super) is_editable: bool,
    /// True if a story is meant to end at a line that cannot happen.
    pub(super) must_stop: bool,
}

/// The way in which a reader gets the answers.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum AnswerMode {
    /// A story asks first, and a table shows only its logs.
    #[default]
    Hidden,
    /// The answers are shown without asking.
    Shown,
    /// A table asks first too.
    Quiz,
}

impl BlockOptions {
    /// Reads a text's first line, and then the attributes of its tag. The last valid value of an option counts.
    pub fn read(text: &str, attributes: &[(String, String)]) -> Self {
        let mut written = first_line::options(text);
        for (name, value) in attributes {
            written.push((name, value.trim().into()));
        }
        let mut options = Self::default();
        for (name, value) in &written {
            if let Err(advice) = options.set(name, value) {
                let warning = format!("{name}={value} is ignored: {advice}.");
                options.warnings.push(warning);
            }
        }
        options.picture.default_to_plain_logs(text, &written);
        options
    }

    /// Ignores a range that begins after the end of a story with this many steps.
    pub fn check_range(&mut self, step_count: usize) {
        if let Some((first, _)) = self.picture.range
            && first > step_count
        {
            self.picture.range = None;
            let warning = format!("The range is ignored: there is no step {first}.");
            self.warnings.push(warning);
        }
    }

    /// Returns the positions, from 0, of the steps in the author's range: `1..4` for `range=2-4`. Call `check_range`
    /// first.
    pub fn shown_steps(&self, step_count: usize) -> Range<usize> {
        match self.picture.range {
            Some((first, last)) => first - 1..last.min(step_count),
            None => 0..step_count,
        }
    }

    /// True if the reader gets the answers without being asked first.
    pub fn shows_answers(&self) -> bool {
        self.answers == AnswerMode::Shown
    }

    /// Returns the options for one picture of the block.
    pub(super) fn for_painter(&self, width: i32, locale: Locale) -> PictureOptions {
        PictureOptions {
            width,
            answers: self.shows_answers(),
            language: locale.code.into(),
            ..self.picture.clone()
        }
    }

    /// Sets an option, or says which values it takes.
    fn set(&mut self, name: &str, value: &str) -> Result<(), &'static str> {
        match name {
            // `quiz` wins over `answers`, in either order.
            "answers" if self.answers != AnswerMode::Quiz => self.answers = AnswerMode::Shown,
            "quiz" => self.answers = AnswerMode::Quiz,
            "editable" => self.is_editable = true,
            "stops" => self.must_stop = true,
            // Templates write an empty attribute for a choice that was not made.
            _ if value.is_empty() => {}
            // `picture` parses the painter's options. It can't tell a choice from a default, so the view, the width and
            // the theme are also recorded here.
            "range" | "hide" => self.picture.set(name, value)?,
            "view" => {
                self.picture.set(name, value)?;
                self.view = Some(self.picture.view);
            }
            "print" => self.print_view = Some(value.parse()?),
            "layout" => self.layout = Some(value.parse()?),
            "width" => {
                self.picture.set(name, value)?;
                self.width = Some(self.picture.width);
            }
            "theme" => {
                self.picture.set(name, value)?;
                self.theme = Some(value.into());
            }
            "lang" => self.language = Some(value.into()),
            "id" => self.id = Some(value.into()),
            "step" => match value.parse() {
                Ok(0) | Err(_) => return Err("write the number of a step"),
                Ok(step) => self.step = Some(step),
            },
            // A tag has other attributes too, such as `class`.
            _ => {}
        }
        Ok(())
    }
}
