//! Parses the notation of patterns, such as `<name> wins [term <number>]`.
//!
//! | notation | matches | example |
//! |---|---|---|
//! | `wins`, `is/are` | that keyword, or one of those | `are` |
//! | `[…]` | the items in the brackets, or nothing; brackets do not nest | |
//! | `<name>` | one replica | `A` |
//! | `<names>` | one or more replicas, or `all` | `B C` |
//! | `<number>` | one number | `3` |
//! | `<numbers>` | numbers up to the end of the line | `1 1 2` |
//! | `<word>` | a key or a value | `x` |
//! | `<rule>` | the name of a bug or a rule | `votes-twice` |
//! | `->` | an arrow | `→` |
//! | `not` | that keyword, which negates a claim | |

use std::sync::LazyLock;

use super::forms::{Constructor, FORMS};

/// The parsed [`FORMS`]. They are parsed only once, because every line is compared with all of them.
pub(super) static PATTERNS: LazyLock<Vec<(Vec<PatternItem>, Constructor)>> = LazyLock::new(|| {
    FORMS
        .iter()
        .map(|&(pattern, make)| (parse(pattern), make))
        .collect()
});

/// Splits, marks and settings have readers of their own. These patterns only serve to complete and correct them.
static OTHER_PATTERNS: LazyLock<[Vec<PatternItem>; 9]> = LazyLock::new(|| {
    [
        "split <names> [| <names>]",
        "mark <names>",
        "mark entry <number> [at <names>]",
        "mark entries <word> [at <names>]",
        "replicas: <word>",
        "spares: <word>",
        "bug:/rule: <rule> [at <names>]",
        "no-op:/check-quorum: yes/no",
        "pre-vote: yes/no",
    ]
    .map(parse)
});

/// A part of a pattern. `<name> wins [term <number>]` is `Replica`, `Keyword`, `Optional(2)`, `Keyword` and `Number`.
pub(in crate::story) enum PatternItem {
    /// An opening bracket, with the number of items up to the closing one.
    Optional(usize),
    Replica,
    Replicas,
    Number,
    Numbers,
    AnyWord,
    Rule,
    Arrow,
    Not,
    /// One of these words.
    Keyword(Vec<&'static str>),
}

impl PatternItem {
    /// Returns the ways to spell this item, the usual one first. A placeholder or a bracket has none.
    pub(in crate::story) fn keywords(&self) -> &[&'static str] {
        match self {
            Self::Keyword(keywords) => keywords,
            Self::Arrow => &["->"],
            Self::Not => &["not"],
            _ => &[],
        }
    }
}

/// Iterates over the patterns of [`FORMS`].
pub(super) fn form_patterns() -> impl Iterator<Item = &'static [PatternItem]> {
    PATTERNS.iter().map(|(pattern, _)| pattern.as_slice())
}

/// Iterates over the patterns of all statements and settings.
pub(in crate::story) fn all_patterns() -> impl Iterator<Item = &'static [PatternItem]> {
    form_patterns().chain(OTHER_PATTERNS.iter().map(Vec::as_slice))
}

/// Returns a pattern without its optional parts.
pub(in crate::story) fn required_items(mut pattern: &[PatternItem]) -> Vec<&PatternItem> {
    let mut required = Vec::new();
    while let [item, after @ ..] = pattern {
        if let PatternItem::Optional(count) = *item {
            pattern = &after[count..];
        } else {
            required.push(item);
            pattern = after;
        }
    }
    required
}

fn parse(pattern: &'static str) -> Vec<PatternItem> {
    let mut items = Vec::new();
    let mut optional_start = 0;
    for word in pattern.split(' ') {
        if word.starts_with('[') {
            optional_start = items.len();
        }
        items.push(match word.trim_matches(['[', ']']) {
            "<name>" => PatternItem::Replica,
            "<names>" => PatternItem::Replicas,
            "<number>" => PatternItem::Number,
            "<numbers>" => PatternItem::Numbers,
            "<word>" => PatternItem::AnyWord,
            "<rule>" => PatternItem::Rule,
            "->" => PatternItem::Arrow,
            "not" => PatternItem::Not,
            keywords => PatternItem::Keyword(keywords.split('/').collect()),
        });
        // Only the closing bracket shows how long the optional part is.
        if word.ends_with(']') {
            let count = items.len() - optional_start;
            items.insert(optional_start, PatternItem::Optional(count));
        }
    }
    items
}
