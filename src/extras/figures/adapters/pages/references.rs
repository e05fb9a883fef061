//! Finds the addresses of a page's links, images and other files. An example in backticks has none.

use pulldown_cmark::{Event, Tag};

use super::html_tokens::{HtmlKind, tokens};
use super::page::{LineIndex, NotesPage};
use super::{front_matter, markdown, tags};

/// The attributes of HTML that hold one address.
const ATTRIBUTES: [&str; 4] = ["href", "src", "poster", "data"];

pub(crate) struct Reference {
    pub(crate) address: String,
    pub(crate) line: usize,
}

/// Returns the references in the order of their lines.
pub(crate) fn in_page(page: &NotesPage) -> Vec<Reference> {
    let mut references = in_html(&tags::html_of(page));
    if page.is_markdown {
        references.extend(in_markdown(&page.text));
    }
    references.sort_by_key(|reference| reference.line);
    references
}

fn in_markdown(text: &str) -> Vec<Reference> {
    let index = LineIndex::of(text);
    let mut references = Vec::new();
    for found in markdown::parse(text, front_matter::body_start(text)) {
        if let Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) = found.event
        {
            references.push(Reference {
                address: dest_url.into_string(),
                line: index.line_at(found.range.start),
            });
        }
    }
    references
}

fn in_html(html: &str) -> Vec<Reference> {
    let index = LineIndex::of(html);
    let mut references = Vec::new();
    for token in tokens(html.as_bytes()) {
        let HtmlKind::Start(tag) = token.kind else {
            continue;
        };
        let value = |name: &str| Some(tag.attributes.get(name)?.trim());
        // `srcset` lists addresses with their sizes, as in `a.png 1x, b.png 2x`.
        let choices = value("srcset").unwrap_or_default().split(',');
        let addresses = choices.filter_map(|choice| choice.split_whitespace().next());
        for address in addresses.chain(ATTRIBUTES.into_iter().filter_map(value)) {
            references.push(Reference {
                address: address.into(),
                line: index.line_at(token.range.start),
            });
        }
    }
    references
}
