//! Points survive when an autograder is stopped.

use std::fs;
use std::process::Command;

use super::{results, starter};
use crate::program;

/// Runs the manual's script with a judge that ends as `endings` say, and whose results are the attempt's number.
#[cfg(target_os = "linux")]
fn run_recipe(name: &str, seconds: u32, endings: [&str; 2]) -> serde_json::Value {
    let folder = starter("python", name);
    let manual = include_str!("../../../../docs/src/grading-stages.md");
    let (_, script) = manual
        .split_once("program=\"python3 replica.py\"")
        .expect("the recipe sets the program");
    let (script, _) = script.split_once("```").expect("the block ends");
    let [first, second] = endings;
    let judge = format!(
        "while [ $1 != --gradescope ]; do shift; done
         if mkdir tried; then echo 1 > $2; {first}; else echo 2 > $2; {second}; fi"
    );
    fs::write(folder.join("judge"), judge).expect("it can be written");
    let ran = Command::new("bash")
        .args(["-c", &script.replace("raftarium judge", "sh judge")])
        .env("results", "results.json")
        .env("seconds", seconds.to_string())
        .current_dir(&folder)
        .output()
        .expect("bash starts");
    assert!(ran.status.success(), "{ran:?}");
    results(&folder)
}

#[test]
#[cfg(target_os = "linux")]
fn the_recipe_uses_a_second_attempt_only_if_it_reaches_a_verdict() {
    for (endings, used) in [
        (["exit 1", "exit 0"], 1),
        (["exit 3", "exit 0"], 2),
        (["exit 3", "exit 1"], 2),
        (["exit 3", "exit 2"], 1),
        (["exit 3", "kill -KILL $$"], 1),
    ] {
        assert_eq!(run_recipe("attempts", 540, endings), used, "{endings:?}");
    }
}

#[cfg(target_os = "linux")]
mod real_time {
    #[test]
    #[ignore = "depends on real time"]
    fn the_recipe_stops_an_attempt_when_its_time_is_up() {
        assert_eq!(super::run_recipe("late", 2, ["exit 3", "sleep 30"]), 1);
    }
}

mod with_python {
    use super::*;

    #[test]
    #[ignore = "needs Python"]
    fn a_stage_keeps_its_point_if_the_judge_is_stopped_in_the_next() {
        for signal in ["SIGTERM", "SIGKILL"] {
            let folder = starter("python", signal);
            // Only the stage `store` has a single replica. The shell becomes the judge, and so knows its process id.
            let replica = fs::read_to_string(folder.join("replica.py")).expect("it is there");
            let stop = format!(
                "self.me = me
        import os, signal
        if len(ids) > 1: os.kill(int(os.environ['JUDGE']), signal.{signal})"
            );
            fs::write(
                folder.join("replica.py"),
                replica.replace("self.me = me", &stop),
            )
            .expect("it can be written");
            let script = "export JUDGE=$$; exec \"$0\" judge --stage all --lock-step --wait 60 \
                          --gradescope results.json -- python3 replica.py";
            let judged = Command::new("sh")
                .args(["-c", script, program::PATH])
                .current_dir(&folder)
                .output();
            let results = results(&folder);
            assert_eq!(results["score"], 1, "{judged:?}");
            assert_eq!(results["tests"][0]["status"], "passed");
            assert!(
                results["output"].to_string().contains("was stopped"),
                "{results}"
            );
        }
    }
}
