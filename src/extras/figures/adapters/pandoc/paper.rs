//! Puts a story or a table into a document without scripts, such as a PDF, a `.docx` file or an EPUB.
//!
//! A block with a caption becomes one of pandoc's figures, just as `![An election](a.svg){#fig:vote}` does. LaTeX numbers
//! it, and `\ref{fig:vote}` gives that number. A block without a caption stays where it is written.
//!
//! A picture cannot be divided between pages. So a tall story is drawn in *parts*, each with some of its steps. The last
//! part has the legend and the caption.
//!
//! For example, a story with three parts and a caption becomes a group of three images, of which only the third is
//! numbered. Each `Value` here is a node of pandoc's JSON.

use serde_json::Value;

use super::code::MarkedCode;
use super::drawer::Drawer;
use super::nodes::{self, Attributes, ImageNode, raw_latex};
use super::target::{Medium, Target};
use super::{paper_width, typst};
use crate::blocks::{PrintedFigure, Severity};

/// LaTeX queues figures until a page has room, and fails if that queue grows too long. So `\clearpage` empties the
/// queue after this many parts.
const WAITING_PARTS_MAX: usize = 12;
const SHRUNK: &str = "A picture is shrunk to fit the page, so its text is small. \
    In a story, divide a long step with another caption, or write `print=logs`.";

/// Returns the node of a block's figure, unless the block has an error.
pub(super) fn figure(code: &MarkedCode, drawer: &mut Drawer) -> Option<Value> {
    let target = drawer.target;
    let attributes = code.attributes_with_id();
    let caption = caption_of(code);
    // First, draw the parts. The sheet is the room for one of them, which an author's `width=50%` narrows.
    let mut sheet = target.sheet();
    sheet.width = code.share_of(sheet.width);
    if caption.is_none() {
        // Without a caption, a part that does not fit leaves the rest of its page empty. Short parts waste less.
        sheet.height /= 2;
    }
    let printed = drawer.draw(code, |block, locale| {
        if target.medium == Medium::Paper {
            // The author may have chosen another view for paper, as with `print=logs`.
            block.use_print_view();
        }
        let printed = block.printed(sheet, locale)?;
        let is_illegible = |part| paper_width::shrinks_by_a_fifth(part, target);
        if printed.own_width.is_none() && printed.parts.iter().any(is_illegible) {
            block.note(None, Severity::Warning, SHRUNK);
        }
        Some(printed)
    })?;

    if target.embeds_in_typst() {
        return typst_figure(code, &printed, target);
    }

    // Then make an image of each part, and arrange the images.
    let mut images = Vec::new();
    for part in &printed.parts {
        images.push(ImageNode {
            description: part.alt.clone(),
            address: drawer.pictures.address_of(part),
            attributes: paper_width::attributes(part, &printed, code, target),
            ..ImageNode::default()
        });
    }
    let mut blocks = Vec::new();
    // LaTeX may need invisible commands first, such as a test for missing pictures. Other formats get none.
    let latex_commands = drawer.pictures.latex_before(images.first()?);
    if !latex_commands.is_empty() {
        blocks.push(nodes::plain(&latex_commands));
    }
    let Some(caption) = caption else {
        blocks.extend(images.iter().map(|image| in_place(image, target)));
        return Some(nodes::div(&attributes, &blocks));
    };
    let last = images.pop()?;
    blocks.extend(earlier_parts(&images, target));
    blocks.push(captioned(last, attributes, caption, target));
    Some(nodes::div(&Attributes::default(), &blocks))
}

/// Arranges the parts in the same way for Typst, where they are code instead of image nodes.
fn typst_figure(code: &MarkedCode, printed: &PrintedFigure, target: Target) -> Option<Value> {
    let mut blocks = Vec::new();
    for part in &printed.parts {
        let width = paper_width::attributes(part, printed, code, target);
        blocks.push(nodes::paragraph(&[typst::image(part, width)]));
    }
    let attributes = code.attributes_with_id();
    let Some(caption) = caption_of(code) else {
        return Some(nodes::div(&attributes, &blocks));
    };
    let last = blocks.pop()?;
    blocks.push(nodes::figure(&attributes, caption, &last));
    Some(nodes::div(&Attributes::default(), &blocks))
}

/// Returns the author's caption. An id such as `fig:vote` also asks for a numbered figure, and so gives a blank
/// caption.
fn caption_of(code: &MarkedCode) -> Option<&str> {
    let id = &code.attributes.id;
    match &code.caption {
        Some(caption) => Some(caption),
        None if id.starts_with("fig:") || id.starts_with("fig-") => Some(" "),
        None => None,
    }
}

/// Returns a paragraph with only an image, which is no figure.
fn in_place(image: &ImageNode, target: Target) -> Value {
    if target.is_latex() {
        return nodes::paragraph(&[raw_latex(r"\noindent{}"), image.to_json()]);
    }
    nodes::paragraph(&[image.to_json()])
}

/// Returns the parts before the one with the caption.
///
/// LaTeX moves a figure to where it fits, but keeps the order of figures. So there, these parts are figures too. Without a
/// caption they take no number.
fn earlier_parts(images: &[ImageNode], target: Target) -> Vec<Value> {
    let mut blocks = Vec::new();
    for (number, image) in (1..).zip(images) {
        if !target.is_latex() {
            blocks.push(in_place(image, target));
            continue;
        }
        blocks.push(nodes::plain(&[
            raw_latex(r"\begin{figure}\centering{}"),
            image.to_json(),
            raw_latex(r"\end{figure}"),
        ]));
        if number % WAITING_PARTS_MAX == 0 {
            blocks.push(nodes::raw_block("latex", r"\clearpage"));
        }
    }
    blocks
}

/// Returns the numbered figure, with its caption and the id to which the text can refer.
fn captioned(mut image: ImageNode, attributes: Attributes, caption: &str, target: Target) -> Value {
    if target.has_figure_node {
        return nodes::figure(&attributes, caption, &nodes::plain(&[image.to_json()]));
    }
    // In pandoc 2, a figure is an image whose title begins with `fig:`. Its description is the caption.
    image.title = format!("fig:{}", image.description);
    image.description = caption.into();
    image.attributes.id = attributes.id;
    image.attributes.classes = attributes.classes;
    nodes::paragraph(&[image.to_json()])
}
