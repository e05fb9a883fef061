//! Installs what the commands need and any user may install: parts of the Rust toolchain, tools that all of the
//! user's checkouts share, and the page's packages. Each function installs only what is missing.

use std::env;
use std::fs::{self, File};
use std::path::PathBuf;
use std::process::Command;

use crate::process::{Failure, Outcome, cargo, command, output_of, run, target, www};
use crate::programs::{self, NODE, NPM};

pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// A program that is built from a pinned version of its crate, and shared by all of the user's checkouts.
struct Tool {
    package: &'static str,
    /// The program that is needed; a package may have others.
    program: &'static str,
    version: &'static str,
    /// The features to build with, instead of the default features. `None` keeps the defaults.
    features: Option<&'static str>,
}

/// Runs the wasm tests, in a browser that `wasm-bindgen-test-runner` starts.
const WASM_PACK: Tool = Tool {
    package: "wasm-pack",
    program: "wasm-pack",
    version: "0.15.1",
    features: None,
};

/// The runner of wasm tests. Its version must equal that of the `wasm-bindgen` crate, since the two share an
/// unstable format.
const TEST_RUNNER: Tool = Tool {
    package: "wasm-bindgen-cli",
    // `wasm-pack` looks for the runner beside this program.
    program: "wasm-bindgen",
    version: "0.2.130",
    // The runner only talks to a local browser driver, and needs no TLS.
    features: Some(""),
};

/// The `WebDriver` server for Firefox. Chromium's is not built here, because it must match the browser's
/// version and so comes with it.
const GECKODRIVER: Tool = Tool {
    package: "geckodriver",
    program: "geckodriver",
    version: "0.37.1",
    features: None,
};

/// The tool that builds the manual. Without its server feature, it compiles in a third of the time.
const MDBOOK: Tool = Tool {
    package: "mdbook",
    program: "mdbook",
    version: "0.5.4",
    features: Some("search"),
};

/// The version of Ruff, which lints and formats Python.
const RUFF_VERSION: &str = "0.17.5";

/// The version of Go with which virtual time is tested. The other checks use the Go on the PATH, which may be older.
const RECENT_GO_VERSION: &str = "1.26";
/// The variable that names the `go` for those tests.
pub(crate) const RECENT_GO_VARIABLE: &str = "RAFTARIUM_RECENT_GO";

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

/// Installs `wasm-pack` and the runner that it needs for tests in a browser.
pub(crate) fn wasm_pack() -> Outcome {
    build(&WASM_PACK)?;
    build(&TEST_RUNNER)
}

pub(crate) fn geckodriver() -> Outcome {
    build(&GECKODRIVER)
}

pub(crate) fn mdbook() -> Outcome {
    build(&MDBOOK)
}

/// Returns a command that runs Ruff. Its wheel is installed first if necessary, since building it takes minutes.
pub(crate) fn ruff() -> Result<Command, Failure> {
    let folder = cargo_home().join(format!("raftarium-tools/ruff-{RUFF_VERSION}"));
    let programs = folder.join(if cfg!(windows) { "Scripts" } else { "bin" });
    let ruff = || command(programs.join("ruff"));
    if output_of(ruff().arg("--version")).is_none() {
        announce(&format!(
            "installing ruff {RUFF_VERSION} into {} (once, for all checkouts)",
            folder.display()
        ));
        run(command("python3")
            .args(["-m", "venv", "--clear"])
            .arg(&folder))?;
        run(command(programs.join("pip"))
            .args(["install", "--quiet", "--disable-pip-version-check"])
            .arg(format!("ruff=={RUFF_VERSION}")))?;
    }
    Ok(ruff())
}

