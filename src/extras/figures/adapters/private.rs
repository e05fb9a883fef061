//! Decides which files are *private*, so that `raftarium notes --out` copies them only if the user names them.
//!
//! A file is private within a folder, its *root*. Only the path below that root counts, so a folder that the user names
//! may itself be hidden or ignored.

use std::path::{Path, PathBuf};

use super::cluster_files::reveals_solution;
use super::git_rules::GitRules;
use super::{AdapterError, Host};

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

/// Tests paths, and remembers Git's answers between the tests.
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
        self.check(root, path, path)
    }

    /// Like [`within`](Self::within), for a caller that asks about every path below the root. Git then lists them at once.
    pub(super) fn during_walk(
        &mut self,
        root: &Path,
        path: &Path,
    ) -> Result<Option<Privacy>, AdapterError> {
        self.check(root, root, path)
    }

    fn check(
        &mut self,
        root: &Path,
        scope: &Path,
        path: &Path,
    ) -> Result<Option<Privacy>, AdapterError> {
        let unread = |error| AdapterError::unread(path, &error);
        let real_root = self.host.canonical(root).map_err(unread)?;
        let below_root = |path: &Path| -> PathBuf {
            real_root
                .iter()
                .chain(path.strip_prefix(root).unwrap_or(path))
                .collect()
        };
        let scope = below_root(scope);
        let spelled = below_root(path);
        if let Some(privacy) = self.by_names(&real_root, &spelled) {
            return Ok(Some(privacy));
        }
        // Git does not look through a link, so it is asked about the first link on the way, and then about the target.
        let has_link = |path: &&Path| self.host.canonical(path).is_ok_and(|real| real != *path);
        let first_link = spelled.ancestors().take_while(has_link).last();
        if self
            .git
            .ignores(&real_root, &scope, first_link.unwrap_or(&spelled))?
        {
            return Ok(Some(Privacy::Ignored));
        }
        let target = self.host.canonical(path).map_err(unread)?;
        let is_public = target == spelled
            || target.starts_with(&real_root)
                && self.by_names(&real_root, &target).is_none()
                && !self.git.ignores(&real_root, &scope, &target)?;
        Ok((!is_public).then_some(Privacy::Linked))
    }

    /// Tests each folder on the way from `root` to `end`, and then that end.
    fn by_names(&self, root: &Path, end: &Path) -> Option<Privacy> {
        let mut path = root.to_owned();
        for name in end.strip_prefix(root).unwrap_or(end) {
            path.push(name);
            if name.as_encoded_bytes().starts_with(b".") {
                return Some(Privacy::Hidden);
            }
            if name.as_encoded_bytes().ends_with(b"~") {
                return Some(Privacy::Backup);
            }
            // Copies have names such as `sheet.json.bak`.
            let is_json = name.to_string_lossy().to_lowercase().contains(".json");
            if is_json && reveals_solution(self.host, &path) {
                return Some(Privacy::Solution);
            }
        }
        None
    }
}
