//! A page with its blocks, which can be replaced while all other text stays.
//!
//! A *block* is a story or a table. The readers of Markdown and HTML record the bytes that each block occupies, and
//! [`NotesPage::replaced`] puts a picture's markup in their place.
//!
//! A block is written between *fences*, as in `~~~raft-logs`, or between *tags*, as in `<raft-logs>`.

use std::fmt::Write as _;
use std::ops::Range;

use crate::blocks::{BlockKind, Image};

pub(crate) const BYTE_ORDER_MARK: char = '\u{feff}';
/// The characters that have a meaning in some dialect of Markdown.
const MARKDOWN_SIGNS: &str = "\\[]<>&{}*_`$|~^@\"";

/// A file of Markdown or HTML that has been searched.
pub(crate) struct NotesPage {
    pub(crate) text: String,
    /// The blocks in the order of the text. They don't overlap.
    pub(crate) blocks: Vec<FoundBlock>,
    pub(crate) warnings: Vec<FenceWarning>,
    pub(crate) is_markdown: bool,
    /// The language in the front matter, or of the element `html`.
    pub(crate) language: Option<String>,
}

/// A warning about a code block whose fence seems to be mistyped.
pub(crate) struct FenceWarning {
    pub(crate) line: usize,
    pub(crate) message: String,
    /// True if the fence is right for pandoc's filter, as it is with a caption.
    pub(crate) suits_pandoc: bool,
}

/// A story or a table in a page.
#[derive(Clone)]
pub(crate) struct FoundBlock {
    pub(crate) kind: BlockKind,
    pub(crate) text: String,
    /// The names and values of a tag's attributes, or of the options after a fence.
    pub(crate) attributes: Vec<(String, String)>,
    /// The bytes of the page, with the fences or the tags.
    pub(crate) range: Range<usize>,
    pub(crate) lines: BlockLines,
    /// True for a code block of Markdown, and false for HTML.
    pub(crate) is_fenced: bool,
    /// True if Markdown can take its place: for a code block, and for a tag in Markdown that no other HTML surrounds.
    pub(crate) takes_markdown: bool,
    /// The reason why the block cannot be read.
    pub(crate) error: Option<&'static str>,
}

/// The lines of a page in which a block is written.
#[derive(Clone)]
pub(crate) struct BlockLines {
    /// The line of the opening fence or tag. pandoc may not supply it.
    pub(crate) opening: Option<usize>,
    /// The page's line for each line of the block's text: `[11, 12]` for two lines below a fence in line 10.
    pub(crate) of_text: Vec<usize>,
}

impl BlockLines {
    /// Converts a line of the block's text, from 1, to a line of the page. A line after the end counts as the last.
    pub(crate) fn in_page(&self, line: usize) -> Option<usize> {
        let index = line.checked_sub(1)?;
        self.of_text.get(index).or(self.of_text.last()).copied()
    }
}

impl FoundBlock {
    /// Returns a code block. If the line of its opening fence is unknown, its text keeps its own line numbers.
    pub(crate) fn fenced(
        kind: BlockKind,
        text: String,
        range: Range<usize>,
        opening: Option<usize>,
    ) -> Self {
        let first_line = opening.map_or(1, |line| line + 1);
        let of_text = (first_line..first_line + text.lines().count()).collect();
        Self {
            kind,
            text,
            attributes: Vec::new(),
            range,
            lines: BlockLines { opening, of_text },
            is_fenced: true,
            takes_markdown: true,
            error: None,
        }
    }

    /// Returns the markup of an image. Markdown is preferred, because generators may drop HTML or leave its addresses wrong.
    pub(crate) fn image_markup(&self, image: &Image, address: &str) -> String {
        self.anchor(image) + &self.bare_image(image, address)
    }

