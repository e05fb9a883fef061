//! Recognises links, however a browser or a mail program has changed them.

use crate::comment;

/// The prefix of the URL fragment in a link to a run.
pub const RUN: &str = "run.";
/// The prefix of the URL fragment in a link to an exercise.
pub const EXERCISE: &str = "exercise.";

/// True if a text is meant to be a link with this prefix. The text may be a whole address, or only its fragment.
pub fn is_link_of(prefix: &str, text: &str) -> bool {
    // A JSON file is not a link, even if it contains one.
    if after_comments(text).starts_with(['{', '"']) {
        return false;
    }
    let parts = fragment(text).split_at_checked(prefix.len());
    // A link in capitals can't be opened, but the error should say that it is a damaged link.
    parts.is_some_and(|(begin, version)| {
        begin.eq_ignore_ascii_case(prefix)
            && version.starts_with(|first: char| first.is_ascii_digit())
    })
}

/// Returns the fragment of an address, or the whole text if it has no `#`.
pub fn fragment(text: &str) -> &str {
    let text = text.trim();
    // Some programs escape the #.
    let parts = text.rsplit_once('#').or_else(|| text.rsplit_once("%23"));
    let fragment = parts.map_or(text, |(_, fragment)| fragment);
    // Browsers append a `:~:` directive with the text to highlight.
    fragment.split(":~:").next().unwrap_or_default()
}

/// Skips the white space and the comments with which hand-written JSON may begin.
fn after_comments(text: &str) -> &str {
    let mut rest = text.trim_start();
    while let Some(length) = comment(rest.as_bytes(), true) {
        rest = rest[length..].trim_start();
    }
    rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_that_begins_with_a_comment_is_no_link() {
        for start in ["", "// Mine.\n", " /* é */ // Mine.\n"] {
            let lesson = format!("{start}{{\"recording\": \"#run.1.AAAA\"}}");
            assert!(!is_link_of(RUN, &lesson), "{lesson}");
        }
        assert!(is_link_of(RUN, "//example.org/#run.1.AAAA"));
    }
}
