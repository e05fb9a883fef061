//! Lists the files of a zip archive.

use rawzip::{CompressionMethod, ZipArchive};

use super::encoding::{Encoding, OF_FILE_NAMES};

/// The contents of a zip archive.
pub(super) struct Archive<'a> {
    /// The files, in the order of their names.
    pub(super) members: Vec<Member<'a>>,
    /// The guessed encoding of the names with examples, unless all names are in UTF-8.
    pub(super) guess: Option<String>,
}

/// A file in a zip archive.
pub(super) struct Member<'a> {
    pub(super) name: String,
    pub(super) method: CompressionMethod,
    pub(super) packed: &'a [u8],
    /// The number of bytes after unpacking.
    pub(super) size: usize,
}

pub(super) fn is_archive(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04")
}

impl<'a> Archive<'a> {
    /// Returns `None` if the archive is damaged or empty.
    pub(super) fn read(bytes: &'a [u8]) -> Option<Self> {
        let archive = ZipArchive::from_slice(bytes).ok()?;
        // One name is too short to show its encoding, so the guess is made from all of them.
        let (mut entries, mut names) = (archive.entries(), Vec::new());
        while let Some(entry) = entries.next_entry().ok()? {
            if str::from_utf8(entry.file_path().as_bytes()).is_err() {
                names.extend(entry.file_path().as_bytes().iter().chain(b"\n"));
            }
        }
        let encoding = (!names.is_empty()).then(|| Encoding::guess(&names, &OF_FILE_NAMES));
        let (mut entries, mut members) = (archive.entries(), Vec::new());
        while let Some(entry) = entries.next_entry().ok()? {
            if entry.is_dir() {
                continue;
            }
            let (start, end) = archive
                .get_entry(entry.wayfinder())
                .ok()?
                .compressed_data_range();
            let path = entry.file_path();
            let name = match str::from_utf8(path.as_bytes()) {
                Ok(name) => name.to_owned(),
                Err(_) => encoding?.decode(path.as_bytes()),
            };
            members.push(Member {
                name: name.replace('\\', "/"),
                method: entry.compression_method(),
                packed: bytes.get(usize::try_from(start).ok()?..usize::try_from(end).ok()?)?,
                size: usize::try_from(entry.uncompressed_size_hint()).unwrap_or(usize::MAX),
            });
        }

        members.sort_by(|one, other| one.name.cmp(&other.name));
        let guess = encoding.map(|encoding| encoding.with_examples(&encoding.decode(&names)));
        (!members.is_empty()).then_some(Self { members, guess })
    }

    pub(super) fn find(&self, name: &str) -> Option<&Member<'a>> {
        self.members
            .iter()
            .find(|member| member.name.eq_ignore_ascii_case(name))
    }
}
