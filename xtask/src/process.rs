//! Runs other programs, and reports their failures.
//!
//! This uses the standard library's `Command` instead of a process library, because a failure shows the full
//! line to type at the root of the checkout, with its folder and its variables. `xshell` and `duct` show only
//! the program and its arguments, so `line` would still be needed.

use std::fmt;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};
use std::{env, fs, io};

use crate::tools;

/// The page's default language, from `--language`. If this is unset, the site follows the browser.
pub(crate) static LANGUAGE: OnceLock<String> = OnceLock::new();

/// True if `--with-solutions` was given.
pub(crate) static WITH_SOLUTIONS: AtomicBool = AtomicBool::new(false);

/// The variable that makes Vite and the packaging scripts include the solutions, if it is `1`.
pub(crate) const SOLUTIONS_VARIABLE: &str = "RAFTARIUM_WITH_SOLUTIONS";

/// An error message, with a hint on how to fix the error.
#[derive(Debug)]
pub(crate) struct Failure {
    what: String,
    hint: String,
}

pub(crate) type Outcome = Result<(), Failure>;

impl Failure {
    pub(crate) fn new(what: impl Into<String>, hint: impl Into<String>) -> Self {
        Self {
            what: what.into(),
            hint: hint.into(),
        }
    }

    /// Returns the failure for a file that could not be read or written.
    pub(crate) fn file(path: &Path, error: &io::Error) -> Self {
        Self::new(
            format!("{}: {error}", path.display()),
            "check that the checkout is complete and can be written to",
        )
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}; {}", self.what, self.hint)
    }
}

/// The root of the checkout in which Cargo started this program. The program may have been compiled in another one,
/// because Cargo reuses a target folder that was copied.
pub(crate) fn root() -> &'static Path {
    static PACKAGE: OnceLock<PathBuf> = OnceLock::new();
    let package = PACKAGE.get_or_init(|| {
        let folder = env::var_os("CARGO_MANIFEST_DIR");
        folder.map_or_else(|| env!("CARGO_MANIFEST_DIR").into(), PathBuf::from)
    });
    package.parent().expect("xtask lies inside the checkout")
}

/// The page's folder.
pub(crate) fn www() -> PathBuf {
    root().join("www")
}

/// Returns the files in a folder and below it, sorted. A folder that cannot be read counts as empty.
pub(crate) fn files_below(folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            files.extend(files_below(&entry.path()));
        } else {
            files.push(entry.path());
        }
    }
    files.sort();
    files
}

/// Returns the path that this program was started from. It is read only once, because Linux reports no usable
/// path after Cargo has replaced the file.
pub(crate) fn this_program() -> &'static Path {
    static PATH: OnceLock<PathBuf> = OnceLock::new();
    PATH.get_or_init(|| env::current_exe().unwrap_or_else(|_| root().join("target/debug/xtask")))
}

/// Returns Cargo's target folder. It is derived from this program's path, since the user's configuration may
/// move it.
pub(crate) fn target() -> PathBuf {
    let folder = this_program().ancestors().nth(2);
    folder.map_or_else(|| root().join("target"), Path::to_path_buf)
}

/// Returns a command that runs at the root of the checkout, with the project's tools first on the PATH and no
/// standard input.
pub(crate) fn command(program: impl AsRef<std::ffi::OsStr>) -> Command {
    let path = env::var_os("PATH").unwrap_or_default();
    let path = env::join_paths(tools::bin_folders().chain(env::split_paths(&path))).unwrap_or(path);
    let mut command = Command::new(program);
    command
        .current_dir(root())
        .env("PATH", path)
        .stdin(Stdio::null());
    if let Some(language) = LANGUAGE.get() {
        command.env("RAFTARIUM_LANGUAGE", language);
    }
    // Only the option decides, so that a variable in the user's shell cannot publish the solutions.
    if WITH_SOLUTIONS.load(Ordering::Relaxed) {
        command.env(SOLUTIONS_VARIABLE, "1");
    } else {
        command.env_remove(SOLUTIONS_VARIABLE);
    }
    command
}

