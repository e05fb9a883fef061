//! Recovers the text that an author wrote, from the HTML that a site generator made of it.
//!
//! A generator may read the text between tags such as `<raft-story>` as Markdown. This module reverses that:
//!
//! | the page has | the author wrote |
//! |---|---|
//! | `<h1>theme=dark</h1>` | `# theme=dark` |
//! | `<blockquote>A leads.</blockquote>` | `> A leads.` |
//! | `a: 1 <em>,2,</em> 3` | `a: 1 _,2,_ 3`, where each `_` is a *gap*: a missing entry of a log |
//! | `“my node”: 1 2` | `"my node": 1 2` |
//! | a `<table>` | rows with bars |
//!
//! `written.ts` does the same in a browser. Both are tested with `tests/commands_and_files/notes/html.json`.

use std::mem;

use super::html_tokens::{HtmlKind, HtmlToken};
use super::page::LineIndex;

const HEADINGS: [&str; 6] = ["h1", "h2", "h3", "h4", "h5", "h6"];
/// The start and the end of these elements break a line, as those of headings do.
const BREAKING: [&str; 7] = ["p", "div", "pre", "li", "table", "blockquote", "br"];
/// The start and the end of these elements end a table's row, whose own end tag is optional.
const ENDING_A_ROW: [&str; 4] = ["tr", "thead", "tbody", "table"];

/// A block's text, without its empty lines.
#[derive(Default)]
pub(super) struct WrittenText {
    pub(super) text: String,
    /// The page's line for each line of the text.
    pub(super) lines: Vec<usize>,
}

/// Returns the text from which these tokens were made.
pub(super) fn recover(tokens: &[HtmlToken], index: &LineIndex) -> WrittenText {
    let mut writer = TextWriter::default();
    for (position, token) in tokens.iter().enumerate() {
        writer.page_line = index.line_at(token.range.start);
        match &token.kind {
            HtmlKind::Start(tag) => writer.start(&tag.name, tokens.get(position + 1)),
            HtmlKind::End(name) => writer.end(name),
            HtmlKind::Text(text) => writer.text(text),
        }
    }
    writer.written
}

/// Writes Markdown again, token by token. For `<blockquote><p>Hi</p></blockquote>`, the first tag sets the prefix `> `,
/// the text writes `> Hi`, and `</p>` ends the line.
#[derive(Default)]
struct TextWriter {
    written: WrittenText,
    /// The page's line that is being read.
    page_line: usize,
    /// The `#` or `>` that waits for the first words of its heading or quotation.
    prefix: String,
    /// True from a table row's first cell to the row's end.
    is_in_row: bool,
    /// True within an `em` that stands for two gaps.
    is_between_gaps: bool,
}

impl TextWriter {
    /// Handles a start tag. `next` is the token after it.
    fn start(&mut self, name: &str, next: Option<&HtmlToken>) {
        self.break_line_at(name);
        match name {
            "blockquote" => self.prefix += "> ",
            _ if HEADINGS.contains(&name) => self.prefix += "# ",
            "td" | "th" => {
                self.is_in_row = true;
                self.write(" | ");
            }
            // In `_,2,_` a separator follows the first gap. Real emphasis begins with a word.
            "em" if next.is_some_and(begins_with_separator) => {
                self.is_between_gaps = true;
                self.write("_");
            }
            _ => {}
        }
    }

    /// Handles an end tag.
    fn end(&mut self, name: &str) {
        if name == "blockquote" || HEADINGS.contains(&name) {
            self.write_unused_prefix();
        }
        self.break_line_at(name);
        match name {
            // Markdown has a line of dashes below a table's heading.
            "thead" => self.write("|-|\n"),
            "em" if self.is_between_gaps => {
                self.is_between_gaps = false;
                self.write("_");
            }
            _ => {}
        }
    }

    /// Handles the text between two tags.
    fn text(&mut self, text: &str) {
        for line in text.split_inclusive('\n') {
            self.write(with_straight_quotes(line).as_deref().unwrap_or(line));
            self.page_line += 1;
        }
    }

    /// Writes the sign of an empty heading or quotation. In a story, even a bare `>` ends a step.
    fn write_unused_prefix(&mut self) {
        let prefix = mem::take(&mut self.prefix);
        self.write(&prefix);
    }

    /// Ends the current row or line, if a tag of this name does that.
    fn break_line_at(&mut self, name: &str) {
        if self.is_in_row && ENDING_A_ROW.contains(&name) {
            // The row must end first, because `write` removes line breaks within a row.
            self.is_in_row = false;
            self.write(" |\n");
        }
        if BREAKING.contains(&name) || HEADINGS.contains(&name) {
            self.write("\n");
        }
    }

    /// Appends a piece of one line. A blank piece at the start of a line is dropped, so repeated breaks make no empty
    /// lines. A row stays one line, whatever its cells hold.
    fn write(&mut self, piece: &str) {
        let WrittenText { text, lines } = &mut self.written;
        let begins_line = text.is_empty() || text.ends_with('\n');
        if begins_line {
            if piece.trim().is_empty() {
                return;
            }
            lines.push(self.page_line);
            text.push_str(&mem::take(&mut self.prefix));
        }
        if self.is_in_row {
            text.push_str(&piece.replace('\n', " "));
        } else {
            text.push_str(piece);
        }
    }
}

fn begins_with_separator(token: &HtmlToken) -> bool {
    let is_separator = |sign: char| sign.is_whitespace() || sign == ',' || sign == ';';
    matches!(&token.kind, HtmlKind::Text(text) if text.starts_with(is_separator))
}

/// Turns `“my node”: 1` back into `"my node": 1`. Returns nothing for any other line.
fn with_straight_quotes(line: &str) -> Option<String> {
    let quoted = line.trim_start().strip_prefix('“')?;
    // Chinese text has a wide colon.
    let (name, rest) = quoted.rsplit_once("”:").or(quoted.rsplit_once("”："))?;
    // This leaves the white space at the start of the line.
    let indent = line.strip_suffix(line.trim_start())?;
    Some(format!("{indent}\"{name}\":{rest}"))
}
