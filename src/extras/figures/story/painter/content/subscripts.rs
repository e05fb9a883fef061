//! Reads subscripts and superscripts in a caption, in the three notations that lecture notes use.
//!
//! | notation | examples | similar text that stays unchanged |
//! |---|---|---|
//! | HTML | `C<sub>old</sub>`, `2<sup>n</sup>` | any other tag |
//! | pandoc | `C~old~` | `~5 ms`, `S1~S3,S4~S5` |
//! | TeX | `$C_{old,new}$`, `$C_\text{old}$`, `$2^n$` | `$5 or $6`, `$x$`, `$\frac{n}{2}$` |
//!
//! Each function gets the style of the surrounding text, and returns `None` if its notation is not there.

use super::markdown::{Piece, is_in_word, unchanged};
use super::styled::{Level, StyledText, TextStyle};

/// The commands of TeX that only choose the font of a subscript. They are ignored.
const FONT_COMMANDS: [&str; 4] = [r"\textrm", r"\text", r"\mathrm", r"\mathit"];

/// Reads the notation that begins at this byte of a caption.
pub(super) fn read(written: &str, at: usize, style: TextStyle) -> Option<Piece> {
    let (before, rest) = written.split_at(at);
    if let Some(rest) = rest.strip_prefix("<sub>") {
        element(rest, "</sub>", at_level(Level::Subscript, style))
    } else if let Some(rest) = rest.strip_prefix("<sup>") {
        element(rest, "</sup>", at_level(Level::Superscript, style))
    } else if rest.starts_with('~') && before.ends_with(char::is_alphabetic) {
        between_tildes(rest, style)
    } else {
        formula(rest, style)
    }
}

/// Reads an HTML element, after its start tag.
fn element(rest: &str, end_tag: &str, style: TextStyle) -> Option<Piece> {
    let (inside, after) = rest.split_at(rest.find('<')?);
    if !after.starts_with(end_tag) {
        return None;
    }
    Some(Piece {
        written_length: inside.len() + "<sub></sub>".len(),
        ..unchanged(inside, style)
    })
}

fn between_tildes(rest: &str, style: TextStyle) -> Option<Piece> {
    let inside = enclosed_by('~', rest)?;
    // Chinese and Japanese write ranges with tildes, and put no space between two ranges.
    if !inside.bytes().all(|byte| byte.is_ascii_graphic()) {
        return None;
    }
    Some(Piece {
        written_length: inside.len() + "~~".len(),
        ..unchanged(inside, at_level(Level::Subscript, style))
    })
}

/// Reads a formula between dollars, if it has `_` or `^`, and needs no more of TeX.
fn formula(rest: &str, style: TextStyle) -> Option<Piece> {
    let inside = enclosed_by('$', rest)?;
    if !inside.contains(['_', '^']) {
        return None;
    }
    let mut shown = StyledText::default();
    let mut unread = inside;
    while let Some(character) = unread.chars().next() {
        unread = &unread[character.len_utf8()..];
        match character {
            '_' => shown.push_literal(
                take_argument(&mut unread)?,
                at_level(Level::Subscript, style),
            ),
            '^' => shown.push_literal(
                take_argument(&mut unread)?,
                at_level(Level::Superscript, style),
            ),
            '\\' | '{' | '}' => return None,
            _ if !character.is_ascii() => return None,
            _ => {
                // TeX sets variables in italics.
                let is_emphasised = character.is_ascii_alphabetic();
                shown.push(
                    character,
                    TextStyle {
                        is_emphasised,
                        ..style
                    },
                );
            }
        }
    }
    Some(Piece {
        shown,
        written_length: inside.len() + "$$".len(),
    })
}

/// Removes the argument of `_` or `^` from the start of `unread`, and returns its words. The argument is one character,
/// or has the form `{old}`, `\text{old}` or `{\text{old}}`.
fn take_argument<'a>(unread: &mut &'a str) -> Option<&'a str> {
    let mut rest = *unread;
    // For `{\text{old}}`, this passes two opening braces, and leaves `old}}`.
    let mut open_braces = 0;
    while let Some(inner) = without_font_command(rest).strip_prefix('{') {
        rest = inner;
        open_braces += 1;
    }
    let length = if open_braces == 0 { 1 } else { rest.find('}')? };
    let (words, mut after) = rest.split_at_checked(length)?;
    for _ in 0..open_braces {
        after = after.strip_prefix('}')?;
    }
    *unread = after;
    if words.contains('\\') {
        None
    } else {
        Some(words)
    }
}

fn without_font_command(text: &str) -> &str {
    FONT_COMMANDS
        .iter()
        .find_map(|command| text.strip_prefix(command))
        .unwrap_or(text)
}

/// Returns the text between a sign at the start of `rest` and the next such sign. Both must touch that text, and the
/// second must end a word. So the dollars in `$5 or $6` and `$5-$6` enclose nothing.
fn enclosed_by(sign: char, rest: &str) -> Option<&str> {
    let (inside, after) = rest.strip_prefix(sign)?.split_once(sign)?;
    let is_enclosed =
        !inside.is_empty() && inside == inside.trim() && !after.starts_with(is_in_word);
    is_enclosed.then_some(inside)
}

fn at_level(level: Level, style: TextStyle) -> TextStyle {
    TextStyle { level, ..style }
}
