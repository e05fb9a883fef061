//! Writes a story that shows how a table of logs came about, or what can happen next.
//!
//! For the logs `a: 1 1`, `b: 1` and `c: 1 1`, the first kind of story is:
//!
//! ```text
//! replicas: a b c
//! a wins term 1
//! a appends 2 entries
//! a sends to c
//! a sends entry 1 to b
//! ```
//!
//! `crate::tables` finds the events, as a list of moves, one for each term. This module only turns them into lines.

mod future;
mod history;
mod terms;
mod writer;

use raftarium_sentence::Text;
use serde::Serialize;
use writer::StoryWriter;

use super::grammar::is_keyword;
use super::tokens::quote;
use crate::tables::{RunError, RunRequest, Table};

/// A line of a table's story.
#[derive(Debug, Serialize)]
#[serde(untagged)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum WrittenLine {
    /// A setting, a log or an event, which is the same in every language.
    Code(String),
    /// The end of a step.
    Caption {
        /// The text after the `>`.
        caption: Text,
    },
}

/// Returns [`lines_of_table`] as one text, with English captions.
///
/// # Errors
/// As [`lines_of_table`].
pub fn of_table(table: &Table, request: RunRequest) -> Result<String, RunError> {
    let english = |line| match line {
        WrittenLine::Code(code) => code + "\n",
        WrittenLine::Caption { caption } => format!("> {}\n", caption.english()),
    };
    Ok(lines_of_table(table, request)?
        .into_iter()
        .map(english)
        .collect())
}

/// Returns the story that demonstrates an answer about a table. It chooses possible contents for unknown logs.
///
/// # Errors
/// Fails if the logs have no known history, or if the requested future is impossible.
pub fn lines_of_table(table: &Table, request: RunRequest) -> Result<Vec<WrittenLine>, RunError> {
    let history = table.history()?;
    let mut writer = StoryWriter::new(table);
    // A future needs the history too, for the logs, the term and the leader from which it starts.
    history::write(&mut writer, &history.moves, history.term);
    if request != (RunRequest::History {}) {
        let moves = table.later_moves(request, &writer.logs, history.term)?;
        future::write(&mut writer, request, &moves);
    }
    Ok(writer.lines)
}

/// Returns a name as a line must spell it, with quotation marks if it could be misread.
pub(super) fn written_name(name: &str) -> String {
    let is_plain = name.chars().all(char::is_alphanumeric) && name.starts_with(char::is_alphabetic);
    if is_plain && !is_keyword(name) {
        name.into()
    } else {
        quote(name)
    }
}
