//! Asks the program Git which files it ignores, because only Git knows all its settings and patterns.
//!
//! Git lists the files that it does *not* ignore. So if its list and ours differ in another way, a file is left out
//! rather than published.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::{OsStr, OsString};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use unicode_normalization::UnicodeNormalization as _;

use super::host::{GitCall, GitOutput};
use super::left_out::shown;
use super::{AdapterError, Host, PathKind};

/// The most paths in one request. Git compares each file with each of them, and a command line is limited.
const SCOPES_MAX: usize = 64;

/// The local variables that hold the user's settings, and lead to no other repository.
const SETTINGS_VARIABLES: [&str; 2] = ["GIT_CONFIG_COUNT", "GIT_CONFIG_PARAMETERS"];

/// Git's answers so far. All paths are absolute, and have no symbolic link before their last name.
pub(super) struct GitRules<'a> {
    host: &'a dyn Host,
    /// Git is started only when a rule could apply, so other notes do not need it.
    git: Option<Git<'a>>,
    /// The place of the rules for each folder's entries, if there are rules.
    tops: BTreeMap<PathBuf, Option<Top>>,
    /// For each top that has been checked, the folders whose `.gitignore` is only in the index.
    not_checked_out: BTreeMap<Top, BTreeSet<PathBuf>>,
    /// The files and folders about which the caller will ask.
    expected: BTreeSet<PathBuf>,
    listings: BTreeMap<Request, Listing>,
}

/// The top folder of a repository, or outside one the outermost folder with a `.gitignore`. Such a file counts there
/// too, because its author means the same files before `git init`, and in a downloaded archive.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Top {
    folder: PathBuf,
    is_repository: bool,
}

/// A request for the files that Git does not ignore.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Request {
    top: Top,
    /// The folder below the top that the user has named. Neither it nor a folder around it counts as ignored.
    root: PathBuf,
}

/// The answers to a request.
#[derive(Default)]
struct Listing {
    /// The files and folders below the top that Git has searched.
    scopes: BTreeSet<PathBuf>,
    files: BTreeSet<Vec<u8>>,
}

impl<'a> GitRules<'a> {
    pub(super) fn new(host: &'a dyn Host) -> Self {
        Self {
            host,
            git: None,
            tops: BTreeMap::new(),
            not_checked_out: BTreeMap::new(),
            expected: BTreeSet::new(),
            listings: BTreeMap::new(),
        }
    }

    /// Announces questions about a path, and about all paths below it. One run of Git then answers many questions.
    pub(super) fn expect(&mut self, path: PathBuf) {
        self.expected.insert(path);
    }

    /// True if Git ignores a path below `root`, or a folder between the two. A folder also counts as ignored if all
    /// its files are.
    pub(super) fn ignores(&mut self, root: &Path, path: &Path) -> Result<bool, AdapterError> {
        let Some(folder) = path.parent().filter(|_| path != root) else {
            return Ok(false);
        };
        let Some(top) = self.top_of(folder)? else {
            return Ok(false);
        };
        // A nested repository has its own rules, but the rules around it may ignore all of it.
        if top.folder.starts_with(root) && self.ignores(root, &top.folder)? {
            return Ok(true);
        }
        let git = match &self.git {
            Some(git) => git,
            None => self.git.insert(Git::new(self.host, &top.folder)?),
        };
        if !self.not_checked_out.contains_key(&top) {
            git.check(&top)?;
            let folders = git.folders_with_rules_only_in_index(&top)?;
            self.not_checked_out.insert(top.clone(), folders);
        }
        let below_top = |path: &Path| path.strip_prefix(&top.folder).map_or_default(PathBuf::from);
        if let Some(sparse) = around(&self.not_checked_out[&top], &below_top(folder)) {
            return Err(rules_not_checked_out(&top, sparse));
        }
        let request = Request {
            root: below_top(root),
            top: top.clone(),
        };
        let listing = self.listings.entry(request.clone()).or_default();
        if around(&listing.scopes, &below_top(path)).is_none() {
            let start = top.folder.join(&request.root);
            let scopes = scopes_for(path, &start, &self.expected);
            let scopes = widened(scopes.into_iter().map(below_top).collect());
            listing.files.extend(git.list(&request, &scopes)?);
            listing.scopes.extend(scopes);
        }
        let is_listed = |path: &Path| has_path(&listing.files, &below_top(path));
        // On macOS, Git prints “Ü” as one character, although the file's name may have two.
        let is_listed_composed = || {
            let composed = PathBuf::from(path.to_string_lossy().nfc().collect::<String>());
            is_listed(&composed)
                && self.host.canonical(&composed).ok() == self.host.canonical(path).ok()
        };
        // Git never lists an empty folder.
        let is_empty = || self.host.names_in(path).is_ok_and(|names| names.is_empty());
        Ok(!(is_listed(path) || is_listed_composed() || is_empty()))
    }

