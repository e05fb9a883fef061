//! Puts stories and tables into the slides of Beamer, which is LaTeX's class for talks.
//!
//! Each step becomes an *overlay*: a page of the PDF that repeats the slide with another picture. So the slide keeps its
//! number, its columns and its text. A story with two steps becomes roughly:
//!
//! ```text
//! \only<1>{\includegraphics{first}}\only<2->{\includegraphics{second}}
//! ```
//!
//! A figure gets the room that the slide's text leaves. If that is too little, it gets a slide of its own.
//!
//! A *figure* is a story or a table, which arrives as a code block. A *block* is a node of pandoc's JSON, such as a
//! paragraph, with its type in `"t"`.

use serde_json::Value;

use super::code::{self, MarkedCode};
use super::deck::WrittenSlide;
use super::drawer::Drawer;
use super::nodes::{self, Attributes, ImageNode, raw_latex};
use super::slide_room::{self as room, TextSize};
use crate::blocks::{BlockKind, Image};
use crate::story::SlideArea;

/// LaTeX's `\textheight` in the default theme, in pixels of a slide that is 720 high. It is rounded down, so that
/// a picture does not shrink when its height is rounded to whole percent.
const TEXT_HEIGHT: i32 = 700;
/// A table is drawn at the size for paper. This factor gives its numbers about the size of a slide's text.
const TABLE_ENLARGEMENT: i32 = 2;

/// Returns the blocks that replace a slide with a story or a table. `area` is the room below the heading.
pub(super) fn draw(mut slide: WrittenSlide, area: SlideArea, drawer: &mut Drawer) -> Vec<Value> {
    let mut frame = Frame {
        has_overlays: !slide.opening.as_ref().is_some_and(allows_breaks),
        drawer,
    };
    if room::fits(&slide.body, area, TextSize::BEAMER) {
        frame.draw_blocks(&mut slide.body, area);
        return slide.into_blocks();
    }
    // The text and the figures go onto separate slides, each of which repeats the heading.
    let mut pages = slide.pages();
    for page in &mut pages {
        frame.draw_blocks(page, area);
    }
    slide.repeated_for(pages)
}

/// True if a heading lets Beamer break its slide. Such a slide can have no overlays.
fn allows_breaks(heading: &Value) -> bool {
    const OPTION: &str = "allowframebreaks";
    // The option may be a class, a pair's name, or a part of a value, as in `frameoptions="allowframebreaks"`.
    let pairs = Attributes::of(heading).pairs;
    let names_it = |(name, value): &(String, String)| name == OPTION || value.contains(OPTION);
    nodes::has_class(heading, OPTION) || pairs.iter().any(names_it)
}

/// Draws the figures of one slide, which Beamer calls a frame.
struct Frame<'a, 'host> {
    has_overlays: bool,
    drawer: &'a mut Drawer<'host>,
}

impl Frame<'_, '_> {
    /// Replaces our code blocks among blocks that lie below one another in an area.
    fn draw_blocks(&mut self, blocks: &mut [Value], area: SlideArea) {
        let share = room::for_each_figure(blocks, area, TextSize::BEAMER);
        for block in blocks {
            if nodes::has_class(block, "columns") {
                self.draw_columns(block, share);
            } else {
                code::replace_in(block, &mut |code| self.figure(code, share));
            }
        }
    }

    fn draw_columns(&mut self, columns: &mut Value, area: SlideArea) {
        for column in nodes::blocks_of_mut(columns) {
            let area = room::of_column(column, area);
            // A column is a `Div`, which is a group of blocks. A stray block between the columns may hold a figure too.
            if column["t"] == "Div" {
                self.draw_blocks(nodes::blocks_of_mut(column), area);
            } else {
                self.draw_blocks(std::slice::from_mut(column), area);
            }
        }
    }

    /// Returns the node that replaces a code block: its centred pictures, and any caption. Returns nothing after an
    /// error.
    fn figure(&mut self, code: &MarkedCode, mut area: SlideArea) -> Option<Value> {
        if code.caption.is_some() {
            area.height -= room::CAPTION_HEIGHT;
        }
        let mut pictures = Vec::new();
        for image in self.drawer.slides(code, area)? {
            pictures.push(self.picture(&image, code.kind, area));
        }
        let mut latex = vec![raw_latex("{\\centering ")];
        if self.has_overlays && pictures.len() > 1 {
            latex.extend(overlays(pictures));
        } else {
            // Without overlays, `\framebreak` begins a new slide between two pictures.
            latex.extend(pictures.join(&raw_latex("\\par\\framebreak ")));
        }
        latex.push(raw_latex("\\par}"));

        let attributes = code.attributes_with_id();
        let Some(caption) = &code.caption else {
            return Some(nodes::div(&attributes, &[nodes::plain(&latex)]));
        };
        // This `figure` holds only the caption, and each `\vspace` reduces a margin. The id lies within the caption, so
        // that `\ref` gives the figure's number.
        latex.push(raw_latex("\\vspace{-1em}\\begin{figure}\\caption{"));
        latex.push(nodes::span(&attributes, &nodes::words(caption)));
        latex.push(raw_latex("}\\end{figure}\\vspace{-1em}"));
        Some(nodes::plain(&latex))
    }

    /// Returns the nodes that show one picture.
    /// Gives only the height, as a share of the slide. pandoc then also keeps the picture within the line, so it fits
    /// any theme and any aspect ratio.
    fn picture(&mut self, image: &Image, kind: BlockKind, area: SlideArea) -> Vec<Value> {
        let height = match kind {
            BlockKind::Story => area.height,
            BlockKind::Table => area.height.min(image.height * TABLE_ENLARGEMENT),
        };
        let node = ImageNode {
            description: image.alt.clone(),
            address: self.drawer.pictures.address_of(image),
            attributes: Attributes::pair("height", format!("{}%", 100 * height / TEXT_HEIGHT)),
            ..ImageNode::default()
        };
        let mut latex = self.drawer.pictures.latex_before(&node);
        latex.push(node.to_json());
        latex
    }
}

/// Shows one picture at a time, also in a handout.
///
/// Beamer replaces each `+` by the number of the next overlay, so the steps follow any pause before them.
/// Three pictures get `<-+|handout:1>`, `<+|handout:2>` and `<+-|handout:3->`. Without a pause, these mean "until
/// overlay 1", "on overlay 2" and "from overlay 3 on". The part after `|` gives the page of a handout.
fn overlays(pictures: Vec<Vec<Value>>) -> Vec<Value> {
    let count = pictures.len();
    let mut latex = Vec::new();
    for (number, picture) in (1..).zip(pictures) {
        // The first picture is there before the story begins, and the last one stays.
        let until = if number == 1 { "-" } else { "" };
        let onwards = if number == count { "-" } else { "" };
        let overlay = format!("{until}+{onwards}|handout:{number}{onwards}");
        latex.push(raw_latex(&format!("\\only<{overlay}>{{")));
        latex.extend(picture);
        latex.push(raw_latex("}"));
    }
    // Each `+` has advanced Beamer's counter. Undo the last, or a later pause would show the last step twice.
    latex.push(raw_latex("\\addtocounter{beamerpauses}{-1}"));
    latex
}
