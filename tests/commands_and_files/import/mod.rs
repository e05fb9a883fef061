//! `raftarium import`.

mod exports;
#[path = "../../../src/extras/import/tests/readers/support.rs"]
mod support;

use std::fs;
use std::path::{Path, PathBuf};

use crate::program::{raftarium, raftarium_in, stderr, stdout};

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("src/extras/import/tests/readers/files")
        .join(name)
}

#[test]
fn a_folder_is_told_and_gets_a_report() {
    let report = concat!(env!("CARGO_TARGET_TMPDIR"), "/imported.html");
    let _ = fs::remove_file(report);
    let output = raftarium(&["import", &path("store").to_string_lossy(), "--out", report]);
    let said = String::from_utf8_lossy(&output.stdout);
    assert_eq!(output.status.code(), Some(1), "{said}");
    for line in [
        "store: a run of Maelstrom; 3 replicas",
        "  n0 in term 1, from 0.202 s to 1.002 s (a guess)\n  n1 in term 2, from 0.602 s to the end (a guess)\n",
        "faults:\n  n0 cut off, from 0.301 s to 0.901 s\n",
        "  1 from n0 to n1 at 0.400 s: the link was cut\n",
        "operations: 6 succeeded (the last at 3.110 s), 0 without effect, 0 with an unknown outcome\n",
        "FAILED at 0.710 s: n0 gave an old answer\n",
    ] {
        assert!(said.contains(line), "{said}");
    }
    assert!(
        fs::read_to_string(report)
            .expect("it is written")
            .contains("n0 gave an old answer")
    );
}

