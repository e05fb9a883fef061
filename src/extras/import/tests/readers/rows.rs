//! Histories with one row for each operation.

use raftarium_import::{self as import, Form};

use super::{failure, file, read, read_all};

pub(super) const STALE: &str = r#"{"client":"a","op":"put","key":"x","value":1,"start_ms":0.5,"end_ms":2,"status":"ok"}
{"client":"b","op":"get","key":"x","result":1,"start_ms":6,"end_ms":7.25,"status":"ok","host":3}
{"client":"a","op":"put","key":"x","value":2,"start_ms":3,"end_ms":5,"status":"done"}"#;

#[test]
fn a_stale_read_is_found_and_the_fields_are_explained() {
    let run = read(Form::History, STALE);
    assert!(failure(&run).starts_with("b read 1 for key \"x\""));
    assert_eq!(run.end_us, 7250);
    assert!(run.notes[1].contains("“result” as the value read"));
    assert!(run.notes[1].contains("“host” as nothing"));
    assert_eq!(
        run,
        read(Form::History, &format!("[{}]", STALE.replace('\n', ",")))
    );
    assert!(
        run.failure
            .and_then(|it| it.check())
            .is_some_and(|it| it.contains("its leader still leads"))
    );
}

#[test]
fn only_what_is_certain_counts_against_a_store() {
    let fresh = &*STALE.replace("\"result\":1", "\"result\":2");
    for (text, from, to, is_wrong) in [
        (STALE, "done", "timeout", false),
        (STALE, ":5,", ":6,", false),
        (STALE, "_ms", "Time", true),
        (STALE, r#""status":"done""#, r#""result":"timeout""#, false),
        (STALE, r#"5,"status":"done""#, "null", false),
        (fresh, "done", "failed", false),
        (fresh, "done", "refused", true),
        (fresh, r#""host":3"#, r#""found":false"#, true),
        (
            fresh,
            r#"put","key":"x","value":2"#,
            r#"cas","key":"x","from":1,"to":2,"swapped":true"#,
            false,
        ),
    ] {
        let run = read(Form::History, &text.replace(from, to));
        assert_eq!(run.failure.is_some(), is_wrong, "{to}");
    }
}

#[test]
fn porcupines_operations_keep_their_nanoseconds_in_a_file_for_each_client() {
    let row = |id: u64, op, input, output| {
        let at = 1_700_000_000_000_000_000 + id;
        file(
            &id.to_string(),
            format!(
                r#"[{{"ClientId":{id},"Input":{{"Op":{op},"Key":"x","Value":"{input}"}},"Call":{at},"Output":{{"Value":"{output}"}},"Return":{at}}}]"#
            ),
        )
    };
    for (last, is_wrong) in [("ab", false), ("a", true)] {
        let files = [
            row(0, 0, "", ""),
            row(1, 1, "a", ""),
            row(2, 2, "b", ""),
            row(3, 0, "", last),
        ];
        assert_eq!(read_all(Form::History, &files).failure.is_some(), is_wrong);
    }
    assert!(import::read(&[row(0, 0, "a", "")]).is_err());
    assert!(import::read(&[file("one", STALE), file("other", STALE)]).is_err());
}

#[test]
fn a_doubt_is_refused_with_its_place_and_a_sample_that_can_be_read() {
    for (from, to, said) in [
        ("done", "meh", "line 3: status: must be ok"),
        ("get", "scan", "line 2: op: must be get"),
        ("7.25", "1", "line 2: end_ms: must be"),
        ("result", "got", "line 2: no field gives the value read"),
        ("host", "value", "line 2: either `result` or `value`"),
        ("end_ms", "until", "line 1: no field gives the end"),
        ("status\":\"done", "state\":\"timeout", "line 3: state: "),
        ("done\"}", "do", "line 3: this is not a complete"),
        ("_ms", "_tick", "it lacks `start`, `end`"),
    ] {
        let error = import::read(&[file("some", STALE.replace(from, to))])
            .expect_err(said)
            .to_string();
        assert!(error.contains(said), "{error}");
        read(Form::History, &error[error.find('{').expect("a sample")..]);
    }
}

#[test]
fn a_history_inside_an_object_is_read_as_if_it_stood_alone() {
    let list = format!("[{}]", STALE.replace('\n', ",\n"));
    let wrapped = |around: &str| around.replace("LIST", &list);
    for around in [
        r#"{"operations":LIST}"#,
        r#"{"seed":7,"faults":[{"kind":"cut","start":1,"end":2}],"run":{"ops":LIST},"ok":false}"#,
    ] {
        assert_eq!(
            read(Form::History, &wrapped(around)),
            read(Form::History, STALE)
        );
    }
    for read_of_5 in [
        r#"{"client":1,"op":"get","key":"x","result":5,"start":1,"end":2}"#,
        r#"{"process":0,"type":"invoke","f":"read"},{"process":0,"type":"ok","f":"read","value":5}"#,
    ] {
        for initial in [4, 5] {
            let text = format!(r#"{{"history":[{read_of_5}],"initial":{initial}}}"#);
            assert_eq!(read(Form::History, &text).failure.is_some(), initial == 4);
        }
    }
    for (text, said) in [
        (
            wrapped("{\n\"ops\":\nLIST}").replace("get", "peek"),
            "line 4: ",
        ),
        (
            wrapped(r#"{"a":LIST,"b":LIST}"#),
            "several lists of operations (a, b)",
        ),
        (wrapped(r#"{"ops":LIST"#), "line 3: the JSON is cut off"),
    ] {
        let error = import::read(&[file("some", text)]).expect_err(said);
        assert!(error.to_string().contains(said), "{error}");
    }
}
