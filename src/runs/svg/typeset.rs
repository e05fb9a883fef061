//! Measures, shortens and wraps text without a font.
//!
//! The viewer chooses the font, so the widths are those of the widest usual one, `DejaVu Sans`, rounded up.

use std::ops::Range;

use super::scripts::{belong_together, is_combining, may_break};

/// Typst knows no generic families, and would fall back to a serif font. So the list also names the usual fonts.
pub(crate) const FAMILY: &str =
    "system-ui, Arial, DejaVu Sans, Liberation Sans, Noto Sans, sans-serif";

/// The size and weight of a text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Font {
    /// The size, in pixels.
    pub size: i32,
    pub(crate) is_bold: bool,
}

impl Font {
    /// The smallest text of any picture, which is 8.25 pt.
    pub const SMALL: Self = Self::of(11);

    /// Returns the regular font of this size.
    pub const fn of(size: i32) -> Self {
        Self {
            size,
            is_bold: false,
        }
    }

    /// Returns the bold font of the same size.
    #[must_use]
    pub const fn bold(self) -> Self {
        Self {
            is_bold: true,
            ..self
        }
    }

    /// Returns the width of a character in hundredths of a pixel.
    pub fn advance(self, character: char) -> i32 {
        let (regular, bold) = match character {
            'i' | 'j' | 'l' | '\'' => (28, 35),
            ' ' | '\u{a0}' | 'I' | 'J' | '.' | ',' | ':' | ';' | '|' | '/' | '\\' => (34, 40),
            'f' | 'r' | 't' | '(' | ')' | '[' | ']' | '-' | '!' => (41, 49),
            'c' | 's' | 'z' | '?' | '"' | '_' | '*' => (55, 60),
            'm' | 'W' | '%' | '@' => (100, 111),
            'w' | 'M' => (87, 100),
            '=' | '+' | '<' | '>' | '#' | '~' | '^' | '&' => (84, 87),
            'D' | 'G' | 'H' | 'N' | 'O' | 'Q' | 'U' => (79, 85),
            'A'..='Z' => (70, 78),
            '\0'..='\u{7f}' => (64, 71),
            _ if is_combining(character) => (0, 0),
            '\u{80}'..='\u{1fff}' => (85, 95),
            '\u{2000}'..='\u{ffff}' => (100, 104),
            _ => (130, 130),
        };
        self.size * if self.is_bold { bold } else { regular }
    }

    /// Estimates the width of a text, in pixels.
    pub fn width(self, text: &str) -> i32 {
        let advances = text.chars().map(|character| self.advance(character));
        advances.fold(99, i32::saturating_add) / 100
    }

    /// Returns the width of the widest text, or 0 if there is none.
    pub fn widest(self, texts: &[String]) -> i32 {
        texts.iter().map(|text| self.width(text)).max().unwrap_or(0)
    }

    /// Returns the baseline that centres a line on the height `middle`. Capitals are about 3/4 of the size high.
    pub fn baseline(self, middle: i32) -> i32 {
        let capital_height = self.size * 3 / 4;
        middle + (capital_height + 1) / 2
    }

    /// Shortens a text that is too wide. The middle goes, because names and commands often differ only at their ends.
    pub fn fit(self, text: &str, width: i32) -> String {
        if self.width(text) <= width {
            return text.into();
        }
        let mut room = width * 100 - self.advance('…');
        let (mut start, mut end) = (Vec::new(), Vec::new());
        let mut characters = text.chars();
        loop {
            let (side, next) = if start.len() > end.len() {
                (&mut end, characters.next_back())
            } else {
                (&mut start, characters.next())
            };
            let Some(next) = next.filter(|&next| self.advance(next) <= room) else {
                return start.iter().chain(&['…']).chain(end.iter().rev()).collect();
            };
            room -= self.advance(next);
            side.push(next);
        }
    }

    /// Breaks a text into lines that fit the width.
    pub fn wrap(self, text: &str, width: i32) -> Vec<String> {
        let characters: Vec<char> = text.chars().collect();
        let lines = line_ranges(&characters, &|at| self.advance(characters[at]), width);
        lines
            .into_iter()
            .map(|line| characters[line].iter().collect())
            .collect()
    }

    /// Wraps a text into at most two lines, and shortens the second one if necessary.
    pub fn two_lines(self, text: &str, width: i32) -> Vec<String> {
        let mut lines = self.wrap(text, width);
        if lines.len() > 2 {
            lines.truncate(1);
            lines.push(self.fit(text.trim_start()[lines[0].len()..].trim(), width));
        }
        lines
    }
}

/// Breaks characters into lines. `advance` returns the width of the character at a position, as [`Font::advance`] does.
pub fn line_ranges(text: &[char], advance: &dyn Fn(usize) -> i32, width: i32) -> Vec<Range<usize>> {
    let (mut lines, mut end) = (Vec::new(), 0);
    while let Some(start) = (end..text.len()).find(|&at| !text[at].is_whitespace()) {
        let mut room = width * 100 - advance(start);
        let overflow = (start + 1..text.len()).find(|&at| {
            room -= advance(at);
            room < 0
        });
        end = overflow.map_or(text.len(), |overflow| line_end(text, start, overflow));
        lines.push(start..end);
    }
    lines
}

/// Returns the end of the line that begins at `start`, and has no room for the character at `overflow`.
fn line_end(text: &[char], start: usize, overflow: usize) -> usize {
    let ends = || (start + 1..=overflow).rev();
    ends()
        .find(|&at| may_break(text[at - 1], text[at]))
        // A word that is longer than a line breaks after any complete letter.
        .or_else(|| ends().find(|&at| !belong_together(text[at - 1], text[at])))
        .unwrap_or(overflow)
}
