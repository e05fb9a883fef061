//! Reads `? CLAIM`, which the author's own wording may follow after a `>` or a colon.

use raftarium_sentence::{Text, sentence};

use super::grammar::{Claim, Statement, statement};
use super::tokens::{is_comment, tokens};
use crate::text::printable::printed;

const MARKS: [char; 2] = ['?', '？'];
const SEPARATORS: [&str; 6] = [" >", "＞", ": ", "：", "? ", "？"];
/// The number of such signs that are tried. Each try reads the line again.
const SIGNS_MAX: usize = 20;

pub(super) struct Question {
    pub(super) claim: Claim,
    /// The claim as it is written.
    pub(super) text: String,
    pub(super) wording: Option<String>,
}

/// Returns the claim and the wording of a line that begins with a question mark.
pub(super) fn parts(line: &str) -> Option<(&str, &str)> {
    let rest = line.strip_prefix(MARKS)?;
    // A comment may hold the answer. A sign within quotation marks is neither a comment nor a separator.
    let is_outside = |at: usize| tokens(&rest[..at]).is_ok();
    let separators = rest.char_indices().filter_map(|(at, _)| {
        let separator = SEPARATORS.iter().find(|it| rest[at..].starts_with(**it))?;
        Some((at, at + separator.len()))
    });
    let separator = separators.take(SIGNS_MAX).find(|&(at, _)| is_outside(at));
    let (end, start) = separator.unwrap_or((rest.len(), rest.len()));
    let comments = rest
        .match_indices(char::is_whitespace)
        .filter(|&(at, space)| is_comment(&rest[at + space.len()..]));
    let comment = comments
        .take(SIGNS_MAX)
        .map(|(at, _)| at)
        .find(|&at| at >= end || is_outside(at));
    let comment = comment.unwrap_or(rest.len());
    let wording = rest[start.min(comment)..comment].trim_start_matches([' ', '>']);
    Some((
        rest[..end.min(comment)].trim().trim_end_matches(MARKS),
        wording.trim(),
    ))
}

impl Question {
    /// Returns `None` if the line is no question. A replica's name may begin with a question mark too.
    pub(super) fn read(line: &str, names: &[String]) -> Option<Result<Self, Text>> {
        let (text, wording) = parts(line).filter(|_| statement(line, names).is_err())?;
        Some(
            statement(text, names).and_then(|(statement, _)| match statement {
                Statement::Claim(claim) => Ok(Self {
                    claim,
                    text: printed(text),
                    wording: (!wording.is_empty()).then(|| printed(wording)),
                }),
                _ => Err(sentence!(syntax_question)),
            }),
        )
    }
}
