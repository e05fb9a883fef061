//! Reads the text of a story: its settings, its opening table and its lines. `sections` says which line is which.

use raftarium_sentence::{Text, sentence};

use super::doubt::StoryDoubt;
use super::grammar::{Delivery, Group, Statement, replica, statement};
use super::lines::normalised;
use super::performance::StoryError;
use super::question::{self, Question};
use super::sections::{Manner, Sections, Setting, has_story_lines};
use super::tokens::{Token, caption, in_half_width, quote, tokens};
use super::typing::{nearest_rule, nearest_setting, nearest_word, suggesting};
use crate::figure::{Reading, Row, Table};
use crate::flaw::Flaw;
use crate::raft::ReplicaId;
use crate::sim::scenario::RuleName;

/// The greatest length of a story's text.
pub const TEXT_BYTES_MAX: usize = 1024 * 1024;
const LINES_MAX: usize = 10_000;
const REPLICAS_MAX: usize = 15;

/// A story that has been read, but not yet performed.
#[derive(Default)]
pub(super) struct Script {
    /// The names of the first members, and then those of the spares.
    pub(super) names: Vec<String>,
    /// The number of spares.
    pub(super) spares: usize,
    pub(super) table: Option<Table>,
    /// The number of the table's first line.
    pub(super) table_line: usize,
    pub(super) doubts: Vec<StoryDoubt>,
    pub(super) first_index: usize,
    pub(super) rules: Vec<Rule>,
    pub(super) has_no_ops: bool,
    pub(super) has_pre_vote: bool,
    pub(super) checks_quorum: bool,
    pub(super) lines: Vec<Line>,
}

/// A changed rule.
pub(super) struct Rule {
    pub(super) name: RuleName,
    pub(super) holders: Group,
    pub(super) line: usize,
}

/// An event, a claim, a question or a caption.
pub(super) struct Line {
    pub(super) number: usize,
    pub(super) statement: Statement,
    pub(super) delivery: Delivery,
}

/// True if the text is more than a table of logs.
pub fn is_story(text: &str) -> bool {
    let text = normalised(text);
    let narrow = in_half_width(&text);
    // Full-width signs in a table's commands may look like an event once they are replaced.
    has_story_lines(&text, Manner::Literal)
        || has_story_lines(&narrow, Manner::Literal) && Script::read(&narrow).is_ok()
        || has_story_lines(&narrow, Manner::Liberal)
            && text.parse::<Table>().is_err()
            && Script::read(&text).is_ok()
}

impl Script {
    pub(super) fn read(text: &str) -> Result<Self, StoryError> {
        let text = normalised(text);
        if text.len() > TEXT_BYTES_MAX || text.lines().count() > LINES_MAX {
            return Err(syntax_error(
                1,
                sentence!(syntax_too_long, lines = LINES_MAX, bytes = TEXT_BYTES_MAX),
            ));
        }
        // A name or a value may hold full-width signs, so they are replaced only in a text that has no other reading.
        let narrow = in_half_width(&text);
        let read = |manner| match Self::read_exactly(&text, manner) {
            Err(_) if narrow != text => Self::read_exactly(&narrow, manner),
            result => result,
        };
        read(Manner::Literal).or_else(|_| read(Manner::Liberal))
    }

    /// Returns the author's name for a replica.
    pub(super) fn name(&self, id: ReplicaId) -> &str {
        &self.names[usize::from(id.0) - 1]
    }

    /// True if any line passes the test.
    pub(super) fn has(&self, test: fn(&Statement) -> bool) -> bool {
        self.lines.iter().any(|line| test(&line.statement))
    }

    fn doubt(&mut self, line: usize, message: &Text) {
        self.doubts.push(StoryDoubt::at(line, message.clone()));
    }

