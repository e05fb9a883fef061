//! Lists the author's files, and reads those that are pages.
//!
//! A *page* is a file of Markdown or HTML. The other files, such as images, are listed too, because `--out` copies them.
//!
//! A *block* is a story or a table in a page. The *copy* is the folder that `raftarium notes --out` writes.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::io;
use std::path::{Component, Path, PathBuf};

use super::manifest::Origin;
use super::pages::encoding::PageEncoding;
use super::pages::page::NotesPage;
use super::pages::tag_mistakes::TagSyntax;
use super::pages::{html, markdown};
use super::private::{LeftOut, Privacy, PrivacyCheck};
use super::walk::FolderWalk;
use super::{AdapterError, Host, PathKind};

const PAGE_MIB_MAX: u64 = 64;
const PAGE_BYTES_MAX: u64 = PAGE_MIB_MAX * 1024 * 1024;
/// Any space or punctuation mark may be markup, for which the parsers take up to 300 bytes. This limit keeps them under
/// 2 GB, and still allows a long page whose bulk is embedded pictures.
const PAGE_MILLION_SIGNS_MAX: usize = 3;
const MARKDOWN: [&str; 7] = ["md", "markdown", "mdown", "mkd", "mdx", "qmd", "rmd"];
const HTML: [&str; 3] = ["html", "htm", "xhtml"];

/// The files that the arguments name or contain.
pub(super) struct Sources {
    /// The absolute path of the nearest folder that holds all arguments.
    pub(super) base: PathBuf,
    /// Each file once, by its path in the copy.
    pub(super) files: BTreeMap<PathBuf, NotesFile>,
    /// The private files and folders, by their paths below the base.
    pub(super) left_out: BTreeMap<PathBuf, LeftOut>,
    /// The files that are left out only because they hold solutions, by the same paths.
    exercises: BTreeMap<PathBuf, NotesFile>,
    /// For a copy, the paths of all `files` and `exercises` in it, by their [`identity`].
    places: BTreeMap<(PathBuf, OsString), PathBuf>,
}

impl Sources {
    /// Returns the reason why a path in the copy, or the outermost folder around it, is left out.
    pub(super) fn privacy_of(&self, relative: &Path) -> Option<Privacy> {
        let entries = relative
            .ancestors()
            .filter_map(|path| self.left_out.get(path));
        entries.last().map(|entry| entry.privacy)
    }

    /// True if the copy has this file, or a file in this folder.
    pub(super) fn has_file_within(&self, relative: &Path) -> bool {
        let next = self.files.range(relative.to_owned()..).next();
        next.is_some_and(|(path, _)| path.starts_with(relative))
    }

    /// Returns the path that a file has in the copy, or would have if it held no solutions.
    pub(super) fn place_of(&self, host: &dyn Host, path: &Path) -> Option<&Path> {
        self.places
            .get(&identity(host, path)?)
            .map(PathBuf::as_path)
    }

    /// True if the copy has this file, because an argument names the file itself.
    pub(super) fn is_named(&self, host: &dyn Host, path: &Path) -> bool {
        let file = self
            .place_of(host, path)
            .and_then(|place| self.files.get(place));
        file.is_some_and(|file| file.is_named)
    }

    /// Adds a file to the copy, if it was left out only because it holds solutions.
    pub(super) fn permit_exercise(&mut self, relative: &Path) {
        if let Some((relative, file)) = self.exercises.remove_entry(relative) {
            self.left_out.remove(&relative);
            self.files.insert(relative, file);
        }
    }

    pub(super) fn has_private_exercises(&self) -> bool {
        !self.exercises.is_empty()
    }
}

/// Returns a file's canonical path and its name. A link of another name is another file in the copy.
fn identity(host: &dyn Host, path: &Path) -> Option<(PathBuf, OsString)> {
    Some((host.canonical(path).ok()?, path.file_name()?.into()))
}

/// One of the author's files: a page, or anything else that the copy needs.
pub(super) struct NotesFile {
    /// The path as the author would write it.
    pub(super) path: PathBuf,
    /// The path in the copy, which begins at the nearest folder that holds all sources.
    pub(super) relative: PathBuf,
    pub(super) origin: Origin,
    /// True if an argument is this file, and not only a folder around it.
    is_named: bool,
}

