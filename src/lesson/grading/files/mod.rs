//! Turns files into texts: unpacks archives, and decodes the encodings that spreadsheets write.

use std::borrow::Cow;
use std::io::Read as _;

use miniz_oxide::inflate::decompress_to_vec_with_limit;
use rawzip::{CompressionMethod, ZipArchive};

use super::lines::without_markup;

/// The maximum size in bytes of a file that is not a zip archive, and of each file inside an archive.
pub const CODES_BYTES_MAX: usize = 16 * 1024 * 1024;
/// The maximum size of a zip archive, and of all files together after unpacking, in bytes.
const ALL_BYTES_MAX: usize = 256 * 1024 * 1024;
/// The maximum number of files, including those in archives.
pub const FILES_MAX: usize = 20_000;
/// The deepest nesting of archives: a platform's archive, a student's archive, and a Word document.
const DEPTH_MAX: usize = 3;
/// The maximum number of bytes below 9 (control characters) in the first 1,024 bytes of a text file. A file
/// with more is taken to be binary.
const CONTROLS_MAX: usize = 8;

/// The characters for the bytes 0x80 to 0x9f in Windows-1252. All other bytes are as in Latin-1.
const WINDOWS_1252: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ";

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
    /// The text, or `None` if the file is something else, such as a picture.
    pub(super) text: Option<String>,
    /// True if the teacher did not select this file directly, but a folder or an archive that contains it.
    pub(super) in_folder: bool,
    /// True if the file is in UTF-8 without a byte order mark.
    pub(super) is_plain_utf_8: bool,
}

/// All files that were handed in.
#[derive(Debug, Default)]
pub(super) struct Documents {
    pub(super) list: Vec<Document>,
    /// The number of bytes that were read or unpacked.
    bytes: usize,
}

impl Documents {
    /// Adds a file, or the files in an archive. A file that is too long is an error if the teacher selected
    /// it directly, and is otherwise added without a text.
    pub(super) fn add(&mut self, path: &str, bytes: &[u8], in_folder: bool) -> Result<(), String> {
        let path = path.replace('\\', "/");
        let most = bytes_max(&path);
        if bytes.len() > most && !in_folder {
            return Err(format!("it is too long; at most {most} bytes"));
        }
        let bytes = Some(bytes).filter(|bytes| bytes.len() <= most);
        self.add_nested(&path, bytes, in_folder, 0)
    }

    /// Adds a file that is inside `depth` archives. `bytes` is `None` if the file is too long or could not be
    /// unpacked.
    fn add_nested(
        &mut self,
        path: &str,
        bytes: Option<&[u8]>,
        in_folder: bool,
        depth: usize,
    ) -> Result<(), String> {
        if in_folder && is_system_file(path) {
            return Ok(());
        }
        if self.list.len() >= FILES_MAX {
            return Err(format!("there are more than {FILES_MAX} files"));
        }
        let kind = extension(path);
        let text = match (bytes, &*kind) {
            (_, "xlsx" | "xls" | "ods" | "numbers") if !in_folder => {
                return Err("a spreadsheet can't be read; save it as CSV".into());
            }
            (None, _) | (_, "xlsx" | "ods" | "pptx" | "pages" | "numbers") => None,
            (Some(bytes), "docx" | "odt") => self.document_text(bytes)?,
            (Some(bytes), _) if bytes.starts_with(b"PK\x03\x04") && depth < DEPTH_MAX => {
                if self.add_archive(path, bytes, depth)? {
                    return Ok(());
                } else if !in_folder {
                    return Err("this zip archive is damaged or empty".into());
                }
                None
            }
            (Some(bytes), _) => {
                self.count(if depth == 0 { bytes.len() } else { 0 })?;
                decode(bytes)
            }
        };
        let is_plain = |text: &String| Some(text.as_bytes()) == bytes;
        self.list.push(Document {
            path: path.to_owned(),
            is_plain_utf_8: text.as_ref().is_some_and(is_plain),
            text,
            in_folder,
        });
        Ok(())
    }