    fn top_of(&mut self, folder: &Path) -> Result<Option<Top>, AdapterError> {
        if let Some(top) = self.tops.get(folder) {
            return Ok(top.clone());
        }
        let here = |is_repository| Top {
            folder: folder.into(),
            is_repository,
        };
        let mut top = match folder.parent() {
            _ if self.host.exists(&folder.join(".git")) => Some(here(true)),
            // In wasm, the parent of `C:` is the empty path.
            Some(parent) if parent != Path::new("") => self.top_of(parent)?,
            _ => None,
        };
        let patterns = folder.join(".gitignore");
        if self.host.exists(&patterns) {
            refuse_utf_16(self.host, &patterns)?;
            top.get_or_insert_with(|| here(false));
        }
        self.tops.insert(folder.into(), top.clone());
        Ok(top)
    }
}

/// Returns the member of a set that is this path, or a folder around it.
fn around<'a>(set: &'a BTreeSet<PathBuf>, path: &Path) -> Option<&'a PathBuf> {
    path.ancestors().find_map(|ancestor| set.get(ancestor))
}

/// Returns the files and folders within `start` to list for a question about `path`. All of `start` is listed only if
/// it is expected, because a single page may lie in a home folder, which is large and has unreadable parts.
fn scopes_for<'a>(
    path: &'a Path,
    start: &'a Path,
    expected: &'a BTreeSet<PathBuf>,
) -> Vec<&'a Path> {
    if around(expected, start).is_some() {
        vec![start]
    } else if around(expected, path).is_some() {
        let later = expected.range(start.to_owned()..).map(PathBuf::as_path);
        later.take_while(|scope| scope.starts_with(start)).collect()
    } else {
        vec![path]
    }
}

/// Replaces the longest paths by their folders, until few enough are left.
fn widened(mut scopes: BTreeSet<PathBuf>) -> BTreeSet<PathBuf> {
    while scopes.len() > SCOPES_MAX {
        let depths = scopes.iter().map(|scope| scope.iter().count());
        let depth = depths.max().unwrap_or(1) - 1;
        let shortened = |scope: &PathBuf| scope.iter().take(depth).collect();
        scopes = scopes.iter().map(shortened).collect();
    }
    scopes
}

/// Git obeys such a file, but only with the index, with which it would not apply its patterns to tracked files.
fn rules_not_checked_out(top: &Top, folder: &Path) -> AdapterError {
    let file = folder.join(".gitignore");
    let reason = format!(
        "this file says which files are private, but the sparse checkout leaves it out; check it out with \
         `git sparse-checkout add`, or run `git restore --ignore-skip-worktree-bits \":/{}\"`",
        shown(&file)
    );
    AdapterError::file(&top.folder.join(file), reason)
}

/// True if Git's list has this file, or a file in this folder.
fn has_path(listed: &BTreeSet<Vec<u8>>, path: &Path) -> bool {
    let names: Vec<&[u8]> = path.iter().map(OsStr::as_encoded_bytes).collect();
    let file = names.join(&b'/');
    let folder = [&file, &b"/"[..]].concat();
    let next = listed.range(folder.clone()..).next();
    listed.contains(&file) || next.is_some_and(|name| name.starts_with(&folder))
}