impl NotesFile {
    pub(super) fn is_restructured_text(&self) -> bool {
        extension_of(&self.path).as_deref() == Some("rst")
    }

    pub(super) fn tag_syntax(&self) -> TagSyntax {
        match extension_of(&self.path).as_deref() {
            Some("mdx" | "xhtml") => TagSyntax::SelfClosing,
            _ => TagSyntax::Html,
        }
    }

    /// Reads a page, and finds its blocks. Returns nothing for a file that is no page.
    pub(super) fn read_if_page(
        &self,
        host: &dyn Host,
    ) -> Result<Option<(NotesPage, PageEncoding)>, AdapterError> {
        let Some(read_page) = reader_for(&self.path) else {
            return Ok(None);
        };
        // On other systems' disks, macOS keeps the attributes of `a.md` in the binary file `._a.md`.
        let name = self.path.file_name().unwrap_or_default();
        if name.as_encoded_bytes().starts_with(b"._") {
            return Ok(None);
        }
        if let Ok(PathKind::File { bytes }) = host.inspect(&self.path)
            && bytes > PAGE_BYTES_MAX
        {
            let reason = format!("a page may have at most {PAGE_MIB_MAX} MiB");
            return Err(AdapterError::file(&self.path, reason));
        }
        let bytes = host
            .read(&self.path)
            .map_err(|error| AdapterError::unread(&self.path, &error))?;
        let encoding = PageEncoding::of(&bytes);
        let Some(text) = encoding.decode(&bytes) else {
            return Err(AdapterError::file(
                &self.path,
                raftarium_input::NotTextError,
            ));
        };
        let is_sign = |byte: &u8| byte.is_ascii() && !byte.is_ascii_alphanumeric();
        if text.bytes().filter(is_sign).count() > PAGE_MILLION_SIGNS_MAX * 1_000_000 {
            let reason = format!(
                "a page may have at most {PAGE_MILLION_SIGNS_MAX} million spaces and punctuation marks; divide it"
            );
            return Err(AdapterError::file(&self.path, reason));
        }
        let mut page = read_page(text);
        if encoding == PageEncoding::Unknown {
            refuse_blocks_beyond_ascii(&mut page);
        }
        Ok(Some((page, encoding)))
    }
}

/// Lists the files of the arguments. The list for a copy lacks the private files, and an argument may be any file.
///
/// For example, `course/one/a.md` and `course/two` have the base `course`. So the copy has `one/a.md` and `two/…`.
pub(super) fn list(
    host: &dyn Host,
    arguments: &[PathBuf],
    is_for_copy: bool,
) -> Result<Sources, AdapterError> {
    let mut folders = Vec::new();
    for argument in arguments {
        folders.push(folder_of(host, argument, is_for_copy)?);
    }
    let places = places_of(host, &folders)?;
    let mut base = places.first().cloned().unwrap_or_default();
    for (place, argument) in places.iter().zip(arguments) {
        base = common_folder(&base, place, argument)?;
    }

    let absolute = |at: usize, path: &Path| -> PathBuf {
        let below = relative_to(folders[at], path);
        places[at].components().chain(below.components()).collect()
    };
    let mut privacy = PrivacyCheck::new(host);
    let mut named = BTreeSet::new();
    for (at, argument) in arguments.iter().enumerate() {
        let own = absolute(at, argument);
        privacy.expect(&base, &own);
        named.insert(own);
    }

    let mut files = BTreeMap::new();
    let mut left_out = BTreeMap::new();
    let mut exercises = BTreeMap::new();
    let mut walk = FolderWalk::new(host, is_for_copy);
    for (at, argument) in arguments.iter().enumerate() {
        let own = absolute(at, argument);
        let is_private = is_for_copy && privacy.within(&base, &own)?.is_some();
        let root = if is_private { &own } else { &base };
        let file_at = |path: PathBuf| {
            let source = absolute(at, &path);
            let root = root.clone();
            NotesFile {
                path,
                relative: relative_to(&base, &source).into(),
                is_named: named.contains(&source),
                origin: Origin { source, root },
            }
        };
        for file in walk.files_at(argument)?.into_iter().map(file_at) {
            // Two arguments may reach the same file by different paths. The first spelling is kept for messages.
            files.entry(file.relative.clone()).or_insert(file);
        }
        for (path, entry) in walk.left_out.drain(..) {
            let file = file_at(path);
            let relative = file.relative.clone();
            if entry.privacy == Privacy::Solution {
                exercises.insert(relative.clone(), file);
            }
            left_out.insert(relative, entry);
        }
    }
    left_out.retain(|path, _| !files.contains_key(path) && !named.contains(&base.join(path)));
    exercises.retain(|path, _| left_out.contains_key(path));
    let mut places = BTreeMap::new();
    if is_for_copy {
        for (relative, file) in exercises.iter().chain(&files) {
            places.extend(identity(host, &file.path).map(|key| (key, relative.clone())));
        }
    }
    Ok(Sources {
        base,
        files,
        left_out,
        exercises,
        places,
    })
}

