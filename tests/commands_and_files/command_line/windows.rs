//! Tests how `raftarium judge` finds and starts a replica's program on Windows.

use std::path::Path;
use std::process::Output;
use std::{env, fs};

use tempfile::TempDir;

use crate::example::example;
use crate::program::{self, stderr, unwrapped};

/// Returns a folder whose subfolder `my tools` has these files.
fn with_tools(files: &[(&str, &str)]) -> TempDir {
    let folder = tempfile::tempdir().expect("a folder can be made");
    let tools = folder.path().join("my tools");
    fs::create_dir(&tools).expect("a folder can be made");
    for (name, text) in files {
        fs::write(tools.join(name), text).expect("it can be written");
    }
    folder
}

/// Judges one short run, with `my tools` first on the PATH.
fn judge(folder: impl AsRef<Path>, replica: &[&str]) -> Output {
    let path = env::var_os("PATH").unwrap_or_default();
    let tools = [folder.as_ref().join("my tools")];
    let path = env::join_paths(tools.into_iter().chain(env::split_paths(&path)));
    program::command()
        .current_dir(folder)
        .env("PATH", path.expect("no path has a quote"))
        .args("judge --lock-step --seed 1 --nodes 1 --time 2 --faults none --wait 60 --".split(' '))
        .args(replica)
        .output()
        .expect("it can be started")
}

/// As with `npx` and `gradlew`, a script for Unix lies beside each batch file.
#[test]
fn a_batch_file_starts_without_its_extension_and_gets_its_arguments() {
    let (batch, unix) = ("@echo got %1 and %2\r\n", "#!/bin/sh\n");
    let folder = with_tools(&[
        ("launch", unix),
        ("launch.cmd", batch),
        ("wrapper", unix),
        ("wrapper.bat", batch),
    ]);
    for name in ["launch", "launch.cmd", "wrapper", "./my tools/wrapper"] {
        let judged = judge(&folder, &[name, "one", "two words"]);
        let line = r#"a line that is not JSON: got one and "two words""#;
        assert!(unwrapped(&judged).contains(line), "{name}: {judged:?}");
    }
}

#[test]
fn a_replica_passes_through_a_batch_file_and_is_preferred_to_one_of_its_own_name() {
    let folder = with_tools(&[
        ("launch.cmd", "@\"%~dp0replica.exe\"\r\n"),
        ("replica.cmd", "@exit 1\r\n"),
    ]);
    let replica = folder.path().join("my tools/replica.exe");
    fs::copy(example("maelstrom_node"), replica).expect("it can be copied");
    for name in ["launch", "replica", "./my tools/replica"] {
        let judged = judge(&folder, &[name]);
        assert!(judged.status.success(), "{name}: {judged:?}");
    }
}

#[test]
fn a_program_that_cannot_start_gets_its_cause() {
    let folder = with_tools(&[("replica.py", "print()\n")]);
    fs::write(folder.path().join("here.cmd"), "").expect("it can be written");
    for (name, cause) in [
        ("absent", "there is no such program"),
        ("here", "write ./ before its name"),
        ("./my tools/replica.py", "write its interpreter before it"),
    ] {
        let judged = judge(&folder, &[name]);
        assert_eq!(judged.status.code(), Some(2), "{name}: {judged:?}");
        assert!(stderr(&judged).contains(cause), "{name}: {judged:?}");
    }
}
