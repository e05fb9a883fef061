//! Converts a history that Python has printed with `print` or `repr`, as in `{'process': 0, 'value': None}`,
//! to JSON.

use super::HEAD_BYTES;

/// True if a text begins with a Python dictionary, or a list of them, and names a field for the process,
/// client, worker or thread.
pub(super) fn is_history(text: &str) -> bool {
    let head = &text[..text.floor_char_boundary(HEAD_BYTES)];
    let first = head.trim_start().trim_start_matches('[').trim_start();
    let is_dictionary = first
        .strip_prefix('{')
        .is_some_and(|inside| inside.trim_start().starts_with('\''));
    is_dictionary
        && ["'process'", "'client", "'worker'", "'thread'"]
            .iter()
            .any(|name| head.contains(name))
}

/// Rewrites Python's literals as JSON. Tuples and sets become arrays.
pub(super) fn to_json(mut rest: &str) -> String {
    let mut json = String::with_capacity(rest.len());
    // The offset in `json` of each open brace, and whether a colon has shown it to be a dictionary.
    let mut braces: Vec<(usize, bool)> = Vec::new();
    while let Some(first) = rest.chars().next() {
        let is_of_word =
            |character: char| character.is_ascii_alphanumeric() || "+-._".contains(character);
        let length = rest
            .find(|character| !is_of_word(character))
            .unwrap_or(rest.len());
        let (token, after) = rest.split_at(length.max(first.len_utf8()));
        rest = after;
        match token {
            "'" | "\"" => rest = copy_string(rest, first, &mut json),
            "{" => {
                braces.push((json.len(), rest.trim_start().starts_with('}')));
                json.push('{');
            }
            "}" if let Some((at, false)) = braces.pop() => {
                json.replace_range(at..=at, "[");
                json.push(']');
            }
            "(" => json.push('['),
            ")" => json.push(']'),
            ":" => {
                if let Some((_, is_dictionary)) = braces.last_mut() {
                    *is_dictionary = true;
                }
                json.push(':');
            }
            "," if rest.starts_with(')') => {}
            _ if length > 0 && rest.starts_with(':') => json.extend(["\"", token, "\""]),
            "None" => json.push_str("null"),
            "True" => json.push_str("true"),
            "False" => json.push_str("false"),
            "set" | "u" | "b" => {}
            _ => json.push_str(token),
        }
    }
    json
}

/// Appends a Python string to `json` as a JSON string. `text` begins after the opening quote. Returns the
/// text after the closing quote.
fn copy_string<'a>(text: &'a str, quote: char, json: &mut String) -> &'a str {
    json.push('"');
    let mut characters = text.chars();
    while let Some(character) = characters.next().filter(|&character| character != quote) {
        match character {
            '"' => json.push_str("\\\""),
            '\\' => match characters.next() {
                Some('\'') => json.push('\''),
                Some('x') => json.push_str("\\u00"),
                escaped => json.extend(['\\'].into_iter().chain(escaped)),
            },
            _ => json.push(character),
        }
    }
    json.push('"');
    characters.as_str()
}
