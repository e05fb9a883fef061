//! Splits a line into words.
//!
//! | line | words |
//! |---|---|
//! | `A asks B, C and D  # why` | `A`, `asks`, `B`, `C`, `D` |
//! | `put x=1 at "my node"` | `put`, `x`, `=`, `1`, `at`, `my node` |
//! | `A -> B` | `A`, `sends`, `to`, `B` |
//!
//! Authors paste from word processors and type with Chinese input methods, so most signs have several spellings.

mod input_methods;

pub(super) use input_methods::in_half_width;
use raftarium_sentence::{Text, sentence};
use raftarium_text::printable::{is_printed, printed};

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
    fn unquoted(text: &str) -> Self {
        Self {
            text: text.into(),
            is_quoted: false,
        }
    }

    /// True if the token is one of the keywords.
    pub(super) fn is_any_of(&self, keywords: &[&str]) -> bool {
        keywords.iter().any(|keyword| self.is(keyword))
    }

    /// True if the token is this keyword, in any letter case.
    pub(super) fn is(&self, keyword: &str) -> bool {
        !self.is_quoted && self.text.eq_ignore_ascii_case(keyword)
    }
}

/// Returns the words of a line, without commas, "and" and a comment.
pub(super) fn tokens(mut rest: &str) -> Result<Vec<Token>, Text> {
    let mut tokens: Vec<Token> = Vec::new();
    loop {
        rest = rest.trim_start_matches(is_space);
        // After `=`, even `#fff` and `and` are values.
        let is_value = tokens.last().is_some_and(|last| last.is("="));
        let begins_comment = is_comment(rest) && !is_value;
        if rest.is_empty() || begins_comment {
            return Ok(tokens);
        }
        if let Some((sign, words)) = sign_at(rest) {
            tokens.extend(words.iter().copied().map(Token::unquoted));
            rest = &rest[sign.len()..];
            continue;
        }
        let token = take_word(&mut rest)?;
        if is_value || !token.is_any_of(&["and", "&"]) {
            tokens.push(token);
        }
    }
}

/// True if the text begins with a comment. `#1` is a name.
pub(super) fn is_comment(text: &str) -> bool {
    let after_hash = text.strip_prefix('#');
    text.starts_with("//") || after_hash.is_some_and(|rest| !rest.starts_with(char::is_numeric))
}

/// Drops the full stop from a line that is written as a sentence.
pub(super) fn without_full_stop(line: &str) -> &str {
    line.trim_end_matches(['.', '。'])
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

fn is_space(character: char) -> bool {
    character.is_whitespace() || COMMAS.contains(&character)
}

/// Returns the item of [`SIGNS`] with which the text begins.
fn sign_at(text: &str) -> Option<(&'static str, &'static [&'static str])> {
    SIGNS.into_iter().find(|(sign, _)| text.starts_with(sign))
}

/// Removes a word from the start of `rest`. Fails if the word is empty, too long or unprintable.
fn take_word(rest: &mut &str) -> Result<Token, Text> {
    let token = if rest.starts_with(QUOTES) {
        take_quoted(rest, &QUOTES)?
    } else if let Some(pair) = OTHER_QUOTES.iter().find(|pair| rest.starts_with(pair[0])) {
        take_quoted(rest, pair)?
    } else {
        take_unquoted(rest)
    };
    let length = token.text.chars().count();
    if length == 0 || length > CHARACTERS_MAX || token.text.contains(char::is_control) {
        return Err(sentence!(syntax_word, most = CHARACTERS_MAX));
    }
    Ok(token)
}

/// Removes the text before the next space or sign from the start of `rest`.
fn take_unquoted(rest: &mut &str) -> Token {
    let end = rest
        .char_indices()
        .find(|&(at, next)| is_space(next) || sign_at(&rest[at..]).is_some())
        .map_or(rest.len(), |(at, _)| at);
    let (word, after) = rest.split_at(end);
    *rest = after;
    Token::unquoted(word)
}

/// Removes a word in quotation marks from the start of `rest`. A backslash escapes the next character.
fn take_quoted(rest: &mut &str, quotes: &[char]) -> Result<Token, Text> {
    let mut characters = rest.chars();
    let _opening_mark = characters.next();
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
