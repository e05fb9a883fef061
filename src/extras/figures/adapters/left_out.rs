//! Reports the files that a copy leaves out, and the pages that refer to them.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use percent_encoding::percent_decode_str;

use super::Host;
use super::manifest::{key_of, resolved};
use super::pages::page::NotesPage;
use super::pages::references;
use super::pages::tag_mistakes::ClusterFile;
use super::private::Privacy;
use super::report::NotesReport;
use super::sources::{NotesFile, Sources};

/// A pattern such as `*.aux` may match hundreds of files.
const NAMES_MAX: usize = 10;

/// Returns the line that says what is left out, unless nothing is.
pub(super) fn summary(sources: &Sources) -> Option<String> {
    let mut groups: BTreeMap<Privacy, Vec<String>> = BTreeMap::new();
    for (path, entry) in &sources.left_out {
        let end = if entry.is_folder { "/" } else { "" };
        let name = shown(path) + end;
        groups.entry(entry.privacy).or_default().push(name);
    }
    let mut parts = Vec::new();
    for (privacy, mut names) in groups {
        if names.len() > NAMES_MAX + 1 {
            let others = names.split_off(NAMES_MAX).len();
            names.push(format!("and {others} more"));
        }
        parts.push(format!("{} ({})", names.join(", "), privacy.words()));
    }
    let list = parts.join("; ");
    (!list.is_empty()).then(|| format!("Left out, unless you name them: {list}."))
}

/// Warns of each link or image of a page that leads to a file that is left out.
pub(super) fn warn_of_references(
    page: &NotesPage,
    source: &NotesFile,
    sources: &Sources,
    report: &mut NotesReport,
) {
    if sources.left_out.is_empty() {
        return;
    }
    for reference in references::in_page(page) {
        let Some(target) = target_of(&reference.address, &source.relative) else {
            continue;
        };
        // The user may have named some files of a private folder.
        if let Some(privacy) = sources.privacy_of(&target)
            && !sources.has_file_within(&target)
        {
            let message = format!(
                "{} is not copied, because it is {}. To publish it, name it in the command.",
                shown(&target),
                privacy.words()
            );
            report.warn(
                &source.path.to_string_lossy(),
                Some(reference.line),
                &message,
            );
        }
    }
}

/// Warns of a cluster's file, found at `path`, that the copy lacks. A generator may supply a file at the site's
/// root, and an address that leads to a private file has its own warning.
pub(super) fn warn_of_unnamed_file(
    host: &dyn Host,
    file: &ClusterFile,
    path: &Path,
    source: &NotesFile,
    sources: &Sources,
    report: &mut NotesReport,
) {
    let is_private = target_of(&file.address, &source.relative)
        .is_some_and(|target| sources.privacy_of(&target).is_some());
    let is_missing = match sources.place_of(host, path) {
        Some(place) => !sources.files.contains_key(place),
        None => !file.address.starts_with('/'),
    };
    if is_missing && !is_private {
        let message = format!(
            "{} is not copied. To publish it, name it in the command.",
            path.to_string_lossy().replace(char::is_control, " ")
        );
        report.warn(&source.path.to_string_lossy(), Some(file.line), &message);
    }
}

/// Returns the path within the copy to which an address in this page leads.
pub(super) fn target_of(address: &str, page: &Path) -> Option<PathBuf> {
    let path = address.split(['?', '#']).next()?;
    if path.is_empty() || path.contains(':') || path.starts_with("//") {
        return None;
    }
    let path = percent_decode_str(path).decode_utf8_lossy();
    match path.strip_prefix('/') {
        Some(from_top) => resolved(Path::new(""), from_top),
        None => resolved(page.parent()?, &path),
    }
}

/// Spells a path within the copy for a message.
pub(super) fn shown(relative: &Path) -> String {
    key_of(relative).replace(char::is_control, " ")
}
