//! Lists the files of a zip archive.

use std::collections::BTreeMap;

use raftarium_input::decode_lossy;
use rawzip::{CompressionMethod, ZipArchive};

use crate::lines::PATTERNS;

/// The contents of a zip archive.
pub(super) struct Archive<'a> {
    /// The files, in the order of their names.
    pub(super) members: Vec<Member<'a>>,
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
        let names = Names::of(&archive)?;
        let (mut entries, mut members) = (archive.entries(), Vec::new());
        while let Some(entry) = entries.next_entry().ok()? {
            if entry.is_dir() {
                continue;
            }
            let (start, end) = archive
                .get_entry(entry.wayfinder())
                .ok()?
                .compressed_data_range();
            members.push(Member {
                name: names.path(entry.file_path().as_bytes()),
                method: entry.compression_method(),
                packed: bytes.get(usize::try_from(start).ok()?..usize::try_from(end).ok()?)?,
                size: usize::try_from(entry.uncompressed_size_hint()).unwrap_or(usize::MAX),
            });
        }

        members.sort_by(|one, other| one.name.cmp(&other.name));
        (!members.is_empty()).then_some(Self { members })
    }

    pub(super) fn find(&self, name: &str) -> Option<&Member<'a>> {
        self.members
            .iter()
            .find(|member| member.name.eq_ignore_ascii_case(name))
    }
}

/// The names of an archive's files and folders, by their decoded text. It has `None` if several have that text.
struct Names(BTreeMap<String, Option<Vec<u8>>>);

impl Names {
    fn of(archive: &rawzip::ZipSliceArchive<&[u8]>) -> Option<Self> {
        let mut names = BTreeMap::new();
        let mut entries = archive.entries();
        while let Some(entry) = entries.next_entry().ok()? {
            for name in parts(entry.file_path().as_bytes()) {
                let text = decode_lossy(name).into_owned();
                let only = names.entry(text).or_insert_with(|| Some(name.to_vec()));
                only.take_if(|other| other != name);
            }
        }
        Some(Self(names))
    }

    /// Decodes a path. Windows writes it in an older encoding, so two students' folders may get the same text. Then a
    /// pattern stands for each byte beyond ASCII. Unlike a count, it stays the same when a later archive has more files.
    fn path(&self, bytes: &[u8]) -> String {
        let spelled = |&byte: &u8| match PATTERNS.clone().nth(byte.into()) {
            Some(pattern) if !byte.is_ascii() => pattern,
            _ => char::from(byte),
        };
        let names = parts(bytes).map(|name| {
            let text = decode_lossy(name);
            match self.0.get(&*text) {
                Some(None) => name.iter().map(spelled).collect(),
                _ => text.into_owned(),
            }
        });
        names.collect::<Vec<_>>().join("/")
    }
}

fn parts(path: &[u8]) -> impl Iterator<Item = &[u8]> {
    path.split(|byte| b"/\\".contains(byte))
}
