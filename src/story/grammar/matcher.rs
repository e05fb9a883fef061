//! Finds the first pattern that fits a line's words. `pattern.rs` explains the notation.
//!
//! The matcher compares the first item of a pattern with the first word, and calls itself for the rest of both. Where it
//! has a choice, it backtracks. For `<names> crash` and `A B crash`, it first takes only A, and fails because `B` is not
//! `crash`. It then takes A and B, and succeeds.

use super::Group;
use super::forms::Constructor;
use super::matches::Matches;
use super::names::{find_name, is_keyword};
use super::pattern::{PATTERNS, PatternItem};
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
        let [first, rest @ ..] = words else {
            return None;
        };
        match item {
            PatternItem::Keyword(keywords) if first.is_any_of(keywords) => {
                self.matches(after, rest)
            }
            PatternItem::Replicas if self.means_all(first) => {
                let mut found = self.matches(after, rest)?;
                found.groups.insert(0, Group::new());
                Some(found)
            }
            PatternItem::Replica => self.names_then(1, after, words),
            // A list may have repeated or unknown names, so it can be longer than the cluster.
            PatternItem::Replicas => self.names_then(2 * self.names.len(), after, words),
            PatternItem::Number if !first.is_quoted => self.numbers_then(1, after, words),
            PatternItem::Numbers if !first.is_quoted => {
                self.numbers_then(words.len(), after, words)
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

    /// True for a word such as `all`, unless a replica has that name.
    fn means_all(&self, word: &Token) -> bool {
        word.is_any_of(&["all", "everybody", "everyone"]) && find_name(word, self.names).is_none()
    }

    /// Matches `count` numbers, which may be in brackets, and then the pattern.
    fn numbers_then(
        &self,
        count: usize,
        pattern: &[PatternItem],
        words: &[Token],
    ) -> Option<Matches> {
        let number = |word: &Token| word.text.trim_matches(['[', ']']).parse().ok();
        let numbers: Vec<u64> = words[..count].iter().map(number).collect::<Option<_>>()?;
        let found = self.matches(pattern, &words[count..])?;
        Some(Matches { numbers, ..found })
    }

    /// Takes one name after another, up to `count_max`, until the pattern matches the remaining words.
    fn names_then(
        &self,
        count_max: usize,
        pattern: &[PatternItem],
        words: &[Token],
    ) -> Option<Matches> {
        let mut group = Group::new();
        let mut stranger = None;
        for (count, word) in (1..=count_max).zip(words) {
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
                found.groups.insert(0, group);
                found.stranger = stranger.cloned().or(found.stranger);
                return Some(found);
            }
        }
        None
    }
}
