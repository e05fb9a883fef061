//! Recognises every text that Raftarium reads or writes, for the command line and the page. This module is not a
//! stable interface.
//!
//! Stories, tables and logs are read leniently, so one text may have several readings. A command therefore tries its
//! own reader first, and asks for the kind only to convert the text or to explain a refusal.

use raftarium_input::FileKind;
use raftarium_input::link::fragment;
use serde::Serialize;

use crate::document::{Kind, signs};
use crate::figure::Table;
use crate::lesson::{self, Lesson};
use crate::sim::scenario::Scenario;
use crate::{link, story};

/// A story or a table is still recognised with this many faulty lines.
const MISTAKES_MAX: usize = 5;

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
    /// Returns the kind of a text, or `None` if it is none of ours.
    pub fn of(text: &str) -> Option<Self> {
        let text = text.trim_start_matches('\u{feff}').trim_start();
        let first_line = text.lines().next()?;
        let codes = || text.matches("run.1.").count();
        let linked = Self::of_link(first_line).and_then(|_| Self::of_link(text));
        let linked = linked.filter(|_| codes() < 2);
        // A log may quote a link too, but not in a quarter of its lines.
        let listed = || (codes() * 4 >= text.lines().count()).then_some(Self::Codes);
        match FileKind::of(text) {
            FileKind::Report => Some(Self::Report),
            // A summary's ranges of seeds resemble the operations of a history.
            _ if signs(text).is_ok_and(|fields| fields == ["campaign"]) => Some(Self::Summary),
            FileKind::Document if Self::of_link(first_line).is_none() => Self::of_object(text),
            // A story may begin with a comment that holds a link.
            _ => Self::of_export(first_line)
                .or_else(|| Self::of_figure(text))
                .or(linked)
                .or_else(listed),
        }
    }

    /// Returns the kind of an address or of its fragment, or `None` if it is not one of our links.
    pub fn of_link(text: &str) -> Option<Self> {
        if link::is_link(text) {
            Some(Self::RunLink)
        } else if lesson::is_exercise(text) {
            Some(Self::of_lesson(text))
        } else if story::is_link(text) {
            let is_table = story::open(text).is_ok_and(|text| !story::is_story(&text));
            Some(if is_table { Self::Table } else { Self::Story })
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
            _ if text.contains(':') && Scenario::from_json_with_rules(text).is_ok() => {
                Self::Scenario
            }
            // A table may be an object of lists. A faulty scenario's single numbers must not pass for logs.
            _ if text.parse().is_ok_and(|table| longest_log(&table) > 1) => Self::Table,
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

    /// Recognises a story or a table that can be read without its few faulty lines. Its author then gets the
    /// number of the first such line, while a log with a word such as “sends” stays a log.
    fn of_figure(text: &str) -> Option<Self> {
        if text.len() > story::TEXT_BYTES_MAX {
            return None;
        }
        let text = text.replace("\r\n", "\n");
        let mut lines: Vec<&str> = text.split(['\n', '\r']).collect();
        let written = lines.iter().filter(|line| !line.trim().is_empty()).count();
        let kind = if story::is_story(&text) {
            Self::Story
        } else {
            Self::Table
        };
        for mistakes in 0..=MISTAKES_MAX.min(written / 2) {
            let rest = lines.join("\n");
            let faulty = if story::is_story(&rest) {
                match story::check_syntax(&rest) {
                    Ok(()) => return Some(kind),
                    Err(error) => error.line,
                }
            } else {
                match rest.parse::<Table>() {
                    Ok(table) => return is_meant_as_logs(&table, &rest, mistakes).then_some(kind),
                    Err(error) => error.line,
                }
            };
            *lines.get_mut(faulty.checked_sub(1)?)? = "";
        }
        None
    }
}

/// True if a text is unlikely to be a table by accident. The reader takes `https://…` for an empty log, and a name
/// with a student number for a log with one entry.
fn is_meant_as_logs(table: &Table, text: &str, mistakes: usize) -> bool {
    let longest = longest_log(table);
    if text.contains([':', '：', '|']) {
        table.rows.len() + longest > 1 + mistakes && (mistakes == 0 || longest > 0)
    } else {
        table.rows.len() > 1 && longest > 1
    }
}

fn longest_log(table: &Table) -> usize {
    let lengths = table.rows.iter().map(|row| row.entries().count());
    lengths.max().unwrap_or(0)
}
