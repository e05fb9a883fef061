//! Finds the stories and tables in Markdown: its code blocks, and the tags in its HTML.
//!
//! Tags are found by the module `html`. It gets a copy of the page in which two kinds of bytes are overwritten, so that
//! all offsets stay valid:
//!
//! | Markdown | problem | in the copy |
//! |---|---|---|
//! | `<raft-story>` in backticks | an example is no tag | the `<` is masked |
//! | a tag in a quotation | each line begins with `>`, as a story's caption does | those `>` are spaces |
//!
//! The parser of Markdown gives a flat list of *events*, such as "a quotation starts" or "here is HTML", each with its
//! range of bytes. The *front matter* is the settings at the top of a page.

use std::ops::Range;

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use super::fences::{self, CodeBlock, MarkdownEvent};
use super::page::{FoundBlock, LineIndex, NotesPage};
use super::{dialects, front_matter, html};

/// Takes the place of each `<` that opens no tag, while the tags are searched. It is one byte too, so all offsets stay
/// the same. It is a control character, which notes don't contain.
const MASKED_BRACKET: u8 = 1;

/// Finds a page's *blocks*, which are its stories and tables.
pub(crate) fn read(text: String) -> NotesPage {
    let index = LineIndex::of(&text);
    let body_start = front_matter::body_start(&text);
    let events = parse(&text, body_start);

    let mut blocks = Vec::new();
    let mut warnings = Vec::new();
    let code_blocks = code_blocks(&text, &events, &index);
    let raw_html = raw_html_among(&code_blocks);
    for code in code_blocks {
        warnings.extend(code.warnings());
        blocks.extend(code.into_story_or_table());
    }
    blocks.extend(blocks_in_html(&text, &events, &raw_html, &index));
    blocks.sort_by_key(|block| block.range.start);
    // A code block inside a tag is a part of that tag. `dedup_by` passes the later block first, and removes that one.
    blocks.dedup_by(|inner, outer| inner.range.start < outer.range.end);

    NotesPage {
        language: front_matter::setting(&text[..body_start], "lang"),
        text,
        blocks,
        warnings,
        is_markdown: true,
    }
}

/// Returns the page for a parser of HTML: it has the same lines, but only real tags begin with `<`.
pub(super) fn as_html(text: &str) -> String {
    let events = parse(text, front_matter::body_start(text));
    let raw_html = raw_html_among(&code_blocks(text, &events, &LineIndex::of(text)));
    let mut page = with_only_real_tags(text, &events, &raw_html);
    unquote_tags(&mut page, &events);
    unmask_broken_clusters(&mut page, text, &events);
    String::from_utf8_lossy(&page).into_owned()
}

/// `fences` finds the standard code blocks, and `dialects` those in places such as a `!!! note` box.
fn code_blocks(text: &str, events: &[MarkdownEvent], index: &LineIndex) -> Vec<CodeBlock> {
    let mut blocks = fences::code_blocks(text, events, index);
    blocks.extend(dialects::code_blocks(text, events, index));
    blocks
}

/// Returns the bytes of the code blocks that a generator passes on as HTML.
fn raw_html_among(blocks: &[CodeBlock]) -> Vec<Range<usize>> {
    let raw = blocks.iter().filter(|block| block.info.is_raw_html);
    raw.map(|block| block.range.clone()).collect()
}

/// Restores each `<raft-cluster scenario=…` that Markdown reads as prose, as it does after a stray apostrophe.
fn unmask_broken_clusters(page: &mut [u8], text: &str, events: &[MarkdownEvent]) {
    let mut is_code = false;
    for MarkdownEvent { event, range } in events {
        match event {
            Event::Start(Tag::CodeBlock(_)) => is_code = true,
            Event::End(TagEnd::CodeBlock) => is_code = false,
            Event::Text(_) if !is_code => {
                // The parser begins a new text at each `<`.
                let (before, rest) = text.split_at(range.start);
                if let Some(rest) = rest.strip_prefix("<raft-cluster")
                    && !before.ends_with('\\')
                    && let Some((attributes, _)) = rest.split_once(['{', '<', '>'])
                    && ["scenario='", "scenario=\""]
                        .iter()
                        .any(|end| attributes.trim_end().ends_with(end))
                {
                    page[range.start] = b'<';
                }
            }
            _ => {}
        }
    }
}

