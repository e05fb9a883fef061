//! Finds the stories and tables in code blocks that only some dialects of Markdown have.
//!
//! Such a block stands directly below a line of HTML, or in an *admonition*, which is a box with indented contents,
//! or in a box with a longer fence of its own:
//!
//! ```text
//! !!! note                ~~~~{note}
//!     ~~~raft-logs        ~~~raft-logs
//!     a: 1 1              a: 1 1
//!     ~~~                 ~~~
//!                         ~~~~
//! ```
//!
//! The parser takes these for HTML, text or code. So those parts of the page are searched line by line for a
//! *fence*: the backticks or tildes that open and close a code block.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Tag};

use super::fence_info::{FenceInfo, opens_box};
use super::fences::{CodeBlock, FENCE_SIGNS, MarkdownEvent};
use super::page::LineIndex;

const FENCE_LENGTH_MIN: usize = 3;
/// The indent of an admonition's contents, unless it is a tab.
const INDENT: &str = "    ";
/// The openings of admonitions and tabs in Python-Markdown, whose indented contents are no code.
const ADMONITIONS: &[&str] = &["!!! ", "???", "=== "];
/// The HTML whose contents no generator reads as Markdown.
const VERBATIM: &[&str] = &["<!--", "<pre", "<script"];

/// Returns the code blocks that standard Markdown lacks. `events` is the standard parser's list of the starts and ends
/// of the elements in `text`. `index` converts offsets to line numbers.
pub(super) fn code_blocks(
    text: &str,
    events: &[MarkdownEvent],
    index: &LineIndex,
) -> Vec<CodeBlock> {
    let mut blocks = Vec::new();
    let mut cursor = LineCursor {
        text,
        offset: 0,
        open_boxes: Vec::new(),
    };
    for part in parts_to_search(text, events) {
        // The previous block may have reached into this part.
        cursor.offset = cursor.offset.max(part.start);
        while cursor.offset < part.end {
            blocks.extend(cursor.read_block(index));
        }
    }
    blocks
}

/// True for a text such as `!!! note`.
pub(crate) fn opens_admonition(text: &str) -> bool {
    begins_with_any(text, ADMONITIONS)
}

/// Returns the bytes of the boxes and of the HTML, in the order of the page.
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
                is_in_admonition = opens_admonition(&text[range.start..]);
                if is_in_admonition {
                    parts.push(range.clone());
                }
            }
            Tag::CodeBlock(CodeBlockKind::Indented) if is_in_admonition => {
                parts.push(range.clone());
            }
            Tag::CodeBlock(CodeBlockKind::Fenced(info)) if opens_box(info) => {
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
    /// The fences of the boxes around that line, from the outermost.
    open_boxes: Vec<&'a str>,
}

impl<'a> LineCursor<'a> {
    /// Consumes one line, or the whole code block that it opens, which is then returned.
    /// A line that opens or closes a box only updates `open_boxes`, so that the box's contents are searched next.
    fn read_block(&mut self, index: &LineIndex) -> Option<CodeBlock> {
        let opening = self.next_line()?.trim_start();
        // The cursor is already past this line, so count back to its fence.
        let start = self.offset - opening.len();
        let (fence, info) = split_opening(opening)?;
        if opens_box(info) {
            self.open_boxes.push(fence);
            return None;
        }
        if self.closes_box(opening) {
            self.open_boxes.pop();
            return None;
        }
        // A block in another language is consumed too, because it may quote one of ours.
        let mut block = CodeBlock {
            info: FenceInfo::read(info),
            code: String::new(),
            range: start..start,
            line: index.line_at(start),
            is_closed: false,
        };
        self.read_code(&mut block, fence);
        block.range.end = self.text[..self.offset].trim_end().len();
        Some(block)
    }

    /// Adds the lines before the closing fence, without their indent. If that fence is missing, the block ends with its
    /// box, so that the blocks after the box are still found.
    fn read_code(&mut self, block: &mut CodeBlock, fence: &str) {
        let before_fence = &self.text[..block.range.start];
        let is_indented = before_fence.ends_with(INDENT) || before_fence.ends_with('\t');
        while let Some(line) = self.next_line() {
            // A longer fence usually closes a block too. If it can close the box, it belongs to the box.
            if closes(line, fence) && !self.closes_box(line) {
                block.is_closed = true;
                return;
            }
            let ends_admonition = is_indented && !line.starts_with(char::is_whitespace);
            if ends_admonition || self.closes_box(line) {
                // That line is no part of the block, and must be read again.
                self.offset -= line.len();
                return;
            }
            block.code += line.trim();
            block.code += "\n";
        }
    }

    fn closes_box(&self, line: &str) -> bool {
        let innermost = self.open_boxes.last();
        innermost.is_some_and(|fence| closes(line, fence))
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

/// True if a line has only this fence, or a longer one.
fn closes(line: &str, fence: &str) -> bool {
    let rest = line.trim().strip_prefix(fence);
    rest.is_some_and(|rest| rest.trim_matches(FENCE_SIGNS).is_empty())
}

fn begins_with_any(text: &str, openings: &[&str]) -> bool {
    let text = text.trim_start();
    openings.iter().any(|opening| text.starts_with(opening))
}
