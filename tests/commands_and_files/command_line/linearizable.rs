//! Tests `raftarium linearizable`.

use std::fmt::Write as _;
use std::path::Path;

use raftarium_history::History;
use serde_json::Value as Json;

use crate::program;

fn judge(arguments: &[&str], text: &str) -> (Option<i32>, String, String) {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!(
        "history-{}-{:x}.jsonl",
        std::process::id(),
        text.as_ptr().addr()
    ));
    std::fs::write(&path, text).expect("a temporary file can be written");
    let output = program::command()
        .arg("linearizable")
        .args(arguments)
        .arg(&path)
        .output()
        .expect("it can be started");
    std::fs::remove_file(&path).expect("it was written");
    let text = |bytes| String::from_utf8(bytes).expect("it prints UTF-8");
    (
        output.status.code(),
        text(output.stdout),
        text(output.stderr),
    )
}

#[test]
fn the_command_line_tells_good_from_bad_by_its_exit_status() {
    let good =
        include_str!("../../../src/extras/history/tests/linearizable/histories/cas-chain.jsonl");
    let (status, said, _) = judge(&[], good);
    assert_eq!(status, Some(0));
    assert!(
        said.starts_with("linearizable: 4 operations on 1 key\n"),
        "{said}"
    );

    let bad =
        include_str!("../../../src/extras/history/tests/linearizable/histories/stale-read.jsonl");
    let (status, said, _) = judge(&[], bad);
    assert_eq!(status, Some(1));
    let mut lines = said.lines();
    let first = lines.next().expect("it says something");
    assert!(first.starts_with("NOT LINEARIZABLE: key \"x\""), "{said}");
    assert!(first.ends_with("line 9"), "{said}");
    let calls: Vec<&str> = lines
        .take_while(|line| !line.starts_with("note:"))
        .filter_map(|line| line.split_whitespace().nth(1))
        .collect();
    assert_eq!(calls, ["2", "6", "8"], "{said}");
}

#[test]
fn the_command_line_tells_the_verdict_as_json() {
    let (status, said, _) = judge(
        &["--json"],
        include_str!("../../../src/extras/history/tests/linearizable/histories/cas-found.jsonl"),
    );
    assert_eq!(status, Some(1));
    let said: Json = serde_json::from_str(&said).expect("it is JSON");
    assert_eq!(said["verdict"], "not linearizable");
    assert_eq!(said["key"], "x");
    assert_eq!(said["line"], 7);
    let last = &said["failing"][2];
    let expected = serde_json::json!({
        "process": 1, "type": "ok", "f": "cas", "key": "x", "value": [5, 6],
        "swapped": false, "found": 1, "called": 6, "ended": 7
    });
    assert_eq!(*last, expected);
}

#[test]
fn an_assumed_initial_value_is_stated_and_can_be_replaced() {
    let text = "{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value -1}";
    let (status, said, _) = judge(&[], text);
    assert_eq!(status, Some(1));
    assert!(
        said.contains(
            "null is assumed, and the history fails only because of that. It is linearizable if every key begins as -1"
        ),
        "{said}"
    );
    let (status, said, _) = judge(&["--initial", "-1"], text);
    assert_eq!(status, Some(0));
    assert!(said.starts_with("linearizable: 1 operation on 1 key\n"));
    assert!(!said.contains("assumed"), "{said}");
}

/// Returns events in EDN, in which one process writes 1 and then reads. `end` completes the read.
fn write_and_read(end: &str) -> String {
    let events = [
        ":invoke :f :write :value 1",
        ":ok :f :write :value 1",
        ":invoke :f :read",
        end,
    ];
    events
        .map(|event| format!("{{:process 0 :type {event}}}\n"))
        .concat()
}

