//! Removes the markup around a table: quoting, boxes, LaTeX, HTML and full-width punctuation.

use super::Lines;
use super::tokens::{has_any, has_digit, is_separator, quoted_name, take_bracketed, take_while};

/// Returns the lines that hold a part of the table. They keep their indentation, which may align columns.
pub(super) fn plain_lines(text: &str) -> Lines {
    let is_latex = text.lines().any(|line| {
        !is_comment(line.trim_start())
            && !line.contains('"')
            && line.contains('&')
            && line.contains("\\\\")
    });
    let mut lines = Vec::new();
    for (number, line) in (1..).zip(text.split('\n')) {
        let line = without_bullet(line);
        let rows = if is_latex && !is_comment(line.trim_start()) {
            from_latex(line)
        } else {
            line.into()
        };
        for row in rows.split('\n').map(plain) {
            if !is_ignored(row.trim_start()) {
                lines.push((number, without_frame(&row).into()));
            }
        }
    }
    lines
}

/// Returns the ASCII sign for which an input method types this one. Other signs stay.
pub(crate) fn half_width(sign: char) -> char {
    match sign {
        '！'..='～' => {
            char::from_u32(u32::from(sign) - u32::from('！') + u32::from('!')).unwrap_or(sign)
        }
        '\u{3000}' | '\u{a0}' => ' ',
        '、' => ',',
        '【' => '[',
        '】' => ']',
        _ => sign,
    }
}

/// True for the line under a heading, and for the edge of a box.
pub(super) fn is_rule(line: &str) -> bool {
    (line.contains('-') || has_any(line, "=_") && line.trim().len() > 2 && !line.contains(':'))
        && line
            .chars()
            .all(|c| c.is_whitespace() || "|-:+=_/\\".contains(c))
}

/// True if the text begins with a comment. `#1:` is a name.
pub(super) fn is_comment(text: &str) -> bool {
    text.starts_with("//")
        || text.starts_with('#') && !text[1..].starts_with(|c: char| c.is_ascii_digit())
}

/// True for an empty row, arrows, a comment, and the fence, tag or `sep=` line around a pasted table.
fn is_ignored(line: &str) -> bool {
    is_comment(line)
        || ["<pre>", "</pre>"].contains(&line.trim_end())
        || line.chars().all(|c| is_separator(c) || "^↑↓▲▼".contains(c))
        || ["sep=", "```", "~~~", "<raft-logs", "</raft-logs"]
            .iter()
            .any(|start| line.starts_with(start))
}

/// Removes the sides of a box that is drawn around a line such as `a: 1 1`.
fn without_frame(line: &str) -> &str {
    let inside = line
        .trim()
        .strip_prefix('|')
        .and_then(|rest| rest.strip_suffix('|'));
    inside
        .filter(|inside| inside.contains(':') && !inside.contains('|') && has_digit(inside))
        .unwrap_or(line)
}

fn without_bullet(mut line: &str) -> &str {
    while let Some(quoted) = line.trim_start().strip_prefix('>') {
        line = quoted;
    }
    match line.trim_start().split_once(' ') {
        Some(("-" | "*" | "+" | "•", item)) if item.contains(':') || item.contains('：') => item,
        _ => line,
    }
}

/// Replaces each sign by its ASCII form, except in a quoted name and in a command.
fn plain(line: &str) -> String {
    let start = line.trim_start();
    let has_cells = start.starts_with('|') || start.starts_with("<t") || start.starts_with("</t");
    let mut rest = quoted_name(line).map_or(line, |(_, rest)| rest);
    let mut plain = String::from(&line[..line.len() - rest.len()]);
    let mut is_in_angles = false;
    while let Some(sign) = rest.chars().next() {
        let before = rest;
        let last_word = plain.trim_end_matches(|c: char| c.is_ascii_digit() && sign == '(');
        if last_word.len() < plain.len() && !last_word.ends_with(char::is_alphabetic) {
            if take_bracketed(&mut rest).is_err() {
                rest = "";
            }
            plain += &before[..before.len() - rest.len()];
            continue;
        }
        rest = &rest[sign.len_utf8()..];
        if has_cells
            && sign == '<'
            && let Some(text) = take_tag(&mut rest)
        {
            plain += text;
            continue;
        }
        plain.push(match sign {
            '<' if plain
                .chars()
                .next_back()
                .is_none_or(|c| is_separator(c) || c == ':')
                && rest.starts_with(char::is_numeric) =>
            {
                is_in_angles = true;
                '('
            }
            '>' if std::mem::take(&mut is_in_angles) => ')',
            '。' if rest.is_empty() => ' ',
            '⟨' | '〈' => '(',
            '⟩' | '〉' => ')',
            '│' | '┃' | '║' | '┆' | '┊' => '|',
            '─'..='╿' => '-',
            _ => half_width(sign),
        });
    }
    plain
}

/// Takes the rest of an HTML tag, and returns its plain form. Tags such as `<del>` change the meaning, and stay.
fn take_tag(rest: &mut &str) -> Option<&'static str> {
    let mut after = *rest;
    let is_end = !take_while(&mut after, |c| c == '/').is_empty();
    let text = match (take_while(&mut after, char::is_alphabetic), is_end) {
        ("tr", false) | ("td" | "th", true) => "|",
        ("br", _) => " ",
        (
            "table" | "thead" | "tbody" | "tr" | "td" | "th" | "b" | "i" | "u" | "em" | "strong"
            | "code" | "span" | "font" | "mark",
            _,
        ) => "",
        _ => return None,
    };
    // A merged cell would shift the later indexes.
    if take_while(&mut after, |c| c != '>' && c != '<').contains("span=") {
        return None;
    }
    *rest = after.strip_prefix('>')?;
    Some(text)
}

/// Turns a line of a `tabular` into rows of Markdown. An unknown command stays, so that the error names it.
fn from_latex(mut rest: &str) -> String {
    let mut rows = String::from("|");
    while let Some(sign) = rest.chars().next() {
        rest = &rest[sign.len_utf8()..];
        match sign {
            '%' => break,
            '&' => rows.push('|'),
            '~' => rows.push(' '),
            '$' | '{' | '}' => {}
            '_' if rows.ends_with(char::is_alphabetic) => {}
            '\\' if rest.starts_with('\\') => {
                rest = &rest[1..];
                rows += "|\n|";
            }
            '\\' => {
                let command = take_while(&mut rest, char::is_alphabetic);
                let (text, arguments) = match command {
                    "hline" | "cline" | "toprule" | "midrule" | "bottomrule" => ("-\n|", 1),
                    "begin" | "end" | "caption" | "label" => ("", 3),
                    "multicolumn" if rest.starts_with("{1}") => ("", 2),
                    "gets" | "leftarrow" => ("←", 0),
                    "centering" | "small" | "bf" | "emph" | "fbox" | "boxed" => ("", 0),
                    _ if command.ends_with("color") => ("", 1 + u8::from(rest.starts_with('['))),
                    _ if command.ends_with("script") && rows.ends_with(char::is_numeric) => {
                        (command, 0)
                    }
                    _ if command.starts_with("text") || command.starts_with("math") => ("", 0),
                    _ => (command, 0),
                };
                rows += text;
                for _ in 0..arguments {
                    if (rest.starts_with('{') || rest.starts_with('['))
                        && take_bracketed(&mut rest).is_err()
                    {
                        rest = "";
                    }
                }
            }
            _ => rows.push(sign),
        }
    }
    rows
}
