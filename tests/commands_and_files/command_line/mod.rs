//! Tests the output and the exit status of the command line, as a user or a script sees them.

#[cfg(unix)]
mod advice;
mod encodings;
mod figure;
mod files;
mod flags;
mod grade;
mod help;
mod inputs;
#[cfg(unix)]
mod judge;
mod linearizable;
#[cfg(unix)]
mod open_files;
mod outputs;
mod run;
mod stages;
#[cfg(unix)]
mod status;
mod story;
#[cfg(windows)]
mod windows;
#[cfg(unix)]
mod writing;

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use raftarium_sim::scenario::{demonstrations, shipped};

use crate::program::{self, raftarium, stderr, stdout};

/// Writes a temporary file with this text, and returns its path.
fn file(name: &str, text: &str) -> PathBuf {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, text).expect("a temporary file can be written");
    path
}

#[test]
fn lists_what_ships() {
    let listed = raftarium(&["scenarios"]);
    assert_eq!(listed.status.code(), Some(0));
    assert!(stdout(&listed).contains("leader-crash"));
    let flawed = demonstrations().len();
    assert_eq!(stdout(&listed).lines().count(), shipped().len() + flawed);
    assert_eq!(stdout(&listed).matches(" FLAWED: ").count(), flawed);
}

#[test]
fn a_rule_that_is_broken_on_the_way_marks_the_run() {
    let late = r#"{"actions":[{"at_us":9,"do":{"break_rule":{"flaw":"keeps-conflicts"}}}]}"#;
    let ran = raftarium(&["run", file("late-flaw.json", late).to_str().unwrap()]);
    assert!(stdout(&ran).contains("FLAWED, keeps-conflicts: "));
}

/// `run` reports what is stuck and why, but the warning does not change the exit status.
#[test]
fn says_what_is_stuck_whatever_the_seed() {
    for (name, said) in [
        ("pre-vote-resets-timer", "STUCK: For 3.0"),
        (
            "no-entry-at-start",
            "has committed no entry from its own term 2",
        ),
    ] {
        for seed in ["1", "2", "77"] {
            let run = raftarium(&["run", "--shipped", name, "--seed", seed]);
            assert_eq!(run.status.code(), Some(0), "{}", stderr(&run));
            let out = stdout(&run);
            assert_eq!(out.matches("STUCK: ").count(), 1, "{out}");
            assert!(out.contains(said), "{out}");
        }
    }
}

#[test]
fn runs_what_ships_and_tells_the_digest() {
    let run = || raftarium(&["run", "--shipped", "leader-crash", "--until", "6"]);
    let first = run();
    assert_eq!(first.status.code(), Some(0), "{}", stderr(&first));
    let said = stdout(&first);
    assert!(said.contains("leads term 1"), "{said}");
    assert!(said.contains("done: crash R"), "{said}");
    assert!(said.contains("written after"), "{said}");
    let digest = said.lines().last().expect("it says something");
    assert!(digest.starts_with("digest "), "{digest}");
    assert_eq!(said, stdout(&run()), "the same again");

    let other = raftarium(&[
        "run",
        "--shipped",
        "leader-crash",
        "--seed",
        "99",
        "--until",
        "6",
    ]);
    assert!(
        !stdout(&other).contains(digest),
        "another seed, another world"
    );
}

#[test]
fn tells_everything_as_json() {
    let run = raftarium(&[
        "run",
        "--shipped",
        "replicated-put",
        "--json",
        "--until",
        "2",
    ]);
    let lines: Vec<serde_json::Value> = stdout(&run)
        .lines()
        .map(|line| serde_json::from_str(line).expect("each line is JSON"))
        .collect();
    let (last, notices) = lines.split_last().expect("it says something");
    assert_eq!(last["view"]["now_us"], 2_000_000);
    assert_eq!(last["digest"].as_str().map(str::len), Some(16));
    assert!(
        notices
            .iter()
            .any(|notice| !notice["what"]["answered"].is_null())
    );
}

