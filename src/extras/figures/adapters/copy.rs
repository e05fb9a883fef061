//! Writes the copy of the notes. It replaces only files that an earlier copy wrote, and that are unchanged since.
//!
//! With `--out site`, the page `week1.md` becomes `site/week1.md` and pictures such as `site/raft-week1.md-1.svg`. The
//! *manifest* in that folder records each written file's source, and a checksum by which the next run recognises the file.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::leftovers::{Fates, Leftovers};
use super::manifest::{Checksums, CopyManifest, MANIFEST, Origin};
use super::sources::{NotesFile, Sources};
use super::{AdapterError, Host, PathKind};

const FOREIGN_FILE: &str = "this file is not as an earlier copy left it, and would be replaced; give --out another folder, or add --force";

/// The files to write. They are collected first, because an error in any block means that none is written.
#[derive(Default)]
pub(super) struct NotesCopy {
    files: Vec<CopiedFile>,
}

/// What to do with a file in the copy's folder that someone else has written or edited.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ForeignFiles {
    /// Stop with an error if the copy needs its name.
    Keep,
    Replace,
}

struct CopiedFile {
    /// The path within the copy.
    relative: PathBuf,
    origin: Origin,
    contents: CopiedContents,
}

enum CopiedContents {
    /// The contents of the source at this path.
    SameAs(PathBuf),
    New(Vec<u8>),
}

/// The state of the path to which a file is to be written.
enum Target {
    /// It has the right contents already.
    UpToDate,
    /// It is missing, empty, unchanged since an earlier copy, or differs only in its line ends. So no work is lost.
    Replaceable,
    /// Someone else has written or edited it.
    Foreign,
}

impl NotesCopy {
    /// Adds a file that has no *blocks*, which are the stories and tables.
    pub(super) fn add_unchanged(&mut self, source: &NotesFile) {
        self.files.push(CopiedFile {
            relative: source.relative.clone(),
            origin: source.origin.clone(),
            contents: CopiedContents::SameAs(source.path.clone()),
        });
    }

    /// Adds a page whose blocks have been replaced.
    pub(super) fn add_page(&mut self, source: &NotesFile, bytes: Vec<u8>) {
        self.files.push(CopiedFile {
            relative: source.relative.clone(),
            origin: source.origin.clone(),
            contents: CopiedContents::New(bytes),
        });
    }

    /// Adds a picture of a page, at a path within the copy.
    pub(super) fn add_image(&mut self, source: &NotesFile, relative: &Path, svg: &str) {
        self.files.push(CopiedFile {
            relative: relative.into(),
            origin: source.origin.clone(),
            contents: CopiedContents::New(svg.into()),
        });
    }

    /// Checks all files before it changes the first. A file that is already right is left alone.
    pub(super) fn write(
        &self,
        host: &dyn Host,
        folder: &Path,
        sources: &Sources,
        foreign_files: ForeignFiles,
    ) -> Result<Fates, AdapterError> {
        let originals: BTreeSet<PathBuf> = (sources.files.values())
            .filter_map(|source| host.canonical(&source.path).ok())
            .collect();
        let names = self.checked_names(host, folder, &originals)?;
        let mut manifest = CopyManifest::of(host, folder);
        let mut current = Vec::new();
        let mut outdated = Vec::new();
        for file in &self.files {
            let checksums = file.checksums(host)?;
            let target = folder.join(&file.relative);
            match file.compare_with(host, &target, &checksums, &manifest)? {
                Target::UpToDate => current.push((file, checksums)),
                Target::Foreign if foreign_files == ForeignFiles::Keep => {
                    return Err(AdapterError::file(&target, FOREIGN_FILE));
                }
                Target::Foreign | Target::Replaceable => outdated.push((file, checksums)),
            }
        }

        let manifest_file = folder.join(MANIFEST);
        host.make_folder_for(&manifest_file)?;
        let canonical = host
            .canonical(&folder.join("."))
            .map_err(|error| AdapterError::unwritten(folder, &error))?;
        for (file, checksums) in current {
            manifest.record_with_origin(&canonical, &file.relative, &checksums, &file.origin);
        }
        let leftovers = Leftovers {
            host,
            folder: &canonical,
            sources,
            written: &names,
            originals: &originals,
        };
        let fates = leftovers.fates(&mut manifest)?;
        // Deleting comes first, because a new folder may need the name of a withdrawn file.
        let written = leftovers.tidy(&fates, &mut manifest).and_then(|()| {
            for (file, checksums) in outdated {
                file.write_into(host, folder)?;
                manifest.record_with_origin(&canonical, &file.relative, &checksums, &file.origin);
            }
            Ok(())
        });
        // Even after an error, the next run must recognise the files that were written.
        let saved = host.save(&manifest_file, manifest.to_json().as_bytes());
        written.and(saved).map(|()| fates)
    }

