//! The tests that build a solution. In those that also run it, an undecided run fails the test.

#[cfg(unix)]
mod virtual_time;

use std::process::Output;

use serde_json::Value as Json;

use super::lab::{Lab, Layout};
use super::{ARGUMENTS, refusal};
use crate::program::{raftarium_in, stderr, stdout};

const IMPORTS_OS: (&str, &str) = ("\"sort\"", "\"sort\"; \"os\"");
const STARTS_PROCESS: (&str, &str) = (
    "go rf.tick()",
    "go rf.tick(); go os.StartProcess(\"\", nil, &os.ProcAttr{})",
);

fn judge(lab: &Lab, options: &[&str]) -> Output {
    raftarium_in(&lab.folder, &[&ARGUMENTS, options].concat())
}

#[test]
#[ignore = "needs Go and tests/mit"]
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

    /// Returns the results of one run.
    fn ladder(lab: &Lab, options: &str) -> Json {
        let options = format!("{options} --seed 1 --wait 30 --json");
        let judged = judge(lab, &options.split(' ').collect::<Vec<_>>());
        serde_json::from_str(stdout(&judged)).unwrap_or_else(|_| panic!("{}", stderr(&judged)))
    }

    #[test]
    #[ignore = "needs Go, tests/mit and real time"]
    fn a_correct_solution_passes_in_real_time() {
        let ladder = ladder(
            &Lab::new("real-time", Layout::New, &[]),
            "--stage 3D --real-time",
        );
        assert_eq!(ladder["stages"][0]["status"], "passed", "{ladder:#}");
        assert_eq!(ladder["real_time_because"], Json::Null);
    }

    /// The reason is the version of Go, or else the solution's process.
    #[test]
    #[ignore = "needs Go, tests/mit and real time"]
    fn without_virtual_time_the_judge_says_why_and_still_finds_a_bug() {
        let bug = ("applyCh, rf.First)", "applyCh, rf.First+1)");
        let lab = Lab::new("fallback", Layout::Old, &[IMPORTS_OS, STARTS_PROCESS, bug]);
        let ladder = ladder(&lab, "--stage 3B");
        assert!(
            ladder["real_time_because"]
                .to_string()
                .contains("virtual time"),
            "{ladder:#}"
        );
        assert!(
            ladder["stages"][0]["failures"][0]["title"]
                .to_string()
                .contains("applied out of order"),
            "{ladder:#}"
        );
    }
}
