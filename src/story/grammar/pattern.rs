//! Reads the notation of the patterns once, because every line is compared with all of them.

use std::sync::LazyLock;

use super::forms::{Constructor, FORMS};

/// The items of each pattern in [`FORMS`], with the function that makes its statement.
pub(super) static PATTERNS: LazyLock<Vec<(Vec<PatternItem>, Constructor)>> = LazyLock::new(|| {
    FORMS
        .iter()
        .map(|&(pattern, make)| (items(pattern), make))
        .collect()
});

/// A part of a pattern. `@ wins [term #]` is `Replica`, `Keyword`, `Optional(2)`, `Keyword` and `Number`.
pub(super) enum PatternItem {
    /// A line may omit this many of the following items.
    Optional(usize),
    Replica,
    Replicas,
    Number,
    /// All remaining words, as numbers.
    Numbers,
    AnyWord,
    Arrow,
    Not,
    /// One of these words.
    Keyword(Vec<&'static str>),
}

fn items(pattern: &'static str) -> Vec<PatternItem> {
    let mut items = Vec::new();
    let mut bracket = 0;
    for word in pattern.split(' ') {
        if word.starts_with('[') {
            bracket = items.len();
        }
        items.push(match word.trim_matches(['[', ']']) {
            "@" => PatternItem::Replica,
            "@@" => PatternItem::Replicas,
            "#" => PatternItem::Number,
            "##" => PatternItem::Numbers,
            "$" => PatternItem::AnyWord,
            "->" => PatternItem::Arrow,
            "not" => PatternItem::Not,
            keywords => PatternItem::Keyword(keywords.split('/').collect()),
        });
        if word.ends_with(']') {
            items.insert(bracket, PatternItem::Optional(items.len() - bracket));
        }
    }
    items
}
