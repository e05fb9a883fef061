//! Runs Go's compiler on a solution, without the network.

use std::collections::BTreeMap;
use std::env::consts::EXE_SUFFIX;
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{fs, thread};

use serde_json::json;

use super::layout::{Layout, Version, version};
use super::overlay::Overlay;
use crate::cli::judge::processes::cluster::make_folder;
use crate::cli::judge::processes::system;

const OLDEST_GO: Version = Version::new(1, 19);
/// Since this Go version, each iteration of a loop has its own loop variable. An older compiler would change
/// the behaviour of a solution that relies on this.
const LOOP_VARIABLES: Version = Version::new(1, 22);
/// The Go language version that is assumed if the solution's own is unknown, usually because it has no
/// `go.mod`.
const WITHOUT_MODULE: Version = Version::new(1, 21);
/// The maximum number of lines of compiler errors that are shown.
const LINES_MAX: usize = 30;

/// The time for which a single idle replica runs while its processor load is measured.
const IDLE_TIME: Duration = Duration::from_millis(300);

/// A built solution, in a temporary folder that is removed with it.
pub(super) struct Binary {
    folder: PathBuf,
}

impl Binary {
    /// Builds a solution. The error is a message for the student.
    pub(super) fn build(layout: &Layout) -> Result<Self, String> {
        let folder =
            make_folder().map_err(|error| format!("no temporary folder can be made: {error}"))?;
        let binary = Self { folder };
        let Installation {
            version: installed,
            library,
        } = installed_go(&binary.folder)?;
        let language = layout.language.unwrap_or(WITHOUT_MODULE);
        if installed < OLDEST_GO || installed < LOOP_VARIABLES && language >= LOOP_VARIABLES {
            let needed = language.clamp(OLDEST_GO, LOOP_VARIABLES);
            return Err(format!(
                "this lab needs Go {needed} or later, but `go` on the PATH is {installed}"
            ));
        }
        let mut overlay = Overlay::plan(layout, &library)?;
        // Generate a `go.mod`, unless the solution needs its own for third-party imports. The lab's `go.mod`
        // requires a module that only the tester needs, and that may never have been downloaded.
        let needs_manifest = layout.is_module && !overlay.foreign.is_empty();
        if !needs_manifest {
            let usable = language.min(installed);
            let manifest = format!("module {}\n\ngo {usable}\n", layout.module);
            overlay
                .files
                .insert(layout.root.join("go.mod"), Some(manifest));
        }
        let is_vendored = needs_manifest && layout.root.join("vendor/modules.txt").exists();
        let list = binary
            .write(&overlay)
            .map_err(|error| format!("the temporary folder can't be written: {error}"))?;
        let mut command = go(&layout.root);
        command.arg("build");
        command.arg(if is_vendored {
            "-mod=vendor"
        } else {
            "-mod=readonly"
        });
        command
            .arg("-overlay")
            .arg(list)
            .arg("-o")
            .arg(binary.path())
            .arg(&overlay.main);
        output_of(&mut command).map_err(|words| explain(layout, &overlay, installed, &words))?;
        // Without input, the program only checks the types of `Make`, `Start` and `ApplyMsg`.
        output_of(Command::new(binary.path()).current_dir(&binary.folder)).map_err(|words| {
            format!("the solution does not fit the lab's interface, or fails before Make:\n{words}")
        })?;
        Ok(binary)
    }

    pub(super) fn path(&self) -> PathBuf {
        self.folder.join(format!("replica{EXE_SUFFIX}"))
    }

    /// Runs a single idle replica briefly, and returns the fraction of a core that it uses. Many solutions
    /// keep the busy loop of the lab's skeleton, so several of their clusters in parallel would starve each
    /// other.
    pub(super) fn idle_load(&self) -> io::Result<f64> {
        let before = system::processor_time_of_children();
        let mut command = Command::new(self.path());
        command
            .current_dir(&self.folder)
            .env("RAFTARIUM_FOLDER", &self.folder);
        command
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        let mut peer = command.spawn()?;
        let init =
            json!({ "body": { "type": "init", "node_id": "n0", "node_ids": ["n0", "n1", "n2"] } });
        if let Some(input) = &mut peer.stdin {
            // Ignore a write error: a replica that has already exited will fail its first run, with a better
            // message.
            let _ = writeln!(input, "{init}");
        }
        thread::sleep(IDLE_TIME);
        peer.kill()?;
        peer.wait()?;
        let used = system::processor_time_of_children().saturating_sub(before);
        // Subtract an allowance for starting the process, which takes one or two clock ticks.
        Ok(used
            .saturating_sub(IDLE_TIME / 10)
            .div_duration_f64(IDLE_TIME))
    }

