//! Rows and transcripts: the parts of the reader that `linearizable` shares with the importers.

use raftarium_history::{History, ReadOptions, Transcript, Verdict};

/// The example of the manual.
const ROWS: &str = r#"{"client": "c1", "op": "put", "key": "x", "value": 1, "start_ms": 0.5, "end_ms": 7, "status": "ok"}
{"client": "c2", "op": "get", "key": "x", "result": 1, "start_ms": 3, "end_ms": 9, "status": "ok"}"#;

fn read(text: &str) -> Result<History, String> {
    History::from_text(text.as_bytes()).map_err(|error| error.to_string())
}

#[test]
fn rows_are_read_as_lines_or_as_an_array_of_any_length() {
    let many = vec![ROWS; 8000].join("\n");
    assert!(many.len() > History::EVENT_BYTES_MAX);
    for (text, count) in [
        (ROWS.to_owned(), 2),
        (
            format!(
                "// A comment.\n[{{\"initial\": 0}}, {}]",
                ROWS.replace('\n', ",")
            ),
            2,
        ),
        (many, 16_000),
    ] {
        assert_eq!(
            read(&text).map(|history| history.records().len()),
            Ok(count)
        );
    }
    assert_eq!(
        read(ROWS).expect("it has rows").check(1000),
        Verdict::Linearizable
    );
}

#[test]
fn a_wrong_answer_is_named_by_the_line_of_its_row() {
    let stale =
        r#"{"client": 3, "op": "get", "key": "x", "result": null, "start_ms": 8, "end_ms": 9}"#;
    let history = read(&format!("\n{stale}\n{ROWS}")).expect("it has rows");
    let Verdict::NotLinearizable(part) = history.check(1000) else {
        panic!("the read is stale");
    };
    assert_eq!(history.line(part.breaks_at), (2, None));
}

#[test]
fn a_malformed_row_is_refused_with_its_line() {
    let said = read(&ROWS.replace("get", "scan"));
    assert_eq!(
        said,
        Err("line 2: op: must be get, put, append, delete or cas, not \"scan\"".into())
    );
    let said = read(&ROWS[..ROWS.len() - 9]);
    assert_eq!(
        said,
        Err("line 2: this is not a complete JSON object".into())
    );
}

#[test]
fn events_with_the_fields_of_a_row_are_still_events() {
    let event = r#"{"process": 0, "type": "invoke", "f": "read", "key": "x", "start": 1, "end": 2, "time": 1, "time": 2}"#;
    assert_eq!(
        read(event).expect("it is an event").records()[0].ended,
        None
    );
}

#[test]
fn errors_are_answers_and_a_last_line_may_be_cut_off_only_on_request() {
    let whole = "{:process 0 :type :invoke :f :write :value 1 :time 1000000}
        {:process 0 :type :ok :f :write :value 1 :time 2000000}
        {:process 1 :type :invoke :f :read :time 3000000}
        {:process 1 :type :fail :f :read :error [:key-does-not-exist nil] :time 4000000}";
    let cut = format!("{whole}\n{{:process 1 :ty");
    let plain = |text| Transcript::read(text, ReadOptions::default()).history;
    assert_eq!(plain(whole).ok(), read(whole).ok());
    assert_eq!(
        plain(whole).expect("it is whole").check(1000),
        Verdict::Linearizable
    );
    assert!(plain(&cut).is_err());

    let options = ReadOptions {
        may_be_cut_off: true,
        ..ReadOptions::default()
    };
    let transcript = Transcript::read(&cut, options);
    assert!(transcript.has_times && transcript.is_cut_off);
    let end = transcript.calls[1].ended.expect("the read has ended");
    assert_eq!((end.at_us, end.error), (4000, "[:key-does-not-exist nil]"));
    let mut history = transcript.history.expect("only its last line is cut off");
    assert!(history.take_errors_as_answers(1000, || true));
    assert!(matches!(history.check(1000), Verdict::NotLinearizable(_)));
}

#[test]
fn a_comment_that_looks_like_an_event_costs_no_times() {
    let text = r#"{"process": 0, "type": "invoke", /* a */ "f": "read", "time": 1000000,}
        // {"process": 1, "type": "invoke", "f": "read"}
        {"process": 0, "type": "ok", "f": "read", "value": 1, "time": 5000000}"#;
    let calls = Transcript::read(text, ReadOptions::default()).calls;
    let times = calls.iter().map(|call| {
        (
            call.called.f,
            call.called.at_us,
            call.ended.map(|end| end.at_us),
        )
    });
    assert_eq!(times.collect::<Vec<_>>(), [("read", 1000, Some(5000))]);
}
