//! A tester whose servers are processes. The folder `lab` is our stand-in for MIT's lab of 2026.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::agreement::real_go;
use super::races::with_detector;
use super::{HERE, folder_with, go_test, line_of, printed, refusal, row, summary};
use crate::program::{files_in, stdout};

/// Returns a copy of the lab, in whose files `old` is replaced by `new`.
fn lab_with(name: &str, old: &str, new: &str) -> PathBuf {
    let top = Path::new(HERE).join("lab");
    let read = |path: PathBuf| {
        let text = fs::read_to_string(&path).ok()?.replace(old, new);
        Some((path.strip_prefix(&top).ok()?.to_str()?.to_owned(), text))
    };
    let files: Vec<_> = files_in(&top).into_keys().filter_map(read).collect();
    let files: Vec<_> = files
        .iter()
        .map(|(name, text)| (&**name, &**text))
        .collect();
    folder_with(name, &files)
}

/// Returns the names of the shared variables, without their lines.
fn shared(summary: &Value) -> Vec<&str> {
    let variables = summary["shared_variables"]
        .as_array()
        .expect("it is a list");
    variables
        .iter()
        .filter_map(|variable| variable.as_str()?.split(' ').next())
        .collect()
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn groups_of_goroutines_give_the_verdicts_of_real_processes() {
    let lab = lab_with("lab from Windows", "\n", "\r\n");
    let before = files_in(&lab);
    let found = summary(&mut go_test(&lab, "--run Pass|Fail --seeds 3"), 1);
    assert!(files_in(&lab) == before, "a file has changed");

    let build = ["build", "-o", "main/serviced", "main/serviced.go"];
    printed(real_go().args(build).current_dir(&lab), 0);
    let test = ["test", "-v", "-vet=off", "-run=Pass|Fail", "./service"];
    let real = real_go().args(test).current_dir(&lab).output().unwrap();
    let rows = found["tests"].as_array().unwrap();
    assert_eq!(rows.len(), 12);
    for row in rows {
        let name = row["name"].as_str().unwrap();
        let (verdict, failures, undecided) = match (name.contains("Pass"), name.contains("Shared"))
        {
            _ if name == "TestExitPass" => ("PASS", 3, 0),
            (true, false) => ("PASS", 0, 0),
            (false, false) => ("FAIL", 3, 0),
            (true, true) => ("PASS", 0, 3),
            (false, true) => ("FAIL", 0, 0),
        };
        assert!(
            stdout(&real).contains(&format!("--- {verdict}: {name} ")),
            "{real:?}"
        );
        let counts = json!([row["runs"], row["failures"], row["undecided"]]);
        assert_eq!(counts, json!([3, failures, undecided]), "{row}");
    }
    for (name, is_named) in [
        ("TestExitPass", true),
        ("TestFailPanic", true),
        ("TestFailInTest", false),
    ] {
        let lines = row(&found, name)["first_failure"]["explanation"].to_string();
        assert_eq!(lines.contains("only that server ends"), is_named, "{lines}");
    }
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn annotations_keep_the_run_and_variables_that_are_only_read_keep_the_pass() {
    let options = "--run TestPass --seeds 2";
    let quiet = summary(&mut go_test("lab", options), 0);
    let loud = summary(go_test("lab", options).env("PRINTS", "1"), 0);
    assert_eq!(quiet["tests"], loud["tests"]);
    assert_eq!(quiet["shared_variables"], json!([]));
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn a_written_or_random_variable_is_named_and_leaves_the_result_open() {
    let text = printed(&mut go_test("lab", "--run SurvivesCrash --seeds 1"), 3);
    assert!(
        text.contains(&format!(": counter ({}).", line_of("is shared"))),
        "{text}"
    );

    let found = summary(
        go_test("lab", "--run Indirect|Nonce --seeds 1").env("NONCE", "1"),
        3,
    );
    assert_eq!(
        shared(&found),
        [
            "closure", "heard", "id", "nested", "nonce", "queue", "restored", "table"
        ]
    );
    assert_eq!(row(&found, "TestNonce")["undecided"], 1);
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn a_hang_shows_only_living_servers_and_what_needs_a_process_is_not_judged() {
    let found = summary(
        &mut go_test("lab", "--run Hang|Outside --seeds 1 --timeout 20"),
        1,
    );
    let lines = &row(&found, "TestHang")["first_failure"]["explanation"];
    let expected = format!(
        "1 goroutine [sleep, 19.8 s] at {}",
        line_of("hangs in a server")
    );
    assert_eq!(lines.as_array().unwrap()[2..], [json!(expected)]);
    for test in ["TestOutsideHeap", "TestOutsideFlags", "TestOutsideProgram"] {
        assert_eq!(row(&found, test)["not_judged"], "outside");
    }
}

#[test]
#[ignore = "needs Go 1.22 or later, and a C compiler"]
fn only_a_race_within_one_server_fails_a_test() {
    let found = summary(
        &mut with_detector("lab", "--run Race|TestPass --seeds 1"),
        1,
    );
    assert_eq!(found["races"].as_array().unwrap().len(), 1);
    assert!(
        found["races"]
            .to_string()
            .contains(&line_of("races in a server"))
    );
    assert_eq!(row(&found, "TestRaceBetweenServers")["undecided"], 1);
    assert_eq!(shared(&found), ["same"]);
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn another_tester_is_refused_with_its_difference() {
    for (old, new, difference) in [
        (
            "Process.Kill()",
            "Process.Signal(os.Interrupt)",
            "daemonclnt.go lacks `dc.cmd.Process.Kill()`",
        ),
        (
            "type RPCClnt",
            "func Delay() {}\ntype RPCClnt",
            "sockrpc also has `Delay`",
        ),
        (
            "\"net\"",
            "\"net\"; _ \"math/rand\"",
            "sockrpc also imports math/rand",
        ),
    ] {
        let message = refusal(&mut go_test(lab_with("other tester", old, new), ""));
        assert!(message.contains(difference), "{message}");
    }
}
