//! Puts stories and tables into a `.pptx` file, with one slide for each step.
//!
//! pandoc gives a picture the room below the heading only if the picture is alone there, or last in one of two columns.
//! It drops a picture inside a list or a `Div` without a warning. So:
//!
//! | a story with three steps is | result |
//! |---|---|
//! | between two paragraphs | a slide for each paragraph, and three slides between them |
//! | in one of two columns | three slides, each with both columns |
//! | in a list or a quotation | a slide with that list, and three slides after it |
//!
//! A table needs only half of the width, and so stays beside the text of its slide.
//!
//! A *figure* is a story or a table, which arrives as a code block. A *block* is a node of pandoc's JSON, such as a
//! paragraph, with its type in `"t"`. A `Div` is a group of blocks. The author's one slide becomes several *pages*:
//! each is the list of blocks for one finished slide, without the heading.

use serde_json::Value;

use super::code::{self, MarkedCode};
use super::deck::{self, Page, WrittenSlide};
use super::drawer::Drawer;
use super::nodes::{self, Attributes, ImageNode};
use crate::blocks::BlockKind;
use crate::story::SlideArea;

// These are the measures of pandoc's template, in pixels of a slide of 1280 by 720.
const COLUMN_WIDTH: i32 = 565;
/// The room for the text above a column's picture.
const COLUMN_TEXT_HEIGHT: i32 = 60;
const CAPTION_HEIGHT: i32 = 72;

/// Returns the blocks of the slides that replace one with a story or a table.
pub(super) fn draw(mut slide: WrittenSlide, drawer: &mut Drawer) -> Vec<Value> {
    slide.body = with_figures_at_top_level(&slide.body);
    if let Some(body) = text_beside_table(&slide.body) {
        slide.body = body;
    }
    let mut pages = Vec::new();
    // `slide.pages()` separates the text from the figures. Each page with a figure then becomes a page for each step.
    for page in slide.pages() {
        // A page has either text, which stays as it is, or one block with figures and nothing else that is visible.
        let Some(block) = page.iter().find(|block| code::is_in(block)) else {
            pages.push(page);
            continue;
        };
        // That block is either the figure itself or a pair of columns.
        let steps = match MarkedCode::read(block) {
            Some(code) => pictures(&code, SlideArea::POWERPOINT, drawer),
            None => columns_for_each_step(block, drawer),
        };
        pages.extend(steps.into_iter().map(|step| vec![step]));
    }
    // Each page gets the slide's heading and the speaker's notes.
    slide.repeated_for(pages)
}

/// Moves our code blocks out of the places in which pandoc would drop a picture.
fn with_figures_at_top_level(blocks: &[Value]) -> Page {
    let mut page = Page::new();
    for block in blocks {
        if !code::is_in(block) || is_pair_of_columns(block) {
            page.push(block.clone());
        } else if block["t"] == "Div" {
            page.extend(with_figures_at_top_level(nodes::blocks_of(block)));
        } else {
            // This is the figure itself, or a list or the like. What remains without the figures comes first.
            let mut text = vec![block.clone()];
            let figures = code::remove_from(&mut text);
            page.extend(text);
            page.extend(figures);
        }
    }
    page
}

/// Arranges a slide in two columns, if it has one table and otherwise only text. That text often asks about the table.
fn text_beside_table(body: &[Value]) -> Option<Page> {
    // The invisible blocks, such as the speaker's notes, stay outside the columns.
    let (mut text, invisible): (Page, Page) = body.iter().cloned().partition(deck::is_visible);
    let figures = code::remove_from(&mut text);
    let [figure] = &figures[..] else {
        return None;
    };
    let is_table = MarkedCode::read(figure)?.kind == BlockKind::Table;
    if !is_table || text.is_empty() || !text.iter().all(is_only_text) {
        return None;
    }
    let column = Attributes::class("column");
    let columns = [nodes::div(&column, &text), nodes::div(&column, &figures)];
    let mut page = vec![nodes::div(&Attributes::class("columns"), &columns)];
    page.extend(invisible);
    Some(page)
}

/// False if a node holds anything for which pandoc would begin another slide.
fn is_only_text(node: &Value) -> bool {
    let needs_room = matches!(node["t"].as_str(), Some("Image" | "Table"));
    !needs_room
        && !nodes::has_class(node, "columns")
        && nodes::children(node).iter().all(is_only_text)
}

/// True for columns that pandoc can show: there are two, each with at most one figure.
fn is_pair_of_columns(block: &Value) -> bool {
    let columns = nodes::blocks_of(block);
    let fits = |column| nodes::has_class(column, "column") && code::all_in(column).len() <= 1;
    nodes::has_class(block, "columns") && columns.len() == 2 && columns.iter().all(fits)
}

/// Returns a copy of the columns for each step. Two stories advance together, and the shorter one waits at its end.
fn columns_for_each_step(block: &Value, drawer: &mut Drawer) -> Vec<Value> {
    // `versions_by_column[1][2]` is the right column at the third step. A column of text has only one version.
    let mut versions_by_column = Vec::new();
    for column in nodes::blocks_of(block) {
        versions_by_column.push(column_for_each_step(column, drawer));
    }
    let step_count = versions_by_column.iter().map(Vec::len).max().unwrap_or(0);
    let mut copies = Vec::new();
    for step in 0..step_count {
        let mut shown = Vec::new();
        for versions in &versions_by_column {
            shown.extend(versions.get(step).or(versions.last()).cloned());
        }
        copies.push(nodes::div(&Attributes::of(block), &shown));
    }
    copies
}

/// Returns a copy of one column for each step. All text goes above the picture, because pandoc drops any text below it.
fn column_for_each_step(column: &Value, drawer: &mut Drawer) -> Vec<Value> {
    let mut text = nodes::blocks_of(column).to_vec();
    let figures = code::remove_from(&mut text);
    let Some(code) = figures.first().and_then(MarkedCode::read) else {
        return vec![column.clone()];
    };
    let mut area = SlideArea::POWERPOINT;
    area.width = COLUMN_WIDTH;
    if text.iter().any(deck::is_visible) {
        area.height -= COLUMN_TEXT_HEIGHT;
    }
    let mut copies = Vec::new();
    for picture in pictures(&code, area, drawer) {
        let mut blocks = text.clone();
        blocks.push(picture);
        copies.push(nodes::div(&Attributes::of(column), &blocks));
    }
    copies
}

/// Returns a paragraph with an image for each slide of a figure.
fn pictures(code: &MarkedCode, mut area: SlideArea, drawer: &mut Drawer) -> Vec<Value> {
    if code.caption.is_some() {
        area.height -= CAPTION_HEIGHT;
    }
    let mut paragraphs = Vec::new();
    for image in drawer.slides(code, area).unwrap_or_default() {
        // In this format, pandoc prints the description below the picture, and gives the title to screen readers.
        let node = ImageNode {
            description: code.caption.clone().unwrap_or_default(),
            address: drawer.pictures.address_of(&image),
            title: image.alt,
            ..ImageNode::default()
        };
        paragraphs.push(nodes::paragraph(&[node.to_json()]));
    }
    paragraphs
}
