//! `raftarium judge --protocol mit`, with the solution in `tests/mit`.

mod build_folder;
#[cfg_attr(not(unix), allow(dead_code, reason = "virtual time uses the rest"))]
mod lab;
// Windows has no virtual time.
#[cfg(unix)]
mod reports;
mod with_go;

use std::fs;
use std::process::Output;

#[cfg(unix)]
pub(crate) use lab::solution_file;
use lab::{Lab, Layout};

use crate::program::{command, stderr, stdout};

const ARGUMENTS: [&str; 4] = ["judge", "--protocol", "mit", "my lab"];

/// Returns the message for a lab that cannot be judged.
fn refusal(judged: &Output) -> &str {
    assert_eq!(judged.status.code(), Some(2), "{}", stdout(judged));
    stderr(judged)
}

#[test]
fn a_missing_compiler_part_or_solution_gets_one_clear_message() {
    let raft = "package raft\nimport \"../labrpc\"\nfunc Make(applyCh chan ApplyMsg) {}";
    let lab = Lab::with_files("incomplete", Layout::Old, raft, "package raftapi");
    let assert_refused_without_go = |options: &[&str], cause: &str| {
        let mut judge = command();
        judge.current_dir(&lab.folder).env("PATH", "");
        let judged = judge.args(ARGUMENTS).args(options).output();
        let judged = judged.expect("the program can be started");
        assert!(refusal(&judged).contains(cause), "{judged:?}");
    };
    assert_refused_without_go(&[], "there is no `go` on the PATH");

    let tester = "package raft\nimport \"testing\"\nfunc run() { Make() }";
    fs::write(lab.folder.join("my lab/src/raft/config.go"), tester).expect("it can be written");
    assert_refused_without_go(&["--stage", "2D"], "has no part D");

    fs::remove_file(&lab.solution.0).expect("it is there");
    assert_refused_without_go(&[], "expected a folder such as src/raft or src/raft1");
}
