//! Finds the stories and tables in code blocks that only some dialects of Markdown have.
//!
//! Such a block stands directly below a line of HTML, or in an *admonition*, which is a box with indented contents:
//!
//! ```text
//! !!! note
//!     ~~~raft-logs
//!     a: 1 1
//!     ~~~
//! ```
//!
//! The parser takes these for HTML, text or indented code. So those parts of the page are searched line by line for a
//! *fence*: the backticks or tildes that open and close a code block.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Tag};

use super::fences::{FENCE_SIGNS, MarkdownEvent, kind_in};
use super::page::{FoundBlock, LineIndex};

const FENCE_LENGTH_MIN: usize = 3;
/// The openings of admonitions and tabs in Python-Markdown, whose indented contents are no code.
const ADMONITIONS: &[&str] = &["!!! ", "???", "=== "];
/// The HTML whose contents no generator reads as Markdown.
const VERBATIM: &[&str] = &["<!--", "<pre", "<script"];

/// Returns the blocks that `fences` does not find. `events` is the result of parsing `text` as standard Markdown.
pub(super) fn blocks(text: &str, events: &[MarkdownEvent], index: &LineIndex) -> Vec<FoundBlock> {
    let mut blocks = Vec::new();
    let mut cursor = LineCursor { text, offset: 0 };
    for part in parts_to_search(text, events) {
        // The previous block may have reached into this part.
        cursor.offset = cursor.offset.max(part.start);
        while cursor.offset < part.end {
            blocks.extend(cursor.read_block(index));
        }
    }
    blocks
}

/// Returns the bytes of the admonitions and of the HTML, in the order of the page.
///
/// The parser sees an admonition's opening as a paragraph, and its contents after an empty line as indented code. So an
/// admonition lasts until the next paragraph, heading or HTML.
fn parts_to_search(text: &str, events: &[MarkdownEvent]) -> Vec<Range<usize>> {
    let mut parts = Vec::new();
    let mut is_in_admonition = false;
    for MarkdownEvent { event, range } in events {
        let Event::Start(element) = event else {
            continue;
        };
        match element {
            Tag::Paragraph | Tag::Heading { .. } => {
                is_in_admonition = begins_with_any(&text[range.start..], ADMONITIONS);
                if is_in_admonition {
                    parts.push(range.clone());
                }
            }
            Tag::CodeBlock(CodeBlockKind::Indented) if is_in_admonition => {
                parts.push(range.clone());
            }
            Tag::HtmlBlock => {
                is_in_admonition = false;
                if !begins_with_any(&text[range.start..], VERBATIM) {
                    parts.push(range.clone());
                }
            }
            _ => {}
        }
    }
    parts
}

/// Reads a page line by line.
struct LineCursor<'a> {
    text: &'a str,
    /// The start of the next line.
    offset: usize,
}

impl<'a> LineCursor<'a> {
    /// Consumes one line, or the whole code block that it opens. Returns that block if it is a story or a table.
    /// A block without a closing fence consumes the rest of the page, and is not returned.
    fn read_block(&mut self, index: &LineIndex) -> Option<FoundBlock> {
        let opening = self.next_line()?.trim_start();
        let start = self.offset - opening.len();
        let (fence, info) = split_opening(opening)?;
        // A block in another language is consumed too, because it may quote one of ours.
        let code = self.read_code_until(fence)?;
        let kind = kind_in(info)?;
        let end = self.text[..self.offset].trim_end().len();
        let opening_line = Some(index.line_at(start));
        Some(FoundBlock::fenced(kind, code, start..end, opening_line))
    }

    /// Returns the lines before the closing fence without their indent, or nothing if that fence is missing.
    fn read_code_until(&mut self, fence: &str) -> Option<String> {
        let mut code = String::new();
        loop {
            let line = self.next_line()?.trim();
            if line.starts_with(fence) {
                return Some(code);
            }
            code += line;
            code += "\n";
        }
    }

    fn next_line(&mut self) -> Option<&'a str> {
        let line = self.text[self.offset..].split_inclusive('\n').next()?;
        self.offset += line.len();
        Some(line)
    }
}

/// Splits a line such as `~~~raft-logs` into its fence and the words after it, if it opens a code block.
fn split_opening(line: &str) -> Option<(&str, &str)> {
    let info = line.trim_start_matches(FENCE_SIGNS);
    let fence = line.strip_suffix(info)?;
    let is_code_within_sentence = info.contains('`');
    if fence.len() < FENCE_LENGTH_MIN || is_code_within_sentence {
        return None;
    }
    Some((fence, info.trim()))
}

fn begins_with_any(text: &str, openings: &[&str]) -> bool {
    let text = text.trim_start();
    openings.iter().any(|opening| text.starts_with(opening))
}
