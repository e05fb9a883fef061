//! Finds the code blocks of Markdown that are marked `raft-story` or `raft-logs`. A fence is the line of three or more
//! backticks or tildes that opens or closes a code block.
//!
//! This module has the blocks of standard Markdown, which the parser finds. `dialects` has the others.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Tag};

use super::page::{FenceWarning, FoundBlock, LineIndex};
use crate::notes::BlockKind;

pub(super) const FENCE_SIGNS: [char; 2] = ['`', '~'];
const UNCLOSED: &str = "This block has no closing fence, so it takes in the text after it.";
const UNKNOWN_KIND: &str = "This block is not checked. Did you mean `raft-story` or `raft-logs`?";

/// An event of the parser, with its bytes in the page. The range of a start covers the whole element.
pub(super) struct MarkdownEvent<'a> {
    pub(super) event: Event<'a>,
    pub(super) range: Range<usize>,
}

/// A code block in any language.
pub(super) struct CodeBlock<'a> {
    /// The words after the opening fence.
    info: &'a str,
    code: String,
    /// The bytes of the page, with the fences.
    range: Range<usize>,
    /// The line of the opening fence.
    line: usize,
    is_closed: bool,
}

impl CodeBlock<'_> {
    /// Returns a warning if this seems to be a mistyped story or table.
    pub(super) fn warning(&self) -> Option<FenceWarning> {
        let message = match kind_in(self.info) {
            Some(_) if !self.is_closed => UNCLOSED,
            None if self.info.to_ascii_lowercase().starts_with("raft-") => UNKNOWN_KIND,
            _ => return None,
        };
        Some(FenceWarning {
            line: self.line,
            message,
        })
    }

    pub(super) fn into_story_or_table(self) -> Option<FoundBlock> {
        let kind = kind_in(self.info)?;
        Some(FoundBlock::fenced(
            kind,
            self.code,
            self.range,
            Some(self.line),
        ))
    }
}

/// Returns all code blocks that begin with a fence.
pub(super) fn code_blocks<'a>(
    text: &str,
    events: &'a [MarkdownEvent],
    index: &LineIndex,
) -> Vec<CodeBlock<'a>> {
    let mut blocks = Vec::new();
    for (position, MarkdownEvent { event, range }) in events.iter().enumerate() {
        if let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = event {
            let written = text[range.clone()].trim_end_matches(['\r', '\n']);
            let later_events = &events[position + 1..];
            blocks.push(CodeBlock {
                info,
                code: leading_text(later_events),
                range: range.start..range.start + written.len(),
                line: index.line_at(range.start),
                // The parser also ends a block at the end of its page or list item, and does not report that.
                is_closed: written.trim_end().ends_with(FENCE_SIGNS),
            });
        }
    }
    blocks
}

/// Reads the words after a fence, such as `raft-story`, `raft-story [Title]` or pandoc's `{#name .raft-story}`.
pub(super) fn kind_in(info: &str) -> Option<BlockKind> {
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