    /// Returns the files' paths within the copy. Fails if a file would replace another of the copy, or one of the
    /// `originals`. `--force` allows neither.
    fn checked_names(
        &self,
        host: &dyn Host,
        folder: &Path,
        originals: &BTreeSet<PathBuf>,
    ) -> Result<BTreeSet<&Path>, AdapterError> {
        let mut names = BTreeSet::new();
        for file in &self.files {
            let target = folder.join(&file.relative);
            if !names.insert(file.relative.as_path()) {
                let reason =
                    "a picture would get the name of this file of the notes; rename that file";
                return Err(AdapterError::file(&target, reason));
            }
            if host
                .canonical(&target)
                .is_ok_and(|path| originals.contains(&path))
            {
                let reason = "the copy would replace its own source; give --out another folder";
                return Err(AdapterError::file(&target, reason));
            }
        }
        Ok(names)
    }
}

impl CopiedFile {
    fn checksums(&self, host: &dyn Host) -> Result<Checksums, AdapterError> {
        match &self.contents {
            CopiedContents::New(bytes) => Ok(Checksums::of(bytes.as_slice())?),
            CopiedContents::SameAs(source) => Checksums::of_file(host, source),
        }
    }

    /// Compares this file, whose checksums are `new`, with whatever is at `target` now.
    fn compare_with(
        &self,
        host: &dyn Host,
        target: &Path,
        new: &Checksums,
        manifest: &CopyManifest,
    ) -> Result<Target, AdapterError> {
        let Some(old) = checksums_of_existing(host, target)? else {
            return Ok(Target::Replaceable);
        };
        let is_from_earlier_copy = manifest.lists(&self.relative, &old);
        // Git may change line ends in a checkout. `without_returns` is the checksum without carriage returns.
        let differs_only_in_line_ends = old.without_returns == new.without_returns;
        if old.exact == new.exact {
            Ok(Target::UpToDate)
        } else if is_from_earlier_copy || differs_only_in_line_ends {
            Ok(Target::Replaceable)
        } else {
            Ok(Target::Foreign)
        }
    }

    /// Writes the file. If that fails, an earlier version keeps its contents.
    fn write_into(&self, host: &dyn Host, folder: &Path) -> Result<(), AdapterError> {
        let target = folder.join(&self.relative);
        match &self.contents {
            CopiedContents::New(bytes) => host.save(&target, bytes),
            CopiedContents::SameAs(source) => host.save_copy(source, &target),
        }
    }
}

/// Returns nothing if the file is missing or empty, and so has nothing to lose.
fn checksums_of_existing(host: &dyn Host, path: &Path) -> Result<Option<Checksums>, AdapterError> {
    match host.inspect(path) {
        Ok(PathKind::Folder | PathKind::Other) => {
            let reason =
                "this is no ordinary file, but the copy needs its name; give --out another folder";
            Err(AdapterError::file(path, reason))
        }
        Ok(PathKind::File { bytes }) if bytes > 0 => Ok(Some(Checksums::of_file(host, path)?)),
        _ => Ok(None),
    }
}
