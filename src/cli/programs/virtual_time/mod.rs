//! Builds Go programs that run in virtual time and repeat exactly. Nothing here is specific to Raft.
//!
//! `go build -overlay` compiles edited copies of the installed Go's own source, so no file changes. The folder
//! `runtime` has the files that are added to Go's runtime, `library` those for other packages, and [`edits`] calls them.
//! [`source`] makes the program's loops count their rounds. `testing/synctest` would not do: its clock stops while a
//! goroutine waits for a mutex, and many programs sleep under a lock.
//!
//! [`Overlay::checked`] returns the overlay or the reason why there is none, [`Overlay::prepare`] builds with it,
//! [`Program::command`] starts the result, and [`Report`] reads what the runtime reports.

mod copies;
mod edits;
mod report;
mod self_check;
mod source;
mod toolchain;
mod variables;

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;
use std::{env, io};

pub(super) use copies::Copies;
use indicatif::ProgressBar;
pub(super) use report::{Distortion, Event, Report, Stop};
use tempfile::TempDir;
pub(super) use toolchain::{Toolchain, go, output_of};

/// The processor time that a program may use, unless the user allows more.
pub(super) const PROCESSOR_SECONDS: u64 = 60;

/// The reason why programs can't run in virtual time here.
#[derive(Debug, thiserror::Error)]
pub(super) enum Unavailable {
    #[error(
        "virtual time needs Go, but there is no `go` on the PATH; install it from https://go.dev/dl"
    )]
    NoGo,
    #[error("virtual time needs Go, but `go env` fails: {0}")]
    BrokenGo(String),
    #[error("virtual time needs Linux (or WSL) or macOS on amd64 or arm64, but this Go is for {0}")]
    Platform(String),
    #[error("virtual time needs Go 1.{oldest} or later, but `go` on the PATH is 1.{0}", oldest = edits::OLDEST)]
    OldGo(u32),
    #[error(
        "virtual time does not fit the file {file} of this Go 1.{minor}; it works with Go 1.22 to 1.27"
    )]
    Source { minor: u32, file: String },
    #[error("virtual time does not compile with this Go: {0}")]
    Build(String),
    #[error(
        "virtual time can't edit a Go that lies in the module cache, as the `go` on the PATH does; install one from https://go.dev/dl"
    )]
    Downloaded,
    #[error(
        "Go's race detector needs a C compiler; install gcc or clang, on Debian or Ubuntu with `sudo apt install build-essential`"
    )]
    NoCompiler,
    #[error("virtual time fails its self-check with this Go: a small program {0}")]
    Check(&'static str),
    #[error(
        "virtual time can't run a program that opens a socket, starts a process or waits for a pipe"
    )]
    Outside,
    #[error("virtual time can't run this program, which ends as soon as it starts")]
    Start,
    #[error("virtual time can't use the temporary folder: {0}")]
    Folder(#[from] io::Error),
}

/// The files that a build sees in place of the real ones.
pub(super) struct Overlay {
    pub(super) toolchain: Toolchain,
    /// The build tags.
    pub(super) tags: Vec<String>,
    /// The variables for Go, if programs are built with its race detector.
    race_environment: Option<Vec<(&'static str, String)>>,
    folder: TempDir,
    /// The contents by path. `None` hides a file.
    pub(super) files: BTreeMap<PathBuf, Option<String>>,
}

/// A program that was built with the overlay.
pub(super) struct Program {
    pub(super) path: PathBuf,
    /// The folders of third-party packages. Their mutexes are free, so that a logger does not change a run.
    pub(super) libraries: Vec<PathBuf>,
}

/// The limits and the speed of the virtual machine on which a program runs.
#[derive(Clone, Copy)]
pub(super) struct Machine {
    /// The virtual time after which the runtime stops the program.
    pub(super) timeout_seconds: u64,
    pub(super) processor_seconds: u64,
    /// The factor by which work takes more virtual time than usual.
    pub(super) slowdown: u64,
}

impl Machine {
    fn with_timeout(timeout_seconds: u64) -> Self {
        Self {
            timeout_seconds,
            processor_seconds: PROCESSOR_SECONDS,
            slowdown: 1,
        }
    }
}

impl Unavailable {
    pub(super) fn build(errors: &str) -> Self {
        Self::Build(errors.lines().next().unwrap_or_default().trim().into())
    }
}

impl Overlay {
    /// Returns the overlay for the Go on the `PATH`, if every edit applies and a small program repeats exactly.
    pub(super) fn checked() -> Result<Self, Unavailable> {
        Self::new(false)
    }

