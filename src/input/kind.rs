//! Decides what kind a file is, and so which reader gets it.

use crate::comment;
use crate::link::{EXERCISE, RUN, is_link_of};

/// The number of bytes at the start of a file that are examined to recognise a link or a JSON object.
const HEAD_BYTES: usize = 1 << 18;

/// The kind of file that a text appears to be. The file may still be malformed, in which case its reader
/// reports the error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileKind {
    /// A file of the simulator: one JSON object, or one link. `raftarium_runs::document` reads all its formats.
    Document,
    /// A report of the judge or of an importer, as JSON or as HTML.
    Report,
    /// Any other file, such as a log or a history. The importers read all its formats.
    Foreign,
}

impl FileKind {
    /// Returns the kind of a file, from its text or from the beginning of its text.
    pub fn of(text: &str) -> Self {
        let text = text.trim_start();
        let head = &text[..text.floor_char_boundary(HEAD_BYTES)];
        if has_field(text, "\"judged_run\"") {
            Self::Report
        } else if is_link(head) || is_one_object_without_history(head) {
            Self::Document
        } else {
            Self::Foreign
        }
    }
}

fn has_field(text: &str, quoted_name: &str) -> bool {
    let mut rests = text.split(quoted_name).skip(1);
    rests.any(|rest| rest.trim_start().starts_with(':'))
}

fn is_link(text: &str) -> bool {
    let line = text.lines().next().unwrap_or_default();
    // An HTML page is not a link, even if its first line contains one.
    !line.starts_with("<!") && (is_link_of(RUN, line) || is_link_of(EXERCISE, line))
}

/// True if a text is one JSON object, or the beginning of one, that has no list of operations in it.
fn is_one_object_without_history(text: &str) -> bool {
    let tokens = tokens(text);
    let token = |index: usize| tokens.get(index).map_or("", |token| token.text);
    // A map of EDN begins with a keyword.
    if token(0) != "{" || token(1) == ":" {
        return false;
    }
    // For each open object that is the first item of a list, the names of its fields.
    let mut open: Vec<Option<Vec<&str>>> = Vec::new();
    for index in 0..tokens.len() {
        match token(index) {
            "{" => open.push((index > 0 && token(index - 1) == "[").then(Vec::new)),
            ":" => {
                if let Some(Some(names)) = open.last_mut() {
                    names.push(token(index - 1));
                }
            }
            "}" => {
                let names = open.pop().flatten();
                if names.is_some_and(|names| is_operation(&names)) {
                    return false;
                }
                if open.is_empty() {
                    // The text is a single object only if no other object follows, as it would in a log.
                    let begins_object =
                        |token: &Token| token.text == "{" && text[..token.offset].ends_with('\n');
                    return token(index + 1) != "{"
                        && !tokens[index + 1..].iter().any(begins_object);
                }
            }
            _ => {}
        }
    }
    true
}

/// True if an object with these field names looks like part of a history: it has a start and an end, or a
/// process and a type as Jepsen's events do. No list in the simulator's files begins with such an object.
fn is_operation(names: &[&str]) -> bool {
    let has = |beginnings: &[&str]| {
        names.iter().any(|name| {
            let name = name.trim_start_matches('"').to_ascii_lowercase();
            beginnings.iter().any(|begin| name.starts_with(begin))
        })
    };
    has(&["start", "call", "invoke", "begin"]) && has(&["end", "return", "complete", "finish"])
        || has(&["process"]) && has(&["type"])
}

/// A string or a single character of a JSON text.
struct Token<'a> {
    offset: usize,
    text: &'a str,
}

/// Splits JSON into tokens. Skips white space and comments.
fn tokens(text: &str) -> Vec<Token<'_>> {
    let (mut tokens, mut at) = (Vec::new(), 0);
    while let Some(first) = text[at..].chars().next() {
        let rest = &text[at..];
        if rest.starts_with("//") || rest.starts_with("/*") {
            at += comment(rest.as_bytes(), true).unwrap_or(rest.len());
            continue;
        }
        let length = match first {
            '"' => string_length(rest),
            other => other.len_utf8(),
        };
        if !first.is_whitespace() {
            tokens.push(Token {
                offset: at,
                text: &rest[..length],
            });
        }
        at += length;
    }
    tokens
}

/// Returns the length of the string that a text begins with. A string without a closing quote ends with its line.
fn string_length(text: &str) -> usize {
    let mut is_escaped = true;
    let last = text.bytes().position(|byte| {
        let is_last = byte == b'\n' || byte == b'"' && !is_escaped;
        is_escaped = byte == b'\\' && !is_escaped;
        is_last
    });
    last.map_or(text.len(), |at| at + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn assert_kind(kind: FileKind, texts: &[&str]) {
        for text in texts {
            assert_eq!(FileKind::of(text), kind, "{text:.200}");
        }
    }

    #[test]
    fn one_object_or_one_link_is_a_document_even_if_it_is_malformed() {
        assert_kind(
            FileKind::Document,
            &[
                "{}",
                " // A comment.\n/* { */ {\"replicas\": 3,}\n/*\n{\"replicas\": 5} */",
                r#"{"story": "é \" }\n{ [{\"start\": 1, \"end\": 2}] \\"}"#,
                r#"{"events": [{"type": "kill_leader", "time": 8}], "start": 1, "end": 2}"#,
                r#"{"story": "judged_run"}"#,
                "{\"story\": \"a quote is missing,\n \"seed\": 1}",
                r#"{"scenario": {"replicas": "#,
                "{replicas: 3}}",
                "https://example.org/#run.1.AAAA.000000\nAAAA",
                "https://example.org/%23EXERCISE.1.AAAA",
                "run.1",
            ],
        );
    }

    #[test]
    fn logs_and_histories_are_foreign() {
        assert_kind(
            FileKind::Foreign,
            &[
                "",
                "007021 LEAD S0 becomes leader\nsee #run.1.AAAA",
                "<!doctype html><a href=#run.1.AAAA>",
                "{\"a\": 1}\n{\"a\": 2}",
                r#"{"a": 1} {"a": 2}"#,
                "{\"a\": 1}\nsome text\n{\"a\": 2}",
                "{ :process 0, :type :invoke}",
                r#"[{"process": 0, "type": "invoke"}]"#,
                r#"{"history": [{"process": 0, "type": "invoke"}, "#,
                r#"{"run": {"ops": [ {"Input": {"a": {}}, "Call": 1, "Return": 2}]}}"#,
                r#"{"requests": [{"start_ms": 1, "end_ms": 2}]}"#,
            ],
        );
    }

    #[test]
    fn a_report_is_recognised_wherever_its_run_is() {
        let page = format!(
            "<!doctype html>{}{{\"judged_run\":1}}",
            "é".repeat(HEAD_BYTES)
        );
        assert_kind(FileKind::Report, &[r#"{ "judged_run" : 1}"#, &page]);
    }

    #[test]
    fn repeated_openings_are_read_to_the_end() {
        for piece in ["{", "[{", "/* ", "\\\"\n", "\"", "é:"] {
            let text = format!("{{{}", piece.repeat(HEAD_BYTES));
            assert_kind(FileKind::Document, &[&text]);
        }
    }
}
