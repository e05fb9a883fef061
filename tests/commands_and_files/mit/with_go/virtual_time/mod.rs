//! The judge in virtual time. No result here depends on the machine's speed.

mod designs;
mod named_tests;

use std::fs;
use std::process::Output;

use serde_json::Value as Json;

use super::{ARGUMENTS, IMPORTS_OS, Lab, Layout, STARTS_PROCESS, refusal};
use crate::go_test::with_go::with_recent_go;
use crate::program::{command, run_in, stderr, stdout};

fn judge(lab: &Lab, options: &str) -> Output {
    let mut judge = with_recent_go(command());
    judge
        .current_dir(&lab.folder)
        .args(ARGUMENTS)
        .args(options.split(' '));
    judge.output().expect("the program can be started")
}

fn ladder(lab: &Lab, options: &str) -> Json {
    let judged = judge(lab, &format!("{options} --json"));
    let ladder: Json =
        serde_json::from_str(stdout(&judged)).unwrap_or_else(|_| panic!("{}", stderr(&judged)));
    assert_eq!(ladder["real_time_because"], Json::Null);
    ladder
}

/// Returns the result of the first part.
fn result(lab: &Lab, options: &str) -> Json {
    ladder(lab, options)["stages"][0].take()
}

/// Returns the run that the report shows.
fn run(lab: &Lab, options: &str) -> Json {
    ladder(lab, &format!("{options} --out report.html"));
    run_in(&lab.folder.join("report.html"))
}

fn items(list: &Json) -> &[Json] {
    list.as_array().expect("it is a list")
}

