//! Deletes or keeps the *leftovers*, which are the files of earlier copies that this run does not write.
//!
//! A page that the author has withdrawn must not stay published. But several runs may fill one folder, so a file is
//! never deleted only because this run does not name its source.

use std::collections::{BTreeMap, BTreeSet};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use super::left_out::shown;
use super::manifest::{Checksums, CopyManifest, Origin, RealNames};
use super::private::PrivacyCheck;
use super::sources::Sources;
use super::{AdapterError, Host, PathKind};

/// The things that happen to a leftover, and that the author must know.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fate {
    Deleted,
    KeptAsEdited,
    /// The manifest of an older version has no sources, or the source is out of reach.
    KeptWithoutSource,
    /// This run leaves the file out, but an earlier run named it.
    KeptAsNamed,
}

/// The files of each fate, by their paths within the copy.
#[derive(Default)]
pub(super) struct Fates(BTreeMap<Fate, Vec<PathBuf>>);

impl Fates {
    /// Returns a line for each fate. No list is cut, because the author may have to delete each file.
    pub(super) fn lines(&self) -> impl Iterator<Item = String> {
        self.0.iter().map(|(fate, files)| {
            let words = match fate {
                Fate::Deleted => "Deleted, because their source is gone or private",
                Fate::KeptAsEdited => {
                    "Still in the copy, although their source is gone or private, because you have edited them"
                }
                Fate::KeptWithoutSource => "Still in the copy, because their source is unknown",
                Fate::KeptAsNamed => "Still in the copy, because an earlier run named them",
            };
            let names: Vec<String> = files.iter().map(|file| shown(file)).collect();
            format!("{words}: {}.", names.join(", "))
        })
    }
}

/// The leftovers in the folder of one copy.
pub(super) struct Leftovers<'a> {
    pub(super) host: &'a dyn Host,
    /// The canonical path of the copy.
    pub(super) folder: &'a Path,
    pub(super) sources: &'a Sources,
    /// The paths within the copy that this run writes.
    pub(super) written: &'a BTreeSet<&'a Path>,
    /// The canonical paths of this run's sources, which may lie within the copy.
    pub(super) originals: &'a BTreeSet<PathBuf>,
}

impl Leftovers<'_> {
    /// Decides the fate of each leftover, and changes no file yet, because a question to Git may still fail.
    pub(super) fn fates(&self, manifest: &mut CopyManifest) -> Result<Fates, AdapterError> {
        let mut privacy = PrivacyCheck::new(self.host);
        let mut names = RealNames::new(self.host, &self.sources.base);
        let mut leftovers = Vec::new();
        for file in manifest.files().collect::<Vec<_>>() {
            if self.written.contains(file.as_path()) {
                continue;
            }
            if !is_file(self.host, &self.folder.join(&file))? {
                manifest.forget(&file);
                continue;
            }
            let origin = manifest.origin(self.folder, &file, &mut names);
            for Origin { source, root } in origin.iter().flat_map(|it| self.origins_of(&file, it)) {
                privacy.expect(&root, &source);
            }
            leftovers.push((file, origin));
        }
        let mut fates = Fates::default();
        for (file, origin) in leftovers {
            let fate = match origin {
                Some(origin) => self.fate_of(&file, &origin, manifest, &mut privacy)?,
                None => Some(Fate::KeptWithoutSource),
            };
            if let Some(fate) = fate {
                fates.0.entry(fate).or_default().push(file);
            }
        }
        Ok(fates)
    }

    /// Deletes the withdrawn files, and removes them from the manifest.
    pub(super) fn tidy(
        &self,
        fates: &Fates,
        manifest: &mut CopyManifest,
    ) -> Result<(), AdapterError> {
        for file in fates.0.get(&Fate::Deleted).into_iter().flatten() {
            self.delete(&self.folder.join(file))?;
            manifest.forget(file);
        }
        Ok(())
    }

    /// Returns nothing for a file that simply stays.
    fn fate_of(
        &self,
        file: &Path,
        origin: &Origin,
        manifest: &CopyManifest,
        privacy: &mut PrivacyCheck,
    ) -> Result<Option<Fate>, AdapterError> {
        // If even the folder around the notes is missing, they may have moved, or lie on a drive that is not mounted.
        let is_out_of_reach = !origin.root.parent().is_none_or(|it| self.host.exists(it));
        if self.is_withdrawn(file, origin, privacy)? {
            if is_out_of_reach {
                return Ok(Some(Fate::KeptWithoutSource));
            }
        } else {
            let is_private = self.sources.privacy_of(file).is_some();
            return Ok(is_private.then_some(Fate::KeptAsNamed));
        }
        let target = self.folder.join(file);
        // A link or an edited manifest could lead to a file elsewhere.
        let is_in_copy = target.starts_with(self.folder)
            && self
                .host
                .canonical(&target)
                .is_ok_and(|real| real == target);
        let is_ours = is_in_copy
            && !self.originals.contains(&target)
            && manifest.lists(file, &Checksums::of_file(self.host, &target)?);
        Ok(Some(if is_ours {
            Fate::Deleted
        } else {
            Fate::KeptAsEdited
        }))
    }

    fn is_withdrawn(
        &self,
        file: &Path,
        recorded: &Origin,
        privacy: &mut PrivacyCheck,
    ) -> Result<bool, AdapterError> {
        if self.written.contains(page_of(file, recorded).as_path()) {
            // The page no longer has this picture.
            return Ok(true);
        }
        for Origin { source, root } in self.origins_of(file, recorded) {
            if is_file(self.host, &source)? {
                return Ok(privacy.within(&root, &source)?.is_some());
            }
        }
        Ok(true)
    }

    /// Returns the possible origins of a file. The notes or the copy may have moved to another folder.
    fn origins_of(&self, file: &Path, recorded: &Origin) -> [Origin; 2] {
        let moved = recorded.moved_to(self.sources.base.join(page_of(file, recorded)));
        [recorded.clone(), moved]
    }

    /// Deletes a file, and the folders that this leaves empty.
    fn delete(&self, target: &Path) -> Result<(), AdapterError> {
        let removed = self.host.remove_file(target);
        removed.map_err(|error| AdapterError::unwritten(target, &error))?;
        for folder in target.ancestors().skip(1) {
            if folder == self.folder || self.host.remove_empty_folder(folder).is_err() {
                break;
            }
        }
        Ok(())
    }
}

/// Returns the path that a file's source has in the copy. A picture lies beside its page.
fn page_of(file: &Path, origin: &Origin) -> PathBuf {
    file.with_file_name(origin.source.file_name().unwrap_or_default())
}

/// Fails if that is unknown, because a source that we may not see is not gone.
fn is_file(host: &dyn Host, path: &Path) -> Result<bool, AdapterError> {
    match host.inspect(path) {
        Ok(kind) => Ok(matches!(kind, PathKind::File { .. })),
        Err(error) => match error.kind() {
            ErrorKind::NotFound | ErrorKind::NotADirectory => Ok(false),
            _ => Err(AdapterError::unread(path, &error)),
        },
    }
}
