//! Reads the text of a story: its settings, its opening table and its lines.

use raftarium_sentence::{Text, sentence};

use super::grammar::{Delivery, Group, Statement, has_verb, replica, statement};
use super::lines::{lines, normalised, without_marker};
use super::performance::StoryError;
use super::question::{self, Question};
use super::tokens::{Token, caption, in_half_width, quote, tokens};
use super::typing::{nearest_rule, nearest_setting, nearest_word, suggesting};
use crate::figure::{Reading, Row, Table, words};
use crate::flaw::Flaw;
use crate::sim::scenario::RuleName;

/// The greatest length of a story's text.
pub const TEXT_BYTES_MAX: usize = 1024 * 1024;
const LINES_MAX: usize = 10_000;
const REPLICAS_MAX: usize = 15;
const COLONS: [char; 2] = [':', '：'];

#[derive(Default)]
pub(super) struct Script {
    /// The names of the first members, and then those of the spares.
    pub(super) names: Vec<String>,
    pub(super) spares: usize,
    pub(super) table: Option<Table>,
    /// The number of the table's first line.
    pub(super) table_line: usize,
    pub(super) doubts: Vec<Text>,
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
    Spares,
    PreVote,
    CheckQuorum,
}

/// A way to read a text. Links carry stories, so one that has a literal reading keeps it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Manner {
    /// `spares: 1 1` is a log, and `C.` is a name.
    Literal,
    /// Lines may be items of a list, and the later settings and verbs name no logs.
    Liberal,
}

impl Manner {
    fn line(self, line: &str) -> &str {
        match self {
            Self::Literal => line,
            Self::Liberal => without_marker(line),
        }
    }

    fn setting(self, line: &str) -> Option<(Setting, &str)> {
        let (setting, value) = setting(line)?;
        match (self, setting) {
            (Self::Literal, Setting::Spares | Setting::PreVote | Setting::CheckQuorum) => None,
            (Self::Liberal, _) if !value.contains(". ") => {
                Some((setting, value.trim_end_matches(['.', '。'])))
            }
            _ => Some((setting, value)),
        }
    }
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

fn has_story_lines(text: &str, manner: Manner) -> bool {
    // All lines of a table that is quoted in Markdown look like captions.
    let has_captions = lines(text).any(|(_, line)| caption(line).is_some());
    let mut others = lines(text).filter(|(_, line)| caption(line).is_none());
    others.any(|(_, line)| has_captions || manner.setting(line).is_some() || is_event(line, manner))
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
        let narrow = in_half_width(&text);
        let read = |manner| {
            Self::read_exactly(&text, manner).or_else(|_| Self::read_exactly(&narrow, manner))
        };
        read(Manner::Literal).or_else(|_| read(Manner::Liberal))
    }

    /// True if any line passes the test.
    pub(super) fn has(&self, test: fn(&Statement) -> bool) -> bool {
        self.lines.iter().any(|line| test(&line.statement))
    }

    fn doubt(&mut self, line: usize, message: &Text) {
        self.doubts.push(sentence!(error, line, message));
    }

    fn read_exactly(text: &str, manner: Manner) -> Result<Self, StoryError> {
        // The names come first, because all other lines need them.
        let mut script = Self {
            first_index: 1,
            ..Self::default()
        };
        let (mut table, mut spares, mut others) = (Vec::new(), Vec::new(), Vec::new());
        let (mut has_begun, mut has_colons) = (false, false);
        for (number, line) in lines(text) {
            let line = manner.line(line);
            match manner.setting(line) {
                Some((Setting::Replicas, _)) if !script.names.is_empty() => {
                    return Err(at(number)(sentence!(syntax_names_again)));
                }
                Some((Setting::Replicas, names)) => {
                    script.read_names(number, names).map_err(at(number))?;
                }
                Some((Setting::Spares, names)) => spares.push((number, names)),
                Some(_) => others.push((number, line)),
                None if caption(line).is_some() => others.push((number, line)),
                None => {
                    // After names with colons, a line without one is a mistyped event, unless it ends like a log.
                    let is_row = line.contains([':', '：', '|'])
                        || !line
                            .split_whitespace()
                            .skip(1)
                            .any(|word| word.starts_with(char::is_alphabetic));
                    has_begun |= is_event(line, manner)
                        || !is_row && (has_colons || !script.names.is_empty());
                    has_colons |= line.contains(COLONS);
                    if has_begun { &mut others } else { &mut table }.push((number, line));
                }
            }
        }
        script.read_table(&table).map_err(|error| {
            let setting = table.iter().find_map(|(_, line)| nearest_setting(line));
            at(error.line)(suggesting(setting, error.text))
        })?;
        if script.names.is_empty() {
            return Err(at(1)(sentence!(syntax_no_names)));
        }
        let members = script.names.len();
        for (number, names) in spares {
            script.read_names(number, names).map_err(at(number))?;
        }
        script.spares = script.names.len() - members;
        for (number, line) in others {
            script.read_line(number, line, manner).map_err(|mistake| {
                let line = question::parts(line).map_or(line, |(claim, _)| claim);
                at(number)(suggesting(nearest_word(line, &script.names), mistake))
            })?;
        }
        // This bug omits the no-op, so the cluster without it has one.
        script.has_no_ops |= script
            .rules
            .iter()
            .any(|rule| rule.name == RuleName::Flaw(Flaw::NoEntryAtStart));
        Ok(script)
    }

