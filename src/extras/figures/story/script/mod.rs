//! Reads the text of a story into a [`Script`], which the director then performs.
//!
//! ```text
//! replicas: A B C     the names           `settings.rs`
//! bug: votes-twice    another setting     `settings.rs`
//! A: 1 1              the opening table   `table.rs`
//! A wins              a statement         the grammar
//! > A is elected.     a caption
//! ```
//!
//! A mistake ends the reading with an error. A *doubt* is only a warning, about a line that may not mean what it says.

mod attempt;
mod recognition;
mod settings;
mod table;

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, sentence};
use raftarium_sim::scenario::RuleName;
pub use recognition::is_story;
pub(super) use settings::rule_names;

use super::doubt::StoryDoubt;
use super::grammar::{Delivery, Group, Statement};
use super::lines::normalised;
use super::manner::Manner;
use super::performance::StoryError;
use super::tokens::in_half_width;
use crate::tables::Table;

/// The greatest length of a story's text.
pub const TEXT_BYTES_MAX: usize = 1024 * 1024;
const LINES_MAX: usize = 10_000;
/// A mistake of the whole text is reported at this line.
const FIRST_LINE: usize = 1;

/// A story that has been read, but not yet performed.
#[derive(Default)]
pub(super) struct Script {
    /// The names of the first members, and then those of the spares.
    pub(super) names: Vec<String>,
    /// The number of spares, which are replicas that begin outside the configuration.
    pub(super) spares: usize,
    /// The logs with which the story opens, if it gives any.
    pub(super) table: Option<Table>,
    /// The number of the table's first line.
    pub(super) table_line: usize,
    pub(super) doubts: Vec<StoryDoubt>,
    /// The index of the first entry that pictures show.
    pub(super) first_index: usize,
    pub(super) rules: Vec<Rule>,
    /// True if each new leader appends a no-op entry.
    pub(super) has_no_ops: bool,
    pub(super) has_pre_vote: bool,
    pub(super) checks_quorum: bool,
    pub(super) lines: Vec<Line>,
    /// The number of `lines` up to and including `begin here`, or 0 without that line.
    set_up_length: usize,
}

/// A rule of Raft that a `bug:` or `rule:` line changes.
pub(super) struct Rule {
    pub(super) name: RuleName,
    /// The replicas that follow the changed rule. An empty group means all.
    pub(super) holders: Group,
    pub(super) line: usize,
}

/// An event, a claim, a question, a mark or a caption.
pub(super) struct Line {
    pub(super) number: usize,
    pub(super) statement: Statement,
    /// The line's ending, such as `reply lost` or `once`.
    pub(super) delivery: Delivery,
}

impl Script {
    /// Reads the text in the first `Manner` that fits all of it. If none does, returns the last one's error.
    ///
    /// Each manner knows more keywords than the one before. `Literal` takes `spares: 4` for the log of a replica called
    /// `spares`, while `Liberal` takes it for a setting. The fewest keywords come first, so that a saved story keeps
    /// its meaning if one of its names becomes a keyword.
    pub(super) fn read(text: &str) -> Result<Self, StoryError> {
        let text = normalised(text);
        if text.len() > TEXT_BYTES_MAX || text.lines().count() > LINES_MAX {
            return Err(syntax_error(
                FIRST_LINE,
                sentence!(syntax_too_long, lines = LINES_MAX, bytes = TEXT_BYTES_MAX),
            ));
        }
        Self::read_in_either_width(&text, Manner::Literal)
            .or_else(|_| Self::read_in_either_width(&text, Manner::Liberal))
            .or_else(|_| Self::read_in_either_width(&text, Manner::Extended))
    }

    /// Returns the author's name for a replica.
    pub(super) fn name(&self, id: ReplicaId) -> &str {
        &self.names[usize::from(id.0) - 1]
    }

    /// Returns the *set-up*: the lines that are performed but not drawn. The last of them is `begin here`.
    pub(super) fn set_up(&self) -> &[Line] {
        &self.lines[..self.set_up_length]
    }

    /// Returns the lines after the set-up.
    pub(super) fn shown_lines(&self) -> &[Line] {
        &self.lines[self.set_up_length..]
    }

    /// True if any line passes the test.
    pub(super) fn has(&self, test: fn(&Statement) -> bool) -> bool {
        self.lines.iter().any(|line| test(&line.statement))
    }

    /// Reads the text as it is, or else with ASCII in place of full-width signs such as `？`. The unchanged text comes
    /// first, because a name or a value may have such signs on purpose.
    fn read_in_either_width(text: &str, manner: Manner) -> Result<Self, StoryError> {
        let narrow = in_half_width(text);
        match Self::read_exactly(text, manner) {
            Err(_) if narrow != text => Self::read_exactly(&narrow, manner),
            result => result,
        }
    }
}

fn syntax_error(line: usize, message: Text) -> StoryError {
    StoryError {
        is_syntax: true,
        ..StoryError::new(line, message)
    }
}
