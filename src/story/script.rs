//! Reads the text of a story: its settings, its opening table and its lines.

use raftarium_sentence::{Text, sentence};

use super::grammar::{Delivery, Group, Statement, has_verb, replica, statement};
use super::performance::StoryError;
use super::question::{self, Question};
use super::tokens::{Token, caption, in_half_width, is_comment, tokens};
use crate::figure::{Reading, Row, Table, words};
use crate::sim::scenario::RuleName;

/// The greatest length of a story's text.
pub const TEXT_BYTES_MAX: usize = 1024 * 1024;
const LINES_MAX: usize = 10_000;
const REPLICAS_MAX: usize = 15;
const COLONS: [char; 2] = [':', '：'];

#[derive(Default)]
pub(super) struct Script {
    pub(super) names: Vec<String>,
    pub(super) table: Option<Table>,
    /// The number of the table's first line.
    pub(super) table_line: usize,
    pub(super) doubts: Vec<Text>,
    pub(super) first_index: usize,
    /// Each changed rule, with the replicas that have it.
    pub(super) rules: Vec<(RuleName, Group)>,
    pub(super) has_no_ops: bool,
    pub(super) lines: Vec<Line>,
}

pub(super) struct Line {
    pub(super) number: usize,
    pub(super) statement: Statement,
    pub(super) delivery: Delivery,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Setting {
    Replicas,
    Rule,
    NoOp,
}

/// True if the text is more than a table of logs.
pub fn is_story(text: &str) -> bool {
    let text = normalised(text);
    let narrow = in_half_width(&text);
    // Full-width signs in a table's commands may look like an event once they are replaced.
    has_story_lines(&text) || has_story_lines(&narrow) && Script::read(&narrow).is_ok()
}

fn has_story_lines(text: &str) -> bool {
    // All lines of a table that is quoted in Markdown look like captions.
    let has_captions = lines(text).any(|(_, line)| caption(line).is_some());
    let mut others = lines(text).filter(|(_, line)| caption(line).is_none());
    others.any(|(_, line)| has_captions || setting(line).is_some() || is_event(line))
}

impl Script {
    pub(super) fn read(text: &str) -> Result<Self, StoryError> {
        let text = normalised(text);
        if text.len() > TEXT_BYTES_MAX || text.lines().count() > LINES_MAX {
            return Err(at(1)(sentence!(
                syntax_too_long,
                lines = LINES_MAX,
                bytes = TEXT_BYTES_MAX
            )));
        }
        // A name or a value may hold full-width signs, so they are replaced only in a text that has no other reading.
        Self::read_exactly(&text).or_else(|_| Self::read_exactly(&in_half_width(&text)))
    }

    fn read_exactly(text: &str) -> Result<Self, StoryError> {
        // The names come first, because all other lines need them.
        let mut script = Self {
            first_index: 1,
            ..Self::default()
        };
        let (mut table, mut others) = (Vec::new(), Vec::new());
        let (mut has_begun, mut has_colons) = (false, false);
        for (number, line) in lines(text) {
            match setting(line) {
                Some((Setting::Replicas, names)) => script.read_names(names).map_err(at(number))?,
                Some(_) => others.push((number, line)),
                None if caption(line).is_some() => others.push((number, line)),
                None => {
                    // After names with colons, a line without one is a mistyped event, unless it ends like a log.
                    let is_row = line.contains([':', '：', '|'])
                        || !line
                            .split_whitespace()
                            .skip(1)
                            .any(|word| word.starts_with(char::is_alphabetic));
                    has_begun |=
                        is_event(line) || !is_row && (has_colons || !script.names.is_empty());
                    has_colons |= line.contains(COLONS);
                    if has_begun { &mut others } else { &mut table }.push((number, line));
                }
            }
        }
        script.read_table(&table)?;
        if script.names.is_empty() {
            return Err(at(1)(sentence!(syntax_no_names)));
        }
        for (number, line) in others {
            script.read_line(number, line).map_err(at(number))?;
        }
        Ok(script)
    }

