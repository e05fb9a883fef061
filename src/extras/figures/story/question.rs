//! Reads `? CLAIM`, which the author's own wording may follow after a `>` or a colon.
//!
//! | line | claim | wording |
//! |---|---|---|
//! | `? A leads` | `A leads` | none |
//! | `? A leads > Has A won?` | `A leads` | `Has A won?` |
//! | `? A leads: Has A won? # yes` | `A leads` | `Has A won?` |

use raftarium_sentence::{Text, sentence};
use raftarium_text::printable::printed;

use super::grammar::{Claim, Statement, statement};
use super::tokens::tokens;
use super::wording::WordedLine;

/// The signs that begin a question. Chinese keyboards type the full-width form.
const QUESTION_MARKS: [char; 2] = ['?', '？'];

/// A claim that the reader is to judge.
pub(super) struct Question {
    pub(super) claim: Claim,
    /// The claim as it is written.
    pub(super) text: String,
    /// The author's own words for the question.
    pub(super) wording: Option<String>,
}

/// Returns the claim of a question, and any other line unchanged.
pub(super) fn statement_in(line: &str) -> &str {
    parts(line).map_or(line, |parts| parts.statement)
}

/// Splits a line, if it begins with a question mark.
fn parts(line: &str) -> Option<WordedLine<'_>> {
    let mut parts = WordedLine::of(line.strip_prefix(QUESTION_MARKS)?);
    parts.statement = parts.statement.trim_end_matches(QUESTION_MARKS);
    Some(parts)
}

impl Question {
    /// Returns `None` if the line is no question, and an error if no valid claim follows the `?`, as in `? A crashes`.
    pub(super) fn read(line: &str, names: &[String]) -> Option<Result<Self, Text>> {
        let WordedLine {
            statement: text,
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

/// True if a line's question mark belongs to a replica's name, or to the key in `?x=1 is committed`.
fn is_statement(line: &str, names: &[String]) -> bool {
    // Finding the mistake in a line is slow, so the usual `? CLAIM` is not tried.
    let may_be_key = match tokens(line) {
        Ok(words) => words.get(1).is_none_or(|second| second.is("=")),
        Err(_) => true,
    };
    let may_be_name = names.iter().any(|name| name.starts_with(QUESTION_MARKS));
    (may_be_name || may_be_key) && statement(line, names).is_ok()
}
