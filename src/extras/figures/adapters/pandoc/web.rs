//! Puts a story or a table into a web page or an HTML deck, as markup that the reader can step through.
//!
//! A block with `{#vote caption="An election"}` becomes `<figure id="vote">…<figcaption>An election</figcaption></figure>`.
//! One without a caption becomes a `<div>`.

use std::slice;

use serde_json::Value;

use super::code::{self, MarkedCode};
use super::drawer::Drawer;
use super::nodes::Attributes;
use super::slide_room::{self, TextSize};
use super::{deck, nodes};
use crate::adapters::assets::PageAssets;
use crate::story::SlideArea;

/// The room that the text and the columns of a slide share. Only a figure that spans its slide also gets the screen's margins.
const WITHIN_MARGINS: SlideArea = SlideArea {
    width: 888,
    ..SlideArea::REVEAL
};

/// The room that pandoc's style sheet leaves between two columns.
const COLUMN_GAP: i32 = 48;
/// The least width of a column that names none, if the others claim everything.
const COLUMN_PERCENT_MIN: i32 = 10;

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

    /// Replaces our code blocks in the document's list of blocks.
    pub(super) fn draw_figures(
        &mut self,
        blocks: &mut Value,
        metadata: &Value,
        drawer: &mut Drawer,
    ) {
        let mut drawn = Vec::new();
        // A page is divided like a deck, because its stories may have `layout=slide` too.
        for mut slide in deck::slides_of(nodes::children(blocks), metadata) {
            let mut area = WITHIN_MARGINS;
            if let Some(heading) = &mut slide.opening {
                // A heading's footnote may hold a figure.
                self.draw_blocks(slice::from_mut(heading), area, drawer);
                if drawer.target.has_wide_headings() {
                    area.height -= slide_room::heading_excess(heading, area.width);
                }
            }
            self.draw_blocks(&mut slide.body, area, drawer);
            drawn.extend(slide.into_blocks());
        }
        *blocks = drawn.into();
    }

    /// Replaces our code blocks among blocks that lie below one another in an area.
    fn draw_blocks(&mut self, blocks: &mut [Value], mut area: SlideArea, drawer: &mut Drawer) {
        if drawer.target.has_fixed_web_slides() {
            let shown = slide_room::taking_room_in_reveal(blocks, area.width);
            area = slide_room::for_each_figure(&shown, area, TextSize::REVEAL);
        }
        for block in blocks {
            if block["t"] == "Div" && nodes::has_class(block, "columns") {
                if code::is_in(block) {
                    give_widths(nodes::blocks_of_mut(block));
                }
                let mut shared = area;
                shared.width -= COLUMN_GAP
                    * slide_room::capped(nodes::blocks_of(block).len().saturating_sub(1));
                for column in nodes::blocks_of_mut(block) {
                    let area = slide_room::of_column(column, shared);
                    self.draw_blocks(slice::from_mut(column), area, drawer);
                }
            } else {
                code::replace_in(block, &mut |code| self.figure(code, area, drawer));
            }
        }
    }

    /// Returns the node of a block's figure, unless the block has an error. `area` is its room if it is on a slide.
    fn figure(
        &mut self,
        code: &MarkedCode,
        mut area: SlideArea,
        drawer: &mut Drawer,
    ) -> Option<Value> {
        area.width = code.share_of(area.width);
        if area.width == WITHIN_MARGINS.width {
            area.width = SlideArea::REVEAL.width;
        }
        if code.caption.is_some() {
            area.height -= slide_room::CAPTION_HEIGHT;
        }
        let script = self.script.as_deref();
        let html = drawer.draw(code, |block, locale| {
            block.set_slide_area(area);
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

/// Divides the remaining width among the columns that name none. A browser would size them by their contents, and so
/// leave almost nothing for a figure, which takes its width from its column.
fn give_widths(columns: &mut [Value]) {
    let mut free_percent = 100;
    let mut without_width = Vec::new();
    for column in columns {
        let mut attributes = Attributes::of(column);
        if let Some(width) = attributes.take("width") {
            // The share of a width such as `300px` is unknown, and so is guessed.
            free_percent -= nodes::percent(&width).unwrap_or(slide_room::COLUMN_PERCENT);
        } else if column["t"] == "Div" && nodes::has_class(column, "column") {
            without_width.push((column, attributes));
        }
    }
    let count = slide_room::capped(without_width.len());
    for (column, mut attributes) in without_width {
        let percent = (free_percent / count).max(COLUMN_PERCENT_MIN);
        attributes
            .pairs
            .push(("width".into(), format!("{percent}%")));
        *column = nodes::div(&attributes, nodes::blocks_of(column));
    }
}