    /// Adds the files of an archive in the order of their names. Returns false if no file can be found in it.
    fn add_archive(&mut self, path: &str, bytes: &[u8], depth: usize) -> Result<bool, String> {
        let Some(mut members) = members(bytes).filter(|members| !members.is_empty()) else {
            return Ok(false);
        };
        members.sort_by(|one, other| one.name.cmp(&other.name));
        let folder = without_extension(path);
        for member in members {
            let bytes = self.unpack(&member)?;
            let path = format!("{folder}/{}", member.name);
            self.add_nested(&path, bytes.as_deref(), true, depth + 1)?;
        }
        Ok(true)
    }

    /// Returns the text of a `.docx` or `.odt` file.
    fn document_text(&mut self, bytes: &[u8]) -> Result<Option<String>, String> {
        let is_text =
            |member: &Member| ["word/document.xml", "content.xml"].contains(&&*member.name);
        let Some(member) = members(bytes).into_iter().flatten().find(is_text) else {
            return Ok(None);
        };
        let xml = self.unpack(&member)?.and_then(|bytes| decode(&bytes));
        let lines = xml.map(|xml| xml.replace("</w:p>", "\n").replace("</text:p>", "\n"));
        Ok(lines.map(|lines| without_markup(&lines, "")))
    }

    /// Returns the unpacked bytes of a file in an archive, or `None` if it is too long, damaged, encrypted or
    /// packed by an unknown method. Fails if all files together become too large.
    fn unpack<'a>(&mut self, member: &Member<'a>) -> Result<Option<Cow<'a, [u8]>>, String> {
        let size = member.size.min(CODES_BYTES_MAX + 1);
        if size > CODES_BYTES_MAX {
            return Ok(None);
        }
        self.count(size)?;
        let bytes = match member.method {
            CompressionMethod::STORE => Some(Cow::Borrowed(member.packed)),
            CompressionMethod::DEFLATE => {
                let unpacked = decompress_to_vec_with_limit(member.packed, size + 1);
                unpacked.ok().map(Cow::Owned)
            }
            _ => None,
        };
        Ok(bytes.filter(|bytes| bytes.len() == size))
    }

    fn count(&mut self, bytes: usize) -> Result<(), String> {
        self.bytes += bytes;
        if self.bytes > ALL_BYTES_MAX {
            return Err(format!("the files have more than {ALL_BYTES_MAX} bytes"));
        }
        Ok(())
    }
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
            name: utf8_or_legacy(entry.file_path().as_bytes().to_vec()).replace('\\', "/"),
            method: entry.compression_method(),
            packed: bytes.get(usize::try_from(start).ok()?..usize::try_from(end).ok()?)?,
            size: usize::try_from(entry.uncompressed_size_hint()).unwrap_or(usize::MAX),
        });
    }
    Some(members)
}

/// Returns the text of a file in UTF-8, UTF-16 or Windows-1252 without its byte order mark, or `None` if it is no text.
fn decode(bytes: &[u8]) -> Option<String> {
    let mut narrow = Vec::new();
    let mut reader = raftarium_input::utf_8(bytes).ok()?;
    reader.read_to_end(&mut narrow).ok()?;
    let controls = narrow.iter().take(1024).filter(|byte| **byte < b'\t');
    if narrow.starts_with(b"%PDF") || controls.count() > CONTROLS_MAX {
        return None;
    }
    let narrow = narrow
        .strip_prefix("\u{feff}".as_bytes())
        .unwrap_or(&narrow);
    Some(utf8_or_legacy(narrow.to_vec()))
}

/// Reads bytes as UTF-8, or else as Windows-1252.
fn utf8_or_legacy(bytes: Vec<u8>) -> String {
    let character = |&byte: &u8| {
        let index = byte.checked_sub(0x80).filter(|index| *index < 0x20);
        let special = index.and_then(|index| WINDOWS_1252.chars().nth(index.into()));
        special.unwrap_or(byte.into())
    };
    String::from_utf8(bytes)
        .unwrap_or_else(|error| error.as_bytes().iter().map(character).collect())
}

/// True for hidden files (whose names begin with a dot), and for the other files that macOS and Windows put
/// into folders and archives.
fn is_system_file(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or_default();
    name.starts_with('.')
        || ["Thumbs.db", "desktop.ini"].contains(&name)
        || path.contains("__MACOSX/")
}

/// Returns the extension of a path in lower case, or an empty text.
pub(super) fn extension(path: &str) -> String {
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
