//! Recognises the texts that Raftarium reads or writes, for the command line and the page. Only `raftarium-figures`
//! recognises stories and tables, because that needs their readers.

use raftarium_input::FileKind;
use raftarium_input::link::fragment;
use raftarium_sim::scenario::Scenario;
use serde::Serialize;

use crate::document::{Kind, signs};
use crate::lesson::{self, Lesson};
use crate::link;

/// The kind of a file or a link. The text may still have mistakes, which its reader reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum InputKind {
    /// A scenario.
    Scenario,
    /// A recording.
    Recording,
    /// The link to a run, which may be a student's code.
    RunLink,
    /// A saved run of the adversary.
    Case,
    /// A lesson without graded tasks, or its link.
    Lesson,
    /// A lesson with graded tasks, or its link.
    Exercise,
    /// A test file of the networks course.
    TestFile,
    /// A story, or its link.
    Story,
    /// A table of logs, or its link.
    Table,
    /// A list or a form with students' codes.
    Codes,
    /// A student's saved solutions.
    Homework,
    /// A teacher's answers to the grader's questions.
    Answers,
    /// A learner's progress in the lessons.
    Progress,
    /// A link that only the site opens, such as that of a lesson or of a replica's code.
    PageLink,
    /// The summary of a campaign of the adversary.
    Summary,
    /// An exported trace.
    Trace,
    /// An exported history.
    History,
    /// A report of the judge or of an importer.
    Report,
}

impl InputKind {
    /// Returns the kind of a text that cannot be a story or a table. This needs neither of their readers, so a page with
    /// a cluster does not download them.
    pub fn unless_figure(text: &str) -> Option<Self> {
        let text = text.trim_start();
        if FileKind::of(text) == FileKind::Report {
            return Some(Self::Report);
        }
        // A summary's ranges of seeds resemble the operations of a history.
        if signs(text).is_ok_and(|fields| fields == ["campaign"]) {
            return Some(Self::Summary);
        }
        if is_object(text) {
            return Self::of_object(text);
        }
        let first_line = text.lines().next()?;
        // A story may begin with a comment that holds a link.
        let may_be_comment = first_line.starts_with('#') || first_line.trim_end().contains(' ');
        let is_link = Self::of_plain_link(first_line).is_some() && code_count(text) < 2;
        if is_link && (!may_be_comment || is_one_wrapped_link(text)) {
            return Self::of_plain_link(text);
        }
        Self::of_export(first_line)
    }

    /// Recognises each link but that of a story or a table.
    pub fn of_plain_link(text: &str) -> Option<Self> {
        if link::is_link(text) || link::TestLink::is_one(text) {
            Some(Self::RunLink)
        } else if lesson::is_exercise(text) {
            Some(Self::of_lesson(text))
        } else {
            let is_address = text.contains('#') && !text.trim().contains([' ', '"']);
            let section = fragment(text).split_once('.').map(|(section, _)| section);
            (is_address && matches!(section, Some("learn" | "own"))).then_some(Self::PageLink)
        }
    }

    fn of_object(text: &str) -> Option<Self> {
        let fields = signs(text).ok()?;
        let has = |name| fields.contains(&name);
        Some(match Kind::of(text).ok()? {
            Kind::TestFile if has("lifetime") => Self::TestFile,
            Kind::Case => Self::Case,
            Kind::Holder if has("steps") => Self::of_lesson(text),
            Kind::Holder | Kind::Recording => Self::Recording,
            _ if has("homework") => Self::Homework,
            _ if has("solved") && has("before") => Self::Progress,
            _ if has("exercise") && (has("submissions") || has("points")) => Self::Answers,
            // A scenario needs no field, so only a valid one can be distinguished from other JSON.
            // An empty object could be the beginning of any file.
            _ if text.contains(':') && Scenario::from_json(text).is_ok() => Self::Scenario,
            _ => return Self::of_export(text),
        })
    }

    fn of_lesson(text: &str) -> Self {
        match Lesson::read(text) {
            Ok(lesson) if lesson.graded_tasks().next().is_none() => Self::Lesson,
            _ => Self::Exercise,
        }
    }

    fn of_export(first_line: &str) -> Option<Self> {
        match signs(first_line).ok()?[..] {
            ["beginning", ..] => Some(Self::Trace),
            ["initial"] => Some(Self::History),
            _ => None,
        }
    }
}

/// True if the text begins like a JSON object, and is no link.
pub fn is_object(text: &str) -> bool {
    let first_line = text.lines().next().unwrap_or_default();
    let is_link = link::is_link(first_line) || lesson::is_exercise(first_line);
    !is_link && FileKind::of(text) == FileKind::Document
}

/// Returns the number of links to runs in the text. A student's code is such a link.
pub fn code_count(text: &str) -> usize {
    text.matches("run.1.").count()
}

/// True if all further lines can be the rest of the first line's link, as after a mail program has wrapped it.
fn is_one_wrapped_link(text: &str) -> bool {
    let mut rest = text.lines().skip(1).flat_map(|line| line.trim().chars());
    rest.all(|sign| sign.is_ascii_alphanumeric() || "-_.".contains(sign))
}
