//! Reads `? CLAIM`, which the author's own wording may follow after a `>` or a colon.
//!
//! | line | claim | wording |
//! |---|---|---|
//! | `? A leads` | `A leads` | none |
//! | `? A leads > Has A won?` | `A leads` | `Has A won?` |
//! | `? A leads: Has A won? # yes` | `A leads` | `Has A won?` |

use std::ops::Range;

use raftarium_sentence::{Text, sentence};

use super::grammar::{Claim, Statement, statement};
use super::tokens::{is_comment, tokens};
use crate::text::printable::printed;

/// The signs that begin a question. Chinese keyboards type the full-width forms, here and below.
const MARKS: [char; 2] = ['?', '？'];
/// The signs that can separate the claim from the wording.
const SEPARATORS: [&str; 6] = [" >", "＞", ": ", "：", "? ", "？"];
/// The number of possible separators or comments that are examined. Each takes a pass over the line.
const SIGNS_MAX: usize = 20;

/// A claim that the reader is to judge.
pub(super) struct Question {
    pub(super) claim: Claim,
    /// The claim as it is written.
    pub(super) text: String,
    /// The author's own words for the question.
    pub(super) wording: Option<String>,
}

/// The pieces of a question's line. Any comment is dropped, because it may hold the answer.
struct QuestionParts<'a> {
    claim: &'a str,
    wording: Option<&'a str>,
}

/// Returns the claim of a question, and any other line unchanged.
pub(super) fn statement_in(line: &str) -> &str {
    parts(line).map_or(line, |parts| parts.claim)
}

/// Splits a line, if it begins with a question mark.
fn parts(line: &str) -> Option<QuestionParts<'_>> {
    let text = line.strip_prefix(MARKS)?;
    let (claim, wording) = match find_separator(text) {
        Some(separator) => split_around(text, separator),
        None => (without_comment(text, text.len()), ""),
    };
    let wording = wording.trim_start_matches([' ', '>']).trim();
    Some(QuestionParts {
        claim: claim.trim().trim_end_matches(MARKS),
        wording: (!wording.is_empty()).then_some(wording),
    })
}

/// Returns the texts before and after a separator. If the separator is within the comment, nothing is after it.
fn split_around(text: &str, separator: Range<usize>) -> (&str, &str) {
    let text = without_comment(text, separator.start);
    let before = text.get(..separator.start).unwrap_or(text);
    let after = text.get(separator.end..).unwrap_or_default();
    (before, after)
}

impl Question {
    /// Returns `None` if the line is no question, and an error if no valid claim follows the `?`, as in `? A crashes`.
    pub(super) fn read(line: &str, names: &[String]) -> Option<Result<Self, Text>> {
        let QuestionParts {
            claim: text,
            wording,
        } = parts(line)?;
        if is_statement(line, names) {
            return None;
        }
        Some(match statement(text, names) {
            Ok((Statement::Claim(claim), _)) => Ok(Self {
                claim,
                text: printed(text),
                wording: wording.map(printed),
            }),
            Ok(_) => Err(sentence!(syntax_question)),
            Err(mistake) => Err(mistake),
        })
    }
}

/// Returns the byte range of the sign between the claim and the wording.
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

/// Drops a comment that follows a space. Quotation marks protect a `#` only within the claim.
fn without_comment(text: &str, claim_end: usize) -> &str {
    let spaces = text.match_indices(char::is_whitespace);
    let candidates = spaces.filter(|&(at, space)| is_comment(&text[at + space.len()..]));
    for (at, _) in candidates.take(SIGNS_MAX) {
        let is_in_wording = at >= claim_end;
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

/// True if a line's question mark belongs to a replica's name, or to the key in `?x=1 is committed`.
fn is_statement(line: &str, names: &[String]) -> bool {
    // Finding the mistake in a line is slow, so the usual `? CLAIM` is not tried.
    let may_be_key = match tokens(line) {
        Ok(words) => words.get(1).is_none_or(|second| second.is("=")),
        Err(_) => true,
    };
    let may_be_name = names.iter().any(|name| name.starts_with(MARKS));
    (may_be_name || may_be_key) && statement(line, names).is_ok()
}
