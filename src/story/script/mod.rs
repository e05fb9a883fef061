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

mod settings;
mod table;

use raftarium_sentence::{Text, sentence};

pub(super) use settings::rule_names;

use super::doubt::StoryDoubt;
use super::grammar::{Delivery, Group, Statement, statement};
use super::lines::normalised;
use super::manner::Manner;
use super::performance::StoryError;
use super::question::{self, Question};
use super::sections::{Sections, has_story_lines};
use super::tokens::{caption, in_half_width};
use super::typos::{nearest_setting, nearest_word, suggesting};
use crate::figure::Table;
use crate::flaw::Flaw;
use crate::raft::ReplicaId;
use crate::sim::scenario::RuleName;

/// The greatest length of a story's text.
pub const TEXT_BYTES_MAX: usize = 1024 * 1024;
const LINES_MAX: usize = 10_000;
/// The limit on claims such as `A can win`, each of which costs another performance.
const CAN_WIN_MAX: usize = 20;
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

/// True if the text is a story, and false if it is only a table of logs, such as `A: 1 1`.
///
/// The checks follow the order of `Script::read`. A *story line* is a setting, a statement, or a caption among rows.
pub fn is_story(text: &str) -> bool {
    let text = normalised(text);
    // A line such as `A wins` makes the text a story, even if other lines have mistakes.
    if has_story_lines(&text, Manner::Literal) {
        return true;
    }
    // `Ａ ｗｉｎｓ` has a verb only in ASCII. But so has the row `S1：1（set x；get y）`, so the story must also be valid.
    let narrow = in_half_width(&text);
    if has_story_lines(&narrow, Manner::Literal) && Script::read(&narrow).is_ok() {
        return true;
    }
    // `spares: 4` is a setting in the liberal manner, but may be the log of a replica called `spares`. A valid table wins.
    if has_story_lines(&narrow, Manner::Extended) {
        let is_table = text.parse::<Table>().is_ok();
        return !is_table && Script::read(&text).is_ok();
    }
    false
}

impl Script {
    /// Reads the whole text in up to six attempts. Returns the first success, or else the last attempt's error.
    ///
    /// | attempt | `Manner` | full-width signs | a line that needs this attempt |
    /// |---|---|---|---|
    /// | 1 | `Literal` | unchanged | `A -> B` |
    /// | 2 | `Literal` | replaced by ASCII | `A－＞B`, from a Chinese keyboard |
    /// | 3 | `Liberal` | unchanged | `1. A -> B` |
    /// | 4 | `Liberal` | replaced by ASCII | `1. A－＞B` |
    /// | 5, 6 | `Extended` | as above | `mark 1`, directly after `replicas: 1 2 3` |
    ///
    /// `Liberal` knows more keywords, and skips list markers and a setting's full stop. It comes later because users share
    /// stories as links that contain the text. Such a text must keep its meaning if one of its names becomes a keyword.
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

    /// Returns the lines that are performed unseen. The last of them is `begin here`.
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

    /// Makes one attempt to read the text. The names come first, because all other lines need them.
    fn read_exactly(text: &str, manner: Manner) -> Result<Self, StoryError> {
        let mut script = Self {
            first_index: 1,
            ..Self::default()
        };
        let sections = Sections::of(text, manner);
        script.read_members(&sections)?;
        script.read_spares(&sections)?;
        for (number, line) in sections.others {
            if let Err(mistake) = script.read_line(number, line, manner) {
                let meant = nearest_word(question::statement_in(line), &script.names);
                return Err(syntax_error(number, suggesting(meant, mistake)));
            }
        }
        let mut costly = script
            .lines
            .iter()
            .filter(|line| line.statement.asks_who_can_win());
        if let Some(line) = costly.nth(CAN_WIN_MAX) {
            return Err(syntax_error(
                line.number,
                sentence!(syntax_can_win, most = CAN_WIN_MAX),
            ));
        }
        script.has_no_ops |= script.has_bug_that_needs_no_ops();
        Ok(script)
    }

    /// One bug omits a new leader's no-op entry. It can only make a difference if correct leaders append one.
    fn has_bug_that_needs_no_ops(&self) -> bool {
        let omits_no_op = RuleName::Flaw(Flaw::NoEntryAtStart);
        self.rules.iter().any(|rule| rule.name == omits_no_op)
    }

    /// Reads the first members, which `replicas:` or the table's rows name, and their logs.
    fn read_members(&mut self, sections: &Sections) -> Result<(), StoryError> {
        for &(number, names) in &sections.replicas {
            if !self.names.is_empty() {
                return Err(syntax_error(number, sentence!(syntax_names_again)));
            }
            self.read_names(number, names)
                .map_err(|mistake| syntax_error(number, mistake))?;
        }
        if let Err(error) = self.read_table(&sections.table) {
            // A mistyped setting looks like a row of the table.
            let meant = sections
                .table
                .iter()
                .find_map(|(_, line)| nearest_setting(line));
            return Err(syntax_error(error.line, suggesting(meant, error.text)));
        }
        if self.names.is_empty() {
            return Err(syntax_error(FIRST_LINE, sentence!(syntax_no_names)));
        }
        Ok(())
    }

    fn read_spares(&mut self, sections: &Sections) -> Result<(), StoryError> {
        let member_count = self.names.len();
        for &(number, names) in &sections.spares {
            self.read_names(number, names)
                .map_err(|mistake| syntax_error(number, mistake))?;
        }
        self.spares = self.names.len() - member_count;
        Ok(())
    }

    /// Reads a setting or a statement, once the names are known.
    fn read_line(&mut self, number: usize, line: &str, manner: Manner) -> Result<(), Text> {
        if let Some((setting, value)) = manner.setting(line) {
            return self.read_setting(number, setting, value);
        }
        let (statement, delivery) = if let Some(text) = caption(line) {
            (Statement::Caption(text), Delivery::default())
        } else if let Some(question) = Question::read(line, &self.names) {
            (Statement::Question(question?), Delivery::default())
        } else {
            statement(line, &self.names)?
        };
        if matches!(statement, Statement::BeginHere) {
            if self.set_up_length > 0 {
                return Err(sentence!(syntax_begins_again));
            }
            self.set_up_length = self.lines.len() + 1;
        }
        self.lines.push(Line {
            number,
            statement,
            delivery,
        });
        Ok(())
    }
}

fn syntax_error(line: usize, message: Text) -> StoryError {
    StoryError {
        is_syntax: true,
        ..StoryError::new(line, message)
    }
}
