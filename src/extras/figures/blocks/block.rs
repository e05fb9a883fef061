//! A *block* is one story or table of logs in an author's notes. A *finding* is an error, a warning or a doubt about it.
//! A *doubt* says that a line may not mean what it says.
//!
//! A caller uses a block in three steps:
//!
//! 1. [`Block::check`] performs the story, or analyses the table.
//! 2. [`Block::html`] or a method of `still.rs` draws it. Each returns nothing for a block with an error.
//! 3. The caller reports [`Block::findings`]. This comes last, because drawing can add findings.
//!
//! A *story* is a script of events in a Raft cluster, and to *perform* it is to run it in the simulator. A *table*
//! lists the replicas' logs. Its *answers* say whether Raft can produce those logs, and who can win an election.

use raftarium_sentence::Text;
use raftarium_text::printable::one_line;
use serde::Serialize;

use super::options::AnswerMode;
use super::{
    BlockFinding, BlockOptions, Html, Locale, Severity, figure_html, story_html, table_html,
};
use crate::story::{self, Bugs, Layout, SlideArea, StoryPerformance};
use crate::tables::{Answers, Reading, STEPS_MAX, Table, first_line, words};

/// The options that only a story has.
const STORY_OPTIONS: [&str; 6] = ["hide", "print", "range", "step", "stops", "view"];
/// The options that only a table has.
const TABLE_OPTIONS: [&str; 1] = ["editable"];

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
    pub(super) options: BlockOptions,
    /// Absent if the text has an error. The block is then not drawn.
    pub(super) content: Option<BlockContent>,
    /// The findings so far, in the order of their lines. Drawing may add more.
    pub findings: Vec<BlockFinding>,
}

pub(super) enum BlockContent {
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
        block.warn_of_unused_options(attributes);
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

    /// Returns the layout that the author or the document's format has chosen.
    pub fn layout(&self) -> Layout {
        self.options.layout.unwrap_or_default()
    }

    /// Chooses the layout, unless the author has.
    pub(crate) fn default_to(&mut self, layout: Layout) {
        self.options.layout.get_or_insert(layout);
    }

    /// Chooses the theme, `light` or `dark`, unless the author has.
    pub(crate) fn default_to_theme(&mut self, theme: &str) {
        if self.options.theme.is_none() && self.options.picture.set("theme", theme).is_ok() {
            self.options.theme = Some(theme.into());
        }
    }

    /// Chooses the width of [`Self::image`], unless the author has.
    pub(crate) fn default_to_width(&mut self, width: i32) {
        self.options.picture.width = self.options.width.unwrap_or(width);
    }

    /// Shows all answers, as for a sheet of solutions.
    pub(crate) fn reveal_answers(&mut self) {
        self.options.answers = AnswerMode::Shown;
    }

    /// Adds a finding about a line, or else about the whole block.
    pub fn note(&mut self, line: Option<usize>, severity: Severity, message: &str) {
        let finding = BlockFinding {
            line,
            severity,
            message: one_line(message),
        };
        // A block that is drawn at two widths would give some findings twice.
        if self.findings.contains(&finding) {
            return;
        }
        let position = self.findings.partition_point(|other| other.line <= line);
        self.findings.insert(position, finding);
    }

    /// Names the room that [`Self::html`] has on a slide. The default suits Marp.
    pub(crate) fn set_slide_area(&mut self, area: SlideArea) {
        self.options.slide_area = Some(area);
    }

    /// Draws the block for a page. `script` is the address of the script that runs live clusters, if the author serves
    /// it. The manual calls it the light script.
    pub fn html(&mut self, locale: Locale, script: Option<&str>) -> Option<Html> {
        let drawing = match self.content.as_ref()? {
            BlockContent::Story(story) => {
                let drawing = story_html::draw(story, self.text, &self.options, locale);
                // A story that fits on no slide must not fail the whole talk. Warn, and draw it again as for a page.
                if let Err(reason) = &drawing
                    && self.options.layout == Some(Layout::Slide)
                {
                    self.note(None, Severity::Warning, &reason.english());
                    self.options.layout = Some(Layout::Page);
                    return self.html(locale, script);
                }
                let drawing = self.note_if_failed(drawing)?;
                for warning in drawing.warnings {
                    self.note(warning.line, warning.severity, &warning.message);
                }
                drawing.html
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

    /// Performs the story, and notes its findings. Returns nothing if one of them is an error.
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
            // The story ends as its author intends.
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

    /// Warns of valid options that mean nothing for this block.
    fn warn_of_unused_options(&mut self, attributes: &[(String, String)]) {
        let (unusable, other_kind): (&[&str], _) = match self.kind {
            BlockKind::Story => (&TABLE_OPTIONS, "table"),
            BlockKind::Table => (&STORY_OPTIONS, "story"),
        };
        let in_first_line = first_line::options(self.text)
            .into_iter()
            .map(|(name, _)| name);
        let in_tag = attributes.iter().map(|(name, _)| name.as_str());
        for name in in_first_line.chain(in_tag) {
            if unusable.contains(&name) {
                let message = format!("The option {name} is ignored: only a {other_kind} has it.");
                self.note(None, Severity::Warning, &message);
            }
        }
        // `step=3` opens the figure at its third step, which must be among those shown. `shown_steps` counts from 0.
        if let Some(BlockContent::Story(story)) = &self.content
            && let Some(step) = self.options.step
            && !self
                .options
                .shown_steps(story.steps.len())
                .contains(&(step - 1))
        {
            let message = format!(
                "step={step} is ignored: there is no such step, so the figure opens at the nearest."
            );
            self.note(None, Severity::Warning, &message);
        }
    }

    /// Returns a drawing, or notes why there is none.
    pub(super) fn note_if_failed<T>(&mut self, drawing: Result<T, Text>) -> Option<T> {
        if let Err(reason) = &drawing {
            self.note(None, Severity::Invalid, &reason.english());
        }
        drawing.ok()
    }
}
