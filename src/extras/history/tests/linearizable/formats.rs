//! Tests that a history reads the same in every format: JSON Lines, arrays, Jepsen's EDN, and with keys in
//! the values.

use std::fmt::Write as _;
use std::io::Read;

use raftarium_history::{Answer, Completion, History, Operation, Record, Value, Verdict};
use raftarium_raft::rng::Pcg32;

use super::properties::{SMALL, bend};
use super::random::{Shape, history};

pub(crate) fn read(text: &str) -> History {
    History::from_text(text.as_bytes()).unwrap_or_else(|error| panic!("{error}, of {text:.999}"))
}

fn is_bad(text: &str) -> bool {
    match read(text).check(10_000) {
        Verdict::Linearizable => false,
        Verdict::NotLinearizable(_) => true,
        Verdict::Undecided { .. } => panic!("undecided: {text}"),
    }
}

/// Returns the content of a history without the positions of its events.
fn meaning(history: &History) -> Vec<(Value, Value, Operation, Option<Completion>)> {
    let of = |record: &Record| {
        let ended = record.ended.clone().map(|(_, outcome)| outcome);
        let process = history.process(record.process);
        (process, record.key.clone(), record.operation.clone(), ended)
    };
    history.records().iter().map(of).collect()
}

/// An event, before it is written in some form.
struct Event {
    process: u64,
    kind: &'static str,
    f: &'static str,
    key: Value,
    /// The event's values: two for a `cas`.
    values: Vec<Value>,
    extra: Option<(&'static str, Value)>,
}

fn events(history: &History) -> Vec<Event> {
    let mut events = Vec::new();
    for record in history.records() {
        let mut event = |at: usize, kind, values, extra| {
            let event = Event {
                process: record.process,
                kind,
                f: record.operation.name(),
                key: record.key.clone(),
                values,
                extra,
            };
            events.push((at, event));
        };
        let values = match &record.operation {
            Operation::Read | Operation::Delete => vec![Value::Null],
            Operation::Write(value) => vec![value.clone()],
            Operation::Cas { expected, new } => vec![expected.clone(), new.clone()],
            Operation::Append(text) => vec![(&**text).into()],
        };
        event(record.called_at, "invoke", values.clone(), None);
        let Some((at, outcome)) = &record.ended else {
            continue;
        };
        match outcome {
            Completion::Ok(Answer::Value(value)) => event(*at, "ok", vec![value.clone()], None),
            Completion::Ok(Answer::NotSwapped { .. }) => {
                event(*at, "ok", values, Some(("swapped", false.into())));
            }
            Completion::Ok(Answer::Deleted { existed }) => {
                event(*at, "ok", values, Some(("existed", (*existed).into())));
            }
            outcome => event(*at, outcome.name(), values, None),
        }
    }
    events.sort_by_key(|&(at, _)| at);
    events.into_iter().map(|(_, event)| event).collect()
}

fn list(items: &[String], edn: bool) -> String {
    format!("[{}]", items.join(if edn { " " } else { ", " }))
}

fn scalar(value: &Value, edn: bool) -> String {
    match value {
        Value::Null if edn => "nil".into(),
        value => value.to_string(),
    }
}

/// Returns the names and written values of an event's fields.
fn fields(event: &Event, keyed: bool, edn: bool) -> Vec<(&'static str, String)> {
    let mut value: Vec<String> = event
        .values
        .iter()
        .map(|value| scalar(value, edn))
        .collect();
    let mut value = match value.len() {
        1 => value.remove(0),
        _ => list(&value, edn),
    };
    let key = scalar(&event.key, edn);
    if keyed {
        value = list(&[key.clone(), value], edn);
    }
    let name = |name: &str| {
        if edn {
            format!(":{name}")
        } else {
            format!("{name:?}")
        }
    };
    let mut fields = vec![
        ("process", event.process.to_string()),
        ("type", name(event.kind)),
        ("f", name(event.f)),
        ("value", value),
    ];
    if !keyed {
        fields.push(("key", key));
    }
    if let Some((name, value)) = &event.extra {
        fields.push((name, value.to_string()));
    }
    fields
}

/// Writes a history in JSON: one object per line, or an array on one line or many.
pub(crate) fn in_json(
    history: &History,
    keyed: bool,
    before: &str,
    between: &str,
    after: &str,
) -> String {
    let initial = format!("{{\"initial\": {}}}", history.initial());
    let events = events(history);
    let events = events.iter().map(|event| {
        let fields = fields(event, keyed, false);
        let fields = fields
            .iter()
            .map(|(name, value)| format!("{name:?}: {value}"));
        format!("{{{}}}", fields.collect::<Vec<_>>().join(", "))
    });
    let events: Vec<String> = [initial].into_iter().chain(events).collect();
    format!("{before}{}{after}", events.join(between))
}

/// Writes a history in EDN, with the extra syntax that Jepsen and people put into such files.
pub(crate) fn in_edn(
    history: &History,
    keyed: bool,
    rng: &mut Pcg32,
    around: (&str, &str),
) -> String {
    let mut text = format!(
        "; {{ [ \" #_\n{}{{:initial {}}}",
        around.0,
        scalar(history.initial(), true)
    );
    for (index, event) in events(history).iter().enumerate() {
        text.push_str(["\n", " ", ",\r\n ", "\n; } ]\n"][rng.below(4) as usize]);
        let fields = fields(event, keyed, true);
        let fields = fields.iter().map(|(name, value)| {
            let tag = ["", "", "", "#tag ", "#a.b/c "][rng.below(5) as usize];
            format!(":{name} {tag}{value}")
        });
        let mut fields: Vec<String> = fields.collect();
        fields.push(format!(":time {}, :index {index}", index * 1000));
        fields.insert(
            rng.below(3) as usize,
            [
                ":error #error {:cause \"a \\f \\q } \\\" \" :trace [[a.B$c invoke \"x\" -1] ##NaN]}",
                ":error (\\{ \\\" \\newline #\"re]\\\"gex\" #{1 1} {:type :ok :type :fail} 1/0 0xzz)",
                ":more.of/type :bogus, \"text\" #inst \"2020-01-01T00:00:00Z\" nil nil",
                "#_:type #_:bogus :node \"n1\"",
                ":clock-offset #object[java.lang.Object 0x35 \"[\"] ; }\n",
            ][rng.below(5) as usize]
                .to_owned(),
        );
        let tag = [
            "",
            "#jepsen.history.Op",
            "#knossos.op.Op ",
            "^:meta ",
            "#_{:f :x} ",
        ];
        let tag = tag[rng.below(5) as usize];
        write!(text, "{tag}{{{}}}", fields.join(", ")).expect("a string takes everything");
        if rng.below(4) == 0 {
            text.push_str("\n{:process :nemesis, :type :info, :f :start, :value {:a #{1}}}");
        }
        if rng.below(4) == 0 {
            text.push_str("\n#_ #_ {:a 1} [\\] \"]\"]");
        }
    }
    text + around.1
}

#[test]
fn a_history_is_the_same_in_every_form() {
    let mut rng = Pcg32::fork(1, "forms", 0);
    let mut bad = 0;
    for round in 0..300 {
        let shape = Shape {
            keys: 1 + round % 3,
            operations: 20,
            appends: if round % 2 == 0 { 0 } else { 30 },
            ..SMALL
        };
        let good = history(&mut rng, shape);
        let original = if round % 3 == 0 {
            good
        } else {
            bend(&mut rng, &good)
        };
        let mut expected = meaning(&original);
        // `in_json` and `in_edn` don't write the value that a failed `cas` found, so don't expect it.
        for (.., outcome) in &mut expected {
            if let Some(Completion::Ok(Answer::NotSwapped { found })) = outcome {
                *found = None;
            }
        }
        let verdict = |history: &History| match history.check(100_000) {
            Verdict::NotLinearizable(part) => Some(part.operations.len()),
            Verdict::Linearizable => None,
            Verdict::Undecided { .. } => panic!("undecided: {history:?}"),
        };
        let mut first = None;
        for keyed in [false, true] {
            let forms = [
                in_json(&original, keyed, "", "\n", "\n"),
                in_json(&original, keyed, "\u{feff}", "\r\n\r\n", ""),
                in_json(&original, keyed, "[", ",", "]"),
                in_json(&original, keyed, "\u{feff} [\n", ",\n", "\n]\n"),
                in_json(&original, keyed, "[\n", "\n,", "]").replace(", ", ",\n    "),
                in_json(&original, keyed, "", "  ", ""),
                in_edn(&original, keyed, &mut rng, ("[", "]")),
                in_edn(&original, keyed, &mut rng, ("(", ")\n; the end")),
                in_edn(
                    &original,
                    keyed,
                    &mut rng,
                    ("#jepsen.history/history [", "]"),
                ),
                in_edn(&original, keyed, &mut rng, ("", "")),
            ];
            for form in forms {
                let read = read(&form);
                assert_eq!(read.initial(), original.initial());
                assert_eq!(meaning(&read), expected, "{form}");
                let verdict = verdict(&read);
                assert_eq!(*first.get_or_insert(verdict), verdict, "{form}");
            }
        }
        bad += u32::from(first.flatten().is_some());
    }
    assert!(bad > 50, "{bad} bad ones");
}

/// The result must not depend on where the chunks of input end.
#[test]
fn a_long_history_is_read_piece_by_piece() {
    struct Pieces<'a>(&'a [u8], Pcg32);
    impl Read for Pieces<'_> {
        fn read(&mut self, into: &mut [u8]) -> std::io::Result<usize> {
            let length = 1 + self.1.below(5000) as usize;
            let length = length.min(into.len()).min(self.0.len());
            into[..length].copy_from_slice(&self.0[..length]);
            self.0 = &self.0[length..];
            Ok(length)
        }
    }
    let mut rng = Pcg32::fork(1, "long", 0);
    let shape = Shape {
        operations: 2000,
        ..SMALL
    };
    let original = history(&mut rng, shape);
    for form in [
        in_json(&original, true, "[", ",", "]"),
        in_edn(&original, true, &mut rng, ("[", "]")),
    ] {
        assert!(form.len() > 3 << 16);
        let whole = read(&form);
        assert_eq!(whole.records().len(), 2000);
        let pieces = Pieces(form.as_bytes(), rng.clone());
        assert_eq!(History::from_text(pieces).expect("it is the same"), whole);
        // Very long runs of white space around the history change nothing.
        let blank = " ".repeat(100_000);
        let form = format!("{blank}\n{form}{blank}");
        assert_eq!(meaning(&read(&form)), meaning(&whole));
    }
}

