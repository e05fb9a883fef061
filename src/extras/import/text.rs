//! Decodes files, as users save them, into plain text.

use std::borrow::Cow;

pub(super) use raftarium_input::Parsed;
use raftarium_input::{FileKind, NotTextError, decode, decode_lossy, packed_format};
use raftarium_judge::{cut, without_colours};

use super::{File, ImportError, go_json};

/// A decoded file.
pub(super) struct Text<'a> {
    /// The file's path, with `/` as the separator.
    pub(super) name: String,
    pub(super) bytes: &'a [u8],
    /// The plain text, without a byte order mark, colour codes or a wrapper such as the JSON of
    /// `go test -json`. It is empty if the file is binary, or is a Raftarium report.
    pub(super) body: Cow<'a, str>,
    /// True if the body was converted from a table.
    pub(super) is_table: bool,
    is_report: bool,
}

impl<'a> Text<'a> {
    pub(super) fn of(file: &'a File) -> Self {
        let mut body = decoded(&file.bytes);
        if let Some(output) = go_json::plain_output(&body) {
            body = output.into();
        }
        if body.contains('\x1b') {
            body = without_colours(&body).into();
        }
        if body.contains('\r') && !body.trim_end().contains('\n') {
            body = body.replace('\r', "\n").into();
        }
        // A folder may contain its own report, which quotes the folder's lines and must not be read again.
        let is_report = FileKind::of(&body) == FileKind::Report;
        if body.contains("<div class=\"log-entry\">") {
            body = without_columns(&body).into();
        }
        if is_in_columns(&body) {
            body = unwrapped(&body).into();
        }
        Self {
            name: file.name.replace('\\', "/"),
            bytes: &file.bytes,
            body: if is_report { "".into() } else { body },
            is_table: false,
            is_report,
        }
    }

    /// Returns the file's name without its folder.
    pub(super) fn file_name(&self) -> &str {
        self.name.rsplit('/').next().unwrap_or_default()
    }

    /// Returns the file's name without its folder and extension.
    pub(super) fn stem(&self) -> &str {
        let name = self.file_name();
        name.rsplit_once('.').map_or(name, |(stem, _)| stem)
    }

    pub(super) fn error(&self, cause: impl Into<String>) -> ImportError {
        ImportError::Unreadable {
            file: self.name.clone(),
            cause: cause.into(),
        }
    }

    /// Returns an error with advice if the file is a report, an archive or another binary file.
    pub(super) fn refusal(&self) -> Option<ImportError> {
        if self.is_report {
            return Some(
                self.error(
                    "this is a report already; open it in a browser, or drop it on the page",
                ),
            );
        }
        if let Some(format) = packed_format(self.bytes) {
            return Some(self.error(format!("this is packed as {format}; unpack it first")));
        }
        let is_binary = self.body.is_empty() && self.bytes.len() > 3;
        (is_binary || self.body.contains('\0')).then(|| self.error(NotTextError.to_string()))
    }

    /// Fails if the file has invalid bytes. A log may have some, but in a history they could make two keys equal.
    pub(super) fn check_encoding(&self) -> Result<(), ImportError> {
        decode(self.bytes).map_err(|error| self.error(error.to_string()))?;
        Ok(())
    }

    /// Converts a history to JSON, if it is a table, was printed by Python, or is inside an object.
    pub(super) fn convert_history(&mut self) -> Result<(), ImportError> {
        self.is_table = raftarium_history::is_table(&self.body);
        match raftarium_history::to_json(&self.body) {
            Ok(Some(json)) => self.body = json.into(),
            Ok(None) => {}
            Err(error) => {
                self.check_encoding()?;
                return Err(self.error(error.to_string()));
            }
        }
        Ok(())
    }
}

/// Extracts the log from the HTML columns of a script that students of MIT 6.5840 share. The script escapes
/// nothing, so `<-` and `<nil>` are text.
fn without_columns(page: &str) -> String {
    let rows = page
        .find("<div class=\"log-")
        .map_or(page, |at| &page[at..]);
    let mut text = String::new();
    for piece in rows.split('<').skip(1) {
        let name = piece.trim_start_matches('/').split([' ', '>']).next();
        match (name, piece.split_once('>')) {
            (Some("div" | "span" | "body" | "html"), Some((_, rest))) => text.push_str(rest),
            _ => text.extend(["<", piece]),
        }
    }
    text
}

