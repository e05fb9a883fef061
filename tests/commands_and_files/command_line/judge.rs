//! Tests `raftarium judge` with correct and faulty replicas as processes. Outside the modules
//! `real_time`, a run is in lock-step or fails at its start, so its result is the same at any speed.

use std::fs;
use std::process::Output;

use serde_json::Value as Json;

use super::{file, stderr, stdout};
use crate::program::{raftarium_in, unwrapped};

fn judge(options: &[&str], program: &[&str]) -> Output {
    let arguments = [&["judge"], options, &["--"], program].concat();
    // The judge looks for files that change in its working directory, so other tests must not write there.
    let folder = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).expect("a folder can be made");
    raftarium_in(&folder, &arguments)
}

/// Judges a program that must fail, and returns the judge's standard output.
fn wrong(options: &[&str], program: &[&str]) -> String {
    let judged = judge(options, program);
    assert_eq!(judged.status.code(), Some(1), "{judged:?}");
    unwrapped(&judged)
}

#[test]
fn what_is_no_message_is_told_at_once_with_the_line() {
    let said = wrong(
        &["--wait", "60"],
        &["sh", "-c", "echo listening on port 80; sleep 60"],
    );
    let line = "only messages belong, a line that is not JSON: listening on port 80";
    assert!(said.contains(line), "{said}");
}

#[test]
fn a_process_that_ends_is_told_with_its_last_words() {
    let said = wrong(
        &["--wait", "60"],
        &[
            "sh",
            "-c",
            "echo panic: no more memory >&2; seq 20 >&2; exit 3",
        ],
    );
    assert!(said.contains("ended with exit status: 3"), "{said}");
    assert!(said.contains("no more memory"), "{said}");
}

#[test]
fn a_program_that_asks_for_a_port_is_referred_to_the_course() {
    for (print, is_referred) in [
        ("'usage: 3700kvstore [-h] port id others' >&2", true),
        ("'Usage: 4730kvstore <UDP_PORT> <ID>'", true),
        ("'    port = int(sys.argv[1])' >&2", true),
        ("'port 80 is in use' >&2", false),
        ("'unsupported argument for import' >&2", false),
    ] {
        let script = format!("echo {print}; exit 2");
        let said = wrong(&["--wait", "60"], &["sh", "-c", &script]);
        assert_eq!(said.contains("--protocol course"), is_referred, "{said}");
    }
}

#[test]
fn a_crash_shows_its_error_above_a_long_trace() {
    for (head, frame, error) in [
        (
            "thread 'main' (7) panicked at src/log.rs:12:5:\nthe len is 3",
            "   0: node::step",
            "the len is 3",
        ),
        (
            "a.rb:2:in `down': outside the log (IndexError)",
            "\tfrom a.rb:2:in `each'",
            "outside the log",
        ),
    ] {
        let script = r#"{ echo "$0"; for n in $(seq 30); do echo "$1$n"; done; } >&2; exit 1"#;
        let said = wrong(&["--lock-step"], &["sh", "-c", script, head, frame]);
        let (verdict, _command) = said
            .split_once("to run it again")
            .expect("it has a command");
        assert!(verdict.contains(error), "{said}");
    }
}

#[test]
fn equal_lines_are_folded_and_a_changed_file_that_does_no_harm_is_not_named() {
    let script = "yes redirecting | head -40 >&2; date > built; exit 1";
    let said = wrong(&["--lock-step"], &["sh", "-c", script]);
    assert!(
        said.contains("redirecting [40 times]") && !said.contains("built changed"),
        "{said}"
    );
}

/// Checks that the output has at most this many lines, no colours, and no long line but a command.
#[track_caller]
fn assert_fits(judged: &Output, lines: usize) {
    let text = stdout(judged);
    let fits = |line: &str| line.chars().count() <= 100 || line.contains("raftarium judge");
    assert!(
        text.lines().count() <= lines && text.lines().all(fits) && !text.contains('\x1b'),
        "{text}"
    );
}

