//! Lists the author's files, and reads those that are pages.
//!
//! A *page* is a file of Markdown or HTML. The other files, such as images, are listed too, because `--out` copies them.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use walkdir::{DirEntry, WalkDir};

use super::encoding::PageEncoding;
use super::manifest::{CopyManifest, MANIFEST};
use super::page::NotesPage;
use super::{html, markdown};
use crate::cli::{CliError, files};

const PAGE_MIB_MAX: u64 = 256;
const PAGE_BYTES_MAX: u64 = PAGE_MIB_MAX * 1024 * 1024;
const MARKDOWN: [&str; 7] = ["md", "markdown", "mdown", "mkd", "mdx", "qmd", "rmd"];
const HTML: [&str; 3] = ["html", "htm", "xhtml"];
/// Tools keep their own files in folders of these names.
const SKIPPED: [&str; 5] = [".git", ".hg", ".jj", ".svn", "node_modules"];
/// A folder with one of these files is a cache, or an environment of Python.
const SKIPPED_WITH: [&str; 2] = ["CACHEDIR.TAG", "pyvenv.cfg"];

/// One of the author's files: a page, or anything else that the copy needs.
pub(super) struct NotesFile {
    /// The path as the author would write it.
    pub(super) path: PathBuf,
    /// The path in the copy, which begins at the nearest folder that holds all sources.
    pub(super) relative: PathBuf,
}

impl NotesFile {
    /// Reads a page, and finds its blocks. Returns nothing for a file that is no page.
    pub(super) fn read_if_page(&self) -> Result<Option<(NotesPage, PageEncoding)>, CliError> {
        let Some(read_page) = reader_for(&self.path) else {
            return Ok(None);
        };
        if fs::metadata(&self.path).is_ok_and(|file| file.len() > PAGE_BYTES_MAX) {
            let reason = format!("a page may have at most {PAGE_MIB_MAX} MiB");
            return Err(CliError::file(&self.path, reason));
        }
        let bytes = fs::read(&self.path).map_err(|error| unread(&self.path, &error))?;
        let encoding = PageEncoding::of(&bytes);
        let Some(text) = encoding.decode(&bytes) else {
            return Err(CliError::file(&self.path, "this text in UTF-16 is damaged"));
        };
        let mut page = read_page(text);
        if encoding == PageEncoding::Unknown {
            refuse_blocks_beyond_ascii(&mut page);
        }
        Ok(Some((page, encoding)))
    }
}

/// Returns each file that the arguments name or contain, once and in the order of the paths.
///
/// For example, `course/one/a.md` and `course/two` have the base `course`. So the copy has `one/a.md` and `two/…`.
pub(super) fn list(arguments: &[PathBuf]) -> Result<Vec<NotesFile>, CliError> {
    let mut by_absolute_path = BTreeMap::new();
    let mut base: Option<PathBuf> = None;
    let mut earlier_copies = BTreeSet::new();
    for argument in arguments {
        let folder = folder_of(argument)?;
        let absolute_folder = absolute(folder).map_err(|error| unread(argument, &error))?;
        for path in walk(argument, &mut earlier_copies)? {
            let absolute_path = absolute_folder.join(relative_to(folder, &path));
            by_absolute_path.entry(absolute_path).or_insert(path);
        }
        base = match base {
            None => Some(absolute_folder),
            Some(so_far) => Some(common_folder(&so_far, &absolute_folder, argument)?),
        };
    }
    let base = base.unwrap_or_default();
    let mut files = Vec::new();
    for (absolute_path, path) in by_absolute_path {
        let relative = relative_to(&base, &absolute_path);
        files.push(NotesFile { path, relative });
    }
    Ok(files)
}

/// Returns the error for a file that cannot be read.
pub(super) fn unread(path: &Path, error: &io::Error) -> CliError {
    CliError::file(path, files::unread(error))
}

/// Gives an error to each block with a character beyond ASCII, which could be drawn wrongly in an unknown encoding.
fn refuse_blocks_beyond_ascii(page: &mut NotesPage) {
    for block in &mut page.blocks {
        if !page.text[block.range.clone()].is_ascii() {
            let reason =
                "The encoding of this block's characters is unknown. Save the file as UTF-8.";
            block.error = Some(reason);
        }
    }
}

