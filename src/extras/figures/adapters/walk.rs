//! Lists the author's files in a folder and its subfolders. It follows symbolic links, and leaves out:
//!
//! - the folders of tools, such as `.git` and `node_modules`;
//! - the files that an earlier `--out` wrote into the notes. After `raftarium notes . --out site`, the *manifest*
//!   `site/.raftarium-notes` lists them, so that a second run does not copy them to `site/site`;
//! - the private files, if the list is for a copy.

use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use super::manifest::{CopyManifest, MANIFEST};
use super::private::{LeftOut, PrivacyCheck};
use super::{AdapterError, Host, PathKind};

/// Tools keep their own data under these names.
const SKIPPED: [&str; 6] = [".git", ".hg", ".jj", ".svn", "node_modules", MANIFEST];
/// A folder with one of these files is a cache, or an environment of Python.
const SKIPPED_WITH: [&str; 2] = ["CACHEDIR.TAG", "pyvenv.cfg"];

/// A search through one or more folders.
pub(super) struct FolderWalk<'a> {
    host: &'a dyn Host,
    /// The files in all manifests that were met so far.
    earlier_copies: BTreeSet<PathBuf>,
    /// The canonical paths of the folders that are being listed, from the outermost.
    open_folders: Vec<PathBuf>,
    /// The check for private files, if they are to be left out.
    privacy: Option<PrivacyCheck<'a>>,
    /// The private files and folders that were met, until the caller takes them.
    pub(super) left_out: Vec<(PathBuf, LeftOut)>,
}

impl<'a> FolderWalk<'a> {
    pub(super) fn new(host: &'a dyn Host, is_for_copy: bool) -> Self {
        Self {
            host,
            earlier_copies: BTreeSet::new(),
            open_folders: Vec::new(),
            privacy: is_for_copy.then(|| PrivacyCheck::new(host)),
            left_out: Vec::new(),
        }
    }

    /// Returns a file itself, or the files below a folder. The user has named this root, so it is taken even if it is
    /// private, belongs to a tool or is a copy.
    pub(super) fn files_at(&mut self, root: &Path) -> Result<Vec<PathBuf>, AdapterError> {
        match self.host.inspect(root) {
            Ok(PathKind::Folder) => {
                if let Some(check) = &mut self.privacy {
                    check.expect(root, root);
                }
                self.files_in_folder(root, root)
            }
            _ => self.files_in_entry(root, root),
        }
    }

    fn files_in_folder(
        &mut self,
        root: &Path,
        folder: &Path,
    ) -> Result<Vec<PathBuf>, AdapterError> {
        let unread = |error| AdapterError::unread(folder, &error);
        let mut files = Vec::new();
        let canonical = self.host.canonical(folder).map_err(unread)?;
        if self.open_folders.contains(&canonical) {
            // A link has led in a circle.
            return Ok(files);
        }
        let mut names = self.host.names_in(folder).map_err(unread)?;
        // Every host then meets the same error first.
        names.sort();
        self.open_folders.push(canonical);
        for name in names {
            if !SKIPPED.iter().any(|skipped| name == *skipped) {
                files.extend(self.files_in_entry(root, &folder.join(name))?);
            }
        }
        self.open_folders.pop();
        Ok(files)
    }

    fn files_in_entry(&mut self, root: &Path, path: &Path) -> Result<Vec<PathBuf>, AdapterError> {
        let is_folder = match self.host.inspect(path) {
            Ok(PathKind::File { .. }) if !self.earlier_copies.contains(path) => false,
            Ok(PathKind::Folder) if !self.is_cache(path) => true,
            Ok(_) => return Ok(Vec::new()),
            // A link that leads nowhere hides no notes. Emacs makes such links for its locks.
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
            Err(error) => return Err(AdapterError::unread(path, &error)),
        };
        if let Some(check) = &mut self.privacy
            && let Some(privacy) = check.within(root, path)?
        {
            // Git often ignores the copy itself, which the author does not miss.
            if !self.host.exists(&path.join(MANIFEST)) {
                self.left_out
                    .push((path.into(), LeftOut { is_folder, privacy }));
            }
            return Ok(Vec::new());
        }
        if !is_folder {
            return Ok(vec![path.into()]);
        }
        for file in CopyManifest::of(self.host, path).files() {
            self.earlier_copies.insert(path.join(file));
        }
        self.files_in_folder(root, path)
    }

    fn is_cache(&self, folder: &Path) -> bool {
        SKIPPED_WITH
            .iter()
            .any(|name| self.host.exists(&folder.join(name)))
    }
}
