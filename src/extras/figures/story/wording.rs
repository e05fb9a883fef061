//! Separates a question or a mark from the author's own words after it, its *wording*.
//!
//! | text | statement | wording |
//! |---|---|---|
//! | `mark A` | `mark A` | none |
//! | `mark A > can still win` | `mark A` | `can still win` |
//! | `A leads: Has A won? # yes` | `A leads` | `Has A won?` |
//! | `A stores x="a > b"` | `A stores x="a > b"` | none |

use std::ops::Range;

use super::tokens::{is_comment, tokens};

/// The signs that can separate the statement from the wording.
const SEPARATORS: [&str; 7] = [" >", "＞", " 》", ": ", "：", "? ", "？"];
/// The number of possible separators or comments that are examined. Each takes a pass over the line.
const SIGNS_MAX: usize = 20;

/// The pieces of a line. Any comment is dropped, because it may hold a question's answer.
pub(super) struct WordedLine<'a> {
    pub(super) statement: &'a str,
    pub(super) wording: Option<&'a str>,
}

impl<'a> WordedLine<'a> {
    pub(super) fn of(text: &'a str) -> Self {
        let (statement, wording) = match find_separator(text) {
            Some(separator) => split_around(text, separator),
            None => (without_comment(text, text.len()), ""),
        };
        let wording = wording.trim_start_matches([' ', '>']).trim();
        Self {
            statement: statement.trim(),
            wording: (!wording.is_empty()).then_some(wording),
        }
    }
}

/// Returns the texts before and after a separator. If the separator is within the comment, nothing is after it.
fn split_around(text: &str, separator: Range<usize>) -> (&str, &str) {
    let text = without_comment(text, separator.start);
    let before = text.get(..separator.start).unwrap_or(text);
    let after = text.get(separator.end..).unwrap_or_default();
    (before, after)
}

/// Returns the byte range of the sign between the statement and the wording.
fn find_separator(text: &str) -> Option<Range<usize>> {
    text.char_indices()
        .filter_map(|(at, _)| separator_at(text, at))
        .take(SIGNS_MAX)
        .find(|sign| is_outside_quotes(text, sign.start))
}

/// Returns the byte range of the separator that begins at this position, if one does.
fn separator_at(text: &str, at: usize) -> Option<Range<usize>> {
    let sign = SEPARATORS
        .into_iter()
        .find(|sign| text[at..].starts_with(sign))?;
    Some(at..at + sign.len())
}

/// Drops a comment that follows a space. Quotation marks protect a `#` only within the statement.
fn without_comment(text: &str, statement_end: usize) -> &str {
    let spaces = text.match_indices(char::is_whitespace);
    let candidates = spaces.filter(|&(at, space)| is_comment(&text[at + space.len()..]));
    for (at, _) in candidates.take(SIGNS_MAX) {
        let is_in_wording = at >= statement_end;
        if is_in_wording || is_outside_quotes(text, at) {
            return &text[..at];
        }
    }
    text
}

/// True if all quotation marks before this position are closed. `tokens` fails on an open one, and on an invalid word.
fn is_outside_quotes(text: &str, at: usize) -> bool {
    tokens(&text[..at]).is_ok()
}
