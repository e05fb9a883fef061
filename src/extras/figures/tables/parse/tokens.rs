//! The words, numbers and brackets of a table's text.

use raftarium_sentence::{Text, sentence};

use super::{CHARACTERS_MAX, TERM_MAX};

pub(super) const OPENING: [char; 3] = ['(', '[', '{'];
pub(super) const CLOSING: [char; 3] = [')', ']', '}'];
pub(super) const DELIMITERS: [char; 4] = [',', ';', '|', '\t'];

/// Takes a pair of brackets from the beginning of `rest`, and returns the text between them.
pub(super) fn take_bracketed<'a>(rest: &mut &'a str) -> Result<&'a str, Text> {
    let mut depth = 0;
    let end = rest.find(|c| {
        depth += i32::from(OPENING.contains(&c)) - i32::from(CLOSING.contains(&c));
        depth == 0
    });
    let end = end.ok_or_else(|| sentence!(open_bracket))?;
    let inside = rest[1..end].trim();
    *rest = &rest[end + 1..];
    Ok(inside)
}

pub(super) fn take_word<'a>(rest: &mut &'a str) -> &'a str {
    let (word, after) = rest.split_at(rest.find(is_separator).unwrap_or(rest.len()));
    *rest = after;
    word
}

pub(super) fn term(word: &str) -> Result<u32, Text> {
    let term = word
        .parse()
        .ok()
        .filter(|term| (1..=TERM_MAX).contains(term));
    term.ok_or_else(|| not_a_term(word))
}

pub(super) fn not_a_term(word: &str) -> Text {
    if word == "0" {
        return sentence!(term_zero);
    }
    sentence!(not_a_term, text = quoted(word), most = TERM_MAX)
}

/// True if the text has the length and the characters of a name or a command.
pub(super) fn is_printable(text: &str) -> bool {
    (1..=CHARACTERS_MAX).contains(&text.chars().count()) && !text.contains(char::is_control)
}

pub(super) fn quoted(text: &str) -> String {
    format!(
        "{:?}",
        text.chars().take(CHARACTERS_MAX).collect::<String>()
    )
}

pub(super) fn keyword(name: &str) -> String {
    name.to_lowercase()
        .split(|c: char| c.is_whitespace() || "_-".contains(c))
        .filter(|word| !word.is_empty())
        .collect::<Vec<_>>()
        .join(" ")
}

pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(is_separator).filter(|word| !word.is_empty())
}

pub(super) fn counts_up(numbers: &[usize]) -> bool {
    numbers
        .windows(2)
        .all(|pair| pair[0].checked_add(1) == Some(pair[1]))
}

pub(super) fn is_separator(c: char) -> bool {
    c.is_whitespace()
        || DELIMITERS.contains(&c)
        || OPENING.contains(&c)
        || CLOSING.contains(&c)
        || "\"*`".contains(c)
}

pub(super) fn is_mark(word: &str) -> bool {
    ["leader", "crashed", "down", "dead"]
        .iter()
        .any(|mark| word.eq_ignore_ascii_case(mark))
}

pub(super) fn is_number(word: &str) -> bool {
    !word.is_empty() && word.chars().all(|c| c.is_ascii_digit())
}

pub(super) fn has_digit(text: &str) -> bool {
    !skip(text, |c| !c.is_numeric()).is_empty()
}

pub(super) fn has_letter(text: &str) -> bool {
    !skip(text, |c| !c.is_alphabetic()).is_empty()
}

pub(super) fn has_any(text: &str, signs: &str) -> bool {
    text.chars().any(|c| signs.contains(c))
}

fn skip(mut text: &str, belongs: fn(char) -> bool) -> &str {
    take_while(&mut text, belongs);
    text
}

/// True if the text begins like `4`, `(4,x)` or `T4`.
pub(super) fn begins_entry(mut text: &str) -> bool {
    take_while(&mut text, |c| OPENING.contains(&c));
    text.strip_prefix(['T', 't'])
        .unwrap_or(text)
        .starts_with(char::is_numeric)
}

pub(super) fn take_while<'a>(rest: &mut &'a str, belongs: fn(char) -> bool) -> &'a str {
    let (taken, after) = rest.split_at(rest.find(|c| !belongs(c)).unwrap_or(rest.len()));
    *rest = after;
    taken
}

/// Returns the string at the beginning of a line, and the text after it.
pub(super) fn quoted_name(line: &str) -> Option<(String, &str)> {
    let mut strings = serde_json::Deserializer::from_str(line).into_iter::<String>();
    Some((strings.next()?.ok()?, &line[strings.byte_offset()..]))
}

/// Iterates over the characters before which no bracket is open, with their positions.
pub(super) fn outside(text: &str) -> impl Iterator<Item = (usize, char)> {
    let mut depth = 0_usize;
    text.char_indices().filter(move |(_, c)| {
        let is_outside = depth == 0;
        depth =
            (depth + usize::from(OPENING.contains(c))).saturating_sub(CLOSING.contains(c).into());
        is_outside
    })
}

/// Splits a text at the spaces outside brackets, and returns the pieces with their positions.
pub(super) fn pieces(text: &str) -> Vec<(usize, &str)> {
    let (mut pieces, mut start) = (Vec::new(), 0);
    for (at, c) in outside(text).chain([(text.len(), ' ')]) {
        if c.is_whitespace() {
            if at > start {
                pieces.push((start, &text[start..at]));
            }
            start = at + c.len_utf8();
        }
    }
    pieces
}
