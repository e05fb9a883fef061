//! Starts the program `raftarium`. Every test that needs the program uses this file.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

/// The path of the program, for tests that start it from a shell.
pub(crate) const PATH: &str = env!("CARGO_BIN_EXE_raftarium");

/// Returns a command for tests that choose the program's folder or its pipes.
pub(crate) fn command() -> Command {
    Command::new(PATH)
}

/// Runs the program to its end.
pub(crate) fn raftarium(arguments: &[&str]) -> Output {
    raftarium_in(env!("CARGO_MANIFEST_DIR"), arguments)
}

/// Runs the program to its end, in this folder.
pub(crate) fn raftarium_in(folder: impl AsRef<Path>, arguments: &[&str]) -> Output {
    let output = command().current_dir(folder).args(arguments).output();
    output.expect("the program can be started")
}

pub(crate) fn stdout(output: &Output) -> &str {
    std::str::from_utf8(&output.stdout).expect("it prints UTF-8")
}

pub(crate) fn stderr(output: &Output) -> &str {
    std::str::from_utf8(&output.stderr).expect("it prints UTF-8")
}

/// Returns the standard error without the lines of progress, which the judge prints only if the machine is slow.
#[cfg(unix)]
pub(crate) fn stderr_without_progress(output: &Output) -> String {
    let lines = stderr(output).split_inclusive('\n');
    lines
        .filter(|line| !line.contains(" runs after "))
        .collect()
}

/// Returns the standard output on one line, so that a test does not depend on where its sentences are wrapped.
#[allow(dead_code, reason = "the tests of saved files share this file")]
pub(crate) fn unwrapped(output: &Output) -> String {
    stdout(output)
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ")
}

/// Returns the run inside a report.
pub(crate) fn run_in(report: &Path) -> serde_json::Value {
    let page = fs::read_to_string(report).expect("there is a report");
    let run = &page[page.find(r#"{"judged_run":1,"#).expect("it has a run")..];
    run[..run.find("</script>").expect("it ends")]
        .parse()
        .expect("it is JSON")
}

/// Returns the contents of every file below a folder, to check that the program changes none.
pub(crate) fn files_in(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let (mut files, mut paths) = (BTreeMap::new(), vec![folder.to_owned()]);
    while let Some(path) = paths.pop() {
        let entries = fs::read_dir(&path).into_iter().flatten().flatten();
        paths.extend(entries.map(|entry| entry.path()));
        files.insert(path.clone(), fs::read(path).unwrap_or_default());
    }
    files
}
