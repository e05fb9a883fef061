//! Puts counts, times and the errors of the JSON parser into words for users.
//!
//! `serde` and `serde_json` word their errors for programmers: "invalid type: string \"five\", expected u16".
//! This module is the one place where that becomes "must be a whole number from 0 to 65535, not the string
//! \"five\"". A type's own description of itself (`expecting`) is kept unchanged.

/// The number of characters after which a path, or a piece of input that an error message quotes, is
/// truncated.
const ECHO_CHARS_MAX: usize = 100;

/// The maximum length of an error message, in characters.
const MESSAGE_CHARS_MAX: usize = 1_000;

/// Returns a number with its noun in the singular or the plural: "1 key", "2 keys", "3 entries".
pub fn counted(count: impl std::fmt::Display, noun: &str) -> String {
    let count = count.to_string();
    match noun.strip_suffix("try") {
        _ if count == "1" => format!("1 {noun}"),
        Some(stem) => format!("{count} {stem}tries"),
        None => format!("{count} {noun}s"),
    }
}

/// Formats a time in microseconds as seconds, such as `1.250 s`.
pub fn seconds(us: u64) -> String {
    format!("{}.{:03} s", us / 1_000_000, us / 1_000 % 1_000)
}

/// Rewords a `serde_json` error for users, and drops its line and column.
pub fn said(error: &serde_json::Error) -> String {
    let mut problem = error.to_string();
    let place = format!(" at line {} column {}", error.line(), error.column());
    if problem.ends_with(&place) {
        problem.truncate(problem.len() - place.len());
    }
    words(&problem)
}

/// Rewords a `serde` error message for users.
pub fn words(problem: &str) -> String {
    // Quoted text came from outside, and may be as long as the whole input.
    let parts = problem.split_inclusive(['`', '"']);
    let problem: String = parts.map(echo).collect();
    visible(&cut(&reword(&problem), MESSAGE_CHARS_MAX))
}

/// Truncates text from the input, such as a path, to a readable length, and escapes its control characters
/// for the terminal.
pub fn echo(text: &str) -> String {
    visible(&cut(text, ECHO_CHARS_MAX))
}

/// Truncates a text of more than `chars_max` characters to its beginning, an ellipsis and its last character.
fn cut(text: &str, chars_max: usize) -> String {
    let Some((end, _)) = text.char_indices().nth(chars_max) else {
        return text.to_owned();
    };
    let last = text.chars().next_back();
    text[..end].chars().chain(['…']).chain(last).collect()
}

/// Replaces the control characters in a text with JSON escapes.
fn visible(text: &str) -> String {
    let mut visible = String::with_capacity(text.len());
    for character in text.chars() {
        if character.is_control() {
            visible.extend(format!("\\u{:04x}", u32::from(character)).chars());
        } else {
            visible.push(character);
        }
    }
    visible
}

/// Rewords one `serde` message in plain English. An unknown message is returned unchanged.
fn reword(message: &str) -> String {
    for prefix in ["invalid type: ", "invalid value: ", "invalid length "] {
        let Some((found, expected)) = message
            .strip_prefix(prefix)
            .and_then(|rest| rest.rsplit_once(", expected "))
        else {
            continue;
        };
        let expected = wanted(expected);
        return if prefix == "invalid length " {
            format!("must be {expected}, not of length {found}")
        } else {
            format!("must be {expected}, not {}", given(found))
        };
    }
    if let Some(rest) = message.strip_prefix("unknown variant ") {
        return format!("unknown name {rest}");
    }
    if let Some(name) = message.strip_prefix("duplicate field ") {
        return format!("the field {name} appears twice");
    }
    match syntax(message) {
        Some(problem) => format!("this is not JSON: {problem}"),
        None => message.to_owned(),
    }
}

/// Rewords `serde`'s description of the value that it found in the input.
fn given(found: &str) -> String {
    match found {
        "sequence" => return "a list".into(),
        "map" => return "an object".into(),
        "unit" | "unit value" | "Option value" => return "null".into(),
        _ => {}
    }
    for kind in ["boolean ", "integer ", "floating point ", "character "] {
        if let Some(value) = found.strip_prefix(kind) {
            return value.trim_matches('`').to_owned();
        }
    }
    match found.strip_prefix("string ") {
        Some(text) => format!("the string {}", in_json(text)),
        None => found.to_owned(),
    }
}

