//! These tests use the `go` that `RAFTARIUM_RECENT_GO` names, or else the one on the PATH.

mod agreement;
mod daemons;
mod limits;
mod races;
mod recording;
mod self_check;

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Once;
use std::{env, fs};

use serde_json::{Value, json};

use super::{HERE, folder_with, refusal};
use crate::program::{files_in, stdout};

fn go() -> PathBuf {
    let path = env::var_os("PATH").unwrap_or_default();
    let on_path = || {
        env::split_paths(&path)
            .map(|folder| folder.join("go"))
            .find(|go| go.is_file())
    };
    let named = env::var_os("RAFTARIUM_RECENT_GO").map(PathBuf::from);
    named.or_else(on_path).expect("Go is installed")
}

/// Gives a command the Go with which virtual time works.
pub(crate) fn with_recent_go(mut command: Command) -> Command {
    // Otherwise each test's thread would compile Go's library.
    static COMPILED: Once = Once::new();
    fn set_go(command: &mut Command) -> &mut Command {
        command
            .env("PATH", go().with_file_name(""))
            .env_remove("GOROOT")
    }
    COMPILED.call_once(|| {
        _ = set_go(&mut super::go_test("cases"))
            .arg("--run=None")
            .output();
    });
    set_go(&mut command);
    command
}

fn go_test(folder: impl AsRef<Path>, options: &str) -> Command {
    let mut command = with_recent_go(super::go_test(folder));
    command.args(options.split_whitespace());
    command
}

fn printed(command: &mut Command, status: i32) -> String {
    let output = command.output().expect("the program can be started");
    assert_eq!(output.status.code(), Some(status), "{output:?}");
    stdout(&output).into()
}

fn summary(command: &mut Command, status: i32) -> Value {
    serde_json::from_str(&printed(command.arg("--json"), status)).expect("it prints JSON")
}

fn row<'a>(summary: &'a Value, name: &str) -> &'a Value {
    let mut rows = summary["tests"].as_array().expect("it is a list").iter();
    rows.find(|row| row["name"] == name)
        .expect("the test has a row")
}

