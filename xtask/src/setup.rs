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
    let locked = fs::read_to_string(&lock).map_err(|error| Failure::file(&lock, &error))?;
    // npm chooses the tools' binaries by these three values, and silently skips those that do not fit.
    let node = "[process.version, process.platform, process.arch].join()";
    let node = output_of(command("node").args(["--print", node])).unwrap_or_default();
    let record = www().join("node_modules/.installed-from");
    install_once(&record, &format!("{node}\n{locked}"), || {
        announce("installing the page's packages (npm ci)");
        run(npm()
            .args(["ci", "--engine-strict", "--no-audit", "--no-fund"])
            .current_dir(www()))
    })
}

/// Calls `install`, unless the file `record` shows that the last installation had these inputs, and finished.
fn install_once(record: &Path, inputs: &str, install: impl FnOnce() -> Outcome) -> Outcome {
    if fs::read_to_string(record).is_ok_and(|recorded| recorded == inputs) {
        return Ok(());
    }
    let _ = fs::remove_file(record);
    install()?;
    fs::write(record, inputs).map_err(|error| Failure::file(record, &error))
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_installation_is_repeated_after_an_interruption_or_with_other_inputs() {
        let record = env::temp_dir().join(format!("raftarium-installed-{}", std::process::id()));
        let interrupted = || Err(Failure::new("interrupted", ""));
        install_once(&record, "v20", || Ok(())).unwrap();
        install_once(&record, "v20", || unreachable!("it is installed")).unwrap();
        assert!(install_once(&record, "v24", interrupted).is_err());
        assert!(install_once(&record, "v20", interrupted).is_err());
    }
}
