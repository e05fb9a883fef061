//! A *block* is one story or table of logs in an author's notes. A *finding* is an error, a warning or a doubt about it.
//! A *doubt* says that a line may not mean what it says.
//!
//! A caller uses a block in three steps:
//!
//! 1. [`Block::check`] performs the story, or analyses the table.
//! 2. [`Block::html`], [`Block::image`] or [`Block::panels`] draws it. Each returns nothing for a block with an error.
//! 3. The caller reports [`Block::findings`]. This comes last, because drawing can add findings.

use raftarium_sentence::Text;
use serde::Serialize;

use super::image::{self, Image};
use super::options::AnswerMode;
use super::{
    BlockFinding, BlockOptions, Html, Locale, Severity, figure_html, story_html, table_html,
};
use crate::figure::{Answers, Reading, STEPS_MAX, Table, words};
use crate::story::{self, Bugs, PictureOptions, StoryPerformance, StoryView};
use crate::text::printable::one_line;

/// The notation in which a block is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum BlockKind {
    /// A story.
    Story,
    /// A table of logs.
    Table,
}

impl BlockKind {
    /// Returns the kind that a tag or the language of a code block names.
    pub fn named(name: &str) -> Option<Self> {
        [Self::Story, Self::Table]
            .into_iter()
            .find(|kind| kind.tag() == name)
    }

    /// Returns the name of the tag, which is also the language of the code block.
    pub fn tag(self) -> &'static str {
        match self {
            Self::Story => "raft-story",
            Self::Table => "raft-logs",
        }
    }
}

/// A story or a table that has been checked.
pub struct Block<'a> {
    kind: BlockKind,
    text: &'a str,
    options: BlockOptions,
    /// Absent if the text has an error. The block is then not drawn.
    content: Option<BlockContent>,
    /// The findings so far, in the order of their lines. Drawing may add more.
    pub findings: Vec<BlockFinding>,
}

enum BlockContent {
    Story(Box<StoryPerformance>),
    Table(Table, Box<Answers>),
}

impl<'a> Block<'a> {
    /// Checks a text. Options come from its first line, such as `# range=2-4`, and from the attributes of its tag, if
    /// it has one. The attributes win.
    pub fn check(kind: BlockKind, text: &'a str, attributes: &[(String, String)]) -> Self {
        let mut block = Self {
            kind,
            text,
            options: BlockOptions::read(text, attributes),
            content: None,
            findings: Vec::new(),
        };
        block.content = match kind {
            BlockKind::Story => block.check_story(),
            BlockKind::Table => block.check_table(),
        };
        for warning in block.options.warnings.clone() {
            block.note(None, Severity::Warning, &warning);
        }
        block
    }

    /// Returns the language of the option `lang`, as `find` resolves it. An unknown one gets a warning.
    pub fn language<T>(&mut self, find: impl FnOnce(&str) -> Option<T>) -> Option<T> {
        let code = self.options.language.as_ref()?;
        let language = find(code);
        if language.is_none() {
            let message = format!("lang={code} is ignored: there is no such translation.");
            self.note(None, Severity::Warning, &message);
        }
        language
    }

    /// Shows all answers, as for a sheet of solutions.
    pub fn reveal_answers(&mut self) {
        self.options.answers = AnswerMode::Shown;
    }

    /// Adds a finding about a line, or else about the whole block.
    pub fn note(&mut self, line: Option<usize>, severity: Severity, message: &str) {
        let finding = BlockFinding {
            line,
            severity,
            message: one_line(message),
        };
        let position = self.findings.partition_point(|other| other.line <= line);
        self.findings.insert(position, finding);
    }

    /// Draws the block for a page. `script` is the address of the script that runs live clusters, if the author serves
    /// it. The manual calls it the light script.
    pub fn html(&mut self, locale: Locale, script: Option<&str>) -> Option<Html> {
        let drawing = match self.content.as_ref()? {
            BlockContent::Story(story) => {
                let drawing = story_html::draw(story, self.text, &self.options, locale);
                self.note_if_failed(drawing)?
            }
            BlockContent::Table(table, answers) => {
                table_html::draw(table, answers, &self.options, locale)
            }
        };
        Some(figure_html::wrap(
            drawing,
            self.kind,
            self.text,
            &self.options,
            locale,
            script,
        ))
    }

