//! Holds a text whose characters have styles, such as a caption with a bold word. `markdown.rs` reads such texts.
//!
//! The layout wraps a text character by character, so each character has its own style. The markup then needs *runs*:
//! neighbouring characters in one style. The caption `A **leads**` has the plain run `A `, and the strong run `leads`.

use std::ops::Range;

/// A text in which each character has a style.
#[derive(Clone, Default)]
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
    pub level: Level,
}

/// The height at which a character is written.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Level {
    #[default]
    Baseline,
    Subscript,
    Superscript,
}

/// Neighbouring characters that have one style.
pub(crate) struct StyledRun {
    pub words: String,
    pub style: TextStyle,
}

impl TextStyle {
    pub(crate) fn strong() -> Self {
        Self {
            is_strong: true,
            ..Self::default()
        }
    }
}

impl StyledText {
    /// Returns these words without any style.
    pub(crate) fn literal(words: &str) -> Self {
        let mut text = Self::default();
        text.push_literal(words, TextStyle::default());
        text
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.characters.is_empty()
    }

    /// Returns the text without its styles. A subscript follows a `_`, because `C_old` must not become `Cold`.
    pub(crate) fn plain(&self) -> String {
        self.plain_part(0..self.characters.len())
    }

    pub(crate) fn plain_part(&self, part: Range<usize>) -> String {
        let mut plain = String::new();
        for run in self.runs(part) {
            match run.style.level {
                Level::Baseline => {}
                Level::Subscript => plain.push('_'),
                Level::Superscript => plain.push('^'),
            }
            plain += &run.words;
        }
        plain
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

    /// Returns the text with some plain words before it.
    pub(crate) fn with_prefix(&self, prefix: &str) -> Self {
        let mut text = Self::literal(prefix);
        text.append(self);
        text
    }

    pub(crate) fn append(&mut self, other: &Self) {
        self.characters.extend_from_slice(&other.characters);
        self.styles.extend_from_slice(&other.styles);
    }

    /// Appends words exactly as they are written.
    pub(crate) fn push_literal(&mut self, words: &str, style: TextStyle) {
        for character in words.chars() {
            self.push(character, style);
        }
    }

    pub(super) fn push(&mut self, character: char, style: TextStyle) {
        self.characters.push(character);
        self.styles.push(style);
    }
}
