//! Turns files into texts of a limited size: unpacks archives, documents and workbooks.

mod encoding;
mod xlsx;

use std::borrow::Cow;

use miniz_oxide::inflate::decompress_to_vec_with_limit;
use rawzip::{CompressionMethod, ZipArchive};

use self::encoding::decode;
use super::codes;
use super::lines::{self, LINE_BYTES_MAX, SEPARATORS, without_markup};

/// The maximum size in bytes of a file that is not a zip archive, and of each file inside an archive.
pub const CODES_BYTES_MAX: usize = 16 * 1024 * 1024;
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
/// The maximum number of cells in a row. The last cell holds the rest of a longer row.
pub(super) const COLUMNS_MAX: usize = 2_000;
/// The maximum number of different codes in one student's file.
pub(super) const FILE_CODES_MAX: usize = 100;

/// The reason why a file was not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum Unread {
    #[error("it is not text; pictures and PDF files are not read")]
    NoText,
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

/// A file after decoding.
#[derive(Clone, Debug)]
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
}

/// All files that were handed in.
#[derive(Debug, Default)]
pub(super) struct Documents {
    pub(super) list: Vec<Document>,
    /// The number of bytes that were read or unpacked from files that are not large.
    bytes: usize,
    large_bytes: usize,
}

impl Documents {
    /// Adds a file, or the files in an archive. It is an error if a table or an archive that the teacher has selected
    /// can't be read. Any other such file may be one student's, and is added with the cause.
    pub(super) fn add(&mut self, path: &str, bytes: &[u8], in_folder: bool) -> Result<(), String> {
        let path = path.replace('\\', "/");
        let most = bytes_max(&path);
        let fits = if bytes.len() > most {
            Err(Unread::TooLong(most))
        } else if is_archive(bytes) {
            Ok(())
        } else {
            self.count(bytes.len())
        };
        self.add_nested(
            path.trim_start_matches("./"),
            fits.map(|()| bytes),
            in_folder,
            0,
        )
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
        if self.list.len() >= FILES_MAX {
            return Err(format!("there are more than {FILES_MAX} files"));
        }
        let kind = extension(path);
        let text = match (bytes, &*kind) {
            (Err(unread), _) => Err(unread),
            (_, "xls" | "ods" | "numbers") => Err(Unread::Spreadsheet),
            (_, "pptx" | "pages") => Err(Unread::NoText),
            (Ok(bytes), "docx" | "odt") => self.document_text(bytes, &kind),
            (Ok(bytes), "xlsx") => xlsx::first_sheet(&mut |name| self.part(bytes, name)),
            (Ok(bytes), _) if is_archive(bytes) && depth < DEPTH_MAX => {
                match members(bytes).filter(|members| !members.is_empty()) {
                    Some(members) if in_folder && members.len() > FILES_MAX / 4 => {
                        Err(Unread::TooManyFiles)
                    }
                    Some(members) => return self.add_archive(path, members, depth),
                    None if in_folder => Err(Unread::Damaged),
                    None => return Err("this zip archive is damaged or empty".into()),
                }
            }
            (Ok(bytes), _) => decode(bytes).ok_or(Unread::NoText),
        };
        let text = text.and_then(|text| limited(text, path, in_folder));
        let unread = text.as_ref().err().copied();
        if let Some(unread) = unread
            && !in_folder
            && (is_table(path) || kind == "zip" || unread == Unread::Spreadsheet)
        {
            return Err(unread.to_string());
        }
        let text = text.unwrap_or_default();
        self.list.push(Document {
            path: path.to_owned(),
            is_plain_utf_8: Ok(text.as_bytes()) == bytes,
            text,
            unread,
            in_folder,
        });
        Ok(())
    }

    /// Adds the files of an archive in the order of their names.
    fn add_archive(
        &mut self,
        path: &str,
        mut members: Vec<Member>,
        depth: usize,
    ) -> Result<(), String> {
        members.sort_by(|one, other| one.name.cmp(&other.name));
        let folder = without_extension(path);
        for member in members {
            let bytes = self.unpack(&member);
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

    /// Returns the text of a `.docx` or `.odt` file.
    fn document_text(&mut self, bytes: &[u8], kind: &str) -> Result<String, Unread> {
        let xml = self.part(
            bytes,
            if kind == "odt" {
                "content.xml"
            } else {
                "word/document.xml"
            },
        )?;
        let lines = xml.replace("</w:p>", "\n").replace("</text:p>", "\n");
        Ok(without_markup(&lines, ""))
    }

    /// Returns the text of one file in an archive.
    fn part(&mut self, archive: &[u8], name: &str) -> Result<String, Unread> {
        let mut members = members(archive).into_iter().flatten();
        let member = members.find(|member| member.name.eq_ignore_ascii_case(name));
        decode(&self.unpack(&member.ok_or(Unread::Damaged)?)?).ok_or(Unread::Damaged)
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

/// Returns a text that can be split into lines and cells in little memory. A larger text is reduced to its codes,
/// unless it may hold the codes of several students.
fn limited(text: String, path: &str, in_folder: bool) -> Result<String, Unread> {
    let starts = codes::starts(&text).take(LINES_MAX + 1).count();
    if starts > LINES_MAX {
        return Err(Unread::TooManyCodes);
    }
    let may_be_class = is_mail(path)
        || starts > 1 && is_table(path)
        || !in_folder && (starts > 1 || is_table(path));
    let text = if may_be_class {
        lines::shortened(&text)
    } else {
        text
    };
    let lines_max = if in_folder && is_table(path) {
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

fn is_archive(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04")
}

/// True if the extension of a path is that of a table.
pub(super) fn is_table(path: &str) -> bool {
    ["csv", "tsv", "xlsx"].contains(&&*extension(path))
}

pub(super) fn is_mail(path: &str) -> bool {
    ["eml", "mbox"].contains(&&*extension(path))
}

/// A file in a zip archive.
struct Member<'a> {
    name: String,
    method: CompressionMethod,
    packed: &'a [u8],
    /// The number of bytes after unpacking.
    size: usize,
}

/// Returns the files of a zip archive, or `None` if it is damaged.
fn members(bytes: &[u8]) -> Option<Vec<Member<'_>>> {
    let archive = ZipArchive::from_slice(bytes).ok()?;
    let mut entries = archive.entries();
    let mut members = Vec::new();
    while let Some(entry) = entries.next_entry().ok()? {
        if entry.is_dir() {
            continue;
        }
        let (start, end) = archive
            .get_entry(entry.wayfinder())
            .ok()?
            .compressed_data_range();
        members.push(Member {
            name: encoding::file_name(entry.file_path().as_bytes()).replace('\\', "/"),
            method: entry.compression_method(),
            packed: bytes.get(usize::try_from(start).ok()?..usize::try_from(end).ok()?)?,
            size: usize::try_from(entry.uncompressed_size_hint()).unwrap_or(usize::MAX),
        });
    }
    Some(members)
}

/// True for hidden files (whose names begin with a dot), and for the other files that macOS and Windows put
/// into folders and archives.
fn is_system_file(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or_default();
    name.starts_with('.')
        || name.starts_with("~$")
        || ["Thumbs.db", "desktop.ini"].contains(&name)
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
