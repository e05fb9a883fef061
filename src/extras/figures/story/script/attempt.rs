//! Makes one attempt to read a story's text. The attempt's `Manner` says which words are keywords.
//!
//! `Sections` sorts the numbered lines by their kind. They are then read in this order, wherever they are in the text:
//!
//! 1. the members, from `replicas: A B C` or from a table of logs with rows such as `A: 1 1`;
//! 2. the *spares*, which may join later, from `spares: D`;
//! 3. all other lines, such as `no-op: yes` and `A wins`.

use raftarium_raft::flaw::Flaw;
use raftarium_sentence::{Text, sentence};
use raftarium_sim::scenario::RuleName;

use super::{FIRST_LINE, Line, Script, syntax_error};
use crate::story::StoryError;
use crate::story::grammar::{Delivery, Statement, statement};
use crate::story::manner::Manner;
use crate::story::question::{self, Question};
use crate::story::sections::Sections;
use crate::story::tokens::caption;
use crate::story::typos::{nearest_setting, nearest_word, suggesting};

/// The limit on claims such as `A can win`, each of which costs another performance.
const CAN_WIN_MAX: usize = 20;

impl Script {
    /// Makes one attempt to read the text. The names come first, because all other lines need them.
    pub(super) fn read_exactly(text: &str, manner: Manner) -> Result<Self, StoryError> {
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
        script.check_can_win_limit()?;
        script.has_no_ops |= script.has_bug_that_needs_no_ops();
        Ok(script)
    }

    /// Fails at the first `can win` beyond the limit.
    fn check_can_win_limit(&self) -> Result<(), StoryError> {
        let mut costly = self
            .lines
            .iter()
            .filter(|line| line.statement.asks_who_can_win());
        if let Some(line) = costly.nth(CAN_WIN_MAX) {
            return Err(syntax_error(
                line.number,
                sentence!(syntax_can_win, most = CAN_WIN_MAX),
            ));
        }
        Ok(())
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