/// Git finds no pattern in such a file, and says nothing. PowerShell's `>` and `>>` write it.
fn refuse_utf_16(host: &dyn Host, file: &Path) -> Result<(), AdapterError> {
    if !matches!(host.inspect(file), Ok(PathKind::File { .. })) {
        return Ok(());
    }
    let bytes = host
        .read(file)
        .map_err(|error| AdapterError::unread(file, &error))?;
    if bytes.contains(&0)
        || encoding_rs::Encoding::for_bom(&bytes).is_some_and(|(it, _)| it != encoding_rs::UTF_8)
    {
        let reason =
            "Git cannot read UTF-16, so these patterns protect no file; save them as UTF-8";
        return Err(AdapterError::file(file, reason));
    }
    Ok(())
}

/// The index with which Git runs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Index {
    /// No file is tracked, so the patterns count for all.
    Empty,
    Real,
}

/// The program Git.
struct Git<'a> {
    host: &'a dyn Host,
    /// The variables with which a hook, for example, would lead Git to another repository.
    local_variables: Vec<String>,
    /// An empty repository, for notes that have none.
    temporary: Box<dyn AsRef<Path> + 'a>,
}

impl<'a> Git<'a> {
    fn new(host: &'a dyn Host, folder: &Path) -> Result<Self, AdapterError> {
        let temporary = host.temporary_folder().map_err(|error| {
            let reason = format!("Git needs a temporary folder, which cannot be made ({error}); choose another with TMPDIR");
            AdapterError::file(folder, reason)
        })?;
        let mut git = Self {
            host,
            local_variables: Vec::new(),
            temporary,
        };
        let names = git.run(
            folder,
            &["rev-parse".into(), "--local-env-vars".into()],
            Index::Empty,
        )?;
        git.local_variables = String::from_utf8_lossy(&names)
            .lines()
            .filter(|name| !SETTINGS_VARIABLES.contains(name))
            .map(String::from)
            .collect();
        let init = ["init", "--quiet", "--bare", "--template="].map(OsString::from);
        let init = [&init[..], &[git.temporary().into()]].concat();
        git.run(folder, &init, Index::Empty)?;
        Ok(git)
    }

    fn temporary(&self) -> &Path {
        (*self.temporary).as_ref()
    }

    /// Fails if Git would silently apply other rules than the author expects.
    fn check(&self, top: &Top) -> Result<(), AdapterError> {
        let answer = |words: &[&str]| -> Result<String, AdapterError> {
            let output = self.run_at(top, words, &[], Index::Empty)?;
            Ok(String::from_utf8_lossy(&output).trim_end().into())
        };
        if answer(&["rev-parse", "--is-inside-work-tree"])? != "true" {
            let reason = "Git must say which files are private, but this is not the repository's work tree; \
                          remove its setting `core.worktree` or `core.bare`";
            return Err(AdapterError::file(&top.folder, reason));
        }
        let excluded = answer(&["rev-parse", "--git-path", "info/exclude"])?;
        refuse_utf_16(self.host, &top.folder.join(excluded))?;
        // Git does not print the name of its default file.
        let variable = |name| self.host.variable(name).filter(|value| !value.is_empty());
        let home = variable("HOME").or_else(|| variable("USERPROFILE"));
        let settings = variable("XDG_CONFIG_HOME").or(home.map(|home| home + "/.config"));
        let default = format!("--default={}/git/ignore", settings.unwrap_or_default());
        let users = answer(&["config", "--path", &default, "--get", "core.excludesFile"])?;
        refuse_utf_16(self.host, &top.folder.join(users))
    }

