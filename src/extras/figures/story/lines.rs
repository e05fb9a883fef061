//! Finds a story's lines in pasted text.
//!
//! An author may copy a story from notes together with its surroundings, such as a Markdown fence or `<raft-story>`.
//! Those are skipped, as comments and empty lines are. The other lines keep their numbers, for error messages.

use super::tokens::is_comment;

/// Returns the text with Unix line endings, and without byte order marks and zero-width spaces.
pub(super) fn normalised(text: &str) -> String {
    text.replace("\r\n", "\n")
        .replace('\r', "\n")
        .replace(['\u{feff}', '\u{200b}'], "")
}

/// Iterates over the lines with their numbers, without comments and the fence or tags around a pasted story.
pub(super) fn lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    (1..)
        .zip(text.lines().map(unwrapped))
        .filter(|(_, line)| !line.is_empty() && !is_comment(line))
}

/// Returns a line without the bullet or number of a list, such as `-`, `3.` or `(c)`.
pub(super) fn without_marker(line: &str) -> &str {
    let Some((marker, rest)) = line.split_once(char::is_whitespace) else {
        return line;
    };
    let is_bullet = ["-", "*", "+", "•", "–"].contains(&marker);
    if is_bullet || is_item_number(marker) {
        rest.trim_start()
    } else {
        line
    }
}

/// True for one character or a number, followed by a full stop or a bracket: `a.`, `(c)`, `12)` or `2.1.`.
fn is_item_number(marker: &str) -> bool {
    let Some(label) = marker.trim_start_matches('(').strip_suffix(['.', ')']) else {
        return false;
    };
    let is_number = label
        .chars()
        .all(|sign| sign.is_ascii_digit() || sign == '.');
    is_number || label.len() == 1
}

/// Returns a line without the Markdown fence or the HTML tags that were copied with the story.
fn unwrapped(line: &str) -> &str {
    let mut line = line.trim();
    let begins = |starts: &[&str]| starts.iter().any(|start| line.starts_with(start));
    if begins(&["```", "~~~", "</raft-", "</pre>"]) {
        return "";
    }
    // The first and the last line may share their line with tags, as in `<pre><code>replicas: A B`.
    if begins(&["<raft-", "<pre>", "<pre "]) {
        while line.starts_with('<') {
            line = after_tag(line).trim_start();
        }
    }
    for tag in ["</raft-story>", "</code></pre>", "</pre>"] {
        line = line.strip_suffix(tag).unwrap_or(line).trim_end();
    }
    line
}

/// Returns the text after the tag with which a line begins. An attribute may have a `>` in quotation marks.
fn after_tag(line: &str) -> &str {
    let mut is_quoted = false;
    for (at, sign) in line.char_indices() {
        match sign {
            '"' => is_quoted = !is_quoted,
            '>' if !is_quoted => return &line[at + 1..],
            _ => {}
        }
    }
    ""
}
