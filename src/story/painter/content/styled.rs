//! Reads the code and the emphasis in a caption, which are written as in Markdown. All other markup stays text.
//!
//! In `**not** 2*f`, the two pairs of stars are *delimiters*, and make `not` strong. The last star follows a digit, so
//! it opens nothing, and is shown.
//!
//! A *token* is a character with its repetitions. A span closes only at a token equal to the one that opened it, so `**a*`
//! stays text.
//!
//! A Markdown library would be larger than the painter, and every reader would download it.

use std::ops::Range;

/// A text in which each character has a style.
#[derive(Default)]
pub(crate) struct StyledText {
    pub characters: Vec<char>,
    /// The style of each character.
    pub styles: Vec<TextStyle>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct TextStyle {
    pub is_code: bool,
    pub is_strong: bool,
    pub is_emphasised: bool,
}

/// Neighbouring characters that have one style.
pub(crate) struct StyledRun {
    pub words: String,
    pub style: TextStyle,
}

impl StyledText {
    /// Returns the text without its styles.
    pub(crate) fn plain(&self) -> String {
        self.characters.iter().collect()
    }

    /// Returns the text with some plain words before it.
    pub(super) fn with_prefix(self, prefix: &str) -> Self {
        let mut text = Self::default();
        text.push_literal(prefix, TextStyle::default());
        text.characters.extend(self.characters);
        text.styles.extend(self.styles);
        text
    }

    /// Divides a part of the text wherever its style changes.
    pub(crate) fn runs(&self, part: Range<usize>) -> Vec<StyledRun> {
        let mut runs: Vec<StyledRun> = Vec::new();
        for at in part {
            let character = self.characters[at];
            let style = self.styles[at];
            match runs.last_mut() {
                Some(run) if run.style == style => run.words.push(character),
                _ => runs.push(StyledRun {
                    words: character.into(),
                    style,
                }),
            }
        }
        runs
    }

    /// Appends words exactly as they are written.
    pub(super) fn push_literal(&mut self, words: &str, style: TextStyle) {
        let characters: Vec<char> = words.chars().collect();
        self.push(&characters, style);
    }

    /// Appends the author's words, and turns their delimiters into styles.
    pub(super) fn push_markdown(&mut self, words: &str) {
        let characters: Vec<char> = words.chars().collect();
        self.read(&characters, TextStyle::default());
    }

    fn push(&mut self, characters: &[char], style: TextStyle) {
        self.characters.extend(characters);
        self.styles.resize(self.characters.len(), style);
    }

    /// Reads a caption, or the inside of a span that has this style.
    fn read(&mut self, text: &[char], style: TextStyle) {
        let mut spans = SpanFinder {
            text,
            style,
            unclosed: Vec::new(),
        };
        let mut at = 0;
        while at < text.len() {
            let token = token_at(text, at);
            if let ['\\', escaped @ ('`' | '*' | '_'), ..] = text[at..] {
                self.push(&[escaped], style);
                at += 2;
            } else if let Some(span) = spans.opened_at(at) {
                at = span.end + token.len();
                self.push_span(&text[span], style.with_delimiter(token));
            } else {
                self.push(token, style);
                at += token.len();
            }
        }
    }

    fn push_span(&mut self, inside: &[char], style: TextStyle) {
        // Delimiters mean nothing inside code.
        if style.is_code {
            self.push(inside, style);
        } else {
            self.read(inside, style);
        }
    }
}

/// Finds the *spans* in a text: the parts between two equal delimiters.
struct SpanFinder<'a> {
    text: &'a [char],
    /// The style around the spans.
    style: TextStyle,
    /// The delimiters for which a search has found no end. They are not tried again, so the time stays linear.
    unclosed: Vec<&'a [char]>,
}

impl SpanFinder<'_> {
    /// Returns the inside of the span that opens at this position, if one does.
    fn opened_at(&mut self, at: usize) -> Option<Range<usize>> {
        let token = token_at(self.text, at);
        let adds_style = self.style.with_delimiter(token) != self.style;
        let is_opening = adds_style && can_open(self.text, at);
        if !is_opening || self.unclosed.contains(&token) {
            return None;
        }
        let start = at + token.len();
        let Some(end) = find_closing(self.text, token, start) else {
            self.unclosed.push(token);
            return None;
        };
        Some(start..end)
    }
}

impl TextStyle {
    /// Returns the style between two such tokens. It is unchanged if the token is no delimiter.
    fn with_delimiter(mut self, token: &[char]) -> Self {
        match (token[0], token.len()) {
            ('`', 1..=3) => self.is_code = true,
            ('*' | '_', 1) => self.is_emphasised = true,
            ('*' | '_', 2) => self.is_strong = true,
            ('*' | '_', 3) => {
                self.is_emphasised = true;
                self.is_strong = true;
            }
            _ => {}
        }
        self
    }
}

/// Returns the character at a position with its repetitions, such as `**`.
fn token_at(text: &[char], at: usize) -> &[char] {
    text[at..].chunk_by(char::eq).next().unwrap_or_default()
}

/// True if the delimiter at this position can open a span.
fn can_open(text: &[char], at: usize) -> bool {
    let delimiter = token_at(text, at);
    let outside = text[..at].last();
    let inner = text.get(at + delimiter.len());
    can_bound(delimiter, inner, outside)
}

/// Returns the position of the delimiter that closes a span, whose inside begins at `start`.
fn find_closing(text: &[char], delimiter: &[char], start: usize) -> Option<usize> {
    let mut at = start;
    while at < text.len() {
        let token = token_at(text, at);
        let inner = text[..at].last();
        let outside = text.get(at + token.len());
        if token == delimiter && can_bound(delimiter, inner, outside) {
            return Some(at);
        }
        at += token.len();
    }
    None
}

/// True if a delimiter with these neighbours can bound a span. Those in `a * b` and `next_index` cannot, but backticks
/// always can. `inner` is the neighbour on the span's side, and `outside` the other. Each is `None` at the text's edge.
fn can_bound(delimiter: &[char], inner: Option<&char>, outside: Option<&char>) -> bool {
    let is_code = delimiter[0] == '`';
    let touches_span = inner.is_some_and(|&next| !next.is_whitespace() && next != '\\');
    let is_within_word = outside.is_some_and(char::is_ascii_alphanumeric);
    is_code || (touches_span && !is_within_word)
}
