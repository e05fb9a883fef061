//! Finds the student's Raft package, and reads from its files which year's lab it is.

use std::path::{Path, PathBuf};
use std::{fmt, fs};

use super::source::{Source, cleaned};
use crate::files;
use crate::programs::go::packages::{self, SearchError};

const EXPECTED: &str = "expected a folder such as src/raft or src/raft1, here or below, whose Go files import labrpc and declare `func Make(`";

/// A version of Go without its patch number, such as 1.22.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Version {
    major: u32,
    minor: u32,
}

impl Version {
    pub(super) const fn new(major: u32, minor: u32) -> Self {
        Self { major, minor }
    }
}

impl fmt::Display for Version {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}.{}", self.major, self.minor)
    }
}

/// The location and structure of a student's solution: its package, its module and its Go version.
pub(super) struct Layout {
    /// The folder of the Raft package.
    pub(super) package: PathBuf,
    /// The name of the Raft package, from its `package` clause.
    pub(super) name: String,
    /// The root folder of the solution's Go module. Without a matching `go.mod`, this is the parent folder of
    /// the package.
    pub(super) root: PathBuf,
    pub(super) module: String,
    /// True if `root` has a `go.mod` that declares `module`.
    pub(super) is_module: bool,
    /// The version of the language that the solution was written for, if that is known.
    pub(super) language: Option<Version>,
    /// The concatenated source code of the student's files in the package (`solution`) and of the lab's own
    /// files (`tester`).
    solution: String,
    tester: String,
}

/// The role of a file in the Raft package: the student's solution, the lab's persister, or the lab's tester.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Part {
    Solution,
    Persister,
    Tester,
}

impl Part {
    /// Classifies a file by its contents. The name is not enough, because a student may have a `config.go` or
    /// a `server.go` of their own.
    pub(super) fn of(source: &Source) -> Self {
        let tester_types = [
            "type config struct",
            "type rfsrv struct",
            "type Rfproxy struct",
            "type Test struct",
        ];
        let is_network = |path: &str| path.ends_with("labrpc") || path.ends_with("tester1");
        let is_testers = |words: &&str| source.declares(words) && source.imports().any(is_network);
        if source.declares("func Make(") {
            Self::Solution
        } else if source.declares("type Persister struct") {
            Self::Persister
        } else if tester_types.iter().any(is_testers)
            || source.imports().any(|path| path == "testing")
        {
            Self::Tester
        } else {
            Self::Solution
        }
    }
}

impl Layout {
    /// True if the lab's tests call its parts 2A to 2D.
    pub(super) fn is_lab_2(&self) -> bool {
        let tests = fs::read_to_string(self.package.join("test_test.go"));
        tests.is_ok_and(|tests| tests.contains("func TestInitialElection2A("))
    }

    /// Finds the one Raft package at or below a path.
    pub(super) fn find(path: &Path) -> Result<Self, String> {
        // Don't canonicalize the path on Windows, because Go does not understand canonical Windows paths.
        let absolute = if cfg!(windows) {
            std::path::absolute(path)
        } else {
            path.canonicalize()
        };
        let mut top = cleaned(&absolute.map_err(|error| files::unread(&error).to_string())?);
        if top.is_file() && top.extension().is_some_and(|ending| ending == "go") {
            top.pop();
        }
        let folder = packages::find(&top, path, has_raft).map_err(|error| match error {
            SearchError::Missing => format!("there is no solution of the Raft lab; {EXPECTED}"),
            SearchError::Several(_) => format!("there are several Raft packages; {error}"),
            SearchError::TooManyFolders => error.to_string(),
        })?;
        let sources = Source::all_in(&folder).map_err(|error| files::unread(&error).to_string())?;
        Ok(Self::of(folder, &sources))
    }

    /// True if the lab has a part about snapshots, which it has had since 2021.
    pub(super) fn has_snapshots(&self) -> bool {
        self.is_called("Snapshot")
    }

    /// True if the lab's tester calls `CondInstallSnapshot`, as it did in 2021 and 2022, and the solution
    /// defines that method.
    pub(super) fn asks_before_installing(&self) -> bool {
        self.is_called("CondInstallSnapshot") && self.solution.contains(") CondInstallSnapshot(")
    }

