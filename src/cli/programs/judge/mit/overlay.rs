//! Plans the files that `go build -overlay` sees in place of the student's. Nothing in the student's folder is written.
//!
//! The tester's files are hidden, our Go code appears in a folder of its own, and the student's imports are redirected
//! to it. A file keeps its path and its line numbers, so messages and tracebacks name the real file.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use raftarium_judge::mit::STAND_INS;

use super::layout::{Layout, Part};
use super::source::{Source, cleaned, with_slashes};
use crate::files;

macro_rules! go_files {
    ($($name:literal),*) => { [$(($name, include_str!(concat!("go/", $name)))),*] };
}

const GO_FILES: [(&str, &str); 14] = go_files![
    "labgob/labgob.go",
    "labrpc/labrpc.go",
    "replica/disk.go",
    "replica/hangs.go",
    "replica/lock_step.go",
    "replica/pause.go",
    "replica/real_time.go",
    "replica/replica.go",
    "replica/store.go",
    "tester1/annotations.go",
    "tester1/contents.go",
    "tester1/persister.go",
    "wire/render.go",
    "wire/wire.go"
];
const PERSISTER: &str = include_str!("go/tester1/persister.go");
const CONTENTS: &str = include_str!("go/tester1/contents.go");
/// The lab's packages that the judge replaces with its own implementations.
const REPLACED: [&str; 3] = ["labgob", "labrpc", "tester1"];
/// The Go source of the helper `clone`. In some years the lab's persister defines it, and solutions call it.
const CLONE: &str =
    "package tester\n\nfunc clone(bytes []byte) []byte { return append([]byte{}, bytes...) }\n";
/// The name of a constant that the lab's tester declares, and that some solutions use.
const INTERVAL: &str = "SnapShotInterval";

/// The files that replace, add to or hide the student's files during a build.
pub(super) struct Overlay<'a> {
    layout: &'a Layout,
    /// The folder of Go's standard library.
    library: PathBuf,
    /// The contents by path. `None` hides a file.
    pub(super) files: BTreeMap<PathBuf, Option<String>>,
    /// The student's own files, with their imports redirected.
    pub(super) sources: BTreeMap<PathBuf, String>,
    /// The import paths of third-party modules that the solution uses.
    pub(super) foreign: BTreeSet<String>,
    /// The import path of the package `main`.
    pub(super) main: String,
    /// The student's packages that have been found.
    packages: BTreeSet<PathBuf>,
}

impl<'a> Overlay<'a> {
    pub(super) fn plan(layout: &'a Layout, library: PathBuf) -> Result<Self, String> {
        let mut overlay = Self {
            layout,
            library,
            files: BTreeMap::new(),
            sources: BTreeMap::new(),
            foreign: BTreeSet::new(),
            main: String::new(),
            packages: BTreeSet::new(),
        };
        for (name, text) in GO_FILES {
            overlay.add_own(&layout.root.join(STAND_INS).join(name), text);
        }
        // Put the package `main` inside the student's package, so that it may import that package even if it
        // is below a folder named `internal`.
        let main = layout.package.join(STAND_INS).join("main");
        let text = format!(
            "package main\n\nimport \"standins/replica\"\nimport raft \"{}\"\n\nfunc main() {{ replica.Run(raft.Make, {}) }}\n",
            overlay.import_path(&layout.package),
            layout.asks_before_installing()
        );
        overlay.add_own(&main.join("main.go"), &text);
        overlay.main = overlay.import_path(&main);
        if layout.borrows(INTERVAL) {
            let text = format!("package {}\n\nconst {INTERVAL} = 10\n", layout.name);
            overlay.add_own(
                &layout.package.join(format!("{STAND_INS}_interval.go")),
                &text,
            );
        }
        overlay.add_package(&layout.package)?;
        Ok(overlay)
    }

