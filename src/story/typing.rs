//! Helps an author who is typing: completes a line, and finds the word that a typing error stands for.
//! Both take their words from the grammar's patterns.

use raftarium_sentence::{Text, sentence};

use super::grammar::{Statement, patterns, statement};
use super::script::Script;
use super::tokens::{Token, quote, tokens};
use crate::flaw::Flaw;
use crate::raft::variant::Variant;

/// The lines that the grammar reads without a pattern.
const OTHER_PATTERNS: [&str; 6] = [
    "split @@ [| @@]",
    "replicas: $",
    "spares: $",
    "bug:/rule: ! [at @@]",
    "no-op:/check-quorum: yes/no",
    "pre-vote: yes/no",
];
const ENDINGS: [&str; 5] = ["once", "lost", "delayed", "reply lost", "reply delayed"];
/// A longer line gets no help, because each of its words is tried in turn.
const WORDS_MAX: usize = 40;

/// Returns the ways to continue the last line of a text. Each is that line with one more name or phrase.
///
/// In `S1 sends t`, the finished words are `S1 sends`, and the partial word is `t`. The result is `S1 sends to `.
pub fn completions(text: &str) -> Vec<String> {
    let (earlier, line) = text.rsplit_once('\n').unwrap_or(("", text));
    let is_question = line.trim_start().starts_with('?');
    let body = line.trim_start().trim_start_matches('?');
    if body.contains("# ") {
        return Vec::new();
    }
    let partial = body.rsplit([' ', ',']).next().unwrap_or_default();
    let finished = &body[..body.len() - partial.len()];
    let mut lines: Vec<String> = Vec::new();
    for phrase in next_phrases(finished, partial, &names_in(earlier), is_question) {
        let longer = format!("{}{phrase}", &line[..line.len() - partial.len()]);
        let is_known = lines
            .iter()
            .any(|known| known.trim_end() == longer.trim_end());
        if longer.trim_end() != line && !is_known {
            lines.push(longer);
        }
    }
    lines
}

/// Returns the phrases that begin with the partial word, and can follow the finished ones.
fn next_phrases(finished: &str, partial: &str, names: &[String], only_claims: bool) -> Vec<String> {
    let words = match tokens(finished) {
        Ok(words) if words.len() < WORDS_MAX => words,
        _ => return Vec::new(),
    };
    let mut completer = Completer {
        names,
        partial,
        phrases: Vec::new(),
    };
    for pattern in patterns().chain(OTHER_PATTERNS) {
        if !only_claims || is_claim(pattern) {
            completer.follow(pattern, &words);
        }
    }
    // Endings are in no pattern, so the grammar is asked whether the line takes them.
    for ending in ENDINGS {
        if ending.starts_with(partial)
            && statement(&format!("{finished}{ending}"), names)
                .is_ok_and(|(_, delivery)| delivery.once)
        {
            completer.phrases.push(ending.into());
        }
    }
    completer.phrases
}

fn is_claim(pattern: &str) -> bool {
    matches!(
        statement(&sample(pattern), &["A".into()]),
        Ok((Statement::Claim(_), _))
    )
}

/// Begins the description of a mistake with the word that may be meant.
pub(super) fn suggesting(word: Option<String>, mistake: Text) -> Text {
    match word {
        Some(word) => sentence!(syntax_nearest, word).then(mistake),
        None => mistake,
    }
}

/// Returns the keyword or name that makes a line understood, if it replaces a similar word.
pub(super) fn nearest_word(line: &str, names: &[String]) -> Option<String> {
    let keywords = patterns()
        .chain(OTHER_PATTERNS)
        .chain(ENDINGS)
        .flat_map(|pattern| pattern.split([' ', '/', '[', ']']));
    let known: Vec<&str> = keywords
        .chain(["all"])
        .chain(names.iter().map(String::as_str))
        .collect();
    let words: Vec<&str> = line.split([' ', ',']).take(WORDS_MAX).collect();
    (0..words.len())
        .filter(|&at| !known.contains(&words[at]))
        .find_map(|at| {
            let mends = |word: &str| {
                let mut mended = words.clone();
                mended[at] = word;
                statement(&mended.join(" "), names).is_ok()
            };
            nearest(words[at], &known, &mends)
        })
}

/// Returns the setting, such as `replicas:`, with which a line nearly begins.
pub(super) fn nearest_setting(line: &str) -> Option<String> {
    let words = OTHER_PATTERNS
        .iter()
        .flat_map(|pattern| pattern.split([' ', '/']));
    let settings: Vec<&str> = words.filter_map(|word| word.strip_suffix(':')).collect();
    nearest(line.split_once(':')?.0.trim(), &settings, &|_| true)
}

/// Returns the bug or rule whose name is similar.
pub(super) fn nearest_rule(name: &str) -> Option<String> {
    nearest(name, &rule_names(), &|_| true)
}

