//! `raftarium judge --stage`: the ladder, the results for graders, and options that contradict a stage.

#[cfg(unix)]
mod gradescope;
mod named;
mod starters;

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Output;

use serde_json::{Value as Json, json};

use crate::example::example;
use crate::program::{raftarium, raftarium_in, stderr, stdout};

/// The page's solutions, relative to a folder of [`starter`].
const SOLUTIONS: &str = "solutions";

/// Returns a fresh folder with a starter, and a copy of the page's solutions.
fn starter(language: &str, name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("starter-{name}"));
    let _ = fs::remove_dir_all(&folder);
    let made = raftarium(&["new", language, folder.to_str().expect("it is UTF-8")]);
    assert!(stdout(&made).contains("raftarium judge --stage store --lock-step -- "));
    let solutions = concat!(env!("CARGO_MANIFEST_DIR"), "/www/src/features/own/stages");
    let copies = folder.join(SOLUTIONS);
    fs::create_dir(&copies).expect("a folder can be made");
    for file in fs::read_dir(solutions).expect("it is there").flatten() {
        fs::copy(file.path(), copies.join(file.file_name())).expect("it can be copied");
    }
    folder
}

/// Returns a folder in which `./node` runs the library's own Raft.
fn with_own_node(name: &str) -> PathBuf {
    let folder = starter("python", name);
    // On Windows, a symbolic link needs a privilege.
    let node = folder.join(format!("node{EXE_SUFFIX}"));
    fs::hard_link(example("maelstrom_node"), node).expect("a link can be made");
    folder
}

/// Runs the judge with these arguments, which are separated by spaces. The timeout is long, for busy
/// machines.
fn judge(folder: &Path, arguments: &str) -> Output {
    let arguments = format!("judge --wait 60 {arguments}");
    raftarium_in(folder, &arguments.split(' ').collect::<Vec<_>>())
}

fn judge_json(folder: &Path, arguments: &str) -> Json {
    let judged = judge(folder, &format!("--json {arguments}"));
    serde_json::from_str(stdout(&judged)).unwrap_or_else(|_| panic!("{judged:?}"))
}

fn results(folder: &Path) -> Json {
    let text = fs::read_to_string(folder.join("results.json")).expect("it is written");
    text.parse().expect("it is JSON")
}

/// Returns one field of each item of a list.
fn column(list: &Json, field: &str) -> Json {
    let items = list.as_array().expect("it is a list").iter();
    items.map(|item| item[field].clone()).collect()
}

#[test]
fn gradescope_gets_a_result_if_the_program_cannot_start() {
    let folder = starter("python", "missing");
    let judged = judge(
        &folder,
        "--stage all --gradescope results.json -- ./missing",
    );
    assert_eq!(judged.status.code(), Some(2));
    let results = results(&folder);
    assert_eq!(
        column(&results["tests"], "score"),
        json!([0, 0, 0, 0, 0, 0, 0])
    );
    assert!(
        results["output"]
            .to_string()
            .contains("there is no such program")
    );
}

#[test]
fn a_pass_with_changed_settings_is_no_pass_of_the_stage() {
    let folder = with_own_node("changed");
    let ladder = judge_json(
        &folder,
        "--stage store --lock-step --seed 1 --keys 1 -- ./node",
    );
    assert_eq!(
        (&ladder["stages"][0]["status"], &ladder["clean"]),
        (&json!("changed"), &json!(false))
    );
}

#[test]
fn options_that_contradict_a_stage_or_a_protocol_are_refused() {
    for (arguments, cause) in [
        (
            "--stage disk --strict -- x",
            "cannot be used with '--strict'",
        ),
        (
            "--stage repair --faults kill -- x",
            "kill is not part of the stage repair",
        ),
        (
            "--stage store --nodes 3 -- x",
            "the stage store has one replica",
        ),
        ("--test old-vot -- x", "the nearest is old-vote"),
        (
            "--test old-vote --stage disk -- x",
            "belongs to the stage elections",
        ),
        (
            "--test old-vote --nodes 5 -- x",
            "cannot be used with --nodes",
        ),
        ("--stage all --time 1 -- x", "it needs a single stage"),
        (
            "--stage disk --time 1 --gradescope r.json -- x",
            "cannot be used with --gradescope",
        ),
        ("--gradescope r.json -- x", "it needs --stage"),
        (
            "--protocol course a.json --stage disk -- x",
            "--stage: it cannot be used",
        ),
        (
            "--protocol course a.json --nodes 3 -- x",
            "--nodes: it cannot be used",
        ),
        ("--protocol course a.json", "the program is missing"),
        ("--protocol mit lab --strict", "--strict: it cannot be used"),
        ("--protocol mit lab -- x", "give only the folder"),
    ] {
        let refused = judge(Path::new(env!("CARGO_TARGET_TMPDIR")), arguments);
        assert_eq!(refused.status.code(), Some(2), "{arguments}");
        assert!(stderr(&refused).contains(cause), "{refused:?}");
    }
}

