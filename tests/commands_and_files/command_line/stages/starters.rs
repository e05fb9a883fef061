//! `raftarium new`, and the harness of each starter.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::{Value as Json, json};

use super::{SOLUTIONS, judge, judge_json, starter};
use crate::program::{raftarium_in, stderr, stdout};

fn edit(file: &Path, old: &str, new: &str) {
    let text = fs::read_to_string(file).expect("the starter has this file");
    assert!(text.contains(old), "{old}");
    fs::write(file, text.replace(old, new)).expect("it can be written");
}

fn assert_passes_store(folder: &Path, program: &str) {
    let ladder = judge_json(
        folder,
        &format!("--stage store --lock-step --seed 1 -- {program}"),
    );
    assert_eq!(ladder["clean"], true, "{ladder}");
}

/// Kills a single replica, checks its answers and state reports, and returns the summary.
fn assert_is_durable(folder: &Path, clock: &str, program: &str) -> Json {
    let options = "--nodes 1 --require durability --faults kill --seed 1";
    let summary = judge_json(folder, &format!("{options} {clock} -- {program}"));
    assert_eq!(summary["clean"], true, "{summary}");
    assert!(summary["kills"].as_u64() > Some(0), "{summary}");
    assert!(summary["states"].as_u64() > Some(0), "{summary}");
    summary
}

fn assert_is_durable_in_lock_step(folder: &Path, program: &str) {
    let summary = assert_is_durable(folder, "--lock-step --twice --time 3", program);
    assert_eq!(summary["twice"], json!({ "first_difference": null }));
}

fn assert_is_durable_in_real_time(folder: &Path, program: &str) {
    assert_is_durable(folder, "--time 1 --stretch 1", program);
}

/// Checks that the verdict shows the place of an error in the learner's file, and nothing of the harness.
fn assert_points_at(folder: &Path, program: &str, place: &str) {
    let judged = judge(
        folder,
        &format!("--stage store --lock-step --seed 1 -- {program}"),
    );
    let printed = stdout(&judged);
    let (before, _) = printed.split_once("to run it again").expect(printed);
    assert!(
        before.contains(place) && !before.contains("harness.py"),
        "{printed}"
    );
    assert!(
        !before.contains("harness.go") && !before.contains("runtime.js"),
        "{printed}"
    );
}

#[test]
fn a_starter_overwrites_nothing_and_leaves_nothing_behind() {
    let folder = starter("python", "taken");
    let readme = fs::read_to_string(folder.join("README.md")).expect("there is a README");
    assert_eq!(readme.matches("\n## Stage ").count(), 7);
    let refused = raftarium_in(&folder, &["new", "go", "."]);
    assert_eq!(refused.status.code(), Some(2));
    assert!(stderr(&refused).contains("README.md: it exists already"));
    assert_eq!(
        fs::read_to_string(folder.join("README.md")).ok(),
        Some(readme)
    );
    assert!(!folder.join("replica.go").exists());
}

mod with_python {
    use super::*;

    fn write_durable(folder: &Path) {
        fs::write(folder.join("durable.py"), include_str!("durable.py"))
            .expect("it can be written");
    }

    #[test]
    #[ignore = "needs Python"]
    fn the_python_starter_passes_store_and_its_harness_works() {
        let folder = starter("python", "python");
        assert_passes_store(&folder, "python3 replica.py");
        write_durable(&folder);
        assert_is_durable_in_lock_step(&folder, "python3 durable.py");
        edit(
            &folder.join("replica.py"),
            "self.apply(body))",
            "{'a set': {1}})",
        );
        assert_points_at(
            &folder,
            "python3 replica.py",
            "replica.py\", line 28, in on_message",
        );
    }

    mod real_time {
        use super::*;

        #[test]
        #[ignore = "needs Python and real time"]
        fn the_harness_outlives_kills() {
            let folder = starter("python", "python-in-real-time");
            write_durable(&folder);
            assert_is_durable_in_real_time(&folder, "python3 durable.py");
        }
    }
}

mod with_go {
    use super::*;

