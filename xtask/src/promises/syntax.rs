//! Takes apart the declarations that rustdoc prints. They are regular enough to need no parser.

/// Splits a text at each `separator` outside brackets. Returns the parts trimmed, without empty ones.
pub(super) fn split(text: &str, separator: char) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut start = 0;
    for (at, character) in outside_brackets(text) {
        if character == separator {
            parts.push(text[start..at].trim());
            start = at + 1;
        }
    }
    parts.push(text[start..].trim());
    parts.retain(|part| !part.is_empty());
    parts
}

/// If the text begins with the bracket `open`, returns the text inside the brackets and the text after them.
/// Otherwise the first is empty.
pub(super) fn bracketed(text: &str, open: char) -> (&str, &str) {
    match outside_brackets(text).next() {
        Some((end, _)) if text.starts_with(open) => (text[1..end].trim(), text[end + 1..].trim()),
        _ => ("", text.trim()),
    }
}

/// Returns the name at the start of a text, and the text after it.
pub(super) fn name(text: &str) -> (&str, &str) {
    let end = text.find(|it: char| !it.is_alphanumeric() && it != '_');
    let (name, rest) = text.split_at(end.unwrap_or(text.len()));
    (name, rest.trim())
}

/// Returns the text before a `where` clause, and the clause with a space before it.
pub(super) fn before_where(text: &str) -> (&str, String) {
    let words = words(text);
    let Some(position) = words.iter().position(|word| *word == "where") else {
        return (text, String::new());
    };
    let (before, clause) = text.split_at(words[..position].concat().len());
    (before.trim(), format!(" {}", clause.trim_end_matches(',')))
}

/// Splits a text into paths, lifetimes and single other characters.
pub(super) fn words(text: &str) -> Vec<&str> {
    let is_in_word = |it: char| it.is_alphanumeric() || "_:'".contains(it);
    let mut words = Vec::new();
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let end = rest.find(|it| !is_in_word(it)).unwrap_or(rest.len());
        let (word, after) = rest.split_at(end.max(first.len_utf8()));
        words.push(word);
        rest = after;
    }
    words
}

/// Replaces each of the [`words`] for which `replacement` returns another.
pub(super) fn replace<'a>(
    text: &'a str,
    replacement: impl Fn(&'a str) -> Option<&'a str>,
) -> String {
    let words = words(text).into_iter();
    words.map(|it| replacement(it).unwrap_or(it)).collect()
}

/// Replaces each type that has no path with `_`. Such a type is hidden, or comes from a crate that the test cannot
/// name. The text must have no type parameters.
pub(super) fn with_blanks(text: &str) -> String {
    let mut blanked = String::new();
    let mut rest = text;
    while let Some(&word) = words(rest).first() {
        rest = &rest[word.len()..];
        let is_type = word.starts_with(char::is_uppercase) && !rest.starts_with(" =");
        blanked += if is_type { "_" } else { word };
        if is_type && rest.starts_with('<') {
            (_, rest) = bracketed(rest, '<');
        }
    }
    blanked
}

/// Returns the characters that are outside all brackets, with their positions. The bracket that closes the outermost
/// pair is among them.
fn outside_brackets(text: &str) -> impl Iterator<Item = (usize, char)> {
    let mut depth = 0;
    text.char_indices().filter(move |&(at, character)| {
        match character {
            '>' if text[..at].ends_with('-') => {}
            '(' | '<' | '[' | '{' => depth += 1,
            ')' | '>' | ']' | '}' => depth -= 1,
            _ => {}
        }
        depth == 0
    })
}
