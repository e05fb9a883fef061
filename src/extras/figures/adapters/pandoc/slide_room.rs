//! Estimates the room that the text of a slide leaves for its figures.
//!
//! The filter runs before LaTeX or the browser, and so can only count characters. All lengths are in pixels of a slide
//! that is 720 high. In Beamer, for example, a paragraph of two lines takes 2 × 36 + 16 = 88 of the 570 pixels
//! below the heading. That leaves 482, which is enough for a story.
//!
//! Beamer is LaTeX's class for talks. A *figure* is one of our stories or tables, which is still a code block here. A
//! *block* is a paragraph, a list or the like in pandoc's JSON, where each node is `{"t": TYPE, "c": CONTENT}`.

use serde_json::Value;

use super::code::{self, MarkedCode};
use super::deck;
use super::nodes::{self, Attributes};
use crate::blocks::BlockKind;
use crate::story::{SlideArea, length_in_pixels};

const SLIDE_HEIGHT: i32 = 720;
pub(super) const CAPTION_HEIGHT: i32 = 56;
/// A guess for an image or a drawing of the author's, whose size the filter does not know.
const IMAGE_HEIGHT: i32 = 300;
/// A story with five replicas needs about this height for legible labels.
const STORY_HEIGHT: i32 = 450;
const TABLE_ROW_HEIGHT: i32 = 50;
/// A figure gets this height even in a column that is already full.
const HEIGHT_MIN: i32 = 200;
/// The width that pandoc gives to a column that names none.
pub(super) const COLUMN_PERCENT: i32 = 48;

/// The measures of text in a deck's default theme.
#[derive(Clone, Copy)]
pub(super) struct TextSize {
    line_height: i32,
    paragraph_gap: i32,
    character_width: i32,
}

impl TextSize {
    pub(super) const BEAMER: Self = Self {
        line_height: 36,
        paragraph_gap: 16,
        character_width: 14,
    };
    pub(super) const REVEAL: Self = Self {
        line_height: 51,
        paragraph_gap: 24,
        character_width: 18,
    };
    const REVEAL_HEADING: Self = Self {
        line_height: 75,
        paragraph_gap: 0,
        character_width: 34,
    };
}

/// Returns the height that a heading in reveal.js takes beyond its first line.
pub(super) fn heading_excess(heading: &Value, width: i32) -> i32 {
    let size = TextSize::REVEAL_HEADING;
    (lines_height(heading, width, size) - size.line_height).max(0)
}

/// Returns the room below a heading in Beamer, for the aspect ratio in the document's metadata.
pub(super) fn below_heading(metadata: &Value) -> SlideArea {
    // A wide ratio, 16:9 or 16:10, is written as `aspectratio: 169` or as `classoption: aspectratio=1610`.
    let ratio = nodes::text_of(&metadata["aspectratio"]);
    let options = nodes::text_of(&metadata["classoption"]);
    if ratio.starts_with("16") || options.contains("aspectratio=16") {
        SlideArea::BEAMER_WIDE
    } else {
        SlideArea::BEAMER
    }
}

/// True if the text among these blocks leaves enough room for each figure.
pub(super) fn fits(blocks: &[Value], area: SlideArea, size: TextSize) -> bool {
    let height = height_for_each_figure(blocks, area, size);
    let mut figures = blocks.iter().flat_map(code::all_in);
    figures.all(|figure| height_needed(&figure) <= height)
}

/// Returns the area for each figure among blocks that lie below one another.
pub(super) fn for_each_figure(blocks: &[Value], area: SlideArea, size: TextSize) -> SlideArea {
    SlideArea {
        width: area.width,
        height: height_for_each_figure(blocks, area, size).max(HEIGHT_MIN),
    }
}

/// Returns one column's part of the area of all columns.
pub(super) fn of_column(column: &Value, area: SlideArea) -> SlideArea {
    let width = Attributes::of(column).take("width").unwrap_or_default();
    SlideArea {
        width: area.width * nodes::percent(&width).unwrap_or(COLUMN_PERCENT) / 100,
        height: area.height,
    }
}

/// Returns the blocks that take room in reveal.js, which has stacks and its own form of the speaker's notes.
pub(super) fn taking_room_in_reveal(blocks: &[Value], width: i32) -> Vec<Value> {
    let mut kept = Vec::new();
    let mut is_in_notes = false;
    for block in blocks {
        if block["t"] == "RawBlock" && block["c"][0] == "html" {
            // pandoc makes a raw block of each tag of `<aside class="notes">`, and ordinary blocks of its contents.
            let markup = block["c"][1].as_str().unwrap_or_default();
            let mut words = markup.split([' ', '=', '"', '\'', '>']);
            is_in_notes |= markup.starts_with("<aside") && words.any(|word| word == "notes");
            is_in_notes &= !markup.contains("</aside>");
        } else if !is_in_notes && !deck::is_notes(block) {
            kept.push(part_taking_room(block, width));
        }
    }
    kept
}

