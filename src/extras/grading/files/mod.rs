//! Turns files into texts of a limited size: unpacks archives, documents and workbooks.
//!
//! A file's content decides how it is read. Its extension only says whether a text is meant as a table or a mail.

mod archive;
mod cells;
mod office;
mod xlsx;
mod xml;

use std::borrow::Cow;
use std::collections::BTreeMap;

use miniz_oxide::inflate::decompress_to_vec_with_limit;
use raftarium_input::{NotTextError, decode, decode_lossy};
use raftarium_text::printable::printed;
use rawzip::CompressionMethod;

use self::archive::{Archive, Member, is_archive};
use self::xlsx::Worksheet;
use super::codes;
use super::lines::{self, LINE_BYTES_MAX, SEPARATORS};

/// The maximum size in bytes of a file that is not a zip archive, and of each file inside an archive.
pub(crate) const CODES_BYTES_MAX: usize = 16 * 1024 * 1024;
/// The maximum size of a zip archive, of all large files together, and of all other files together, in bytes.
const ALL_BYTES_MAX: usize = 256 * 1024 * 1024;
/// The maximum number of files, including those in archives.
pub const FILES_MAX: usize = 20_000;
/// The deepest nesting of archives: a platform's archive, a student's archive, and a Word document.
const DEPTH_MAX: usize = 3;
/// A file with more bytes than this is large. Large files have a limit of their own, so that they can't keep other
/// students' files from being read.
const LARGE_BYTES: usize = 1024 * 1024;
/// The maximum number of lines in a table or a list, and of codes in it.
const LINES_MAX: usize = 100_000;
/// The maximum number of lines of a table in a folder, where it may be a student's.
const FOLDER_TABLE_LINES_MAX: usize = 10_000;
const CELLS_MAX: usize = 1_000_000;
const SHEETS_MAX: usize = 250;
/// The maximum number of cells in a row. The last cell holds the rest of a longer row.
pub(super) const COLUMNS_MAX: usize = 2_000;
/// The maximum number of control characters in the first 1,024 bytes of a text. A file with more is binary.
const CONTROLS_MAX: usize = 8;
/// The maximum number of different codes in one student's file.
pub(super) const FILE_CODES_MAX: usize = 100;

/// The reason why a file was not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum Unread {
    #[error("it is not text; pictures and PDF files are not read")]
    NoText,
    #[error("{NotTextError} or xlsx")]
    NotUtf8,
    #[error("it is damaged, empty or protected by a password")]
    Damaged,
    #[error("this kind of spreadsheet can't be read; save it as xlsx or CSV")]
    Spreadsheet,
    #[error("it is too long; at most {0} bytes")]
    TooLong(usize),
    #[error("the large files have more than {ALL_BYTES_MAX} bytes together")]
    TooLongTogether,
    #[error(
        "it is too large: a table may have {LINES_MAX} lines ({FOLDER_TABLE_LINES_MAX} in a folder) and {CELLS_MAX} cells"
    )]
    TooManyLines,
    #[error("it has {0} bytes of text, and no code")]
    LargeWithoutCode(usize),
    #[error("it has more than {FILE_CODES_MAX} codes")]
    TooManyCodes,
    #[error("it holds too many files")]
    TooManyFiles,
    #[error("it has more than {SHEETS_MAX} sheets")]
    TooManySheets,
    #[error("it is hidden")]
    Hidden,
    #[error("it is a chart or a dialog")]
    NoCells,
    #[error("this row has more than {LINE_BYTES_MAX} bytes, and was shortened")]
    Shortened,
}

/// Returns the maximum size in bytes of a file with this name. A caller need not read more than one byte
/// beyond it.
pub fn bytes_max(path: &str) -> usize {
    if extension(path) == "zip" {
        ALL_BYTES_MAX
    } else {
        CODES_BYTES_MAX
    }
}

/// Returns a path as a [`Document`] has it.
pub(super) fn normalised(path: &str) -> String {
    path.replace('\\', "/").trim_start_matches("./").to_owned()
}

/// Returns the text of a file, unless it is an archive, an office file or other binary data.
pub(super) fn plain_text(bytes: &[u8]) -> Option<String> {
    let text = decode_lossy(bytes);
    let controls = text.bytes().take(1024).filter(|byte| *byte < b'\t').count();
    let is_binary = is_archive(bytes) || text.starts_with("%PDF") || controls > CONTROLS_MAX;
    (!is_binary).then(|| text.into_owned())
}

