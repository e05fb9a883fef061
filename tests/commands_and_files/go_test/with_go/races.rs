//! `--race`.

use std::env;
use std::process::Command;

use serde_json::json;

use super::{go, go_test, line_of, printed, summary};

/// Returns a command that finds the system's C compiler.
pub(super) fn with_detector(folder: &str, options: &str) -> Command {
    let path = env::var_os("PATH").unwrap_or_default();
    let folders = [go().with_file_name("")]
        .into_iter()
        .chain(env::split_paths(&path));
    let mut command = go_test(folder, options);
    command
        .arg("--race")
        .env("PATH", env::join_paths(folders).expect("they are folders"));
    command
}

#[test]
#[ignore = "needs Go 1.22 or later, and a C compiler"]
fn a_race_is_shown_once_with_both_lines_and_the_detector_changes_no_run() {
    let text = printed(&mut with_detector("cases", "--run Race --seeds 5"), 1);
    for part in [
        "Data race",
        "Data race in 15 runs:",
        &format!(
            "one goroutine writes at {}, from ",
            line_of("writes the term")
        ),
        &format!("another reads at {}\n", line_of("reads the term")),
        "Repeat it: raftarium go-test cases --run '^TestRaceAcrossAPool$' --seed 1 --race\n",
        " fails with seed ",
        "two leaders",
    ] {
        assert_eq!(text.matches(part).count(), 1, "{part}: {text}");
    }

    let options = "--run Prints|Timers|GobEncodes --seeds 2";
    let watched = summary(&mut with_detector("cases", options), 0);
    assert_eq!(watched["races"], json!([]));
    assert_eq!(
        watched["tests"],
        summary(&mut go_test("cases", options), 0)["tests"]
    );
}

#[test]
#[cfg(target_os = "linux")]
#[ignore = "needs Go 1.22 or later"]
fn without_a_c_compiler_the_detector_is_refused_with_the_remedy() {
    let mut command = go_test("cases", "--race");
    command.env("PATH", format!("{}/mock", super::HERE));
    let message = super::refusal(command.env("MOCK_GO", go()).env("CC", "gcc"));
    assert!(message.contains("install gcc or clang"), "{message}");
}
