//! Finds the folders that are one submission, so that the teacher is asked once about all their files.
//!
//! A folder such as `late` has the files of several students. One answer for it would give a student another's points.

use std::collections::{BTreeMap, BTreeSet};

use super::roster::{Doubt, Match, Roster};
use crate::entry::{Entry, Origin};

/// Returns, for each submission, the outermost folder with which it is asked about, if any. A folder ends in a slash.
pub(super) fn of_one_sender(
    entries: &[Entry],
    found: &[Result<Match, Doubt>],
    roster: &Roster,
) -> Vec<Option<String>> {
    let mut folders: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    let mut uses: BTreeMap<&str, usize> = BTreeMap::new();
    for (position, entry) in entries
        .iter()
        .enumerate()
        .filter(|(_, entry)| entry.is_file())
    {
        *uses.entry(file_name(entry)).or_default() += 1;
        for (at, _) in entry.path.match_indices('/') {
            folders
                .entry(&entry.path[..=at])
                .or_default()
                .push(position);
        }
    }
    let mut joined = vec![None; entries.len()];
    // A folder is sorted before the folders in it.
    for (folder, members) in folders {
        let files: Vec<&Entry> = members.iter().map(|member| &entries[*member]).collect();
        let are_open = members
            .iter()
            .all(|member| found[*member].is_err() && joined[*member].is_none());
        if files.len() > 1 && are_open && has_one_sender(folder, &files, &uses, roster) {
            for member in members {
                joined[member] = Some(folder.to_owned());
            }
        }
    }
    joined
}

/// `uses` counts the files of the class with each name.
fn has_one_sender(
    folder: &str,
    files: &[&Entry],
    uses: &BTreeMap<&str, usize>,
    roster: &Roster,
) -> bool {
    let below = || files.iter().map(|file| &file.path[folder.len()..]);
    if files.iter().any(|file| file.origin != Origin::File) {
        let children: BTreeSet<_> = below().map(|path| path.split('/').next()).collect();
        return children.len() > 1 && files.iter().all(|file| file.label == files[0].label);
    }
    // A folder that has only folders, or whose files are named after students, collects several submissions.
    let is_named = |path: &str| roster.recognizes(&Entry::named(path));
    if below().all(|path| path.contains('/')) || below().any(is_named) {
        return false;
    }
    let with_code: Vec<&&Entry> = files.iter().filter(|file| !file.codes.is_empty()).collect();
    let seeds: BTreeSet<Option<&u64>> = with_code.iter().map(|file| file.seeds.first()).collect();
    let names: BTreeSet<&str> = with_code.iter().map(|file| file_name(file)).collect();
    // Several codes are one student's if they have one number, or if other folders have files of the same names.
    with_code.len() < 2
        || seeds.len() == 1
            && names.len() == with_code.len()
            && (!seeds.contains(&None) || names.iter().all(|name| uses[name] > 1))
}

fn file_name(file: &Entry) -> &str {
    file.path.rsplit('/').next().unwrap_or_default()
}