/// Returns the path of the `go` for virtual time. It is installed from conda-forge if necessary, since Debian's is older.
pub(crate) fn recent_go() -> Result<PathBuf, Failure> {
    if let Some(named) = env::var_os(RECENT_GO_VARIABLE) {
        return Ok(named.into());
    }
    let folder = cargo_home().join(format!("raftarium-tools/go-{RECENT_GO_VERSION}"));
    let installed = folder.join("bin/go");
    let is_recent = |go: &PathBuf| {
        let version = output_of(command(go).arg("version").env("GOTOOLCHAIN", "local"));
        version.is_some_and(|version| version.contains(&format!(" go{RECENT_GO_VERSION}.")))
    };
    if let Some(go) = which::which("go")
        .into_iter()
        .chain([installed.clone()])
        .find(is_recent)
    {
        return Ok(go);
    }
    let missing = || {
        Failure::new(
            format!(
                "Go {RECENT_GO_VERSION} was not found, and could not be installed with micromamba, mamba or conda"
            ),
            format!(
                "get it from https://go.dev/dl, and set {RECENT_GO_VARIABLE} to the path of its bin/go"
            ),
        )
    };
    let conda = ["micromamba", "mamba", "conda"]
        .into_iter()
        .find_map(|name| which::which(name).ok());
    let mut install = command(conda.ok_or_else(missing)?);
    announce(&format!(
        "installing Go {RECENT_GO_VERSION} into {} (once, for all checkouts)",
        folder.display()
    ));
    install
        .args(["create", "--quiet", "--yes", "--override-channels"])
        .args(["--channel", "conda-forge", "--prefix"])
        .arg(&folder)
        .arg(format!("go-nocgo={RECENT_GO_VERSION}"));
    run(&mut install).map_err(|_| missing())?;
    Ok(installed)
}

/// Returns the tools' `bin` folders, to be added to the PATH.
pub(crate) fn tool_folders() -> impl Iterator<Item = PathBuf> {
    [&WASM_PACK, &TEST_RUNNER, &GECKODRIVER, &MDBOOK]
        .into_iter()
        .map(|tool| tool.folder().join("bin"))
}

impl Tool {
    /// True if this version of the tool is on the PATH.
    fn is_there(&self) -> bool {
        let found = output_of(command(self.program).arg("--version"));
        let found = found
            .as_deref()
            .and_then(|text| text.split_whitespace().nth(1));
        // Some tools print their version as `v1.2.3`.
        found.is_some_and(|found| found.trim_start_matches('v') == self.version)
    }

    /// Returns the tool's installation folder. Each version has its own, since checkouts may need different
    /// versions.
    fn folder(&self) -> PathBuf {
        cargo_home()
            .join("raftarium-tools")
            .join(format!("{}-{}", self.program, self.version))
    }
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
    let path = target().join(format!("{kind}.lock"));
    let lock = File::create(&path).and_then(|file| file.lock().map(|()| file));
    lock.map_err(|error| Failure::file(&path, &error))
}

/// Prints a progress message before a long set-up step.
pub(crate) fn announce(what: &str) {
    eprintln!("  setup: {what}");
}

/// Builds a tool, unless that version is already installed or on the PATH.
fn build(tool: &Tool) -> Outcome {
    // Check before locking, so that an installed tool does not wait for another tool's build.
    if tool.is_there() {
        return Ok(());
    }
    let _alone = alone("tools")?;
    if tool.is_there() {
        return Ok(());
    }
    let folder = tool.folder();
    announce(&format!(
        "building {} {} into {} (once, for all checkouts)",
        tool.program,
        tool.version,
        folder.display()
    ));
    let install = || {
        let mut install = cargo();
        install
            .args([
                "install",
                "--quiet",
                tool.package,
                "--version",
                tool.version,
            ])
            .arg("--root")
            .arg(&folder)
            // The tools run for only seconds, so an optimised build would cost more time than it saves.
            .args(["--profile", "dev"])
            .env("CARGO_PROFILE_DEV_DEBUG", "false")
            .env("CARGO_INCREMENTAL", "0")
            // A shared target folder builds the tools' common dependencies only once.
            .env("CARGO_TARGET_DIR", target().join("tools"));
        if let Some(features) = tool.features {
            install.args(["--no-default-features", "--features", features]);
        }
        install
    };
    run(install().arg("--locked")).or_else(|_| {
        // A crate's lock file may name a package that has been yanked, or that a mirror does not have yet.
        announce("once more, with the newest packages that fit instead of the crate's own lock");
        run(&mut install())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_runner_of_wasm_tests_is_of_the_version_that_is_locked() {
        let lock = include_str!("../../Cargo.lock");
        let wanted = format!(
            "name = \"wasm-bindgen\"\nversion = \"{}\"",
            TEST_RUNNER.version
        );
        assert!(lock.contains(&wanted), "{wanted}");
    }
}
