//! Finds the tags that only a script in the browser can draw, such as `<raft-cluster link="…">` for an exercise.
//! An example in backticks, in a code block or in a comment is no tag.

use std::borrow::Cow;

use super::html_tokens::{HtmlKind, StartTag, tokens};
use super::markdown;
use super::page::{LineIndex, NotesPage};

/// The tag of a cluster or an exercise. Unlike the other two, it has no code block that an adapter could draw.
pub(crate) const CLUSTER: &str = "raft-cluster";
pub(super) const NAMES: [&str; 3] = [CLUSTER, "raft-story", "raft-logs"];

/// One of our tags, in a page that loads no script for it.
pub(crate) struct WaitingTag {
    pub(crate) name: String,
    /// The line in the page. pandoc does not supply it.
    pub(crate) line: Option<usize>,
}

pub(crate) fn waiting_in_page(page: &NotesPage) -> Vec<WaitingTag> {
    waiting_in_html(&html_of(page))
}

/// False if a text has none of our tags, and so need not be parsed.
pub(crate) fn may_have_tag(html: &str) -> bool {
    html.to_ascii_lowercase().contains("<raft-")
}

/// Returns the page with the same lines, for a parser of HTML.
pub(super) fn html_of(page: &NotesPage) -> Cow<'_, str> {
    if page.is_markdown {
        markdown::as_html(&page.text).into()
    } else {
        page.text.as_str().into()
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
