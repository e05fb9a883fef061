//! The files that a run finds in its working folder.
//!
//! `go test` runs in the package's folder. Our runs must not write there, nor see each other's files, so each run gets
//! a copy. Students keep thousands of logs beside their code, so the copy is limited.

use std::collections::{BTreeMap, VecDeque};
use std::path::{Path, PathBuf};
use std::{fs, io};

/// The maximum number of files and folders that are copied, apart from `testdata`.
const ENTRIES_MAX: usize = 200;
/// The size of the largest file that is copied, apart from `testdata`.
const FILE_BYTES_MAX: u64 = 64 * 1024;

/// The files and folders by their relative paths. A folder has no bytes.
pub(super) struct Contents(BTreeMap<PathBuf, Option<Vec<u8>>>);

impl Contents {
    /// Reads a package's folder, without its Go files and those that can't be read.
    pub(super) fn read(top: &Path) -> Self {
        let (mut contents, mut room) = (BTreeMap::new(), ENTRIES_MAX);
        walk(top, |name, metadata| {
            if !name.starts_with("testdata") {
                let is_code =
                    name.extension().is_some_and(|ending| ending == "go") || name.ends_with(".git");
                if room == 0 || is_code || metadata.is_file() && metadata.len() > FILE_BYTES_MAX {
                    return false;
                }
                room -= 1;
            }
            if metadata.is_dir() {
                contents.insert(name.to_owned(), None);
            } else if metadata.is_file()
                && let Ok(bytes) = fs::read(top.join(name))
            {
                contents.insert(name.to_owned(), Some(bytes));
            }
            true
        });
        Self(contents)
    }

    pub(super) fn write(&self, top: &Path) -> io::Result<()> {
        fs::create_dir_all(top)?;
        self.0.iter().try_for_each(|(name, bytes)| match bytes {
            Some(bytes) => fs::write(top.join(name), bytes),
            None => fs::create_dir(top.join(name)),
        })
    }

    /// True if a relative path exists from the package's folder, but neither did nor does from its copy.
    pub(super) fn lacks(&self, path: &str, package: &Path, copy: &Path) -> bool {
        let is_copied = self
            .0
            .contains_key(Path::new(path.trim_start_matches("./")));
        !is_copied && package.join(path).exists() && !copy.join(path).exists()
    }

    /// True if the copy in `top` has a new or changed file.
    pub(super) fn was_changed(&self, top: &Path) -> bool {
        let mut is_changed = false;
        walk(top, |name, metadata| {
            let is_same = |bytes: &Option<Vec<u8>>| *bytes == fs::read(top.join(name)).ok();
            is_changed |= metadata.is_file() && !self.0.get(name).is_some_and(is_same);
            true
        });
        is_changed
    }
}

/// Visits the entries below `top` level by level, folders first. Enters a folder if `visit` returns true.
fn walk(top: &Path, mut visit: impl FnMut(&Path, &fs::Metadata) -> bool) {
    let mut folders = VecDeque::from([PathBuf::new()]);
    while let Some(folder) = folders.pop_front() {
        let entries = fs::read_dir(top.join(&folder))
            .into_iter()
            .flatten()
            .flatten();
        let mut entries: Vec<_> = entries
            .filter_map(|entry| Some((folder.join(entry.file_name()), entry.metadata().ok()?)))
            .collect();
        entries.sort_by_cached_key(|(name, metadata)| (!metadata.is_dir(), name.clone()));
        for (name, metadata) in entries {
            if visit(&name, &metadata) && metadata.is_dir() {
                folders.push_back(name);
            }
        }
    }
}
