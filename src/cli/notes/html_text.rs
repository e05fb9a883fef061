//! Recovers the text that an author wrote, from the HTML that a site generator made of it.
//!
//! | the author's text | Markdown makes it |
//! |---|---|
//! | `# theme=dark` | a heading |
//! | `> A leads.` | a quotation |
//! | `a: 1 _,2,_ 3` | emphasis between the two `_`, which are *gaps* in a log |
//! | `"my node": 1 2` | a name in curled quotation marks |
//! | rows with bars | a table |
//!
//! The page does the same in `written.ts`. Both are tested with `tests/commands_and_files/notes/html.json`.

use std::mem;

use super::html_tokens::{HtmlKind, HtmlToken, StartTag, read_content};
use super::page::LineIndex;

/// Generators add these elements, and an author may add a picture for readers without scripts.
const ADDITIONS: [&str; 7] = [
    "button", "script", "style", "svg", "noscript", "template", "caption",
];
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

/// Removes the elements that are no part of the author's text.
pub(super) fn without_additions(tokens: Vec<HtmlToken>) -> Vec<HtmlToken> {
    let mut kept = Vec::new();
    let mut rest = tokens.into_iter();
    while let Some(token) = rest.next() {
        match &token.kind {
            HtmlKind::Start(tag) if is_addition(tag) && !tag.is_self_closing => {
                read_content(&tag.name, &mut rest);
            }
            _ => kept.push(token),
        }
    }
    kept
}

/// Returns the text from which these tokens were made.
pub(super) fn recover(tokens: &[HtmlToken], index: &LineIndex) -> WrittenText {
    let mut writer = TextWriter::default();
    for (position, token) in tokens.iter().enumerate() {
        writer.line = index.line_at(token.range.start);
        match &token.kind {
            HtmlKind::Start(tag) => writer.start(&tag.name, tokens.get(position + 1)),
            HtmlKind::End(name) => writer.end(name),
            HtmlKind::Text(text) => {
                for line in text.split_inclusive('\n') {
                    writer.write(&straightened(line).unwrap_or_else(|| line.into()));
                    writer.line += 1;
                }
            }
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
    line: usize,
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
            // Real emphasis begins with a word.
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
            // The prefix still waits if the element is empty. A bare `>` ends a step too.
            let prefix = mem::take(&mut self.prefix);
            self.write(&prefix);
        }
        self.break_line_at(name);
        // Markdown has a line of dashes below a table's heading.
        if name == "thead" {
            self.write("|-|\n");
        }
        if name == "em" && self.is_between_gaps {
            self.is_between_gaps = false;
            self.write("_");
        }
    }

    /// Ends the current row or line, if a tag of this name does that.
    fn break_line_at(&mut self, name: &str) {
        if self.is_in_row && ENDING_A_ROW.contains(&name) {
            self.is_in_row = false;
            self.write(" |\n");
        }
        if BREAKING.contains(&name) || HEADINGS.contains(&name) {
            self.write("\n");
        }
    }

    /// Appends a piece of one line. A row stays one line, whatever its cells hold.
    fn write(&mut self, piece: &str) {
        let WrittenText { text, lines } = &mut self.written;
        let begins_line = text.is_empty() || text.ends_with('\n');
        if begins_line {
            if piece.trim().is_empty() {
                return;
            }
            lines.push(self.line);
            text.push_str(&mem::take(&mut self.prefix));
        }
        if self.is_in_row {
            text.push_str(&piece.replace('\n', " "));
        } else {
            text.push_str(piece);
        }
    }
}

fn is_addition(tag: &StartTag) -> bool {
    let has_line_numbers = tag.classes().any(|class| class == "linenos");
    // A page that was saved from a browser has the figure that our script added.
    let is_figure = tag.attributes.contains_key("data-raft-fence");
    has_line_numbers || is_figure || ADDITIONS.contains(&tag.name.as_str())
}

fn begins_with_separator(token: &HtmlToken) -> bool {
    let is_separator = |sign: char| sign.is_whitespace() || sign == ',' || sign == ';';
    matches!(&token.kind, HtmlKind::Text(text) if text.starts_with(is_separator))
}

/// Turns `“my node”: 1` back into `"my node": 1`. Returns nothing for any other line.
fn straightened(line: &str) -> Option<String> {
    let quoted = line.trim_start().strip_prefix('“')?;
    let (name, rest) = quoted.rsplit_once("”:").or(quoted.rsplit_once("”："))?;
    let indent = &line[..line.len() - line.trim_start().len()];
    Some(format!("{indent}\"{name}\":{rest}"))
}
