//! Lays text out for a terminal: wrapped at its width, and coloured if it is one.

use std::env;
use std::io::{self, IsTerminal, Write};

use anstyle::{AnsiColor, Style};

/// The width of text in a pipe or a file.
const PIPE_COLUMNS: usize = 100;
/// A narrower terminal has no room beside the indentation, and wraps the lines itself.
const COLUMNS_MIN: usize = 40;

pub(super) const BAD: Style = AnsiColor::Red.on_default().bold();
pub(super) const GOOD: Style = AnsiColor::Green.on_default().bold();
pub(super) const UNSURE: Style = AnsiColor::Yellow.on_default().bold();
pub(super) const LABEL: Style = AnsiColor::Cyan.on_default().bold();

/// Lines that are ready to be printed.
pub(super) struct Text {
    columns: usize,
    has_colour: bool,
    lines: Vec<String>,
}

impl Text {
    /// Returns an empty text for a file.
    pub(super) fn plain() -> Self {
        Self {
            columns: PIPE_COLUMNS,
            has_colour: false,
            lines: Vec::new(),
        }
    }

    /// Returns an empty text for the standard output.
    pub(super) fn for_stdout() -> Self {
        let out = io::stdout();
        let wants_colour = env::var_os("NO_COLOR").is_none_or(|value| value.is_empty())
            && env::var_os("TERM").is_some_and(|name| name != "dumb");
        let size = terminal_size::terminal_size_of(&out);
        Self {
            columns: size.map_or(PIPE_COLUMNS, |(width, _)| {
                usize::from(width.0).max(COLUMNS_MIN)
            }),
            has_colour: wants_colour && out.is_terminal(),
            lines: Vec::new(),
        }
    }

    /// Returns an empty text for the same destination.
    pub(super) fn part(&self) -> Self {
        Self {
            lines: Vec::new(),
            ..*self
        }
    }

    pub(super) fn append(&mut self, part: Self) {
        self.lines.extend(part.lines);
    }

    /// Returns the number of lines.
    pub(super) fn height(&self) -> usize {
        self.lines.len()
    }

    /// Returns these words in a colour, if the destination has colours.
    pub(super) fn paint(&self, style: Style, words: &str) -> String {
        if self.has_colour {
            format!("{style}{words}{style:#}")
        } else {
            words.into()
        }
    }

    /// Adds a line that is never wrapped, such as a command.
    pub(super) fn line(&mut self, line: &str) {
        self.lines.push(line.into());
    }

    /// Adds a paragraph. All its lines but the first are indented by `indent` columns.
    pub(super) fn wrap(&mut self, indent: usize, paragraph: &str) {
        let indent = " ".repeat(indent.min(self.columns / 3));
        let options = textwrap::Options::new(self.columns)
            .subsequent_indent(&indent)
            .word_splitter(textwrap::WordSplitter::NoHyphenation);
        self.lines.extend(
            textwrap::wrap(paragraph, options)
                .into_iter()
                .map(String::from),
        );
    }

    pub(super) fn print(&self, out: &mut impl Write) -> io::Result<()> {
        write!(out, "{self}")?;
        out.flush()
    }
}

impl std::fmt::Display for Text {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.lines
            .iter()
            .try_for_each(|line| writeln!(out, "{line}"))
    }
}