/// Returns a `cargo` command from the toolchain that runs this program.
pub(crate) fn cargo() -> Command {
    command(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
}

/// Returns a command that runs a tool from the page's npm packages in the page's folder.
pub(crate) fn node_tool(name: &str) -> Command {
    let file = if cfg!(windows) {
        format!("{name}.cmd")
    } else {
        name.to_owned()
    };
    let mut command = command(www().join("node_modules").join(".bin").join(file));
    command.current_dir(www());
    command
}

/// Runs a command to completion, with its output on the terminal.
pub(crate) fn run(command: &mut Command) -> Outcome {
    outcome(command.status(), command)
}

/// Runs a command, and returns its trimmed standard output if it succeeded.
pub(crate) fn output_of(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then(|| text.trim().to_owned())
}

/// Turns the status of a command into a failure that shows the command, unless it succeeded.
pub(crate) fn outcome(status: io::Result<ExitStatus>, command: &Command) -> Outcome {
    let program = name(command);
    match status {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(Failure::new(
            format!("{program} failed ({status})"),
            format!("it was: {}", line(command)),
        )),
        Err(error) => Err(Failure::new(
            format!("cannot run {program} ({error})"),
            "is it installed and on the PATH?",
        )),
    }
}

/// Formats a command as the shell line to type at the root of the checkout.
pub(crate) fn line(command: &Command) -> String {
    line_for(command, cfg!(windows))
}

/// Quotes one word for this system's shell, if it needs quotes.
pub(crate) fn quoted(word: &str) -> String {
    if cfg!(windows) {
        for_powershell(word)
    } else {
        for_unix(word)
    }
}

/// Formats a command for a Unix shell, or for PowerShell 5.1, which has neither `&&` nor `NAME=value command`.
fn line_for(command: &Command, is_powershell: bool) -> String {
    let quoted = if is_powershell {
        for_powershell
    } else {
        for_unix
    };
    let mut words = Vec::new();
    let place = command
        .get_current_dir()
        .and_then(|place| place.strip_prefix(root()).ok())
        .filter(|place| !place.as_os_str().is_empty());
    if let Some(place) = place {
        let then = if is_powershell { ";" } else { " &&" };
        words.push(format!("cd {}{then}", place.display()));
    }
    for (name, value) in command.get_envs() {
        if let (true, Some(value)) = (name != "PATH", value) {
            let (name, value) = (name.display(), value.to_string_lossy());
            words.push(if is_powershell {
                format!("$env:{name}='{}';", value.replace('\'', "''"))
            } else {
                format!("{name}={}", quoted(&value))
            });
        }
    }
    words.push(quoted(&name(command)));
    words.extend(
        command
            .get_args()
            .map(|word| quoted(&word.to_string_lossy())),
    );
    words.join(" ")
}

/// Returns the name of a command's program: a relative path if the program is below the command's folder, or
/// else its file name.
fn name(command: &Command) -> String {
    let program = Path::new(command.get_program());
    let below = command
        .get_current_dir()
        .and_then(|folder| program.strip_prefix(folder).ok());
    let name = below.or(program.file_name().map(Path::new));
    name.unwrap_or(program).display().to_string()
}

fn for_powershell(word: &str) -> String {
    let is_safe = |letter: char| letter.is_ascii_alphanumeric() || r"-_./\=:".contains(letter);
    if !word.is_empty() && word.chars().all(is_safe) {
        return word.to_owned();
    }
    // PowerShell 5.1 passes a double quote to a program without escaping it.
    format!("'{}'", word.replace('\'', "''").replace('"', "\\\""))
}

fn for_unix(word: &str) -> String {
    // Only a word with a zero byte cannot be quoted, and no program could be given it.
    shlex::try_quote(word).map_or_else(|_| word.to_owned(), Into::into)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_is_shown_as_one_would_type_it() {
        let mut command = command("wasm-pack");
        command
            .args(["test", "--", "it's"])
            .env("RUSTFLAGS", "-D warnings");
        assert_eq!(
            line_for(&command, false),
            r#"RUSTFLAGS='-D warnings' wasm-pack test -- "it's""#
        );
        assert_eq!(
            line_for(command.current_dir(www()), true),
            "cd www; $env:RUSTFLAGS='-D warnings'; wasm-pack test -- 'it''s'"
        );
    }

    #[test]
    fn a_program_of_the_page_is_shown_with_its_folder() {
        let typed = if cfg!(windows) {
            r"cd www; node_modules\.bin\vite.cmd"
        } else {
            "cd www && node_modules/.bin/vite"
        };
        assert_eq!(line(&node_tool("vite")), typed);
    }

    #[test]
    fn a_failed_command_says_how_it_was_run() {
        let failure = run(cargo().arg("no-such-subcommand").stderr(Stdio::null()));
        let message = failure.unwrap_err().to_string();
        assert!(message.contains("no-such-subcommand"), "{message}");
    }

    #[test]
    fn a_missing_program_is_an_error_with_a_hint() {
        let message = run(&mut command("no-such-program"))
            .unwrap_err()
            .to_string();
        assert!(message.contains("on the PATH"), "{message}");
    }
}