#[test]
fn runs_a_file() {
    let path = file("calm.json", r#"{ "title": "Calm", "replicas": 3 }"#);
    let run = raftarium(&["run", path.to_str().expect("UTF-8"), "--until", "1.5"]);
    assert_eq!(run.status.code(), Some(0), "{}", stderr(&run));
    assert!(
        stdout(&run).starts_with("Calm (seed 1)"),
        "{}",
        stdout(&run)
    );
    assert!(stdout(&run).contains("events in 1.500000 s"));
}

#[test]
fn says_what_is_wrong_with_a_file() {
    let path = file("bad.json", r#"{ "replicas": 52 }"#);
    let run = raftarium(&["run", path.to_str().expect("UTF-8")]);
    assert_eq!(run.status.code(), Some(2));
    assert!(stderr(&run).contains("bad.json: replicas: must be 1 to 51, not 52"));

    let run = raftarium(&["run", "no-such-file.json"]);
    assert_eq!(run.status.code(), Some(2));
    assert!(stderr(&run).contains("no-such-file.json"));
}

#[test]
fn judges_a_history_from_the_standard_input() {
    let judge = |history: &str| {
        let mut child = program::command()
            .args(["linearizable", "-"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("it can be started");
        let mut stdin = child.stdin.take().expect("it is piped");
        stdin.write_all(history.as_bytes()).expect("it listens");
        drop(stdin);
        child.wait_with_output().expect("it ends")
    };
    let read = r#"{"process": 0, "type": "invoke", "f": "read"}"#;
    let nothing = r#"{"process": 0, "type": "ok", "f": "read", "value": null}"#;
    let seven = r#"{"process": 0, "type": "ok", "f": "read", "value": 7}"#;
    let good = judge(&format!("{read}\n{nothing}\n"));
    assert_eq!(good.status.code(), Some(0), "{}", stderr(&good));
    assert!(stdout(&good).starts_with("linearizable: 1 operation on 1 key\n"));
    let bad = judge(&format!("{read}\n{seven}\n"));
    assert_eq!(bad.status.code(), Some(1), "{}", stderr(&bad));
    let malformed = judge(&format!("{read}\n{read}\n"));
    assert_eq!(malformed.status.code(), Some(2));
    let said = stderr(&malformed);
    assert!(said.contains("line 2: process: "), "{said}");
}

#[test]
fn adds_up_hunts_for_one_flaw_but_not_for_two() {
    let hunt = |name: &str, flaw: &str, seeds: &str| {
        let lived = raftarium(&["swarm", "--seeds", seeds, "--flaw", flaw, "--json"]);
        file(name, stdout(&lived))
    };
    let first = hunt("first.json", "votes-twice", "1..2");
    let second = hunt("second.json", "votes-twice", "2..3");
    let other = hunt("other.json", "no-match-check", "3..4");
    let merge = |files: [&PathBuf; 2]| {
        let files = files.map(|file| file.to_str().expect("UTF-8"));
        raftarium(&["swarm", "--json", "--merge", files[0], files[1]])
    };
    let sum = merge([&first, &second]);
    let said: serde_json::Value = serde_json::from_str(stdout(&sum)).expect("a summary");
    assert_eq!(said["campaign"]["flaw"], "votes-twice");
    assert_eq!(
        said["campaign"]["seeds"],
        serde_json::json!([{ "start": 1, "end": 3 }])
    );
    let refused = merge([&first, &other]);
    assert_eq!(refused.status.code(), Some(2));
    let said = stderr(&refused);
    assert!(said.contains("other.json"), "{said}");
}

#[test]
fn says_what_is_wrong_with_the_arguments() {
    for arguments in [
        &["run"][..],
        &["run", "--shipped", "no-such-scenario"],
        &["run", "--shipped", "leader-crash", "--until", "soon"],
        &[
            "run",
            "--shipped",
            "leader-crash",
            "--seed",
            "9007199254740992",
        ],
    ] {
        let run = raftarium(arguments);
        assert_eq!(run.status.code(), Some(2), "{arguments:?}");
        assert!(!stderr(&run).is_empty(), "{arguments:?}");
    }
}

/// The error for each numeric option states the allowed range in plain words.
#[test]
fn says_what_a_number_may_be() {
    let whole = "write a whole number from ";
    for (command, option, range) in [
        (&["shrink", "--seed=1"][..], "--worlds", "0 to "),
        (&["shrink"], "--seed", "0 to 9007199254740991"),
        (&["replay"], "--seed", "0 to 9007199254740991"),
        (&["run", "x"], "--seed", "0 to 9007199254740991"),
        (&["linearizable", "x"], "--steps-max", "0 to "),
        (&["course", "x"], "--seeds", "1 to 10000"),
        (&["course", "x"], "--heartbeat-ms", "10 to 5000"),
        (&["course", "x"], "--retry-ms", "0 to 5000"),
        (&["course", "x"], "--election-ms", "20 to 5000"),
        (&["course", "x"], "--batch", "1 to 65536"),
        (&["course", "x"], "--window", "1 to 1024"),
        (&["course", "x"], "--hop-us", "0 to 10000000"),
        (&["swarm", "--seeds=1..2"], "--threads", "1 to 1024"),
        (&["swarm", "--seeds=1..2"], "--minutes", "0 to "),
    ] {
        for value in ["x", "1.5", "-5", "", "99999999999999999999999"] {
            let option = format!("{option}={value}");
            let run = raftarium(&[command, &[&*option]].concat());
            assert_eq!(run.status.code(), Some(2), "{command:?} {option}");
            let said = stderr(&run);
            assert!(said.contains(&format!("{whole}{range}")), "{said}");
        }
    }
}

#[test]
fn files_of_the_course_with_one_name_are_told_apart() {
    let good = r#"{ "lifetime": 5, "replicas": 3, "requests": 10, "mix": 0 }"#;
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("same-names");
    let path = |name: &str, text: &str| {
        let path = folder.join(name);
        let parent = path.parent().expect("it has one");
        std::fs::create_dir_all(parent).expect("a folder can be made");
        std::fs::write(&path, text).expect("a temporary file can be written");
        path.to_str().expect("it is UTF-8").to_owned()
    };
    let first = path("a/x.json", good);
    let second = path("b/x.json", "{");
    let ours = path("crash-leader.json", good);
    let other = path("other.json", good);
    for files in [[&first, &second], [&second, &first]] {
        let run = raftarium(&["course", files[0], files[1], &other]);
        assert_eq!(run.status.code(), Some(2));
        let said = stderr(&run);
        assert!(
            said.starts_with(&format!("raftarium: {second}: ")),
            "{said}"
        );
        let table = stdout(&run);
        assert!(table.contains(&format!("\n{first}  yes ")), "{table}");
        assert!(table.contains(&format!("\n{second}  malformed")), "{table}");
        assert!(table.contains("\nother "), "{table}");
    }
    // If several files are malformed, the error names the first one.
    let third = path("c/x.json", "[]");
    let run = raftarium(&["course", &first, &third, &second]);
    let said = stderr(&run);
    assert!(said.starts_with(&format!("raftarium: {third}: ")), "{said}");
    let run = raftarium(&["course", &ours, "--shipped", "--csv"]);
    let table = stdout(&run);
    assert!(table.contains(&format!("\n{ours},")), "{table}");
    assert_eq!(table.matches("\ncrash-leader,").count(), 1, "{table}");
}

#[test]
fn a_test_file_of_the_course_is_run_and_graded() {
    let json = |seconds: u32| {
        format!(
            r#"{{ "lifetime": {seconds}, "replicas": 3, "requests": 60, "mix": 0.5,
            "maximum_get_generation_fail_fraction": 1,
            "tests": {{ "maximum_put_fail_fraction": 0.1, "benchmarks": {{
            "total_msgs": [1000, 2000, 3000], "failures": [0, 1, 2], "duplicates": [1, 2, 3],
            "median_latency": [0.01, 0.02, 0.03] }} }} }}"#
        )
    };
    let good = file("course-good.json", &json(6));
    let good = good.to_str().expect("it is UTF-8");
    let run = raftarium(&["course", good, "--seeds", "2"]);
    assert_eq!(run.status.code(), Some(0), "{}", stderr(&run));
    let table = stdout(&run);
    assert!(table.contains("course-good  2 of 2"), "{table}");
    // A first tier of 0 can't be reached.
    assert!(table.contains("  0 full  "), "{table}");
    let run = raftarium(&["run", good, "--until", "8"]);
    assert_eq!(run.status.code(), Some(0), "{}", stderr(&run));

    let storm = json(6).replacen('{', "{ \"max_packets\": 10,", 1);
    let storm = file("course-storm.json", &storm);
    let run = raftarium(&["course", storm.to_str().expect("it is UTF-8"), "--json"]);
    assert_eq!(run.status.code(), Some(1));
    let told = "a packet storm: the run ended at 10 messages";
    assert!(stdout(&run).contains(told), "{}", stdout(&run));

    let bad = file("course-bad.json", &json(4));
    let run = raftarium(&["course", bad.to_str().expect("it is UTF-8"), good]);
    assert_eq!(run.status.code(), Some(2));
    // The other files are run nevertheless.
    assert!(
        stdout(&run).contains("course-good  yes"),
        "{}",
        stdout(&run)
    );
    assert!(
        stderr(&run).contains("lifetime: must be 5 to 600, not 4"),
        "{}",
        stderr(&run)
    );
}

/// `replay` checks more properties than a world checks by itself, and `run` must agree with `replay`.
#[test]
fn run_exits_as_replay_does() {
    let recording = file(
        "run-a-recording.json",
        r#"{ "scenario": { "replicas": 3 }, "seed": 5, "interventions": [
            { "after_events": 0, "at_us": 0, "action": { "crash": { "replica": 2 } } } ] }"#,
    );
    let plain = file("run-plain.json", "{} // Nothing.");
    for (what, status) in [
        ("reads-too-early", 1),
        ("votes-twice", 1),
        ("leader-crash", 0),
        (text(&recording), 0),
        (text(&plain), 0),
    ] {
        for subcommand in ["run", "replay"] {
            let ran = raftarium(&[subcommand, what]);
            assert_eq!(
                ran.status.code(),
                Some(status),
                "{subcommand} {what}: {}",
                stderr(&ran)
            );
        }
    }
    let told = raftarium(&["run", "reads-too-early"]);
    assert!(
        stdout(&told).contains("\nbreaks no-stale-read at event "),
        "{}",
        stdout(&told)
    );
}

