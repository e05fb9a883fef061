//! A page with its blocks, which can be replaced while all other text stays.

use std::fmt::Write as _;
use std::ops::Range;

use raftarium::notes::{BlockKind, escaped};

pub(super) struct Page {
    pub(super) text: String,
    /// The blocks in the order of the text. They don't overlap.
    pub(super) blocks: Vec<Found>,
    /// The lines and the messages for blocks that seem to be mistyped.
    pub(super) warnings: Vec<(usize, &'static str)>,
    pub(super) is_markdown: bool,
    /// The language in the front matter, or of the element `html`.
    pub(super) language: Option<String>,
}

/// A story or a table in a page.
#[derive(Clone)]
pub(super) struct Found {
    pub(super) kind: BlockKind,
    pub(super) text: String,
    pub(super) attributes: Vec<(String, String)>,
    /// The bytes of the page, with the fences or the tags.
    pub(super) range: Range<usize>,
    /// The page's line in which the block opens, and then its line for each line of the text.
    pub(super) lines: Vec<usize>,
    /// False for HTML.
    pub(super) is_fenced: bool,
    /// The reason why the block cannot be read.
    pub(super) flaw: Option<&'static str>,
}

impl Found {
    /// Returns a code block whose opening fence is in this line.
    pub(super) fn fenced(kind: BlockKind, text: String, range: Range<usize>, line: usize) -> Self {
        let lines = (line..=line + text.lines().count()).collect();
        Self {
            kind,
            text,
            attributes: Vec::new(),
            range,
            lines,
            is_fenced: true,
            flaw: None,
        }
    }

    /// Converts a line of the block, or 0 for its opening, to a line of the page.
    pub(super) fn line(&self, own: usize) -> usize {
        self.lines[own.min(self.lines.len() - 1)]
    }

    /// Returns the markup of an image, in the language in which the block is written.
    pub(super) fn image(&self, alt: &str, address: &str) -> String {
        if !self.is_fenced {
            return format!("<img src=\"{address}\" alt=\"{}\" />", escaped(alt));
        }
        // Not every dialect allows a backslash before each of these, but all know numeric references.
        let text = with_references(alt, |sign| "\\[]<>&{}*_`$|~^@\"".contains(sign));
        format!("![{text}]({address})")
    }
}

impl Page {
    /// Returns the text with a line in place of each block for which `replace` returns one.
    pub(super) fn replaced(&self, mut replace: impl FnMut(&Found) -> Option<String>) -> String {
        let (mut text, mut done) = (String::new(), 0);
        for found in &self.blocks {
            if let Some(line) = replace(found) {
                let is_pre = self.is_markdown && self.text[found.range.start..].starts_with("<pre");
                let [before, after] = if found.is_fenced || is_pre {
                    self.empty_lines_around(&found.range)
                } else {
                    Default::default()
                };
                text.extend([&self.text[done..found.range.start], &before, &line, &after]);
                done = found.range.end;
            }
        }
        text + &self.text[done..]
    }

    /// A code block may touch the lines around it, but its replacement would join them. Returns the text that keeps it
    /// apart, and within its list or quotation.
    fn empty_lines_around(&self, block: &Range<usize>) -> [String; 2] {
        let ending = if self.text[block.clone()].contains("\r\n") {
            "\r\n"
        } else {
            "\n"
        };
        let mut above = self.text[..block.start]
            .trim_start_matches('\u{feff}')
            .rsplit('\n');
        let markers = above.next().unwrap_or_default();
        let is_prefix = |sign: char| sign == '>' || sign.is_ascii_whitespace();
        let prefix = markers.replace(|sign| !is_prefix(sign), " ");
        let has_text = |line: &str| !line.chars().all(is_prefix);
        let touches_above = !has_text(markers) && above.next().is_some_and(has_text);
        let touches_below = self.text[block.end..]
            .split('\n')
            .nth(1)
            .is_some_and(has_text);
        [
            (touches_above, &*prefix),
            (touches_below, prefix.trim_end()),
        ]
        .map(|(touches, prefix)| {
            if touches {
                [ending, prefix].concat()
            } else {
                String::new()
            }
        })
    }
}

/// Writes the chosen characters as numeric references, such as `&#60;`.
pub(super) fn with_references(text: &str, is_chosen: impl Fn(char) -> bool) -> String {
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

/// The places of a text's line feeds.
pub(super) struct Lines(Vec<usize>);

impl Lines {
    pub(super) fn of(text: &str) -> Self {
        Self(text.match_indices('\n').map(|(at, _)| at).collect())
    }

    /// Returns the line of a byte, from 1.
    pub(super) fn at(&self, byte: usize) -> usize {
        self.0.partition_point(|&feed| feed < byte) + 1
    }
}