/// Parses the text after the front matter. The ranges refer to the whole text.
pub(super) fn parse(text: &str, body_start: usize) -> Vec<MarkdownEvent<'_>> {
    // Footnotes and definitions are indented, and would otherwise count as code.
    let options = Options::ENABLE_FOOTNOTES | Options::ENABLE_DEFINITION_LIST;
    let mut events = Vec::new();
    for (event, range) in Parser::new_ext(&text[body_start..], options).into_offset_iter() {
        let range = body_start + range.start..body_start + range.end;
        events.push(MarkdownEvent { event, range });
    }
    events
}

/// Reads the whole page as HTML, because one tag may span several of Markdown's paragraphs.
fn blocks_in_html(
    text: &str,
    events: &[MarkdownEvent],
    raw_html: &[Range<usize>],
    index: &LineIndex,
) -> Vec<FoundBlock> {
    let mut page = with_only_real_tags(text, events, raw_html);
    unquote_tags(&mut page, events);
    let mut blocks = html::blocks_in(&page, index);
    for block in &mut blocks {
        block.text = block.text.replace(char::from(MASKED_BRACKET), "<");
        let is_raw = raw_html.iter().any(|raw| raw.contains(&block.range.start));
        block.takes_markdown = !is_raw && is_outside_html(block.range.start, events);
    }
    blocks
}

/// True unless a tag lies within other lines of HTML, as directly below a `<div>`. Markdown is not read there.
fn is_outside_html(tag_start: usize, events: &[MarkdownEvent]) -> bool {
    !events.iter().any(|MarkdownEvent { event, range }| {
        *event == Event::Start(Tag::HtmlBlock) && range.start < tag_start && tag_start < range.end
    })
}

/// Masks each `<` that Markdown does not read as HTML, such as that of a tag in an example.
fn with_only_real_tags(text: &str, events: &[MarkdownEvent], raw_html: &[Range<usize>]) -> Vec<u8> {
    // Mask them all, and then restore the parts that are HTML.
    let mask = |byte| if byte == b'<' { MASKED_BRACKET } else { byte };
    let mut page: Vec<u8> = text.bytes().map(mask).collect();
    let html = events
        .iter()
        .filter(|it| matches!(it.event, Event::Html(_) | Event::InlineHtml(_)));
    for range in html.map(|it| &it.range).chain(raw_html) {
        page[range.clone()].copy_from_slice(&text.as_bytes()[range.clone()]);
    }
    page
}

/// Blanks the `>` of a quotation around one of our tags, because it would end a start tag of several lines, and a story
/// would read each such line as a caption.
fn unquote_tags(page: &mut [u8], events: &[MarkdownEvent]) {
    let mut unquoted_until = 0;
    for QuotedTag { range, depth } in quoted_tags(events) {
        // A second pass over a line would also blank the `>` of a real caption.
        if range.start >= unquoted_until {
            unquoted_until = range.end;
            blank_markers(&mut page[range], depth);
        }
    }
}

/// A tag such as `<raft-story>` within a quotation.
struct QuotedTag {
    /// The bytes from the tag to the end of the innermost quotation.
    range: Range<usize>,
    /// The number of quotations around the tag.
    depth: usize,
}

fn quoted_tags(events: &[MarkdownEvent]) -> Vec<QuotedTag> {
    let mut tags = Vec::new();
    // The ends of the quotations around the current event, from the outermost.
    let mut quotation_ends = Vec::new();
    for MarkdownEvent { event, range } in events {
        match event {
            Event::Start(Tag::BlockQuote(_)) => quotation_ends.push(range.end),
            Event::End(TagEnd::BlockQuote(_)) => {
                quotation_ends.pop();
            }
            Event::Html(tag) | Event::InlineHtml(tag) if tag.contains("raft-") => {
                if let Some(&end) = quotation_ends.last() {
                    tags.push(QuotedTag {
                        range: range.start..end,
                        depth: quotation_ends.len(),
                    });
                }
            }
            _ => {}
        }
    }
    tags
}

/// Replaces up to `depth` signs `>` by spaces, at the start of each line but the first, which begins at the tag.
/// At a depth of 1, the line `> > A leads.` loses its first `>` and keeps the second, which begins a caption.
fn blank_markers(text: &mut [u8], depth: usize) {
    for line in text.split_mut(|&byte| byte == b'\n').skip(1) {
        let indent = line.iter_mut().take_while(|byte| b"> \t".contains(byte));
        for marker in indent.filter(|byte| **byte == b'>').take(depth) {
            *marker = b' ';
        }
    }
}