    /// Draws one picture, which turns dark on a dark page unless the author has chosen a theme.
    pub fn image(&mut self, locale: Locale) -> Option<Image> {
        let mut options = self.options.for_painter(self.options.picture.width, locale);
        if self.options.theme.is_some() {
            return self.whole_image(&options, locale);
        }
        // The picture is drawn in light colours, which its own style sheet exchanges for dark ones.
        options.colours = image::exchangeable_colours();
        self.whole_image(&options, locale)
            .map(Image::with_dark_style)
    }

    /// Draws a picture for each step, so that pages can break between them. The author's own width wins.
    pub fn panels(&mut self, default_width: i32, locale: Locale) -> Option<Vec<Image>> {
        let width = self.options.width.unwrap_or(default_width);
        let options = self.options.for_painter(width, locale);
        match self.content.as_ref()? {
            BlockContent::Story(story) if options.view == StoryView::Lifelines => {
                let images = image::of_each_step(story, &options, locale);
                self.warn_of_omitted_steps();
                self.note_if_failed(images)
            }
            // A table has no steps, and those of the view `logs` lie side by side.
            _ => Some(vec![self.whole_image(&options, locale)?]),
        }
    }

    fn check_story(&mut self) -> Option<BlockContent> {
        // `Bugs::On` applies the story's own `bug:` lines. The performance ends at the first line that cannot happen.
        let mut story = story::perform(self.text, Bugs::On);
        for doubt in &story.doubts {
            self.note(doubt.line, Severity::Doubt, &doubt.message.english());
        }
        // With the option `stops`, the author wants to show a line that cannot happen. Such a story fails if it
        // plays to its end.
        match &story.error {
            Some(error) if error.is_syntax => {
                self.note(Some(error.line), Severity::Invalid, &error.message);
                return None;
            }
            Some(error) if !self.options.must_stop => {
                self.note(Some(error.line), Severity::Failure, &error.message);
                return None;
            }
            None if self.options.must_stop => {
                let message = "The story is marked `stops`, but plays to its end.";
                self.note(None, Severity::Failure, message);
                return None;
            }
            _ => {}
        }
        self.options.check_range(story.steps.len());
        // If the author shows only earlier steps, the picture must not reveal that the story stops later.
        if self.options.shown_steps(story.steps.len()).end < story.steps.len() {
            story.error = None;
        }
        Some(BlockContent::Story(Box::new(story)))
    }

    fn check_table(&mut self) -> Option<BlockContent> {
        let Reading { table, doubts } = match self.text.parse::<Reading>() {
            Ok(reading) => reading,
            Err(error) => {
                self.note(Some(error.line), Severity::Invalid, &error.reason);
                return None;
            }
        };
        for doubt in &doubts {
            let message = words::doubted_reading(doubt).english();
            self.note(Some(doubt.line), Severity::Doubt, &message);
        }
        let answers = table.answers(STEPS_MAX);
        // Warn if a correct Raft can't produce these logs, or if the search did not decide that in `STEPS_MAX` steps.
        // This is no error, because quizzes have impossible logs on purpose.
        if answers.occurs != Some(true) {
            let message = words::occurs(&table, &answers).english();
            self.note(None, Severity::Warning, &message);
        }
        Some(BlockContent::Table(table, Box::new(answers)))
    }

    fn whole_image(&mut self, options: &PictureOptions, locale: Locale) -> Option<Image> {
        let image = match self.content.as_ref()? {
            BlockContent::Story(story) => image::of_story(story, options, locale),
            BlockContent::Table(table, answers) => {
                Ok(image::of_table(table, answers, options, locale))
            }
        };
        self.warn_of_omitted_steps();
        let mut image = self.note_if_failed(image)?;
        image.id.clone_from(&self.options.id);
        Some(image)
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

    /// Returns a drawing, or notes why there is none.
    fn note_if_failed<T>(&mut self, drawing: Result<T, Text>) -> Option<T> {
        if let Err(reason) = &drawing {
            self.note(None, Severity::Invalid, &reason.english());
        }
        drawing.ok()
    }
}