/// Returns the file and the number of the line that ends with this comment.
fn line_of(comment: &str) -> String {
    let find = |file: &str| {
        let text = fs::read_to_string(format!("{HERE}/{file}")).ok()?;
        let index = text
            .lines()
            .position(|line| line.ends_with(&format!("// {comment}")))?;
        Some(format!("{}:{}", file.trim_start_matches("lab/"), index + 1))
    };
    let files = [
        "cases/failing_test.go",
        "cases/passing_test.go",
        "cases/racing_test.go",
        "lab/service/service.go",
        "lab/service/variables.go",
    ];
    files
        .into_iter()
        .find_map(find)
        .expect("the comment is there")
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn correct_tests_pass_and_repeat_with_prints_and_on_any_number_of_threads() {
    let before = files_in(Path::new(HERE));
    let quiet = summary(&mut go_test("cases", "--run Pass --seeds 4 --threads 1"), 0);
    let loud = summary(
        go_test("cases", "--run Pass --seeds 4 --threads 3").env("PRINTS", "1"),
        0,
    );
    assert_eq!(quiet["tests"], loud["tests"]);
    assert_eq!(row(&quiet, "TestPassWithFiles")["runs"], 4);
    assert_eq!(
        quiet["busy_loops"],
        json!([line_of("polls an atomic"), line_of("polls a channel")])
    );
    let other = summary(&mut go_test("cases", "--run Pass --seeds 5..9"), 0);
    assert_ne!(
        other["tests"][0]["fingerprint"],
        quiet["tests"][0]["fingerprint"]
    );
    assert!(
        printed(
            go_test("cases", "--run Pass --seed 1").env("PRINTS", "1"),
            0
        )
        .contains(" map[")
    );
    assert!(files_in(Path::new(HERE)) == before, "a file has changed");
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn a_rare_failure_is_found_and_its_command_repeats_it_with_the_output() {
    let found = summary(
        &mut go_test("cases", "--run Rare --seeds 200 --fail-fast"),
        1,
    );
    let row = &found["tests"][0];
    let failure = &row["first_failure"];
    let seed = &failure["seed"];
    assert_eq!((&row["runs"], &row["failures"]), (seed, &json!(1)));
    let options = format!("--run '^TestRareLostUpdate$' --seed {seed}");
    assert_eq!(
        failure["command"],
        format!("raftarium go-test cases {options}")
    );

    let shown = printed(&mut go_test("cases", &options.replace('\'', "")), 1);
    let fingerprint = failure["fingerprint"].as_str().expect("it is a string");
    let table = format!("\nTestRareLostUpdate       1         1  {seed}\n");
    for part in [
        "\nmy own print\n",
        "an update was lost",
        fingerprint,
        &table,
    ] {
        assert!(shown.contains(part), "{part}: {shown}");
    }
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn deadlocks_and_crashes_fail_with_their_lines() {
    let summary = summary(&mut go_test("cases", "--run Fail --seeds 2"), 1);
    for (test, part) in [
        (
            "Deadlock",
            format!("[sync.Mutex.Lock] at {}", line_of("locks twice")),
        ),
        (
            "DeadlockBesideATicker",
            format!(
                "[chan send, 150.0 s] at {}",
                line_of("sends under the lock")
            ),
        ),
        ("Panic", line_of("panics")),
        ("Panic", "index out of range".into()),
        ("Unlock", "unlock of unlocked mutex".into()),
        ("Exit", "apply out of order, see $TMPDIR".into()),
    ] {
        let row = row(&summary, &format!("TestFail{test}"));
        assert!(
            row["first_failure"].to_string().contains(&part),
            "{part}: {row}"
        );
        assert_eq!(row["failures"], 2);
    }
    // This test also writes a file, which is no part of its failure.
    let lines = &row(&summary, "TestFailExit")["first_failure"]["explanation"];
    assert_eq!(lines.as_array().map(Vec::len), Some(1), "{lines}");
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn spinning_and_leaking_end_undecided_with_their_lines_and_only_a_costly_run_cancels_seeds() {
    let summary = summary(
        &mut go_test("cases", "--run Limit --seeds 2 --threads 1"),
        3,
    );
    for (test, stop, comment, runs) in [
        ("Spin", Some("timeout"), "spins", 2),
        ("CountedSpin", Some("stuck"), "counts forever", 1),
        ("LongComputation", None, "computes", 2),
        ("Memory", Some("memory"), "leaks", 1),
        ("Library", Some("stuck"), "calls the library", 1),
    ] {
        let row = row(&summary, &format!("TestLimit{test}"));
        let run = &row["first_undecided"];
        assert_eq!((run["stop"].as_str(), &row["runs"]), (stop, &json!(runs)));
        assert!(run.to_string().contains(&line_of(comment)), "{row}");
    }
    let row = row(&summary, "TestLimitLibrary").to_string();
    assert!(
        row.contains("in a library, at cases/checker/checker.go:"),
        "{row}"
    );
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn tests_that_virtual_time_cannot_judge_are_marked() {
    let summary = summary(&mut go_test("cases", "--run Marked|Timers"), 3);
    for (test, obstacle) in [
        ("TestMarkedBenchmark", "speed"),
        ("TestMarkedSignal", "outside"),
        ("TestMarkedProcessorTime", "processor_time"),
        ("TestMarkedProcess", "outside"),
        ("TestMarkedSkip", "skipped"),
    ] {
        assert_eq!(row(&summary, test)["not_judged"], obstacle);
    }
    let message = refusal(&mut go_test("cases", "--run Process$"));
    assert!(message.contains("so they need `go test`"), "{message}");
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn the_raft_of_a_lab_without_a_module_is_found_and_built() {
    let labrpc = "\u{feff}package labrpc\r\nimport \"time\"\r\nfunc Wait() { end := time.Now().Add(1e9); for time.Now().Before(end) {} }";
    for import in ["labrpc", "../labrpc", "example.org/me/lab/labrpc"] {
        let test = format!(
            "package raft\nimport (\"testing\"; \"{import}\")\nfunc TestA(*testing.T) {{ labrpc.Wait() }}"
        );
        let files = [
            ("src/raft/a_test.go", &*test),
            ("src/labrpc/a.go", labrpc),
            ("src/mr/a_test.go", ""),
        ];
        let folder = folder_with("old", &files);
        let before = files_in(&folder);
        let summary = summary(&mut go_test(&folder, "--seeds 1"), 0);
        assert_eq!(files_in(&folder), before);
        assert_eq!(summary["busy_loops"], json!(["labrpc/a.go:3"]), "{import}");
    }
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn bad_code_and_bad_patterns_are_refused_with_the_cause() {
    for (code, cause) in [
        ("func f() { for {\ng() } }", "a_test.go:3: undefined: g"),
        ("import _ \"example.org/b\"", "`go mod download`"),
    ] {
        let files = [
            ("go.mod", "module a\ngo 1.22"),
            ("a_test.go", &format!("package a\n{code}")),
        ];
        let message = refusal(&mut go_test(folder_with("bad", &files), ""));
        assert!(message.contains(cause), "{message}");
    }
    for (options, cause) in [
        ("--run 3E", "no test matches `3E`"),
        ("--run (", "invalid regexp"),
    ] {
        let message = refusal(&mut go_test("cases", options));
        assert!(message.contains(cause), "{message}");
    }
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn the_self_check_refuses_a_go_under_which_its_program_misbehaves() {
    for (code, reason) in [
        (r#"fmt.Println("result", os.Getpid())"#, "does not repeat"),
        (
            "for range os.Args { rand.Int() }",
            "behaves differently when it prints",
        ),
        ("rand.Seed(1)", "ignores its seed"),
        ("select {}", "does not run to its end"),
        ("unknown()", "does not compile"),
    ] {
        let mut command = go_test("cases", "");
        command.env("PATH", format!("{HERE}/mock"));
        let message = refusal(command.env("MOCK_GO", go()).env("MOCK_CODE", code));
        assert!(message.contains(reason), "{message}");
    }
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn a_signal_ends_the_run_and_leaves_no_files() {
    let test = "package a\nimport \"testing\"\nfunc TestA(*testing.T) { for { println() } }";
    let folder = folder_with("signal", &[("a/a_test.go", test), ("tmp/kept", "")]);
    let mut command = go_test(&folder, "--seed 1 --timeout 1000000");
    command
        .env("TMPDIR", folder.join("tmp"))
        .stdout(Stdio::piped());
    let mut child = command.spawn().expect("the program can be started");
    let mut lines = BufReader::new(child.stdout.take().expect("it is a pipe"))
        .lines()
        .map_while(Result::ok);
    assert_eq!(lines.next().as_deref(), Some("=== RUN   TestA"));
    let process = rustix::process::Pid::from_child(&child);
    rustix::process::kill_process(process, rustix::process::Signal::TERM).expect("it is running");
    assert_eq!(
        lines.last().as_deref(),
        Some("Interrupted, so some runs are missing.")
    );
    assert_eq!(child.wait().expect("it ends").code(), Some(3));
    assert_eq!(
        fs::read_dir(folder.join("tmp"))
            .expect("it is there")
            .count(),
        1
    );
}
