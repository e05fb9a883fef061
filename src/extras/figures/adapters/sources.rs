//! Lists the author's files, and reads those that are pages.
//!
//! A *page* is a file of Markdown or HTML. The other files, such as images, are listed too, because `--out` copies them.
//!
//! A *block* is a story or a table in a page. The *copy* is the folder that `raftarium notes --out` writes.

use std::collections::BTreeMap;
use std::io;
use std::path::{Component, Path, PathBuf};

use super::manifest::Origin;
use super::pages::encoding::PageEncoding;
use super::pages::page::NotesPage;
use super::pages::tag_mistakes::TagSyntax;
use super::pages::{html, markdown};
use super::private::{LeftOut, PrivacyCheck};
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
    /// Each file once, in the order of the paths.
    pub(super) files: Vec<NotesFile>,
    /// The private files and folders, with their paths below the base.
    pub(super) left_out: Vec<LeftOut>,
}

/// One of the author's files: a page, or anything else that the copy needs.
pub(super) struct NotesFile {
    /// The path as the author would write it.
    pub(super) path: PathBuf,
    /// The path in the copy, which begins at the nearest folder that holds all sources.
    pub(super) relative: PathBuf,
    pub(super) origin: Origin,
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

    // Two arguments may reach the same file by different paths. The first spelling is kept for messages.
    let mut files = BTreeMap::new();
    let mut left_out = BTreeMap::new();
    let mut named = Vec::new();
    let mut walk = FolderWalk::new(host, is_for_copy);
    let mut privacy = PrivacyCheck::new(host);
    for ((argument, folder), place) in arguments.iter().zip(folders).zip(places) {
        let absolute = |path: &Path| -> PathBuf {
            let components = place
                .components()
                .chain(relative_to(folder, path).components());
            components.collect()
        };
        let own = absolute(argument);
        let is_private = is_for_copy && privacy.within(&base, &own)?.is_some();
        let root = if is_private { &own } else { &base };
        for path in walk.files_at(argument)? {
            let source = absolute(&path);
            let relative = relative_to(&base, &source).to_owned();
            let root = root.clone();
            files.entry(relative.clone()).or_insert(NotesFile {
                path,
                relative,
                origin: Origin { source, root },
            });
        }
        for mut entry in walk.left_out.drain(..) {
            entry.path = relative_to(&base, &absolute(&entry.path)).into();
            left_out.insert(entry.path.clone(), entry);
        }
        named.push(own);
    }
    left_out.retain(|path, _| !files.contains_key(path) && !named.contains(&base.join(path)));
    Ok(Sources {
        base,
        files: files.into_values().collect(),
        left_out: left_out.into_values().collect(),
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
    let place_below = |outer: &Path, folder: &Path| {
        let real = absolute(host, outer).ok()?;
        let rest = relative_to(outer, folder).components();
        let leads_down = rest
            .clone()
            .all(|name| matches!(name, Component::Normal(_)));
        (leads_down && real_paths.contains(&real)).then(|| real.components().chain(rest).collect())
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
