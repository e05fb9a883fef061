//! Our own core as processes, under `raftarium judge`: `examples/course_replica.rs` with test files of
//! each family.

#[cfg(unix)]
mod broken;
#[path = "../example.rs"]
mod example;
mod maelstrom;

use std::fs;
use std::net::UdpSocket;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use serde_json::{Value, json};

use example::example;

use crate::program;

fn folder(name: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("course-{name}"))
}

/// Returns a command that judges these files in an otherwise empty folder.
fn judge(name: &str, files: &[(&str, Value)]) -> Command {
    let folder = folder(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder can be made");
    let mut command = program::command();
    command
        .current_dir(&folder)
        .args(["judge", "--protocol", "course"]);
    for (name, file) in files {
        let name = format!("{name}.json");
        fs::write(folder.join(&name), file.to_string()).expect("it can be written");
        command.arg(name);
    }
    command
}

/// The run inside a report.
fn run_in(report: &Path) -> Value {
    let page = fs::read_to_string(report).expect("there is a report");
    let run = &page[page.find(r#"{"judged_run":1,"#).expect("it has a run")..];
    run[..run.find("</script>").expect("it ends")]
        .parse()
        .expect("it is JSON")
}

/// Returns a test file with these fields. By default it has 200 requests in 8 seconds, half of them puts.
fn plan(seed: u64, fields: &Value) -> Value {
    let mut file = json!({
        "seed": seed,
        "lifetime": 8,
        "replicas": 5,
        "requests": 200,
        "mix": 0.5,
        "start_wait": 3,
        "end_wait": 3,
        // Such a short run has no leader for much of its time, and the waiting requests are batched.
        "tests": { "maximum_get_generation_fail_fraction": 1, "maximum_appends_batched_fraction": 0.9 },
    });
    for (name, value) in fields.as_object().expect("it is an object") {
        file[name] = value.clone();
    }
    file
}

/// Returns a test file of each family, with the number of requests that may stay unanswered because they went
/// to a killed replica.
fn plans() -> [(&'static str, Value, u64); 7] {
    let leaders = json!([
        { "type": "kill_leader", "time": 1 },
        { "type": "kill_leader", "time": 5 },
    ]);
    let followers = json!([
        { "type": "kill_non_leader", "time": 1 },
        { "type": "kill_non_leader", "time": 4 },
    ]);
    let easy = json!([{ "type": "part_easy", "time": 1 }, { "type": "part_end", "time": 6 }]);
    // With this seed, at least one of the two partitions separates the leader from the majority.
    let hard = json!([
        { "type": "part_hard", "time": 1 },
        { "type": "part_end", "time": 4 },
        { "type": "part_hard", "time": 5 },
        { "type": "part_end", "time": 8 },
    ]);
    let advanced = json!([
        { "type": "kill_non_leader", "time": 1 },
        { "type": "part_easy", "time": 2 },
        { "type": "part_end", "time": 5 },
        { "type": "kill_leader", "time": 6 },
        { "type": "part_hard", "time": 9 },
        { "type": "part_end", "time": 10 },
    ]);
    let advanced = json!({ "drops": 0.3, "events": advanced, "lifetime": 12, "end_wait": 6 });
    [
        ("simple", plan(1, &json!({})), 0),
        ("unreliable", plan(2, &json!({ "drops": 0.15 })), 0),
        ("crash leaders", plan(3, &json!({ "events": leaders })), 10),
        (
            "crash followers",
            plan(4, &json!({ "drops": 0.05, "events": followers })),
            10,
        ),
        ("partition easy", plan(5, &json!({ "events": easy })), 0),
        (
            "partition hard",
            plan(6, &json!({ "events": hard, "end_wait": 5 })),
            0,
        ),
        ("advanced", plan(7, &advanced), 20),
    ]
}

/// All files run at once in one test, since they mostly wait while other tests use the processors.
#[test]
fn files_of_each_family_go_well() {
    let judged = judge("families", &plans().map(|(name, file, _)| (name, file)))
        .args([
            "--threads",
            "7",
            "--wait",
            "60",
            "--json",
            "--report",
            "run.html",
            "--",
        ])
        .arg(example("course_replica"))
        .output()
        .expect("it can be started");
    let said = String::from_utf8_lossy(&judged.stdout);
    assert_eq!(said.lines().count(), 7, "{judged:?}");
    for ((name, _, unanswered_max), line) in plans().into_iter().zip(said.lines()) {
        let told: Value = line.parse().expect("it is JSON");
        // Once in a while a leader is lost between a put's commit and its `ok`. The course fails that.
        let title = told["failures"][0]["title"].as_str().unwrap_or_default();
        let loses_leaders = ["crash leaders", "partition hard", "advanced"].contains(&name);
        if loses_leaders && title.ends_with("before its put was answered") {
            continue;
        }
        assert_eq!(told["passed"], true, "{line}");
        let count = |name: &str| {
            told["outcomes"][0]["tally"][name]
                .as_u64()
                .expect("it is counted")
        };
        assert_eq!((count("duplicates"), count("failed")), (0, 0), "{line}");
        assert_eq!(count("gets") + count("puts"), 200, "{line}");
        assert!(
            count("gets_answered") + count("puts_answered") + unanswered_max >= 200,
            "{line}"
        );
        // When a third of the messages are lost, the last message before a kill may name no leader.
        assert!(
            count("events_skipped") <= u64::from(name == "advanced"),
            "{line}"
        );
        let run = run_in(&folder("families").join(format!("run-{name}.html")));
        only_the_killed_owe_answers(name, &run);
        if name == "simple" {
            // An idle machine needs 650 to 900. On a loaded one, the leader repeats the entries of a bunch of puts.
            assert!(count("total_msgs") < 1_500, "{line}");
            // The latency is below a millisecond on an idle machine, but much higher under load.
            assert!(count("median_latency_us") < 50_000, "{line}");
            assert_eq!(run["lines"], json!([]));
        }
    }
    assert_eq!(judged.status.success(), !said.contains(r#""passed":false"#));
}

fn only_the_killed_owe_answers(name: &str, run: &Value) {
    let list = |name: &str| run[name].as_array().expect("it is a list").iter();
    for operation in list("operations").filter(|it| it["outcome"] != "ok") {
        let is_killed =
            list("faults").any(|it| it["kind"] == "kill" && it["nodes"][0] == operation["node"]);
        assert!(is_killed, "{name}: {operation}");
    }
}

#[test]
fn malformed_datagrams_are_ignored_with_a_line_each() {
    let socket = UdpSocket::bind(("127.0.0.1", 0)).expect("a port is free");
    socket
        .set_read_timeout(Some(Duration::from_mins(1)))
        .expect("it is not zero");
    let port = socket.local_addr().expect("it is bound").port();
    let mut replica = Command::new(example("course_replica"))
        .args([&port.to_string(), "0011"])
        .stderr(Stdio::piped())
        .spawn()
        .expect("it can be started");
    let datagrams: [&[u8]; 10] = [
        b"",
        b"{",
        b"[]",
        br#"{"src": 3}"#,
        br#"{"src": "F000", "dst": "0011", "leader": "FFFF", "type": "dance"}"#,
        br#"{"src": "F000", "dst": "0011", "leader": "FFFF", "type": "get", "MID": "m"}"#,
        br#"{"src": "0011", "dst": "0011", "leader": "FFFF", "type": "raft", "raft": "zz"}"#,
        br#"{"src": "0011", "dst": "0011", "leader": "FFFF", "type": "raft", "raft": "00"}"#,
        &[0xff; 100],
        br#"{"src": "F000", "dst": "0011", "leader": "FFFF", "type": "get", "MID": "good", "key": "k"}"#,
    ];
    let mut room = [0; 1_000];
    let answered = socket.recv_from(&mut room).and_then(|(_, address)| {
        for datagram in datagrams {
            socket.send_to(datagram, address)?;
        }
        socket.recv(&mut room)
    });
    replica.kill().expect("it was running");
    let said = replica.wait_with_output().expect("it has ended").stderr;
    let said = String::from_utf8_lossy(&said);
    assert_eq!(said.matches("ignored a datagram").count(), 9, "{said}");
    assert!(String::from_utf8_lossy(&room[..answered.expect("it answers")]).contains("good"));
}
