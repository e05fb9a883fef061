//! Splits a text into lines. A line continues within a quoted cell and within a broken code.

use std::ops::RangeInclusive;

use raftarium_runs::lesson::is_exercise;
use raftarium_text::printable::printed;

use super::codes::{self, Found};

/// The Braille patterns, of which there is one for each byte. They stand for invalid bytes in a file's name.
pub(super) const PATTERNS: RangeInclusive<char> = '\u{2800}'..='\u{28ff}';
/// The characters that can separate the cells of a table, the least ambiguous first.
pub(super) const SEPARATORS: [char; 3] = ['\t', ';', ','];

/// The maximum length of a line in bytes. A longer one loses its middle.
pub(super) const LINE_BYTES_MAX: usize = 1 << 18;
/// The number of bytes that are kept at each end of a line that is too long.
const END_BYTES: usize = 1 << 11;
/// The mark that replaces the middle of such a line.
pub(super) const OMISSION: &str = " [\u{2702}] ";

/// A line of a list or a table.
#[derive(Clone, Debug, Default)]
pub(super) struct Line {
    /// The exact text, without the line ending.
    pub(super) raw: String,
    /// The text with broken codes repaired. The URL in front of a code is removed if it contains a cell
    /// separator.
    pub(super) mended: String,
    /// The text with each code, including the URL in front of it, replaced by a tab.
    pub(super) words: String,
    /// The codes that are [worth grading](codes::worth_grading).
    pub(super) codes: Vec<String>,
}

impl Line {
    /// True if the line has a code, intact or not. A link to an exercise is no code.
    pub(super) fn has_code(&self) -> bool {
        self.codes.iter().any(|code| !is_exercise(code))
    }

    /// True if the line has no link, letter or digit.
    pub(super) fn is_blank(&self) -> bool {
        self.codes.is_empty() && !self.words.contains(char::is_alphanumeric)
    }

    /// Returns the text around the codes as one tidy line, such as a name.
    pub(super) fn label(&self) -> String {
        let is_decoration =
            |character: char| character.is_whitespace() || ":<>|-–—*".contains(character);
        let words = without_markup(&self.words, "\t");
        let parts = words
            .split(|character| SEPARATORS.contains(&character) || "\"\r\n".contains(character));
        let parts = parts.map(|part| part.trim_matches(is_decoration));
        let parts: Vec<&str> = parts.filter(|part| !part.is_empty()).collect();
        printed(&parts.join(", "))
    }
}

/// Returns the lines of a text that are not empty. They may end in LF, CR LF or CR.
pub(super) fn split(text: &str) -> Vec<Line> {
    let mut found = codes::find(text).into_iter().peekable();
    let mut lines = Vec::new();
    let mut start = 0;
    while start < text.len() {
        let mut end = start + line_length(&text[start..]);
        let mut line = Line::default();
        let mut rest = start;
        while let Some(Found { range, code }) = found.next_if(|next| next.range.start < end) {
            let before = &text[rest..range.start];
            let (words, address) = before.split_at(without_address(before).len());
            line.words.extend([words, "\t"]);
            let address = if address.contains(SEPARATORS) {
                ""
            } else {
                address
            };
            line.mended.extend([words, address, &code]);
            line.codes.push(code);
            rest = range.end;
            if rest > end {
                end = rest + line_length(&text[rest..]);
            }
        }
        line.words.push_str(&text[rest..end]);
        line.mended.push_str(&text[rest..end]);
        text[start..end].clone_into(&mut line.raw);
        line.codes = codes::worth_grading(line.codes);
        if end > start {
            lines.push(line);
        }
        start = end + 1;
    }
    lines
}

