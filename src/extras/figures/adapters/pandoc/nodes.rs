//! Reads and makes the nodes of pandoc's JSON.
//!
//! A node is `{"t": TYPE, "c": CONTENT}`, and its content is usually a list without names. Attributes are the list
//! `[id, classes, pairs]`. For example, `::: {#a .notes}` around a word is:
//!
//! ```text
//! {"t": "Div", "c": [["a", ["notes"], []], [{"t": "Para", "c": [{"t": "Str", "c": "word"}]}]]}
//! ```
//!
//! The document stays untyped JSON, so that the nodes of any version of pandoc pass through.
//!
//! pandoc has two kinds of nodes. *Blocks*, such as paragraphs, lie below one another. *Inlines*, such as words and
//! images, are the parts of a paragraph. A `Div` groups blocks, and a `Span` groups inlines.

use serde::Deserialize;
use serde_json::{Value, json};

/// The attributes of a node, which Markdown writes as `{#id .class name=value}`.
#[derive(Clone, Default, Deserialize)]
pub(super) struct Attributes {
    pub(super) id: String,
    pub(super) classes: Vec<String>,
    pub(super) pairs: Vec<(String, String)>,
}

impl Attributes {
    /// Reads those of a heading, a `Div` or a code block. A node without attributes gets empty ones.
    pub(super) fn of(node: &Value) -> Self {
        // The attributes are item 0 of the content. In a heading they are item 1, after its level.
        let position = usize::from(node["t"] == "Header");
        Self::deserialize(&node["c"][position]).unwrap_or_default()
    }

    /// Returns attributes with only one class.
    pub(super) fn class(name: &str) -> Self {
        Self {
            classes: vec![name.into()],
            ..Self::default()
        }
    }

    /// Returns attributes with only one pair.
    pub(super) fn pair(name: &str, value: String) -> Self {
        Self {
            pairs: vec![(name.into(), value)],
            ..Self::default()
        }
    }

    /// Removes a pair, and returns its value.
    pub(super) fn take(&mut self, name: &str) -> Option<String> {
        let position = self.pairs.iter().position(|(key, _)| key == name)?;
        let (_, value) = self.pairs.remove(position);
        Some(value)
    }

    fn to_json(&self) -> Value {
        json!([self.id, self.classes, self.pairs])
    }
}

// --- reading ---

pub(super) fn has_class(node: &Value, class: &str) -> bool {
    Attributes::of(node).classes.iter().any(|it| it == class)
}

/// Returns the items of a list, or of a node's content. So a walk needs no knowledge of the nodes' types.
pub(super) fn children(node: &Value) -> &[Value] {
    let list = node.get("c").unwrap_or(node);
    list.as_array().map_or(&[], Vec::as_slice)
}

/// Returns the same items as [`children`], if there is a list.
pub(super) fn children_mut(node: &mut Value) -> Option<&mut Vec<Value>> {
    match node {
        Value::Array(items) => Some(items),
        _ => node.get_mut("c")?.as_array_mut(),
    }
}

/// Returns the blocks inside a `Div`.
pub(super) fn blocks_of(div: &Value) -> &[Value] {
    children(&div["c"][1])
}

pub(super) fn blocks_of_mut(div: &mut Value) -> &mut [Value] {
    match div.pointer_mut("/c/1") {
        Some(Value::Array(blocks)) => blocks,
        _ => &mut [],
    }
}

/// Returns the words in a node, without their formatting. It also reads metadata, in both of its forms:
///
/// ```text
/// -M lang=de   {"t": "MetaString", "c": "de"}
/// lang: de     {"t": "MetaInlines", "c": [{"t": "Str", "c": "de"}]}
/// ```
pub(super) fn text_of(node: &Value) -> String {
    let text = match node["t"].as_str() {
        Some("Str" | "MetaString") => &node["c"],
        // The text follows the code's attributes, or the formula's kind.
        Some("Code" | "CodeBlock" | "Math") => &node["c"][1],
        Some("Space" | "SoftBreak") => return " ".into(),
        Some("LineBreak") => return "\n".into(),
        _ => return children(node).iter().map(text_of).collect(),
    };
    text.as_str().unwrap_or_default().into()
}

/// Reads a width such as `50%`. It is rounded down, and kept between 1 and 100.
pub(super) fn percent(width: &str) -> Option<i32> {
    let whole = width.strip_suffix('%')?.split('.').next()?;
    Some(whole.parse::<i32>().ok()?.clamp(1, 100))
}

// --- making blocks ---

pub(super) fn div(attributes: &Attributes, blocks: &[Value]) -> Value {
    json!({ "t": "Div", "c": [attributes.to_json(), blocks] })
}

pub(super) fn paragraph(inlines: &[Value]) -> Value {
    json!({ "t": "Para", "c": inlines })
}

/// Makes a line of text that is no paragraph of its own.
pub(super) fn plain(inlines: &[Value]) -> Value {
    json!({ "t": "Plain", "c": inlines })
}

/// Makes a figure that the format may number. Only pandoc 3 has this node.
pub(super) fn figure(attributes: &Attributes, caption: &str, body: &Value) -> Value {
    // A caption is `[short version, blocks]`, and ours has no short version.
    let caption = json!([null, [plain(&words(caption))]]);
    json!({ "t": "Figure", "c": [attributes.to_json(), caption, [body]] })
}

/// Makes markup that pandoc copies unchanged. It must hold none of the author's text, unless that is escaped.
pub(super) fn raw_block(format: &str, markup: &str) -> Value {
    json!({ "t": "RawBlock", "c": [format, markup] })
}

// --- making the parts of a paragraph ---

pub(super) fn raw_latex(markup: &str) -> Value {
    json!({ "t": "RawInline", "c": ["latex", markup] })
}

pub(super) fn span(attributes: &Attributes, inlines: &[Value]) -> Value {
    json!({ "t": "Span", "c": [attributes.to_json(), inlines] })
}

/// Makes plain text, which pandoc itself escapes for its format.
pub(super) fn words(text: &str) -> Vec<Value> {
    if text.is_empty() {
        return Vec::new();
    }
    vec![json!({ "t": "Str", "c": text })]
}

/// An image, which Markdown writes as `![description](address "title"){attributes}`.
#[derive(Default)]
pub(super) struct ImageNode {
    pub(super) description: String,
    pub(super) address: String,
    pub(super) title: String,
    pub(super) attributes: Attributes,
}

impl ImageNode {
    pub(super) fn to_json(&self) -> Value {
        let description = words(&self.description);
        let target = [&self.address, &self.title];
        json!({ "t": "Image", "c": [self.attributes.to_json(), description, target] })
    }
}