#[test]
fn a_read_of_nil_after_a_write_is_undecided_until_the_initial_value_is_stated() {
    let lost = write_and_read(":ok :f :read :value nil");
    let (status, said, _) = judge(&[], &lost);
    assert_eq!(status, Some(3), "{said}");
    assert!(
        said.contains("line 4") && said.contains("--initial"),
        "{said}"
    );
    let said: Json = judge(&["--json"], &lost).1.parse().expect("it is JSON");
    assert!(said["verdict"] == "undecided" && said["why_undecided"].is_string());

    assert_eq!(judge(&["--initial", "nil"], &lost).0, Some(1));
    assert_eq!(judge(&["--initial", "0"], &lost).0, Some(0));
    assert_eq!(judge(&[], &format!("{{:initial 0}}\n{lost}")).0, Some(0));
    let lines: Vec<&str> = lost.lines().collect();
    let read_first = [&lines[2..], &lines[..2]].concat().join("\n");
    assert_eq!(judge(&[], &read_first).0, Some(0));
}

#[test]
fn maelstroms_missing_key_after_a_write_is_a_wrong_answer() {
    for (error, expected) in [("key-does-not-exist", 1), ("temporarily-unavailable", 0)] {
        let text = write_and_read(&format!(":fail :f :read :error [:{error} \"no\"]"));
        let (status, said, _) = judge(&[], &text);
        assert_eq!(status, Some(expected), "{said}");
    }
}

#[test]
fn an_unfinished_search_with_maelstroms_errors_is_undecided() {
    let refused = "{:process 0 :type :invoke :f :cas :value [5 6]}
        {:process 0 :type :fail :f :cas :error [:precondition-failed nil]}\n";
    let text = write_and_read(":ok :f :read :value 1") + &refused.repeat(20);
    let (status, said, _) = judge(&["--steps-max", "5"], &text);
    assert_eq!(status, Some(3), "{said}");
    assert!(
        said.contains("Maelstrom") && said.contains("--steps-max"),
        "{said}"
    );
    assert_eq!(judge(&[], &text).0, Some(0));
}

#[test]
fn a_table_that_passes_only_if_differently_spelled_writes_are_equal_is_undecided() {
    for (first, second, read, expected) in [
        ("1.1", "1.10", "1.1", 3),
        ("1.0", "1", "1.0", 3),
        ("1.1", "1.10", "1.10", 0),
        ("1.10", "1.10", "1.1", 0),
        ("2", "1", "1.0", 0),
        ("1.1", "1.2", "1.1", 1),
    ] {
        let rows = format!(
            "client,op,key,value,start,end\na,put,v,{first},0,1\na,put,v,{second},2,3\nb,get,v,{read},4,5"
        );
        let swap = format!(
            "client,op,key,from,to,swapped,start,end\na,put,v,,{first},,0,1\na,put,v,,{second},,2,3\nb,cas,v,{read},7,true,4,5"
        );
        let events = format!(
            "process,type,f,value\n0,invoke,write,{first}\n0,ok,write,\n0,invoke,cas,\"[{first},{second}]\"\n0,ok,cas,\n0,invoke,read,\n0,ok,read,{read}"
        );
        for text in [rows.replace(',', ";").replace('.', ","), rows, swap, events] {
            let (status, said, _) = judge(&[], &text);
            assert_eq!(status, Some(expected), "{text}\n{said}");
            assert_eq!(said.contains("JSON"), expected == 3, "{said}");
        }
    }
    let json = r#"{"client": 0, "op": "put", "key": "v", "value": 1.1, "start": 0, "end": 1}
        {"client": 0, "op": "put", "key": "v", "value": 1.10, "start": 2, "end": 3}
        {"client": 0, "op": "get", "key": "v", "value": 1.1, "start": 4, "end": 5}"#;
    assert_eq!(judge(&[], json).0, Some(0));
}

#[test]
fn a_table_with_two_spellings_of_true_is_refused() {
    for (first, second, expected) in [
        ("true", "True", 2),
        ("TRUE", "FALSE", 1),
        ("True", "True", 0),
    ] {
        let rows = format!(
            "client,op,key,value,start,end,ok\na,put,v,{first},0,1,true\na,put,v,{second},2,3,True\nb,get,v,{first},4,5,TRUE"
        );
        let (status, said, error) = judge(&[], &rows);
        assert_eq!(status, Some(expected), "{rows}\n{said}{error}");
        assert_eq!(error.contains("`True`"), expected == 2, "{error}");
    }
}

