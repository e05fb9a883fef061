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

/// Returns the claim and the wording of a line that begins with a question mark.
///
/// For `? A leads > Who leads? # yes`, these are `A leads` and `Who leads?`. The comment is dropped, because it may
/// hold the answer.
pub(super) fn parts(line: &str) -> Option<(&str, &str)> {
    let rest = line.strip_prefix(MARKS)?;
    let separator = find_separator(rest).unwrap_or(rest.len()..rest.len());
    let end = find_comment(rest, separator.start).unwrap_or(rest.len());
    // A separator within the comment does not count, so no part extends past `end`.
    let claim = &rest[..separator.start.min(end)];
    let wording = &rest[separator.end.min(end)..end];
    Some((
        claim.trim().trim_end_matches(MARKS),
        wording.trim_start_matches([' ', '>']).trim(),
    ))
}

impl Question {
    /// Returns `None` if the line is no question.
    pub(super) fn read(line: &str, names: &[String]) -> Option<Result<Self, Text>> {
        let (text, wording) = parts(line)?;

        if is_statement(line, names) {
            return None;
        }
        Some(match statement(text, names) {
            Ok((Statement::Claim(claim), _)) => Ok(Self {
                claim,
                text: printed(text),
                wording: (!wording.is_empty()).then(|| printed(wording)),
            }),
            Ok(_) => Err(sentence!(syntax_question)),
            Err(mistake) => Err(mistake),
        })
    }
}

/// Returns the bytes of the sign between the claim and the wording.
fn find_separator(text: &str) -> Option<Range<usize>> {
    let signs = text.char_indices().filter_map(|(at, _)| {
        let sign = SEPARATORS
            .iter()
            .find(|sign| text[at..].starts_with(**sign))?;
        Some(at..at + sign.len())
    });
    signs
        .take(SIGNS_MAX)
        .find(|sign| is_outside_quotes(text, sign.start))
}

/// Returns the position of the space before a comment. Quotation marks protect a `#` only within the claim.
fn find_comment(text: &str, claim_end: usize) -> Option<usize> {
    text.match_indices(char::is_whitespace)
        .filter(|&(at, space)| is_comment(&text[at + space.len()..]))
        .take(SIGNS_MAX)
        .map(|(at, _)| at)
        .find(|&at| at >= claim_end || is_outside_quotes(text, at))
}

/// True if all quotation marks before this position are closed.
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
