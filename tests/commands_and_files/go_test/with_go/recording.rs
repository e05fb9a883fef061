//! Explanations from recorded runs. The folder `recorded` is our stand-in for the lab's tester.

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::Stdio;

use serde_json::{Value, json};

use super::{folder_with, go_test, printed, summary};
use crate::mit::solution_file;

#[rustfmt::skip]
const TESTER: [(&str, &str); 5] = [
    ("go.mod", "module 6.5840\ngo 1.15\n"),
    ("labgob/labgob.go", "package labgob\nimport \"encoding/gob\"\nvar NewEncoder, NewDecoder = gob.NewEncoder, gob.NewDecoder\n"),
    ("labrpc/labrpc.go", include_str!("../recorded/labrpc.go")),
    ("raft/raft_test.go", include_str!("../recorded/raft_test.go")),
    ("tester1/persister.go", include_str!("../../../../src/cli/programs/judge/mit/go/tester1/persister.go")),
];
const ANY_LOG: (&str, &str) = ("&& isUpToDate", "&& (isUpToDate || true)");

fn lab_with(name: &str, edits: &[(&str, &str)]) -> PathBuf {
    let edit = |text: &str| {
        edits
            .iter()
            .fold(text.to_owned(), |text, (old, new)| text.replace(old, new))
    };
    let mut files = TESTER.map(|(name, text)| (name, edit(text))).to_vec();
    files.push(("raft/raft.go", edit(&solution_file("raft.go"))));
    files.push(("raftapi/api.go", edit(&solution_file("api.go"))));
    let files: Vec<_> = files.iter().map(|(name, text)| (*name, &**text)).collect();
    folder_with(name, &files)
}

/// Returns the diagnosis of a test's first failure.
fn diagnosis(lab: &Path, test: &str) -> Value {
    let summary = summary(
        go_test(lab, &format!("--fail-fast --threads 1 --run {test}")).current_dir(lab),
        1,
    );
    summary["tests"][0]["first_failure"]["diagnosis"].clone()
}

#[test]
#[ignore = "needs Go 1.22 or later, and tests/mit"]
fn equal_commands_and_killed_peers_draw_no_accusation() {
    let lab = lab_with("recorded correct", &[]);
    let summary = summary(
        go_test(&lab, "--seeds 1 --out run.html").current_dir(&lab),
        0,
    );
    for test in 0..2 {
        assert_eq!(
            summary["tests"][test]["first_passed"]["diagnosis"],
            json!({ "result": "unbroken", "failure": null, "notes": [] })
        );
    }
    let report = fs::read_to_string(lab.join("run.html")).unwrap();
    for part in [
        r#""kind":"kill""#,
        r#""lost":"cut""#,
        r#""label":"ok to 12""#,
        r#""implied_logs":["#,
    ] {
        assert!(report.contains(part), "{part}");
    }
}

