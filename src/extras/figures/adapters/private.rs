//! Decides which files are *private*, so that `raftarium notes --out` copies them only if the user names them.
//!
//! A file is private within a folder, its *root*. Only the path below that root counts, so a folder that the user names
//! may itself be hidden or ignored.

use std::path::{Path, PathBuf};

use super::cluster_files::reveals_solution;
use super::git_rules::GitRules;
use super::{AdapterError, Host, PathKind};

/// The reason why a file or a folder is private.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Privacy {
    /// Its name, or that of a folder around it, begins with a dot.
    Hidden,
    Ignored,
    /// Its name ends in `~`, so an editor has kept an earlier draft in it.
    Backup,
    /// It is a lesson's JSON file with a task's solution.
    Solution,
    /// A symbolic link leads outside the root, or to a private file.
    Linked,
}

impl Privacy {
    pub(super) fn words(self) -> &'static str {
        match self {
            Self::Hidden => "hidden",
            Self::Ignored => "ignored by Git",
            Self::Backup => "an editor's backup",
            Self::Solution => "an exercise with solutions",
            Self::Linked => "linked to a file that is private or outside the folder",
        }
    }
}

/// A private file or folder that the copy leaves out.
pub(super) struct LeftOut {
    pub(super) path: PathBuf,
    pub(super) is_folder: bool,
    pub(super) privacy: Privacy,
}

/// Tests paths, and remembers Git's rules between the tests.
pub(super) struct PrivacyCheck<'a> {
    host: &'a dyn Host,
    git: GitRules<'a>,
}

impl<'a> PrivacyCheck<'a> {
    pub(super) fn new(host: &'a dyn Host) -> Self {
        let git = GitRules::new(host);
        Self { host, git }
    }

    /// Returns the reason why an existing path is private, if it is. `path` begins with `root`.
    pub(super) fn within(
        &mut self,
        root: &Path,
        path: &Path,
    ) -> Result<Option<Privacy>, AdapterError> {
        let unread = |error| AdapterError::unread(path, &error);
        let is_folder = self.host.inspect(path).map_err(unread)? == PathKind::Folder;
        let real_root = self.host.canonical(root).map_err(unread)?;
        let spelled = path.strip_prefix(root).unwrap_or(path);
        if let Some(privacy) = self.along(&real_root, spelled, is_folder)? {
            return Ok(Some(privacy));
        }
        let target = self.host.canonical(path).map_err(unread)?;
        let is_public = match target.strip_prefix(&real_root) {
            Ok(real) => real == spelled || self.along(&real_root, real, is_folder)?.is_none(),
            Err(_) => false,
        };
        Ok((!is_public).then_some(Privacy::Linked))
    }

    /// Tests each folder on the way from `root` to `relative`, and then its end.
    fn along(
        &mut self,
        root: &Path,
        relative: &Path,
        is_folder: bool,
    ) -> Result<Option<Privacy>, AdapterError> {
        let end = root.join(relative);
        let mut path = root.to_owned();
        for name in relative {
            path.push(name);
            if name.as_encoded_bytes().starts_with(b".") {
                return Ok(Some(Privacy::Hidden));
            }
            if self.git.ignores(&path, is_folder || path != end)? {
                return Ok(Some(Privacy::Ignored));
            }
            if name.as_encoded_bytes().ends_with(b"~") {
                return Ok(Some(Privacy::Backup));
            }
            // Copies have names such as `sheet.json.bak`.
            let is_json = name.to_string_lossy().to_lowercase().contains(".json");
            if is_json && reveals_solution(self.host, &path) {
                return Ok(Some(Privacy::Solution));
            }
        }
        Ok(None)
    }
}
