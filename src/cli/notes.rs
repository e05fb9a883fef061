//! `raftarium notes`, and the filter for pandoc. [`raftarium_figures::adapters`] does the work, and this module gives it the
//! files and the environment of the process.

use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, Cursor, IsTerminal as _, Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, thread};

pub(super) use raftarium_figures::adapters::command::Options;
use raftarium_figures::adapters::{
    AdapterError, GitCall, GitOutput, Host, PathKind, Verdict, command, pandoc,
};

use super::output::replace;
use super::{CliError, Exit};

pub(super) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    as_exit(command::run(&NativeHost, options, out))
}

/// Returns the output format, if pandoc has started the program as a filter.
pub(super) fn pandoc_format() -> Option<String> {
    let arguments: Vec<OsString> = env::args_os().skip(1).collect();
    pandoc::format(&NativeHost, &arguments)
}

pub(super) fn run_filter(format: &str, out: &mut impl Write) -> Result<Exit, CliError> {
    as_exit(pandoc::run(&NativeHost, format, out))
}

fn as_exit(result: Result<Verdict, AdapterError>) -> Result<Exit, CliError> {
    match result {
        Ok(verdict) => Ok(Exit::clean_if(verdict == Verdict::Passed)),
        Err(AdapterError::Input { name, reason }) => Err(CliError::Input(name, reason.into())),
        Err(AdapterError::Output(error)) => Err(CliError::Output(error)),
    }
}

struct NativeHost;

impl Host for NativeHost {
    fn variable(&self, name: &str) -> Option<String> {
        Some(env::var_os(name)?.to_string_lossy().into_owned())
    }

    fn standard_input(&self) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        if !io::stdin().is_terminal() {
            io::stdin().read_to_end(&mut bytes)?;
        }
        Ok(bytes)
    }

    fn standard_error(&self) -> Box<dyn Write + '_> {
        Box::new(io::stderr())
    }

    fn inspect(&self, path: &Path) -> io::Result<PathKind> {
        let metadata = fs::metadata(path)?;
        if metadata.is_file() {
            let bytes = metadata.len();
            Ok(PathKind::File { bytes })
        } else if metadata.is_dir() {
            Ok(PathKind::Folder)
        } else {
            Ok(PathKind::Other)
        }
    }

    fn canonical(&self, path: &Path) -> io::Result<PathBuf> {
        fs::canonicalize(path)
    }

    fn names_in(&self, folder: &Path) -> io::Result<Vec<OsString>> {
        let entries = fs::read_dir(folder)?;
        entries.map(|entry| Ok(entry?.file_name())).collect()
    }

    fn open(&self, file: &Path) -> io::Result<Box<dyn Read + '_>> {
        Ok(Box::new(File::open(file)?))
    }

    fn make_folder(&self, folder: &Path) -> io::Result<()> {
        fs::create_dir_all(folder)
    }

    fn write(&self, file: &Path, contents: &[u8]) -> io::Result<()> {
        replace::write(file, &mut Cursor::new(contents), None)
    }

    fn copy(&self, source: &Path, target: &Path) -> io::Result<()> {
        let mut contents = File::open(source)?;
        let permissions = contents.metadata()?.permissions();
        replace::write(target, &mut contents, Some(permissions))
    }

    fn remove_file(&self, file: &Path) -> io::Result<()> {
        fs::remove_file(file)
    }

    fn remove_empty_folder(&self, folder: &Path) -> io::Result<()> {
        fs::remove_dir(folder)
    }

    fn convert_svg(&self, svg: &str, arguments: &[&str]) -> Option<Vec<u8>> {
        let mut converter = Command::new("rsvg-convert")
            .args(arguments)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .ok()?;
        let mut input = converter.stdin.take()?;
        // Either pipe may fill up, so one thread writes while the other reads.
        let output = thread::scope(|scope| {
            scope.spawn(move || input.write_all(svg.as_bytes()));
            converter.wait_with_output().ok()
        })?;
        output.status.success().then_some(output.stdout)
    }

    fn run_git(&self, call: &GitCall) -> io::Result<GitOutput> {
        let mut git = Command::new("git");
        git.args(call.arguments).current_dir(call.folder);
        for name in call.without_variables {
            git.env_remove(name);
        }
        let ended = git.envs(call.variables.iter().cloned()).output()?;
        Ok(GitOutput {
            succeeded: ended.status.success(),
            output: ended.stdout,
            messages: ended.stderr,
        })
    }

    fn temporary_folder(&self) -> io::Result<Box<dyn AsRef<Path> + '_>> {
        Ok(Box::new(tempfile::tempdir()?))
    }

    fn package_folder(&self) -> Option<PathBuf> {
        None
    }
}
