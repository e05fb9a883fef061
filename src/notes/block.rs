//! Reads one story or table, and lists what its author should know.

use std::ops::Range;

use raftarium_sentence::Text;
use serde::Serialize;

use super::options::Options;
use crate::figure::{Answers, Reading, STEPS_MAX, Table, words};
use crate::story::{self, Bugs, StoryPerformance};
use crate::text::printable::one_line;

/// The language of a block.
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

/// The weight of a finding, from the lightest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    /// A line may not mean what it says.
    Doubt,
    /// The block is drawn, but perhaps not as its author expects.
    Warning,
    /// A line cannot happen, or a claim is false.
    Failure,
    /// The text is not understood, or cannot be drawn.
    Invalid,
}

impl Severity {
    /// True if the finding fails a build.
    pub fn is_error(self) -> bool {
        self >= Self::Failure
    }

    /// Returns the word that precedes the message.
    pub fn label(self) -> &'static str {
        match self {
            Self::Doubt => "doubt",
            Self::Warning => "warning",
            Self::Failure | Self::Invalid => "error",
        }
    }
}

/// An error, a warning or a doubt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The line of the block's text, from 1. It is 0 for the block as a whole.
    pub line: usize,
    /// Its weight.
    pub severity: Severity,
    /// One line of English.
    pub message: String,
}

pub(super) enum Content {
    Story(Box<StoryPerformance>),
    Table(Table, Box<Answers>),
    /// The text has an error, which is among the findings.
    Faulty,
}

/// A story or a table that has been checked.
pub struct Block<'a> {
    pub(super) kind: BlockKind,
    pub(super) text: &'a str,
    pub(super) options: Options,
    pub(super) content: Content,
    /// The findings so far. Drawing may add one.
    pub findings: Vec<Finding>,
}

impl<'a> Block<'a> {
    /// Checks a text. The attributes of its tag, if it has one, win over its first line.
    pub fn check(kind: BlockKind, text: &'a str, attributes: &[(String, String)]) -> Self {
        let mut block = Self {
            kind,
            text,
            options: Options::default(),
            content: Content::Faulty,
            findings: Vec::new(),
        };
        let of_the_tag = attributes.iter().map(|(name, value)| (&**name, &**value));
        for (name, value) in story::all_attributes(text).into_iter().chain(of_the_tag) {
            if let Err(advice) = block.options.set(name, value) {
                block.note(
                    0,
                    Severity::Warning,
                    &format!("{name}={value} is ignored: {advice}."),
                );
            }
        }
        let content = match kind {
            BlockKind::Story => block.check_story(),
            BlockKind::Table => block.check_table(),
        };
        if !block.findings.iter().any(|it| it.severity.is_error()) {
            block.content = content;
        }
        block
    }

    /// Returns the language that the block names, as `find` resolves it. An unknown one gets a warning.
    pub fn language<T>(&mut self, find: impl FnOnce(&str) -> Option<T>) -> Option<T> {
        let code = self.options.language.clone()?;
        let language = find(&code);
        if language.is_none() {
            self.note(
                0,
                Severity::Warning,
                &format!("lang={code} is ignored: there is no such translation."),
            );
        }
        language
    }

    /// Shows all answers, as for a sheet of solutions.
    pub fn reveal_answers(&mut self) {
        self.options.reveal_answers();
    }

    /// Adds a finding.
    pub fn note(&mut self, line: usize, severity: Severity, message: &str) {
        let place = self
            .findings
            .partition_point(|earlier| earlier.line <= line);
        self.findings.insert(
            place,
            Finding {
                line,
                severity,
                message: one_line(message),
            },
        );
    }

    /// Returns a drawing, or notes why there is none.
    pub(super) fn or_noted<T>(&mut self, drawing: Result<T, Text>) -> Option<T> {
        drawing
            .map_err(|reason| self.note(0, Severity::Invalid, &reason.english()))
            .ok()
    }

    /// Returns the positions of the steps in the author's range.
    pub(super) fn steps_in(&self, story: &StoryPerformance) -> Range<usize> {
        let count = story.steps.len();
        self.options
            .picture
            .range
            .map_or(0..count, |(first, last)| first - 1..last.min(count))
    }

    fn check_story(&mut self) -> Content {
        let mut story = story::perform(self.text, Bugs::On);
        for doubt in &story.doubts {
            self.note_doubt(doubt);
        }
        match (&story.error, self.options.has("stops")) {
            (Some(error), _) if error.is_syntax => {
                self.note(error.line, Severity::Invalid, &error.message);
            }
            (Some(error), false) => self.note(error.line, Severity::Failure, &error.message),
            (None, true) => self.note(
                0,
                Severity::Failure,
                "The story is marked `stops`, but plays to its end.",
            ),
            (Some(_), true) | (None, false) => {
                let range = &mut self.options.picture.range;
                if let Some((first, _)) = range.take_if(|(first, _)| *first > story.steps.len()) {
                    self.note(
                        0,
                        Severity::Warning,
                        &format!("The range is ignored: there is no step {first}."),
                    );
                }
            }
        }
        // A range that ends earlier must not give the stop away.
        if self.steps_in(&story).end < story.steps.len() {
            story.error = None;
        }
        Content::Story(Box::new(story))
    }

    fn check_table(&mut self) -> Content {
        let Reading { table, doubts } = match self.text.parse::<Reading>() {
            Ok(reading) => reading,
            Err(error) => {
                self.note(error.line, Severity::Invalid, &error.reason);
                return Content::Faulty;
            }
        };
        for doubt in &doubts {
            self.note_doubt(&words::doubt(doubt));
        }
        let answers = table.answers(STEPS_MAX);
        // Quizzes have impossible logs on purpose.
        if answers.occurs != Some(true) {
            self.note(
                0,
                Severity::Warning,
                &words::occurs(&table, &answers).english(),
            );
        }
        Content::Table(table, Box::new(answers))
    }

    /// A doubt about one line has two arguments: the line in the block, which the caller renumbers, and the message.
    fn note_doubt(&mut self, doubt: &Text) {
        if let Text::Sentence(template, values) = doubt
            && let (Some(Text::Plain(line)), [_, message]) =
                (template.value(values, "line"), &values[..])
        {
            self.note(
                line.parse().unwrap_or(0),
                Severity::Doubt,
                &message.english(),
            );
        } else {
            self.note(0, Severity::Doubt, &doubt.english());
        }
    }
}
