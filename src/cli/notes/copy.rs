//! Writes the copy of the notes. It replaces only files that an earlier copy wrote, and that are unchanged since.
//!
//! With `--out site`, the page `week1.md` becomes `site/week1.md` and pictures such as `site/raft-week1.md-1.svg`. The
//! *manifest* in that folder records a checksum for each written file, by which the next run recognises the file.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::BufReader;
use std::path::{Path, PathBuf};

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use super::manifest::{Checksums, CopyManifest, MANIFEST};
use super::sources::{NotesFile, unread};
use crate::cli::output::{Force, Output};
use crate::cli::{CliError, files};

const ESCAPED_IN_ADDRESS: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.');

/// The files to write. They are collected first, because an error in any block means that none is written.
#[derive(Default)]
pub(super) struct NotesCopy {
    files: Vec<CopiedFile>,
}

struct CopiedFile {
    /// The path within the copy.
    relative: PathBuf,
    contents: CopiedContents,
}

enum CopiedContents {
    SameAs(PathBuf),
    New(Vec<u8>),
}

impl NotesCopy {
    /// Adds a file that has no blocks.
    pub(super) fn add_unchanged(&mut self, source: &NotesFile) {
        self.files.push(CopiedFile {
            relative: source.relative.clone(),
            contents: CopiedContents::SameAs(source.path.clone()),
        });
    }

    /// Adds a page whose blocks have been replaced.
    pub(super) fn add_page(&mut self, source: &NotesFile, bytes: Vec<u8>) {
        self.files.push(CopiedFile {
            relative: source.relative.clone(),
            contents: CopiedContents::New(bytes),
        });
    }

    /// Puts a picture beside its page, and returns its address there.
    pub(super) fn add_image(&mut self, page: &NotesFile, number: usize, svg: &str) -> String {
        let page_name = page.relative.file_name().unwrap_or_default();
        // Jekyll publishes no file whose name begins with `_`, as that of a page may.
        let name = format!("raft-{}-{number}.svg", page_name.display());
        self.files.push(CopiedFile {
            relative: page.relative.with_file_name(&name),
            contents: CopiedContents::New(svg.into()),
        });
        format!("./{}", utf8_percent_encode(&name, ESCAPED_IN_ADDRESS))
    }

    /// Checks all files before it writes the first. A file that is already right is left alone.
    pub(super) fn write(
        &self,
        folder: &Path,
        sources: &[NotesFile],
        force: Force,
    ) -> Result<(), CliError> {
        self.check_names(folder, sources)?;
        let mut manifest = CopyManifest::of(folder);
        let mut outdated = Vec::new();
        for file in &self.files {
            let target = folder.join(&file.relative);
            let new = file.checksums()?;
            if let Some(old) = checksums_of_existing(&target)? {
                if old.exact == new.exact {
                    manifest.record(&file.relative, &new);
                    continue;
                }
                let is_from_earlier_copy = manifest.lists(&file.relative, &old);
                let differs_only_in_line_ends = old.without_returns == new.without_returns;
                let may_replace =
                    is_from_earlier_copy || differs_only_in_line_ends || force.is_given();
                if !may_replace {
                    let reason = "this file is not as an earlier copy left it, and would be replaced; give --out another folder, or add --force";
                    return Err(CliError::file(&target, reason));
                }
            }
            outdated.push((file, new));
        }

        for (file, checksums) in outdated {
            if let Err(error) = file.write_into(folder) {
                // The next run must recognise the files that were written. The first error is the one to report.
                let _ = save(&manifest, folder);
                return Err(error);
            }
            manifest.record(&file.relative, &checksums);
        }
        save(&manifest, folder)
    }

    /// Fails if a file would replace another of the copy, or a source. `--force` allows neither.
    fn check_names(&self, folder: &Path, sources: &[NotesFile]) -> Result<(), CliError> {
        let originals: BTreeSet<PathBuf> = sources
            .iter()
            .filter_map(|source| fs::canonicalize(&source.path).ok())
            .collect();
        let mut names = BTreeSet::new();
        for file in &self.files {
            let target = folder.join(&file.relative);
            if !names.insert(&file.relative) {
                let reason =
                    "a picture would get the name of this file of the notes; rename that file";
                return Err(CliError::file(&target, reason));
            }
            if fs::canonicalize(&target).is_ok_and(|path| originals.contains(&path)) {
                let reason = "the copy would replace its own source; give --out another folder";
                return Err(CliError::file(&target, reason));
            }
        }
        Ok(())
    }
}

impl CopiedFile {
    fn checksums(&self) -> Result<Checksums, CliError> {
        match &self.contents {
            CopiedContents::New(bytes) => Ok(Checksums::of(bytes.as_slice())?),
            CopiedContents::SameAs(source) => checksums_of_file(source),
        }
    }

    /// Writes the file. If that fails, an earlier version keeps its contents.
    fn write_into(&self, folder: &Path) -> Result<(), CliError> {
        let target = folder.join(&self.relative);
        files::make_folder(target.parent().unwrap_or(folder))?;
        let output = Output::in_copy(&target)?;
        match &self.contents {
            CopiedContents::New(bytes) => output.write(bytes),
            CopiedContents::SameAs(source) => output.copy_from(source),
        }
    }
}

fn save(manifest: &CopyManifest, folder: &Path) -> Result<(), CliError> {
    Output::in_copy(&folder.join(MANIFEST))?.write(manifest.to_json())
}

/// Returns nothing if the file is missing or empty, and so has nothing to lose.
fn checksums_of_existing(path: &Path) -> Result<Option<Checksums>, CliError> {
    match fs::metadata(path) {
        Ok(existing) if !existing.is_file() => {
            let reason =
                "this is no ordinary file, but the copy needs its name; give --out another folder";
            Err(CliError::file(path, reason))
        }
        Ok(existing) if existing.len() > 0 => Ok(Some(checksums_of_file(path)?)),
        _ => Ok(None),
    }
}

fn checksums_of_file(path: &Path) -> Result<Checksums, CliError> {
    File::open(path)
        .and_then(|file| Checksums::of(BufReader::new(file)))
        .map_err(|error| unread(path, &error))
}
