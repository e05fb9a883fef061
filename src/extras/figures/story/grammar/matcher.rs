//! Finds the first pattern that fits a line's words. `pattern.rs` explains the notation.
//!
//! The matcher compares the first item of a pattern with the first word, and calls itself for the rest of both. Where it
//! has a choice, it backtracks. For `<names> crash` and `A B crash`, it first takes only A, and fails because `B` is not
//! `crash`. It then takes A and B, and succeeds.

use std::ops::RangeInclusive;

use super::forms::Constructor;
use super::matches::Matches;
use super::names::{find_name, is_keyword, means_all};
use super::pattern::{PATTERNS, PatternItem};
use super::{Group, Selection};
use crate::story::tokens::Token;

/// Compares lines with the patterns, for a story with these names.
pub(super) struct Matcher<'a> {
    pub(super) names: &'a [String],
    /// True if any word but a keyword passes for a name. This finds the unknown name, or *stranger*, in a wrong line.
    pub(super) accepts_strangers: bool,
}

impl Matcher<'_> {
    /// Returns the matches of the first pattern that fits, and the function that makes its statement.
    pub(super) fn find(&self, words: &[Token]) -> Option<(Matches, Constructor)> {
        PATTERNS
            .iter()
            .find_map(|(pattern, make)| Some((self.matches(pattern, words)?, *make)))
    }

    /// Returns the values of the placeholders, if the pattern matches all the words.
    ///
    /// The values are collected as the recursion returns, from the last to the first. So each is inserted at the front.
    fn matches(&self, pattern: &[PatternItem], words: &[Token]) -> Option<Matches> {
        // The words and the pattern must end together.
        let [item, after @ ..] = pattern else {
            return words.is_empty().then(Matches::default);
        };
        if let PatternItem::Optional(count) = *item {
            // Try with the optional items, and then without them.
            return self
                .matches(after, words)
                .or_else(|| self.matches(&after[count..], words));
        }
        self.item_then(item, after, words)
    }

    /// Matches one required item with the first words, and then the items after it with the remaining words.
    fn item_then(
        &self,
        item: &PatternItem,
        after: &[PatternItem],
        words: &[Token],
    ) -> Option<Matches> {
        let (first, rest) = words.split_first()?;
        // A list may have repeated or unknown names, so it can be longer than the cluster.
        let longest_list = 2 * self.names.len();
        match item {
            PatternItem::Keyword(keywords) if first.is_any_of(keywords) => {
                self.matches(after, rest)
            }
            PatternItem::Replicas if means_all(first, self.names) => {
                let mut found = self.matches(after, rest)?;
                found.groups.insert(0, Selection::All);
                Some(found)
            }
            PatternItem::Replica => self.names_then(1..=1, after, words),
            PatternItem::Replicas => self.names_then(1..=longest_list, after, words),
            PatternItem::Number if !first.is_quoted => {
                with_numbers(&words[..1], self.matches(after, rest)?)
            }
            // A list of numbers takes all remaining words.
            PatternItem::Numbers if !first.is_quoted => {
                with_numbers(words, self.matches(after, &[])?)
            }
            PatternItem::AnyWord if !first.is("=") => {
                let mut found = self.matches(after, rest)?;
                found.words.insert(0, first.text.clone());
                Some(found)
            }
            // `tokens` has replaced each arrow by `sends to`.
            PatternItem::Arrow if first.is("sends") && rest.first()?.is("to") => {
                self.matches(after, &rest[1..])
            }
            PatternItem::Not if first.is("not") => Some(Matches {
                is_negated: true,
                ..self.matches(after, rest)?
            }),
            _ => None,
        }
    }

    /// Tries each count of names, from 1 upwards, until the pattern matches the remaining words.
    fn names_then(
        &self,
        counts: RangeInclusive<usize>,
        pattern: &[PatternItem],
        words: &[Token],
    ) -> Option<Matches> {
        let mut group = Group::new();
        let mut stranger = None;
        for (count, word) in counts.zip(words) {
            match find_name(word, self.names) {
                // A repeated name counts once.
                Some(id) if group.contains(&id) => {}
                Some(id) => group.push(id),
                None if self.accepts_strangers && !is_keyword(&word.text) => {
                    stranger = stranger.or(Some(&word.text));
                }
                None => return None,
            }
            if let Some(mut found) = self.matches(pattern, &words[count..]) {
                found.groups.insert(0, Selection::These(group));
                found.stranger = stranger.cloned().or(found.stranger);
                return Some(found);
            }
        }
        None
    }
}

/// Adds these words to the matches, if all are numbers. They may be in brackets, as in `[1 1 2]`.
///
/// No pattern has two placeholders for numbers, so `found` has none yet.
fn with_numbers(words: &[Token], found: Matches) -> Option<Matches> {
    let mut numbers = Vec::new();
    for word in words {
        numbers.push(word.text.trim_matches(['[', ']']).parse().ok()?);
    }
    Some(Matches { numbers, ..found })
}
