//! Finds the places that seem to be meant as a story or a table, but that the filter cannot draw.
//!
//! pandoc's Markdown is stricter than others, and reads a fence that it does not understand as something else:
//!
//! | the author writes | pandoc gives |
//! |---|---|
//! | `raft-logs answers` or `{raft-logs}` after the fence | code within a sentence |
//! | no closing fence | ordinary words |
//! | a block in a box of another generator, such as `{note}` or `!!! note` | code that quotes the block |
//! | the tag `<raft-logs>` | raw HTML |
//!
//! A *fence* is the line of backticks or tildes that opens or closes a code block. A node of pandoc's JSON is `{"t":
//! TYPE, "c": CONTENT}`: for example, `Str` is one word, and `Code` is code within a sentence.

use raftarium_input::plain::echo;
use serde_json::Value;

use super::code::{self, SourcePosition};
use super::nodes::{self, Attributes};
use crate::adapters::pages::dialects::opens_admonition;
use crate::adapters::pages::fence_info::{FenceInfo, opens_box};
use crate::adapters::pages::fences::FENCE_SIGNS;

const TAG: &str =
    "The filter neither checks nor draws a tag. Write a code block, or use `raftarium notes`.";
const ODD_FENCE: &str = "This block is not checked, because pandoc does not understand its fence. \
    Write only `raft-story` or `raft-logs` there: options belong in the block's first line.";
const UNCLOSED: &str = "This block is not checked. It has no closing fence, or pandoc does not understand its opening one.";
const IN_A_BOX: &str = "This block is not checked, because pandoc does not know the box around it. Write `::: note` for a box.";
/// A sentence may well mention `raft-logs answers`. A block that has become a part of a sentence is longer.
const BLOCK_WORDS_MIN: usize = 3;

/// A warning about one such place.
pub(super) struct MissedBlock {
    pub(super) message: String,
    pub(super) position: Option<SourcePosition>,
}

/// Searches a node or a list of nodes, at any depth.
pub(super) fn all_in(parent: &Value) -> Vec<MissedBlock> {
    let mut missed = Vec::new();
    let mut previous = &Value::Null;
    for node in nodes::children(parent) {
        if let Some(mut message) = reason(node, previous) {
            // pandoc usually gives no line number, so the author needs words to search for.
            if let Some(first_line) = nodes::text_of(node).lines().next() {
                message = format!("{message} It begins with: {}", echo(first_line));
            }
            let position = SourcePosition::of(node);
            missed.push(MissedBlock { message, position });
        }
        missed.extend(all_in(node));
        previous = node;
    }
    missed
}

/// Returns the warning for a node, if it seems to be a missed block. `previous` is the node before it.
fn reason(node: &Value, previous: &Value) -> Option<String> {
    match node["t"].as_str()? {
        "CodeBlock" => reason_for_code_block(node, previous),
        "Code" => reason_for_code_in_sentence(&nodes::text_of(node)),
        "Str" if opens_our_block(&nodes::text_of(node)) => Some(UNCLOSED.into()),
        "RawBlock" | "RawInline" if opens_our_tag(node) => Some(TAG.into()),
        _ => None,
    }
}

fn reason_for_code_block(node: &Value, previous: &Value) -> Option<String> {
    let attributes = Attributes::of(node);
    let mut info = code::info_of(&attributes);
    // This is a proper story or table, which the filter draws.
    if info.kind.is_some() {
        return None;
    }
    // pandoc takes `{note}` for the code's language. It takes `!!! note` for a paragraph before indented code.
    let is_box = match attributes.classes.first() {
        Some(language) => opens_box(language),
        None => opens_admonition(&nodes::text_of(previous)),
    };
    if is_box && nodes::text_of(node).lines().any(opens_our_block) {
        return Some(IN_A_BOX.into());
    }
    // The only warning about a block in another language is that its name resembles ours.
    info.warnings.pop()
}

/// pandoc joins the lines between two fences that it does not understand, as in `raft-logs answers a: 1 1`.
fn reason_for_code_in_sentence(code: &str) -> Option<String> {
    let words: Vec<&str> = code.split_whitespace().collect();
    if opens_box(code) && words.iter().any(|word| opens_our_block(word)) {
        return Some(IN_A_BOX.into());
    }
    // A sentence may also quote a long opening, such as `{.raft-logs #a width=300}`.
    let is_only_a_fence = code.ends_with('}');
    if FenceInfo::read(code).kind.is_some() && words.len() >= BLOCK_WORDS_MIN && !is_only_a_fence {
        return Some(ODD_FENCE.into());
    }
    None
}

/// True for a line such as `~~~raft-logs`.
fn opens_our_block(line: &str) -> bool {
    let line = line.trim_start();
    let info = line.trim_start_matches(FENCE_SIGNS);
    line.starts_with(FENCE_SIGNS) && FenceInfo::read(info).kind.is_some()
}

/// The content of a raw node is, for example, `["html", "<raft-story>"]`.
fn opens_our_tag(node: &Value) -> bool {
    let format = &node["c"][0];
    let markup = node["c"][1].as_str().unwrap_or_default();
    format == "html" && (markup.contains("<raft-story") || markup.contains("<raft-logs"))
}
