//! Installs the tools that all of the user's checkouts share. A suitable tool on the PATH is preferred to a prebuilt
//! one, and a tool is compiled only if there is neither.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

use crate::process::{Failure, Outcome, cargo, command, output_of, run, target};
use crate::setup::{announce, cargo_home, lock};

/// A program that is written in Rust.
pub(crate) struct Tool {
    /// The name of its crate, and of its package in conda-forge.
    package: &'static str,
    /// The program that is needed; a package may have others.
    program: &'static str,
    /// The version to compile.
    version: &'static str,
    /// The other releases that will do, such as `0.5` for every 0.5.x.
    suitable_series: &'static [&'static str],
    /// The features to build with, instead of the default features. `None` keeps the defaults.
    features: Option<&'static str>,
}

/// Runs the wasm tests, in a browser that `wasm-bindgen-test-runner` starts.
pub(crate) const WASM_PACK: Tool = Tool {
    package: "wasm-pack",
    program: "wasm-pack",
    version: "0.15.2",
    suitable_series: &["0.14", "0.15"],
    features: None,
};

/// The runner of wasm tests. Its version must equal that of the `wasm-bindgen` crate, since the two share an
/// unstable format.
pub(crate) const TEST_RUNNER: Tool = Tool {
    package: "wasm-bindgen-cli",
    // `wasm-pack` looks for the runner beside this program.
    program: "wasm-bindgen",
    version: "0.2.132",
    suitable_series: &[],
    // The runner only talks to a local browser driver, and needs no TLS.
    features: Some(""),
};

/// The `WebDriver` server for Firefox. Chromium's is not built here, because it must match the browser's
/// version and so comes with it.
pub(crate) const GECKODRIVER: Tool = Tool {
    package: "geckodriver",
    program: "geckodriver",
    version: "0.37.1",
    suitable_series: &["0.36", "0.37"],
    features: None,
};

/// The tool that builds the manual. Without its server feature, it compiles in a third of the time.
pub(crate) const MDBOOK: Tool = Tool {
    package: "mdbook",
    program: "mdbook",
    version: "0.5.4",
    suitable_series: &["0.5"],
    features: Some("search"),
};

/// The version of Ruff, which lints and formats Python.
const RUFF_VERSION: &str = "0.17.9";

/// The version of Go with which virtual time is tested. The other checks use the Go on the PATH, which may be older.
const RECENT_GO_VERSION: &str = "1.26";
/// The variable that names the `go` for those tests.
pub(crate) const RECENT_GO_VARIABLE: &str = "RAFTARIUM_RECENT_GO";

/// Returns the folder of all tools.
pub(crate) fn folder() -> PathBuf {
    cargo_home().join("raftarium-tools")
}

/// Returns a command that runs Ruff. Its wheel is installed first if necessary, since building it takes minutes.
pub(crate) fn ruff() -> Result<Command, Failure> {
    Ok(command(from_pypi("ruff", RUFF_VERSION)?.join("ruff")))
}

/// Installs a package into a Python environment of its own, if necessary. Returns the folder of its programs.
pub(crate) fn from_pypi(package: &str, version: &str) -> Result<PathBuf, Failure> {
    let _alone = crate::setup::lock(&folder(), package)?;
    let folder = folder().join(format!("{package}-{version}"));
    let programs = folder.join(if cfg!(windows) { "Scripts" } else { "bin" });
    let probe = format!("from importlib.metadata import version; version('{package}')");
    if output_of(command(programs.join("python")).args(["-c", &probe])).is_none() {
        announce(&format!(
            "installing {package} {version} into {} (once, for all checkouts)",
            folder.display()
        ));
        run(command("python3")
            .args(["-m", "venv", "--clear"])
            .arg(&folder))?;
        run(command(programs.join("pip"))
            .args(["install", "--quiet", "--disable-pip-version-check"])
            .arg(format!("{package}=={version}")))?;
    }
    Ok(programs)
}

/// Returns the path of the `go` for virtual time. It is installed from conda-forge if necessary, since Debian's is older.
pub(crate) fn recent_go() -> Result<PathBuf, Failure> {
    if let Some(named) = env::var_os(RECENT_GO_VARIABLE) {
        return Ok(named.into());
    }
    let folder = folder().join(format!("go-{RECENT_GO_VERSION}"));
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
    let package = format!("go-nocgo={RECENT_GO_VERSION}");
    let mut install = from_conda_forge(&package, &folder).ok_or_else(missing)?;
    announce(&format!(
        "installing Go {RECENT_GO_VERSION} into {} (once, for all checkouts)",
        folder.display()
    ));
    run(&mut install).map_err(|_| missing())?;
    Ok(installed)
}

/// Returns the tools' `bin` folders, to be added to the PATH.
pub(crate) fn bin_folders() -> impl Iterator<Item = PathBuf> {
    [&WASM_PACK, &TEST_RUNNER, &GECKODRIVER, &MDBOOK]
        .into_iter()
        .flat_map(|tool| [tool.folder(), tool.prebuilt_folder()])
        .map(|folder| folder.join("bin"))
}

impl Tool {
    /// Installs the tool, unless a suitable version is installed or on the PATH.
    pub(crate) fn provide(&self) -> Outcome {
        if self.is_there() {
            return Ok(());
        }
        // Another check or checkout may be installing the tool.
        let _alone = lock(&self.folder(), "install")?;
        if self.is_there() || self.install_prebuilt() {
            return Ok(());
        }
        self.compile()
    }

    fn is_there(&self) -> bool {
        output_of(command(self.program).arg("--version"))
            .is_some_and(|output| self.accepts(&output))
    }

