//! Finds a Go package with tests, and builds them for virtual time.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, io};

use serde::Deserialize;

use crate::cli::files;
use crate::cli::go::packages::{self, SearchError};
use crate::cli::virtual_time::{Overlay, Program, go, output_of};

/// A package as `go list` describes it.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Listed {
    dir: PathBuf,
    import_path: String,
    standard: bool,
    go_files: Vec<PathBuf>,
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
pub(super) fn build(folder: &Path, overlay: &mut Overlay) -> Result<Program, Box<dyn Error>> {
    let gopath = overlay.folder().join("gopath");
    let is_module = !prepare_gopath(folder, &gopath)?;
    let go = || {
        if is_module {
            go(folder)
        } else {
            go_without_modules(folder, &gopath)
        }
    };
    let mut program = Program {
        path: overlay.folder().join("tests"),
        libraries: Vec::new(),
    };
    let packages = list(go())?;
    for package in packages.iter().filter(|package| !package.is_missing()) {
        if package.module.as_ref().is_some_and(|module| !module.main) {
            program.libraries.push(package.dir.clone());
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
    let mut command = go();
    command
        .args(["test", "-c", "-vet=off", "-o"])
        .arg(&program.path)
        .args(overlay.flags()?);
    output_of(&mut command).map_err(|errors| match packages.iter().find(|package| package.is_missing()) {
        Some(Listed { import_path, .. }) if is_module => format!(
            "the package {import_path} is missing, and go-test downloads nothing; if it is in another module, run `go mod download` first. Go says:\n{errors}"
        ),
        _ => format!("the tests do not compile. Go says:\n{errors}"),
    })?;
    if !program.path.exists() {
        return Err("build constraints exclude every test file".into());
    }
    Ok(program)
}

impl Listed {
    fn is_missing(&self) -> bool {
        self.dir.as_os_str().is_empty()
    }
}

/// Returns the packages that the tests need, without the standard library.
fn list(mut go: Command) -> Result<Vec<Listed>, Box<dyn Error>> {
    go.args([
        "list",
        "-e",
        "-deps",
        "-test",
        "-json=Dir,ImportPath,Standard,GoFiles,Module",
    ]);
    let printed = output_of(&mut go).map_err(|errors| format!("Go can't load the package, and go-test downloads nothing; if a module is missing, run `go mod download` first. Go says:\n{errors}"))?;
    let packages = serde_json::Deserializer::from_str(&printed).into_iter();
    let mut packages: Vec<Listed> = packages.collect::<Result<_, _>>()?;
    packages.retain(|package| !package.standard);
    Ok(packages)
}

/// Returns true if the package predates modules, as the lab did until 2020. Such a package imports a neighbour as
/// `../labrpc`, `labrpc` or `host/user/labrpc`. For the last two forms, `gopath` gets a link to the neighbours.
fn prepare_gopath(folder: &Path, gopath: &Path) -> Result<bool, Box<dyn Error>> {
    let has_manifest = folder
        .ancestors()
        .any(|above| above.join("go.mod").is_file());
    let parent = folder.parent().unwrap_or(folder);
    let packages = list(go_without_modules(folder, gopath))?;
    for package in packages.iter().filter(|package| package.is_missing()) {
        let import = &*package.import_path;
        let (prefix, name) = import.rsplit_once('/').unwrap_or(("", import));
        let is_neighbour =
            parent.join(name).is_dir() && !import.contains("..") && !import.starts_with('/');
        if is_neighbour && !has_manifest {
            let path: PathBuf = gopath.join("src").join(prefix).components().collect();
            fs::create_dir_all(path.parent().unwrap_or(gopath))?;
            link(parent, &path)?;
            return Ok(true);
        }
    }
    // With an empty GOPATH, only a relative import leads to another folder.
    let has_relative_import = packages
        .iter()
        .any(|package| !package.is_missing() && package.dir != folder);
    Ok(!has_manifest || has_relative_import)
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