    /// Returns a checked overlay that builds with Go's race detector. The detector does not change a run.
    pub(super) fn with_race_detector() -> Result<Self, Unavailable> {
        Self::new(true)
    }

    fn new(detects_races: bool) -> Result<Self, Unavailable> {
        let folder = temporary_folder()?;
        let toolchain = Toolchain::find(folder.path())?;
        let Toolchain {
            system,
            architecture,
            ..
        } = &toolchain;
        if !matches!(
            (&**system, &**architecture),
            ("linux" | "darwin", "amd64" | "arm64")
        ) {
            return Err(Unavailable::Platform(format!("{system}/{architecture}")));
        }
        let minor = toolchain.minor();
        if minor < edits::OLDEST {
            return Err(Unavailable::OldGo(minor));
        }
        let files = edits::apply(
            &toolchain.root.join("src"),
            minor,
            &format!("{system}_{architecture}"),
        )?;
        let overlay = Self {
            race_environment: detects_races
                .then(|| toolchain.race_environment())
                .transpose()?,
            toolchain,
            tags: vec!["faketime".into()],
            folder,
            files: files
                .into_iter()
                .map(|(path, text)| (path, Some(text)))
                .collect(),
        };
        self_check::ensure_passed(&overlay)?;
        Ok(overlay)
    }

    /// Makes further builds leave out the race detector.
    pub(super) fn drop_race_detector(&mut self) {
        self.race_environment = None;
    }

    /// Returns a temporary folder, which is removed with the overlay.
    pub(super) fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Adds one of the program's own files. A loop that spins in any other file stops the clock.
    pub(super) fn add_source(&mut self, path: &Path, text: &str) {
        let text = text.trim_start_matches('\u{feff}');
        let counted = source::with_counted_loops(text);
        self.files
            .insert(path.into(), Some(counted.unwrap_or_else(|| text.into())));
    }

    /// Adds the flags of virtual time to `go build` or `go test -c`, and writes the copies with which it must compile.
    pub(super) fn prepare(&self, go: &mut Command) -> io::Result<Copies> {
        // Tracebacks need no debug information, and compiling and linking it takes time.
        self.choose_files(go)
            .args(["-gcflags=all=-dwarf=false", "-ldflags=-w"]);
        Copies::write(self.folder(), &self.files)
    }

    /// Adds the flags that decide which files belong to a package.
    pub(super) fn choose_files<'a>(&self, go: &'a mut Command) -> &'a mut Command {
        if let Some(variables) = &self.race_environment {
            go.arg("-race").envs(variables.clone());
        }
        go.arg(format!("-tags={}", self.tags.join(",")))
    }
}

impl Program {
    /// Returns the command for one of several processes that share a clock in lock-step. They count from 1.
    pub(super) fn command_in_lock_step(&self, seed: u64, number: u64) -> Command {
        // The owner of the clock ends the run.
        let mut command = self.command(seed, Machine::with_timeout(u32::MAX.into()));
        command.env("RAFTARIUM_PROCESS", number.to_string());
        command
    }

    /// Returns the command for one run.
    pub(super) fn command(&self, seed: u64, machine: Machine) -> Command {
        let mut libraries = OsString::new();
        for folder in &self.libraries {
            libraries.extend([folder.as_os_str(), "/\n".as_ref()]);
        }
        let settings = env::var("GODEBUG").unwrap_or_default() + ",asyncpreemptoff=1";
        let mut command = Command::new(&self.path);
        command
            .env("RAFTARIUM_SEED", seed.to_string())
            .env(
                "RAFTARIUM_TIMEOUT_SECONDS",
                machine.timeout_seconds.to_string(),
            )
            .env(
                "RAFTARIUM_PROCESSOR_SECONDS",
                machine.processor_seconds.to_string(),
            )
            .env("RAFTARIUM_SLOWDOWN", machine.slowdown.to_string())
            .env("RAFTARIUM_MODULES", libraries)
            .envs([
                ("GOMAXPROCS", "1"),
                ("GODEBUG", settings.trim_start_matches(',')),
                ("GOGC", "300"),
                ("GOMEMLIMIT", "1500MiB"),
                // The race detector would wait for a real second at the end.
                ("GORACE", "atexit_sleep_ms=0"),
            ]);
        command
    }
}

/// Shows that a build is under way, until the result is dropped.
pub(super) fn building() -> ProgressBar {
    let progress = crate::work::bar(
        "{spinner} building; the first time, this includes Go's library ({elapsed})",
        0,
    );
    progress.enable_steady_tick(Duration::from_millis(200));
    progress
}

/// Returns a folder that is removed when it is dropped.
pub(super) fn temporary_folder() -> io::Result<TempDir> {
    TempDir::with_prefix("raftarium-go-")
}
