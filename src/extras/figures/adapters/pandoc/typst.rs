//! Writes a picture into the source of a Typst document, which then compiles in any folder.
//!
//! pandoc can embed an image too, but it calls `image.decode`, which Typst 0.15 no longer has. So we write the call
//! ourselves. It is roughly `#box(image(bytes("<svg …>"), alt: "A wins.", width: 100%))`.

use serde_json::{Value, json};

use super::nodes::Attributes;
use crate::blocks::Image;

/// Chooses the function that draws an image from its bytes.
const FROM_BYTES: &str = "(if sys.version < version(0, 13) { image.decode } else { image })";

/// Returns the node for a picture within a paragraph. The attributes may have a width, such as `100%` or `400px`.
pub(super) fn image(picture: &Image, mut attributes: Attributes) -> Value {
    let width = attributes.take("width").unwrap_or_else(|| "auto".into());
    // Typst has no pixels.
    let width = width.replace("px", " * 0.75pt");
    let svg = quoted(&picture.svg);
    let alt = quoted(&picture.alt);
    let markup =
        format!(r#"#box({FROM_BYTES}(bytes({svg}), format: "svg", alt: {alt}, width: {width}))"#);
    json!({ "t": "RawInline", "c": ["typst", markup] })
}

/// Returns a string in Typst's syntax. It has one line, because pandoc would indent further ones.
fn quoted(text: &str) -> String {
    let escaped = text
        .replace('\\', r"\\")
        .replace('"', "\\\"")
        .replace('\n', r"\n");
    format!("\"{escaped}\"")
}
