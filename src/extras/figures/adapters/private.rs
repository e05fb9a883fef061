//! Decides which files are *private*, so that `raftarium notes --out` copies them only if the user names them.
//!
//! A file is private within a folder, its *root*. Only the path below that root counts, so a folder that the user names
//! may itself be hidden or ignored.

use std::io;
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
    /// It is a lesson's JSON file with a task's solution, and no other reason applies.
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

/// The facts about a private file or folder that the copy leaves out.
pub(super) struct LeftOut {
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

    /// Announces a call of [`within`](Self::within) for a path, and for the paths below it. Git then lists all
    /// announced paths at once.
    pub(super) fn expect(&mut self, root: &Path, path: &Path) {
        // `within` reports any error.
        if let Ok(place) = Place::of(self.host, root, path) {
            self.git.expect(place.up_to_link);
            self.git.expect(place.target);
        }
    }

    /// Returns the reason why an existing path is private, if it is. `path` begins with `root`.
    pub(super) fn within(
        &mut self,
        root: &Path,
        path: &Path,
    ) -> Result<Option<Privacy>, AdapterError> {
        let Place {
            root,
            spelled,
            up_to_link,
            target,
        } = Place::of(self.host, root, path).map_err(|error| AdapterError::unread(path, &error))?;
        if let Some(privacy) = by_names(&root, &spelled) {
            return Ok(Some(privacy));
        }
        // Git does not look through a link, so it is asked about the first link on the way, and then about the target.
        if self.git.ignores(&root, &up_to_link)? {
            return Ok(Some(Privacy::Ignored));
        }
        let has_public_target = target == spelled
            || target.starts_with(&root)
                && by_names(&root, &target).is_none()
                && !self.has_solution(&root, &target)
                && !self.git.ignores(&root, &target)?;
        if !has_public_target {
            return Ok(Some(Privacy::Linked));
        }
        Ok(self
            .has_solution(&root, &spelled)
            .then_some(Privacy::Solution))
    }

    fn has_solution(&self, root: &Path, path: &Path) -> bool {
        let name = path.file_name().unwrap_or_default();
        // Copies have names such as `sheet.json.bak`.
        let is_json = name.to_string_lossy().to_lowercase().contains(".json");
        path != root && is_json && reveals_solution(self.host, path)
    }
}

/// The absolute forms of a path within its root.
struct Place {
    /// The root, without symbolic links.
    root: PathBuf,
    /// The path, with the links that it has below the root.
    spelled: PathBuf,
    /// The first of those links, or else the whole path.
    up_to_link: PathBuf,
    /// The path without links.
    target: PathBuf,
}

impl Place {
    fn of(host: &dyn Host, root: &Path, path: &Path) -> io::Result<Self> {
        let below_root = path.strip_prefix(root).unwrap_or(path);
        let root = host.canonical(root)?;
        let spelled: PathBuf = root.iter().chain(below_root).collect();
        let has_link = |path: &&Path| host.canonical(path).is_ok_and(|real| real != *path);
        let first_link = spelled.ancestors().take_while(has_link).last();
        Ok(Self {
            root,
            up_to_link: first_link.unwrap_or(&spelled).into(),
            spelled,
            target: host.canonical(path)?,
        })
    }
}

/// Tests the name of each folder on the way from `root` to `end`, and then that of the end.
fn by_names(root: &Path, end: &Path) -> Option<Privacy> {
    for name in end.strip_prefix(root).unwrap_or(end) {
        if name.as_encoded_bytes().starts_with(b".") {
            return Some(Privacy::Hidden);
        }
        if name.as_encoded_bytes().ends_with(b"~") {
            return Some(Privacy::Backup);
        }
    }
    None
}
