//! Ordinary files, the causes of refusals, and the assumed initial value.

use raftarium_import::{self as import, Form, Options};
use serde_json::json;

use super::dialects::has_note;
use super::{LOG, failure, file, read, read_all};

const FROM_ZERO: &str = "{:process 0 :type :invoke :f :read :value nil}
{:process 0 :type :ok :f :read :value 0}
{:process 1 :type :invoke :f :cas :value [1 0]}
{:process 1 :type :fail :f :cas :value [1 0]}";

#[test]
fn a_valid_run_that_only_the_assumption_fails_is_undecided() {
    let files = [
        file("history.edn", FROM_ZERO),
        file("results.edn", "{:valid? true}"),
    ];
    let run = read_all(Form::History, &files);
    assert!(run.undecided && run.failure.is_none());
    assert!(!has_note(&run, "call the run valid"), "{:?}", run.notes);
    assert!(
        run.why_undecided
            .is_some_and(|why| why.contains("linearizable if every key begins as 0"))
    );

    let with = |value: &str| {
        let options = Options {
            initial: value.parse().ok(),
        };
        import::recognise_with(&files, &options)
            .expect("it can be read")
            .run
    };
    let (correct, wrong) = (with("0"), with("1"));
    assert!(!correct.undecided && correct.failure.is_none() && !has_note(&correct, "assum"));
    assert!(wrong.failure.is_some());
}

#[test]
fn without_results_the_failure_stays_and_names_the_assumption() {
    let run = read(Form::History, FROM_ZERO);
    assert!(
        failure(&run).ends_with("before any client had asked to write 0"),
        "{}",
        failure(&run)
    );
    assert!(has_note(
        &run,
        "only the assumption that every key begins as null fails this run"
    ));
}

#[test]
fn the_output_of_go_test_json_reads_like_the_plain_output() {
    // An event may hold only a part of a line.
    let pieces = LOG.split_inclusive([' ', '\n']);
    let events = pieces.map(|piece| {
        json!({"Action": "output", "Package": "lab/raft", "Output": piece}).to_string()
    });
    assert_eq!(
        read(Form::Lines, &events.collect::<Vec<_>>().join("\n")),
        read(Form::Lines, LOG)
    );
}

#[test]
fn a_log_needs_no_line_feeds() {
    let log = LOG.trim_end().replace('\n', "\r") + "\n";
    assert_eq!(read(Form::Lines, &log), read(Form::Lines, LOG));
}

#[test]
fn a_history_with_invalid_bytes_is_refused_unless_they_are_outside_its_operations() {
    let event = |kind: &str, f: &str, key: &[u8], value: &str| {
        let head = format!(r#"{{"process":0,"type":"{kind}","f":"{f}","value":{value},"key":""#);
        [head.as_bytes(), key, b"\"}\n"].concat()
    };
    let write = |key| {
        [
            event("invoke", "write", key, "1"),
            event("ok", "write", key, "1"),
        ]
        .concat()
    };
    // The keys é and è would become one, and the read would look stale.
    let stale = ["invoke", "ok"].map(|kind| event(kind, "read", b"\xe8", "null"));
    let table = b"client;op;key;value;start;end\ra;put;x;\xe4;1;2\rb;get;x;\xf6;3;4";
    for bytes in [[write(b"\xe9"), stale.concat()].concat(), table.into()] {
        let error = import::read(&[file("some", bytes)]).expect_err("it is refused");
        assert!(
            error.to_string().starts_with("some: this is not UTF-8"),
            "{error}"
        );
    }
    let cut_off = [&write(b"x")[..], b"{\"process\":0,\"key\":\"\xc3"].concat();
    let log = b"caf\xe9\nRelative time begins now\n0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n";
    for bytes in [cut_off, log.into()] {
        assert_eq!(
            read_all(Form::History, &[file("some", bytes)])
                .operations
                .len(),
            1
        );
    }
}

#[test]
fn histories_of_other_services_are_listed_as_undecided() {
    for text in [
        "{'process': 0, 'type': 'invoke', 'f': 'enqueue', 'value': 1}\n{'process': 0, 'type': 'ok', 'f': 'enqueue', 'value': None}",
        "{:process 0 :type :invoke :f :read :value nil}\n{:process 0 :type :ok :f :read :value [1 2 3]}",
    ] {
        let run = read(Form::History, text);
        assert!(run.undecided && run.operations.len() == 1, "{text}");
    }
}

#[test]
fn a_refusal_names_its_cause() {
    for (bytes, cause) in [
        (&b"\xfd7zXZ\0\0\x04"[..], "packed as xz"),
        (b"\x7fELF\x02\x01\x01\0\0\0\0\0", "this is not UTF-8 text"),
        (b"client,op,key\nc,put,x", "table needs `start`, `end`"),
    ] {
        let error = import::read(&[file("some", bytes)]).expect_err(cause);
        assert!(error.to_string().contains(cause), "{error}");
    }
}

#[test]
fn the_notes_that_qualify_a_verdict_come_first_and_name_no_flag() {
    let run = read(
        Form::History,
        "client,op,key,value,start,end,status\na,put,x,1,1,2,timeout",
    );
    assert_eq!(run.caveat_count, Some(2));
    assert!(run.notes[0].starts_with("The history states no initial value"));
    assert!(run.notes[1].starts_with("No write succeeded"));
    assert!(!has_note(&run, "--initial"));
}
