//! Finds the code blocks of Markdown that are marked `raft-story` or `raft-logs`. A fence is the line of three or more
//! backticks or tildes that opens or closes a code block.
//!
//! The parser finds the blocks of standard Markdown. Some generators also accept a block in an *admonition*, which is a
//! box with indented contents, or directly below a line of HTML. A second search finds those:
//!
//! ```text
//! !!! note
//!     ~~~raft-logs
//!     a: 1 1
//!     ~~~
//! ```

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Tag};
use raftarium::notes::BlockKind;

use super::page::{FenceWarning, FoundBlock, LineIndex};

const FENCE_SIGNS: [char; 2] = ['`', '~'];
/// The openings of admonitions and tabs in Python-Markdown, whose indented contents are no code.
const ADMONITIONS: &[&str] = &["!!! ", "???", "=== "];
/// The HTML whose contents no generator reads as Markdown.
const VERBATIM: &[&str] = &["<!--", "<pre", "<script"];

/// An event of the parser, with its bytes in the page. The range of a start covers the whole element.
pub(super) struct MarkdownEvent<'a> {
    pub(super) event: Event<'a>,
    pub(super) range: Range<usize>,
}

/// Returns the blocks that the parser has found, and warnings about those that seem to be mistyped.
pub(super) fn of_commonmark(
    text: &str,
    events: &[MarkdownEvent],
    index: &LineIndex,
) -> (Vec<FoundBlock>, Vec<FenceWarning>) {
    let mut blocks = Vec::new();
    let mut warnings = Vec::new();
    for (position, MarkdownEvent { event, range }) in events.iter().enumerate() {
        let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = event else {
            continue;
        };
        let line = index.line_at(range.start);
        if let Some(kind) = kind_in(info) {
            let written = text[range.clone()].trim_end_matches(['\r', '\n']);
            if !written.trim_end().ends_with(FENCE_SIGNS) {
                let message = "This block has no closing fence, so it takes in the text after it.";
                warnings.push(FenceWarning { line, message });
            }
            let code = leading_text(&events[position + 1..]);
            let range = range.start..range.start + written.len();
            blocks.push(FoundBlock::fenced(kind, code, range, Some(line)));
        } else if info.to_ascii_lowercase().starts_with("raft-") {
            let message = "This block is not checked. Did you mean `raft-story` or `raft-logs`?";
            warnings.push(FenceWarning { line, message });
        }
    }
    (blocks, warnings)
}

/// Returns the blocks that only other dialects have: directly below a line of HTML, and in an admonition. The parser
/// takes those for HTML, text or indented code, so their lines are searched here.
pub(super) fn of_dialects(
    text: &str,
    events: &[MarkdownEvent],
    index: &LineIndex,
) -> Vec<FoundBlock> {
    let mut blocks = Vec::new();
    // The parser sees an admonition's opening as a paragraph, and its contents after an empty line as indented code. So an
    // admonition lasts until the next paragraph, heading or HTML.
    let mut is_in_admonition = false;
    let mut cursor = LineCursor { text, offset: 0 };
    for MarkdownEvent { event, range } in events {
        let may_hide_fences = match event {
            Event::Start(Tag::Paragraph | Tag::Heading { .. }) => {
                is_in_admonition = begins_with_any(&text[range.start..], ADMONITIONS);
                is_in_admonition
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)) => is_in_admonition,
            Event::Start(Tag::HtmlBlock) => {
                is_in_admonition = false;
                !begins_with_any(&text[range.start..], VERBATIM)
            }
            _ => false,
        };
        if may_hide_fences {
            // The previous block may have reached into this element.
            cursor.offset = cursor.offset.max(range.start);
            while cursor.offset < range.end {
                blocks.extend(cursor.read_block(index));
            }
        }
    }
    blocks
}

/// Reads a page line by line.
struct LineCursor<'a> {
    text: &'a str,
    /// The start of the next line.
    offset: usize,
}

impl<'a> LineCursor<'a> {
    /// Passes one line, or the whole code block that it opens. Returns that block if it is one of ours.
    fn read_block(&mut self, index: &LineIndex) -> Option<FoundBlock> {
        let opening = self.next_line()?.trim_start();
        let start = self.offset - opening.len();
        let info = opening.trim_start_matches(FENCE_SIGNS);
        let fence = opening.strip_suffix(info)?;
        // With more backticks in the line, it is code within a sentence.
        if fence.len() < 3 || info.contains('`') {
            return None;
        }
        let mut code = String::new();
        while let Some(line) = self.next_line() {
            if line.trim_start().starts_with(fence) {
                let kind = kind_in(info.trim())?;
                let end = self.text[..self.offset].trim_end().len();
                let opening_line = Some(index.line_at(start));
                return Some(FoundBlock::fenced(kind, code, start..end, opening_line));
            }
            code += line.trim();
            code += "\n";
        }
        None
    }

    fn next_line(&mut self) -> Option<&'a str> {
        let line = self.text[self.offset..].split_inclusive('\n').next()?;
        self.offset += line.len();
        Some(line)
    }
}

/// Reads the words after a fence, such as `raft-story`, `raft-story [Title]` or pandoc's `{#name .raft-story}`.
fn kind_in(info: &str) -> Option<BlockKind> {
    let words: Vec<&str> = info
        .split([' ', '\t', ',', ':', '{', '}', '['])
        .filter(|word| !word.is_empty())
        .collect();
    let mut classes = words.iter().filter_map(|word| word.strip_prefix('.'));
    BlockKind::named(words.first()?).or_else(|| classes.find_map(BlockKind::named))
}

/// Joins the text up to the first other event. In a list or a quotation, the parser gives code in several pieces.
fn leading_text(events: &[MarkdownEvent]) -> String {
    let mut text = String::new();
    for MarkdownEvent { event, .. } in events {
        let Event::Text(piece) = event else {
            break;
        };
        text.push_str(piece);
    }
    text
}

fn begins_with_any(text: &str, openings: &[&str]) -> bool {
    let text = text.trim_start();
    openings.iter().any(|opening| text.starts_with(opening))
}