/// Removes the middle of each line that is too long, except for its codes. The cells before and after one huge
/// answer stay in their columns.
pub(super) fn shortened(mut text: &str) -> String {
    let mut short = String::new();
    while !text.is_empty() {
        let (line, rest) = text.split_at(text.len().min(line_length(text) + 1));
        text = rest;
        if line.len() <= LINE_BYTES_MAX {
            short.push_str(line);
            continue;
        }
        // Do not cut a doubled quote in two.
        let start = line[..line.floor_char_boundary(END_BYTES)].trim_end_matches('"');
        let end = line[line.floor_char_boundary(line.len() - END_BYTES)..].trim_start_matches('"');
        let mut codes = codes::in_answer(line);
        codes.retain(|code| {
            code.len() < LINE_BYTES_MAX && !start.contains(code) && !end.contains(code)
        });
        short.extend([start, OMISSION, &codes.join(" "), OMISSION, end]);
    }
    short
}

/// Returns the length in bytes of the first line, which continues over line breaks inside a quoted cell. If a
/// quote is not closed properly, the line ends at the first line break, so that the following students are
/// not lost.
fn line_length(text: &str) -> usize {
    let plain = text.find(['\r', '\n']).unwrap_or(text.len());
    let mut characters = text.char_indices().peekable();
    let (mut is_quoted, mut before) = (false, ',');
    while let Some((at, character)) = characters.next() {
        match character {
            '\r' | '\n' if !is_quoted => return at,
            '"' if is_quoted => {
                is_quoted = false;
                let ends_cell = |next: char| SEPARATORS.contains(&next) || "\r\n\"".contains(next);
                if characters.peek().is_some_and(|(_, next)| !ends_cell(*next)) {
                    return plain;
                }
            }
            '"' => is_quoted = before == '"' || SEPARATORS.contains(&before),
            _ => {}
        }
        before = character;
    }
    if is_quoted { plain } else { text.len() }
}

/// Returns the text before a code, with the URL that leads up to the code removed from its end.
fn without_address(before: &str) -> &str {
    let ends_address = |character: char| character.is_whitespace() || "\"<>".contains(character);
    let plain = before.trim_end_matches("%23").trim_end_matches('#');
    // A URL that is followed by a cell separator belongs to an earlier cell, not to this code. The code's own
    // URL may have a separator only in its query.
    let is_fragment = plain.len() < before.len() && !plain.ends_with(SEPARATORS);
    let is_own = |address: &str| {
        let query = address.find('?').filter(|_| is_fragment);
        let path = &address[..query.unwrap_or(address.len())];
        !address.contains(ends_address) && !path.contains(SEPARATORS)
    };
    match before.rfind("://") {
        Some(at) if is_own(&before[at..]) => {
            before[..at].trim_end_matches(|character: char| character.is_ascii_alphabetic())
        }
        _ => plain,
    }
}

/// Replaces each HTML or XML tag by `gap`. An email address in angle brackets stays.
pub(super) fn without_markup(text: &str, gap: &str) -> String {
    let mut parts = text.split('<');
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let is_tag = |tag: &str| {
            tag.starts_with(|first: char| first.is_ascii_alphabetic() || "/!?".contains(first))
                && !tag.contains('@')
        };
        match part.split_once('>') {
            Some((tag, rest)) if is_tag(tag) => plain.extend([gap, rest]),
            _ => plain.extend(["<", part]),
        }
    }
    plain.replace("&nbsp;", " ")
}

/// Returns the words of a text in lower case.
pub(super) fn words(text: &str) -> Vec<String> {
    let parts = text.split(|character| !is_in_word(character));
    let parts = parts.filter(|part| !part.is_empty());
    parts.map(str::to_lowercase).collect()
}

/// True for a letter or a digit, even a lost one. Otherwise “René Li” in an older encoding would name Ren Li.
pub(super) fn is_in_word(character: char) -> bool {
    character.is_alphanumeric() || is_lost(character)
}

/// True for a character that replaces invalid bytes.
pub(super) fn is_lost(character: char) -> bool {
    character == char::REPLACEMENT_CHARACTER || PATTERNS.contains(&character)
}

/// True if a text has one of the words in `list`, which spaces separate.
pub(super) fn has_word(text: &str, list: &str) -> bool {
    words(text).iter().any(|word| is_among(word, list))
}

/// True if a word is in `list`, which spaces separate.
pub(super) fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}
