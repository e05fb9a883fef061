//! Keeps users' text harmless in a terminal, in CSV and in a spreadsheet.

use std::fmt::Write as _;

/// True if the character is safe to print: it is no line break, no text direction mark and no terminal
/// control character.
pub fn is_printed(character: char) -> bool {
    let turns = matches!(character, '\u{200e}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    !character.is_control() && !turns
}

/// Replaces unprintable characters with spaces, and prefixes the text with an apostrophe if a spreadsheet
/// would otherwise take it for a formula.
pub fn no_formula(text: &str) -> String {
    let shown = printed(text);
    let begins = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];
    if text.starts_with(['\t', '\r', '\n']) || shown.trim_start().starts_with(begins) {
        return format!("'{shown}");
    }
    shown
}

/// Replaces unprintable characters with spaces, so that the text can't break its line or control a terminal.
pub fn printed(text: &str) -> String {
    text.replace(|character| !is_printed(character), " ")
}

/// Replaces the characters that would break the line or change the text direction.
pub fn one_line(text: &str) -> String {
    let mut line = String::with_capacity(text.len());
    for it in text.chars() {
        match it {
            '\u{2028}' | '\u{2029}' => line.push(' '),
            '\u{61c}'
            | '\u{200e}'
            | '\u{200f}'
            | '\u{202a}'..='\u{202e}'
            | '\u{2066}'..='\u{2069}' => {
                write!(line, "⟨U+{:04X}⟩", u32::from(it)).expect("it is a string");
            }
            _ if it.is_control() => line.push(' '),
            _ => line.push(it),
        }
    }
    line
}

/// Appends the values to `text` as one line of CSV.
pub fn record(values: &[String], text: &mut String) {
    let quoted = values.iter().map(|value| {
        let value = printed(value);
        // In locales with a decimal comma, a spreadsheet may split values at semicolons.
        if value.contains([',', '"', ';']) {
            format!("\"{}\"", value.replace('"', "\"\""))
        } else {
            value
        }
    });
    let quoted: Vec<String> = quoted.collect();
    let _ = writeln!(text, "{}", quoted.join(","));
}