/// Reduces a `Div` to the blocks that take room. Any other block stays unchanged.
fn part_taking_room(block: &Value, width: i32) -> Value {
    if block["t"] != "Div" {
        return block.clone();
    }
    let mut contents = taking_room_in_reveal(nodes::blocks_of(block), width);
    if nodes::has_class(block, "r-stack") {
        // The blocks of a stack lie on top of one another, so only the tallest counts.
        let tallest = contents.into_iter().max_by_key(|layer| {
            let figures: i32 = code::all_in(layer).iter().map(height_needed).sum();
            figures + text_height(layer, width, TextSize::REVEAL)
        });
        contents = tallest.into_iter().collect();
    }
    nodes::div(&Attributes::of(block), &contents)
}

/// Divides the height that the text leaves equally among the figures. It is negative if the text alone is too tall.
fn height_for_each_figure(blocks: &[Value], area: SlideArea, size: TextSize) -> i32 {
    let mut free = area.height;
    let mut figure_count = 0;
    for block in blocks {
        if nodes::has_class(block, "columns") && code::is_in(block) {
            // Columns count as one figure, because their text lies beside the picture.
            figure_count += 1;
        } else {
            figure_count += code::all_in(block).len();
            free -= text_height(block, area.width, size);
        }
    }
    free / capped(figure_count).max(1)
}

fn height_needed(figure: &MarkedCode) -> i32 {
    match figure.kind {
        BlockKind::Story => STORY_HEIGHT,
        BlockKind::Table => {
            // Each line is a replica's log, and a row above them numbers the entries.
            let rows = capped(figure.text.lines().count() + 1);
            STORY_HEIGHT.min(rows * TABLE_ROW_HEIGHT)
        }
    }
}

/// Returns the height of everything in a node but our figures.
fn text_height(node: &Value, width: i32, size: TextSize) -> i32 {
    if is_latex_environment(node) {
        return IMAGE_HEIGHT;
    }
    if node["t"] == "Image" {
        // An icon lies within its line of text.
        let height = image_height(node, width, size);
        return if height > size.line_height { height } else { 0 };
    }
    if !deck::is_visible(node) || MarkedCode::read(node).is_some() {
        return 0;
    }
    // This is the node's own height. The loop below adds what it contains, such as a list's items.
    let mut height = match node["t"].as_str() {
        Some("Para" | "Header" | "CodeBlock") => {
            lines_height(node, width, size) + size.paragraph_gap
        }
        // This is text without a gap, as in a list's item.
        Some("Plain") => lines_height(node, width, size),
        Some("BulletList" | "OrderedList") => size.paragraph_gap,
        Some("DisplayMath" | "LineBlock") => 2 * size.line_height,
        _ => 0,
    };
    for child in nodes::children(node) {
        height += text_height(child, width, size);
    }
    if node["t"] == "Table" {
        // A row's cells lie side by side, and their padding adds about half. Item 2 of a table lists its columns.
        let column_count = capped(nodes::children(&node["c"][2]).len());
        return height * 3 / 2 / column_count.max(1);
    }
    height
}

/// Returns the height that the author has given to an image, or else a guess.
fn image_height(image: &Value, width: i32, size: TextSize) -> i32 {
    let length = |name, whole: i32| {
        let text = Attributes::of(image).take(name)?;
        if let Some(ems) = text.strip_suffix("em") {
            // An em is roughly a line.
            return Some(length_in_pixels(ems)?.saturating_mul(size.line_height));
        }
        length_in_pixels(&text).or_else(|| Some(whole * nodes::percent(&text)? / 100))
    };
    // A narrow image, such as an icon, is taken to be square.
    let guess = length("width", width)
        .unwrap_or(IMAGE_HEIGHT)
        .min(IMAGE_HEIGHT);
    length("height", SLIDE_HEIGHT)
        .unwrap_or(guess)
        .clamp(0, SLIDE_HEIGHT)
}

/// True for raw LaTeX such as a drawing or a table.
fn is_latex_environment(node: &Value) -> bool {
    // The content of a raw block is `[format, markup]`.
    let markup = node["c"][1].as_str().unwrap_or_default();
    node["t"] == "RawBlock" && markup.contains("\\begin")
}

/// Returns the height of a node's words, once they are wrapped to this width.
fn lines_height(node: &Value, width: i32, size: TextSize) -> i32 {
    let mut line_count = 0;
    for line in nodes::text_of(node).lines() {
        // Counting bytes allows for wide characters, such as Chinese ones.
        line_count +=
            1 + capped(line.len()) * size.character_width / width.max(size.character_width);
    }
    line_count * size.line_height
}

/// Converts a count to `i32`, with a limit against overflow. Anything beyond a thousand fills a slide anyway.
pub(super) fn capped(count: usize) -> i32 {
    i32::try_from(count.min(1_000)).expect("it is small")
}
