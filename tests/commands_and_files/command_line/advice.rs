//! Tests that `raftarium judge` is fair to a program and points to the cause of a failure, and that
//! `raftarium test` accepts Maelstrom's command line.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use super::stdout;
use crate::example::example;
use crate::program::{raftarium_in, stderr_without_progress};

/// A single-node store in Python, for lock-step. Its argument selects a behaviour or a bug.
const NODE: &str = r#"
import fcntl, json, os, sys, traceback
habit, held = sys.argv[1], {}
data = open("../data.txt", "r+")
try:
    fcntl.flock(data, fcntl.LOCK_EX | fcntl.LOCK_NB)
except BlockingIOError:
    print("two nodes ran at once", file=data, flush=True)
if habit == "saves" and os.path.exists("saved/state.json"):
    held = json.load(open("saved/state.json"))
for line in sys.stdin:
    message = json.loads(line)
    asked = message["body"]
    key, body = str(asked.get("key")), {"type": asked["type"] + "_ok", "in_reply_to": asked["msg_id"]}
    if habit == "throws" and asked["type"] != "init":
        try:
            held["acked"]
        except KeyError:
            traceback.print_exc()
        print("heartbeat sent\n" * 10, file=sys.stderr)
        print('{"done": true}', flush=True)
        continue
    if asked["type"] == "write" and not (habit == "forgets" and key in held):
        held[key] = asked["value"]
    if asked["type"] == "cas":
        body.update(type="error", code=11)
    if asked["type"] == "read":
        body["value"] = held.get(key)
    if habit == "saves":
        # The end of a run may kill the node here, so the unfinished file is outside the working directory.
        with open(f"../{os.getpid()}", "w") as file:
            json.dump(held, file)
        os.replace(file.name, "saved/state.json")
    if habit == "forgets":
        with open("node.log", "a") as file:
            print(asked["type"], file=file)
    print(json.dumps({"dest": message["src"], "body": body}), '{"done": true}', sep="\n", flush=True)
"#;

const LOCK_STEP: &str = "judge --lock-step --nodes 1 --time 1 --faults none --wait 60";

/// Returns a fresh working directory that has the node and a folder `saved`. The node's data is above it.
fn folder(name: &str) -> PathBuf {
    let above = Path::new(env!("CARGO_TARGET_TMPDIR"))
        .join("advice")
        .join(name);
    let _ = fs::remove_dir_all(&above);
    let folder = above.join("work");
    fs::create_dir_all(folder.join("saved")).expect("a folder can be made");
    for (path, text) in [(above.join("data.txt"), ""), (folder.join("node.py"), NODE)] {
        fs::write(path, text).expect("a temporary file can be written");
    }
    folder
}

/// Returns the standard output and the standard error of a command line that must end with this status.
#[track_caller]
fn run(folder: &Path, line: &str, status: i32) -> (String, String) {
    let ended = raftarium_in(folder, &line.split(' ').collect::<Vec<_>>());
    let (out, errors) = (stdout(&ended), stderr_without_progress(&ended));
    assert_eq!(ended.status.code(), Some(status), "{out}{errors}");
    (out.into(), errors)
}

#[test]
fn mistakes_in_the_command_line_get_the_corrected_command() {
    let folder = folder("mistakes");
    for (line, corrected) in [
        (
            "judge --nodes 5 ./node",
            "raftarium judge --nodes 5 -- ./node\n",
        ),
        ("judge --bin ./node", "raftarium test --bin ./node\n"),
        (
            "judge -- python3\tnode.py",
            "without quotes: python3 node.py\n",
        ),
    ] {
        let (_, errors) = run(&folder, line, 2);
        assert!(errors.ends_with(corrected), "{errors}");
    }
}

mod with_python {
    use super::*;

