//! Unchanged replicas of the networks course in virtual time.

use std::fs;
use std::process::Command;

use serde_json::{Value, json};

use super::{folder, judge, run_in};
use crate::example::example;
use crate::program::{stderr_without_progress, stdout};

/// Returns a command for one test file, in which the leader is killed after 5 s.
fn command(name: &str, options: &str) -> Command {
    let file = json!({
        "lifetime": 10, "replicas": 3, "requests": 60, "mix": 0.5, "start_wait": 2,
        "events": [{ "type": "kill_leader", "time": 3 }],
        "tests": {
            "maximum_get_generation_fail_fraction": 1,
            "benchmarks": { "total_msgs": [1, 1000, 2000], "median_latency": [1, 2, 3] },
        },
    });
    let mut command = judge(name, &[("one", file)]);
    command.args(options.split_whitespace()).arg("--");
    command
}

fn in_lock_step(name: &str, options: &str) -> Command {
    command(name, &format!("--lock-step --wait 60 {options}"))
}

/// Checks the status and some parts of the output. Returns the output without its line breaks.
#[track_caller]
fn says(command: &mut Command, status: i32, parts: &[&str]) -> String {
    let output = command.output().expect("it can be started");
    let printed = [stdout(&output), &stderr_without_progress(&output)].concat();
    assert_eq!(output.status.code(), Some(status), "{printed}");
    let said = printed.split_whitespace().collect::<Vec<_>>().join(" ");
    for part in parts {
        assert!(said.contains(part), "{part}\n{printed}");
    }
    said
}

#[test]
fn another_language_gets_the_command_for_real_time_and_no_verdict() {
    let parts = [
        "needs a replica in Python",
        "real time: raftarium judge --protocol course one.json -- ",
    ];
    says(
        in_lock_step("rust", "").arg(example("course_replica")),
        2,
        &parts,
    );
    says(
        in_lock_step("rust", "").args(["sh", "-c", "echo no java; exit 7"]),
        2,
        &["exit status: 7", "“no java”"],
    );
}

mod with_python {
    use std::collections::BTreeSet;

    use super::*;

