//! Tests hand-written histories. Each file's first line holds its description, its expected verdict and the
//! calls of its failing part, in fields that the checker ignores.

use std::path::Path;

use raftarium_history::{Answer, History, Operation, Value, Verdict};
use serde_json::Value as Json;

#[test]
fn each_history_gets_the_verdict_that_it_states() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/linearizable/histories");
    let (mut good, mut bad) = (0, 0);
    for entry in std::fs::read_dir(folder).expect("the folder is there") {
        let path = entry.expect("it can be listed").path();
        let name = path.display();
        let text = std::fs::read_to_string(&path).expect("it can be read");
        let first = text.lines().next().expect("it has a first line");
        let says: Json = serde_json::from_str(first).expect("it is JSON");
        assert!(says["story"].is_string(), "{name}");
        let history = History::from_text(text.as_bytes());
        let history = history.unwrap_or_else(|error| panic!("{name}: {error}"));
        let verdict = history.check(10_000);
        if says["linearizable"] == true {
            assert_eq!(verdict, Verdict::Linearizable, "{name}");
            good += 1;
            continue;
        }
        let Verdict::NotLinearizable(part) = verdict else {
            panic!("{name}: {verdict:?}");
        };
        let calls: Vec<usize> = part.operations.iter().map(|op| op.called_at).collect();
        assert_eq!(Json::from(calls), says["failing"], "{name}");
        assert!(part.minimal, "{name}");
        bad += 1;
    }
    assert!(good >= 25 && bad >= 25, "{good} good ones, {bad} bad ones");
}

#[test]
fn fields_that_the_checker_does_not_need_are_ignored() {
    let text = concat!(
        "{\"initial\": 5}\r\n",
        r#"{"process": "nemesis", "type": "info", "f": "kill", "value": ["n1"]}"#,
        "\r\n",
        r#"{"index": 1, "time": 2.5e9, "process": 0, "type": "invoke", "f": "read"}"#,
        "\r\n",
        "   \n",
        r#"{"process": 0, "error": ["x"], "type": "ok", "f": "read", "key": null, "value": 5}"#,
    );
    let history = History::from_text(text.as_bytes()).expect("it is well formed");
    assert_eq!(history.records().len(), 1);
    assert_eq!(history.check(100), Verdict::Linearizable);
}

#[test]
fn more_text_than_the_judge_can_keep_is_undecided() {
    let mut history = History::default();
    for (process, first) in (1..).zip(["a", "b", "c", "d", "e"]) {
        let append = Operation::Append(first.into());
        let called = history.invoke(10 + process, Value::Null, append);
        called.expect("nothing is open");
        let text = first.repeat(1_000_000);
        let called = history.invoke(process, Value::Null, Operation::Read);
        called.expect("nothing is open");
        let answer = Answer::Value(text.as_str().into());
        history.ok(process, answer).expect("it is open");
    }
    let undecided = Verdict::Undecided { key: Value::Null };
    assert_eq!(history.check(History::STEPS_MAX), undecided);
}
