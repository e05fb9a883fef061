//! Finds the stories and tables in HTML, as `fences.ts` does in a browser. They have three forms:
//!
//! | form | example |
//! |---|---|
//! | a tag | `<raft-story>…</raft-story>` |
//! | a code block | `<pre class="raft-story">…</pre>`, or `<pre><code class="language-raft-story">…</code></pre>` |
//! | a generator's frame around one | `<div class="highlight-raft-story"><b>Title</b><pre>…</pre></div>` |
//!
//! If the forms are nested, the outermost is the block. `html_code` then selects the author's part of its tokens, and
//! `html_text` turns those into text.
//!
//! A *block* is one story or table. A *token* is a start tag, an end tag, or the text between tags.

use std::ops::Range;

use super::html_code::authors_part;
use super::html_text::recover;
use super::html_tokens::{HtmlKind, HtmlToken, StartTag, read_content, tokens};
use super::page::{BlockLines, FoundBlock, LineIndex, NotesPage};
use crate::blocks::BlockKind;

pub(crate) fn read(text: String) -> NotesPage {
    NotesPage {
        blocks: blocks_in(text.as_bytes(), &LineIndex::of(&text)),
        language: language_of(text.as_bytes()),
        warnings: Vec::new(),
        is_markdown: false,
        text,
    }
}

/// Returns the blocks in the order of the page.
pub(super) fn blocks_in(html: &[u8], index: &LineIndex) -> Vec<FoundBlock> {
    let mut blocks = Vec::new();
    let mut rest = tokens(html);
    while let Some(opening) = next_opening(&mut rest) {
        blocks.extend(read_block(opening, &mut rest, index));
    }
    blocks
}

/// The beginning of a block.
struct Opening {
    kind: BlockKind,
    /// The tag whose name or class gives the kind.
    tag: StartTag,
    /// The bytes of that tag. For a `code`, they begin at its `pre`, because a picture replaces both.
    range: Range<usize>,
}

/// Consumes tokens up to the next tag that begins a block.
fn next_opening(rest: &mut impl Iterator<Item = HtmlToken>) -> Option<Opening> {
    // The offset of the `pre` around the current token.
    let mut pre_start = None;
    for token in rest {
        match token.kind {
            HtmlKind::Start(tag) => {
                if tag.name == "pre" {
                    pre_start = Some(token.range.start);
                }
                if let Some(opening) = as_opening(tag, token.range, pre_start) {
                    return Some(opening);
                }
            }
            HtmlKind::End(name) if name == "pre" => pre_start = None,
            _ => {}
        }
    }
    None
}

/// Returns the opening if this tag begins a block. `pre_start` is the offset of the `pre` around the tag, if any.
fn as_opening(tag: StartTag, mut range: Range<usize>, pre_start: Option<usize>) -> Option<Opening> {
    if is_empty_block(&tag) {
        return None;
    }
    let kind = kind_of(&tag)?;
    if tag.name == "code" {
        // Without a `pre`, this is code within a sentence, and no block.
        range.start = pre_start?;
    }
    Some(Opening { kind, tag, range })
}

/// Consumes the rest of a block. An empty one is left alone, because a script may fill it.
fn read_block(
    opening: Opening,
    rest: &mut impl Iterator<Item = HtmlToken>,
    index: &LineIndex,
) -> Option<FoundBlock> {
    let Opening { kind, tag, range } = opening;
    // A block that is marked on its `code` lasts until `</pre>`.
    let outermost = if tag.name == "code" { "pre" } else { &tag.name };
    let content = read_content(outermost, rest);
    // Drop what a generator has added, such as a title, and turn the rest back into the author's text.
    let written = recover(&authors_part(&tag, content.tokens), index);
    if written.text.is_empty() {
        return None;
    }
    Some(FoundBlock {
        kind,
        text: written.text,
        attributes: options_of(tag, kind),
        range: range.start..content.end.unwrap_or(range.end),
        lines: BlockLines {
            opening: Some(index.line_at(range.start)),
            of_text: written.lines,
        },
        is_fenced: false,
        takes_markdown: false,
        error: content.end.is_none().then_some("This tag is never closed."),
    })
}

/// Only our own tags have options as attributes.
fn options_of(tag: StartTag, kind: BlockKind) -> Vec<(String, String)> {
    if tag.name == kind.tag() {
        tag.attributes.into_iter().collect()
    } else {
        Vec::new()
    }
}

/// True for `<raft-story/>`, which MDX and Vue take for an empty tag. In `<pre/>`, a browser ignores the slash.
fn is_empty_block(tag: &StartTag) -> bool {
    tag.is_self_closing && BlockKind::named(&tag.name).is_some()
}

/// Returns the kind of block that a tag's name gives, or else one of its classes. The classes `language-raft-story` and
/// `highlight-raft-story` count on any element, and a bare `raft-story` only on `pre` and `code`.
fn kind_of(tag: &StartTag) -> Option<BlockKind> {
    if let Some(kind) = BlockKind::named(&tag.name) {
        return Some(kind);
    }
    let is_code = tag.name == "pre" || tag.name == "code";
    tag.classes().find_map(|class| match class.split_once('-') {
        Some(("language" | "highlight", name)) => BlockKind::named(name),
        _ if is_code => BlockKind::named(class),
        _ => None,
    })
}

fn language_of(html: &[u8]) -> Option<String> {
    for token in tokens(html) {
        if let HtmlKind::Start(tag) = token.kind
            && tag.name == "html"
        {
            return tag.attributes.get("lang").cloned();
        }
    }
    None
}