/// A file after decoding, or a sheet of a workbook.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are separate facts")]
pub(super) struct Document {
    /// The path, with `/` between its parts. An archive counts as a folder.
    pub(super) path: String,
    /// The text, which is empty if the file was not read. Only the codes are kept of a student's large file.
    pub(super) text: String,
    pub(super) unread: Option<Unread>,
    /// True if the teacher did not select this file directly, but a folder or an archive that contains it.
    pub(super) in_folder: bool,
    /// True if the file is in UTF-8 without a byte order mark.
    pub(super) is_plain_utf_8: bool,
    /// True for a sheet, and for a text that is named as a table.
    pub(super) is_table: bool,
    /// The name of the sheet, if its workbook has several.
    pub(super) sheet: Option<String>,
    /// True if the file is not valid text, so that letters may be lost. Codes are ASCII, and stay intact.
    pub(super) is_garbled: bool,
}

impl Document {
    /// Returns the name of the document in a warning, in quotes.
    pub(super) fn title(&self) -> String {
        printed(&match &self.sheet {
            Some(sheet) => format!("“{}” (sheet “{sheet}”)", self.path),
            None => format!("“{}”", self.path),
        })
    }
}

/// The kinds of files that can be read, except for archives.
enum Content {
    Text(String),
    /// The text of a word processor's document.
    Prose(String),
    Sheets(Vec<Worksheet>),
}

/// All files that were handed in.
#[derive(Debug, Default)]
pub(super) struct Documents {
    pub(super) list: Vec<Document>,
    /// The warnings about sheets and archives.
    warnings: Vec<String>,
    /// The paths of the hidden files and folders, by their names.
    hidden: BTreeMap<String, Vec<String>>,
    /// The number of bytes that were read or unpacked from files that are not large.
    bytes: usize,
    large_bytes: usize,
}

impl Documents {
    /// Adds a file, or the files in an archive. It is an error if a table or an archive that the teacher has selected
    /// can't be read. Any other such file may be one student's, and is added with the cause.
    pub(super) fn add(&mut self, path: &str, bytes: &[u8], in_folder: bool) -> Result<(), String> {
        let path = normalised(path);
        let most = bytes_max(&path);
        let fits = if bytes.len() > most {
            Err(Unread::TooLong(most))
        } else if is_archive(bytes) {
            Ok(())
        } else {
            self.count(bytes.len())
        };
        self.add_nested(&path, fits.map(|()| bytes), in_folder, 0)
    }

    /// Names everything that was left out, and the archives whose names have lost letters.
    pub(super) fn warnings(&self) -> Vec<String> {
        let hidden = self.hidden.iter().map(|(name, paths)| match &paths[..] {
            [path] => format!("“{path}” was not used: it is hidden."),
            _ => format!(
                "“{name}” was not used in {} folders: it is hidden.",
                paths.len()
            ),
        });
        self.warnings
            .iter()
            .cloned()
            .chain(hidden)
            .map(|warning| printed(&warning))
            .collect()
    }

    /// Adds a file that is inside `depth` archives.
    fn add_nested(
        &mut self,
        path: &str,
        bytes: Result<&[u8], Unread>,
        in_folder: bool,
        depth: usize,
    ) -> Result<(), String> {
        if self.bytes > ALL_BYTES_MAX {
            return Err(format!("the files have more than {ALL_BYTES_MAX} bytes"));
        }
        if in_folder && is_system_file(path) {
            return Ok(());
        }
        let name = path.rsplit('/').next().unwrap_or_default();
        if in_folder && name.starts_with('.') {
            self.hidden
                .entry(name.to_owned())
                .or_default()
                .push(path.to_owned());
            return Ok(());
        }
        if self.list.len() >= FILES_MAX {
            return Err(format!("there are more than {FILES_MAX} files"));
        }
        // An office file is a zip archive too, so that is tried first.
        let content = match bytes
            .map(|bytes| (bytes, is_archive(bytes).then(|| Archive::read(bytes))))
        {
            Err(unread) => Err(unread),
            Ok((bytes, None)) => plain_content(path, bytes),
            Ok((_, Some(None))) if !in_folder && extension(path) == "zip" => {
                return Err("this zip archive is damaged or empty".into());
            }
            Ok((_, Some(None))) => Err(Unread::Damaged),
            Ok((_, Some(Some(archive)))) => {
                match office::read(&archive, &mut |name| self.part(&archive, name)).transpose() {
                    Some(content) => content,
                    None if depth >= DEPTH_MAX => Err(Unread::NoText),
                    None if in_folder && archive.members.len() > FILES_MAX / 4 => {
                        Err(Unread::TooManyFiles)
                    }
                    None => return self.add_archive(path, &archive, depth),
                }
            }
        };
        let mut document = Document {
            path: path.to_owned(),
            in_folder,
            is_table: is_table(path),
            ..Document::default()
        };
        let text = match content {
            Ok(Content::Sheets(sheets)) => return self.add_workbook(document, sheets),
            Ok(Content::Prose(text)) => {
                document.is_table = false;
                Ok(text)
            }
            Ok(Content::Text(text)) => {
                document.is_plain_utf_8 = Ok(text.as_bytes()) == bytes;
                document.is_garbled = bytes.is_ok_and(|bytes| decode(bytes).is_err());
                // A table with one code may be a student's, which only the other files can show.
                let is_teachers =
                    document.is_table && !in_folder && codes::starts(&text).take(2).count() != 1;
                if document.is_garbled && is_teachers {
                    return Err(Unread::NotUtf8.to_string());
                }
                Ok(text)
            }
            // Only the name shows which advice fits a format that we don't know.
            Err(Unread::NoText) if document.is_table => Err(Unread::Spreadsheet),
            Err(unread) => Err(unread),
        };
        self.add_text(document, text)
    }