    const HERE: &str = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/tests/commands_and_files/course_processes"
    );
    /// The first line of a replica, which waits for its first request.
    const PRELUDE: &str = r#"import json, os, socket, sys, time; udp = socket.socket(type=socket.SOCK_DGRAM); udp.connect(("127.0.0.1", int(sys.argv[1]))); send = lambda kind: udp.send(json.dumps(dict(src=sys.argv[2], dst="FFFF", leader="FFFF", type=kind)).encode()); send("hello"); udp.recv(999)"#;

    fn flawed(flaw: &str, options: &str) -> Command {
        let mut command = in_lock_step(&format!("flaw-{flaw}"), options);
        command.arg(format!("{HERE}/flawed.py")).env("FLAW", flaw);
        command
    }

    /// Writes a replica that runs `code`, on its line 2, at its first request. Returns its command.
    fn replica(name: &str, code: &str) -> [&'static str; 2] {
        fs::write(folder(name).join("own.py"), format!("{PRELUDE}\n{code}\n"))
            .expect("it can be written");
        ["python3", "own.py"]
    }

    fn list<'a>(run: &'a Value, name: &str) -> impl Iterator<Item = &'a Value> {
        run[name].as_array().expect("it is a list").iter()
    }

    #[test]
    #[ignore = "needs Python"]
    fn prints_change_nothing_and_appear_at_their_virtual_times() {
        let [quiet, loud] = ["none", "prints"].map(|flaw| {
            let parts = [
                "one yes",
                " full credit ",
                "--seeds 20",
                "ms ",
                "latency gets no grade",
            ];
            let said = says(&mut flawed(flaw, "--out run.html"), 0, &parts);
            assert!(
                !said.contains("ms bonus") && !said.contains("attempts"),
                "{said}"
            );
            run_in(&folder(&format!("flaw-{flaw}")).join("run.html"))
        });
        assert_eq!(quiet["messages"], loud["messages"]);
        let births: Vec<f64> = list(&loud, "lines")
            .filter_map(|line| {
                let age: f64 = line["text"].as_str()?.strip_prefix("age ")?.parse().ok()?;
                Some(line["at_us"].as_f64()? / 1e6 - age)
            })
            .collect();
        assert!(
            births.len() > 100 && births.iter().all(|birth| birth.abs() < 0.021),
            "{births:?}"
        );
    }

    #[test]
    #[ignore = "needs Python"]
    fn every_clock_wait_and_random_number_follows_the_seed() {
        let mut command = judge(
            "library",
            &[(
                "one",
                json!({ "lifetime": 5, "replicas": 3, "requests": 0 }),
            )],
        );
        command.args("--lock-step --wait 60 --twice --out run.html -- python3".split(' '));
        says(
            command.arg(format!("{HERE}/library.py")),
            0,
            &["the same messages in both runs"],
        );
        let run = run_in(&folder("library").join("run.html"));
        assert_eq!(
            list(&run, "lines")
                .filter(|line| line["text"] == "received last")
                .count(),
            3
        );
    }

    #[test]
    #[ignore = "needs Python"]
    fn small_programs_end_alike_with_and_without_the_shim() {
        let probes = format!("{HERE}/probes.py");
        let file = json!({ "lifetime": 5, "replicas": 3, "requests": 0 });
        let mut command = judge("probes", &[("one", file)]);
        command.args("--lock-step --wait 60 --out run.html -- python3".split(' '));
        says(command.arg(&probes).env_remove("PYTHONHASHSEED"), 0, &[]);
        let run = run_in(&folder("probes").join("run.html"));
        let lines = list(&run, "lines").filter_map(|line| line["text"].as_str());
        let (hashes, outcomes): (Vec<_>, Vec<_>) =
            lines.partition(|line| line.starts_with("hash "));
        assert_eq!(BTreeSet::from_iter(hashes).len(), 3);
        let real = Command::new("python3")
            .arg(&probes)
            .output()
            .expect("it can be started");
        assert!(real.status.success(), "{real:?}");
        assert_eq!(outcomes.len(), stdout(&real).lines().count());
        for (with_shim, without) in outcomes.into_iter().zip(stdout(&real).lines()) {
            assert_eq!(with_shim, without);
        }
    }

    /// Returns a command for two files without faults.
    fn two_files(flaw: &str) -> Command {
        let file = json!({ "lifetime": 5, "replicas": 3, "requests": 20, "mix": 0 });
        let mut command = judge(
            &format!("two-{flaw}"),
            &[("one", file.clone()), ("two", file)],
        );
        command.args([
            "--lock-step",
            "--wait",
            "60",
            "--",
            &format!("{HERE}/flawed.py"),
        ]);
        command.env("FLAW", flaw);
        command
    }

    #[test]
    #[ignore = "needs Python"]
    fn the_last_screen_has_the_cause_with_its_message_the_count_and_one_report() {
        let parts = [
            "one NO two NO",
            "No leader's heartbeat was recognised (also in two)",
            r#""type": "vote_response", "term": 1,"#,
            "printed: got vote_response of term 1 ",
        ];
        let said = says(&mut two_files("votes echo no-put"), 1, &parts);
        let end = "0 of 2 files pass. Open the report of one: raftarium-report-one.html";
        assert!(
            said.ends_with(end) && !said.contains("the last lines"),
            "{said}"
        );
    }

    #[test]
    #[ignore = "needs Python"]
    fn several_causes_are_summarised_below_the_table() {
        let events = json!([{ "type": "kill_leader", "time": 3 }]);
        let crash =
            json!({ "lifetime": 10, "replicas": 3, "requests": 60, "mix": 0.5, "events": events });
        let storm = json!({ "lifetime": 5, "replicas": 3, "requests": 5, "max_packets": 9 });
        let mut command = judge("several", &[("crash", crash), ("storm", storm)]);
        command.args([
            "--lock-step",
            "--wait",
            "60",
            "--",
            &format!("{HERE}/flawed.py"),
        ]);
        let said = says(command.env("FLAW", "no-apply"), 1, &[]);
        let (_, end) = said.split_once("storm NO").expect("the table has the row");
        for part in [
            "got the put's value",
            "a packet storm",
            "Open the report of crash",
        ] {
            assert_eq!(end.matches(part).count(), 1, "{part}\n{said}");
        }
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_pass_that_a_storm_ends_early_says_so_and_names_the_missing_election() {
        let file = json!({
            "lifetime": 20, "replicas": 3, "requests": 300, "mix": 0, "max_packets": 3000,
            "events": [{ "type": "kill_leader", "time": 7 }],
        });
        let mut command = judge("storm-pass", &[("storm", file)]);
        command.args(["--lock-step", "--wait", "60", "--"]);
        command.arg(format!("{HERE}/flawed.py"));
        let parts = [
            "Many requests were never answered",
            "A packet storm ended the run, so",
            "No election started",
            "The file passes. A packet storm ended 1 passing run early.",
        ];
        says(command.env("FLAW", "one-election forwards"), 0, &parts);
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_missing_handler_is_not_blamed_on_the_leaders_commits() {
        let parts = [
            "no replica ever reacted to a put",
            "what to check: Does the main loop",
        ];
        says(&mut flawed("no-put", ""), 1, &parts);
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_pass_mentions_many_elections_without_a_fault() {
        let parts = [
            "many elections without a fault",
            "A follower restarts",
            "2 of 2 files pass",
        ];
        says(&mut two_files("restless"), 0, &parts);
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_replica_may_have_its_own_module_queue() {
        let mut command = in_lock_step("own-queue", "");
        fs::write(
            folder("own-queue").join("queue.py"),
            "OWN = 'its own queue'",
        )
        .expect("it can be written");
        let code = "import queue; sys.exit(queue.OWN)";
        says(
            command.args(replica("own-queue", code)),
            1,
            &["its own queue"],
        );
    }

    #[test]
    #[ignore = "needs Python"]
    fn fast_polling_is_named() {
        let code = "for _ in range(10000): time.sleep(0.00001)\ntime.sleep(99)";
        says(
            in_lock_step("polls", "").args(replica("polls", code)),
            1,
            &["A longer timeout"],
        );
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_script_may_start_a_module_in_a_virtual_environment() {
        let mut command = in_lock_step("script", "");
        let mut make = Command::new("python3");
        says(
            make.args(["-m", "venv", "--without-pip"])
                .arg(folder("script").join("venv")),
            0,
            &[],
        );
        let script = r#". venv/bin/activate; python -c 'print(end="checked")'; python -B -m flawed "$@" 2>&1"#;
        command
            .args(["sh", "-c", script, "sh"])
            .env("PYTHONPATH", HERE)
            .env("FLAW", "prints");
        says(&mut command, 0, &["one yes"]);
    }

    #[test]
    #[ignore = "needs Python"]
    fn uncounted_votes_are_named_once_for_all_seeds() {
        let parts = [
            "one, 2 of 2 runs: seed 1 fails",
            "--protocol course --lock-step --seed 1 one.json -- ",
        ];
        let said = says(&mut flawed("votes", "--seeds 2"), 1, &parts);
        assert_eq!(said.matches("Are votes counted").count(), 1, "{said}");
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_long_outage_gets_a_warning_and_a_late_hello_fails() {
        says(
            &mut flawed("slow-votes", ""),
            0,
            &[
                "No put was acknowledged from 5.",
                "Are votes counted",
                "1. A candidate counts",
                "Open the report of one",
            ],
        );
        says(
            &mut flawed("late-hello", ""),
            1,
            &["had not said `hello` yet"],
        );
    }

    #[test]
    #[ignore = "needs Python"]
    fn null_is_a_lost_value_and_is_followed() {
        says(
            &mut flawed("no-apply", ""),
            1,
            &[
                "got null",
                "got the put's value at",
                r#""type": "append_entries""#,
                "Does a follower keep",
            ],
        );
    }

    #[test]
    #[ignore = "needs Python"]
    fn an_old_answer_keeps_its_general_id_after_the_specific_one() {
        for (flaw, causes) in [
            ("empty-entries", json!(["ValuesNotSent", "OldValue"])),
            ("no-apply base64", json!(["OldValue"])),
        ] {
            let output = flawed(flaw, "--json").output().expect("it can be started");
            let result: Value = serde_json::from_slice(&output.stdout).expect("it is JSON");
            assert_eq!(result["failures"][0]["causes"], causes, "{result}");
            assert!(!stdout(&output).contains("JSON omits"), "{result}");
        }
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_crash_shows_only_its_own_lines_and_the_limit_only_if_it_was_hit() {
        for (code, is_too_long) in [("udp.send(bytes(70000))", true), ("time.sleep(-1)", false)] {
            let parts = [
                "own.py\", line 2",
                "The last message to it",
                "\"type\":\"put\"",
            ];
            let said = says(
                in_lock_step("ends", "").args(replica("ends", code)),
                1,
                &parts,
            );
            assert_eq!(said.matches("File \"").count(), 1, "{said}");
            assert_eq!(said.contains("65,507"), is_too_long, "{said}");
            assert!(!said.contains("standard error"), "{said}");
        }
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_crash_gets_the_evidence_that_fits_it() {
        for (code, words, has_read_all) in [
            (
                "udp.bind(udp.getpeername())",
                "Address already in use",
                true,
            ),
            (
                "1 / (time.time() - time.time())",
                "two readings of a clock can be equal",
                true,
            ),
            (
                "time.sleep(2); sys.exit(1)",
                "The last one that it read was {",
                false,
            ),
        ] {
            let said = says(
                in_lock_step("evidence", "").args(replica("evidence", code)),
                1,
                &[words],
            );
            assert_eq!(
                said.contains("The last message to it"),
                has_read_all,
                "{said}"
            );
        }
    }

    #[test]
    #[ignore = "needs Python"]
    fn forwarded_puts_and_constant_fields_do_not_decide_whether_values_are_encoded() {
        says(
            &mut flawed("no-apply base64 forwards", ""),
            1,
            &["seem to travel encoded"],
        );
        says(
            &mut flawed("empty-entries sentence", ""),
            1,
            &["or that of any other put"],
        );
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_second_program_with_the_port_is_named() {
        let script = r#"python3 -c pass "$@"; python3 -c pass "$@""#;
        says(
            in_lock_step("second", "").args(["sh", "-c", script, "sh"]),
            2,
            &["a second Python program"],
        );
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_seed_that_does_not_repeat_is_undecided() {
        says(
            &mut flawed("folder", "--seed 1 --twice"),
            3,
            &["the two runs differ", "the seed did not repeat"],
        );
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_flood_ends_and_its_message_is_named() {
        let code = "while True: send('beat')";
        says(
            in_lock_step("floods", "").args(replica("floods", code)),
            1,
            &["commonest message was `beat`"],
        );
    }

    #[test]
    #[ignore = "needs Python"]
    fn an_escape_is_named_with_its_line_and_is_no_verdict() {
        for (code, words) in [
            (
                "import threading; threading.Timer(1, print).start()",
                "starts a thread",
            ),
            ("os.system('true')", "starts another program"),
            ("import signal; signal.alarm(1)", "uses a signal"),
            ("time.process_time()", "processor time"),
            (
                "open('state', 'w'); open('state')",
                "reads and writes a file",
            ),
            (
                "open(os.environ['RAFTARIUM_FOLDER'] + '-other', 'r+')",
                "reads and writes a file",
            ),
            ("open('state', 'a+').seek(0)", "reads and writes a file"),
            (
                "open('state', 'w'); open('./state')",
                "reads and writes a file",
            ),
            (
                "open('new', 'w'); os.replace('new', 'state')",
                "replaces a file",
            ),
            (
                "time.clock_gettime(time.CLOCK_PROCESS_CPUTIME_ID)",
                "uses a clock",
            ),
            (
                "udp.sendto(b'x', ('127.0.0.2', int(sys.argv[1])))",
                "port on 127.0.0.1",
            ),
            ("udp.recv(9, socket.MSG_OOB)", "method or flag"),
            ("udp.dup()", "copies a socket"),
            ("os.read(udp.fileno(), 9)", "uses it as a file"),
            ("udp.bind(('127.0.0.1', 5000))", "a port other than 0"),
            ("socket.socketpair()[0].send(b'x')", "other than UDP"),
            ("socket.socket().bind(('127.0.0.1', 0))", "other than UDP"),
        ] {
            let parts = [words, "at own.py:2", "one.json -- python3 own.py"];
            let said = says(
                in_lock_step("escapes", "").args(replica("escapes", code)),
                2,
                &parts,
            );
            assert!(said.starts_with("raftarium: "), "{said}");
        }
    }

    #[test]
    #[ignore = "needs Python"]
    fn unix_sockets_are_named_with_both_clocks() {
        for (options, status) in [("--wait 60 --lock-step", 2), ("--wait 60", 1)] {
            let mut command = command("unix", options);
            let code = "import socket, sys\nsocket.socket(socket.AF_UNIX).connect(sys.argv[1])";
            fs::write(folder("unix").join("old.py"), code).expect("it can be written");
            let said = says(
                command.args(["python3", "old.py"]),
                status,
                &["the course used Unix sockets"],
            );
            assert_eq!(
                said.contains("--lock-step makes them quick"),
                status == 1,
                "{said}"
            );
        }
    }

    mod real_time {
        use super::*;

        #[test]
        #[ignore = "needs Python and real time"]
        fn an_endless_loop_is_undecided_with_its_line_and_a_report() {
            let mut command = command("stuck", "--lock-step --wait 3");
            says(
                command.args(replica("stuck", "while True: abs(1)")),
                3,
                &["was stuck at own.py:2", "the report of one"],
            );
        }
    }
}
