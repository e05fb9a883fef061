//! Runs the `go` on the `PATH`, without the network.

use std::collections::BTreeMap;
use std::env;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde::Deserialize;

use super::Unavailable;

/// The maximum number of lines of Go's errors that are shown.
const LINES_MAX: usize = 30;

/// The values of `go env`.
#[derive(Deserialize, Hash)]
pub(crate) struct Toolchain {
    #[serde(rename = "GOVERSION")]
    pub(crate) version: String,
    #[serde(rename = "GOROOT")]
    pub(crate) root: PathBuf,
    #[serde(rename = "GOMODCACHE", default)]
    pub(crate) module_cache: PathBuf,
    #[serde(rename = "GOOS")]
    pub(crate) system: String,
    #[serde(rename = "GOARCH")]
    pub(crate) architecture: String,
    /// The flags that the user has saved with `go env -w`.
    #[serde(rename = "GOFLAGS", default)]
    pub(crate) saved_flags: String,
    #[serde(rename = "CC", default)]
    c_compiler: String,
    #[serde(rename = "GOTOOLDIR", default)]
    tool_folder: PathBuf,
    /// The other values, which change the code that Go generates.
    #[serde(flatten)]
    code_settings: BTreeMap<String, String>,
}

impl Toolchain {
    pub(crate) fn find(folder: &Path) -> Result<Self, Unavailable> {
        let mut command = go(folder);
        command.env_remove("GOFLAGS").args([
            "env",
            "-json",
            "GOVERSION",
            "GOROOT",
            "GOMODCACHE",
            "GOOS",
            "GOARCH",
            "GOFLAGS",
            "CC",
            "GOTOOLDIR",
            "GOEXPERIMENT",
            "GOAMD64",
            "GOARM64",
            "GOFIPS140",
        ]);
        let output = command.output().map_err(|error| match error.kind() {
            ErrorKind::NotFound => Unavailable::NoGo,
            _ => Unavailable::BrokenGo(error.to_string()),
        })?;
        serde_json::from_slice(&output.stdout).map_err(|_| {
            Unavailable::BrokenGo(String::from_utf8_lossy(&output.stderr).trim().into())
        })
    }

    /// Returns the paths of the programs that a build runs. The `go` on the `PATH` may be a script that starts another.
    pub(super) fn programs(&self) -> Option<Vec<PathBuf>> {
        let go = env::split_paths(&env::var_os("PATH")?)
            .map(|folder| folder.join("go"))
            .find(|go| go.is_file())?;
        let tools = ["asm", "compile", "link"].map(|name| self.tool_folder.join(name));
        Some(tools.into_iter().chain([go]).collect())
    }

    /// True if another Go has downloaded this one into the module cache, for which recent versions refuse overlays.
    pub(super) fn is_downloaded(&self) -> bool {
        self.module_cache.is_absolute() && self.root.starts_with(&self.module_cache)
    }

    /// Returns the variables with which Go can link its race detector. Only on macOS does that work without C.
    pub(super) fn race_environment(&self) -> Result<Vec<(&'static str, String)>, Unavailable> {
        if self.system == "darwin" {
            return Ok(Vec::new());
        }
        let works = |compiler: &&str| {
            let mut words = compiler.split_whitespace();
            words.next().is_some_and(|program| {
                output_of(Command::new(program).args(words).arg("--version")).is_ok()
            })
        };
        // Some distributions of Go name a compiler that is not installed.
        let compiler = [&*self.c_compiler, "gcc", "clang"].into_iter().find(works);
        let compiler = compiler.ok_or(Unavailable::NoCompiler)?;
        Ok(vec![("CGO_ENABLED", "1".into()), ("CC", compiler.into())])
    }

    /// Returns 26 for Go 1.26.3. Before Go 1.16, `go env` prints no version, which counts as 1.15.
    pub(crate) fn minor(&self) -> u32 {
        let (_, rest) = self.version.split_once("go1.").unwrap_or_default();
        let digits: String = rest.chars().take_while(char::is_ascii_digit).collect();
        digits.parse().unwrap_or(15)
    }
}

/// Returns the command `go`, with the user's settings overridden where they could reach the network or change a file.
pub(crate) fn go(folder: &Path) -> Command {
    let mut command = Command::new("go");
    command.current_dir(folder).env("PWD", folder).envs([
        ("CGO_ENABLED", "0"),
        ("GO111MODULE", "on"),
        // `GOFLAGS` must not be empty, or Go would use the flags that the user saved with `go env -w`.
        ("GOFLAGS", "-buildvcs=false"),
        ("GONOPROXY", "none"),
        ("GOPROXY", "off"),
        ("GOSUMDB", "off"),
        ("GOTOOLCHAIN", "local"),
        ("GOWORK", "off"),
    ]);
    command
        .env_remove("GOOS")
        .env_remove("GOARCH")
        .stdin(Stdio::null());
    command
}

/// Runs a command, and returns its output. The error has the first lines of its standard error, indented.
pub(crate) fn output_of(command: &mut Command) -> Result<String, String> {
    let output = command.output().map_err(|error| format!("    {error}"))?;
    if output.status.success() {
        return Ok(String::from_utf8_lossy(&output.stdout).into_owned());
    }
    let errors = String::from_utf8_lossy(&output.stderr);
    let lines = errors.lines().filter(|line| !line.starts_with("# "));
    let lines: Vec<_> = lines
        .take(LINES_MAX)
        .map(|line| format!("    {line}"))
        .collect();
    Err(if lines.is_empty() {
        format!("    {}", output.status)
    } else {
        lines.join("\n")
    })
}
