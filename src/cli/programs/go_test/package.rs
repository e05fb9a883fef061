//! Finds a Go package with tests, and builds them for virtual time.

use std::collections::BTreeSet;
use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, io};

use serde::Deserialize;

use super::daemons::Lab;
use super::paths::Paths;
use super::settings::{Ignored, Settings};
use crate::files;
use crate::programs::go::packages::{self, SearchError};
use crate::programs::virtual_time::{Overlay, Program, go, output_of};

/// The built tests of a package.
pub(super) struct Built {
    pub(super) program: Program,
    pub(super) paths: Paths,
    pub(super) ignored: Vec<Ignored>,
    /// True if the tester would start its servers as processes.
    pub(super) has_daemons: bool,
    /// A command that compiles the tests into the same place again.
    pub(super) again: Command,
}

/// The means to build the tests a second time. The built program lasts as long as the overlay.
pub(super) struct Builder {
    pub(super) overlay: Overlay,
    pub(super) command: Command,
}

impl Builder {
    /// Replaces the program with one from the overlay's current files, or returns Go's errors.
    pub(super) fn rebuild(&mut self) -> Result<(), String> {
        let copies = self
            .overlay
            .prepare(&mut self.command)
            .map_err(|error| error.to_string())?;
        copies.compile(&mut self.command, ".")
    }
}

/// The way in which a package imports its neighbours. The lab had no module until 2020.
#[derive(PartialEq, Eq)]
enum Imports {
    Module,
    /// As `../labrpc`, if at all.
    Relative,
    /// As `labrpc` or `host/user/labrpc`, through this link to the package's parent.
    Linked(PathBuf),
}

/// A package as `go list` describes it.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Listed {
    dir: PathBuf,
    import_path: String,
    standard: bool,
    go_files: Vec<PathBuf>,
    ignored_go_files: Vec<PathBuf>,
    module: Option<Module>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Module {
    main: bool,
}

/// Returns `top` if it has tests. Otherwise returns the only package with tests below it, or else the lab's Raft.
pub(super) fn find(top: &Path) -> Result<PathBuf, Box<dyn Error>> {
    if top.is_file() {
        return Err("this is a file; name the folder of its package".into());
    }
    fs::read_dir(top).map_err(|error| files::unread(&error))?;
    if has_tests(top) {
        return Ok(top.into());
    }
    packages::find(top, top, has_tests).map_err(|error| match error {
        SearchError::Missing => "there is no file that ends in _test.go, here or below".into(),
        SearchError::Several(_) => format!("several packages have tests; {error}").into(),
        SearchError::TooManyFolders => error.into(),
    })
}

fn has_tests(folder: &Path) -> bool {
    fs::read_dir(folder)
        .into_iter()
        .flatten()
        .flatten()
        .any(|entry| {
            let name = entry.file_name().to_string_lossy().into_owned();
            name.ends_with("_test.go") && !name.starts_with(['.', '_'])
        })
}

/// Builds the tests of the package in the canonical path `folder`, into the overlay's folder.
pub(super) fn build(folder: &Path, overlay: &mut Overlay) -> Result<Built, Box<dyn Error>> {
    let Settings {
        tags,
        workspace,
        mut ignored,
    } = Settings::read(folder, &overlay.toolchain);
    overlay.tags.extend(tags);
    let gopath = overlay.folder().join("gopath");
    let imports = prepare_gopath(folder, &gopath, overlay)?;
    let go = || {
        if imports != Imports::Module {
            return go_without_modules(folder, &gopath);
        }
        let mut command = go(folder);
        command.env("GOWORK", &workspace);
        command
    };
    let packages = list(&mut go(), overlay)?;
    let mut program = Program {
        path: overlay.folder().join("tests"),
        libraries: add_sources(&packages, overlay),
    };
    let tester = lab(&packages, overlay).adapt(folder)?;
    program.libraries.extend(tester.iter().flatten().cloned());
    let link = match &imports {
        Imports::Linked(link) => Some(&**link),
        Imports::Module | Imports::Relative => None,
    };
    let standard = overlay.toolchain.root.join("src");
    let paths = Paths::new(
        folder,
        link,
        program
            .libraries
            .iter()
            .chain([&standard])
            .map(PathBuf::as_path),
    );
    // Go drops these files without a word, and then complains about the names that they define.
    let needs_cgo = files_with_cgo(&packages, go(), overlay)?;
    let needs_cgo: Vec<_> = needs_cgo
        .iter()
        .map(|file| paths.shortened(&file.to_string_lossy()))
        .collect();
    let [mut command, again] = [go(), go()].map(|mut command| {
        // Vet would analyse the whole edited library first.
        command
            .args(["test", "-c", "-vet=off", "-o"])
            .arg(&program.path);
        command
    });
    if let Err(errors) = overlay.prepare(&mut command)?.compile(&mut command, ".") {
        let missing = packages
            .iter()
            .find(|package| package.is_missing() && imports == Imports::Module);
        let cause = likely_cause(missing, needs_cgo.first());
        return Err(refusal(&cause, &errors));
    }
    if !program.path.exists() {
        return Err(
            "build constraints exclude every test file; `GOFLAGS=-tags=NAME` sets a tag".into(),
        );
    }
    ignored.extend(needs_cgo.into_iter().map(Ignored::Cgo));
    Ok(Built {
        program,
        paths,
        ignored,
        has_daemons: tester.is_some(),
        again,
    })
}