    fn go_build(folder: &Path) {
        let mut go = Command::new("go");
        go.args(["build", "-buildvcs=false"]).env("GOPROXY", "off");
        let built = go.current_dir(folder).output();
        let built = built.expect("Go is on the PATH");
        assert!(built.status.success(), "{}", stderr(&built));
    }

    /// Builds the starter with a replica that saves its state.
    fn build_durable(folder: &Path) {
        fs::write(folder.join("durable.go"), include_str!("durable.go"))
            .expect("it can be written");
        edit(
            &folder.join("replica.go"),
            "Run(&Replica{})",
            "Run(&Durable{})",
        );
        go_build(folder);
    }

    #[test]
    #[ignore = "needs Go"]
    fn the_go_starter_passes_store_and_its_harness_works() {
        let folder = starter("go", "go");
        let replica = folder.join("replica.go");
        go_build(&folder);
        assert_passes_store(&folder, "./replica");
        build_durable(&folder);
        assert_is_durable_in_lock_step(&folder, "./replica");
        edit(&replica, "Run(&Durable{})", "Run(&Replica{})");
        edit(&replica, "r.store = map[int]int{}", "r.store = nil");
        go_build(&folder);
        assert_points_at(&folder, "./replica", "apply (replica.go:");
    }

    mod real_time {
        use super::*;

        #[test]
        #[ignore = "needs Go and real time"]
        fn the_harness_outlives_kills() {
            let folder = starter("go", "go-in-real-time");
            build_durable(&folder);
            assert_is_durable_in_real_time(&folder, "./replica");
        }
    }
}

mod with_node {
    use super::*;

    #[test]
    #[ignore = "needs Node.js"]
    fn the_javascript_starter_passes_store_and_its_harness_works() {
        let folder = starter("javascript", "javascript");
        assert_passes_store(&folder, "node harness.cjs");
        assert_is_durable_in_lock_step(
            &folder,
            &format!("node harness.cjs {SOLUTIONS}/snapshots.js"),
        );
        edit(&folder.join("replica.js"), "apply(body));", "undefined);");
        assert_points_at(&folder, "node harness.cjs", "replica.js:5:");
    }

    #[test]
    #[ignore = "needs Node.js"]
    fn an_error_in_a_promise_that_nothing_awaits_fails_with_its_line() {
        let folder = starter("javascript", "unawaited");
        // The answer is correct, so only the error can fail the run.
        edit(
            &folder.join("replica.js"),
            "apply(body));",
            "apply(body));\n(async () => { await 0; store.push(1); })();",
        );
        assert_points_at(&folder, "node harness.cjs", "replica.js:6:");
    }

    #[test]
    #[ignore = "needs Node.js"]
    fn a_rejected_promise_may_be_awaited_later() {
        let folder = starter("javascript", "awaited-later");
        edit(
            &folder.join("replica.js"),
            "apply(body));",
            "apply(body)); const p = Promise.reject(1); setTimer(20, () => p.catch(() => {}));",
        );
        assert_passes_store(&folder, "node harness.cjs");
    }

    #[test]
    #[ignore = "needs Node.js"]
    fn each_solution_of_the_page_passes_its_stage_in_the_starter() {
        let folder = starter("javascript", "solutions");
        for stage in [
            "elections",
            "replication",
            "repair",
            "disk",
            "clients",
            "snapshots",
        ] {
            let program = format!("node harness.cjs {SOLUTIONS}/{stage}.js");
            let ladder = judge_json(
                &folder,
                &format!("--stage {stage} --lock-step --seed 1 -- {program}"),
            );
            assert_eq!(ladder["clean"], true, "{ladder}");
            if stage == "elections" {
                let cost = &ladder["stages"][0]["costs"][0];
                assert_eq!(cost["name"], "time_without_leader", "{ladder}");
                assert!(cost["value"].is_number() && cost["target"].is_number());
            }
        }
    }

    mod real_time {
        use super::*;

        #[test]
        #[ignore = "needs Node.js and real time"]
        fn the_harness_outlives_kills() {
            let folder = starter("javascript", "javascript-in-real-time");
            assert_is_durable_in_real_time(
                &folder,
                &format!("node harness.cjs {SOLUTIONS}/snapshots.js"),
            );
        }
    }
}