/// An empty history must be an error, or a log that was never written would pass as linearizable.
#[test]
fn a_history_without_operations_is_nothing_to_check() {
    for text in [
        "",
        "[]",
        "; nothing",
        "{:process :nemesis :type :info :f :kill}",
    ] {
        let (status, said, complaint) = judge(&[], text);
        assert_eq!((status, &*said), (Some(2), ""), "{text}");
        assert!(complaint.contains("nothing to check"), "{complaint}");
    }
}

#[test]
fn who_wrote_what_nothing_can_have_brought_is_named() {
    let failed = "{:process 1, :type :invoke, :f :write, :value 7}
        {:process 1, :type :fail, :f :write, :value 7, :error :timeout}
        {:process 2, :type :invoke, :f :read}
        {:process 2, :type :ok, :f :read, :value 7}";
    let (status, said, _) = judge(&[], failed);
    assert_eq!(status, Some(1));
    assert!(
        said.contains("line     1 to     2  process 1: write 7: failed"),
        "{said}"
    );
    let later = "{:process 2, :type :invoke, :f :read}
        {:process 2, :type :ok, :f :read, :value 7}
        {:process 1, :type :invoke, :f :write, :value 7}";
    let (_, said, _) = judge(&["--json"], later);
    let said: Json = serde_json::from_str(&said).expect("it is JSON");
    assert_eq!(said["source"]["called"], 3);
}

/// The history is in Jepsen's EDN, on a single line, and its processes have names.
#[test]
fn the_command_line_tells_where_in_a_line_an_event_stands() {
    let text = "[{:process \"w\" :type :invoke :f :write :value [:x 1]} \
                {:process 7 :type :invoke :f :read :value [:x nil]} \
                {:process 7 :type :ok :f :read :value [:x 9]}]";
    let (status, said, complaint) = judge(&[], text);
    assert_eq!(status, Some(1), "{complaint}");
    let expected = "NOT LINEARIZABLE: key \":x\", initially null: no order of these operations \
                    explains the answer in line 1:107\n  line  1:55 to 1:107  process 7: read: 9\n";
    assert!(said.starts_with(expected), "{said}");
    let (_, said, _) = judge(&["--json"], &text.replace(":process 7", ":process n7"));
    let said: Json = serde_json::from_str(&said).expect("it is JSON");
    let failing = &said["failing"][0];
    assert_eq!(failing["process"], "n7");
    assert_eq!(
        (&failing["called"], &failing["called_column"]),
        (&1.into(), &55.into())
    );
    assert_eq!(
        (&failing["ended"], &failing["ended_column"]),
        (&1.into(), &108.into())
    );
}

#[test]
fn a_search_has_a_bound_of_time() {
    // Use more operations than the search orders before it first checks the clock.
    let mut text = String::new();
    for process in 0..4_000 {
        let (f, value) = [("write", process % 7), ("read", 0)][process % 2];
        writeln!(
            text,
            "{{:process {process} :type :invoke :f :{f} :value {value}}}"
        )
        .expect("text");
    }
    for process in 0..4_000 {
        let (f, value) = [("write", process % 7), ("read", process % 5)][process % 2];
        writeln!(
            text,
            "{{:process {process} :type :ok :f :{f} :value {value}}}"
        )
        .expect("text");
    }
    let (status, said, complaint) = judge(&["--seconds-max", "0"], &text);
    assert_eq!((status, &*said), (Some(3), "undecided\n"), "{complaint}");
    assert!(
        complaint.contains("not decided after 0 seconds; --seconds-max allows more"),
        "{complaint}"
    );
}

#[test]
fn a_search_that_takes_too_long_is_given_up_and_says_so() {
    let (status, said, complaint) = judge(
        &["--steps-max", "3"],
        include_str!("../../../src/extras/history/tests/linearizable/histories/cas-chain.jsonl"),
    );
    assert_eq!(status, Some(3));
    assert_eq!(said, "undecided\n");
    assert!(
        complaint.contains("not decided after 3 steps"),
        "{complaint}"
    );
}

