//! Divides a document into slides as pandoc will, and makes several slides of one.
//!
//! pandoc begins a slide at each rule, and at each heading of the *slide level* or above. A figure that needs a whole
//! slide divides its slide into *pages*, each of which repeats the heading and the speaker's notes:
//!
//! ```text
//! ## Votes                ## Votes       ## Votes       ## Votes
//! Before       becomes    Before         (the story)    After
//! (a story)
//! After
//! ```

use serde_json::{Value, json};

use super::code::{self, MarkedCode};
use super::nodes;

/// The deepest level of a heading.
const LEVEL_MAX: u64 = 6;

/// The blocks that one slide shows below its heading.
pub(super) type Page = Vec<Value>;

/// One slide as the author has written it.
#[derive(Default)]
pub(super) struct WrittenSlide {
    /// The heading or the rule. Only the document's first slide may have neither.
    pub(super) opening: Option<Value>,
    pub(super) body: Page,
}

/// Divides the document's blocks. With a slide level of 2, each heading of level 1 or 2 begins a slide.
pub(super) fn slides_of(blocks: &[Value], metadata: &Value) -> Vec<WrittenSlide> {
    let level = nodes::text_of(&metadata["slide-level"]).parse().ok();
    let slide_level = level.unwrap_or_else(|| likely_slide_level(blocks));
    let mut slides = Vec::new();
    let mut slide = WrittenSlide::default();
    for block in blocks {
        if is_rule(block) || level_of(block).is_some_and(|level| level <= slide_level) {
            slides.push(std::mem::take(&mut slide));
            slide.opening = Some(block.clone());
        } else {
            slide.body.push(block.clone());
        }
    }
    slides.push(slide);
    slides
}

impl WrittenSlide {
    pub(super) fn into_blocks(self) -> Vec<Value> {
        self.opening.into_iter().chain(self.body).collect()
    }

    /// Takes the stories and tables out of the speaker's notes, and returns them.
    pub(super) fn remove_figures_from_notes(&mut self) -> Vec<MarkedCode> {
        let mut removed = Vec::new();
        for notes in self.body.iter_mut().filter(|block| is_notes(block)) {
            if let Some(contents) = nodes::children_mut(notes) {
                removed.extend(code::remove_from(contents));
            }
        }
        removed.iter().filter_map(MarkedCode::read).collect()
    }

    /// Gives a page to each block with a story or a table, and one to the text between two such blocks.
    /// The speaker's notes are left out.
    pub(super) fn pages(&self) -> Vec<Page> {
        let mut pages = Vec::new();
        let mut page = Page::new();
        for block in self.body.iter().filter(|block| !is_notes(block)) {
            let has_figure = page.iter().any(code::is_in);
            let has_contents = page.iter().any(is_visible);
            if (has_figure && is_visible(block)) || (has_contents && code::is_in(block)) {
                pages.push(std::mem::take(&mut page));
            }
            page.push(block.clone());
        }
        pages.push(page);
        // The turn to the next page takes the place of a pause.
        for page in &mut pages {
            page.pop_if(|block| is_pause(block));
        }
        pages
    }

    /// Returns the blocks of one slide for each page.
    pub(super) fn repeated_for(&self, pages: Vec<Page>) -> Vec<Value> {
        let mut blocks = Vec::new();
        blocks.extend(self.opening.clone());
        for (position, page) in pages.into_iter().enumerate() {
            if position > 0 {
                // A rule begins a slide at any slide level, and adds no empty one before a heading.
                blocks.push(json!({ "t": "HorizontalRule" }));
                blocks.extend(self.repeated_heading());
            }
            blocks.extend(page);
            blocks.extend(self.body.iter().filter(|block| is_notes(block)).cloned());
        }
        blocks
    }

    /// Returns the heading without its id, which must stay unique, and without a line in the table of contents.
    fn repeated_heading(&self) -> Option<Value> {
        let heading = self.opening.as_ref()?;
        let level = level_of(heading)?;
        let mut attributes = nodes::Attributes::of(heading);
        attributes.take("label");
        let unlisted = ["unnumbered", "unlisted"].map(String::from);
        attributes.classes.extend(unlisted);
        let attributes = json!(["", attributes.classes, attributes.pairs]);
        Some(json!({ "t": "Header", "c": [level, attributes, heading["c"][2]] }))
    }
}

/// True for the speaker's notes.
pub(super) fn is_notes(block: &Value) -> bool {
    nodes::has_class(block, "notes")
}

/// False for the speaker's notes, a pause, and raw markup such as a comment.
pub(super) fn is_visible(block: &Value) -> bool {
    if block["t"] == "RawBlock" {
        // This format describes a shape in a `.pptx` file.
        return block["c"][0] == "openxml";
    }
    !is_notes(block) && !is_pause(block)
}

fn is_pause(block: &Value) -> bool {
    nodes::text_of(block) == ". . ."
}

fn is_rule(block: &Value) -> bool {
    block["t"] == "HorizontalRule"
}

/// Returns the level of a block that is a heading.
fn level_of(block: &Value) -> Option<u64> {
    if block["t"] != "Header" {
        return None;
    }
    block["c"][0].as_u64()
}

/// pandoc hides `--slide-level` from filters. Its default is the highest level at which contents follow a heading.
fn likely_slide_level(blocks: &[Value]) -> u64 {
    let mut levels = Vec::new();
    for (block, next) in blocks.iter().zip(blocks.iter().skip(1)) {
        if level_of(next).is_none() && !is_rule(next) {
            levels.extend(level_of(block));
        }
    }
    // Authors give `--slide-level=2` if a few sections begin with some words of their own.
    let count_at = |wanted| levels.iter().filter(|&&level| level == wanted).count();
    if count_at(2) >= count_at(1).max(1) {
        return 2;
    }
    levels.into_iter().min().unwrap_or(LEVEL_MAX)
}
