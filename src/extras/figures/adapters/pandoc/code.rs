//! Finds the stories and tables in pandoc's document, and reads their attributes.
//!
//! They are *marked* code blocks, such as the one that this line opens:
//!
//! ```text
//! ~~~{.raft-story #fig:vote caption="An election" width=50%}
//! ```
//!
//! That line is the block's *fence*. This module reads the caption and a width in percent, which only pandoc supports.
//! `FenceInfo` reads the rest. Each `Value` is a node of pandoc's JSON, with its type in `"t"`.

use serde_json::Value;

use super::nodes::{self, Attributes};
use crate::adapters::pages::fence_info::FenceInfo;
use crate::blocks::BlockKind;
use crate::tables::first_line;

/// A code block that is marked as a story or a table.
pub(super) struct MarkedCode {
    pub(super) kind: BlockKind,
    pub(super) text: String,
    /// The id and the other classes, which the figure takes over.
    pub(super) attributes: Attributes,
    pub(super) caption: Option<String>,
    /// The figure's share of a line's width, if the author has chosen one.
    pub(super) width_percent: Option<i32>,
    /// The remaining options, and the warnings about those that are ignored.
    pub(super) info: FenceInfo,
    pub(super) position: Option<SourcePosition>,
}

/// The place of an opening fence, which only pandoc's extension `sourcepos` supplies.
pub(super) struct SourcePosition {
    pub(super) file: String,
    pub(super) line: usize,
}

impl MarkedCode {
    /// Reads a node, if it is one of our code blocks.
    pub(super) fn read(node: &Value) -> Option<Self> {
        if node["t"] != "CodeBlock" {
            return None;
        }
        let mut attributes = Attributes::of(node);
        // `take` removes a pair, so that `info_of` won't warn of it. This one is pandoc's record of the position.
        attributes.take("data-pos");
        // The publishing tool Quarto calls the caption `fig-cap`.
        let caption = attributes.take("caption").or(attributes.take("fig-cap"));
        let width_percent = take_width_percent(&mut attributes);
        let info = info_of(&attributes);
        let kind = info.kind?;

        // The figure keeps only the id and the author's own classes.
        attributes.pairs.clear();
        // With the class `raft-story` or `raft-logs`, a page's script would try to draw the figure again.
        attributes.classes.retain(|it| !it.contains(kind.tag()));
        Some(Self {
            kind,
            // pandoc drops the last line feed.
            text: nodes::text_of(node) + "\n",
            attributes,
            caption,
            width_percent,
            info,
            position: SourcePosition::of(node),
        })
    }

    /// Returns the attributes for a still picture. If the fence gives no id, that of the block's first line serves.
    pub(super) fn attributes_with_id(&self) -> Attributes {
        let mut attributes = self.attributes.clone();
        for (name, value) in first_line::options(&self.text) {
            if name == "id" && self.attributes.id.is_empty() {
                attributes.id = value;
            }
        }
        attributes
    }

    /// Returns the figure's width in a line of this width.
    pub(super) fn share_of(&self, line_width: i32) -> i32 {
        line_width * self.width_percent.unwrap_or(100) / 100
    }
}

impl SourcePosition {
    /// Reads a place such as `notes.md@7:1-12:1`. The standard input has no name there.
    pub(super) fn of(node: &Value) -> Option<Self> {
        let text = Attributes::of(node).take("data-pos")?;
        let (file, span) = text.rsplit_once('@').unwrap_or(("-", &text));
        let (line, _) = span.split_once(':')?;
        Some(Self {
            file: file.into(),
            line: line.parse().ok()?,
        })
    }
}

/// Returns our code blocks in a node, at any depth.
pub(super) fn all_in(node: &Value) -> Vec<MarkedCode> {
    match MarkedCode::read(node) {
        Some(code) => vec![code],
        None => nodes::children(node).iter().flat_map(all_in).collect(),
    }
}

/// True if a node is one of our code blocks, or contains one.
pub(super) fn is_in(node: &Value) -> bool {
    !all_in(node).is_empty()
}

/// Replaces our code blocks in a node, at any depth. A block stays if `draw` returns nothing for it.
pub(super) fn replace_in(node: &mut Value, draw: &mut dyn FnMut(&MarkedCode) -> Option<Value>) {
    if let Some(code) = MarkedCode::read(node) {
        if let Some(figure) = draw(&code) {
            *node = figure;
        }
    } else if let Some(children) = nodes::children_mut(node) {
        for child in children {
            replace_in(child, draw);
        }
    }
}

/// Removes our code blocks from a list of nodes, at any depth, and returns them.
pub(super) fn remove_from(list: &mut Vec<Value>) -> Vec<Value> {
    let mut removed = Vec::new();
    for mut node in std::mem::take(list) {
        if MarkedCode::read(&node).is_some() {
            removed.push(node);
            continue;
        }
        if let Some(children) = nodes::children_mut(&mut node) {
            removed.extend(remove_from(children));
        }
        list.push(node);
    }
    removed
}

/// Reads the classes and pairs of a code block as the words after its fence.
pub(super) fn info_of(attributes: &Attributes) -> FenceInfo {
    let mut words = Vec::new();
    for class in &attributes.classes {
        words.push(format!(".{class}"));
    }
    for (name, value) in &attributes.pairs {
        words.push(format!("{name}={value}"));
    }
    FenceInfo::of_words(&words)
}

/// Removes and returns a width such as `50%`. One in pixels stays, as an option of the block.
fn take_width_percent(attributes: &mut Attributes) -> Option<i32> {
    let (_, width) = attributes.pairs.iter().find(|(name, _)| name == "width")?;
    let percent = nodes::percent(width)?;
    attributes.take("width");
    Some(percent)
}
