//! The tests that build a solution. In those that also run it, an undecided run fails the test.

use std::fs;
use std::process::Output;

use serde_json::Value as Json;

use super::lab::{Lab, Layout};
use super::{ARGUMENTS, refusal};
use crate::program::{raftarium_in, stderr, stdout};

fn judge(lab: &Lab, options: &[&str]) -> Output {
    raftarium_in(&lab.folder, &[&ARGUMENTS, options].concat())
}

#[test]
#[ignore = "needs Go"]
fn a_lab_that_cannot_be_built_gets_one_clear_message() {
    let typo = ("rf.commit = rf.First", "rf.commit = frist");
    let lab = Lab::new("typo", Layout::Old, &[typo]);
    let judged = judge(&lab, &[]);
    let (message, line) = (refusal(&judged), lab.line_of("frist"));
    assert!(
        message.contains("does not compile") && message.contains(&line),
        "{message}"
    );
    assert!(message.contains("undefined: frist"), "{message}");

    let import = ("\"sort\"", "\"sort\"\n\t_ \"example.com/checker\"");
    let lab = Lab::new("foreign", Layout::New, &[import]);
    assert!(refusal(&judge(&lab, &[])).contains("run `go mod download`"));
}

mod real_time {
    use super::*;

    /// Returns the result of one run of a stage.
    fn result(lab: &Lab, stage: &str) -> Json {
        let options = format!("--stage {stage} --seed 1 --wait 30 --json --report report.html");
        let judged = judge(lab, &options.split(' ').collect::<Vec<_>>());
        let ladder: Json =
            serde_json::from_str(stdout(&judged)).unwrap_or_else(|_| panic!("{}", stderr(&judged)));
        ladder["stages"][0].clone()
    }

    /// Checks that the correct solution passes a stage, and that its folder stays unchanged.
    fn assert_passes(layout: Layout, stage: &str) {
        let lab = Lab::new(stage, layout, &[]);
        let before = lab.files();
        let result = result(&lab, stage);
        assert_eq!(result["status"], "passed", "{result:#}");
        assert_eq!(lab.files(), before);
        let report = fs::read_to_string(lab.folder.join("report.html")).expect("it is written");
        assert!(report.contains(" leads term ") && report.contains("VoteGranted"));
    }

    /// Checks that a lab fails a stage, with these words in its verdict and in its advice.
    fn assert_fails(lab: &Lab, stage: &str, title: &str, advice: &str) {
        let result = result(lab, stage);
        assert_eq!(result["status"], "failed", "{result:#}");
        let failure = &result["failures"][0];
        assert!(failure["title"].to_string().contains(title), "{failure:#}");
        let shown = [&failure["what"], &failure["hints"], &failure["check"]].map(Json::to_string);
        assert!(shown.concat().contains(advice), "{advice} in {failure:#}");
        let again = format!("--seed 1 --stage {stage} --wait 30 --protocol mit ");
        assert!(failure["again"].to_string().contains(&again), "{failure:#}");
    }

    #[test]
    #[ignore = "needs Go and real time"]
    fn a_correct_solution_passes_elections_in_the_old_layout() {
        assert_passes(Layout::Old, "3A");
    }

    #[test]
    #[ignore = "needs Go and real time"]
    fn a_correct_solution_passes_disk_in_the_old_layout() {
        assert_passes(Layout::Old, "2C");
    }

    #[test]
    #[ignore = "needs Go and real time"]
    fn a_correct_solution_passes_snapshots_in_the_new_layout() {
        assert_passes(Layout::New, "3D");
    }

    #[test]
    #[ignore = "needs Go and real time"]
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
        let result = result(&lab, "3D");
        assert_eq!(result["status"], "passed", "{result:#}");
        assert!(result["kills"].as_u64() > Some(0), "{result:#}");
    }

    #[test]
    #[ignore = "needs Go and real time"]
    fn a_commit_without_a_majority_fails() {
        let bug = (
            "rf.broadcast()\n\t}\n\treturn",
            "rf.broadcast()\n\t\trf.commitTo(rf.last())\n\t}\n\treturn",
        );
        let lab = Lab::new("too-early", Layout::New, &[bug]);
        assert_fails(&lab, "repair", "too early", "more than half");
    }

    #[test]
    #[ignore = "needs Go and real time"]
    fn a_skipped_entry_fails() {
        let bug = ("applyCh, rf.First)", "applyCh, rf.First+1)");
        let lab = Lab::new("applied-out-of-order", Layout::Old, &[bug]);
        assert_fails(&lab, "repair", "applied out of order", "CommandIndex 1");
    }

    #[test]
    #[ignore = "needs Go and real time"]
    fn a_state_that_is_never_restored_fails() {
        let bug = (
            "Decode(&rf.Saved) != nil",
            "Decode(&rf.Saved) != nil || true",
        );
        let lab = Lab::new("forgot", Layout::New, &[bug]);
        assert_fails(&lab, "disk", "forgot", "readPersist");
    }

    #[test]
    #[ignore = "needs Go and real time"]
    fn a_panic_fails_with_its_line() {
        let bug = (
            "rf.termAt(index), snapshot",
            "rf.Log[index*100].Term, snapshot",
        );
        let lab = Lab::new("panicked", Layout::Old, &[bug]);
        assert_fails(&lab, "snapshots", "panicked", &lab.line_of("index*100"));
    }

    #[test]
    #[ignore = "needs Go and real time"]
    fn a_deadlock_fails_with_its_line() {
        let bug = (
            "if index > rf.First {",
            "if term, _ := rf.GetState(); term > 0 {",
        );
        let lab = Lab::new("hangs", Layout::New, &[bug]);
        assert_fails(&lab, "snapshots", "hangs", &lab.line_of("term, _ :="));
    }
}
