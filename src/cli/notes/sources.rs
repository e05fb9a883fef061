//! Lists the author's files, and reads those that are pages.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use encoding_rs::{UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use walkdir::{DirEntry, WalkDir};

use super::page::{Page, with_references};
use super::{html, markdown};
use crate::cli::{CliError, files};

/// The file in which a copy lists what was written into it.
pub(super) const MANIFEST: &str = ".raftarium-notes";
const PAGE_BYTES_MAX: u64 = 256 << 20;
const MARKDOWN: [&str; 7] = ["md", "markdown", "mdown", "mkd", "mdx", "qmd", "rmd"];
const HTML: [&str; 3] = ["html", "htm", "xhtml"];
/// Tools keep their own files in folders of these names.
const SKIPPED: [&str; 5] = [".git", ".hg", ".jj", ".svn", "node_modules"];
/// A folder with one of these files is a cache, or an environment of Python.
const SKIPPED_WITH: [&str; 2] = ["CACHEDIR.TAG", "pyvenv.cfg"];

pub(super) struct Source {
    /// The path as the author would write it.
    pub(super) path: PathBuf,
    /// The path in the copy, which begins at the nearest folder that holds all sources.
    pub(super) relative: PathBuf,
}

/// Returns each file once, in the order of the paths' names. The files of earlier copies are left out.
pub(super) fn list(paths: &[PathBuf]) -> Result<Vec<Source>, CliError> {
    let mut copied = BTreeSet::new();
    let (mut found, mut base) = (BTreeMap::new(), None::<PathBuf>);
    for path in paths {
        let is_folder = fs::metadata(path)
            .map_err(|error| unread(path, &error))?
            .is_dir();
        if !is_folder && reader_for(path).is_none() {
            let reason = "this is not Markdown or HTML, by its name; for a file with one story or table, use `story` or `figure`";
            return Err(CliError::file(path, reason));
        }
        let folder = path.parent().filter(|_| !is_folder).unwrap_or(path);
        let whole =
            fs::canonicalize(Path::new(".").join(folder)).map_err(|error| unread(path, &error))?;
        let entries = WalkDir::new(path).follow_links(true).into_iter();
        for entry in entries.filter_entry(|entry| !is_skipped(entry)) {
            match entry {
                Ok(entry) if entry.file_type().is_dir() && entry.depth() > 0 => {
                    copied.extend(
                        manifest_in(entry.path())
                            .keys()
                            .map(|name| entry.path().join(name)),
                    );
                }
                Ok(entry) if entry.file_type().is_file() && !copied.contains(entry.path()) => {
                    let inner = entry
                        .path()
                        .strip_prefix(folder)
                        .expect("the walk began there");
                    found
                        .entry(whole.join(inner))
                        .or_insert_with(|| entry.into_path());
                }
                // A link that leads nowhere or in a circle hides no notes. Emacs makes the first kind for its locks.
                Err(error) => {
                    if let Some(cause) = error
                        .io_error()
                        .filter(|it| it.kind() != ErrorKind::NotFound)
                    {
                        return Err(unread(error.path().unwrap_or(path), cause));
                    }
                }
                Ok(_) => {}
            }
        }
        let common = whole
            .ancestors()
            .find(|folder| base.as_ref().is_none_or(|base| base.starts_with(folder)));
        base = Some(
            common
                .ok_or_else(|| CliError::file(path, "all notes must be on one drive"))?
                .into(),
        );
    }
    let depth = base.unwrap_or_default().components().count();
    Ok(found
        .into_iter()
        .map(|(whole, path)| Source {
            path,
            relative: whole.components().skip(depth).collect(),
        })
        .collect())
}

/// Returns the checksum of each file that copies have written into a folder, by its path there.
pub(super) fn manifest_in(folder: &Path) -> BTreeMap<String, String> {
    serde_json::from_slice(&fs::read(folder.join(MANIFEST)).unwrap_or_default()).unwrap_or_default()
}

fn is_skipped(entry: &DirEntry) -> bool {
    let is_generated = || {
        SKIPPED_WITH
            .iter()
            .any(|mark| entry.path().join(mark).exists())
    };
    let name = entry.file_name();
    entry.depth() > 0
        && (name == MANIFEST
            || SKIPPED.iter().any(|it| name == *it)
            || entry.file_type().is_dir() && is_generated())
}

fn reader_for(path: &Path) -> Option<fn(String) -> Page> {
    let extension = path.extension()?.to_str()?.to_ascii_lowercase();
    if MARKDOWN.contains(&&*extension) {
        return Some(markdown::read);
    }
    HTML.contains(&&*extension).then_some(html::read)
}

pub(super) fn unread(path: &Path, error: &io::Error) -> CliError {
    CliError::file(path, files::unread(error))
}

impl Source {
    /// Returns nothing for a file that is no page.
    pub(super) fn read(&self) -> Result<Option<(Page, Encoding)>, CliError> {
        let Some(read) = reader_for(&self.path) else {
            return Ok(None);
        };
        if fs::metadata(&self.path).is_ok_and(|file| file.len() > PAGE_BYTES_MAX) {
            return Err(CliError::file(
                &self.path,
                format!("a page may have at most {} MiB", PAGE_BYTES_MAX >> 20),
            ));
        }
        let bytes = fs::read(&self.path).map_err(|error| unread(&self.path, &error))?;
        let marked = encoding_rs::Encoding::for_bom(&bytes).map_or(UTF_8, |(encoding, _)| encoding);
        if let Some(text) = marked.decode_without_bom_handling_and_without_replacement(&bytes) {
            return Ok(Some((read(text.into_owned()), Encoding(marked))));
        }
        if marked != UTF_8 {
            return Err(CliError::file(&self.path, "this text in UTF-16 is damaged"));
        }
        // This encoding has a character for every byte, so the text around the blocks survives in any older encoding.
        let mut page = read(
            WINDOWS_1252
                .decode_without_bom_handling(&bytes)
                .0
                .into_owned(),
        );
        for found in page
            .blocks
            .iter_mut()
            .filter(|found| !page.text[found.range.clone()].is_ascii())
        {
            found.flaw =
                Some("The encoding of this block's characters is unknown. Save the file as UTF-8.");
        }
        Ok(Some((page, Encoding(WINDOWS_1252))))
    }
}

/// The encoding in which a page was read. Its byte order mark is a part of its text.
pub(super) struct Encoding(&'static encoding_rs::Encoding);

impl Encoding {
    /// Prepares new markup for the page. If the page's real encoding is unknown, only ASCII is safe.
    pub(super) fn adapt(&self, markup: &str) -> String {
        with_references(markup, |sign| self.0 == WINDOWS_1252 && !sign.is_ascii())
    }

    pub(super) fn encode(&self, text: &str) -> Vec<u8> {
        if self.0 == UTF_16LE {
            text.encode_utf16().flat_map(u16::to_le_bytes).collect()
        } else if self.0 == UTF_16BE {
            text.encode_utf16().flat_map(u16::to_be_bytes).collect()
        } else {
            self.0.encode(text).0.into_owned()
        }
    }
}