fn absolute(folder: &Path) -> io::Result<PathBuf> {
    // The folder of a bare name is empty, and must be spelled `.` here.
    fs::canonicalize(Path::new(".").join(folder))
}

fn relative_to(folder: &Path, file: &Path) -> PathBuf {
    file.strip_prefix(folder)
        .expect("the folder holds the file")
        .into()
}

/// Returns the nearest folder that holds both folders. If there is none, the error names `argument`.
fn common_folder(one: &Path, other: &Path, argument: &Path) -> Result<PathBuf, CliError> {
    match one.ancestors().find(|parent| other.starts_with(parent)) {
        Some(common) => Ok(common.into()),
        None => Err(CliError::file(argument, "all notes must be on one drive")),
    }
}

/// Returns a folder itself, or the folder of a page. Any other argument is an error.
fn folder_of(argument: &Path) -> Result<&Path, CliError> {
    let metadata = fs::metadata(argument).map_err(|error| unread(argument, &error))?;
    if metadata.is_dir() {
        return Ok(argument);
    }
    if reader_for(argument).is_none() {
        let reason = "this is not Markdown or HTML, by its name; for a file with one story or table, use `story` or `figure`";
        return Err(CliError::file(argument, reason));
    }
    Ok(argument.parent().unwrap_or(argument))
}

/// Returns the author's files below a path.
///
/// An earlier `--out` may have written into the notes. The files in its manifest are added to `earlier_copies`, so
/// that this walk and later ones leave them out. The manifest of `root` itself is ignored, since the user has named
/// that folder.
fn walk(root: &Path, earlier_copies: &mut BTreeSet<PathBuf>) -> Result<Vec<PathBuf>, CliError> {
    let mut files = Vec::new();
    for entry in entries_below(root)? {
        let path = entry.path();
        if entry.file_type().is_dir() && path != root {
            earlier_copies.extend(CopyManifest::of(path).files().map(|file| path.join(file)));
        } else if entry.file_type().is_file() && !earlier_copies.contains(path) {
            files.push(path.into());
        }
    }
    Ok(files)
}

/// Returns a path and everything below it, except what belongs to tools. A folder comes before its files.
fn entries_below(root: &Path) -> Result<Vec<DirEntry>, CliError> {
    let mut entries = Vec::new();
    let all = WalkDir::new(root).follow_links(true).into_iter();
    for entry in all.filter_entry(|entry| entry.path() == root || !belongs_to_tool(entry)) {
        match entry {
            Ok(entry) => entries.push(entry),
            Err(error) => fail_unless_broken_link(&error, root)?,
        }
    }
    Ok(entries)
}

/// A broken link hides no notes, and so is no error.
fn fail_unless_broken_link(error: &walkdir::Error, root: &Path) -> Result<(), CliError> {
    match error.io_error() {
        // The link leads in a circle.
        None => Ok(()),
        // The link leads nowhere, like those that Emacs makes for its locks.
        Some(cause) if cause.kind() == ErrorKind::NotFound => Ok(()),
        Some(cause) => Err(unread(error.path().unwrap_or(root), cause)),
    }
}

fn belongs_to_tool(entry: &DirEntry) -> bool {
    let name = entry.file_name();
    if name == MANIFEST || SKIPPED.iter().any(|skipped| name == *skipped) {
        return true;
    }
    let has_file = |file: &&str| entry.path().join(file).exists();
    entry.file_type().is_dir() && SKIPPED_WITH.iter().any(has_file)
}

/// Chooses the reader of a page by its extension.
fn reader_for(path: &Path) -> Option<fn(String) -> NotesPage> {
    let extension = path.extension()?.to_str()?.to_ascii_lowercase();
    if MARKDOWN.contains(&extension.as_str()) {
        Some(markdown::read)
    } else if HTML.contains(&extension.as_str()) {
        Some(html::read)
    } else {
        None
    }
}
