//! Suggests how to continue the line that an author is typing.
//!
//! In `A hands o`, the *finished* words are `A hands`, and the *partial* word is `o`. Each pattern of the grammar is
//! followed through the finished words. Here only `<name> hands over to <name>` gets through. Its next item begins with
//! the partial word, so the *phrase* `over to ` is offered in place of that word.

use super::grammar::{ENDINGS, PatternItem, Statement, all_patterns, required_items, statement};
use super::script::{Script, rule_names};
use super::tokens::{Token, quote, tokens};

/// A longer line gets no suggestions, which bounds the work for each keystroke.
const WORDS_MAX: usize = 40;

/// Returns the ways to continue the last line of a text. Each is that line with one more name or phrase.
pub fn completions(text: &str) -> Vec<String> {
    let (earlier_lines, line) = text.rsplit_once('\n').unwrap_or(("", text));
    let is_question = line.trim_start().starts_with('?');
    let body = line.trim_start().trim_start_matches('?');
    let is_in_comment = body.contains("# ");
    if is_in_comment {
        return Vec::new();
    }
    let partial = body.rsplit([' ', ',']).next().unwrap_or_default();
    let finished = body.strip_suffix(partial).unwrap_or(body);
    let phrases = next_phrases(finished, partial, &names_in(earlier_lines), is_question);
    continued_lines(line, partial, &phrases)
}

/// Puts each phrase in place of the partial word. Drops results that repeat the line or each other.
fn continued_lines(line: &str, partial: &str, phrases: &[String]) -> Vec<String> {
    let line_start = line.strip_suffix(partial).unwrap_or(line);
    let mut lines: Vec<String> = Vec::new();
    for phrase in phrases {
        let longer = format!("{line_start}{phrase}");
        let adds_something = longer.trim_end() != line;
        let is_new = lines
            .iter()
            .all(|other| other.trim_end() != longer.trim_end());
        if adds_something && is_new {
            lines.push(longer);
        }
    }
    lines
}

/// Returns the names that a text gives before its first mistake.
fn names_in(text: &str) -> Vec<String> {
    let script = Script::read(text).or_else(|error| {
        let lines: Vec<&str> = text.lines().take(error.line.saturating_sub(1)).collect();
        Script::read(&lines.join("\n"))
    });
    script.map(|script| script.names).unwrap_or_default()
}

/// Returns the phrases that begin with the partial word, and can follow the finished ones.
fn next_phrases(finished: &str, partial: &str, names: &[String], is_question: bool) -> Vec<String> {
    let words = match tokens(finished) {
        Ok(words) if words.len() < WORDS_MAX => words,
        _ => return Vec::new(),
    };
    let mut completer = Completer {
        names,
        partial,
        phrases: Vec::new(),
    };
    for pattern in all_patterns() {
        // A question can ask about a claim such as `A leads`, but not about an event.
        if is_question && !is_claim(pattern) {
            continue;
        }
        completer.follow(pattern, &words);
    }
    // Endings such as `lost` are in no pattern, so each is tried out.
    for ending in ENDINGS {
        if ending.starts_with(partial) && has_valid_ending(&format!("{finished}{ending}"), names) {
            completer.phrases.push(ending.into());
        }
    }
    completer.phrases
}

/// True if the line is a valid statement, and the grammar reads its last words as an ending.
fn has_valid_ending(line: &str, names: &[String]) -> bool {
    // Every ending sets `once`. In `A appends lost`, the last word is a command instead.
    statement(line, names).is_ok_and(|(_, delivery)| delivery.once)
}

/// True if the pattern makes a claim. To find out, this writes a shortest line that matches, and reads it.
fn is_claim(pattern: &[PatternItem]) -> bool {
    let mut words = Vec::new();
    for item in required_items(pattern) {
        words.push(match item {
            PatternItem::Replica | PatternItem::Replicas => "A",
            // `1` serves for any other placeholder: a number, a key or a value.
            _ => item.keywords().first().copied().unwrap_or("1"),
        });
    }
    let sample = statement(&words.join(" "), &["A".into()]);
    matches!(sample, Ok((Statement::Claim(_), _)))
}

