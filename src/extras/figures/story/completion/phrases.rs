//! Turns the next item of a grammar's pattern into the phrases that are suggested to an author.
//!
//! | rest of the pattern | the author has begun | phrases |
//! |---|---|---|
//! | `<name>` | `S` | `S1`, `S2`, `S3` |
//! | `hands over to <name>` | `ha` | `hands over to ` |
//! | `hands over to <name>` | `cr` | none |
//!
//! A phrase ends in a space if the line must go on after it.

use crate::story::grammar::{PatternItem, required_items};
use crate::story::script::rule_names;
use crate::story::tokens::{quote, tokens};

/// Collects the phrases that can replace the last word of a line.
pub(super) struct Suggestions<'a> {
    /// The names of the story's replicas.
    pub(super) names: &'a [String],
    /// The word that the author is typing. It is empty after a space.
    pub(super) partial: &'a str,
    pub(super) phrases: Vec<String>,
}

impl<'a> Suggestions<'a> {
    pub(super) fn new(names: &'a [String], partial: &'a str) -> Self {
        Self {
            names,
            partial,
            phrases: Vec::new(),
        }
    }

    /// Adds the phrases for a pattern's next item. Numbers, keys and values have no keywords, and so get no phrase.
    pub(super) fn offer(&mut self, item: &PatternItem, later_items: &[PatternItem]) {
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
