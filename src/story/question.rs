//! Reads `? CLAIM`, which the author's own wording may follow after a `>` or a colon.

use raftarium_sentence::{Text, sentence};

use super::grammar::{Claim, Statement, statement};
use crate::text::printable::printed;

const MARKS: [char; 2] = ['?', '？'];
const SEPARATORS: [&str; 6] = [" >", "＞", ": ", "：", "? ", "？"];

pub(super) struct Question {
    pub(super) claim: Claim,
    /// The claim as it is written.
    pub(super) text: String,
    pub(super) wording: Option<String>,
}

/// Returns the claim and the wording of a line that begins with a question mark.
pub(super) fn parts(line: &str) -> Option<(&str, &str)> {
    let rest = line.strip_prefix(MARKS)?;
    let splits = SEPARATORS
        .iter()
        .filter_map(|separator| rest.split_once(separator));
    let (claim, wording) = splits
        .min_by_key(|(claim, _)| claim.len())
        .unwrap_or((rest, ""));
    // A comment may hold the answer.
    let comments = [" # ", " //"]
        .into_iter()
        .filter_map(|start| claim.find(start));
    let (claim, wording) = comments
        .min()
        .map_or((claim, wording), |at| (&claim[..at], ""));
    let wording = wording
        .split(" # ")
        .next()
        .unwrap_or_default()
        .trim_start_matches([' ', '>']);
    Some((claim.trim().trim_end_matches(MARKS), wording.trim()))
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
