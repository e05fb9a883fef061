//! Installs parts of the Rust toolchain, and the page's packages. Each function installs only what is missing.

use std::env;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::process::{Failure, Outcome, cargo, command, output_of, run, target, www};
use crate::programs::{self, NODE, NPM};

pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// Installs the compiler's standard library for wasm, if it is missing.
pub(crate) fn wasm_target() -> Outcome {
    compiler_target(WASM)
}

/// Installs the compiler's standard library for a target, if it is missing.
pub(crate) fn compiler_target(name: &str) -> Outcome {
    let _alone = alone("toolchain")?;
    let libraries =
        output_of(command("rustc").args(["--print", "target-libdir", "--target", name]));
    if libraries.is_some_and(|path| fs::exists(path).unwrap_or(false)) {
        return Ok(());
    }
    announce(&format!("adding the compiler's target {name}"));
    run(command("rustup").args(["target", "add", name]))
}

/// Installs a toolchain component that a minimal installation leaves out, if it is missing.
pub(crate) fn component(name: &str, subcommand: &str) -> Outcome {
    let _alone = alone("toolchain")?;
    if output_of(cargo().args([subcommand, "--version"])).is_some() {
        return Ok(());
    }
    announce(&format!("adding {name}"));
    run(command("rustup").args(["component", "add", name]))
}

/// Returns the user's Cargo home folder.
pub(crate) fn cargo_home() -> PathBuf {
    env::var_os("CARGO_HOME")
        .map(PathBuf::from)
        .or_else(|| Some(env::home_dir()?.join(".cargo")))
        .unwrap_or_default()
}

/// Installs the page's npm packages exactly as locked, unless they are already installed.
pub(crate) fn node_packages() -> Outcome {
    let _alone = alone("packages")?;
    programs::require(&[&NODE, &NPM])?;
    let lock = www().join("package-lock.json");
    let wanted = fs::read(&lock).map_err(|error| Failure::file(&lock, &error))?;
    // `npm ci` empties the folder first, so this copy of the lock file exists only after a finished
    // installation.
    let installed = www().join("node_modules/.installed-lock.json");
    if fs::read(&installed).is_ok_and(|bytes| bytes == wanted) {
        return Ok(());
    }
    announce("installing the page's packages (npm ci)");
    run(npm()
        .args(["ci", "--no-audit", "--no-fund"])
        .current_dir(www()))?;
    fs::write(&installed, wanted).map_err(|error| Failure::file(&installed, &error))
}

/// Returns an `npm` command, from the Node.js on the PATH.
pub(crate) fn npm() -> Command {
    command(if cfg!(windows) { "npm.cmd" } else { "npm" })
}

/// Locks a file until the result is dropped, so that no two checks install the same kind of thing at once.
pub(crate) fn alone(kind: &str) -> Result<File, Failure> {
    lock(&target(), kind)
}

/// Locks a file in this folder until the result is dropped.
pub(crate) fn lock(folder: &Path, name: &str) -> Result<File, Failure> {
    fs::create_dir_all(folder).map_err(|error| Failure::file(folder, &error))?;
    let path = folder.join(format!("{name}.lock"));
    let lock = File::create(&path).and_then(|file| file.lock().map(|()| file));
    lock.map_err(|error| Failure::file(&path, &error))
}

/// Prints a progress message before a long set-up step.
pub(crate) fn announce(what: &str) {
    eprintln!("  setup: {what}");
}