/// Collects the phrases with which the patterns continue a line.
struct Completer<'a> {
    names: &'a [String],
    partial: &'a str,
    phrases: Vec<String>,
}

impl Completer<'_> {
    /// Matches the pattern's items with the finished words, one by one. When the words run out, offers the next item.
    fn follow(&mut self, pattern: &[PatternItem], words: &[Token]) {
        let [item, later_items @ ..] = pattern else {
            return;
        };
        if let PatternItem::Optional(count) = *item {
            // This item is an opening bracket around the next `count` items, which the author may omit or write.
            self.follow(&later_items[count..], words);
            self.follow(later_items, words);
            return;
        }
        let [word, later_words @ ..] = words else {
            self.offer(item, later_items);
            return;
        };
        match item {
            PatternItem::Replicas if self.is_name(word) => {
                self.follow(later_items, later_words);
                // The list may also go on. That is rare, so more names are offered only once the author types on.
                let types_on = !later_words.is_empty() || !self.partial.is_empty();
                if types_on {
                    self.follow(pattern, later_words);
                }
            }
            // `tokens` has replaced each arrow by the two words `sends to`.
            PatternItem::Arrow if word.is("sends") && !later_words.is_empty() => {
                self.follow(later_items, &later_words[1..]);
            }
            _ if self.matches(item, word) => self.follow(later_items, later_words),
            _ => {}
        }
    }

    /// True if this one word completes the item.
    fn matches(&self, item: &PatternItem, word: &Token) -> bool {
        match item {
            PatternItem::Replica => self.is_name(word),
            PatternItem::Replicas => word.is("all"),
            PatternItem::Number => word.text.parse::<u64>().is_ok(),
            PatternItem::AnyWord | PatternItem::Rule => !self.is_name(word),
            _ => word.is_any_of(item.keywords()),
        }
    }

    /// Adds the phrases for a pattern's next item. Numbers, keys and values have no keywords, and so get no phrase.
    fn offer(&mut self, item: &PatternItem, later_items: &[PatternItem]) {
        let replicas: Vec<&str> = self.names.iter().map(String::as_str).collect();
        match item {
            PatternItem::Replica => self.offer_names(&replicas, later_items),
            PatternItem::Replicas => {
                self.offer_names(&replicas, later_items);
                self.offer_names(&["all"], later_items);
            }
            PatternItem::Rule => self.offer_names(&rule_names(), later_items),
            _ => {
                if let Some(keyword) = item.keywords().iter().find(|word| self.is_begun(word)) {
                    self.phrases.push(phrase_from(keyword, later_items));
                }
            }
        }
    }

    /// Adds each name that the author has begun, with a space after it if the line must go on.
    fn offer_names(&mut self, names: &[&str], later_items: &[PatternItem]) {
        let may_end_line = required_items(later_items).is_empty();
        let space = if may_end_line { "" } else { " " };
        for name in names {
            if self.is_begun(name) {
                self.phrases.push(as_one_word(name) + space);
            }
        }
    }

    /// True if the word begins with the partial word.
    fn is_begun(&self, word: &str) -> bool {
        let partial = self.partial.trim_start_matches('"').to_ascii_lowercase();
        !word.is_empty() && word.to_ascii_lowercase().starts_with(&partial)
    }

    fn is_name(&self, word: &Token) -> bool {
        self.names
            .iter()
            .any(|name| name.eq_ignore_ascii_case(&word.text))
    }
}

/// Puts a name such as `my node` into quotation marks, and leaves a simple one unchanged.
fn as_one_word(name: &str) -> String {
    match tokens(name).as_deref() {
        Ok([word]) if word.text == name => name.into(),
        _ => quote(name),
    }
}

/// Returns a keyword with those that must follow it, up to the next placeholder: `hands` becomes `hands over to `.
fn phrase_from(keyword: &str, later_items: &[PatternItem]) -> String {
    let mut phrase = keyword.to_owned();
    for item in required_items(later_items) {
        phrase.push(' ');
        match item.keywords().first() {
            Some(next) => phrase.push_str(next),
            None => break,
        }
    }
    phrase
}
