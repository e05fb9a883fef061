//! Tests that exit status 0 means a pass, and never results from a closed pipe, a signal or a full disk.

use std::fmt::Write as _;
use std::io;
use std::process::{Output, Stdio};

use super::{file, stderr, text};
use crate::example::example;
use crate::program;

/// Runs the program with this standard output.
fn writing_to(output: impl Into<Stdio>, arguments: &[&str]) -> Output {
    let mut command = program::command();
    command.current_dir(env!("CARGO_TARGET_TMPDIR"));
    let ended = command.args(arguments).stdout(output).output();
    ended.expect("the program can be started")
}

/// Returns the exit status of the program if its output goes into a pipe that has no reader.
fn status_with_closed_pipe(arguments: &[&str]) -> Option<i32> {
    let (reader, writer) = io::pipe().expect("a pipe can be made");
    drop(reader);
    let ended = writing_to(writer, arguments);
    assert_eq!(stderr(&ended), "", "{arguments:?}");
    ended.status.code()
}

/// Returns a history in which one read sees a value that was never written.
fn failing_history() -> String {
    let mut history = String::new();
    for (kind, value) in [("invoke", "null"), ("ok", "7")] {
        let event = format!(r#""process": 0, "type": "{kind}", "f": "read", "value": {value}"#);
        writeln!(history, "{{{event}}}").expect("it is a string");
    }
    history
}

#[test]
fn a_closed_pipe_does_not_change_a_verdict() {
    let history = file("closed-pipe.jsonl", &failing_history());
    for (arguments, status) in [
        (&["run", "votes-twice"][..], 1),
        (&["replay", "votes-twice"], 1),
        (&["linearizable", text(&history)], 1),
        (&["import", text(&history)], 1),
        (&["run", "leader-crash", "--until", "1"], 0),
        (&["scenarios"], 0),
        (&["--help"], 0),
    ] {
        let got = status_with_closed_pipe(arguments);
        assert_eq!(got, Some(status), "{arguments:?}");
    }
}

#[test]
fn a_pipe_that_closes_before_the_verdict_is_no_pass() {
    let arguments = ["replay", "leader-crash", "--trace"];
    assert_eq!(status_with_closed_pipe(&arguments), Some(141));
}

#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_no_pass() {
    for arguments in [
        &["run", "leader-crash", "--until", "1"][..],
        &["replay", "leader-crash", "--trace"],
        &["link", "leader-crash"],
        &["scenarios"],
        &["--help"],
        &["--version"],
        &["completions", "bash"],
        &["man"],
    ] {
        let full = std::fs::File::options().write(true).open("/dev/full");
        let ended = writing_to(full.expect("Linux has this device"), arguments);
        assert_eq!(ended.status.code(), Some(2), "{arguments:?}");
        assert_eq!(
            stderr(&ended),
            "raftarium: cannot write the output: the disk is full\n"
        );
    }
}

#[cfg(target_os = "linux")]
#[test]
fn a_report_that_was_asked_for_and_not_written_is_no_pass() {
    let replica = example("maelstrom_node");
    let options = "judge --lock-step --seed 1 --nodes 1 --faults none --time 1 --wait 60";
    let mut arguments: Vec<&str> = options.split(' ').collect();
    arguments.extend(["--out", "/dev/full", "--", text(&replica)]);
    let ended = writing_to(Stdio::piped(), &arguments);
    assert_eq!(ended.status.code(), Some(2), "{}", stderr(&ended));
    assert!(stderr(&ended).contains("the disk is full"));
}

/// The replica sends the signal when it is started for the seventh time, so some runs have passed by then.
#[test]
fn a_judge_that_is_interrupted_is_no_pass() {
    let replica = example("maelstrom_node");
    let starts = file("interrupted-starts.txt", "");
    let script = r#"echo >> "$1"; [ $(wc -l < "$1") -gt 6 ] && kill -TERM $PPID; exec "$0""#;
    let options = "judge --lock-step --nodes 1 --faults none --time 1 --threads 1 --wait 60 --";
    let mut arguments: Vec<&str> = options.split(' ').collect();
    arguments.extend(["sh", "-c", script, text(&replica), text(&starts)]);
    let ended = writing_to(Stdio::piped(), &arguments);
    assert_eq!(ended.status.code(), Some(3), "{}", stderr(&ended));
}
