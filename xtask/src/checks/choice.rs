//! The arguments of `cargo xtask test`, and the checks that they choose.

use super::filter::{self, WITH_FILTER};
use super::group::{self, Group};
use super::{CHECKS, Check, changed, wide};
use crate::process::{Failure, Outcome, root};

pub(super) const ALL: &str = "all";
/// The name that chooses the checks whose inputs have changed.
const CHANGED: &str = "changed";

#[derive(clap::Args)]
#[command(after_help = group::overview(), after_long_help = group::with_checks())]
pub(crate) struct Options {
    /// `all`, `changed [COMMIT]`, or the names of groups and checks
    #[arg(value_name = "NAME")]
    pub(super) names: Vec<String>,
    /// Begin the random tests of `wide` at this seed instead of a new one
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(..wide::SEEDS_END))]
    pub(super) seed: Option<u64>,
    /// Give these arguments to Playwright in `page-dev` or `page`, such as part of a file's name, or `-g TITLE`
    #[arg(last = true, value_name = "FILTER")]
    pub(super) filter: Vec<String>,
}

/// The checks that the user has asked for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Choice {
    pub(super) groups: Vec<Group>,
    named: Vec<&'static str>,
    /// The commit with which `changed` compares the checkout.
    since: Option<String>,
}

impl Choice {
    pub(super) fn parse(names: &[impl AsRef<str>]) -> Result<Self, Failure> {
        let mut choice = Self::default();
        if names.is_empty() {
            choice.groups.push(Group::First);
        }
        let mut previous = "";
        for name in names.iter().map(AsRef::as_ref) {
            if name == ALL {
                choice.groups.extend(Group::OF_ALL);
            } else if name == CHANGED {
                choice.since = Some("HEAD".to_owned());
            } else if let Some(check) = CHECKS.iter().find(|check| check.name == name) {
                choice.named.push(check.name);
            } else if let Some(group) = Group::named(name) {
                choice.groups.push(group);
            } else if previous == CHANGED {
                choice.since = Some(name.to_owned());
            } else {
                return Err(Failure::new(
                    format!("there is no group or check '{name}'"),
                    "`cargo xtask test --help` lists them",
                ));
            }
            previous = name;
        }
        Ok(choice)
    }

    /// True if the user has named each check, and so wants to see its output.
    pub(super) fn is_by_name(&self) -> bool {
        self.groups.is_empty() && self.since.is_none()
    }

    /// Refuses a filter that no check would take, or that would silently narrow a group.
    pub(super) fn allow_filter(&self, filter: &[String]) -> Outcome {
        let is_taken = self.named.iter().any(|name| WITH_FILTER.contains(name));
        if filter.is_empty() || (is_taken && self.is_by_name()) {
            return Ok(());
        }
        Err(Failure::new(
            "the arguments after `--` are only for the checks `page-dev` and `page`, chosen by name",
            format!(
                "run `cargo xtask test page-dev{}`",
                filter::as_typed(filter)
            ),
        ))
    }

    /// Returns the chosen checks and those that build their input, in the order of the list.
    pub(super) fn checks(&self) -> Result<Vec<&'static Check>, Failure> {
        let Some(commit) = &self.since else {
            return Ok(self.checks_for(&[]));
        };
        if !root()
            .ancestors()
            .any(|folder| folder.join(".git").exists())
        {
            println!("This folder has no Git history, so every check of `all` runs.\n");
            let mut with_all = self.clone();
            with_all.groups.extend(Group::OF_ALL);
            return Ok(with_all.checks_for(&[]));
        }
        let files = changed::files_since(root(), commit)?;
        let checks = self.checks_for(&files);
        if files.is_empty() {
            println!(
                "No file has changed since {commit}. To compare with another commit: cargo xtask test changed COMMIT"
            );
        } else if let Some(file) = files.iter().find(|file| changed::kinds_of(file).is_none()) {
            println!("Any check may depend on {file}, so every check of `all` runs.\n");
        } else {
            let names: Vec<&str> = checks.iter().map(|check| check.name).collect();
            println!("The changes since {commit} choose: {}\n", names.join(" "));
        }
        Ok(checks)
    }

    pub(super) fn checks_for(&self, changed_files: &[String]) -> Vec<&'static Check> {
        let has_all = Group::OF_ALL.iter().all(|it| self.groups.contains(it));
        let mut chosen: Vec<&Check> = Vec::new();
        for check in CHECKS.iter().rev() {
            // `all` includes the first tier's tests.
            if check.group == Group::First && has_all {
                continue;
            }
            let is_asked_for =
                self.groups.contains(&check.group) || self.named.contains(&check.name);
            let is_affected = changed_files.iter().any(|file| is_affected_by(check, file));
            let is_needed = chosen
                .iter()
                .any(|later| later.built_by.contains(&check.name));
            if is_asked_for || is_affected || is_needed {
                chosen.insert(0, check);
            }
        }
        chosen
    }
}

fn is_affected_by(check: &Check, file: &str) -> bool {
    match changed::kinds_of(file) {
        Some(kinds) => kinds.iter().any(|kind| check.inputs.contains(kind)),
        None => Group::OF_ALL.contains(&check.group),
    }
}
