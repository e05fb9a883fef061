//! Finds the code blocks of Markdown that are marked `raft-story` or `raft-logs`. A fence is the line of three or more
//! backticks or tildes that opens or closes a code block.
//!
//! This module has the blocks of standard Markdown, which the parser finds. `dialects` has the others.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Tag};

use super::fence_info::FenceInfo;
use super::page::{FenceWarning, FoundBlock, LineIndex};

pub(crate) const FENCE_SIGNS: [char; 2] = ['`', '~'];
const UNCLOSED: &str = "This block has no closing fence, so it takes in the text after it.";

/// An event of the parser, with its bytes in the page. The range of a start covers the whole element.
pub(super) struct MarkdownEvent<'a> {
    pub(super) event: Event<'a>,
    pub(super) range: Range<usize>,
}

/// A code block in any language.
pub(super) struct CodeBlock {
    /// The meaning of the words after the opening fence.
    pub(super) info: FenceInfo,
    pub(super) code: String,
    /// The bytes of the page, with the fences.
    pub(super) range: Range<usize>,
    /// The line of the opening fence.
    pub(super) line: usize,
    pub(super) is_closed: bool,
}

impl CodeBlock {
    /// Returns the warnings about the fences of a story or a table, or of a block that seems to be meant as one.
    pub(super) fn warnings(&self) -> Vec<FenceWarning> {
        let at_fence = |message: &str| FenceWarning {
            line: self.line,
            message: message.into(),
            suits_pandoc: false,
        };
        let mut warnings = Vec::new();
        for message in &self.info.warnings {
            warnings.push(at_fence(message));
        }
        for message in &self.info.warnings_without_pandoc {
            warnings.push(FenceWarning {
                suits_pandoc: true,
                ..at_fence(message)
            });
        }
        if self.info.kind.is_some() && !self.is_closed {
            warnings.push(at_fence(UNCLOSED));
        }
        warnings
    }

    pub(super) fn into_story_or_table(self) -> Option<FoundBlock> {
        let mut block = FoundBlock::fenced(self.info.kind?, self.code, self.range, Some(self.line));
        block.attributes = self.info.attributes;
        Some(block)
    }
}

/// Returns all code blocks that begin with a fence.
pub(super) fn code_blocks(
    text: &str,
    events: &[MarkdownEvent],
    index: &LineIndex,
) -> Vec<CodeBlock> {
    let mut blocks = Vec::new();
    for (position, MarkdownEvent { event, range }) in events.iter().enumerate() {
        if let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = event {
            let written = text[range.clone()].trim_end_matches(['\r', '\n']);
            let later_events = &events[position + 1..];
            blocks.push(CodeBlock {
                info: FenceInfo::read(info),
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
