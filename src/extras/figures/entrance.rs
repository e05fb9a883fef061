//! Recognises every text that Raftarium reads or writes. This adds stories and tables to the kinds that
//! [`raftarium_runs::entrance`] recognises.
//!
//! Stories, tables and logs are read leniently, so one text may have several readings. A command therefore tries its
//! own reader first, and asks for the kind only to convert the text or to explain a refusal.

use raftarium_runs::document::signs;
use raftarium_runs::entrance::{InputKind, code_count, is_object};

use crate::story;
use crate::tables::Table;

/// A story or a table is still recognised with this many faulty lines.
const MISTAKES_MAX: usize = 5;

/// Returns the kind of a text, or `None` if it is none of ours.
pub fn kind_of(text: &str) -> Option<InputKind> {
    InputKind::unless_figure(text)
        .or_else(|| kind_of_figure(text))
        .or_else(|| kind_of_links_among_words(text.trim_start()))
}

/// Recognises a story, a table or their link, in a text to which [`InputKind::unless_figure`] has given no kind.
pub fn kind_of_figure(text: &str) -> Option<InputKind> {
    let text = text.trim_start();
    if is_object(text) {
        // A table may be an object of lists. A faulty scenario's single numbers must not pass for logs.
        let has_logs = text.parse().is_ok_and(|table| longest_log(&table) > 1);
        return (has_logs && signs(text).is_ok()).then_some(InputKind::Table);
    }
    match kind_of_written_figure(text) {
        None if story::is_link(text.lines().next()?) => kind_of_figure_link(text),
        kind => kind,
    }
}

/// Returns the kind of an address or of its fragment, or `None` if it is not one of our links.
pub fn kind_of_link(text: &str) -> Option<InputKind> {
    InputKind::of_plain_link(text).or_else(|| kind_of_figure_link(text))
}

fn kind_of_figure_link(text: &str) -> Option<InputKind> {
    if !story::is_link(text) {
        return None;
    }
    let is_table = story::open(text).is_ok_and(|text| !story::is_story(&text));
    Some(if is_table {
        InputKind::Table
    } else {
        InputKind::Story
    })
}

/// Recognises a link that other words follow, or a list of students' codes.
fn kind_of_links_among_words(text: &str) -> Option<InputKind> {
    if is_object(text) {
        return None;
    }
    let codes = code_count(text);
    match kind_of_link(text.lines().next()?).and_then(|_| kind_of_link(text)) {
        Some(kind) if codes < 2 => Some(kind),
        // A log may quote a link too, but not in a quarter of its lines.
        _ => (codes * 4 >= text.lines().count()).then_some(InputKind::Codes),
    }
}

/// Recognises a story or a table that can be read without its few faulty lines. Its author then gets the
/// number of the first such line, while a log with a word such as “sends” stays a log.
fn kind_of_written_figure(text: &str) -> Option<InputKind> {
    if text.len() > story::TEXT_BYTES_MAX {
        return None;
    }
    let text = text.replace("\r\n", "\n");
    let mut lines: Vec<&str> = text.split(['\n', '\r']).collect();
    let written = lines.iter().filter(|line| !line.trim().is_empty()).count();
    let kind = if story::is_story(&text) {
        InputKind::Story
    } else {
        InputKind::Table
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
    use super::{InputKind, kind_of};

    #[test]
    fn only_a_link_in_a_comment_needs_the_readers_of_figures() {
        let link = "https://example.org/#run.1.AAAA.000000";
        let mail = format!("{link}\nSent from my phone");
        assert_eq!(InputKind::unless_figure(&mail), Some(InputKind::RunLink));
        let story = format!("# {link}\nreplicas: A B C\nA wins");
        assert_eq!(InputKind::unless_figure(&story), None);
        assert_eq!(kind_of(&story), Some(InputKind::Story));
    }
}