    /// True if the lab's tester is that of 2021, which asks before it installs a snapshot, and never loads a saved one.
    pub(super) fn is_of_2021(&self) -> bool {
        self.asks_before_installing() && !self.tester.contains("ingestSnap")
    }

    /// True if the solution uses the constant `name`, but only the tester's files declare it.
    pub(super) fn borrows(&self, name: &str) -> bool {
        let forms = ["const {} ", "\t{} = "].map(|form| form.replace("{}", name));
        let declares = |text: &str| forms.iter().any(|form| text.contains(form));
        self.solution.contains(name) && declares(&self.tester) && !declares(&self.solution)
    }

    /// True if the lab's tester calls this snapshot method. If the tester's files are missing, true if the
    /// solution defines the method and mentions `SnapshotValid`.
    fn is_called(&self, method: &str) -> bool {
        if self.tester.contains("Make(") {
            self.tester.contains(&format!(".{method}("))
        } else {
            self.solution.contains(&format!(") {method}("))
                && self.solution.contains("SnapshotValid")
        }
    }

    fn of(package: PathBuf, sources: &[Source]) -> Self {
        let text_of = |is_solution: bool| {
            let fitting = sources
                .iter()
                .filter(|source| (Part::of(source) == Part::Solution) == is_solution);
            let lines = fitting.flat_map(|source| source.text.split_inclusive('\n'));
            lines
                .filter(|line| !line.trim_start().starts_with("//"))
                .collect::<String>()
        };
        let labrpc = labrpc_import(sources).unwrap_or_default();
        let manifest = package
            .ancestors()
            .find_map(|folder| Some((folder, fs::read_to_string(folder.join("go.mod")).ok()?)));
        let language = manifest
            .as_ref()
            .and_then(|(_, text)| version(directive(text, "go")?));
        let declared = manifest.as_ref().and_then(|(folder, text)| {
            let module = directive(text, "module")?;
            labrpc
                .strip_prefix(module)?
                .starts_with('/')
                .then_some((*folder, module))
        });
        // Without a module, the lab's packages are side by side: "labrpc", "../labrpc" or "6.824/labrpc".
        let prefix = labrpc
            .strip_suffix("/labrpc")
            .filter(|prefix| !prefix.starts_with('.'));
        let (root, module) = declared.unwrap_or((
            package.parent().unwrap_or(&package),
            prefix.unwrap_or("lab"),
        ));
        // A lab that uses the package `tester1` was written for Go 1.22, which is assumed if no `go.mod`
        // states a version.
        let has_tester1 = sources
            .iter()
            .flat_map(Source::imports)
            .any(|path| path.ends_with("/tester1"));
        let maker = sources.iter().find(|source| source.declares("func Make("));
        Self {
            name: maker.map_or("raft", Source::package).into(),
            root: root.into(),
            module: module.into(),
            is_module: declared.is_some(),
            language: language.or(has_tester1.then_some(Version::new(1, 22))),
            solution: text_of(true),
            tester: text_of(false),
            package,
        }
    }
}

/// Reads a version such as `1.22.4` or `1.23rc1`.
fn version(text: &str) -> Option<Version> {
    let mut numbers = text.split(|character: char| !character.is_ascii_digit());
    Some(Version {
        major: numbers.next()?.parse().ok()?,
        minor: numbers.next()?.parse().ok()?,
    })
}

/// True if a folder holds a solution of the Raft lab.
fn has_raft(folder: &Path) -> bool {
    let sources = Source::all_in(folder).unwrap_or_default();
    let makes = |source: &Source| source.declares("func Make(") && source.text.contains("ApplyMsg");
    sources.iter().any(makes) && labrpc_import(&sources).is_some()
}

/// Returns the path under which the student's files import `labrpc`.
fn labrpc_import(sources: &[Source]) -> Option<&str> {
    let own = sources
        .iter()
        .filter(|source| Part::of(source) == Part::Solution);
    own.flat_map(Source::imports)
        .find(|path| path.rsplit('/').next() == Some("labrpc"))
}

/// Returns the value of a line such as `module 6.5840` in a `go.mod`.
fn directive<'a>(manifest: &'a str, name: &str) -> Option<&'a str> {
    manifest.lines().find_map(|line| {
        let mut words = line.split_whitespace();
        (words.next()? == name).then_some(words.next()?.trim_matches('"'))
    })
}