/// Returns the server name, such as `S1`, that a cell of a column begins with.
fn cells_server(cell: &str) -> Option<&str> {
    matches!(cell.as_bytes(), [b'S', b'0'..=b'9', ..]).then(|| &cell[..2])
}

/// True if a text is the output of `dslogs`, a log viewer for MIT 6.824 that gives each server a column and
/// wraps its lines to fit.
fn is_in_columns(text: &str) -> bool {
    let sample = || start(text, 50_000).lines();
    let is_cell =
        |line: &&str| line.starts_with("        ") && cells_server(line.trim_start()).is_some();
    sample().filter(is_cell).count() * 20 > sample().count()
}

/// Joins each wrapped cell of the columns of `dslogs` into one line again.
fn unwrapped(columns: &str) -> String {
    let (mut text, mut open) = (String::new(), None);
    for line in columns.lines() {
        let (cell, indent) = (line.trim(), line.len() - line.trim_start().len());
        let server = cells_server(cell);
        // The tester's lines are not padded.
        let is_padded = indent > 8 || line.ends_with("  ");
        if is_padded && open.is_some_and(|(at, own)| at == indent && server != Some(own)) {
            text.extend([" ", cell]);
        } else {
            open = server.map(|it| (indent, it));
            text.extend(["\n", line.trim_end()]);
        }
    }
    text
}

/// Returns the text of a file, or nothing if the file is binary. A killed process may have cut a character in two.
fn decoded(bytes: &[u8]) -> Cow<'_, str> {
    let head = &bytes[..bytes.len().min(1024)];
    let controls = decode_lossy(head).bytes().filter(|&byte| byte < 7).count();
    if packed_format(bytes).is_some() || controls * 50 > head.len() {
        return "".into();
    }
    decode_lossy(bytes)
}

/// Returns at most the first `bytes` bytes of a text, without splitting a character.
pub(super) fn start(text: &str, bytes: usize) -> &str {
    &text[..text.floor_char_boundary(bytes)]
}

/// Trims a text, and truncates it to the length that a run keeps.
pub(super) fn short(text: &str) -> String {
    const BYTES_MAX: usize = 400;
    cut(text.trim(), BYTES_MAX)
}

/// Returns the number that a text begins with, and the rest of the text.
pub(super) fn number(text: &str) -> Option<Parsed<'_>> {
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    Some(Parsed {
        value: text[..digits].parse().ok()?,
        rest: &text[digits..],
    })
}

/// Returns the text between the first `open` and the next `close`.
pub(super) fn between<'a>(text: &'a str, open: &str, close: &str) -> Option<&'a str> {
    let (_, rest) = text.split_once(open)?;
    let (inside, _) = rest.split_once(close)?;
    Some(inside)
}

/// Returns a sort key that puts `n2` before `n10`.
pub(super) fn natural(name: &str) -> (&str, usize, &str) {
    (
        name.trim_end_matches(|it: char| it.is_ascii_digit()),
        name.len(),
        name,
    )
}

/// Returns one name for several files: their common folder, or else a list of their names.
pub(super) fn title(names: &[&str]) -> String {
    let [first, _, ..] = names else {
        return names.concat();
    };
    let mut ends = first.rmatch_indices('/').map(|(at, _)| at);
    match ends.find(|&at| at > 1 && names.iter().all(|it| it.starts_with(&first[..=at]))) {
        Some(end) => first[..end].into(),
        None => listed(names),
    }
}

/// Returns the first three names as a list, followed by the number of further names.
pub(super) fn listed(names: &[&str]) -> String {
    match names.split_at_checked(3) {
        Some((first, more @ [_, ..])) => format!("{} and {} more", first.join(", "), more.len()),
        _ => names.join(", "),
    }
}

/// Returns the level of the nearest folder in which these paths differ. A file's own folder has level 1.
pub(super) fn differing_level(paths: &[&str]) -> Option<usize> {
    let mut folders = paths.first()?.rsplit('/').enumerate().skip(1);
    let (level, _) = folders.find(|&(level, name)| {
        paths
            .iter()
            .any(|path| path.rsplit('/').nth(level) != Some(name))
    })?;
    Some(level)
}