/// Adds the user's own files to the overlay, and returns the folders of the other packages.
fn add_sources(packages: &[Listed], overlay: &mut Overlay) -> Vec<PathBuf> {
    let mut libraries = Vec::new();
    for package in packages.iter().filter(|package| !package.is_missing()) {
        if package.module.as_ref().is_some_and(|module| !module.main) {
            libraries.push(package.dir.clone());
            continue;
        }
        // The generated main file has an absolute path. The compiler reports files that can't be read.
        for file in package.go_files.iter().filter(|file| file.is_relative()) {
            let path = package.dir.join(file);
            if let Ok(text) = fs::read_to_string(&path) {
                overlay.add_source(&path, &text);
            }
        }
    }
    libraries
}

fn lab<'a>(packages: &'a [Listed], overlay: &'a mut Overlay) -> Lab<'a> {
    let is_own = |package: &&Listed| package.module.as_ref().is_some_and(|module| module.main);
    let own = packages.iter().filter(is_own);
    Lab {
        packages: own
            .map(|package| (&*package.import_path, &*package.dir))
            .collect(),
        files: &mut overlay.files,
    }
}

/// Returns the files of the packages that are left out only because cgo is off.
fn files_with_cgo(
    packages: &[Listed],
    mut go: Command,
    overlay: &Overlay,
) -> Result<BTreeSet<PathBuf>, Box<dyn Error>> {
    let left_out = |packages: &[Listed]| -> BTreeSet<PathBuf> {
        packages.iter().flat_map(Listed::left_out).collect()
    };
    let files = left_out(packages);
    if files.is_empty() {
        return Ok(files);
    }
    Ok(&files - &left_out(&list(go.env("CGO_ENABLED", "1"), overlay)?))
}

fn likely_cause(missing: Option<&Listed>, needs_cgo: Option<&String>) -> String {
    match (missing, needs_cgo) {
        (Some(Listed { import_path, .. }), _) => format!(
            "the package {import_path} is missing, and go-test downloads nothing; if it is in another module, run `go mod download` first"
        ),
        (None, Some(file)) => format!(
            "the tests do not compile without {file}, which needs cgo; go-test builds without cgo"
        ),
        (None, None) => "the tests do not compile".into(),
    }
}

/// Returns Go's errors after their likely cause, unless they show that Go is too old.
fn refusal(cause: &str, errors: &str) -> Box<dyn Error> {
    let cause = if errors.contains("GOTOOLCHAIN=local") {
        "the package needs a newer Go than the `go` on the PATH, and go-test does not switch to another; install it from https://go.dev/dl"
    } else {
        cause
    };
    format!("{cause}. Go says:\n{errors}").into()
}

impl Listed {
    fn left_out(&self) -> impl Iterator<Item = PathBuf> {
        self.ignored_go_files.iter().map(|file| self.dir.join(file))
    }

    fn is_missing(&self) -> bool {
        self.dir.as_os_str().is_empty()
    }
}

/// Returns the packages that the tests need, without the standard library.
fn list(go: &mut Command, overlay: &Overlay) -> Result<Vec<Listed>, Box<dyn Error>> {
    const CAUSE: &str = "Go can't load the package, and go-test downloads nothing; if a module is missing, run `go mod download` first";
    go.args([
        "list",
        "-e",
        "-deps",
        "-test",
        "-json=Dir,ImportPath,Standard,GoFiles,IgnoredGoFiles,Module",
    ]);
    let printed = output_of(overlay.choose_files(go)).map_err(|errors| refusal(CAUSE, &errors))?;
    let packages = serde_json::Deserializer::from_str(&printed).into_iter();
    let mut packages: Vec<Listed> = packages.collect::<Result<_, _>>()?;
    packages.retain(|package| !package.standard);
    Ok(packages)
}

/// Finds out how the package imports its neighbours, and links them into `gopath` if it needs that.
fn prepare_gopath(
    folder: &Path,
    gopath: &Path,
    overlay: &Overlay,
) -> Result<Imports, Box<dyn Error>> {
    let has_manifest = folder
        .ancestors()
        .any(|above| above.join("go.mod").is_file());
    let parent = folder.parent().unwrap_or(folder);
    let packages = list(&mut go_without_modules(folder, gopath), overlay)?;
    for package in packages.iter().filter(|package| package.is_missing()) {
        let import = &*package.import_path;
        let (prefix, name) = import.rsplit_once('/').unwrap_or(("", import));
        let is_neighbour =
            parent.join(name).is_dir() && !import.contains("..") && !import.starts_with('/');
        if is_neighbour && !has_manifest {
            let path: PathBuf = gopath.join("src").join(prefix).components().collect();
            fs::create_dir_all(path.parent().unwrap_or(gopath))?;
            link(parent, &path)?;
            return Ok(Imports::Linked(path));
        }
    }
    // With an empty GOPATH, only a relative import leads to another folder.
    let has_relative_import = packages
        .iter()
        .any(|package| !package.is_missing() && package.dir != folder);
    Ok(if has_manifest && !has_relative_import {
        Imports::Module
    } else {
        Imports::Relative
    })
}

fn go_without_modules(folder: &Path, gopath: &Path) -> Command {
    let mut command = go(folder);
    command.env("GO111MODULE", "off").env("GOPATH", gopath);
    command
}

fn link(folder: &Path, path: &Path) -> io::Result<()> {
    #[cfg(unix)]
    return std::os::unix::fs::symlink(folder, path);
    #[cfg(windows)]
    return std::os::windows::fs::symlink_dir(folder, path);
}
