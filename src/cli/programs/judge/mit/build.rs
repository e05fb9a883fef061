//! Runs Go's compiler on a solution, without the network.

use std::env::consts::EXE_SUFFIX;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread;
use std::time::Duration;

use raftarium_judge::mit::STAND_INS;
use serde_json::json;
use tempfile::TempDir;

use super::layout::{Layout, Version};
use super::overlay::Overlay;
use super::peers;
use crate::programs::judge::processes::system;
use crate::programs::virtual_time::{
    self, Copies, Program, Toolchain, Unavailable, go, output_of, temporary_folder,
};

const OLDEST_GO: Version = Version::new(1, 19);
/// Since this Go version, each iteration of a loop has its own loop variable. An older compiler would change
/// the behaviour of a solution that relies on this.
const LOOP_VARIABLES: Version = Version::new(1, 22);
/// The Go language version that is assumed if the solution's own is unknown, usually because it has no
/// `go.mod`.
const WITHOUT_MODULE: Version = Version::new(1, 21);

const NO_GO: &str =
    "the lab is built with Go, but there is no `go` on the PATH; install it from https://go.dev/dl";

/// The time for which a single idle replica runs while its processor load is measured.
const IDLE_TIME: Duration = Duration::from_millis(300);

/// A built solution, in a temporary folder that is removed with it.
pub(super) struct Binary {
    folder: TempDir,
    pub(super) program: Program,
}

/// A solution with our code around it, ready for the compiler.
pub(super) struct Build<'a> {
    layout: &'a Layout,
    overlay: Overlay<'a>,
    installed: Version,
    is_vendored: bool,
    module_cache: PathBuf,
}

impl<'a> Build<'a> {
    /// Finds Go and plans the build. The error is a message for the student.
    pub(super) fn plan(layout: &'a Layout) -> Result<Self, String> {
        let folder = temporary_folder().map_err(|error| unwritable(&error))?;
        let toolchain = Toolchain::find(folder.path()).map_err(|error| match error {
            Unavailable::BrokenGo(words) => {
                format!("the lab is built with Go, but `go env` fails: {words}")
            }
            _ => NO_GO.into(),
        })?;
        let installed = Version::new(1, toolchain.minor());
        let language = layout.language.unwrap_or(WITHOUT_MODULE);
        if installed < OLDEST_GO || installed < LOOP_VARIABLES && language >= LOOP_VARIABLES {
            let needed = language.clamp(OLDEST_GO, LOOP_VARIABLES);
            return Err(format!(
                "this lab needs Go {needed} or later, but `go` on the PATH is {installed}"
            ));
        }
        let mut overlay = Overlay::plan(layout, toolchain.root.join("src"))?;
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
        Ok(Self {
            layout,
            overlay,
            installed,
            is_vendored,
            module_cache: toolchain.module_cache,
        })
    }

    /// Builds a program that runs in real time. The error is a message for the student.
    pub(super) fn for_real_time(&self) -> Result<Binary, String> {
        let binary = self.empty_binary().map_err(|error| unwritable(&error))?;
        let (folder, path) = (binary.folder.path(), &binary.program.path);
        let copies =
            Copies::write(folder, &self.overlay.files).map_err(|error| unwritable(&error))?;
        copies
            .compile(&mut self.command(path), &self.overlay.main)
            .map_err(|words| explain(self.layout, &self.overlay, self.installed, &words))?;
        // Without input, the program only checks the types of `Make`, `Start` and `ApplyMsg`.
        output_of(Command::new(path).current_dir(folder)).map_err(|words| {
            format!("the solution does not fit the lab's interface, or fails before Make:\n{words}")
        })?;
        Ok(binary)
    }

    /// Builds a program that runs in virtual time. If the solution is at fault, [`Build::for_real_time`] says how.
    pub(super) fn for_virtual_time(&self) -> Result<Binary, Unavailable> {
        let mut overlay = virtual_time::Overlay::checked()?;
        overlay.files.extend(self.overlay.files.clone());
        for (path, text) in &self.overlay.sources {
            overlay.add_source(path, text);
        }
        let binary = self.empty_binary()?;
        let mut command = self.command(&binary.program.path);
        overlay
            .prepare(&mut command)?
            .compile(&mut command, &self.overlay.main)
            .map_err(|errors| Unavailable::build(&errors))?;
        peers::try_out(&binary.program)?;
        Ok(binary)
    }

    fn empty_binary(&self) -> io::Result<Binary> {
        let (folder, root) = (temporary_folder()?, &self.layout.root);
        let mut libraries = vec![
            root.join(STAND_INS),
            root.join("vendor"),
            self.module_cache.clone(),
        ];
        libraries.retain(|library| !root.starts_with(library));
        let program = Program {
            path: folder.path().join(format!("replica{EXE_SUFFIX}")),
            libraries,
        };
        Ok(Binary { folder, program })
    }

    fn command(&self, program: &Path) -> Command {
        let modules = if self.is_vendored {
            "-mod=vendor"
        } else {
            "-mod=readonly"
        };
        let mut command = go(&self.layout.root);
        command.args(["build", modules, "-o"]).arg(program);
        command
    }
}

impl Binary {
    /// Runs a single idle replica briefly, and returns the fraction of a core that it uses. Many solutions
    /// keep the busy loop of the lab's skeleton, so several of their clusters in parallel would starve each
    /// other.
    pub(super) fn idle_load(&self) -> io::Result<f64> {
        let before = system::processor_time_of_children();
        let mut command = Command::new(&self.program.path);
        command
            .current_dir(&self.folder)
            .env("RAFTARIUM_FOLDER", self.folder.path());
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
}

fn unwritable(error: &io::Error) -> String {
    format!("the temporary folder can't be written: {error}")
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
