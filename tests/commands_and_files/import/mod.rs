//! `raftarium import`.

mod exports;
#[path = "../../../src/extras/import/tests/readers/support.rs"]
mod support;

use std::fs;
use std::path::{Path, PathBuf};

use crate::program::{raftarium, stderr};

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
        ("2/history.edn", "", 0),
    ] {
        let paths = [one, other].map(|name| store.path().join(name).to_string_lossy().into_owned());
        let output = raftarium(&["import", "--json", &paths[0], &paths[1]]);
        assert_eq!(output.status.code(), Some(status), "{one} {other}");
    }
    let run = store.path().join("2").to_string_lossy().into_owned();
    let mistyped = raftarium(&["import", "--json", &run, "typo.edn"]);
    assert!(stderr(&mistyped).contains("no such file"), "{mistyped:?}");
}