    /// True if the output of `--version` names a suitable version.
    fn accepts(&self, output: &str) -> bool {
        let version = output.split_whitespace().nth(1).unwrap_or_default();
        // Some tools print their version as `v1.2.3`.
        let version = version.trim_start_matches('v');
        let (series, _patch) = version.rsplit_once('.').unwrap_or_default();
        version == self.version || self.suitable_series.contains(&series)
    }

    /// Returns the tool's installation folder. Each pinned version has its own, since checkouts may pin different
    /// versions.
    fn folder(&self) -> PathBuf {
        folder().join(format!("{}-{}", self.program, self.version))
    }

    /// Tries to install the tool from conda-forge. True if the tool then works.
    fn install_prebuilt(&self) -> bool {
        // conda-forge has only some releases, so it is no source for a tool that needs one exactly. Its packages
        // for Windows have another layout.
        if self.suitable_series.is_empty() || cfg!(windows) {
            return false;
        }
        let folder = self.prebuilt_folder();
        let package = format!("{} {}.*", self.package, self.suitable_series.join(".*|"));
        let Some(mut install) = from_conda_forge(&package, &folder) else {
            return false;
        };
        announce(&format!(
            "installing {} from conda-forge into {} (once, for all checkouts)",
            self.program,
            folder.display()
        ));
        // An interrupted installation may have left the folder, which conda would refuse.
        let _ = fs::remove_dir_all(&folder);
        // If this fails, the next line announces that the tool is compiled instead.
        output_of(&mut install).is_some() && self.is_there()
    }

    fn prebuilt_folder(&self) -> PathBuf {
        self.folder().join("prebuilt")
    }

    fn compile(&self) -> Outcome {
        let folder = self.folder();
        announce(&format!(
            "building {} {} into {} (once, for all checkouts)",
            self.program,
            self.version,
            folder.display()
        ));
        let install = || {
            let mut install = cargo();
            install
                .args([
                    "install",
                    "--quiet",
                    self.package,
                    "--version",
                    self.version,
                ])
                .arg("--root")
                .arg(&folder)
                // The tools run for only seconds, so an optimised build would cost more time than it saves.
                .args(["--profile", "dev"])
                .env("CARGO_PROFILE_DEV_DEBUG", "false")
                .env("CARGO_INCREMENTAL", "0")
                // A shared target folder builds the tools' common dependencies only once.
                .env("CARGO_TARGET_DIR", target().join("tools"));
            if let Some(features) = self.features {
                install.args(["--no-default-features", "--features", features]);
            }
            install
        };
        // A crate's lock file may name a package that has been yanked, or that a mirror does not have yet.
        run_or_retry(
            install().arg("--locked"),
            "trying again with the newest packages that fit, instead of those in the tool's lock file",
            &mut install(),
        )
    }
}

/// Runs `first`. If that fails, prints `notice` and runs `second`. The errors of `first` are shown only if both fail.
fn run_or_retry(first: &mut Command, notice: &str, second: &mut Command) -> Outcome {
    let errors = match first.stderr(Stdio::piped()).output() {
        Ok(output) if output.status.success() => return Ok(()),
        Ok(output) => String::from_utf8_lossy(&output.stderr).into_owned(),
        Err(error) => error.to_string(),
    };
    announce(notice);
    run(second)
        .inspect_err(|_| eprintln!("The first attempt had failed with:\n{}", errors.trim_end()))
}

/// Returns the command that installs a package into a new folder, or `None` if the user has no conda.
fn from_conda_forge(package: &str, folder: &Path) -> Option<Command> {
    let names = ["micromamba", "mamba", "conda"];
    let mut install = command(names.into_iter().find_map(|name| which::which(name).ok())?);
    install
        .args(["create", "--quiet", "--yes", "--override-channels"])
        .args(["--channel", "conda-forge", "--prefix"])
        .arg(folder)
        .arg(package);
    Some(install)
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

    #[test]
    fn an_installation_that_succeeds_at_the_second_attempt_prints_no_error() {
        let terminal = env::temp_dir().join(format!("raftarium-retry-{}", std::process::id()));
        let attempt = |argument| {
            let file = fs::File::options()
                .create(true)
                .append(true)
                .open(&terminal);
            let mut cargo = cargo();
            cargo
                .arg(argument)
                .stdout(Stdio::null())
                .stderr(file.unwrap());
            cargo
        };
        let install =
            |first, second| run_or_retry(&mut attempt(first), "again", &mut attempt(second));
        let printed = || fs::read_to_string(&terminal).unwrap();

        install("--no-such-option", "--version").unwrap();
        install("--version", "--no-such-option").unwrap();
        assert_eq!(printed(), "");
        assert!(install("--no-such-option", "--nor-this-option").is_err());
        assert!(printed().contains("--nor-this-option"));
        fs::remove_file(&terminal).unwrap();
    }

    #[test]
    fn a_tool_may_have_any_version_of_a_suitable_series() {
        assert!(MDBOOK.accepts("mdbook v0.5.2"));
        assert!(GECKODRIVER.accepts("geckodriver 0.37.0 (a3d508507022 2026-02-24)\n\nThe source"));
        for output in [
            "mdbook v0.4.52",
            "mdbook v0.50.1",
            "mdbook v0.5.0-alpha.1",
            "mdbook",
        ] {
            assert!(!MDBOOK.accepts(output), "{output}");
        }
    }

    #[test]
    fn the_runner_of_wasm_tests_must_have_exactly_its_version() {
        assert!(TEST_RUNNER.accepts(&format!("wasm-bindgen {}", TEST_RUNNER.version)));
        assert!(!TEST_RUNNER.accepts("wasm-bindgen 0.2.100"));
    }
}