#[test]
fn a_pass_fits_into_fifteen_lines() {
    let node = crate::example::example("maelstrom_node");
    let program = [
        "sh",
        "-c",
        r#"exec "$0" 2>/dev/null"#,
        node.to_str().unwrap(),
    ];
    let judged = judge(&["--lock-step", "--seeds", "3"], &program);
    assert_fits(&judged, 15);
    assert!(judged.status.success() && !unwrapped(&judged).contains("a majority served"));
}

#[test]
fn a_program_that_is_not_there_is_no_verdict() {
    let judged = judge(&[], &["./no-such-program"]);
    assert_eq!(judged.status.code(), Some(2));
    assert!(
        stderr(&judged).contains("./no-such-program: "),
        "{}",
        stderr(&judged)
    );
}

#[test]
fn a_replica_that_knows_no_lock_step_is_told_so() {
    let said = wrong(
        &["--lock-step", "--seed", "1", "--wait", "1"],
        &["sh", "-c", "yes busy >&2"],
    );
    assert!(
        said.contains("n1 did not finish handling this input: {"),
        "{said}"
    );
}

#[test]
fn a_line_without_end_is_cut_off() {
    let said = wrong(&["--wait", "60"], &["cat", "/dev/zero"]);
    assert!(
        said.contains("more than the 4 MiB that a message may have"),
        "{said}"
    );
}