/// Covers cases that others have reported, rewritten for this test.
#[test]
fn the_notations_of_jepsen_and_its_users_are_read() {
    for (good, text) in [
        // The call of a read carries the value that the read returned later.
        (true, "{:process 1 :type :invoke :f :write :value 4} {:process 1 :type :ok :f :write :value 4}
                {:process 2 :type :invoke :f :read :value 4} {:process 2 :type :ok :f :read :value 4}"),
        (false, "{:process 2 :type :invoke :f :read :value 4} {:process 2 :type :ok :f :read :value 5}"),
        (true, "{:process 2 :type :invoke :f :read :value [4]} {:process 2 :type :ok :f :read :value nil}"),
        (true, "{:process 2 :type :invoke :f :read :value {:a 4}} {:process 2 :type :info :f :read :value #{}}"),
        // Process names and all other names may have a colon or not.
        (true, "({\"process\" \"w1\" \"type\" \"invoke\" \"f\" :write :value 1} {:process \"w1\" :type \":ok\" :f write :value nil})"),
        (true, r#"{":process": "w 1", ":type": ":invoke", ":f": ":write", ":value": 1} {"process": "w 1", "type": "ok", "f": "write"}"#),
        (true, "{:process :n1 :type :invoke :f :read} {:process n1 :type :invoke :f :read} {:process \"n1\" :type :invoke :f :read}"),
        (true, r#"{"process": "nemesis", "type": "info", "f": "start"} {"process": ":nemesis", "type": "invoke"}"#),
        // Different spellings of one value are equal, but values that only look alike are not.
        (true, "{:process 0 :type :invoke :f :write :value 1N} {:process 0 :type :ok :f :write :value 0x1}
                {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value 1.0M}"),
        (true, "{:process 0 :type :invoke :f :write :value 5/10} {:process 0 :type :ok :f :write :value 0.5}
                {:process 0 :type :invoke :f :write :value 2/6} {:process 0 :type :ok :f :write :value 1/3}"),
        (true, "{:process 0 :type :invoke :f :write :value \"\\u00e9\\b\\\\\"} {:process 0 :type :ok :f :write :value \"é\u{8}\\\\\"}"),
        (true, "{:process 0 :type :invoke :f :write :value \"\\ud83d\\ude00\"} {:process 0 :type :ok :f :write :value \"😀\"}"),
        (true, "{:process 0 :type :invoke :f :write :value \\u0041} {:process 0 :type :ok :f :write :value \\A}"),
        (false, "{:process 0 :type :invoke :f :write :value :a} {:process 0 :type :ok :f :write :value :a}
                {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value \"a\"}"),
        (false, "{:process 0 :type :invoke :f :write :value \\a} {:process 1 :type :invoke :f :read}
                {:process 1 :type :ok :f :read :value a}"),
        (false, "{:process 0 :type :invoke :f :write :value 9007199254740993} {:process 1 :type :invoke :f :read}
                {:process 1 :type :ok :f :read :value 9007199254740992}"),
        (false, "{:process 0 :type :invoke :f :write :value 0.1} {:process 1 :type :invoke :f :read}
                {:process 1 :type :ok :f :read :value 0.10000000000000000001}"),
        // Keys in the values. A null value does not show where the keys are.
        (true, r#"{"process": 0, "type": "invoke", "f": "read", "value": null}
                {"process": 1, "type": "invoke", "f": "cas", "value": ["x", [null, 2]]}
                {"process": 1, "type": "ok", "f": "cas", "value": null}
                {"process": 0, "type": "ok", "f": "read", "value": ["x", 2]}
                {"process": 0, "type": "invoke", "f": "read", "value": ["x", null]}
                {"process": 0, "type": "ok", "f": "read", "value": ["x", 2]}"#),
        (false, r#"{"process": 1, "type": "invoke", "f": "write", "value": ["x", 2]}
                {"process": 1, "type": "ok", "f": "write", "value": ["x", 2]}
                {"process": 0, "type": "invoke", "f": "read", "value": ["x", 2]}
                {"process": 0, "type": "ok", "f": "read", "value": null}"#),
        (true, r#"{"process": 1, "type": "invoke", "f": "append", "key": null, "value": [1, "a"]}
                {"process": 1, "type": "ok", "f": "append", "value": [1.0, "a"]}
                {"process": 1, "type": "invoke", "f": "delete", "value": [1, null]}
                {"process": 1, "type": "ok", "f": "delete", "value": [1, null], "existed": true}
                {"process": 1, "type": "invoke", "f": "read", "value": [2, null]}
                {"process": 1, "type": "info", "f": "read"}"#),
        // Ignored fields may hold anything.
        (true, "{:process :nemesis :type :info :f :x :value [##NaN 1/0 \"\\q\" #\"[\"]}
                {:process 0 :type :invoke :f :read :value ##NaN} {:process 0 :type :fail :f :read :value 0x}"),
        (true, r#"{"process": "nemesis", "value": 1e99999999999999999999} {"process": 0, "type": "invoke", "f": "read", "value": [1e99999999999999999999, "\ud800"]}"#),
        // The pair of values of a `cas` is not mistaken for a key and a value.
        (true, r#"{"process": 1, "type": "invoke", "f": "cas", "value": [1, 2]}
                {"process": 1, "type": "fail", "f": "cas", "value": [1, 2]}"#),
        // The various forms of an empty history.
        (true, ""),
        (true, "\u{feff}"),
        (true, " [ ] "),
        (true, "()"),
        (true, "; nothing"),
        (true, "#_{:a 1}"),
    ] {
        assert_eq!(!is_bad(text), good, "{text}");
    }
}

/// Tests each tool's conventions for values, for completions without a value, and for null.
#[test]
fn a_history_means_what_its_writers_mean() {
    for (good, text) in [
        // In Jepsen's EDN, a successful read of nil has an unknown result, unless the history states nil as
        // its initial value or has a delete. In JSON, such a read has seen null.
        (true, "{:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value 1}
                {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value nil}
                {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read}"),
        (true, "{:initial 0} {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value nil}"),
        (false, "{:initial nil} {:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value 1}
                {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value nil}"),
        (false, "{:process 0 :type :invoke :f :delete} {:process 0 :type :ok :f :delete}
                {:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value 1}
                {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value nil}"),
        (false, r#"{"process": 0, "type": "invoke", "f": "write", "value": 1} {"process": 0, "type": "ok", "f": "write"}
                {"process": 0, "type": "invoke", "f": "read"} {"process": 0, "type": "ok", "f": "read", "value": null}"#),
        // The reason for an outcome replaces the value, with or without the key.
        (true, "{:process 0 :type :invoke :f :write :value [:x 4]} {:process 0 :type :info :f :write :value [:x :timed-out]}
                {:process 1 :type :invoke :f :cas :value [:x [4 5]]} {:process 1 :type :fail :f :cas :value :no-such-key}
                {:process 2 :type :invoke :f :read :value [:x nil]} {:process 2 :type :info :f :read :value {:why [1 2 3]}}
                {:process 3 :type :invoke :f :read :value [:x nil]} {:process 3 :type :ok :f :read :value [:x 4]}"),
        (true, r#"{"process": 0, "type": "invoke", "f": "write", "value": 4} {"process": 0, "type": "info", "value": "timeout"}
                {"process": 1, "type": "invoke", "f": "read"} {"process": 1, "type": "ok", "f": "read", "value": 4}"#),
        // A `cas` written as `[key, expected, new]`.
        (true, "{:process 0 :type :invoke :f :cas :value [:x nil 1]} {:process 0 :type :ok :f :cas :value [:x nil 1]}
                {:process 0 :type :invoke :f :cas :value [:x [1 2]]} {:process 0 :type :ok :f :cas :value [:x 1 2]}
                {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value [:x 2]}"),
        (false, r#"{"process": 0, "type": "invoke", "f": "cas", "value": ["x", null, 1]} {"process": 0, "type": "ok", "f": "cas"}
                {"process": 0, "type": "invoke", "f": "read"} {"process": 0, "type": "ok", "f": "read", "value": ["x", 2]}"#),
        // A map is one value, whatever the order of its fields.
        (true, "{:process 0 :type :invoke :f :write :value {:a 1 :b [1 #{2}]}} {:process 0 :type :ok :f :write}
                {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value {:b [1.0 #{2}], :a 1}}"),
        (false, r#"{"process": 0, "type": "invoke", "f": "write", "value": {"a": 1}} {"process": 0, "type": "ok", "f": "write"}
                {"process": 0, "type": "invoke", "f": "read"} {"process": 0, "type": "ok", "f": "read", "value": {"a": 2}}"#),
        // A store answers writes with versioned maps. If no read returns that map, the call's value counts as
        // written.
        (true, "{:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value {:value 1 :version 3}}
                {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value {:value 1 :version 3}}"),
        (true, "{:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value {:version 3}}
                {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value 1}"),
        // An initial value for each key.
        (true, r#"{"initial": {"x": 1, "2": 0}} {"process": 0, "type": "invoke", "f": "read", "key": "x"} {"process": 0, "type": "ok", "f": "read", "key": "x", "value": 1}
                {"process": 0, "type": "invoke", "f": "read", "key": 2} {"process": 0, "type": "ok", "f": "read", "key": 2, "value": 0}"#),
        (false, "{:initial {:x 1}} {:process 0 :type :invoke :f :read :value [:x nil]} {:process 0 :type :ok :f :read :value [:x 2]}"),
        (true, "{:initial {:a 1}} {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value {:a 1}}"),
        // Porcupine's operation names, and its store, in which a missing key reads as the empty text.
        (true, "{:process 0, :type :invoke, :f :get, :key \"5\", :value nil} {:process 0, :type :ok, :f :get, :key \"5\", :value \"\"}
                {:process 0, :type :invoke, :f :put, :key \"5\", :value \"a\"} {:process 0, :type :ok, :f :put, :key \"5\", :value \"a\"}"),
        (false, "{:process 0, :type :invoke, :f :put, :key \"5\", :value \"a\"} {:process 0, :type :ok, :f :put, :key \"5\", :value \"a\"}
                {:process 0, :type :invoke, :f :get, :key \"5\", :value nil} {:process 0, :type :ok, :f :get, :key \"5\", :value \"\"}"),
        // Hand-written JSON, with comments and trailing commas.
        (true, "// Two.\n[{\"process\": 0, /* } */ \"type\": \"invoke\", \"f\": \"read\",}, // [\n{\"process\": 0, \"type\": \"fail\"},\n]"),
    ] {
        assert_eq!(!is_bad(text), good, "{text}");
    }
}

/// Tests reading Jepsen's `history.txt`, and Jepsen's log, which has the same lines mixed with others.
#[test]
fn the_lines_of_jepsens_other_files_are_read() {
    let events = [
        "0\t:invoke\t:write\t[:x 1]",
        ":nemesis\t:info\t:start\t{:a [1",
        "12\t:invoke\t:read\t[:x nil]",
        "0\t:info\t:write\t:timed-out\tindeterminate: no answer (in time",
        "12\t:ok\t:read\t[:x 1]",
    ];
    let plain = read(&events.join("\n"));
    assert_eq!(plain.records().len(), 2);
    let logged = |event: &&str| {
        format!("2024-08-10 07:24:27,635{{GMT}}\tINFO\t[worker 3] jepsen.util: {event}\r\n")
    };
    let log: String = events.iter().map(logged).collect();
    let log = format!(
        "2024-08-10 07:24:27 jepsen.core: Test version {{:a\n :type :ok}}\r\n{log}  {{:valid? true}}"
    );
    assert_eq!(meaning(&read(&log)), meaning(&plain));
    assert_eq!(plain.check(100), Verdict::Linearizable);
    assert!(is_bad(
        &events
            .join("\n")
            .replace("[:x 1]", "[:x 2]")
            .replacen('2', "1", 1)
    ));
    let error = History::from_text(&b"0\t:invoke\t:read\tnil\n\n0\t:invoke\t:read\tnil"[..]);
    let error = error.expect_err("it has not ended").to_string();
    assert!(
        error.starts_with("line 3: process: process 0 has not completed"),
        "{error}"
    );
}
