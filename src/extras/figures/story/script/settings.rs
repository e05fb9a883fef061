//! Reads the values of a story's settings. There are three kinds:
//!
//! | kind | examples |
//! |---|---|
//! | names | `replicas: A B C`, `spares: D` |
//! | switches | `no-op: yes`, `pre-vote: on`, `check-quorum: no` |
//! | changed rules of Raft | `bug: votes-twice at B C` |

use raftarium_raft::flaw::Flaw;
use raftarium_raft::variant::Variant;
use raftarium_sentence::{Text, sentence};
use raftarium_sim::scenario::RuleName;

use super::{Rule, Script};
use crate::story::StoryDoubt;
use crate::story::grammar::{Group, Statement, replica};
use crate::story::manner::Setting;
use crate::story::tokens::{Token, tokens};
use crate::story::typos::{nearest, suggesting};

const REPLICAS_MAX: usize = 15;

impl Script {
    /// Reads the text after a setting's colon.
    pub(super) fn read_setting(
        &mut self,
        line: usize,
        setting: Setting,
        value: &str,
    ) -> Result<(), Text> {
        match setting {
            Setting::Replicas | Setting::Spares => return self.read_names(line, value),
            Setting::Rule => return self.read_rules(line, &tokens(value)?),
            Setting::NoOp => self.has_no_ops = read_switch("no-op", value)?,
            Setting::PreVote => self.has_pre_vote = read_switch("pre-vote", value)?,
            Setting::CheckQuorum => self.checks_quorum = read_switch("check-quorum", value)?,
        }
        // A switch applies to the whole story, which may surprise an author who writes it halfway.
        let has_begun = self.has(|statement| !matches!(statement, Statement::Caption(_)));
        if has_begun {
            self.doubts
                .push(StoryDoubt::at(line, sentence!(doubt_late_setting)));
        }
        Ok(())
    }

    /// Adds the names after `replicas:` or `spares:`.
    pub(super) fn read_names(&mut self, line: usize, text: &str) -> Result<(), Text> {
        let words = tokens(text)?;
        if words.is_empty() || self.names.len() + words.len() > REPLICAS_MAX {
            return Err(sentence!(syntax_replicas, most = REPLICAS_MAX));
        }
        if self.is_count(&words) {
            return Err(sentence!(syntax_count_for_names));
        }
        if let Some(remark) = words.iter().find(|word| seems_remark(word, &words[0])) {
            let message = sentence!(doubt_name, name = remark.text, count = words.len());
            self.doubts.push(StoryDoubt::at(line, message));
        }
        self.add_names(words)
    }

    /// Adds one line's names, which must be new. The members are read first, so only a spare can repeat an earlier line.
    fn add_names(&mut self, words: Vec<Token>) -> Result<(), Text> {
        let earlier_count = self.names.len();
        for Token { text, .. } in words {
            if self.names[..earlier_count].contains(&text) {
                return Err(sentence!(syntax_spare_is_member, text));
            }
            if self.names.contains(&text) {
                return Err(sentence!(syntax_name_twice, text));
            }
            self.names.push(text);
        }
        Ok(())
    }

    /// True if the author has given a count in place of names, as in `replicas: 3`.
    fn is_count(&self, words: &[Token]) -> bool {
        let is_number = |text: &str| text.parse::<usize>().is_ok();
        // After `replicas: 1 2 3`, `spares: 4` does give a name.
        if self.names.first().is_some_and(|name| is_number(name)) {
            return false;
        }
        matches!(words, [word] if !word.is_quoted && is_number(&word.text))
    }

    /// Reads the words after `bug:` or `rule:`, such as `votes-twice at B C`.
    fn read_rules(&mut self, line: usize, words: &[Token]) -> Result<(), Text> {
        let (rules, holder_names) = split_at_preposition(words)?;
        let mut holders = Group::new();
        for word in holder_names {
            holders.push(replica(word, &self.names)?);
        }
        for Token { text, .. } in rules {
            if text == Variant::NoOpeningEntry.name() {
                return Err(sentence!(syntax_no_opening_entry));
            }
            let Some(name) = find_rule(text) else {
                let meant = nearest(text, &rule_names());
                return Err(suggesting(meant, sentence!(syntax_unknown_rule, text)));
            };
            if self.rules.iter().any(|known| known.name == name) {
                return Err(sentence!(syntax_rule_twice, text));
            }
            self.rules.push(Rule {
                name,
                holders: holders.clone(),
                line,
            });
        }
        Ok(())
    }
}

/// Returns the names that may follow `bug:` or `rule:`.
///
/// The two settings are synonyms: each accepts any `Flaw`, and any `Variant` of Raft that is offered to users.
pub(in crate::story) fn rule_names() -> Vec<&'static str> {
    let variants = Variant::all()
        .filter(|variant| variant.is_offered_in_stories())
        .map(Variant::name);
    Flaw::all().map(Flaw::name).chain(variants).collect()
}

/// Splits `votes-twice at B C` into the rules and the replicas. Without a preposition, all words are rules.
fn split_at_preposition(words: &[Token]) -> Result<(&[Token], &[Token]), Text> {
    let mut parts = words.splitn(2, |word| word.is_any_of(&["at", "on", "in", "for"]));
    let rules = parts.next().unwrap_or_default();
    let replicas = parts.next();
    let ends_in_preposition = matches!(replicas, Some([]));
    if rules.is_empty() || ends_in_preposition {
        return Err(sentence!(syntax_rule));
    }
    Ok((rules, replicas.unwrap_or_default()))
}

/// Returns the bug or the variant with this name, unless `rule_names` omits it.
fn find_rule(name: &str) -> Option<RuleName> {
    match RuleName::by_name(&name.to_ascii_lowercase())? {
        RuleName::Variant(variant) if !variant.is_offered_in_stories() => None,
        rule => Some(rule),
    }
}

fn read_switch(name: &str, value: &str) -> Result<bool, Text> {
    match &tokens(value)?[..] {
        [word] if word.is_any_of(&["yes", "on", "true"]) => Ok(true),
        [word] if word.is_any_of(&["no", "off", "false"]) => Ok(false),
        _ => Err(sentence!(syntax_switch, name)),
    }
}

/// True if a word begins with another kind of character than the first name, as the last word of `A B (leader)` does.
fn seems_remark(word: &Token, first_name: &Token) -> bool {
    let begins_alike = begins_with_letter(word) == begins_with_letter(first_name)
        && begins_with_digit(word) == begins_with_digit(first_name);
    let seems_name = begins_alike || word.is_quoted;
    !seems_name
}

fn begins_with_letter(word: &Token) -> bool {
    word.text.starts_with(char::is_alphabetic)
}

fn begins_with_digit(word: &Token) -> bool {
    word.text.starts_with(char::is_numeric)
}
