//! Finds the course's test files that the arguments name: single files, folders, or `all`. Also names their reports.

use std::fs;
use std::path::{Path, PathBuf};

use crate::programs::judge::report::USUAL_NAME;
use crate::{CliError, files};

/// The folder that `all` stands for, as in the course's simulator.
const USUAL_FOLDER: &str = "configs";
/// The course runs its families of files in this order, the easiest first.
const FAMILIES: [&str; 5] = ["simple", "unreliable", "crash", "partition", "advanced"];

/// Returns the test files that the arguments name, in the order in which they are run.
pub(super) fn find(arguments: &[PathBuf]) -> Result<Vec<PathBuf>, CliError> {
    let mut found = Vec::new();
    for path in arguments {
        // A file or a folder that is really called `all` takes precedence.
        let means_all = path == Path::new("all") && !path.exists();
        if means_all {
            found.extend(in_usual_folder()?);
        } else if path.is_dir() {
            found.extend(in_folder(path)?);
        } else {
            found.push(path.clone());
        }
    }
    Ok(found)
}

/// Returns the path of a test file's report. With several test files, the test's name is appended to the file stem,
/// as in `raftarium-report-crash-1.html`.
pub(super) fn report(requested: Option<&Path>, name: &str, file_count: usize) -> PathBuf {
    let path = requested.unwrap_or(Path::new(USUAL_NAME));
    if file_count == 1 {
        return path.to_owned();
    }
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    // The name is a path if two test files have the same stem.
    let name = name.replace(['/', '\\', ':'], "_");
    path.with_file_name(format!("{stem}-{name}.html"))
}

/// Returns the test files that `all` stands for.
fn in_usual_folder() -> Result<Vec<PathBuf>, CliError> {
    let folder = Path::new(USUAL_FOLDER);
    if !folder.is_dir() {
        let why = format!(
            "there is no folder `{USUAL_FOLDER}` here; name the folder of the test files instead"
        );
        return Err(CliError::file(Path::new("all"), why));
    }
    in_folder(folder)
}

/// Returns the test files in a folder, by family and then by name.
fn in_folder(folder: &Path) -> Result<Vec<PathBuf>, CliError> {
    let entries = fs::read_dir(folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let entries = entries.map_err(|error| CliError::file(folder, files::unread(&error)))?;
    let mut tests: Vec<PathBuf> = entries
        .iter()
        .map(fs::DirEntry::path)
        .filter(|path| is_test_file(path))
        .collect();
    if tests.is_empty() {
        return Err(CliError::file(
            folder,
            "this folder has no test file ending in .json",
        ));
    }
    tests.sort_by_key(|path| (family_rank(path), path.clone()));
    Ok(tests)
}

fn is_test_file(path: &Path) -> bool {
    // Editors and macOS leave hidden files with the same ending.
    let is_hidden = lower_case_name(path).starts_with('.');
    if is_hidden || path.is_dir() {
        return false;
    }
    path.extension()
        .is_some_and(|extension| extension.eq_ignore_ascii_case("json"))
}

/// Returns the position of a file's family in `FAMILIES`. A file of no family comes last.
fn family_rank(path: &Path) -> usize {
    let name = lower_case_name(path);
    let rank = FAMILIES.iter().position(|family| name.starts_with(family));
    rank.unwrap_or(FAMILIES.len())
}

fn lower_case_name(path: &Path) -> String {
    let name = path.file_name().unwrap_or_default();
    name.to_string_lossy().to_lowercase()
}
