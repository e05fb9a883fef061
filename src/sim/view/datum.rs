//! Keys and values as people see them. `www/src/base/text/names.ts` has the same rules.

use std::fmt::Write as _;

/// Quotes a key or a value that is empty, or begins or ends with a space, which could not be seen otherwise.
pub fn with_visible_ends(text: &str) -> String {
    if text.is_empty() || text.trim() != text {
        format!("“{text}”")
    } else {
        text.to_owned()
    }
}

/// Prepares a key or a value for the page. Its spaces can be seen, it can't pass for the signs of `x=–`, and it can't
/// change the direction of the text around it.
pub(crate) fn datum(text: &str) -> String {
    let mut shown = String::new();
    let quoted = if text == "–" || text.contains('=') {
        format!("“{text}”")
    } else {
        with_visible_ends(text)
    };
    let mut letters = quoted.chars().peekable();
    while let Some(letter) = letters.next() {
        match letter {
            '\u{61c}'
            | '\u{200e}'
            | '\u{200f}'
            | '\u{202a}'..='\u{202e}'
            | '\u{2066}'..='\u{2069}' => {
                write!(shown, "⟨U+{:04X}⟩", u32::from(letter)).expect("it is a string");
            }
            // A browser would show a row of ordinary spaces as one.
            ' ' if letters.peek() == Some(&' ') => shown.push('\u{a0}'),
            _ => shown.push(letter),
        }
    }
    if shown.contains(runs_from_the_right) {
        format!("\u{2068}{shown}\u{2069}")
    } else {
        shown
    }
}

/// True for a character of Hebrew, Arabic or a related script.
pub fn runs_from_the_right(letter: char) -> bool {
    matches!(letter, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{feff}')
}
