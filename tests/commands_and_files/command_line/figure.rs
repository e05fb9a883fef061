//! `raftarium figure`. `tests/authoring` tests the answers themselves.

use serde_json::{Value, json};

use super::file;
use crate::program::{raftarium, stderr, stdout};

#[test]
fn a_table_gives_answers_a_picture_and_a_link() {
    let table = file("longest-log.txt", "S1: 5(x=1) 6 7\nS2: 5 8\nS3: 5 8");
    let figure = |flags: &[&str]| {
        let output = raftarium(&[&["figure", table.to_str().unwrap()], flags].concat());
        assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
        stdout(&output).to_owned()
    };
    assert!(figure(&[]).contains("S2 and S3 can win"));
    let answers: Value = figure(&["--json"]).parse().unwrap();
    let fields = ["occurs", "winners", "safe_through"].map(|name| &answers[name]);
    assert_eq!(json!(fields), json!([true, ["S2", "S3"], 2]));
    assert!(figure(&["--out"]).contains("can win"));
    assert!(!figure(&["--out", "--no-answers"]).contains("win"));

    let ran = raftarium(&["run", figure(&["--link"]).trim()]);
    let said = stdout(&ran);
    assert_eq!(ran.status.code(), Some(0), "{said}");
    assert!(
        said.contains("R1 running, follower, term 8, last index 3"),
        "{said}"
    );
    assert!(
        said.contains("no opening no-op") && !said.contains("FLAWED"),
        "{said}"
    );
}

#[test]
fn a_doubt_is_in_the_text_and_the_json() {
    let table = file("run-together.txt", "a: 111");
    let figure =
        |flags: &[&str]| raftarium(&[&["figure", table.to_str().unwrap()], flags].concat());
    let report: Value = stdout(&figure(&["--json"])).parse().unwrap();
    assert_eq!(report["doubts"][0]["kind"], "one_term");
    for flags in [&[][..], &["--json"]] {
        assert!(stdout(&figure(flags)).contains("111 is read as one term"));
    }
}

#[test]
fn the_picture_of_a_quiz_has_no_answers() {
    let picture = |first_line: &str, flags: &[&str]| {
        let table = file("quiz.txt", &format!("{first_line}\na: 1 2\nb: 1"));
        let output = raftarium(&[&["figure", table.to_str().unwrap(), "--out"], flags].concat());
        stdout(&output).to_owned()
    };
    assert_eq!(picture("# quiz", &[]), picture("", &["--no-answers"]));
    assert_ne!(picture("# quiz", &[]), picture("", &[]));
}

#[test]
fn an_impossible_table_has_an_answer_but_no_link() {
    let table = file("falling-terms.txt", "a: 2 1");
    let path = table.to_str().unwrap();
    assert_eq!(raftarium(&["figure", path]).status.code(), Some(0));
    let refused = raftarium(&["figure", path, "--link"]);
    assert_eq!(refused.status.code(), Some(2));
    assert!(stderr(&refused).contains("The term falls at entry 2"));
}