#[test]
fn a_name_that_is_almost_right_is_answered_with_the_right_one() {
    for (arguments, said) in [
        (
            &["run", "leader-crsh"][..],
            "leader-crsh: there is no such file; did you mean `leader-crash`?",
        ),
        (
            &["run", "leader-crash.json"],
            "did you mean `leader-crash`?",
        ),
        (
            &["link", "--shipped", "leader-crsh"],
            "no shipped scenario \"leader-crsh\"; did you mean `leader-crash`?",
        ),
        (
            &["replay", "--seed", "1", "--flaw", "reads-to-early"],
            "did you mean `reads-too-early`?",
        ),
        (&["run"], "--shipped"),
    ] {
        let run = raftarium(arguments);
        assert_eq!(run.status.code(), Some(2), "{arguments:?}");
        assert!(stderr(&run).contains(said), "{}", stderr(&run));
    }
    let far = raftarium(&["run", "zzz"]);
    assert_eq!(stderr(&far), "raftarium: zzz: there is no such file\n");
}

fn text(path: &Path) -> &str {
    path.to_str().expect("a plain path")
}

/// A replica that was removed while it was unreachable does not know that, but the summary reports it.
#[test]
fn a_replica_that_was_removed_is_said_to_be_no_member() {
    let report = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/tests/worlds/why/reports/kafka-17352-removed-while-away.json"
    );
    let run = raftarium(&["run", report, "--until", "8"]);
    let lines = stdout(&run).lines();
    let out: Vec<&str> = lines.filter(|it| it.ends_with(", not a member")).collect();
    assert!(
        out.len() == 1 && out[0].starts_with("R5 running"),
        "{out:?}"
    );
}