    #[test]
    #[ignore = "needs Python"]
    fn a_node_that_saves_in_the_working_directory_is_not_accused() {
        let folder = folder("saves");
        let line = format!("{LOCK_STEP} --threads 1 --seeds 3 -- python3 node.py saves");
        let (out, errors) = run(&folder, &line, 0);
        assert!(
            out.contains("saved/state.json changed in the working directory"),
            "{out}"
        );
        assert!(
            out.contains("RAFTARIUM_FOLDER") && out.contains("all 3 runs pass"),
            "{out}"
        );
        assert_eq!(errors, "");
        assert!(folder.join("saved/state.json").is_file() && folder.join("node.py").is_file());
    }

    #[test]
    #[ignore = "needs Python"]
    fn the_probe_runs_for_shared_files_wait_for_the_other_runs() {
        let folder = folder("probes");
        let line = format!("{LOCK_STEP} --threads 1 --seeds 2 -- python3 node.py forgets");
        run(&folder, &line, 1);
        let read = |name| fs::read_to_string(folder.join(name)).expect("it is there");
        assert_eq!(read("../data.txt"), "");
        // Two seeds and two probes have run.
        assert_eq!(read("node.log").matches("init").count(), 4);
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_node_that_only_logs_there_still_fails_and_its_shortest_run_is_explained() {
        let folder = folder("logs");
        let line = format!("{LOCK_STEP} --seeds 3 -- python3 node.py forgets");
        let (out, _) = run(&folder, &line, 1);
        assert_eq!(out.matches("what to check:").count(), 1, "{out}");
        assert!(
            out.starts_with("seed 3 fails") && out.contains("(also seeds 1, 2)"),
            "{out}"
        );
        let log = fs::read_to_string(folder.join("node.log")).expect("the log is kept");
        assert!(log.contains("write"), "{log}");
    }

    #[test]
    #[ignore = "needs Python"]
    fn the_traceback_of_a_living_process_replaces_its_last_lines() {
        let line =
            "judge --lock-step --nodes 1 --clients 1 --seed 1 --wait 60 -- python3 node.py throws";
        let (out, _) = run(&folder("throws"), line, 1);
        assert!(
            out.contains("and kept running: “KeyError: 'acked'”"),
            "{out}"
        );
        assert!(
            out.contains("held[\"acked\"]") && !out.contains("heartbeat"),
            "{out}"
        );
        assert!(
            out.contains("what to check: Start with the traceback"),
            "{out}"
        );
    }
}

mod real_time {
    use super::*;

    /// The replica stops the judge, as an overloaded machine would.
    #[test]
    #[ignore = "depends on real time"]
    fn silence_is_undecided_if_the_judges_own_timers_were_late() {
        let folder = folder("late");
        let script = "kill -STOP $PPID; sleep 1.2; kill -CONT $PPID; sleep 60";
        fs::write(folder.join("node.sh"), script).expect("a temporary file can be written");
        let (out, _) = run(
            &folder,
            "judge --nodes 1 --seed 1 --wait 1 -- sh node.sh",
            3,
        );
        assert!(
            out.contains("seed 1 is undecided: the machine was too busy to judge timing"),
            "{out}"
        );
        assert!(
            out.contains("the machine was too busy to time an election"),
            "{out}"
        );
        assert!(
            !out.contains("an election took") && out.ends_with("the run is undecided\n"),
            "{out}"
        );
    }

    #[test]
    #[ignore = "depends on real time"]
    fn maelstroms_command_line_runs_the_judge() {
        let line = "test -w lin-kv --bin env ./node --node-count 1 --time-limit 1 --concurrency 2n --rate 100";
        let folder = folder("test");
        symlink(example("maelstrom_node"), folder.join("node")).expect("a link can be made");
        let (out, errors) = run(&folder, line, 0);
        let judge =
            "running: raftarium judge --nodes 1 --first-node 0 --time 1 --seeds 1 --clients 2 ";
        assert!(errors.starts_with(judge), "{errors}");
        assert!(out.contains("the run passes"), "{out}");
    }
}
