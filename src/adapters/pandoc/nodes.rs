//! Reads and makes the nodes of pandoc's JSON.
//!
//! A node is `{"t": TYPE, "c": CONTENT}`, and its content is usually a list without names. Attributes are the list
//! `[id, classes, pairs]`. The document stays untyped JSON, so that the nodes of any version of pandoc pass through.

use serde::Deserialize as _;
use serde_json::{Value, json};

use crate::notes::BlockKind;

type NodeAttributes = (String, Vec<String>, Vec<(String, String)>);

/// A code block that is marked as a story or a table.
pub(super) struct MarkedCode {
    pub(super) kind: BlockKind,
    pub(super) id: String,
    pub(super) text: String,
    /// The place of the opening fence, which only the extension `sourcepos` supplies.
    pub(super) position: Option<SourcePosition>,
}

pub(super) struct SourcePosition {
    pub(super) file: String,
    pub(super) line: usize,
}

/// Reads a node, if it is one of our code blocks.
pub(super) fn marked_code(node: &Value) -> Option<MarkedCode> {
    if node["t"] != "CodeBlock" {
        return None;
    }
    // The content is `[attributes, code]`. The code lacks its last line feed.
    let (id, classes, pairs) = NodeAttributes::deserialize(&node["c"][0]).ok()?;
    let code = node["c"][1].as_str()?;
    let position = pairs.iter().find(|(name, _)| name == "data-pos");
    Some(MarkedCode {
        kind: classes.iter().find_map(|class| BlockKind::named(class))?,
        id,
        text: format!("{code}\n"),
        position: position.and_then(|(_, value)| source_position(value)),
    })
}

/// True if a node is raw HTML that opens one of our tags.
/// The content of such a node is, for example, `["html", "<raft-story>"]`.
pub(super) fn opens_tag(node: &Value) -> bool {
    let format = &node["c"][0];
    let markup = node["c"][1].as_str().unwrap_or_default();
    format == "html" && (markup.contains("<raft-story") || markup.contains("<raft-logs"))
}

/// Reads one word of metadata. The command line gives a string, and the front matter a list of words.
///
/// ```text
/// -M lang=de   {"t": "MetaString", "c": "de"}
/// lang: de     {"t": "MetaInlines", "c": [{"t": "Str", "c": "de"}]}
/// ```
pub(super) fn metadata_word(node: &Value) -> Option<&str> {
    let content = &node["c"];
    let first_word = &content[0]["c"];
    content.as_str().or(first_word.as_str())
}

/// Reads a switch of the metadata, which is off if it is missing.
pub(super) fn is_true(node: &Value) -> bool {
    node["c"] == true
}

/// Makes a `div`, to which links can refer by its id.
pub(super) fn div(id: &str, children: &[Value]) -> Value {
    json!({ "t": "Div", "c": [[id, [], []], children] })
}

pub(super) fn raw_html(markup: &str) -> Value {
    json!({ "t": "RawBlock", "c": ["html", markup] })
}

/// Makes a paragraph with one image. pandoc itself escapes the alternative text for its format.
pub(super) fn image(alt: &str, address: &str) -> Value {
    let attributes = json!(["", [], []]);
    let words = json!([{ "t": "Str", "c": alt }]);
    let title = "";
    let image = json!({ "t": "Image", "c": [attributes, words, [address, title]] });
    json!({ "t": "Para", "c": [image] })
}

/// Reads a place such as `notes.md@7:1-12:1`. The standard input has no name there.
fn source_position(text: &str) -> Option<SourcePosition> {
    let (file, span) = text.rsplit_once('@').unwrap_or(("-", text));
    let (line, _) = span.split_once(':')?;
    Some(SourcePosition {
        file: file.into(),
        line: line.parse().ok()?,
    })
}