mod with_python {
    use super::*;

    /// Answers each ping with two.
    const MULTIPLIES: &str = r#"
import json, sys
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    def send(to, **body):
        print(json.dumps({"src": message["dest"], "dest": to, "body": body}))
    if body["type"] == "init":
        send(message["src"], type="init_ok", in_reply_to=body["msg_id"])
        print(json.dumps({"raft": {"term": 0, "role": "follower"}}), file=sys.stderr, flush=True)
        peers = [peer for peer in body["node_ids"] if peer != message["dest"]]
    if body["type"] in ("init", "ping"):
        for peer in peers:
            send(peer, type="ping")
    print(json.dumps({"done": True}), flush=True)
"#;

    #[test]
    #[ignore = "needs Python"]
    fn the_message_of_a_clues_step_is_quoted() {
        let folder = starter("python", "multiplies");
        fs::write(folder.join("replica.py"), MULTIPLIES).expect("it can be written");
        let arguments = "--stage elections --lock-step --seed 1 -- python3 replica.py";
        let printed = stdout(&judge(&folder, arguments)).replace(' ', "");
        let (_, note) = printed.split_once("note:").expect("it has a clue");
        assert!(note.contains(r#"{"type":"ping"}"#), "{printed}");
    }

    #[test]
    #[ignore = "needs Python"]
    fn the_ladder_stops_at_the_first_failing_stage_and_graders_get_every_stage() {
        let folder = starter("python", "ladder");
        let arguments = "--lock-step --seed 1 --gradescope results.json -- python3 replica.py";
        let judged = judge(&folder, &format!("--stage all {arguments}"));
        let printed = stdout(&judged);
        assert_eq!(judged.status.code(), Some(1), "{judged:?}");
        for part in [
            "  passed      store: ",
            "  FAILED      elections: ",
            "`on_show`",
            "raftarium judge --seed 1 --stage elections --lock-step --wait 60 -- python3 replica.py\n",
            "stage elections fails; 1 of 7 stages passed\n",
        ] {
            assert!(printed.contains(part), "{part}: {printed}");
        }
        let results = results(&folder);
        assert_eq!(
            column(&results["tests"], "score"),
            json!([1, 0, 0, 0, 0, 0, 0])
        );
        assert_eq!(results["tests"][1]["status"], "failed");
        assert!(
            results["tests"][1]["output"]
                .to_string()
                .contains("seed 1 fails")
        );
        assert_eq!(results["test_output_format"], "text");

        let ladder = judge_json(&folder, &format!("--stage 3a,repair,STORE {arguments}"));
        assert_eq!(
            column(&ladder["stages"], "stage"),
            json!(["store", "elections", "repair"])
        );
        assert_eq!(
            column(&ladder["stages"], "status"),
            json!(["passed", "failed", "not_tried"])
        );
    }

    #[test]
    #[ignore = "needs Python"]
    fn the_command_for_a_shrunk_run_repeats_its_failure() {
        let folder = starter("python", "shrunk");
        let replica = fs::read_to_string(folder.join("replica.py")).expect("it is there");
        let replica = replica.replace("!= request[\"from\"]", "== request[\"from\"]");
        fs::write(folder.join("replica.py"), replica).expect("it can be written");
        let ladder = judge_json(
            &folder,
            "--stage store --lock-step --seed 1 --shrink -- python3 replica.py",
        );
        let shrunk = &ladder["stages"][0]["shrunk"];
        let again = shrunk["again"].as_str().expect("it has a command");
        assert!(again.contains("--keys 1"), "{again}");
        let again = judge_json(
            &folder,
            &again
                .replace("raftarium judge ", "")
                .replace(" --wait 60", ""),
        );
        assert!(shrunk["what"].is_string(), "{ladder}");
        assert_eq!(again["stages"][0]["failures"][0]["what"], shrunk["what"]);
    }
}