    fn read_names(&mut self, text: &str) -> Result<(), Text> {
        let words = tokens(text)?;
        if !self.names.is_empty() {
            return Err(sentence!(syntax_names_again));
        }
        if !(1..=REPLICAS_MAX).contains(&words.len()) {
            return Err(sentence!(syntax_replicas, most = REPLICAS_MAX));
        }
        if let [word] = &words[..]
            && !word.is_quoted
            && word.text.parse::<usize>().is_ok()
        {
            return Err(sentence!(syntax_count_for_names));
        }
        for Token { text, .. } in words {
            if self.names.contains(&text) {
                return Err(sentence!(syntax_name_twice, text));
            }
            self.names.push(text);
        }
        Ok(())
    }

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
            return Ok(());
        }
        // Empty lines keep the numbers in errors and doubts those of the story.
        let mut text = Vec::new();
        for &(number, line) in lines {
            text.resize(number - 1, "");
            text.push(line);
        }
        let Reading { mut table, doubts } =
            text.join("\n").parse::<Reading>().map_err(|error| {
                at(error.line.max(first))(sentence!(syntax_neither, reason = error.text))
            })?;
        if let Some(row) = table
            .rows
            .iter()
            .find(|row| !self.names.is_empty() && !self.names.contains(&row.name))
        {
            return Err(at(first)(sentence!(syntax_unnamed_log, name = row.name)));
        }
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
        self.doubts = doubts.iter().map(words::doubt).collect();
        let unknown = table.rows.iter().filter(|row| row.log.is_none());
        self.doubts
            .extend(unknown.map(|row| sentence!(unknown_log, name = row.name)));
        (self.first_index, self.table_line) = (table.first_index, first);
        self.table = Some(table);
        Ok(())
    }

    fn read_line(&mut self, number: usize, line: &str) -> Result<(), Text> {
        match setting(line) {
            Some((Setting::NoOp, value)) => match &tokens(value)?[..] {
                [word] if word.is("yes/no") => self.has_no_ops = word.is("yes"),
                _ => return Err(sentence!(syntax_no_op)),
            },
            Some((_, value)) => self.read_rules(&tokens(value)?)?,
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

    fn read_rules(&mut self, words: &[Token]) -> Result<(), Text> {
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
                .ok_or_else(|| sentence!(syntax_unknown_rule, text))?;
            if self.rules.iter().any(|(known, _)| *known == rule) {
                return Err(sentence!(syntax_rule_twice, text));
            }
            self.rules.push((rule, holders.clone()));
        }
        Ok(())
    }
}

/// Splits a line such as `bug: votes-twice`.
pub(super) fn setting(line: &str) -> Option<(Setting, &str)> {
    let (name, value) = line.split_once(COLONS)?;
    let setting = match &*name.trim().to_ascii_lowercase() {
        "replicas" | "servers" => Setting::Replicas,
        "bug" | "bugs" | "rule" | "rules" => Setting::Rule,
        "no-op" | "no-ops" | "noop" => Setting::NoOp,
        _ => return None,
    };
    Some((setting, value))
}

/// True if the line has a verb, and that verb is neither in the name of a log nor in one of its commands.
fn is_event(line: &str) -> bool {
    let line = question::parts(line).map_or(line, |(claim, _)| claim);
    let line = line.split_once(" # ").map_or(line, |(before, _)| before);
    let (start, log) = line.split_once(COLONS).unwrap_or((line, "none"));
    let is_log = log
        .trim()
        .starts_with(|next: char| next.is_ascii_digit() || next == '?')
        || log.trim().starts_with("empty");
    let has_verb =
        |text: &str| tokens(text.trim_end_matches(['.', '。'])).is_ok_and(|words| has_verb(&words));
    // A colon without a space after it is part of a name, such as `host:80`.
    if log.starts_with(' ') && tokens(start).is_ok() {
        !is_log && has_verb(start)
    } else {
        !line.starts_with('|') && has_verb(line)
    }
}

fn normalised(text: &str) -> String {
    text.replace("\r\n", "\n")
        .replace('\r', "\n")
        .replace(['\u{feff}', '\u{200b}'], "")
}

/// Iterates over the lines with their numbers, without comments and the fence or tag around a pasted story.
fn lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let is_wrapping = |line: &str| {
        ["```", "~~~", "<raft-", "</raft-", "<pre>", "</pre>"]
            .iter()
            .any(|start| line.starts_with(start))
    };
    (1..)
        .zip(text.lines().map(str::trim))
        .filter(move |(_, line)| !line.is_empty() && !is_comment(line) && !is_wrapping(line))
}

fn at(line: usize) -> impl Fn(Text) -> StoryError {
    move |message| StoryError {
        is_syntax: true,
        ..StoryError::new(line, message)
    }
}