/// Converts the Rust escapes in a string that `serde` quotes into JSON escapes.
fn in_json(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find('\\') {
        escaped.push_str(&rest[..at]);
        rest = &rest[at..];
        let number = rest.strip_prefix("\\u{").and_then(|it| it.split_once('}'));
        if let Some((digits, after)) = number {
            escaped.extend(format!("\\u{digits:0>4}").chars());
            rest = after;
        } else if let Some(after) = rest.strip_prefix("\\0") {
            escaped.push_str("\\u0000");
            rest = after;
        } else {
            // Copy the backslash together with the escaped character, which may be a backslash too.
            let length = rest.chars().take(2).map(char::len_utf8).sum();
            escaped.push_str(&rest[..length]);
            rest = &rest[length..];
        }
    }
    escaped.push_str(rest);
    escaped
}

/// Rewords `serde`'s description of the value that it expected.
fn wanted(expected: &str) -> String {
    let whole = |max: u64| format!("a whole number from 0 to {max}");
    let first = expected.split(' ').next().unwrap_or_default();
    match (first, expected) {
        (_, "a map" | "struct variant") | ("struct", _) => "an object".into(),
        (_, "a sequence") => "a list".into(),
        (_, "a string" | "a borrowed string") => "a string in quotes".into(),
        (_, "a boolean") => "true or false".into(),
        (_, "unit") => "null".into(),
        (_, "variant identifier" | "field identifier") | ("enum", _) => "a name in quotes".into(),
        ("u8", _) => whole(u8::MAX.into()),
        ("u16", _) => whole(u16::MAX.into()),
        ("u32", _) => whole(u32::MAX.into()),
        // JavaScript can't represent larger integers exactly.
        ("u64" | "usize", _) => whole((1 << 53) - 1),
        ("i8" | "i16" | "i32" | "i64" | "isize", _) => "a whole number".into(),
        ("f32" | "f64", _) => "a number".into(),
        _ => {
            let list = ["an array of length ", "a tuple of size "];
            let length = list.iter().find_map(|it| expected.strip_prefix(it));
            length.map_or_else(|| expected.to_owned(), |it| format!("a list of {it}"))
        }
    }
}

/// Rewords a JSON syntax error. Returns `None` if the message is about something else.
fn syntax(message: &str) -> Option<String> {
    if let Some(what) = message.strip_prefix("EOF while parsing ") {
        return Some(format!("it ends in the middle of {what}"));
    }
    if let Some(what) = message.strip_prefix("expected `") {
        return Some(format!("expected `{what}"));
    }
    let problem = match message {
        "expected value" => "expected a value",
        "expected ident" => "expected true, false or null",
        "expected a double quote" => "expected a double quote",
        "trailing characters" => "there is more text after the end",
        "trailing comma" => "there is no value after a comma",
        "key must be a string" => "the name of a field must be in double quotes",
        "recursion limit exceeded" => "it is nested too deeply",
        "number out of range" => "a number is too large",
        "invalid number" => "a number is incomplete",
        "invalid escape"
        | "invalid unicode code point"
        | "lone leading surrogate in hex escape"
        | "unexpected end of hex escape" => "a backslash is followed by an invalid escape",
        _ if message.starts_with("control character") => {
            "a string contains a line break or another control character"
        }
        _ => return None,
    };
    Some(problem.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn serde_errors_are_reworded_for_users() {
        for (message, said) in [
            (
                "invalid type: string \"five\", expected u16",
                "must be a whole number from 0 to 65535, not the string \"five\"",
            ),
            (
                "invalid value: integer `-1`, expected u64",
                "must be a whole number from 0 to 9007199254740991, not -1",
            ),
            (
                "invalid type: string \"a, expected b\", expected struct Recording",
                "must be an object, not the string \"a, expected b\"",
            ),
            (
                "invalid type: null, expected struct variant Action::Crash",
                "must be an object, not null",
            ),
            (
                "invalid type: floating point `5.5`, expected a probability such as \"1/20\", 0 or 1",
                "must be a probability such as \"1/20\", 0 or 1, not 5.5",
            ),
            (
                "invalid length 2, expected an array of length 3",
                "must be a list of 3, not of length 2",
            ),
            (
                "unknown variant `a`, expected `b` or `c`",
                "unknown name `a`, expected `b` or `c`",
            ),
            (
                "invalid type: string \"\\\\u{1b}\\u{1b}[\\0\\n\", expected u16",
                "must be a whole number from 0 to 65535, not the string \"\\\\u{1b}\\u001b[\\u0000\\n\"",
            ),
            ("missing field `seed`", "missing field `seed`"),
            ("duplicate field `seed`", "the field `seed` appears twice"),
            (
                "expected `,` or `}`",
                "this is not JSON: expected `,` or `}`",
            ),
        ] {
            assert_eq!(reword(message), said);
        }
    }
}
