//! Puts a story or a table into a web page or an HTML deck, as markup that the reader can step through.
//!
//! A block with `{#vote caption="An election"}` becomes `<figure id="vote">…<figcaption>An election</figcaption></figure>`.
//! One without a caption becomes a `<div>`.

use serde_json::Value;

use super::code::MarkedCode;
use super::drawer::Drawer;
use super::nodes;
use crate::adapters::assets::PageAssets;
use crate::story::SlideArea;

/// The things that the figures of one page share.
pub(super) struct WebPage {
    /// The address of Raftarium's script for live figures, if the author serves it.
    script: Option<String>,
    /// Adds the figures' style sheet and the script for their buttons to the first figure.
    assets: PageAssets,
}

impl WebPage {
    pub(super) fn new(metadata: &Value) -> Self {
        let script = nodes::text_of(&metadata["raftarium-script"]);
        Self {
            script: (!script.is_empty()).then_some(script),
            assets: PageAssets::default(),
        }
    }

    /// Returns the node of a block's figure, unless the block has an error.
    pub(super) fn figure(&mut self, code: &MarkedCode, drawer: &mut Drawer) -> Option<Value> {
        let script = self.script.as_deref();
        let html = drawer.draw(code, |block, locale| {
            block.set_slide_area(SlideArea::REVEAL);
            block.html(locale, script)
        })?;
        let body = nodes::raw_block("html", &self.assets.attach_to(html));

        let mut attributes = code.attributes.clone();
        if let Some(percent) = code.width_percent {
            // Half of a phone's width would be illegible.
            let style = format!("width:{percent}%;min-width:min(100%,328px)");
            attributes.pairs.push(("style".into(), style));
        }
        let Some(caption) = &code.caption else {
            return Some(nodes::div(&attributes, &[body]));
        };
        if drawer.target.has_figure_node {
            return Some(nodes::figure(&attributes, caption, &body));
        }
        let figure = [
            nodes::raw_block("html", "<figure>"),
            body,
            nodes::raw_block("html", "<figcaption>"),
            nodes::plain(&nodes::words(caption)),
            nodes::raw_block("html", "</figcaption></figure>"),
        ];
        Some(nodes::div(&attributes, &figure))
    }
}