const INVOKE: &str = r#"{"process": 0, "type": "invoke", "f": "write", "value": 1}"#;
const READ: &str = r#"{"process": 0, "type": "invoke", "f": "read"}"#;
const CAS: &str = r#"{"process": 0, "type": "invoke", "f": "cas", "value": [1, 2]}"#;

/// Triples of a valid line, a line that is invalid after it, and the expected error message.
const MALFORMED: &[(&str, &str, &str)] = &[
    ("", "invoke", "must be a JSON object"),
    ("", "null", "must be a JSON object"),
    ("", r#"{"process": 0"#, "is not closed: a } is missing"),
    ("", r#"{"process": 0]"#, "a ] has no opening bracket"),
    ("", r#"{"process": "0}"#, "the line ends inside a string"),
    (
        "",
        r#"{"process": 0 "f": 1}"#,
        "this is not JSON: expected `,` or `}`",
    ),
    ("", r#"{"process": 0, "process": 1}"#, "appears twice"),
    ("", r#"{"process": "nemesis"} x"#, "must be a JSON object"),
    ("", r#"{"type": "invoke"}"#, "process: is missing"),
    (
        "",
        r#"{"process": -1, "type": "invoke"}"#,
        "process: must be a non-negative number",
    ),
    (
        "",
        r#"{"process": 1.5, "type": "invoke"}"#,
        "process: must be a non-negative number",
    ),
    (
        "",
        r#"{"process": true, "type": "invoke"}"#,
        "process: must be a non-negative number",
    ),
    (
        "",
        r#"{"process": ["a"], "type": "invoke"}"#,
        "process: must be a non-negative number",
    ),
    (
        "",
        r#"{"process": null, "type": "invoke"}"#,
        "process: must be a non-negative number",
    ),
    ("", r#"{"process": 0}"#, "type: is missing"),
    ("", r#"{"process": 0, "type": 1}"#, "type: must be a string"),
    (
        "",
        r#"{"process": 0, "type": "okay"}"#,
        "type: must be invoke, ok, fail or info",
    ),
    ("", r#"{"process": 0, "type": "invoke"}"#, "f: is missing"),
    (
        "",
        r#"{"process": 0, "type": "invoke", "f": "push"}"#,
        "f: must be read, write",
    ),
    (
        "",
        r#"{"process": 0, "type": "invoke", "f": "write"}"#,
        "value: is missing",
    ),
    (
        "",
        r#"{"process": 0, "type": "invoke", "f": "write", "value": [1]}"#,
        "not an array",
    ),
    (
        "",
        r#"{"process": 0, "type": "invoke", "f": "cas", "value": 1}"#,
        "[expected, new]",
    ),
    (
        "",
        r#"{"process": 0, "type": "invoke", "f": "cas", "value": [1]}"#,
        "[expected, new]",
    ),
    (
        "",
        r#"{"process": 0, "type": "invoke", "f": "cas", "value": [1, []]}"#,
        "not an array",
    ),
    (
        "",
        r#"{"process": 0, "type": "invoke", "f": "append", "value": null}"#,
        "must add a string",
    ),
    (
        "",
        r#"{"process": 0, "type": "invoke", "f": "read", "key": [1]}"#,
        "key: must be a",
    ),
    (
        "",
        r#"{"process": 0, "type": "ok", "f": "read"}"#,
        "process 0 has no open operation",
    ),
    (
        "",
        r#"{"process": 0, "type": "info", "f": "read"}"#,
        "process 0 has no open operation",
    ),
    (
        "",
        r#"{"initial": 0, "process": 0, "type": "invoke"}"#,
        "initial: must be alone",
    ),
    (
        READ,
        r#"{"initial": 0}"#,
        "initial: must be alone on the first line",
    ),
    (
        INVOKE,
        INVOKE,
        "process 0 has not completed the operation that it invoked at 2",
    ),
    (INVOKE, r#"{"process": 0, "type": "ok"}"#, "f: is missing"),
    (
        INVOKE,
        r#"{"process": 0, "type": "ok", "f": "read", "value": 1}"#,
        "invoked write",
    ),
    (
        INVOKE,
        r#"{"process": 0, "type": "ok", "f": "write", "key": 1}"#,
        "invoked with null",
    ),
    (
        INVOKE,
        r#"{"process": 0, "type": "ok", "f": "write", "value": 2}"#,
        "invoked write 1",
    ),
    (
        INVOKE,
        r#"{"process": 0, "type": "fail", "f": "read"}"#,
        "invoked write",
    ),
    (
        INVOKE,
        r#"{"process": 1, "type": "ok", "f": "write"}"#,
        "process 1 has no open operation",
    ),
    (
        READ,
        r#"{"process": 0, "type": "ok", "f": "read"}"#,
        "value: is missing",
    ),
    (
        READ,
        r#"{"process": 0, "type": "ok", "f": "read", "value": [[]]}"#,
        "not an array",
    ),
    (
        CAS,
        r#"{"process": 0, "type": "ok", "f": "cas", "value": [1, 3]}"#,
        "invoked cas [1, 2]",
    ),
    (
        CAS,
        r#"{"process": 0, "type": "ok", "f": "cas", "swapped": 1}"#,
        "swapped: must be",
    ),
];

#[test]
fn what_is_no_history_is_refused_with_its_line() {
    let long = format!(
        "{{\"story\": \"{}\"}}",
        "x".repeat(History::EVENT_BYTES_MAX)
    );
    let long = ("", &*long, "more than 1048576 bytes");
    for &(before, line, complaint) in MALFORMED.iter().chain([&long]) {
        // An empty line is ignored, but counts for line numbers.
        let text = format!("\n{before}\n{line}\n{{\"never\": \"read\"}}\n");
        let error = History::from_text(text.as_bytes());
        let error = error.expect_err(line).to_string();
        let starts = ["line 3: ", "line 3, column "];
        let starts = starts.iter().any(|start| error.starts_with(start));
        assert!(starts, "{error}, of {line:.99}");
        assert!(error.contains(complaint), "{error}, of {line:.99}");
    }
    let error = History::from_text(&br#"{"initial": [[]]}"#[..]).expect_err("no scalar");
    assert!(
        error
            .to_string()
            .starts_with("line 1: initial: must be a single value"),
        "{error}"
    );
    let (status, said, complaint) = judge(&[], &format!("{INVOKE}\n{INVOKE}\n"));
    assert_eq!(status, Some(2));
    assert_eq!(said, "");
    assert!(
        complaint.contains("jsonl: line 2: process: process 0 has not"),
        "{complaint}"
    );

    let text = [INVOKE.as_bytes(), b"\n\xff\n"].concat();
    let error = History::from_text(&text[..]).expect_err("it is no UTF-8");
    assert!(
        error.to_string().starts_with("line 2: this is not UTF-8"),
        "{error}"
    );
}

#[test]
fn a_history_in_which_no_write_succeeded_gets_a_note() {
    for (fields, writes) in [
        (r#""op":"put","value":1,"status":"timeout""#, 0),
        (r#""op":"put","value":1,"status":"refused""#, 0),
        (r#""op":"get","status":"not_found""#, 0),
        (r#""op":"cas","from":1,"to":2,"swapped":false"#, 0),
        (r#""op":"put","value":1"#, 1),
        (r#""op":"delete""#, 1),
    ] {
        let row = format!(r#"{{"client":"c","key":"x","start":0,"end":1,{fields}}}"#);
        let (status, said, _) = judge(&[], &row);
        assert_eq!(status, Some(0), "{row}");
        assert_eq!(said.contains("no write succeeded"), writes == 0, "{row}");
        let (_, said, _) = judge(&["--json"], &row);
        let said: Json = serde_json::from_str(&said).expect("it is JSON");
        assert_eq!(said["successful_writes"], writes, "{row}");
    }
}
