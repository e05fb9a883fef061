//! Finds the item of a grammar's pattern that an author is about to type.
//!
//! The line's finished words are matched with the pattern's items, one by one. For the words `A hands`:
//!
//! | remaining pattern | remaining words | |
//! |---|---|---|
//! | `<name> hands over to <name>` | `A hands` | the first word matches |
//! | `hands over to <name>` | `hands` | the first word matches |
//! | `over to <name>` | | `over` is offered |
//!
//! If a word does not match, the pattern offers nothing. Where a pattern allows a choice, both ways are followed.

use super::phrases::Suggestions;
use crate::story::grammar::PatternItem;
use crate::story::tokens::Token;

/// Matches the pattern's items with the finished words, one by one. When the words run out, offers the next item.
pub(super) fn follow(pattern: &[PatternItem], words: &[Token], suggestions: &mut Suggestions) {
    let [item, later_items @ ..] = pattern else {
        return;
    };
    if let PatternItem::Optional(count) = *item {
        // This item is an opening bracket around the next `count` items, which the author may omit or write.
        follow(&later_items[count..], words, suggestions);
        follow(later_items, words, suggestions);
        return;
    }
    let [word, later_words @ ..] = words else {
        suggestions.offer(item, later_items);
        return;
    };
    let names = suggestions.names;
    match item {
        PatternItem::Replicas if is_name(word, names) => {
            follow(later_items, later_words, suggestions);
            // The list may also go on. That is rare, so more names are offered only once the author types on.
            let types_on = !later_words.is_empty() || !suggestions.partial.is_empty();
            if types_on {
                follow(pattern, later_words, suggestions);
            }
        }
        // `tokens` has replaced each arrow by the two words `sends to`.
        PatternItem::Arrow if word.is("sends") && !later_words.is_empty() => {
            follow(later_items, &later_words[1..], suggestions);
        }
        _ if matches(item, word, names) => follow(later_items, later_words, suggestions),
        _ => {}
    }
}

/// True if this one word completes the item.
fn matches(item: &PatternItem, word: &Token, names: &[String]) -> bool {
    match item {
        PatternItem::Replica => is_name(word, names),
        PatternItem::Replicas => word.is("all"),
        PatternItem::Number => word.text.parse::<u64>().is_ok(),
        PatternItem::AnyWord | PatternItem::Rule => !is_name(word, names),
        _ => word.is_any_of(item.keywords()),
    }
}

fn is_name(word: &Token, names: &[String]) -> bool {
    names
        .iter()
        .any(|name| name.eq_ignore_ascii_case(&word.text))
}