#[test]
#[ignore = "needs Go 1.22 or later, and tests/mit"]
fn a_failure_is_shown_with_its_rule_its_rpc_and_its_report() {
    let lab = lab_with("recorded vote", &[ANY_LOG]);
    let text = printed(
        go_test(&lab, "--fail-fast --run Restarts").current_dir(&lab),
        1,
    );
    for part in [
        "TestRestarts fails with seed",
        "the first broken rule, at",
        "the RPC to look at, at",
        "Open raftarium-report.html",
    ] {
        assert!(text.contains(part), "{text}");
    }
    let report = fs::read_to_string(lab.join("raftarium-report.html")).unwrap();
    assert!(report.contains(r#""causes":["VotesForOlderLog"]"#));
}

#[test]
#[ignore = "needs Go 1.22 or later, and tests/mit"]
fn one_message_of_the_tester_has_different_causes() {
    for (old, new, test, cause) in [
        (
            "rf.next[peer] = reply.Retry",
            "",
            "Restarts",
            "LogNotRepaired",
        ),
        (
            "rf.persister.Save(state.Bytes(), rf.snapshot)",
            "",
            "Restarts",
            "Unsaved",
        ),
        (
            "rf.commitTo(args.LastIndex)",
            "rf.GetState()",
            "Snapshots",
            "LockHeld",
        ),
    ] {
        let edits = [
            (old, new),
            (
                "if c.isConnected[me] {",
                "if c.isConnected[me] && raft.(*Raft).isLeader {",
            ),
        ];
        let found = diagnosis(&lab_with("recorded causes", &edits), test);
        assert_eq!(found["failure"]["causes"][0], cause, "{found}");
    }
}

#[test]
#[ignore = "needs Go 1.22 or later, and tests/mit"]
fn a_lock_that_start_keeps_is_named_with_its_line_and_advised_on_once() {
    let edit = (
        "defer rf.mu.Unlock()\n\tif rf.isLeader {",
        "if rf.isLeader { defer rf.mu.Unlock()",
    );
    let lab = lab_with("recorded lock", &[edit]);
    let text = printed(go_test(&lab, "--seeds 1").current_dir(&lab), 1);
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let line = solution_file("raft.go")
        .lines()
        .position(|line| line.contains(") Start("))
        .unwrap()
        + 2;
    assert!(
        text.contains(&format!("took in Start (raft.go:{line}).")),
        "{text}"
    );
    assert!(text.contains("the same as for TestRestarts"), "{text}");
}

#[test]
#[ignore = "needs Go 1.22 or later, and tests/mit"]
fn the_older_apply_message_is_recorded_and_a_pass_names_the_judge() {
    let lab = lab_with(
        "recorded older",
        &[("CommandIndex", "Index"), ("CommandValid", "IsCommand")],
    );
    let options = "--run Restarts --seeds 1 --out run.html";
    let text = printed(go_test(&lab, options).current_dir(&lab), 0);
    assert!(text.contains("raftarium judge --protocol mit "), "{text}");
    assert!(
        fs::read_to_string(lab.join("run.html"))
            .unwrap()
            .contains("applies index 12: 1")
    );
}

#[test]
#[ignore = "needs Go 1.22 or later, and tests/mit"]
fn a_run_that_cannot_be_recorded_keeps_its_verdict_and_says_so() {
    // The second build has a longer program, so its run differs.
    let sized =
        "file, _ := os.Stat(os.Args[0]); time.Sleep(time.Duration(file.Size())); c.network =";
    for (edits, reason) in [
        (
            &[("DeleteServer", "Remove")][..],
            "`DeleteServer` was not found",
        ),
        (&[("endname", "name")], "does not compile with the recorder"),
        (
            &[
                ("c.network =", sized),
                ("\"testing\"", "\"testing\"; \"os\""),
            ],
            "did not repeat exactly",
        ),
    ] {
        let lab = lab_with("unrecorded", &[edits, &[ANY_LOG]].concat());
        let found = diagnosis(&lab, "Restarts");
        assert!(
            found["reason"]
                .as_str()
                .is_some_and(|text| text.contains(reason)),
            "{found}"
        );
        assert!(!lab.join("raftarium-report.html").exists());
    }
}

#[test]
#[ignore = "needs Go 1.22 or later, and tests/mit"]
fn a_second_cluster_is_not_taken_for_a_restart() {
    let twice = "exercise(&config{T: t}); exercise(&config{T: t}); t.Fail()";
    let lab = lab_with(
        "recorded twice",
        &[
            ("exercise(&config{T: t})", twice),
            ("round < 2", "round < 1"),
        ],
    );
    assert_eq!(
        diagnosis(&lab, "Restarts")["reason"],
        "the test does not run exactly one cluster on the lab's network"
    );
}

#[test]
#[ignore = "needs Go 1.22 or later, and tests/mit"]
fn a_no_op_through_start_is_noted_but_breaks_no_rule() {
    // Index 1 has the tester's command, which must not be noted.
    let edit = (
        "lead() {",
        "lead() { if rf.last() > 0 { go rf.Start(\"nothing\") }",
    );
    let no_kill = ("c.start(old)", "");
    let found = diagnosis(&lab_with("recorded no-op", &[edit, no_kill]), "Restarts");
    assert_eq!(found["result"], "unbroken");
    assert!(
        found["failure"]["hints"]
            .to_string()
            .contains("Index 2 has a command that the tester never gave"),
        "{found}"
    );
}

#[test]
#[ignore = "needs Go 1.22 or later"]
fn a_long_history_is_cut_down_to_its_contradiction() {
    let checker = "package porcupine
        type Operation struct { ClientId, Call, Return int; Input, Output interface{} }
        type Model struct { Partition func([]Operation) [][]Operation }";
    let model = r#"package models; import "lab/porcupine"
        var KvModel = porcupine.Model{Partition: func(history []porcupine.Operation) [][]porcupine.Operation { return nil }}"#;
    let test = r#"package kv; import ("fmt"; "testing"; "lab/models"; "lab/porcupine")
        type fields struct { Op int; Key, Value string }
        func TestStale(t *testing.T) {
            all := []porcupine.Operation{{7, 3e9, 4e9, fields{0, "k", ""}, fields{Value: "1998"}}}
            for i := 0; i < 2000; i++ {
                all = append(all, porcupine.Operation{1, i * 1e6, i*1e6 + 1e3, fields{1, "k", fmt.Sprint(i)}, fields{}})
            }
            models.KvModel.Partition(all)
            t.Fatal("history is not linearizable")
        }"#;
    let files = [
        ("go.mod", "module lab\ngo 1.15\n"),
        ("porcupine/model.go", checker),
        ("models/kv.go", model),
        ("kv/kv_test.go", test),
    ];
    let expected = [
        r#"1.998000 to 1.998001 s, client 1: Put("k", "1998")"#,
        r#"1.999000 to 1.999001 s, client 1: Put("k", "1999")"#,
        r#"3.000000 to 4.000000 s, client 7: Get("k") returns "1998""#,
    ];
    assert_eq!(
        diagnosis(&folder_with("recorded history", &files), "Stale")["operations"],
        json!(expected)
    );
}

#[test]
#[ignore = "needs Go 1.22 or later, and tests/mit"]
fn an_undelivered_snapshot_is_not_blamed_on_the_restart_before_it() {
    let edits = [
        ("SnapshotValid: true,", ""),
        ("takesSnapshots: true})", "takesSnapshots: true}); t.Fail()"),
    ];
    let found = diagnosis(&lab_with("recorded gap", &edits), "Snapshots");
    assert_eq!(
        found["failure"]["causes"],
        json!(["SnapshotOrder", "NotAppliedAgain"]),
        "{found}"
    );
}

#[test]
#[ignore = "needs Go 1.22 or later, and tests/mit"]
fn a_snapshot_without_bytes_is_called_empty() {
    let edits = [
        ("Snapshot: rf.snapshot, ", ""),
        ("takesSnapshots: true})", "takesSnapshots: true}); t.Fail()"),
    ];
    let found = diagnosis(&lab_with("recorded empty", &edits), "Snapshots");
    let what = found["failure"]["what"].as_str().unwrap();
    assert!(what.ends_with("that is empty or damaged"), "{found}");
}

#[test]
#[ignore = "needs Go 1.22 or later, and tests/mit"]
fn a_lost_call_that_overtakes_an_equal_one_hides_no_reply() {
    const REPLICATES: &str =
        "go rf.replicate(peer, \"Raft.AppendEntries\", &args, rf.Term, rf.last())";
    // As in 2026, a copy of the request is forwarded. Its repetition is forwarded sooner, and is lost.
    const FORWARDS: &str = "Marshall := func(interface{}) []byte { return qb.Bytes() }
        encoded := append([]byte(nil), Marshall(args)...)
        isLost := bytes.Equal(encoded, end.waiting)
        if !isLost { end.waiting = encoded; time.Sleep(5 * time.Millisecond); end.waiting = nil }
        _, isAnswered := end.Forward(method, encoded, isLost, args, reply)
        return isAnswered
    }
    func (end *ClientEnd) Forward(method string, encoded []byte, isLost bool, args, reply interface{}) ([]byte, bool) {
        return nil, !isLost && end.deliver(method, encoded, args, reply)
    }
    func (end *ClientEnd) deliver(method string, encoded []byte, args, reply interface{}) bool {
        req := struct{ args []byte }{encoded}";
    let edits = [
        (REPLICATES, &*format!("{REPLICATES}; {REPLICATES}")),
        ("endname interface{}", "endname interface{}; waiting []byte"),
        ("req := struct{ args []byte }{qb.Bytes()}", FORWARDS),
    ];
    let lab = lab_with("recorded overtaking", &edits);
    let options = "--run Restarts --seeds 1 --out run.html";
    let summary = summary(go_test(&lab, options).current_dir(&lab), 0);
    assert_eq!(
        summary["tests"][0]["first_passed"]["diagnosis"],
        json!({ "result": "unbroken", "failure": null, "notes": [] })
    );
}

#[test]
#[ignore = "needs Go 1.22 or later, and tests/mit"]
fn an_interruption_names_the_command_that_explains_a_failure() {
    let edits = [
        ("exercise(&config{T: t})", "t.Fail()"),
        (
            "exercise(&config{T: t, takesSnapshots: true})",
            "for { println() }",
        ),
    ];
    let lab = lab_with("recorded interruption", &edits);
    let mut command = go_test(&lab, "--seed 1 --timeout 1000000");
    let mut child = command.stdout(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(child.stdout.take().unwrap())
        .lines()
        .map_while(Result::ok);
    assert!(lines.any(|line| line == "=== RUN   TestSnapshots"));
    let process = rustix::process::Pid::from_child(&child);
    rustix::process::kill_process(process, rustix::process::Signal::INT).unwrap();
    let mut lines = lines.skip_while(|line| !line.ends_with("looks for its cause:"));
    assert!(lines.nth(1).unwrap().contains("'^TestRestarts$' --seed 1"));
    assert_eq!(child.wait().unwrap().code(), Some(1));
}