    /// Writes the overlay's files into the temporary folder. Returns the path of the JSON file that lists
    /// them for `go build -overlay`.
    fn write(&self, overlay: &Overlay) -> io::Result<PathBuf> {
        let mut replaced = BTreeMap::new();
        for (number, (path, text)) in overlay.files.iter().enumerate() {
            let mut copy = PathBuf::new();
            if let Some(text) = text {
                copy = self.folder.join(format!("{number}.go"));
                fs::write(&copy, text)?;
            }
            replaced.insert(path.to_string_lossy(), copy.to_string_lossy().into_owned());
        }
        let list = self.folder.join("overlay.json");
        fs::write(&list, json!({ "Replace": replaced }).to_string())?;
        Ok(list)
    }
}

impl Drop for Binary {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// Returns the command `go`, with the user's settings overridden where they could reach the network or another module.
fn go(folder: &Path) -> Command {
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
    command.env_remove("GOOS").env_remove("GOARCH");
    command
}

/// The Go that is on the `PATH`.
struct Installation {
    version: Version,
    /// The folder of the standard library.
    library: PathBuf,
}

fn installed_go(folder: &Path) -> Result<Installation, String> {
    let mut command = go(folder);
    command
        .env_remove("GOFLAGS")
        .args(["env", "GOVERSION", "GOROOT"]);
    let printed = output_of(&mut command)?;
    let (name, root) = printed.split_once('\n').unwrap_or_default();
    // Before Go 1.16, `go env` prints no version, so a missing version counts as 1.15.
    let installed = name
        .split_once("go")
        .and_then(|(_, number)| version(number));
    Ok(Installation {
        version: installed.unwrap_or(Version::new(1, 15)),
        library: Path::new(root.trim()).join("src"),
    })
}

/// Runs a command, and returns its output. The error has the first lines of its standard error.
fn output_of(command: &mut Command) -> Result<String, String> {
    let program = command.get_program().to_string_lossy().into_owned();
    let output = command.stdin(Stdio::null()).output().map_err(|error| match error.kind() {
        ErrorKind::NotFound if program == "go" => {
            "the lab is built with Go, but there is no `go` on the PATH; install it from https://go.dev/dl".into()
        }
        _ => format!("{program} can't be started: {error}"),
    })?;
    if output.status.success() {
        return Ok(String::from_utf8_lossy(&output.stdout).into_owned());
    }
    let words = String::from_utf8_lossy(&output.stderr);
    let lines = words
        .lines()
        .filter(|line| !line.starts_with("# "))
        .take(LINES_MAX);
    let mut lines: Vec<String> = lines.map(|line| format!("    {line}")).collect();
    if lines.is_empty() {
        lines.push(format!("    {program} ended with {}", output.status));
    }
    Err(lines.join("\n"))
}

/// Returns the error message for a failed build: the likely cause, followed by the compiler's output,
/// `words`.
fn explain(layout: &Layout, overlay: &Overlay, installed: Version, words: &str) -> String {
    let root = layout.root.display();
    let is_missing = [
        "GOPROXY=off",
        "go.sum",
        "provides package",
        "cannot find module",
    ]
    .iter()
    .any(|sign| words.contains(sign));
    match overlay.foreign.first().filter(|_| is_missing) {
        Some(first) if layout.is_module => format!(
            "the solution imports other modules, such as {first}, and the judge downloads nothing; run `go mod download` in {root} first. Go says:\n{words}"
        ),
        Some(first) => format!(
            "the solution imports other modules, such as {first}, but has no go.mod that requires them. Go says:\n{words}"
        ),
        None if layout.language > Some(installed) => format!(
            "the solution does not compile, perhaps because its go.mod asks for a newer Go. Go {installed} says, in {root}:\n{words}"
        ),
        None => {
            format!("the solution does not compile. Go {installed} says, in {root}:\n{words}")
        }
    }
}
