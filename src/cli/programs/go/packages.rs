//! Finds the package that the user means by a folder, which may hold a whole lab and copies of it.

use std::collections::VecDeque;
use std::fs;
use std::path::{Path, PathBuf};

/// The maximum number of folders that are searched.
const FOLDERS_MAX: usize = 5_000;
/// The maximum number of packages that a message names.
const NAMES_MAX: usize = 10;

/// The reason why a folder does not lead to one package.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum SearchError {
    #[error("there is no such package, here or below")]
    Missing,
    #[error("name one of them: {}", .0.join(", "))]
    Several(Vec<String>),
    #[error("there are more than {FOLDERS_MAX} folders here; name the package")]
    TooManyFolders,
}

/// Returns the only folder at or below `top` that `is_wanted`, or else the lab's Raft. Messages call `top` `shown`.
pub(crate) fn find(
    top: &Path,
    shown: &Path,
    is_wanted: impl Fn(&Path) -> bool,
) -> Result<PathBuf, SearchError> {
    let (mut found, mut folders) = (Vec::new(), VecDeque::from([top.to_owned()]));
    for _ in 0..FOLDERS_MAX {
        let Some(folder) = folders.pop_front() else {
            break;
        };
        folders.extend(subfolders(&folder));
        found.extend(is_wanted(&folder).then_some(folder));
    }
    // A backup lies in a folder that Go ignores, has another name, or lies inside the Raft that the user has named.
    let inside = |folder: &Path| folder.strip_prefix(top).unwrap_or(folder).to_owned();
    let rank = |folder: &PathBuf| {
        let is_raft = folder.ends_with("raft") || folder.ends_with("raft1");
        (
            !is_ignored(&inside(folder)),
            is_raft,
            is_raft && folder == top,
        )
    };
    let best = found.iter().map(rank).max();
    found.retain(|folder| Some(rank(folder)) == best);
    found.sort();
    match &found[..] {
        [] if folders.is_empty() => Err(SearchError::Missing),
        [] => Err(SearchError::TooManyFolders),
        [only] => Ok(only.clone()),
        several => {
            let name = |folder: &PathBuf| shown.join(inside(folder)).display().to_string();
            Err(SearchError::Several(
                several.iter().take(NAMES_MAX).map(name).collect(),
            ))
        }
    }
}

/// Returns the files that Go may read to build a package at or below `path`: those of its whole module.
pub(crate) fn sources(path: &Path) -> Vec<PathBuf> {
    let path = fs::canonicalize(path).unwrap_or_default();
    let module = path
        .ancestors()
        .find(|folder| folder.join("go.mod").is_file());
    let is_source = |file: &PathBuf| {
        file.extension().is_some_and(|extension| extension == "go")
            || file.ends_with("go.mod")
            || file.ends_with("go.sum")
    };
    let mut folders = VecDeque::from([module.unwrap_or(&path).to_owned()]);
    let mut sources = Vec::new();
    for _ in 0..FOLDERS_MAX {
        let Some(folder) = folders.pop_front() else {
            break;
        };
        folders.extend(subfolders(&folder));
        let entries = fs::read_dir(&folder).into_iter().flatten().flatten();
        sources.extend(entries.map(|entry| entry.path()).filter(is_source));
    }
    sources
}

/// Returns the folders in a folder, without links, hidden folders and other people's code.
fn subfolders(folder: &Path) -> impl Iterator<Item = PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.filter_map(|entry| {
        let name = entry.file_name().to_string_lossy().into_owned();
        let is_skipped = name.starts_with('.') || ["vendor", "node_modules"].contains(&&*name);
        (!is_skipped && entry.file_type().ok()?.is_dir()).then(|| entry.path())
    })
}

/// True if Go's pattern `./...` leaves out this relative path.
fn is_ignored(path: &Path) -> bool {
    path.iter()
        .any(|name| name == "testdata" || name.to_string_lossy().starts_with('_'))
}