fn warnings(result: &Json) -> Vec<&Json> {
    items(&result["findings"])
        .iter()
        .filter(|row| row["status"] == "warning")
        .map(|row| &row["topic"])
        .collect()
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_correct_solution_reaches_and_passes_every_test_and_its_folder_is_unchanged() {
    let lab = Lab::new("correct", Layout::Old, &[]);
    let before = lab.files();
    let ladder = ladder(&lab, "--seeds 3 --out report.html");
    assert_eq!(ladder["clean"], true, "{ladder:#}");
    let parts = items(&ladder["stages"]);
    let tests: Vec<_> = parts
        .iter()
        .flat_map(|part| items(&part["tests"]))
        .collect();
    assert_eq!(tests.len(), 63);
    for test in tests {
        assert_eq!(test["status"], "passed", "{test}");
    }
    assert_eq!(parts.iter().flat_map(warnings).next(), None);
    assert_eq!(lab.files(), before);
    let report = fs::read_to_string(lab.folder.join("report.html")).expect("it is written");
    assert!(report.contains(" leads term ") && report.contains("VoteGranted"));
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_part_has_fifty_runs_and_its_pass_ends_with_the_command_for_more() {
    let judged = judge(&Lab::new("fifty", Layout::New, &[]), "--stage 3A");
    for words in [
        "all 50 runs pass",
        "raftarium judge --stage 3A --seeds 500 --protocol mit 'my lab'",
        "the next part: raftarium judge --stage 3B --protocol",
    ] {
        assert!(stdout(&judged).contains(words), "{judged:?}");
    }
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_timer_that_refusals_reset_and_slow_backing_up_pass_with_warnings() {
    let habits = [
        (
            "\treply.Term = rf.Term\n",
            "\treply.Term = rf.Term; rf.postponeElection()\n",
        ),
        (
            "rf.next[peer] = reply.Retry",
            "if rf.next[peer]--; rf.next[peer] < reply.Retry { rf.next[peer] = reply.Retry }",
        ),
    ];
    let lab = Lab::new("habits", Layout::New, &habits);
    assert_eq!(
        warnings(&result(&lab, "--test many-refusals")),
        ["election timer"]
    );
    let result = result(&lab, "--stage 3B --seeds 1");
    assert_eq!(result["status"], "passed", "{result:#}");
    assert_eq!(warnings(&result), ["backing up", "election timer"]);
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_run_repeats_exactly_even_with_prints() {
    let (quiet, options) = (Lab::new("quiet", Layout::New, &[]), "--stage 3D --seed 3");
    let twice = result(&quiet, &format!("{options} --twice"));
    assert_eq!(twice["status"], "passed");
    assert_eq!(twice["twice"].to_string(), r#"{"first_difference":null}"#);
    // The print has no line break, and allocates enough for further garbage collections.
    let print = (
        "var state bytes.Buffer",
        "var state bytes.Buffer; fmt.Print(time.Now(), map[int]Saved{1: rf.Saved, 2: {}}, len(make([]byte, 100000+rf.me)))",
    );
    let [quiet, loud] =
        [quiet, Lab::new("loud", Layout::New, &[print])].map(|lab| run(&lab, options));
    assert!(items(&loud["lines"]).len() > items(&quiet["lines"]).len() + 100);
    for list in ["messages", "states", "operations"] {
        assert!(
            items(&quiet[list]) == items(&loud[list]),
            "the {list} differ"
        );
    }
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_shrunk_failure_always_fails_again() {
    let bug = (
        "Decode(&rf.Saved) != nil",
        "Decode(&rf.Saved) != nil || true",
    );
    let result = result(
        &Lab::new("shrunk", Layout::New, &[bug]),
        "--stage 3C --seed 1 --shrink",
    );
    let shrunk = &result["shrunk"];
    assert_eq!([&shrunk["fails"], &shrunk["tries"]], [2, 2], "{result:#}");
    assert!(
        shrunk["requests"][1].as_u64() < shrunk["requests"][0].as_u64(),
        "{shrunk:#}"
    );
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_busy_loop_a_shared_generator_and_a_test_for_nil_pass() {
    let edits = [
        (
            "go rf.tick()",
            "go rf.tick(); go func() { for rf.me >= 0 {} }()",
        ),
        (
            "const heartbeat",
            "var random = rand.New(rand.NewSource(time.Now().UnixNano()))\nconst heartbeat",
        ),
        ("rand.Int63n(int64(4*", "random.Int63n(int64(4*"),
        (
            "rand.Int63n(int64(heartbeat",
            "random.Int63n(int64(heartbeat",
        ),
        (
            "Decode(&rf.Saved) != nil",
            "Decode(&rf.Saved) != nil || rf.snapshot == nil",
        ),
    ];
    let result = result(&Lab::new("odd", Layout::New, &edits), "--stage 3C --seed 1");
    assert_eq!(result["status"], "passed", "{result:#}");
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_limit_of_virtual_time_is_undecided_with_its_line() {
    let old = "rf.isLeader, rf.next, rf.match = true";
    for (name, code, words) in [
        ("spins", "for rf.me >= 0 {}", "spins without waiting"),
        (
            "outside",
            "os.StartProcess(\"\", nil, nil)",
            "a socket, a pipe or a process",
        ),
    ] {
        let lab = Lab::new(
            name,
            Layout::New,
            &[IMPORTS_OS, (old, &format!("_ = os.Args; {code}; {old}"))],
        );
        let result = result(&lab, "--stage 3A --seed 1");
        let reason = result["undecided_because"]["1"].to_string();
        assert!(
            reason.contains(words) && reason.contains(&lab.line_of(code)),
            "{result:#}"
        );
    }
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn an_option_that_needs_virtual_time_is_refused_without_it() {
    let lab = Lab::new("process", Layout::New, &[IMPORTS_OS, STARTS_PROCESS]);
    let judged = judge(&lab, "--seed 1 --twice");
    assert!(
        refusal(&judged)
            .contains("--twice can't be used, because virtual time can't run a program that opens")
    );
}

/// Checks that a lab fails a stage, with these words in its verdict and in its advice.
fn assert_fails(lab: &Lab, stage: &str, title: &str, advice: &str) {
    let result = result(lab, &format!("--stage {stage} --seed 1"));
    assert_eq!(result["status"], "failed", "{result:#}");
    let failure = &result["failures"][0];
    assert!(failure["title"].to_string().contains(title), "{failure:#}");
    let shown = [&failure["what"], &failure["hints"], &failure["check"]].map(Json::to_string);
    assert!(shown.concat().contains(advice), "{advice} in {failure:#}");
    let again = format!(
        "--seed 1 --stage {} --protocol mit ",
        result["part"].as_str().expect("it has a name")
    );
    assert!(failure["again"].to_string().contains(&again), "{failure:#}");
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_no_op_of_zero_and_a_snapshot_with_a_header_pass_in_2021() {
    let edits = [
        (
            "\trf.broadcast()\n}\n\nfunc (rf *Raft) broadcast",
            "\trf.Log = append(rf.Log, Entry{rf.Term, 0})\n\trf.persist()\n\trf.broadcast()\n}\n\nfunc (rf *Raft) broadcast",
        ),
        (
            "Save(state.Bytes(), rf.snapshot)",
            r#"Save(state.Bytes(), append([]byte("v1"), rf.snapshot...))"#,
        ),
        (
            "snapshot: persister.ReadSnapshot()}",
            r#"snapshot: bytes.TrimPrefix(persister.ReadSnapshot(), []byte("v1"))}"#,
        ),
        ("applyCh, rf.First)", "applyCh, 0)"),
        (
            "func (rf *Raft) last()",
            "func (rf *Raft) CondInstallSnapshot(int, int, []byte) bool { return true }\n\nfunc (rf *Raft) last()",
        ),
    ];
    let lab = Lab::new("2021", Layout::New, &edits);
    let tester = lab.solution.0.with_file_name("server.go");
    let calls = fs::read_to_string(&tester).expect("the lab has a tester");
    fs::write(
        tester,
        calls.replace("rf.Snapshot()", "rf.Snapshot(); rf.CondInstallSnapshot()"),
    )
    .expect("it can be written");
    let result = result(&lab, "--stage 3D --seeds 2");
    assert_eq!(result["status"], "passed", "{result:#}");
    assert!(result["kills"].as_u64() > Some(0), "{result:#}");
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_commit_without_a_majority_fails() {
    let bug = (
        "rf.broadcast()\n\t}\n\treturn",
        "rf.broadcast()\n\t\trf.commitTo(rf.last())\n\t}\n\treturn",
    );
    let lab = Lab::new("too-early", Layout::New, &[bug]);
    assert_fails(&lab, "3B", "too early", "more than half");
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_skipped_entry_fails() {
    let bug = ("applyCh, rf.First)", "applyCh, rf.First+1)");
    let lab = Lab::new("applied-out-of-order", Layout::Old, &[bug]);
    assert_fails(&lab, "3B", "applied out of order", "CommandIndex 1");
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_state_that_is_never_restored_fails() {
    let bug = (
        "Decode(&rf.Saved) != nil",
        "Decode(&rf.Saved) != nil || true",
    );
    let lab = Lab::new("forgot", Layout::New, &[bug]);
    assert_fails(&lab, "3C", "forgot", "readPersist");
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_panic_fails_with_its_line() {
    let bug = (
        "rf.termAt(index), snapshot",
        "rf.Log[index*100].Term, snapshot",
    );
    let lab = Lab::new("panicked", Layout::Old, &[bug]);
    assert_fails(&lab, "3D", "panicked", &lab.line_of("index*100"));
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_deadlock_fails_with_its_line() {
    let bug = (
        "if index > rf.First {",
        "if term, _ := rf.GetState(); term > 0 {",
    );
    let lab = Lab::new("hangs", Layout::New, &[bug]);
    assert_fails(&lab, "3D", "hangs", &lab.line_of("term, _ :="));
}

#[test]
#[ignore = "needs Go and tests/mit"]
fn a_follower_that_learns_of_a_commit_only_with_the_next_entry_catches_up() {
    let lazy = (
        "if end := previous + len(args.Entries); end <",
        "if end := previous + len(args.Entries); end == previous {} else if end <",
    );
    let result = result(
        &Lab::new("lazy", Layout::New, &[lazy]),
        "--test commit-reaches-followers",
    );
    assert_eq!(result["tests"][0]["status"], "passed", "{result:#}");
}
