//! Splits a line into words.

use raftarium_sentence::{Text, sentence};

use crate::figure::half_width;
use crate::text::printable::{is_printed, printed};

/// The greatest length of a name, a key or a value. Any key then fits into the store.
const CHARACTERS_MAX: usize = 64;
const QUOTES: [char; 4] = ['"', '“', '”', '„'];
/// Further pairs of quotation marks. They count only at the start of a word, since `S1'` is a name.
const OTHER_QUOTES: [[char; 2]; 4] = [['\'', '\''], ['‘', '’'], ['«', '»'], ['「', '」']];
const COMMAS: [char; 4] = [',', '，', '、', ';'];
/// The signs that need no spaces around them, and the words that they stand for.
const SIGNS: [(&str, &[&str]); 8] = [
    ("->", &["sends", "to"]),
    ("→", &["sends", "to"]),
    ("=", &["="]),
    ("＝", &["="]),
    (":=", &["="]),
    ("<-", &["="]),
    ("←", &["="]),
    ("|", &["|"]),
];

/// A word or a sign of a line.
pub(super) struct Token {
    pub(super) text: String,
    /// True for a word in quotation marks, which is never a keyword.
    pub(super) is_quoted: bool,
}

impl Token {
    /// True if the token is one of the keywords.
    pub(super) fn is_any_of(&self, keywords: &[&str]) -> bool {
        !self.is_quoted
            && keywords
                .iter()
                .any(|word| self.text.eq_ignore_ascii_case(word))
    }

    /// True if the token is one of the keywords, which are separated by `/`.
    pub(super) fn is(&self, keywords: &str) -> bool {
        !self.is_quoted
            && keywords
                .split('/')
                .any(|word| self.text.eq_ignore_ascii_case(word))
    }
}

/// Returns the words of a line, without commas, "and" and a comment.
pub(super) fn tokens(mut rest: &str) -> Result<Vec<Token>, Text> {
    let sign_at = |text: &str| SIGNS.into_iter().find(|(sign, _)| text.starts_with(sign));
    let plain = |text: &str| Token {
        text: text.into(),
        is_quoted: false,
    };
    let mut tokens: Vec<Token> = Vec::new();
    loop {
        rest = rest.trim_start_matches(is_space);
        // After `=`, even `#fff` and `and` are values.
        let is_value = tokens.last().is_some_and(|last| last.is("="));
        if rest.is_empty() || is_comment(rest) && !is_value {
            return Ok(tokens);
        }
        if let Some((sign, words)) = sign_at(rest) {
            tokens.extend(words.iter().copied().map(plain));
            rest = &rest[sign.len()..];
            continue;
        }
        // A word ends at its closing quotation mark, or else at a space or a sign.
        let token = if rest.starts_with(QUOTES) {
            take_quoted(&mut rest, &QUOTES)?
        } else if let Some(pair) = OTHER_QUOTES.iter().find(|pair| rest.starts_with(pair[0])) {
            take_quoted(&mut rest, pair)?
        } else {
            let end = rest
                .char_indices()
                .find(|&(at, next)| is_space(next) || sign_at(&rest[at..]).is_some());
            let (word, after) = rest.split_at(end.map_or(rest.len(), |(at, _)| at));
            rest = after;
            plain(word)
        };
        if !(1..=CHARACTERS_MAX).contains(&token.text.chars().count())
            || token.text.contains(char::is_control)
        {
            return Err(sentence!(syntax_word, most = CHARACTERS_MAX));
        }
        if is_value || !token.is("and/&") {
            tokens.push(token);
        }
    }
}

/// True if the text begins with a comment. `#1` is a name.
pub(super) fn is_comment(text: &str) -> bool {
    let after_hash = text.strip_prefix('#');
    text.starts_with("//") || after_hash.is_some_and(|rest| !rest.starts_with(char::is_numeric))
}

/// Returns the text in quotation marks, as [`tokens`] reads it.
pub(super) fn quote(text: &str) -> String {
    let mut quoted = String::from('"');
    for character in text.chars() {
        if QUOTES.contains(&character) || character == '\\' {
            quoted.push('\\');
        }
        quoted.push(character);
    }
    quoted + "\""
}

/// Returns the beginning of a user's text, for an error message.
pub(super) fn excerpt(text: &str) -> String {
    text.chars()
        .filter(|&character| is_printed(character))
        .take(CHARACTERS_MAX)
        .collect()
}

/// Returns the caption in a line that begins with `>`.
pub(super) fn caption(line: &str) -> Option<String> {
    line.strip_prefix(['>', '＞'])
        .map(|text| printed(text.trim()))
}

/// Replaces the signs that an input method types by their ASCII forms, except in captions and quotation marks.
pub(super) fn in_half_width(text: &str) -> String {
    let mut plain = String::new();
    for line in text.split_inclusive('\n') {
        if let Some(caption) = line.trim_start().strip_prefix(['>', '＞', '》']) {
            plain.extend([">", caption]);
            continue;
        }
        let mut is_quoted = false;
        let mut is_escaped = false;
        for sign in line.chars() {
            if !is_escaped && (QUOTES.contains(&sign) || "‘’«»「」".contains(sign)) {
                is_quoted = !is_quoted;
            }
            is_escaped = !is_escaped && sign == '\\';
            plain.push(match sign {
                _ if is_quoted => sign,
                '》' if plain.ends_with('-') => '>',
                _ => half_width(sign),
            });
        }
    }
    plain
}

fn is_space(character: char) -> bool {
    character.is_whitespace() || COMMAS.contains(&character)
}

/// Removes a word in quotation marks from the start of `rest`. A backslash escapes the next character.
fn take_quoted(rest: &mut &str, quotes: &[char]) -> Result<Token, Text> {
    let mut characters = rest.chars();
    characters.next();
    let mut text = String::new();
    while let Some(character) = characters.next() {
        if quotes.contains(&character) {
            *rest = characters.as_str();
            return Ok(Token {
                text,
                is_quoted: true,
            });
        }
        if character != '\\' {
            text.push(character);
        } else if let Some(escaped) = characters.next() {
            text.push(escaped);
        }
    }
    Err(sentence!(syntax_quote))
}
