//! Builds MIT's tester of 2026, which starts each server as a process, into one program.
//!
//! A server becomes a group of goroutines that can be killed. [`tester`] puts the files in `sockrpc` in the place of the
//! lab's processes and sockets. The lab's network, its checks, its tests and the solution stay as they are.
//!
//! Processes would each have their own package variables, but groups share them. So the solution's variables are
//! watched, and a run in which one matters has no verdict.

pub(super) mod sharing;
mod tester;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use crate::programs::go::Code;

/// The start of the names of the files that are added to the user's packages.
const PREFIX: &str = "raftarium_";

/// The difference between a tester and the one that we know.
#[derive(Debug, thiserror::Error)]
#[error(
    "the tester starts its servers as processes, but differs from MIT's tester of 2026: {0}; \
     restore the lab's files, or use `go test` or `raftarium judge --protocol mit`"
)]
pub(super) struct UnknownTesterError(String);

/// The user's own code that the tests need.
pub(super) struct Lab<'a> {
    /// The folder of each package, by its import path.
    pub(super) packages: BTreeMap<&'a str, &'a Path>,
    /// The overlay, which has all files of these packages.
    pub(super) files: &'a mut BTreeMap<PathBuf, Option<String>>,
}

impl Lab<'_> {
    /// Adapts the tests in the folder `target`. Returns `None` if their servers are not processes.
    ///
    /// The returned folders must count as libraries. Then no server is killed while it holds one of their mutexes,
    /// which all servers share, and reports show the solution's lines instead of the tester's.
    pub(super) fn adapt(
        mut self,
        target: &Path,
    ) -> Result<Option<Vec<PathBuf>>, UnknownTesterError> {
        let Some((&tester, &folder)) = self
            .packages
            .iter()
            .find(|(package, _)| self.is_tester(package))
        else {
            return Ok(None);
        };
        let framework = self.with_imports(vec![tester.into()]);
        let mut libraries: Vec<_> = framework
            .iter()
            .map(|package| self.packages[&**package].to_owned())
            .collect();
        tester::replace(&mut self, tester, folder)?;
        let import = format!("import _lab \"{tester}/sockrpc\"");
        let mut imports = String::new();
        let mut used = Vec::new();
        for (name, text) in self.programs(tester, &folder.with_file_name("main"))? {
            used.extend(Code::new(&text).imports().into_iter().map(String::from));
            let path = folder.join(format!("{PREFIX}{name}/main.go"));
            self.files
                .insert(path, Some(as_package(&name, &text, &import)?));
            imports.extend(["import _ \"", tester, "/", PREFIX, &name, "\"\n"]);
        }
        for package in self.with_imports(used).difference(&framework) {
            self.list_variables(package, &import);
        }
        // Go initialises a package's external tests after all that they import.
        let own = self
            .files
            .iter()
            .filter(|(path, _)| path.parent() == Some(target));
        let name = own
            .filter_map(|(_, text)| Some(Code::new(text.as_ref()?).package()))
            .min();
        let name = name.unwrap_or_default().trim_end_matches("_test");
        let text = format!(
            "package {name}_test\n{import}\n{imports}func init() {{ _lab.WatchVariables() }}\n"
        );
        self.files
            .insert(target.join(format!("{PREFIX}servers_test.go")), Some(text));
        libraries.retain(|library| !target.starts_with(library));
        Ok(Some(libraries))
    }

    fn is_tester(&self, package: &str) -> bool {
        let has_sockets = self.packages.contains_key(&*format!("{package}/sockrpc"));
        self.sources(package).any(|(_, code)| {
            code.package() == "tester" && (has_sockets || code.functions().contains(&"InitDaemon"))
        })
    }

    /// Returns the name and the source of each server in `folder`. Those of later labs may not compile yet, so a
    /// server is left out unless the tests import its packages anyway.
    fn programs(
        &self,
        tester: &str,
        folder: &Path,
    ) -> Result<BTreeMap<String, String>, UnknownTesterError> {
        let top = tester.trim_end_matches(|last| last != '/');
        let is_available =
            |import: &&str| !import.starts_with(top) || self.packages.contains_key(import);
        let read = |entry: fs::DirEntry| {
            let name = entry.file_name().to_str()?.strip_suffix(".go")?.to_owned();
            let text = fs::read_to_string(entry.path()).ok()?;
            let text = text.trim_start_matches('\u{feff}');
            let imports = Code::new(text).imports();
            // A tester names the programs that it starts, which excludes a student's spare copies.
            let literal = format!("\"{name}\"");
            let is_named = || {
                self.files
                    .values()
                    .flatten()
                    .any(|source| source.contains(&literal))
            };
            (imports.contains(&tester) && imports.iter().all(is_available) && is_named())
                .then(|| (name, text.into()))
        };
        let entries = fs::read_dir(folder).map_err(|_| {
            UnknownTesterError("the folder main, with the servers' programs, is missing".into())
        })?;
        Ok(entries.flatten().filter_map(read).collect())
    }

    /// Adds a file to a package that hands the addresses of its variables to `sockrpc/variables.go`.
    fn list_variables(&mut self, package: &str, import: &str) {
        let (mut name, mut statements) = ("", Vec::new());
        let last = package.rsplit('/').next().unwrap_or_default();
        for (path, code) in self.sources(package) {
            name = code.package();
            let file = path.file_name().unwrap_or_default().display();
            for (variable, line) in code.variables() {
                let description =
                    serde_json::Value::from(format!("{variable} ({last}/{file}:{line})"));
                statements.push(format!("_lab.Variables[{description}] = &{variable}\n"));
            }
        }
        if !statements.is_empty() {
            let text = format!(
                "package {name}\n{import}\nfunc init() {{\n{}}}\n",
                statements.concat()
            );
            let path = self.packages[package].join(format!("{PREFIX}variables.go"));
            self.files.insert(path, Some(text));
        }
    }

    /// Returns those of the user's packages that are among `pending`, or that these import directly or indirectly.
    fn with_imports(&self, mut pending: Vec<String>) -> BTreeSet<String> {
        let mut found = BTreeSet::new();
        while let Some(package) = pending.pop() {
            if self.packages.contains_key(&*package) && found.insert(package.clone()) {
                pending.extend(
                    self.sources(&package)
                        .flat_map(|(_, code)| code.imports())
                        .map(String::from),
                );
            }
        }
        found
    }

    /// Returns the files of a package, without its tests.
    fn sources(&self, package: &str) -> impl Iterator<Item = (&Path, Code<'_>)> {
        let folder = self.packages.get(package).copied();
        self.files
            .iter()
            .filter(move |(path, _)| {
                path.parent() == folder && !path.to_string_lossy().ends_with("_test.go")
            })
            .filter_map(|(path, text)| Some((&**path, Code::new(text.as_ref()?))))
    }
}

/// Turns a server's program into a package that registers its `main`.
fn as_package(name: &str, text: &str, import: &str) -> Result<String, UnknownTesterError> {
    let replace = |text: &str, old: &str, new: &str| {
        let edited = Code::new(text).replace(old, new);
        edited.ok_or_else(|| UnknownTesterError(format!("main/{name}.go lacks `{old}`")))
    };
    if let Some((variable, _)) = Code::new(text).variables().first() {
        return Err(UnknownTesterError(format!(
            "main/{name}.go has the variable `{variable}`"
        )));
    }
    let text = replace(text, "package main", &format!("package server; {import}"))?;
    let text = replace(&text, "os.Args", "_lab.Own().Args")?;
    // The program may have no other use for its import of `os`.
    Ok(format!(
        "{text}\nvar _ = os.Args\nfunc init() {{ _lab.Programs[\"{name}\"] = main }}\n"
    ))
}