#[test]
fn the_exit_status_tells_how_it_went() {
    for (name, status) in [("store/net-journal", 0), ("raft.log", 1), ("missing", 2)] {
        let output = raftarium(&["import", "--json", &path(name).to_string_lossy()]);
        assert_eq!(output.status.code(), Some(status), "{name}");
        assert_eq!(output.stdout.starts_with(br#"{"judged_run":1"#), status < 2);
    }
}

#[test]
fn the_summary_of_a_lost_leader_has_times_of_day_and_unanswered_elections() {
    let log = concat!(env!("CARGO_TARGET_TMPDIR"), "/lost-leader.log");
    let text = "a | 08:00:01.010 a1 became leader at term 2
b | 16:00:00.001 b2 became candidate at term 3
b | 16:00:00.001 b2 [logterm: 2, index: 3] sent MsgVote request to a1 at term 3
b | 16:00:02.001 b2 became candidate at term 4
b | 16:00:02.001 b2 [logterm: 2, index: 3] sent MsgVote request to a1 at term 4";
    fs::write(log, text).expect("a temporary file can be written");
    let output = raftarium(&["import", log, "--out", &format!("{log}.html")]);
    let said = String::from_utf8_lossy(&output.stdout);
    assert_eq!(output.status.code(), Some(0), "{said}");
    for line in [
        "a1 in term 2, from 08:00:01.010 until about 16:00:00.001",
        "a1 silent, from 16:00:00.001 to 16:00:02.001 (a guess)\n",
        "b2 asked for votes 2 times from 16:00:00.001 to 16:00:02.001; it logged no answer",
        "still asking for votes when the log ends: b2\n",
    ] {
        assert!(said.contains(line), "{said}");
    }
}

#[test]
fn a_named_file_or_folder_of_another_run_is_not_skipped() {
    let store = tempfile::tempdir().unwrap();
    let write = "{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}\n";
    for name in [
        "1/history.edn",
        "1/test.edn",
        "2/history.edn",
        "2/independent/0/history.edn",
        "2/rate.png",
        "2/test.jepsen",
    ] {
        let file = store.path().join(name);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(&file, write).unwrap();
    }
    for (one, other, status) in [
        ("1/history.edn", "2/history.edn", 2),
        ("1/history.edn", "2", 2),
        ("1", "2", 2),
        ("1/history.edn", "1/test.edn", 3),
        ("2/history.edn", "2/rate.png", 0),
        ("2/history.edn", "2/test.jepsen", 0),
        ("2/history.edn", "2/independent/0/history.edn", 0),
        ("2/history.edn", "", 3),
    ] {
        let paths = [one, other].map(|name| store.path().join(name).to_string_lossy().into_owned());
        let output = raftarium(&["import", "--json", &paths[0], &paths[1]]);
        assert_eq!(output.status.code(), Some(status), "{one} {other}");
    }
    let run = store.path().join("2").to_string_lossy().into_owned();
    let mistyped = raftarium(&["import", "--json", &run, "typo.edn"]);
    assert!(stderr(&mistyped).contains("no such file"), "{mistyped:?}");
}

/// Returns a history of one write and one read, which is correct if the read returns 3.
fn history(read: u8) -> String {
    format!(
        "{{:process 0 :type :invoke :f :write :value 3}}\n{{:process 0 :type :ok :f :write :value 3}}\n\
         {{:process 0 :type :invoke :f :read}}\n{{:process 0 :type :ok :f :read :value {read}}}\n"
    )
}

#[test]
fn skipped_runs_are_counted_and_allow_a_pass_only_if_they_are_older() {
    const OLD: &str = "echo/20260101T090000.000Z";
    const NEW: &str = "lin-kv/20260102T090000.000+0100";
    // The first run is the one that is read, and each other run fails.
    for (runs, read, status, skipped) in [
        (&["seed-2", "seed-1", "seed-10"][..], 3, 3, "2 other runs"),
        (&["seed-2", "seed-1"], 9, 1, "1 other run "),
        (&["seed-2", "latest"], 3, 3, "1 other run "),
        (&[NEW, OLD, "latest", "current"], 3, 0, "1 other run "),
        (
            &["20260101T090000.000Z", "20260101T100000.000+0200"],
            3,
            0,
            "1 other run ",
        ),
        (
            &["20260101T090000-seed2", "20260101T090000-seed10"],
            3,
            3,
            "1 other run ",
        ),
        (&[NEW, OLD], 9, 1, "1 other run "),
        (&[NEW, OLD, "1-kept"], 3, 3, "2 other runs"),
    ] {
        let folder = tempfile::tempdir().unwrap();
        for run in runs {
            let path = folder.path().join("runs").join(run);
            fs::create_dir_all(&path).unwrap();
            let read = if *run == runs[0] { read } else { 9 };
            fs::write(path.join("history.edn"), history(read)).unwrap();
        }
        let output = raftarium_in(&folder, &["import", "runs"]);
        assert_eq!(output.status.code(), Some(status), "{runs:?}: {output:?}");
        let mut notes = stdout(&output)
            .lines()
            .filter(|line| line.starts_with("note:"));
        assert!(
            notes.any(|line| line.contains(runs[0]) && line.contains(skipped)),
            "{output:?}"
        );
    }
}

#[test]
fn a_run_inside_another_is_refused() {
    for (inner, status) in [
        ("sub/history.edn", 2),
        ("0/history.txt", 2),
        ("independent/0/history.edn", 0),
    ] {
        let folder = tempfile::tempdir().unwrap();
        for name in ["history.edn", inner] {
            let file = folder.path().join("A").join(name);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, history(3)).unwrap();
        }
        let inner_folder = format!("A/{}", inner.rsplit_once('/').unwrap().0);
        for arguments in [&["import", "A"][..], &["import", "A", &inner_folder]] {
            let output = raftarium_in(&folder, arguments);
            assert_eq!(output.status.code(), Some(status), "{output:?}");
            assert_eq!(stderr(&output).contains(&inner_folder), status == 2);
        }
    }
}

#[test]
fn a_damaged_history_is_refused_and_only_import_skips_an_event_that_is_cut_off() {
    let operation = |f: &str, key: &str, value: &str| {
        let event = |kind| {
            format!(r#"{{"process":0,"type":"{kind}","f":"{f}","key":"{key}","value":{value}}}"#)
        };
        format!("{}\n{}\n", event("invoke"), event("ok"))
    };
    // `<` and `>` become the first halves of two different surrogate pairs.
    let utf_16 = |text: &str| -> Vec<u8> {
        let unit = |unit| match char::from_u32(u32::from(unit)) {
            Some('<') => 0xd800,
            Some('>') => 0xd801,
            _ => unit,
        };
        let marked = format!("\u{feff}{text}");
        marked
            .encode_utf16()
            .map(unit)
            .flat_map(u16::to_le_bytes)
            .collect()
    };
    let write = operation("write", "x", "1");
    let wrong = operation("read", "x", "77");
    let damaged = operation("write", "<", "1") + &operation("read", ">", "1");
    let lines = "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n";
    let cut = format!("{write}{{\"process\":0,\"ty");
    for (about, bytes, by_import, by_linearizable) in [
        ("intact", utf_16(&(write.clone() + &wrong)), 1, 1),
        ("two damaged keys", utf_16(&damaged), 2, 2),
        (
            "damaged, and cut in the line's end",
            [&utf_16(damaged.trim_end())[..], b"\n"].concat(),
            2,
            2,
        ),
        (
            "UTF-8 appended",
            [utf_16(&write), wrong.clone().into()].concat(),
            2,
            2,
        ),
        (
            "UTF-8 appended to the line",
            [utf_16(write.trim_end()), wrong.clone().into()].concat(),
            2,
            2,
        ),
        (
            "UTF-8 appended to a cut event",
            [utf_16(&format!("{write}{{")), wrong.clone().into()].concat(),
            2,
            2,
        ),
        (
            "UTF-8 appended to lines",
            [
                &utf_16(lines)[..],
                b"0\t:invoke\t:read\tnil\n0\t:ok\t:read\t777\n",
            ]
            .concat(),
            2,
            2,
        ),
        ("cut lines", format!("{lines}1\t:in").into(), 3, 2),
        ("other words", format!("{write}read x: 77").into(), 2, 2),
        ("cut", utf_16(&cut), 3, 2),
        (
            "cut after a wrong answer",
            (write.clone() + &wrong + &cut[write.len()..]).into(),
            1,
            2,
        ),
        (
            "cut within a character",
            [&utf_16(&cut)[..], b"p"].concat(),
            3,
            2,
        ),
        (
            "cut within the first character",
            [&utf_16(&write)[..], b"{"].concat(),
            3,
            2,
        ),
    ] {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("h.jsonl"), bytes).unwrap();
        for (command, status) in [("import", by_import), ("linearizable", by_linearizable)] {
            let output = raftarium_in(&folder, &[command, "h.jsonl"]);
            assert_eq!(
                output.status.code(),
                Some(status),
                "{about}, {command}: {output:?}"
            );
        }
    }
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("s.json"), utf_16(r#"{"title": "<"}"#)).unwrap();
    let output = raftarium_in(&folder, &["run", "s.json"]);
    assert!(stderr(&output).contains("UTF-8"), "{output:?}");
}

#[test]
fn a_trace_may_end_within_an_event_but_not_with_other_text() {
    let trace = fs::read_to_string(path("own.jsonl")).unwrap();
    let trace = trace.trim_end().as_bytes();
    for (end, is_read) in [
        (&b"\n{\"at_us\":1,\"wh"[..], true),
        (b"\n{\"text\":\"\xc3", true),
        (b"\nanother program wrote this", false),
        (b" and this", false),
    ] {
        let read = raftarium_import::read(&[support::file("own.jsonl", [trace, end].concat())]);
        assert_eq!(read.is_ok(), is_read, "{}", String::from_utf8_lossy(end));
    }
}

#[test]
fn a_run_whose_last_line_is_cut_off_gets_a_report_but_no_pass() {
    let event = |kind: &str, ms: u64| {
        let ns = ms * 1_000_000;
        format!(r#"{{"process":0,"type":"{kind}","f":"write","key":"x","value":1,"time":{ns}}}"#)
    };
    let history = [("invoke", 100), ("ok", 200), ("invoke", 300), ("ok", 400)];
    let history = history.map(|(kind, ms)| event(kind, ms)).join("\n");
    let trace = raftarium(&["export", "jsonl", "first-election", "--until", "1"]);
    let log = "0.050 S1 became leader at term 1\n0.500 S2 became leader at term 2\n";
    for (name, text, beside) in [
        ("history.jsonl", &*history, None),
        ("history.jsonl", &history, Some(("raft.log", log))),
        (
            "history.jsonl",
            &history,
            Some(("results.edn", "{:valid? true}")),
        ),
        ("trace.jsonl", stdout(&trace).trim_end(), None),
    ] {
        for (text, status) in [(text, 0), (&text[..text.len() - 1], 3)] {
            let folder = tempfile::tempdir().unwrap();
            for (name, text) in [(name, text)].into_iter().chain(beside) {
                fs::write(folder.path().join(name), text).unwrap();
            }
            let output = raftarium_in(&folder, &["import", "."]);
            assert_eq!(output.status.code(), Some(status), "{beside:?}: {output:?}");
            let run = crate::program::run_in(&folder.path().join("raftarium-report.html"));
            assert_eq!(run["undecided"] == true, status == 3);
        }
    }
}