/// Returns the absolute path of each folder. A link within another of these folders keeps its place there, because the
/// pages refer to that place.
fn places_of(host: &dyn Host, folders: &[&Path]) -> Result<Vec<PathBuf>, AdapterError> {
    let mut real_paths = Vec::new();
    for folder in folders {
        let real = absolute(host, folder).map_err(|error| AdapterError::unread(folder, &error))?;
        real_paths.push(real);
    }
    let known: BTreeSet<&PathBuf> = real_paths.iter().collect();
    let place_below = |outer: &Path, folder: &Path| {
        let real = absolute(host, outer).ok()?;
        let rest = relative_to(outer, folder).components();
        let leads_down = rest
            .clone()
            .all(|name| matches!(name, Component::Normal(_)));
        (leads_down && known.contains(&real)).then(|| real.components().chain(rest).collect())
    };
    let places = folders.iter().zip(&real_paths).map(|(folder, real)| {
        let parents = folder.ancestors().skip(1);
        let outermost = parents
            .filter_map(|outer| place_below(outer, folder))
            .last();
        outermost.unwrap_or_else(|| real.clone())
    });
    Ok(places.collect())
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

fn absolute(host: &dyn Host, folder: &Path) -> io::Result<PathBuf> {
    // The folder of a bare name is empty, and must be spelled `.` here.
    if folder == Path::new("") {
        return host.canonical(Path::new("."));
    }
    host.canonical(folder)
}

fn relative_to<'a>(folder: &Path, file: &'a Path) -> &'a Path {
    file.strip_prefix(folder)
        .expect("the folder holds the file")
}

/// Returns the nearest folder that holds both folders. If there is none, the error names `argument`.
fn common_folder(one: &Path, other: &Path, argument: &Path) -> Result<PathBuf, AdapterError> {
    match one.ancestors().find(|parent| other.starts_with(parent)) {
        // Wasm takes `C:/a` and `D:/b` for relative paths, which have the empty path in common.
        Some(common) if common != Path::new("") => Ok(common.into()),
        _ => Err(AdapterError::file(
            argument,
            "all notes must be on one drive",
        )),
    }
}

/// Returns a folder itself, or the folder of a file. Only a copy has a use for a file that is no page.
fn folder_of<'a>(
    host: &dyn Host,
    argument: &'a Path,
    is_for_copy: bool,
) -> Result<&'a Path, AdapterError> {
    let kind = host
        .inspect(argument)
        .map_err(|error| AdapterError::unread(argument, &error))?;
    if kind == PathKind::Folder {
        return Ok(argument);
    }
    if !is_for_copy && reader_for(argument).is_none() {
        let reason = "this is not Markdown or HTML, by its name; for a file with one story or table, use `story` or `figure`";
        return Err(AdapterError::file(argument, reason));
    }
    Ok(argument.parent().unwrap_or(argument))
}

/// Chooses the reader of a page by its extension.
fn reader_for(path: &Path) -> Option<fn(String) -> NotesPage> {
    let extension = extension_of(path)?;
    if MARKDOWN.contains(&extension.as_str()) {
        Some(markdown::read)
    } else if HTML.contains(&extension.as_str()) {
        Some(html::read)
    } else {
        None
    }
}

fn extension_of(path: &Path) -> Option<String> {
    Some(path.extension()?.to_str()?.to_ascii_lowercase())
}