    /// Reads the text in one manner. The names come first, because all other lines need them.
    fn read_exactly(text: &str, manner: Manner) -> Result<Self, StoryError> {
        let mut script = Self {
            first_index: 1,
            ..Self::default()
        };
        let sections = Sections::of(text, manner);
        for (number, names) in sections.replicas {
            if !script.names.is_empty() {
                return Err(syntax_error(number, sentence!(syntax_names_again)));
            }
            script
                .read_names(number, names)
                .map_err(|mistake| syntax_error(number, mistake))?;
        }
        script.read_table(&sections.table).map_err(|error| {
            // A mistyped setting looks like a row of the table.
            let setting = sections
                .table
                .iter()
                .find_map(|(_, line)| nearest_setting(line));
            syntax_error(error.line, suggesting(setting, error.text))
        })?;
        if script.names.is_empty() {
            return Err(syntax_error(1, sentence!(syntax_no_names)));
        }
        let members = script.names.len();
        for (number, names) in sections.spares {
            script
                .read_names(number, names)
                .map_err(|mistake| syntax_error(number, mistake))?;
        }
        script.spares = script.names.len() - members;
        for (number, line) in sections.others {
            script.read_line(number, line, manner).map_err(|mistake| {
                let line = question::parts(line).map_or(line, |(claim, _)| claim);
                syntax_error(
                    number,
                    suggesting(nearest_word(line, &script.names), mistake),
                )
            })?;
        }
        // This bug omits the no-op, so the cluster without it has one.
        let omits_no_op = RuleName::Flaw(Flaw::NoEntryAtStart);
        if script.rules.iter().any(|rule| rule.name == omits_no_op) {
            script.has_no_ops = true;
        }
        Ok(script)
    }

    /// Adds the names after `replicas:` or `spares:`.
    fn read_names(&mut self, line: usize, text: &str) -> Result<(), Text> {
        let words = tokens(text)?;
        let earlier = self.names.len();
        if words.is_empty() || earlier + words.len() > REPLICAS_MAX {
            return Err(sentence!(syntax_replicas, most = REPLICAS_MAX));
        }
        // `replicas: 3` is a count, but `spares: 4` after `replicas: 1 2 3` is a name.
        if let [word] = &words[..]
            && !word.is_quoted
            && word.text.parse::<usize>().is_ok()
            && self
                .names
                .first()
                .is_none_or(|name| name.parse::<usize>().is_err())
        {
            return Err(sentence!(syntax_count_for_names));
        }
        // A word that begins unlike the first name, as in `A B (leader)`, is probably a remark.
        let shape = |word: &Token| {
            [char::is_alphabetic, char::is_numeric].map(|kind| word.text.starts_with(kind))
        };
        if let Some(odd) = words
            .iter()
            .find(|word| !word.is_quoted && shape(word) != shape(&words[0]))
        {
            self.doubt(
                line,
                &sentence!(doubt_name, name = odd.text, count = words.len()),
            );
        }
        for Token { text, .. } in words {
            if self.names[..earlier].contains(&text) {
                return Err(sentence!(syntax_spare_is_member, text));
            }
            if self.names.contains(&text) {
                return Err(sentence!(syntax_name_twice, text));
            }
            self.names.push(text);
        }
        Ok(())
    }