    fn add_text(
        &mut self,
        mut document: Document,
        text: Result<String, Unread>,
    ) -> Result<(), String> {
        match text.and_then(|text| limited(text, &document)) {
            Ok(text) => document.text = text,
            Err(unread)
                if !document.in_folder
                    && (document.is_table
                        || extension(&document.path) == "zip"
                        || unread == Unread::Spreadsheet) =>
            {
                return Err(unread.to_string());
            }
            Err(unread) => document.unread = Some(unread),
        }
        self.list.push(document);
        Ok(())
    }

    /// Adds each sheet that can be read, and names the others in warnings.
    fn add_workbook(
        &mut self,
        mut workbook: Document,
        sheets: Vec<Worksheet>,
    ) -> Result<(), String> {
        workbook.is_table = true;
        let (before, mut cause) = (self.list.len(), Unread::Damaged);
        for Worksheet { name, csv } in sheets {
            let sheet = Document {
                sheet: Some(name),
                ..workbook.clone()
            };
            match csv.and_then(|csv| self.count(csv.len()).and_then(|()| limited(csv, &sheet))) {
                Ok(text) => self.list.push(Document { text, ..sheet }),
                Err(unread) => {
                    self.warnings
                        .push(format!("{} was not used: {unread}.", sheet.title()));
                    if ![Unread::Hidden, Unread::NoCells].contains(&unread) {
                        cause = unread;
                    }
                }
            }
        }
        match &mut self.list[before..] {
            [] => return self.add_text(workbook, Err(cause)),
            [only] => only.sheet = None,
            _ => {}
        }
        Ok(())
    }

    fn add_archive(&mut self, path: &str, archive: &Archive, depth: usize) -> Result<(), String> {
        let has_lost_letters = |member: &Member| member.name.contains(lines::is_lost);
        // An archive inside another is a student's, and its own name shows whose.
        if depth == 0 && archive.members.iter().any(has_lost_letters) {
            self.warnings.push(format!(
                "Some file names in “{path}” are not in UTF-8, so signs such as \u{fffd} or \u{28fc} replace their letters. \
                 To keep the names, unpack the archive first."
            ));
        }
        let folder = without_extension(path);
        for member in &archive.members {
            let bytes = self.unpack(member);
            let path = format!("{folder}/{}", member.name);
            self.add_nested(
                &path,
                bytes.as_deref().map_err(|unread| *unread),
                true,
                depth + 1,
            )?;
        }
        Ok(())
    }

    /// Returns the text of one file in an archive.
    fn part(&mut self, archive: &Archive, name: &str) -> Result<String, Unread> {
        let bytes = self.unpack(archive.find(name).ok_or(Unread::Damaged)?)?;
        plain_text(&bytes).ok_or(Unread::NoText)
    }

