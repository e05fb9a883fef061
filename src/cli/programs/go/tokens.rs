//! Splits Go source into tokens.

use std::ops::Range;

/// True for the characters of names, keywords and numbers.
pub(crate) fn is_of_name(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

/// Returns the byte ranges of the words, literals and punctuation characters, without comments. A literal or a
/// comment that is not closed ends the tokens; the compiler will report it.
pub(crate) fn tokens(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut end = 0;
    std::iter::from_fn(move || {
        loop {
            let (start, rest) = (end, &text[end..]);
            let first = rest.chars().next()?;
            let (length, is_token) = match first {
                '/' if rest.starts_with("//") => (rest.find('\n')?, false),
                '/' if rest.starts_with("/*") => (rest[2..].find("*/")? + 4, false),
                '`' => (rest[1..].find('`')? + 2, true),
                '"' | '\'' => {
                    let mut is_escaped = false;
                    let closing = rest[1..].find(|next| {
                        let closes = next == first && !is_escaped;
                        is_escaped = next == '\\' && !is_escaped;
                        closes
                    });
                    (closing? + 2, true)
                }
                _ if is_of_name(first) => (
                    rest.find(|next| !is_of_name(next)).unwrap_or(rest.len()),
                    true,
                ),
                _ => (first.len_utf8(), !first.is_whitespace()),
            };
            end += length;
            if is_token {
                return Some(start..end);
            }
        }
    })
}