    /// Returns the folders below the top whose `.gitignore` a sparse checkout has left out.
    fn folders_with_rules_only_in_index(
        &self,
        top: &Top,
    ) -> Result<BTreeSet<PathBuf>, AdapterError> {
        let mut folders = BTreeSet::new();
        if !top.is_repository {
            return Ok(folders);
        }
        // Git's hint about a sparse index would count as a warning.
        let words = [
            "-c",
            "advice.sparseIndexExpanded=false",
            "ls-files",
            "-z",
            "-t",
        ];
        let entries = self.run_at(top, &words, &[], Index::Real)?;
        for entry in String::from_utf8_lossy(&entries).split('\0') {
            if let Some(file) = entry.strip_prefix("S ").map(Path::new)
                && file.ends_with(".gitignore")
                && !self.host.exists(&top.folder.join(file))
            {
                folders.extend(file.parent().map(PathBuf::from));
            }
        }
        Ok(folders)
    }

    /// Returns the paths within the scopes that Git does not ignore. A nested repository is one path, which ends with `/`.
    fn list(
        &self,
        request: &Request,
        scopes: &BTreeSet<PathBuf>,
    ) -> Result<Vec<Vec<u8>>, AdapterError> {
        let Request { top, root } = request;
        let mut more = Vec::new();
        let mut pattern = String::from("!");
        for name in root {
            pattern.push('/');
            for character in name.to_string_lossy().chars() {
                if r"\*?[".contains(character) {
                    pattern.push('\\');
                }
                pattern.push(character);
            }
            more.extend(["-x".into(), pattern.clone().into()]);
        }
        more.push("--".into());
        more.extend(scopes.iter().map(|scope| Path::new(".").join(scope).into()));
        let names = self.run_at(
            top,
            &["ls-files", "-z", "--others", "--exclude-standard"],
            &more,
            Index::Empty,
        )?;
        Ok(names.split(|&byte| byte == 0).map(Vec::from).collect())
    }

    fn run_at(
        &self,
        top: &Top,
        words: &[&str],
        more: &[OsString],
        index: Index,
    ) -> Result<Vec<u8>, AdapterError> {
        // Notes may come in an archive, whose repository must not choose a program to run.
        let mut arguments =
            Vec::from(["-c", "core.fsmonitor=", "--literal-pathspecs"].map(OsString::from));
        // Inside a repository, these options would skip Git's check that the user owns it.
        if !top.is_repository {
            arguments.extend([
                "--work-tree=.".into(),
                "--git-dir".into(),
                self.temporary().into(),
            ]);
        }
        arguments.extend(words.iter().map(OsString::from));
        arguments.extend_from_slice(more);
        self.run(&top.folder, &arguments, index)
    }

    /// Returns Git's output. A warning is an error too: Git only warns of a `.gitignore` that it cannot read, and then
    /// lists the private files.
    fn run(
        &self,
        folder: &Path,
        arguments: &[OsString],
        index: Index,
    ) -> Result<Vec<u8>, AdapterError> {
        // A partial clone would fetch its missing objects, with a program that the repository chooses.
        let mut variables = vec![("GIT_ALLOW_PROTOCOL", OsString::new())];
        if index == Index::Empty {
            variables.push(("GIT_INDEX_FILE", self.temporary().join("no-index").into()));
        }
        let call = GitCall {
            folder,
            arguments,
            without_variables: &self.local_variables,
            variables: &variables,
        };
        let cause = match self.host.run_git(&call) {
            Ok(GitOutput {
                succeeded: true,
                output,
                messages,
            }) if messages.is_empty() => return Ok(output),
            Ok(GitOutput { messages, .. }) => {
                let messages = String::from_utf8_lossy(&messages);
                let words: Vec<&str> = messages.split_whitespace().collect();
                let words = words.join(" ").replace(char::is_control, " ");
                format!(
                    "it failed or warned; mend the cause, until `git status` runs cleanly here: {words}"
                )
            }
            Err(error) if error.kind() == ErrorKind::NotFound => {
                "it was not found; install Git, and put it on the PATH".into()
            }
            Err(error) => format!("it cannot be started ({error}); install Git again"),
        };
        let reason = format!("Git must say which files are private, but {cause}");
        Err(AdapterError::file(folder, reason))
    }
}