    fn unpack<'a>(&mut self, member: &Member<'a>) -> Result<Cow<'a, [u8]>, Unread> {
        if member.size > CODES_BYTES_MAX {
            return Err(Unread::TooLong(CODES_BYTES_MAX));
        }
        self.count(member.size)?;
        let bytes = match member.method {
            CompressionMethod::STORE => Some(Cow::Borrowed(member.packed)),
            CompressionMethod::DEFLATE => {
                let unpacked = decompress_to_vec_with_limit(member.packed, member.size + 1);
                unpacked.ok().map(Cow::Owned)
            }
            _ => None,
        };
        bytes
            .filter(|bytes| bytes.len() == member.size)
            .ok_or(Unread::Damaged)
    }

    fn count(&mut self, bytes: usize) -> Result<(), Unread> {
        if bytes <= LARGE_BYTES {
            self.bytes += bytes;
        } else if self.large_bytes + bytes <= ALL_BYTES_MAX {
            self.large_bytes += bytes;
        } else {
            return Err(Unread::TooLongTogether);
        }
        Ok(())
    }
}

/// Reads a file that is no zip archive.
fn plain_content(path: &str, bytes: &[u8]) -> Result<Content, Unread> {
    // Office puts a file with a password into its older container, under this name in UTF-16.
    const ENCRYPTED: &[u8] = b"E\0n\0c\0r\0y\0p\0t\0e\0d\0P\0a\0c\0k\0a\0g\0e\0";
    let is_old_office = bytes.starts_with(b"\xd0\xcf\x11\xe0");
    if is_old_office && bytes.windows(ENCRYPTED.len()).any(|name| name == ENCRYPTED) {
        return Err(Unread::Damaged);
    }
    let Some(text) = plain_text(bytes) else {
        let is_meant_as_text = ["csv", "tsv", "txt"].contains(&&*extension(path)) && !is_old_office;
        return Err(if is_meant_as_text {
            Unread::NotUtf8
        } else {
            Unread::NoText
        });
    };
    // Some systems export a table in HTML or XML under a spreadsheet's name. Its lines are not its rows.
    if is_table(path)
        && text.trim_start().starts_with('<')
        && text.to_ascii_lowercase().contains("table>")
    {
        return Err(Unread::Spreadsheet);
    }
    Ok(Content::Text(text))
}

/// Returns a text that can be split into lines and cells in little memory. A larger text is reduced to its codes,
/// unless it may hold the codes of several students.
fn limited(text: String, document: &Document) -> Result<String, Unread> {
    let Document {
        in_folder,
        is_table,
        ..
    } = *document;
    let starts = codes::starts(&text).take(LINES_MAX + 1).count();
    if starts > LINES_MAX {
        return Err(Unread::TooManyCodes);
    }
    let may_be_class =
        is_mail(&document.path) || starts > 1 && is_table || !in_folder && (starts > 1 || is_table);
    let text = if may_be_class {
        lines::shortened(&text)
    } else {
        text
    };
    let lines_max = if in_folder && is_table {
        FOLDER_TABLE_LINES_MAX
    } else {
        LINES_MAX
    };
    let fits = || {
        let lines = text.split(['\r', '\n']).filter(|line| !line.is_empty());
        let mut cells = 0;
        lines.enumerate().all(|(index, line)| {
            cells += line
                .split(SEPARATORS)
                .take(SEPARATORS.len() * COLUMNS_MAX)
                .count();
            index < lines_max && cells <= CELLS_MAX
        })
    };
    if (may_be_class || text.len() <= LARGE_BYTES) && fits() {
        Ok(text)
    } else if may_be_class {
        Err(Unread::TooManyLines)
    } else if starts == 0 {
        Err(Unread::LargeWithoutCode(text.len()))
    } else {
        Ok(codes::in_answer(&text).join("\n"))
    }
}

/// True if the extension of a path is that of a table.
fn is_table(path: &str) -> bool {
    [
        "csv", "tsv", "xls", "xlsb", "xlsx", "ods", "fods", "numbers",
    ]
    .contains(&&*extension(path))
}

pub(super) fn is_mail(path: &str) -> bool {
    ["eml", "mbox"].contains(&&*extension(path))
}

/// True for the files that macOS, Windows and Office put into folders and archives by themselves.
fn is_system_file(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or_default();
    name.starts_with("._")
        || name.starts_with("~$")
        || [".DS_Store", "Thumbs.db", "desktop.ini"].contains(&name)
        || path.contains("__MACOSX/")
}

/// Returns the extension of a path in lower case, or an empty text.
fn extension(path: &str) -> String {
    let rest = &path[without_extension(path).len()..];
    rest.trim_start_matches('.').to_ascii_lowercase()
}

/// Returns a path without its extension.
pub(super) fn without_extension(path: &str) -> &str {
    let is_extension = |end: &str| end.len() <= 7 && end.chars().all(char::is_alphanumeric);
    match path.rsplit_once('.') {
        Some((stem, end)) if is_extension(end) => stem,
        _ => path,
    }
}