    /// Returns a `picture`, which shows the image at the second address on small screens.
    pub(crate) fn picture_markup(&self, image: &Image, address: &str, narrow: &str) -> String {
        let source = format!(r#"<source media="(max-width: 640px)" srcset="{narrow}" />"#);
        let wide = self.bare_image(image, address);
        format!("{}<picture>{source}{wide}</picture>", self.anchor(image))
    }

    /// Returns the target for links to an image in Markdown. One in HTML has its own `id`.
    fn anchor(&self, image: &Image) -> String {
        if !self.takes_markdown {
            return String::new();
        }
        image.anchor().into_markup()
    }

    /// Returns `![alt](address)`, or an `<img>` where Markdown is not read.
    fn bare_image(&self, image: &Image, address: &str) -> String {
        if !self.takes_markdown {
            return image.html(address).into_markup();
        }
        // Not every dialect allows a backslash before each of these, but all know numeric references.
        let alt = with_references(&image.alt, |sign| MARKDOWN_SIGNS.contains(sign));
        format!("![{alt}]({address})")
    }
}

impl NotesPage {
    /// Returns the page's text with its blocks replaced. `replace` returns the markup, or `None` to keep a block.
    pub(crate) fn replaced(
        &self,
        mut replace: impl FnMut(&FoundBlock) -> Option<String>,
    ) -> String {
        let mut text = String::new();
        let mut copied_until = 0;
        for block in &self.blocks {
            let Some(mut markup) = replace(block) else {
                continue;
            };
            if self.ends_paragraph(block) {
                markup = self.kept_apart(markup, &block.range);
            }
            text += &self.text[copied_until..block.range.start];
            text += &markup;
            copied_until = block.range.end;
        }
        text + &self.text[copied_until..]
    }

    /// True if the block separates the paragraphs around it, even without empty lines. In Markdown, a fence, a `pre` or
    /// a tag on its own lines does that. An image does not, and so needs `kept_apart`.
    fn ends_paragraph(&self, block: &FoundBlock) -> bool {
        let written = &self.text[block.range.clone()];
        let has_own_lines = block.takes_markdown && written.contains('\n');
        self.is_markdown && (has_own_lines || written.starts_with("<pre"))
    }

    /// Adds the empty lines that keep a replacement from joining the paragraphs around it. A code block needs none.
    /// The new lines stay within the block's list or quotation:
    ///
    /// ```text
    /// > Text                    > Text
    /// > ~~~raft-logs            >
    /// > a: 1          becomes   > ![…](…)
    /// > ~~~                     >
    /// > More                    > More
    /// ```
    fn kept_apart(&self, mut replacement: String, block: &Range<usize>) -> String {
        let has_crlf = self.text[block.clone()].contains("\r\n");
        let line_end = if has_crlf { "\r\n" } else { "\n" };

        let before = self.text[..block.start].trim_start_matches(BYTE_ORDER_MARK);
        let mut lines_upwards = before.rsplit('\n');
        // The start of the fence's own line, such as `> ` or `2. `.
        let markers = lines_upwards.next().unwrap_or_default();
        let line_above = lines_upwards.next().unwrap_or_default();
        // Piece 0 is the rest of the closing fence's line.
        let line_below = self.text[block.end..].split('\n').nth(1);

        // New lines keep the `>` of a quotation, but must not repeat the `2.` of a list.
        let indent = markers.replace(|sign| !is_indent(sign), " ");
        let begins_list_item = has_text(markers);
        if has_text(line_above) && !begins_list_item {
            // The fence's own markers stay in the page, and become the empty line above.
            replacement = format!("{line_end}{indent}{replacement}");
        }
        if line_below.is_some_and(has_text) {
            replacement += line_end;
            replacement += indent.trim_end();
        }
        replacement
    }
}

/// True for white space, and for the marker of a quotation.
fn is_indent(sign: char) -> bool {
    sign == '>' || sign.is_ascii_whitespace()
}

fn has_text(line: &str) -> bool {
    !line.chars().all(is_indent)
}

/// Writes the chosen characters as numeric references, such as `&#60;`.
pub(crate) fn with_references(text: &str, is_chosen: impl Fn(char) -> bool) -> String {
    let mut markup = String::new();
    for sign in text.chars() {
        if is_chosen(sign) {
            write!(markup, "&#{};", u32::from(sign)).expect("it is a string");
        } else {
            markup.push(sign);
        }
    }
    markup
}

/// Converts the parsers' byte offsets to line numbers.
pub(crate) struct LineIndex {
    /// The offset of each `\n`.
    line_feeds: Vec<usize>,
}

impl LineIndex {
    pub(crate) fn of(text: &str) -> Self {
        let line_feeds = text.match_indices('\n').map(|(offset, _)| offset).collect();
        Self { line_feeds }
    }

    /// Returns the line of a byte, from 1.
    pub(crate) fn line_at(&self, offset: usize) -> usize {
        self.line_feeds.partition_point(|&feed| feed < offset) + 1
    }
}