/// Allows one slip for every three letters, and at most two. Short names such as `S1` and `S2` are never confused.
fn nearest(typed: &str, known: &[&str], fits: &dyn Fn(&str) -> bool) -> Option<String> {
    let typed = typed.to_ascii_lowercase();
    (1..=(typed.chars().count() / 3).min(2)).find_map(|slips| {
        let is_near = |word: &str| {
            word.len().abs_diff(typed.len()) <= slips
                && strsim::osa_distance(&typed, &word.to_ascii_lowercase()) == slips
        };
        known
            .iter()
            .find(|word| is_near(word) && fits(word))
            .map(ToString::to_string)
    })
}

fn rule_names() -> Vec<&'static str> {
    let variants = Variant::all()
        .filter(|variant| variant.is_offered())
        .map(Variant::name);
    Flaw::all().map(Flaw::name).chain(variants).collect()
}

/// Returns the names that a text gives before its first mistake.
fn names_in(text: &str) -> Vec<String> {
    let script = Script::read(text).or_else(|error| {
        let lines: Vec<&str> = text.lines().take(error.line.saturating_sub(1)).collect();
        Script::read(&lines.join("\n"))
    });
    script.map(|script| script.names).unwrap_or_default()
}

/// Iterates over the items of a pattern that are not optional, with the first of each item's words.
fn required(pattern: &str) -> impl Iterator<Item = &str> {
    let outside = pattern.split(']').filter_map(|part| part.split('[').next());
    outside
        .flat_map(str::split_whitespace)
        .filter_map(|item| item.split('/').next())
}

fn is_placeholder(item: &str) -> bool {
    item.starts_with(['@', '#', '$', '!'])
}

/// Returns a shortest line that matches a pattern, for a replica A.
fn sample(pattern: &str) -> String {
    let word = |item| match item {
        "@" | "@@" => "A",
        _ if is_placeholder(item) => "1",
        _ => item,
    };
    required(pattern).map(word).collect::<Vec<_>>().join(" ")
}

/// Collects the phrases with which the patterns continue a line.
struct Completer<'a> {
    names: &'a [String],
    /// The unfinished word at the end of the line.
    partial: &'a str,
    phrases: Vec<String>,
}

impl Completer<'_> {
    /// Follows a pattern through the finished words, and collects whatever may come next. `!` is the name of a rule.
    fn follow(&mut self, pattern: &str, words: &[Token]) {
        let pattern = pattern.trim_start_matches([' ', ']']);
        if let Some(inside) = pattern.strip_prefix('[') {
            self.follow(inside.split_once(']').map_or("", |(_, after)| after), words);
            return self.follow(inside, words);
        }
        let (item, after) = pattern.split_at(pattern.find([' ', ']']).unwrap_or(pattern.len()));
        let Some((first, rest)) = words.split_first() else {
            return self.offer(item, after);
        };
        let is_name = self
            .names
            .iter()
            .any(|name| name.eq_ignore_ascii_case(&first.text));
        match item {
            "@@" if is_name => {
                self.follow(after, rest);
                // More names are rarely wanted, so they are offered only once one is begun.
                if !(rest.is_empty() && self.partial.is_empty()) {
                    self.follow(pattern, rest);
                }
            }
            "@@" if first.is("all") => self.follow(after, rest),
            "@" if is_name => self.follow(after, rest),
            "#" if first.text.parse::<u64>().is_ok() => self.follow(after, rest),
            "$" | "!" if !is_name => self.follow(after, rest),
            // The tokens spell an arrow as two words.
            "->" if first.is("sends") && !rest.is_empty() => self.follow(after, &rest[1..]),
            _ if first.is(item) => self.follow(after, rest),
            _ => {}
        }
    }

    /// Adds the phrases for a pattern's next item. `after` is the rest of the pattern.
    fn offer(&mut self, item: &str, after: &str) {
        let partial = self.partial.trim_start_matches('"').to_ascii_lowercase();
        let fits =
            |word: &&str| !word.is_empty() && word.to_ascii_lowercase().starts_with(&partial);
        let space = if required(after).next().is_some() {
            " "
        } else {
            ""
        };
        let written = |name: &str| match tokens(name).as_deref() {
            Ok([word]) if word.text == name => format!("{name}{space}"),
            _ => quote(name) + space,
        };
        match item {
            "@" | "@@" => {
                let mut names: Vec<&str> = self.names.iter().map(String::as_str).collect();
                if item == "@@" {
                    names.push("all");
                }
                self.phrases
                    .extend(names.into_iter().filter(fits).map(written));
            }
            "!" => self
                .phrases
                .extend(rule_names().into_iter().filter(fits).map(written)),
            _ if is_placeholder(item) => {}
            _ => {
                if let Some(keyword) = item.split('/').find(fits) {
                    self.phrases.push(phrase_from(keyword, after));
                }
            }
        }
    }
}

/// Returns a keyword with those that must follow it, up to the next placeholder: `hands` becomes `hands over to `.
fn phrase_from(keyword: &str, after: &str) -> String {
    let mut phrase = keyword.to_owned();
    for item in required(after) {
        phrase.push(' ');
        if is_placeholder(item) {
            break;
        }
        phrase.push_str(item);
    }
    phrase
}