#[test]
fn the_report_holds_the_run_and_what_a_replica_wrote_stays_text() {
    let report = file("judged.html", "");
    wrong(
        &["--out", "../judged.html", "--nodes", "1", "--wait", "60"],
        &["sh", "-c", "echo '</script><b>' >&2; echo hello; sleep 60"],
    );
    let page = fs::read_to_string(report).expect("it was written");
    let (_, rest) = page
        .split_once(r#"application/json" id="raftarium-run">"#)
        .expect("it has a run");
    let (run, _) = rest.split_once("</script>").expect("that ends");
    let run: Json = serde_json::from_str(run).expect("it is whole");
    assert_eq!(run["lines"][0]["text"], "</script><b>");
    assert_eq!(
        run["campaign"][0]["failure"],
        "n1 wrote something that is not a message"
    );
}

mod real_time {
    use super::*;

    #[test]
    #[ignore = "depends on real time"]
    fn one_that_hangs_is_silent() {
        // A run is undecided if its timers are late by 5 % of the wait. One second would allow only 50 ms.
        let said = wrong(&["--seed", "1", "--wait", "5"], &["sleep", "60"]);
        assert!(
            said.contains("has not answered `init` for 5.000 s"),
            "{said}"
        );
    }
}

mod with_python {
    use super::*;

    const REPLICA: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/examples/replica.py");

    /// A faulty store that applies only the first write of each key.
    const OLD_VALUES: &str = r#"
import json, sys
held = {}
for line in sys.stdin:
    message = json.loads(line)
    asked = message["body"]
    body = {"type": asked["type"] + "_ok", "in_reply_to": asked["msg_id"]}
    if asked["type"] == "write":
        held.setdefault(asked["key"], asked["value"])
    if asked["type"] == "cas":
        body.update(type="error", code=11)
    if asked["type"] == "read":
        body["value"] = held.get(asked["key"])
    print(json.dumps({"dest": message["src"], "body": body}), flush=True)
    if "now_us" in message:
        print('{"done": true}', flush=True)
"#;

    /// A store without replication: each replica passes its requests on to the first.
    const ONE_SERVER: &str = r#"
import json, sys
held = {}
for line in sys.stdin:
    message = json.loads(line)
    asked = message["body"]
    body = {"type": asked["type"] + "_ok", "in_reply_to": asked["msg_id"]}
    if asked["type"] == "write":
        held[asked["key"]] = asked["value"]
    if asked["type"] == "cas":
        body.update(type="error", code=11)
    if asked["type"] == "read":
        body["value"] = held.get(asked["key"])
    if asked["type"] == "init" or message["dest"] == "n1":
        print(json.dumps({"dest": message["src"], "body": body}))
    else:
        print(json.dumps({"src": message["src"], "dest": "n1", "body": asked}))
    print('{"done": true}', flush=True)
"#;

    #[test]
    #[ignore = "needs Python"]
    fn one_server_is_undecided_unless_the_user_chooses_the_demands() {
        let with = |options: &[&str]| {
            let options = [&["--lock-step", "--seeds", "3", "--wait", "60"], options].concat();
            judge(&options, &["python3", "-c", ONE_SERVER])
        };
        let report = file("one-server.html", "");
        let judged = with(&["--out", "../one-server.html"]);
        let said = unwrapped(&judged);
        assert_eq!(judged.status.code(), Some(3), "{said}");
        assert!(
            said.contains("while n1 was") && said.contains("--require failover"),
            "{said}"
        );
        let page = fs::read_to_string(report).expect("it was written");
        assert!(page.contains(r#""undecided":true,"why_undecided":"no write"#));

        assert_eq!(with(&["--faults", "partition"]).status.code(), Some(0));
        assert_eq!(with(&["--nodes", "2"]).status.code(), Some(0));
        assert_eq!(with(&["--require", "failover"]).status.code(), Some(1));
    }

    #[test]
    #[ignore = "needs Python"]
    fn two_kinds_of_failure_are_explained_once_each_within_forty_lines() {
        let crashes = "    if asked['type'] == 'init':\n        crashes = asked['seed'] % 2\n    \
                       assert not (crashes and len(held) > 1), 'full'\n    print('handling', \
                       line, file=sys.stderr)\n    body =";
        let script = file("two_kinds.py", &OLD_VALUES.replace("    body =", crashes));
        let judged = judge(
            &["--lock-step", "--nodes", "1"],
            &["python3", script.to_str().unwrap()],
        );
        assert_fits(&judged, 40);
        let said = unwrapped(&judged);
        assert_eq!(said.matches("to run it again").count(), 2, "{said}");
        assert!(
            said.contains("AssertionError: full") && said.contains("of simulated time"),
            "{said}"
        );
        assert!(
            said.ends_with("10 of 10 runs fail; the other 190 were skipped"),
            "{said}"
        );
    }

    /// Judges the example replica in lock-step with `flaw` planted and `redirection` appended to its shell
    /// command. Returns the JSON summary.
    fn planted(flaw: &str, options: &[&str], redirection: &str) -> Json {
        let script = format!("RAFTARIUM_FLAW={flaw} exec python3 \"$0\" {redirection}");
        let options = [&["--lock-step", "--json", "--wait", "60"], options].concat();
        let judged = judge(&options, &["sh", "-c", &script, REPLICA]);
        serde_json::from_str(stdout(&judged)).expect("it is JSON")
    }

    /// The variable gives Python's pipes the encoding that they have on a Chinese Windows.
    #[test]
    #[ignore = "needs Python"]
    fn an_error_keeps_its_characters_whatever_the_local_encoding_is() {
        let folder = tempfile::tempdir().expect("a folder can be made");
        let judged = crate::program::command()
            .current_dir(&folder)
            .env("PYTHONIOENCODING", "cp936")
            .args("judge --lock-step --seed 1 --nodes 1 --wait 60 -- python3 -c".split(' '))
            .arg("raise ValueError('任期错误')")
            .output()
            .expect("it can be started");
        let said = unwrapped(&judged);
        assert!(said.contains("ValueError: 任期错误"), "{said}");
    }

    #[test]
    #[ignore = "needs Python"]
    fn an_old_value_is_told_with_the_newer_one() {
        let options: Vec<&str> = "--lock-step --seed 1 --time 2 --wait 60 --nodes 1 --faults none"
            .split(' ')
            .collect();
        let said = wrong(&options, &["python3", "-c", OLD_VALUES]);
        assert!(said.contains(" from n1 at "), "{said}");
        assert!(
            said.contains("n1 had acknowledged the newer value"),
            "{said}"
        );
        assert!(said.contains("the run fails"), "{said}");
    }

    #[test]
    #[ignore = "needs Python"]
    fn in_lock_step_a_right_replica_passes_and_repeats_itself() {
        let said = planted("", &["--seed", "2", "--twice", "--faults", "all"], "");
        assert_eq!(said["clean"], true, "{said}");
        assert_eq!(said["twice"].to_string(), r#"{"first_difference":null}"#);
        assert!(said["kills"].as_u64() > Some(0), "{said}");
        assert!(said["states"].as_u64() > Some(0), "{said}");
    }

    #[test]
    #[ignore = "needs Python"]
    fn each_planted_fault_is_found_by_its_name() {
        for (flaw, title) in [
            ("lonely-reads", "gave an old answer"),
            ("forgets-vote", "forgot its vote"),
            ("votes-blindly", "voted for an older log"),
            ("commits-early", "committed too early"),
        ] {
            let said = planted(flaw, &["--seed", "2", "--time", "3"], "");
            assert_eq!(
                said["failures"][0]["title"].as_str().map(|it| &it[3..]),
                Some(title),
                "{said}"
            );
        }
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_forgotten_vote_is_found_in_a_replica_that_tells_nothing() {
        let said = planted(
            "forgets-vote",
            &["--seed", "2", "--time", "3"],
            "2>/dev/null",
        );
        assert_eq!(said["failures"][0]["kind"], "linearizability", "{said}");
    }

    #[cfg(target_os = "linux")]
    #[test]
    #[ignore = "needs Python"]
    fn children_end_with_the_run_and_one_that_left_the_group_is_named() {
        let ids = file("children", "");
        let script = r#"
import subprocess, sys, time
children = [subprocess.Popen(["sleep", str(100 + it)], start_new_session=it == 1) for it in (0, 1)]
with open("../children", "w") as ids:
    print(*(it.pid for it in children), file=ids)
print("forked", flush=True)
time.sleep(100)
"#;
        let said = wrong(
            &["--nodes", "1", "--wait", "60"],
            &["python3", "-c", script],
        );
        assert!(
            said.contains("started “sleep 101” outside") && !said.contains("sleep 100"),
            "{said}"
        );
        let ids = fs::read_to_string(ids).expect("it was written");
        let commands = ids
            .split_whitespace()
            .map(|id| fs::read(format!("/proc/{id}/cmdline")).unwrap_or_default());
        assert_eq!(commands.collect::<Vec<_>>(), [b""; 2]);
    }

    mod real_time {
        use super::*;

        #[test]
        #[ignore = "needs Python and real time"]
        fn a_right_replica_passes() {
            let options = ["--seeds", "1..3", "--time", "2", "--wait", "30", "--json"];
            let judged = judge(&options, &["python3", REPLICA]);
            assert_eq!(judged.status.code(), Some(0), "{}", stdout(&judged));
            let said: Json = serde_json::from_str(stdout(&judged)).expect("it is JSON");
            assert_eq!((&said["runs"], &said["clean"]), (&2.into(), &true.into()));
        }

        #[test]
        #[ignore = "needs Python and real time"]
        fn a_node_that_counts_from_0_is_named_so() {
            let script = OLD_VALUES.replace(
                "    asked =",
                "    assert message['dest'] == 'n0'\n    asked =",
            );
            let said = wrong(
                &["--seed", "1", "--time", "1", "--wait", "30", "--nodes", "1"],
                &["python3", "-c", &script],
            );
            assert!(
                said.contains(" from n0 at ") && said.contains("--first-node 0"),
                "{said}"
            );
        }

        /// Node.js makes its standard error non-blocking on its own.
        #[test]
        #[ignore = "needs Python and real time"]
        fn a_node_whose_standard_error_is_full_and_does_not_block_is_heard() {
            let flood = "import os, subprocess; subprocess.Popen(['sh', '-c', 'while :; do yes \
                         $(seq 300); done'], stdout=2)";
            let script =
                OLD_VALUES.replace("    print(", "    os.set_blocking(2, False)\n    print(");
            let options = "--seed 1 --time 1 --wait 30 --nodes 1 --stretch 1";
            let options: Vec<&str> = options.split(' ').collect();
            let said = wrong(&options, &["python3", "-c", &format!("{flood}{script}")]);
            assert!(
                said.contains("n1 had acknowledged the newer value"),
                "{said}"
            );
            let again = "raftarium judge --seed 1 --stretch 1 --nodes 1 --time 1 --wait 30 \
                         --faults delay,loss,partition,pause,kill -- python3 -c \"import os";
            assert!(said.contains(again), "{said}");
        }
    }
}
