//! Packs the native program for users without Rust: a plain archive, a wheel and an npm package.
//!
//! `maturin` makes wheels only from programs that it has built itself. This module packs any binary, so the
//! `packages` check can pack the tests' binary without a second build.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};

use super::{copy, licences, npm_pack, put_licences, script, write};
use crate::process::{Failure, Outcome, cargo, command, output_of, run, target};
use crate::setup;

/// The profile of Cargo with the heaviest optimisations.
pub(crate) const PROFILE: &str = "packaged";

/// The man page and the shell completions. Each has the arguments that make the program print it, and its
/// path in the package.
const SHARED_FILES: [(&[&str], &str); 4] = [
    (&["man"], "share/man/man1/raftarium.1"),
    (
        &["completions", "bash"],
        "share/bash-completion/completions/raftarium",
    ),
    (
        &["completions", "fish"],
        "share/fish/vendor_completions.d/raftarium.fish",
    ),
    (
        &["completions", "zsh"],
        "share/zsh/site-functions/_raftarium",
    ),
];

/// Builds the optimised program, for this system unless another is named, and packs it.
pub(crate) fn release(system: Option<&str>) -> Outcome {
    let mut build = cargo();
    build.args(["build", "--locked", "--profile", PROFILE]);
    build.args(["--package", "raftarium", "--bin", "raftarium"]);
    let mut folder = target();
    if let Some(system) = system {
        build.args(["--target", system]);
        folder.push(system);
    }
    run(&mut build)?;
    let system = system.map_or_else(host, |it| Ok(it.to_owned()))?;
    let program = folder.join(PROFILE).join(file_name(&system));
    pack(&program, &system, &super::folder().join("program"))
}

/// Builds the debug binary that the native tests use, and returns its path.
pub(crate) fn build_for_tests() -> Result<PathBuf, Failure> {
    // Building an example makes cargo choose the same features as for the tests, so nothing is recompiled.
    run(cargo().args(["build", "--locked"]).args([
        "--bin",
        "raftarium",
        "--example",
        "three_replicas",
    ]))?;
    Ok(target().join(format!("debug/raftarium{EXE_SUFFIX}")))
}

/// Packs the debug binary that the native tests use, and returns the folder of the packages.
pub(crate) fn of_the_tests() -> Result<PathBuf, Failure> {
    let folder = target().join("packages");
    pack(&build_for_tests()?, &host()?, &folder)?;
    Ok(folder)
}

/// Recreates `folder` so that it holds only the packages of `program`.
fn pack(program: &Path, system: &str, folder: &Path) -> Outcome {
    setup::node_packages()?;
    let contents = folder.join("contents");
    // Ignore a failure, because the folder may not exist.
    let _ = fs::remove_dir_all(folder);
    fs::create_dir_all(&contents).map_err(|error| Failure::file(&contents, &error))?;
    copy(program, &contents.join(file_name(system)))?;
    put_licences(&licences::text(system)?, &contents)?;
    put_shared_files(program, system, &contents)?;
    run(script("packaging/archives/program.mjs")
        .arg(system)
        .args([&contents, folder]))?;
    if contents.join("package.json").exists() {
        npm_pack(&contents, folder)?;
    }
    fs::remove_dir_all(&contents).map_err(|error| Failure::file(&contents, &error))
}

/// Writes the man page and the shell completions below `contents`.
fn put_shared_files(program: &Path, system: &str, contents: &Path) -> Outcome {
    let runs_here = system == host()?;
    for (arguments, place) in SHARED_FILES {
        let mut printer = if runs_here {
            command(program)
        } else {
            // A cross-compiled program cannot run here, but a native build prints the same files.
            let mut cargo = cargo();
            cargo.args(["run", "--quiet", "--locked", "--bin", "raftarium", "--"]);
            cargo
        };
        let text = output_of(printer.args(arguments)).ok_or_else(|| {
            Failure::new(
                format!("the program does not print {place}"),
                format!("run `raftarium {}` to see why", arguments.join(" ")),
            )
        })?;
        let file = contents.join(place);
        let folder = file.parent().expect("each place is in a folder");
        fs::create_dir_all(folder).map_err(|error| Failure::file(folder, &error))?;
        write(&file, &format!("{text}\n"))?;
    }
    Ok(())
}

fn file_name(system: &str) -> &'static str {
    if system.contains("windows") {
        "raftarium.exe"
    } else {
        "raftarium"
    }
}

/// Returns the Rust target name of this system.
fn host() -> Result<String, Failure> {
    output_of(command("rustc").args(["--print", "host-tuple"])).ok_or_else(|| {
        Failure::new(
            "rustc does not tell which system this is",
            "run `rustc --print host-tuple` to see why",
        )
    })
}
