//! Reads the few parts of Markdown that a caption may use. All other markup stays text.
//!
//! | written | shown |
//! |---|---|
//! | `*not*`, `**not**`, `***not***`, or the same with `_` | emphasised, strong, or both |
//! | a word between backticks | code |
//! | `C~old~` and its like | a subscript, which `subscripts.rs` reads |
//! | `\*` | a star |
//! | `2*f`, `a * b`, `next_index`, `**a*` | unchanged |
//!
//! The stars, underscores or backticks around a word are its *delimiters*. The opening and the closing one must be equal.
//!
//! A Markdown library would be larger than the painter, and every reader would download it.

use super::styled::{StyledText, TextStyle};
use super::subscripts;

/// The characters that lose their meaning after a backslash.
const ESCAPABLE: [char; 5] = ['`', '*', '_', '$', '~'];

/// Returns the author's words with their styles.
pub(super) fn read(written: &str) -> StyledText {
    read_in_style(written, TextStyle::default())
}

/// Reads a whole caption, or the part between two delimiters.
fn read_in_style(written: &str, style: TextStyle) -> StyledText {
    let mut text = StyledText::default();
    let mut unclosed = Vec::new();
    let mut at = 0;
    while at < written.len() {
        let piece = escaped_character(&written[at..], style)
            .or_else(|| subscripts::read(written, at, style))
            .or_else(|| delimited(written, at, style, &mut unclosed))
            .unwrap_or_else(|| unchanged(repeated_character(written, at), style));
        text.append(&piece.shown);
        at += piece.written_length;
    }
    text
}

/// A part of a caption that has been read.
pub(super) struct Piece {
    pub shown: StyledText,
    /// The number of bytes that the author has written for it, including any markup.
    pub written_length: usize,
}

pub(super) fn unchanged(words: &str, style: TextStyle) -> Piece {
    let mut shown = StyledText::default();
    shown.push_literal(words, style);
    Piece {
        shown,
        written_length: words.len(),
    }
}

/// Reads a pair such as `\*`.
fn escaped_character(rest: &str, style: TextStyle) -> Option<Piece> {
    let after_backslash = rest.strip_prefix('\\')?;
    if !after_backslash.starts_with(ESCAPABLE) {
        return None;
    }
    Some(Piece {
        written_length: 2,
        ..unchanged(&after_backslash[..1], style)
    })
}

/// Reads a part such as `**not**`, if one begins at this position.
///
/// `unclosed` collects the delimiters that have no partner. Searching for those again would take quadratic time.
fn delimited<'a>(
    written: &'a str,
    at: usize,
    style: TextStyle,
    unclosed: &mut Vec<&'a str>,
) -> Option<Piece> {
    let delimiter = repeated_character(written, at);
    let inner_style = style_between(delimiter, style);
    let start = at + delimiter.len();
    let opens = inner_style != style && can_open(&written[..at], delimiter, &written[start..]);
    if !opens || unclosed.contains(&delimiter) {
        return None;
    }
    let Some(inside) = until_closing(&written[start..], delimiter) else {
        unclosed.push(delimiter);
        return None;
    };
    // Markup means nothing inside code.
    let shown = if inner_style.is_code {
        unchanged(inside, inner_style).shown
    } else {
        read_in_style(inside, inner_style)
    };
    Some(Piece {
        shown,
        written_length: inside.len() + 2 * delimiter.len(),
    })
}

/// Adds a delimiter's effect to a style. Other characters have no effect.
fn style_between(delimiter: &str, mut style: TextStyle) -> TextStyle {
    match delimiter {
        "`" | "``" | "```" => style.is_code = true,
        "*" | "_" => style.is_emphasised = true,
        "**" | "__" => style.is_strong = true,
        "***" | "___" => {
            style.is_emphasised = true;
            style.is_strong = true;
        }
        _ => {}
    }
    style
}

/// Returns the text before the closing delimiter, if there is one.
fn until_closing<'a>(rest: &'a str, delimiter: &str) -> Option<&'a str> {
    let mut at = 0;
    while at < rest.len() {
        let found = repeated_character(rest, at);
        let end = at + found.len();
        if found == delimiter && can_close(&rest[..at], delimiter, &rest[end..]) {
            return Some(&rest[..at]);
        }
        at = end;
    }
    None
}

/// True at the start of a word. Backticks can open anywhere.
fn can_open(before: &str, delimiter: &str, after: &str) -> bool {
    delimiter.starts_with('`') || (!before.ends_with(is_in_word) && after.starts_with(is_content))
}

/// True at the end of a word. Backticks can close anywhere.
fn can_close(before: &str, delimiter: &str, after: &str) -> bool {
    delimiter.starts_with('`') || (before.ends_with(is_content) && !after.starts_with(is_in_word))
}

/// Only ASCII counts, because Chinese has no spaces around an emphasised word.
pub(super) fn is_in_word(character: char) -> bool {
    character.is_ascii_alphanumeric()
}

fn is_content(character: char) -> bool {
    !character.is_whitespace() && character != '\\'
}

/// Returns the character at a position with its repetitions, such as `**`.
fn repeated_character(text: &str, at: usize) -> &str {
    let rest = &text[at..];
    let first = rest.chars().next();
    let end = rest.find(|character| Some(character) != first);
    &rest[..end.unwrap_or(rest.len())]
}
