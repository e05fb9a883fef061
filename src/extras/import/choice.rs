//! Chooses one run among the folders of Jepsen or Maelstrom, and accounts for the others.

use std::collections::BTreeSet;

use raftarium_input::plain::counted;
use raftarium_input::time::wall;
use raftarium_judge::Run;

use super::{ImportError, passes};

/// A folder that holds one of these files is a run.
const MARKS: [&str; 7] = [
    "results.edn",
    "jepsen.log",
    "history.edn",
    "history.txt",
    "history.json",
    "history.jsonl",
    "history.csv",
];

/// The runs that an import leaves out.
pub(super) struct SkippedRuns<'a> {
    /// The folder of the run that is read, with a trailing `/`.
    chosen: &'a str,
    others: Vec<&'a str>,
}

impl<'a> SkippedRuns<'a> {
    /// Finds the runs beside the chosen one. Fails if one lies inside or around it, because their files would mix.
    pub(super) fn beside(chosen: &'a str, names: &'a [String]) -> Result<Self, ImportError> {
        let runs: BTreeSet<&str> = names.iter().filter_map(|name| run_of(name)).collect();
        // Jepsen repeats a run's history for each key, in the folder `independent`.
        let is_for_one_key = |folder: &str| {
            let around = folder.rsplit_once("independent/");
            around.is_some_and(|(run, _)| runs.contains(run))
        };
        // In a store that was zipped or copied, these links have become copies of a run.
        let is_copy =
            |folder: &str| is_link(folder) && (is_link(chosen) || time_of(chosen).is_some());
        let others: Vec<&str> = (runs.iter().copied())
            .filter(|&folder| folder != chosen && !is_for_one_key(folder) && !is_copy(folder))
            .collect();
        let is_nested = |folder: &&&str| folder.starts_with(chosen) || chosen.starts_with(**folder);
        if let Some(&other) = others.iter().find(is_nested) {
            return Err(ImportError::Unreadable {
                file: shown(chosen.max(other)).into(),
                cause: format!(
                    "this run lies inside another, in {}; import the files of each separately",
                    shown(chosen.min(other))
                ),
            });
        }
        Ok(Self { chosen, others })
    }

    /// Says which run was read. A pass stays only if the other runs are known to be older.
    pub(super) fn report(&self, run: &mut Run) {
        if self.others.is_empty() {
            return;
        }
        let others = counted(self.others.len(), "other run");
        run.note(&format!(
            "The run in {} was read, and {others} {} skipped.",
            shown(self.chosen),
            if self.others.len() == 1 {
                "was"
            } else {
                "were"
            }
        ));
        let newest = time_of(self.chosen);
        let is_older = |folder: &&str| time_of(folder).is_some_and(|time| Some(time) < newest);
        if passes(run) && !self.others.iter().all(is_older) {
            run.undecided = true;
            run.why_undecided = Some(
                "a skipped run may fail, and the folders' names do not show that it is older. Import each run separately".into(),
            );
        }
    }
}

/// Returns the folder of the latest run among these paths, with a trailing `/`. Runs are named by their time.
pub(super) fn latest(names: &[String]) -> Option<&str> {
    let marks = names.iter().filter_map(|it| {
        it.strip_suffix("jepsen.log")
            .or(it.strip_suffix("history.edn"))
    });
    let folders = marks.filter(|it| it.is_empty() || it.ends_with('/'));
    let latest = folders.max_by_key(|it| {
        // Prefer a run's own folder to `latest` or `current`. In a store that was zipped or copied, these
        // links have become folders.
        (
            !it.contains("independent/"),
            !is_link(it),
            time_of(it),
            name_of(it),
        )
    });
    // If no folder has either file, choose among several runs by their `net-journal` folders. A run that
    // crashed has no history, and many repositories ignore log files.
    latest.or_else(|| {
        let folders = names
            .iter()
            .filter_map(|it| Some(&it[..=it.find("/net-journal/")?]));
        let folders: BTreeSet<_> = folders.map(|it| (name_of(it), it)).collect();
        folders
            .last()
            .filter(|_| folders.len() > 1)
            .map(|&(_, folder)| folder)
    })
}

/// True if a file of a store is in this run's folder, and is useful for the import.
pub(super) fn belongs(name: &str, folder: &str) -> bool {
    let is_spare = |it: &str| {
        it.starts_with("independent/")
            || matches!(it, "test.fressian" | "test.jepsen")
            || [".png", "timeline.html"]
                .iter()
                .any(|end| it.ends_with(end))
    };
    name.strip_prefix(folder).is_some_and(|it| !is_spare(it))
}

/// Returns the folder of the run that this file marks, if it marks one.
fn run_of(path: &str) -> Option<&str> {
    if let Some(at) = path.find("/net-journal/") {
        return Some(&path[..=at]);
    }
    let (folder, name) = path.split_at(path.rfind('/').map_or(0, |at| at + 1));
    MARKS.contains(&name).then_some(folder)
}

fn name_of(folder: &str) -> Option<&str> {
    folder.rsplit('/').nth(1)
}

fn is_link(folder: &str) -> bool {
    matches!(name_of(folder), Some("latest" | "current"))
}

/// Returns the time with which a folder's name begins, as `20260102T090000.000+0100` does, in microseconds.
fn time_of(folder: &str) -> Option<u64> {
    // The reader of logs knows dates and time zones, if they have these separators.
    let mut rest = name_of(folder)?;
    let mut stamp = String::new();
    for (separator, length) in [("", 4), ("-", 2), ("-", 2), ("T", 2), (":", 2), (":", 2)] {
        let part = rest.trim_start_matches(['-', ':', 'T', '_', ' ']);
        let (digits, after) = part.split_at_checked(length)?;
        if !digits.bytes().all(|byte| byte.is_ascii_digit()) {
            return None;
        }
        stamp.extend([separator, digits]);
        rest = after;
    }
    Some(wall(&(stamp + rest))?.value)
}

fn shown(folder: &str) -> &str {
    folder.strip_suffix('/').unwrap_or(".")
}