    fn add_own(&mut self, path: &Path, text: &str) {
        let imports = format!("\"{}/{STAND_INS}/", self.layout.module);
        self.files
            .insert(cleaned(path), Some(text.replace("\"standins/", &imports)));
    }

    /// Adds one of the student's packages and, recursively, the student's other packages that it imports.
    fn add_package(&mut self, folder: &Path) -> Result<(), String> {
        if !self.packages.insert(folder.into()) {
            return Ok(());
        }
        let unread = |error| format!("{}: {}", folder.display(), files::unread(&error));
        if folder != self.layout.root && folder.join("go.mod").exists() {
            self.files.insert(folder.join("go.mod"), None);
        }
        for source in Source::all_in(folder).map_err(unread)? {
            match Part::of(&source) {
                Part::Tester if folder == self.layout.package => {
                    self.files.insert(source.path, None);
                }
                Part::Persister => self.add_persister(&source, folder)?,
                _ => self.add_source(&source, folder)?,
            }
        }
        Ok(())
    }

    /// Replaces the lab's persister with the judge's, unless the student has added functions to its file.
    fn add_persister(&mut self, source: &Source, folder: &Path) -> Result<(), String> {
        let package = format!("package {}", source.package());
        let mut add = |name: &str, text: &str| {
            let text = text.replacen("package tester", &package, 1);
            self.add_own(&folder.join(format!("{STAND_INS}_{name}.go")), &text);
        };
        add("contents", CONTENTS);
        let is_original = |name: &str| name == "clone" || PERSISTER.contains(&format!(" {name}("));
        if !source.functions().all(is_original) {
            return self.add_source(source, folder);
        }
        if source.functions().any(|name| name == "clone") {
            add("persister", PERSISTER);
            add("clone", CLONE);
        } else {
            // Without `clone`, the lab's empty persister returns nil and not an empty slice. Solutions rely on either.
            add("persister", &PERSISTER.replace("[]byte{}", "[]byte(nil)"));
        }
        self.files.insert(source.path.clone(), None);
        Ok(())
    }

    fn add_source(&mut self, source: &Source, folder: &Path) -> Result<(), String> {
        let mut text = source.text.clone();
        let places: Vec<_> = source.import_places().collect();
        for place in places.into_iter().rev() {
            let redirected = self.resolve(&source.text[place.clone()], folder)?;
            text.replace_range(place, &redirected);
        }
        if text != source.text {
            self.files.insert(source.path.clone(), Some(text.clone()));
        }
        self.sources.insert(source.path.clone(), text);
        Ok(())
    }

    /// Returns the path that replaces an import, and adds the package if it is the student's.
    fn resolve(&mut self, import: &str, folder: &Path) -> Result<String, String> {
        let Layout { root, module, .. } = self.layout;
        let name = import.rsplit('/').next().unwrap_or(import);
        if REPLACED.contains(&name) {
            return Ok(format!("{module}/{STAND_INS}/{name}"));
        }
        let inside = import
            .strip_prefix(module)
            .and_then(|rest| rest.strip_prefix('/'));
        let local = match inside {
            Some(inside) => root.join(inside),
            None if import == module => root.clone(),
            None if import.starts_with('.') => folder.join(import),
            None if self.library.join(import).is_dir() => return Ok(import.into()),
            // With GOPATH, every import is a folder beside the lab's packages.
            None => root.join(import),
        };
        let local = cleaned(&local);
        if local.starts_with(root) && local.is_dir() {
            self.add_package(&local)?;
            return Ok(self.import_path(&local));
        }
        let is_foreign = inside.is_none() && import.find('.').is_some_and(|dot| dot > 0);
        self.foreign.extend(is_foreign.then(|| import.to_owned()));
        Ok(import.into())
    }

    fn import_path(&self, folder: &Path) -> String {
        let inside = folder.strip_prefix(&self.layout.root).unwrap_or(folder);
        let path = format!("{}/{}", self.layout.module, with_slashes(inside));
        path.trim_end_matches('/').into()
    }
}
