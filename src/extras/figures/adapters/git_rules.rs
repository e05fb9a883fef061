//! Finds the files that Git ignores. The crate `ignore` matches the patterns. Its own search for the files with those
//! patterns would find nothing in wasm, so this module reads them through the [`Host`].

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use ignore::gitignore::{Gitignore, GitignoreBuilder};

use super::{AdapterError, Host, PathKind};

/// Files of Git's configuration may include each other in a circle.
const CONFIGURATION_FILES_MAX: usize = 64;

/// The rules of the folders that were asked about.
pub(super) struct GitRules<'a> {
    host: &'a dyn Host,
    by_folder: BTreeMap<PathBuf, FolderRules>,
}

/// The rules for the entries of one folder.
#[derive(Clone, Default)]
struct FolderRules {
    /// The patterns of each file of rules. A later file overrules an earlier one.
    files: Vec<Rc<Gitignore>>,
    ignores_case: bool,
}

impl<'a> GitRules<'a> {
    pub(super) fn new(host: &'a dyn Host) -> Self {
        Self {
            host,
            by_folder: BTreeMap::new(),
        }
    }

    /// True if a pattern ignores this absolute path itself. The caller asks about the folders around it.
    pub(super) fn ignores(&mut self, path: &Path, is_folder: bool) -> Result<bool, AdapterError> {
        let rules = self.rules_around(path)?;
        let files = rules.files.iter().rev();
        let mut matches = files.map(|file| file.matched(path, is_folder));
        let deciding = matches.find(|found| !found.is_none());
        Ok(deciding.is_some_and(|found| found.is_ignore()))
    }

    /// Returns the rules of the folder that holds a path. A `.gitignore` counts even outside a repository, because
    /// its author means the same files before `git init`, and in a downloaded archive.
    fn rules_around(&mut self, path: &Path) -> Result<FolderRules, AdapterError> {
        // In wasm, the parent of `C:` is the empty path.
        let Some(folder) = path.parent().filter(|folder| *folder != Path::new("")) else {
            return Ok(FolderRules::default());
        };
        if let Some(rules) = self.by_folder.get(folder) {
            return Ok(rules.clone());
        }
        let mut rules = if self.host.exists(&folder.join(".git")) {
            self.rules_of_repository(folder)?
        } else {
            self.rules_around(folder)?
        };
        self.add(&mut rules, folder, &folder.join(".gitignore"))?;
        self.by_folder.insert(folder.into(), rules.clone());
        Ok(rules)
    }

    /// Returns the user's own rules and those of `.git/info/exclude`, for the repository in the folder `top`.
    fn rules_of_repository(&self, top: &Path) -> Result<FolderRules, AdapterError> {
        let variable = |name| Some(PathBuf::from(self.host.variable(name)?));
        let home = variable("HOME").or_else(|| variable("USERPROFILE"));
        let in_home = |name: &str| Some(home.as_ref()?.join(name));
        let settings = variable("XDG_CONFIG_HOME").or_else(|| in_home(".config"));
        let in_settings = |name: &str| Some(settings.as_ref()?.join(name));
        let git = self.git_folder(top)?;

        let mut configuration = String::new();
        let path_in = |folder: &Path, value: &str| match value.strip_prefix("~/") {
            Some(name) => in_home(name),
            None => Some(folder.join(value)),
        };
        let files = [
            Some("/etc/gitconfig".into()),
            in_settings("git/config"),
            variable("GIT_CONFIG_GLOBAL").or_else(|| in_home(".gitconfig")),
            Some(git.join("config")),
        ];
        let mut files: Vec<PathBuf> = files.into_iter().flatten().collect();
        // An included file counts whatever its condition is, because leaving out too much publishes nothing.
        for number in 0..CONFIGURATION_FILES_MAX {
            let Some(file) = files.get(number).cloned() else {
                break;
            };
            let text = self.text(&file)?;
            let folder = file.parent().unwrap_or(top);
            files.extend(values(&text, "path").filter_map(|value| path_in(folder, value)));
            configuration.extend([&text, "\n"]);
        }
        let mut users_files: Vec<PathBuf> = values(&configuration, "excludesFile")
            .filter_map(|value| path_in(top, value))
            .collect();
        if users_files.is_empty() {
            users_files.extend(in_settings("git/ignore"));
        }

        let mut rules = FolderRules {
            files: Vec::new(),
            ignores_case: values(&configuration, "ignoreCase").last() == Some("true"),
        };
        for file in users_files.into_iter().chain([git.join("info/exclude")]) {
            self.add(&mut rules, top, &file)?;
        }
        Ok(rules)
    }

    /// Returns the folder with a repository's settings. In a submodule or a worktree, `.git` is a file that leads there.
    fn git_folder(&self, top: &Path) -> Result<PathBuf, AdapterError> {
        let pointer = self.text(&top.join(".git"))?;
        let own = top.join(pointer.strip_prefix("gitdir:").unwrap_or(".git").trim());
        Ok(own.join(self.text(&own.join("commondir"))?.trim()))
    }

    /// Adds the patterns of a file, which are relative to `folder`.
    fn add(&self, rules: &mut FolderRules, folder: &Path, file: &Path) -> Result<(), AdapterError> {
        let invalid = |error| AdapterError::file(file, error);
        let mut builder = GitignoreBuilder::new(folder);
        builder
            .case_insensitive(rules.ignores_case)
            .map_err(invalid)?;
        for line in self.text(file)?.lines() {
            // Git also skips a malformed pattern.
            let _ = builder.add_line(None, line);
        }
        rules.files.push(Rc::new(builder.build().map_err(invalid)?));
        Ok(())
    }

    /// Reads a file, which counts as empty if it is missing. To skip an unreadable one could publish what it protects.
    fn text(&self, file: &Path) -> Result<String, AdapterError> {
        match self.host.inspect(file) {
            Ok(PathKind::File { .. }) => match self.host.read(file) {
                Ok(bytes) => Ok(raftarium_input::decode_lossy(&bytes).into_owned()),
                Err(error) => Err(AdapterError::unread(file, &error)),
            },
            _ => Ok(String::new()),
        }
    }
}

/// Returns the values of a setting in Git's configuration, in any section.
fn values<'a>(configuration: &'a str, name: &'a str) -> impl Iterator<Item = &'a str> {
    let settings = configuration
        .lines()
        .filter_map(|line| line.split_once('='));
    settings
        .filter(move |(key, _)| key.trim().eq_ignore_ascii_case(name))
        .filter_map(|(_, value)| Some(value.split(['#', ';']).next()?.trim().trim_matches('"')))
}
