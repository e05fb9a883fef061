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
        Self::unless_figure(text)
            .or_else(|| Self::of_figure(text))
            .or_else(|| Self::of_links_among_words(text.trim_start()))
    }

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

    /// Recognises a story, a table or their link, in a text to which [`Self::unless_figure`] has given no kind.
    pub fn of_figure(text: &str) -> Option<Self> {
        let text = text.trim_start();
        if is_object(text) {
            // A table may be an object of lists. A faulty scenario's single numbers must not pass for logs.
            let has_logs = text.parse().is_ok_and(|table| longest_log(&table) > 1);
            return (has_logs && signs(text).is_ok()).then_some(Self::Table);
        }
        match Self::of_written_figure(text) {
            None if story::is_link(text.lines().next()?) => Self::of_figure_link(text),
            kind => kind,
        }
    }

    /// Returns the kind of an address or of its fragment, or `None` if it is not one of our links.
    pub fn of_link(text: &str) -> Option<Self> {
        Self::of_plain_link(text).or_else(|| Self::of_figure_link(text))
    }

    /// Recognises each link but that of a story or a table.
    fn of_plain_link(text: &str) -> Option<Self> {
        if link::is_link(text) {
            Some(Self::RunLink)
        } else if lesson::is_exercise(text) {
            Some(Self::of_lesson(text))
        } else {
            let is_address = text.contains('#') && !text.trim().contains([' ', '"']);
            let section = fragment(text).split_once('.').map(|(section, _)| section);
            (is_address && matches!(section, Some("learn" | "own"))).then_some(Self::PageLink)
        }
    }

    fn of_figure_link(text: &str) -> Option<Self> {
        if !story::is_link(text) {
            return None;
        }
        let is_table = story::open(text).is_ok_and(|text| !story::is_story(&text));
        Some(if is_table { Self::Table } else { Self::Story })
    }

    /// Recognises a link that other words follow, or a list of students' codes.
    fn of_links_among_words(text: &str) -> Option<Self> {
        if is_object(text) {
            return None;
        }
        let codes = code_count(text);
        match Self::of_link(text.lines().next()?).and_then(|_| Self::of_link(text)) {
            Some(kind) if codes < 2 => Some(kind),
            // A log may quote a link too, but not in a quarter of its lines.
            _ => (codes * 4 >= text.lines().count()).then_some(Self::Codes),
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

    /// Recognises a story or a table that can be read without its few faulty lines. Its author then gets the
    /// number of the first such line, while a log with a word such as “sends” stays a log.
    fn of_written_figure(text: &str) -> Option<Self> {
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

fn is_object(text: &str) -> bool {
    let first_line = text.lines().next().unwrap_or_default();
    let is_link = link::is_link(first_line) || lesson::is_exercise(first_line);
    !is_link && FileKind::of(text) == FileKind::Document
}

fn code_count(text: &str) -> usize {
    text.matches("run.1.").count()
}

/// True if all further lines can be the rest of the first line's link, as after a mail program has wrapped it.
fn is_one_wrapped_link(text: &str) -> bool {
    let mut rest = text.lines().skip(1).flat_map(|line| line.trim().chars());
    rest.all(|sign| sign.is_ascii_alphanumeric() || "-_.".contains(sign))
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

#[cfg(test)]
mod tests {
    use super::InputKind;

    #[test]
    fn only_a_link_in_a_comment_needs_the_readers_of_figures() {
        let link = "https://example.org/#run.1.AAAA.000000";
        let mail = format!("{link}\nSent from my phone");
        assert_eq!(InputKind::unless_figure(&mail), Some(InputKind::RunLink));
        let story = format!("# {link}\nreplicas: A B C\nA wins");
        assert_eq!(InputKind::unless_figure(&story), None);
        assert_eq!(InputKind::of(&story), Some(InputKind::Story));
    }
}
