//! Programs that misbehave under the course's protocol. `src/extras/course/processes/tests.rs` has the rules themselves.

use std::fs;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use super::{folder, judge, run_in};

fn command(name: &str, options: &[&str]) -> Command {
    let file = json!({ "lifetime": 60, "replicas": 3, "requests": 6000, "start_wait": 0 });
    let mut command = judge(name, &[("one", file.clone()), ("two", file)]);
    command.args(options).arg("--");
    command
}

fn said(command: &mut Command, status: i32) -> String {
    let output = command
        .stdin(Stdio::null())
        .output()
        .expect("it can be started");
    let said = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert_eq!(output.status.code(), Some(status), "{said}");
    said
}

fn has(said: &str, parts: &[&str]) {
    for part in parts {
        assert!(said.contains(part), "{part}\n{said}");
    }
}

#[test]
fn a_closed_pipe_does_not_hide_a_failure() {
    // The verdict is longer than any buffer, so it is written before the judge returns.
    let (reader, writer) = std::io::pipe().expect("a pipe can be made");
    drop(reader);
    let status = command("pipe", &["--wait", "60"])
        .args(["sh", "-c", "exit 1", &"x".repeat(20_000)])
        .stdout(writer.try_clone().expect("it can be shared"))
        .stderr(writer)
        .status();
    assert_eq!(status.expect("it can be started").code(), Some(1));
}

#[test]
fn all_and_a_folder_stand_for_their_files_in_the_order_of_the_course() {
    let file = json!({ "lifetime": 5, "replicas": 3, "requests": 1 }).to_string();
    for argument in ["all", "configs"] {
        let mut command = judge("all", &[]);
        command.args([argument, "--wait", "60", "--", "false"]);
        let missing = said(&mut command, 2);
        assert_eq!(missing.contains("no folder `configs`"), argument == "all");
        let configs = folder("all").join("configs");
        fs::create_dir(&configs).expect("a folder can be made");
        has(&said(&mut command, 2), &["has no test file"]);
        for name in [
            "crash-1.json",
            "simple-1.json",
            "._simple-1.json",
            "notes.txt",
        ] {
            fs::write(configs.join(name), &file).expect("it can be written");
        }
        let said = said(&mut command, 1);
        has(
            &said,
            &["configs/simple-1.json -- false", "crash-1   not run"],
        );
        assert!(!said.contains("._") && !said.contains("notes"), "{said}");
    }
}

#[test]
fn bad_arguments_and_files_are_no_verdict() {
    has(
        &said(command("bad", &[]).arg("./no-such-program"), 2),
        &["./no-such-program: "],
    );
    has(
        &said(command("bad", &["--nodes", "5"]).arg("true"), 2),
        &["--nodes"],
    );
    let mut malformed = command("bad", &[]);
    fs::write(folder("bad").join("one.json"), "{}").expect("it can be written");
    has(
        &said(malformed.arg("true"), 2),
        &["one.json: lifetime: is missing", "two   NO"],
    );
}

#[test]
fn windows_line_endings_are_named() {
    let mut command = command("crlf", &["--lock-step"]);
    let script = "#!/usr/bin/env python3\r\npass\r\n";
    fs::write(folder("crlf").join("replica"), script).expect("it can be written");
    let said = said(command.arg("./replica"), 2);
    assert!(
        said.contains("Windows line endings") && !said.contains("real time"),
        "{said}"
    );
}

mod with_python {
    use super::*;

    /// A replica that behaves like the course's starter code, including its logging on standard output.
    const STARTER: &str = r#"
import json, os, signal, socket, sys
port, me = int(sys.argv[1]), sys.argv[2]
wire = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
def send(dst, type, **more):
    message = {"src": me, "dst": dst, "leader": "FFFF", "type": type, **more}
    wire.sendto(json.dumps(message).encode(), ("127.0.0.1", port))
print("here is", me, flush=True)
send("FFFF", "hello")
while True:
    asked = json.loads(wire.recv(65535))
"#;

    /// Judges the starter code with `does` as its handler of datagrams, and returns the judge's output.
    fn starter(name: &str, does: &str, status: i32) -> String {
        let script = format!("{STARTER}    {does}");
        said(
            command(name, &["--wait", "60", "--seed", "7"]).args(["python3", "-c", &script]),
            status,
        )
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_store_that_forgets_gets_a_sentence_and_a_report_for_each_file() {
        let said = starter(
            "forgets",
            r#"send(asked["src"], "ok", MID=asked["MID"], value="")"#,
            1,
        );
        has(
            &said,
            &[
                "got nothing for key",
                "judge --protocol course --seed 7 one.json -- python3 -c '",
                "one   NO",
            ],
        );
        for name in ["one", "two"] {
            let run: Value =
                run_in(&folder("forgets").join(format!("raftarium-report-{name}.html")));
            let wrong = run["failure"]["contradicting"][1].to_string();
            assert_eq!(
                run.pointer(&format!("/operations/{wrong}/answer")),
                Some(&json!("nothing"))
            );
        }
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_malformed_answer_is_told_with_the_datagram_and_the_last_lines() {
        let said = starter("form", r#"send(asked["src"], "ok")"#, 1);
        has(
            &said,
            &[
                r#"sent an answer without `MID`: {"src": "000"#,
                ":\n    here is 000",
            ],
        );
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_crash_is_told_with_its_traceback() {
        has(
            &starter("crash", "asked[7]", 1),
            &["ended with exit status: 1", "KeyError: 7"],
        );
    }

    #[test]
    #[ignore = "needs Python"]
    fn an_interrupted_run_is_no_pass() {
        // The replica interrupts the judge, its parent, once, and then waits to be killed.
        let does = r#"if me == "0000": os.kill(JUDGE, signal.SIGINT); signal.pause()"#;
        let script = format!("import os\nJUDGE = os.getppid(){STARTER}    {does}");
        let said = said(
            command("interrupted", &["--wait", "60"]).args(["python3", "-c", &script]),
            3,
        );
        has(&said, &["one   not run", "two   not run"]);
    }

    mod real_time {
        use super::*;

        #[test]
        #[ignore = "needs Python and real time"]
        fn a_message_before_a_hello_leaves_the_file_undecided() {
            let early = r#"import time
if me != "0000": time.sleep(2)
send("FFFF", "hello")
if me == "0000": send("FFFF", "vote")"#;
            let script = STARTER.replace(r#"send("FFFF", "hello")"#, early);
            let file = json!({ "lifetime": 5, "replicas": 3, "requests": 0, "start_wait": 0, "end_wait": 0 });
            let said = said(
                judge("early", &[("one", file)])
                    .args(["--wait", "60", "--", "python3", "-c", &script]),
                3,
            );
            has(&said, &["is undecided", "Send `hello` first"]);
        }

        #[test]
        #[ignore = "needs Python and real time"]
        fn a_flood_ends_as_a_packet_storm() {
            let said = starter(
                "flood",
                r#"while True: send("FFFF", "beat"); print("x" * 99)"#,
                1,
            );
            has(
                &said,
                &["no put was acknowledged", "the run ended at 20000 messages"],
            );
        }
    }
}

mod real_time {
    use super::*;

    #[test]
    #[ignore = "depends on real time"]
    fn without_a_hello_no_other_file_is_tried() {
        // A run is undecided if its timers are late by 5 % of the wait. One second would allow only 50 ms.
        let said = said(
            command("mute", &["--wait", "5"]).args(["sh", "-c", "sleep 60"]),
            1,
        );
        has(&said, &["0000 has sent no `hello`", "two   not run"]);
    }
}
