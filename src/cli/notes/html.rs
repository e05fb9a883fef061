//! Finds the stories and tables in HTML, as the page does in `fences.ts`. They have three forms:
//!
//! | form | example |
//! |---|---|
//! | a tag | `<raft-story>…</raft-story>` |
//! | a code block | `<pre class="raft-story">…</pre>`, or `<pre><code class="language-raft-story">…</code></pre>` |
//! | a generator's frame around one | `<div class="highlight-raft-story"><b>Title</b><pre>…</pre></div>` |

use raftarium::notes::BlockKind;

use super::html_text::{recover, without_additions};
use super::html_tokens::{HtmlKind, HtmlToken, StartTag, read_content, tokens};
use super::page::{BlockLines, FoundBlock, LineIndex, NotesPage};

pub(super) fn read(text: String) -> NotesPage {
    NotesPage {
        blocks: blocks_in(text.as_bytes(), &LineIndex::of(&text)),
        language: language_of(text.as_bytes()),
        warnings: Vec::new(),
        is_markdown: false,
        text,
    }
}

/// Returns the blocks in the order of the page. An element is *marked* if its name or class makes it a block.
pub(super) fn blocks_in(html: &[u8], index: &LineIndex) -> Vec<FoundBlock> {
    let mut blocks = Vec::new();
    // The offset of the `pre` around the current token. A marked `code` is replaced together with its `pre`.
    let mut pre_start = None;
    let mut rest = tokens(html);
    while let Some(token) = rest.next() {
        let tag = match token.kind {
            HtmlKind::Start(tag) if is_empty_block(&tag) => continue,
            HtmlKind::Start(tag) => tag,
            HtmlKind::End(name) if name == "pre" => {
                pre_start = None;
                continue;
            }
            _ => continue,
        };
        if tag.name == "pre" {
            pre_start = Some(token.range.start);
        }
        let Some(kind) = kind_of(&tag) else {
            continue;
        };
        // Find the element that a picture will replace, and read up to its end.
        let (outermost, start) = match (tag.name.as_str(), pre_start.take()) {
            ("code", Some(start)) => ("pre", start),
            // Code within a sentence is no block.
            ("code", None) => continue,
            (name, _) => (name, token.range.start),
        };
        let content = read_content(outermost, &mut rest);
        let written = recover(&authors_part(&tag, content.tokens), index);
        // A script may fill an empty tag.
        if written.text.is_empty() {
            continue;
        }
        // Only our own tags have options as attributes.
        let mut attributes = Vec::new();
        if tag.name == kind.tag() {
            attributes.extend(tag.attributes);
        }
        blocks.push(FoundBlock {
            kind,
            text: written.text,
            attributes,
            range: start..content.end.unwrap_or(token.range.end),
            lines: BlockLines {
                opening: Some(index.line_at(start)),
                of_text: written.lines,
            },
            is_fenced: false,
            error: content.end.is_none().then_some("This tag is never closed."),
        });
    }
    blocks
}

/// True for `<raft-story/>`, which MDX and Vue take for an empty tag. In `<pre/>`, a browser ignores the slash.
fn is_empty_block(tag: &StartTag) -> bool {
    tag.is_self_closing && BlockKind::named(&tag.name).is_some()
}

/// Returns the kind of block that a tag's name or one of its classes gives.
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

/// Returns the part of a block's content that its author wrote. Generators put titles and line numbers around it.
fn authors_part(marked: &StartTag, content: Vec<HtmlToken>) -> Vec<HtmlToken> {
    let content = without_additions(content);
    if BlockKind::named(&marked.name).is_some() {
        return content;
    }
    match marked.name.as_str() {
        "code" => read_content("code", &mut content.into_iter()).tokens,
        "pre" => code_in_pre(content),
        _ => {
            // A frame may have another `pre` for its line numbers, which has no `code`.
            let mut pres = contents_of_each("pre", content);
            if pres.is_empty() {
                return Vec::new();
            }
            let with_code = pres.iter().position(|pre| has_code(pre));
            code_in_pre(pres.remove(with_code.unwrap_or(0)))
        }
    }
}

/// Returns the content of the first `code` in a `pre`, or else all of it.
fn code_in_pre(pre: Vec<HtmlToken>) -> Vec<HtmlToken> {
    if has_code(&pre) {
        contents_of_each("code", pre).remove(0)
    } else {
        pre
    }
}

fn has_code(tokens: &[HtmlToken]) -> bool {
    tokens.iter().any(|token| opens(token, "code"))
}

/// Returns the content of each element with this name.
fn contents_of_each(name: &str, tokens: Vec<HtmlToken>) -> Vec<Vec<HtmlToken>> {
    let mut contents = Vec::new();
    let mut rest = tokens.into_iter();
    while let Some(token) = rest.next() {
        if opens(&token, name) {
            contents.push(read_content(name, &mut rest).tokens);
        }
    }
    contents
}

fn opens(token: &HtmlToken, name: &str) -> bool {
    matches!(&token.kind, HtmlKind::Start(tag) if tag.name == name)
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