    fn read_names(&mut self, line: usize, text: &str) -> Result<(), Text> {
        let (words, earlier) = (tokens(text)?, self.names.len());
        if words.is_empty() || earlier + words.len() > REPLICAS_MAX {
            return Err(sentence!(syntax_replicas, most = REPLICAS_MAX));
        }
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

    fn read_table(&mut self, lines: &[(usize, &str)]) -> Result<(), StoryError> {
        let Some(&(first, first_line)) = lines.first() else {
            return Ok(());
        };
        // Without any logs, this line of a table only hides the earlier entries.
        if lines.len() == 1
            && let Some(index) = first_line.to_ascii_lowercase().strip_prefix("first index:")
            && let Ok(index @ 1..=1_000) = index.trim().parse()
        {
            (self.first_index, self.table_line) = (index, first);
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
            at(error.line.max(first))(mistake.then(sentence!(syntax_no_timers)))
        })?;
        if let Some(row) = table
            .rows
            .iter()
            .find(|row| !self.names.is_empty() && !self.names.contains(&row.name))
        {
            return Err(at(first)(
                sentence!(syntax_unnamed_log, name = row.name).then(sentence!(syntax_no_timers)),
            ));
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
        self.doubts.extend(doubts.iter().map(words::doubt));
        let unknown = table.rows.iter().filter(|row| row.log.is_none());
        self.doubts
            .extend(unknown.map(|row| sentence!(unknown_log, name = row.name)));
        (self.first_index, self.table_line) = (table.first_index, first);
        self.table = Some(table);
        Ok(())
    }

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

/// Splits a line such as `bug: votes-twice`.
pub(super) fn setting(line: &str) -> Option<(Setting, &str)> {
    let (name, value) = line.split_once(COLONS)?;
    let setting = match &*name.trim().to_ascii_lowercase() {
        "replicas" | "servers" => Setting::Replicas,
        "bug" | "bugs" | "rule" | "rules" => Setting::Rule,
        "no-op" | "no-ops" | "noop" => Setting::NoOp,
        "spares" | "spare" => Setting::Spares,
        "pre-vote" | "prevote" | "pre_vote" | "pre vote" => Setting::PreVote,
        "check-quorum" | "checkquorum" | "check_quorum" | "check quorum" => Setting::CheckQuorum,
        _ => return None,
    };
    Some((setting, value))
}

/// True if the line has a verb, and that verb is neither in the name of a log nor in one of its commands.
fn is_event(line: &str, manner: Manner) -> bool {
    let line = question::parts(line).map_or(line, |(claim, _)| claim);
    let line = line.split_once(" # ").map_or(line, |(before, _)| before);
    let (start, log) = line.split_once(COLONS).unwrap_or((line, "none"));
    let is_log = log
        .trim()
        .starts_with(|next: char| next.is_ascii_digit() || next == '?')
        || log.trim().starts_with("empty");
    let has_verb = |text: &str| {
        tokens(text.trim_end_matches(['.', '。']))
            .is_ok_and(|words| has_verb(&words, manner == Manner::Liberal))
    };
    // A colon without a space after it is part of a name, such as `host:80`.
    if log.starts_with(' ') && tokens(start).is_ok() {
        !is_log && has_verb(start)
    } else {
        !line.starts_with('|') && has_verb(line)
    }
}

fn at(line: usize) -> impl Fn(Text) -> StoryError {
    move |message| StoryError {
        is_syntax: true,
        ..StoryError::new(line, message)
    }
}