    /// Reads the opening table. Its rows name the replicas, unless `replicas:` has done so.
    fn read_table(&mut self, lines: &[(usize, &str)]) -> Result<(), StoryError> {
        let Some(&(first, first_line)) = lines.first() else {
            return Ok(());
        };
        // Without any logs, this line of a table only hides the earlier entries.
        if lines.len() == 1
            && let Some(index) = first_line.to_ascii_lowercase().strip_prefix("first index:")
            && let Ok(index @ 1..=1_000) = index.trim().parse()
        {
            self.first_index = index;
            self.table_line = first;
            return Ok(());
        }
        // Empty lines keep the numbers in errors and doubts those of the story.
        let mut text = Vec::new();
        for &(number, line) in lines {
            text.resize(number - 1, "");
            text.push(line);
        }
        let text = text.join("\n");
        // A line such as `term: 4` needs no log, if the replicas have names.
        let reading = text
            .parse::<Reading>()
            .or_else(|error| match self.names.first() {
                Some(name) => format!("{text}\n{}: empty", quote(name))
                    .parse()
                    .map_err(|_| error),
                None => Err(error),
            });
        let Reading { mut table, doubts } = reading.map_err(|error| {
            let mistake = sentence!(syntax_neither, reason = error.text);
            syntax_error(
                error.line.max(first),
                mistake.then(sentence!(syntax_no_timers)),
            )
        })?;
        if let Some(row) = table
            .rows
            .iter()
            .find(|row| !self.names.is_empty() && !self.names.contains(&row.name))
        {
            return Err(syntax_error(
                first,
                sentence!(syntax_unnamed_log, name = row.name).then(sentence!(syntax_no_timers)),
            ));
        }
        // The rows take the order of `replicas:`, and a replica without a row has an empty log.
        if !self.names.is_empty() {
            let row_of = |name: &String| {
                let given = table.rows.iter().find(|row| row.name == *name).cloned();
                given.unwrap_or_else(|| Row {
                    name: name.clone(),
                    log: Some(Vec::new()),
                    crashed: false,
                    leader: false,
                })
            };
            table.rows = self.names.iter().map(row_of).collect();
        }
        self.names = table.rows.iter().map(|row| row.name.clone()).collect();
        self.doubts.extend(doubts.iter().map(StoryDoubt::from));
        let unknown = table.rows.iter().filter(|row| row.log.is_none());
        self.doubts.extend(unknown.map(|row| StoryDoubt {
            line: None,
            message: sentence!(unknown_log, name = row.name),
        }));
        self.first_index = table.first_index;
        self.table_line = first;
        self.table = Some(table);
        Ok(())
    }

    /// Reads a rule, a switch or a statement, once the names are known.
    fn read_line(&mut self, number: usize, line: &str, manner: Manner) -> Result<(), Text> {
        match manner.setting(line) {
            Some((Setting::Rule, value)) => self.read_rules(number, &tokens(value)?)?,
            Some((setting, value)) => {
                let (name, switch) = match setting {
                    Setting::PreVote => ("pre-vote", &mut self.has_pre_vote),
                    Setting::CheckQuorum => ("check-quorum", &mut self.checks_quorum),
                    _ => ("no-op", &mut self.has_no_ops),
                };
                *switch = match &tokens(value)?[..] {
                    [word] if word.is("yes/on/true") => true,
                    [word] if word.is("no/off/false") => false,
                    _ => return Err(sentence!(syntax_switch, name)),
                };
                if self.has(|statement| !matches!(statement, Statement::Caption(_))) {
                    self.doubt(number, &sentence!(doubt_late_setting));
                }
            }
            None => {
                let (statement, delivery) = match caption(line) {
                    Some(text) => (Statement::Caption(text), Delivery::default()),
                    None => match Question::read(line, &self.names) {
                        Some(question) => (Statement::Question(question?), Delivery::default()),
                        None => statement(line, &self.names)?,
                    },
                };
                self.lines.push(Line {
                    number,
                    statement,
                    delivery,
                });
            }
        }
        Ok(())
    }

    /// Reads the words after `bug:` or `rule:`, such as `votes-twice at B C`.
    fn read_rules(&mut self, line: usize, words: &[Token]) -> Result<(), Text> {
        let (rules, holders) = words.split_at(
            words
                .iter()
                .position(|word| word.is("at/on/in/for"))
                .unwrap_or(words.len()),
        );
        if rules.is_empty() || holders.len() == 1 {
            return Err(sentence!(syntax_rule));
        }
        let holders: Group = holders
            .iter()
            .skip(1)
            .map(|word| replica(word, &self.names))
            .collect::<Result<_, _>>()?;
        for Token { text, .. } in rules {
            let rule = RuleName::by_name(&text.to_ascii_lowercase())
                .filter(|rule| !matches!(rule, RuleName::Variant(variant) if !variant.is_offered()))
                .ok_or_else(|| {
                    suggesting(nearest_rule(text), sentence!(syntax_unknown_rule, text))
                })?;
            if self.rules.iter().any(|known| known.name == rule) {
                return Err(sentence!(syntax_rule_twice, text));
            }
            self.rules.push(Rule {
                name: rule,
                holders: holders.clone(),
                line,
            });
        }
        Ok(())
    }
}

fn syntax_error(line: usize, message: Text) -> StoryError {
    StoryError {
        is_syntax: true,
        ..StoryError::new(line, message)
    }
}
