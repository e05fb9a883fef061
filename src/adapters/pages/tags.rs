//! Finds the tags that only a script in the browser can draw, such as `<raft-cluster link="…">` for an exercise.
//! An example in backticks, in a code block or in a comment is no tag.

use super::html_tokens::{HtmlKind, StartTag, tokens};
use super::markdown;
use super::page::{LineIndex, NotesPage};

/// The tag of a cluster or an exercise. Unlike the other two, it has no code block that an adapter could draw.
pub(crate) const CLUSTER: &str = "raft-cluster";
const NAMES: [&str; 3] = [CLUSTER, "raft-story", "raft-logs"];

/// One of our tags, in a page that loads no script for it.
pub(crate) struct WaitingTag {
    pub(crate) name: String,
    /// The line in the page. pandoc does not supply it.
    pub(crate) line: Option<usize>,
}

pub(crate) fn waiting_in_page(page: &NotesPage) -> Vec<WaitingTag> {
    if page.is_markdown {
        waiting_in_html(&markdown::as_html(&page.text))
    } else {
        waiting_in_html(&page.text)
    }
}

/// Returns our tags, or none if the page loads one of our scripts itself.
pub(crate) fn waiting_in_html(html: &str) -> Vec<WaitingTag> {
    let index = LineIndex::of(html);
    let mut waiting = Vec::new();
    for token in tokens(html.as_bytes()) {
        let HtmlKind::Start(tag) = token.kind else {
            continue;
        };
        if loads_our_script(&tag) {
            return Vec::new();
        }
        if NAMES.contains(&tag.name.as_str()) {
            waiting.push(WaitingTag {
                name: tag.name,
                line: Some(index.line_at(token.range.start)),
            });
        }
    }
    waiting
}

/// True for a tag such as `<script src="js/raftarium.js">`.
fn loads_our_script(tag: &StartTag) -> bool {
    let address = tag.attributes.get("src");
    tag.name == "script" && address.is_some_and(|address| address.contains("raftarium"))
}
