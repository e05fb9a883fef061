//! Histories as people save them: tables, Python's output, other line ends and encodings. Also lists and initial values.

use raftarium_history::{Fitting, History, Value, Verdict};

const TABLE: &str = "client,op,key,value,result,start_ms,end_ms\nc1,put,x,1,,0.5,5\n\nc1,put,x,2,,6,9\nc2,get,x,,1,10,12\n";

fn read(text: impl AsRef<[u8]>) -> History {
    History::from_text(text.as_ref()).expect("it is a history")
}

fn refusal(text: impl AsRef<[u8]>) -> String {
    History::from_text(text.as_ref())
        .expect_err("it is refused")
        .to_string()
}

/// Returns the line of the wrong answer, if there is one.
fn wrong_line(history: &History) -> Option<usize> {
    match history.check(History::STEPS_MAX) {
        Verdict::Linearizable => None,
        Verdict::NotLinearizable(part) => Some(history.line(part.breaks_at).0),
        Verdict::Undecided { .. } => panic!("the history is small"),
    }
}

#[test]
fn a_table_is_read_however_a_spreadsheet_saves_it() {
    let wide: Vec<u8> = format!("\u{feff}{TABLE}")
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let german = TABLE.replace(',', ";").replace("0.5", "0,5");
    for (bytes, line) in [
        (TABLE.into(), 5),
        (wide, 5),
        (TABLE.replace('\n', "\r").into(), 5),
        (
            format!("\u{feff}{}", TABLE.replace('\n', ",\r\n")).into(),
            5,
        ),
        (TABLE.replace(',', "\t").into(), 5),
        (format!("sep=;\n{german}").into(), 6),
        (
            TABLE
                .replace("start_ms,end_ms", "Start (ms),End (ms)")
                .into(),
            5,
        ),
        (TABLE.replace("x,2", "x,\"a,\n\"\"b\"\"\"").into(), 6),
        (format!("```csv\n{TABLE}```\n").into(), 6),
    ] {
        assert_eq!(
            wrong_line(&read(&bytes)),
            Some(line),
            "{}",
            String::from_utf8_lossy(&bytes)
        );
    }
}

#[test]
fn cells_keep_the_differences_between_values() {
    let table = |rows: &str| read(format!("client,op,key,value,start,end\n{rows}"));
    assert_eq!(
        wrong_line(&table("a,append,x,1,1,2\na,append,x,2,3,4\na,get,x,12,5,6")),
        None
    );
    assert_eq!(
        wrong_line(&table(
            "a,append,x,1,1,2\na,append,x,2,3,4\na,get,x,\"[1,2]\",5,6"
        )),
        None
    );
    assert_eq!(
        wrong_line(&table("a,put,x,1,1,2\na,get,x,\"1,000\",5,6")),
        Some(3)
    );
    let events = "process,type,f,value\n0,invoke,write,1\n0,ok,write,1\n0,invoke,read,\n0,ok,read,";
    assert_eq!(wrong_line(&read(events)), Some(5));
}

#[test]
fn a_time_with_a_comma_is_read_only_if_that_must_be_a_decimal_comma() {
    let table = |first_end: &str, separator: &str| {
        format!("client|op|key|value|Start (ms)|End (ms)\n1|put|x|a|0|\"{first_end}\"\n2|get|x||\"1,100\"|\"1,200\"")
            .replace('|', separator)
    };
    for separator in [",", "\t"] {
        let error = refusal(table("200", separator));
        for part in ["line 3", "start_ms", "1,100", "1100", "1.100"] {
            assert!(error.contains(part), "{error}");
        }
        // The get begins at 1.1 ms.
        assert_eq!(wrong_line(&read(table("1,5", separator))), None);
        assert_eq!(wrong_line(&read(table("0,500", separator))), Some(3));
        assert_eq!(wrong_line(&read(table("1234,500", separator))), None);
    }
    assert_eq!(wrong_line(&read(table("200", ";"))), None);
}

#[test]
fn numbers_in_a_table_are_equal_if_they_are_equal_in_json() {
    for (written, seen, is_equal) in [
        ("1", "1.0", true),
        ("2.50", "2.5", true),
        ("1000", "1.00E+03", true),
        ("0", "-0.0", true),
        ("1", "1.01", false),
        ("9007199254740993", "9007199254740992.0", false),
    ] {
        let json = format!(
            r#"{{"client": 0, "op": "put", "key": "x", "value": {written}, "start": 1, "end": 2}}
{{"client": 0, "op": "get", "key": "x", "value": {seen}, "start": 3, "end": 4}}"#
        );
        let rows =
            format!("client,op,key,value,start,end\n0,put,x,{written},1,2\n0,get,x,{seen},3,4");
        let german = rows.replace(',', ";").replace('.', ",");
        let events = format!(
            "process,type,f,value\n0,invoke,write,{written}\n0,ok,write,{written}\n0,invoke,read,\n0,ok,read,{seen}"
        );
        let list = format!(
            "client,op,key,value,start,end\n0,append,x,{written},1,2\n0,get,x,[{seen}],3,4"
        );
        for text in [json, rows, german, events, list] {
            assert_eq!(wrong_line(&read(&text)).is_none(), is_equal, "{text}");
        }
        let mut history = read(format!("client,op,key,value,start,end\n0,get,x,{seen},3,4"));
        history.set_initial(&written.parse().expect("it is a value"));
        assert_eq!(wrong_line(&history).is_none(), is_equal, "{seen}");
    }
}

#[test]
fn a_comma_in_a_value_between_tabs_is_no_decimal_comma() {
    let text = "client op key value start end\na put x 1 1 2\na get x 1,000 3 4";
    assert_eq!(wrong_line(&read(text.replace(' ', "\t"))), Some(3));
}

#[test]
fn names_that_look_like_numbers_stay_apart() {
    let hash = "12e45678901234567890123456789012";
    for column in ["key", "k"] {
        for (one, other, line) in [
            ("1", "1.0", None),
            ("1.1", "1.10", Some(3)),
            ("1e1", "10", Some(3)),
        ] {
            let text = format!(
                "client,op,{column},value,start,end\na,put,{one},{hash},1,2\na,get,{other},{hash},3,4"
            );
            assert_eq!(wrong_line(&read(&text)), line, "{text}");
        }
    }
}

#[test]
fn a_refusal_names_its_cause() {
    assert!(refusal(TABLE.replace(",6,9", "")).starts_with("line 4: this row has 5 cells"));
    assert!(refusal("client,op,key\nc,put,x").contains("table needs `start`, `end`"));
    assert!(refusal(b"\x1f\x8b\x08\0").contains("packed as gzip"));
    assert!(refusal(b"\xfd7zXZ\0\0").contains("packed as xz"));
}

#[test]
fn pythons_output_and_a_list_in_an_object_are_read() {
    let python = "{'process': 0, 'type': 'invoke', 'f': 'write', 'value': \"it's\", 'seen': {1, 2}}
{'process': 0, 'type': 'ok', 'f': 'write', 'value': 'it\\'s', 'by': {1: (True,)}}
{'process': 0, 'type': 'invoke', 'f': 'read', 'value': None}
{'process': 0, 'type': 'ok', 'f': 'read', 'value': None}";
    assert_eq!(wrong_line(&read(python)), Some(4));
    let object = r#"{"seed": 7, "initial": 3, "operations": [
{"client": "c", "op": "get", "key": "x", "result": 4, "start": 1, "end": 2}]}"#;
    let history = read(object);
    assert_eq!(
        (history.initial(), wrong_line(&history)),
        (&3.into(), Some(2))
    );
}

/// Returns a history in EDN, in which one process performs these operations one after the other.
fn one_by_one(operations: &[(&str, &str)]) -> String {
    let events = operations.iter().flat_map(|&(f, value)| {
        let called = if f == "read" { "nil" } else { value };
        [("invoke", called), ("ok", value)]
            .map(|(kind, value)| format!("{{:process 0 :type :{kind} :f :{f} :value {value}}}"))
    });
    events.collect::<Vec<_>>().join("\n")
}

#[test]
fn a_list_has_the_appended_items_in_their_order() {
    for (list, line) in [
        ("[1 2]", None),
        ("[2 1]", Some(8)),
        ("[1 1 2]", Some(8)),
        ("[12]", Some(8)),
        ("[1 \"2\"]", Some(8)),
        ("[]", Some(8)),
        ("nil", Some(8)),
    ] {
        let text = one_by_one(&[
            ("read", "[]"),
            ("append", "1"),
            ("append", "2"),
            ("read", list),
        ]);
        assert_eq!(wrong_line(&read(text)), line, "{list}");
    }
    let texts = one_by_one(&[
        ("append", "[:k \"a\"]"),
        ("append", "[:k \"b\"]"),
        ("read", "[:k [\"a\" \"b\"]]"),
    ]);
    let history = read(texts);
    assert_eq!(wrong_line(&history), None);
    assert_eq!(history.records()[0].operation.to_string(), "append [\"a\"]");
    let mixed = one_by_one(&[("append", "1"), ("read", "\"1\"")]);
    assert!(refusal(mixed).starts_with("line 4: value: must be a list"));
}

#[test]
fn another_initial_value_is_suggested_only_if_it_explains_everything() {
    let fitting = |operations: &[_]| read(one_by_one(operations)).fitting_initial(1000, || true);
    assert_eq!(
        fitting(&[("read", "0"), ("write", "3")]),
        Some(Fitting::All(0.into()))
    );
    assert_eq!(
        fitting(&[("read", "0"), ("write", "3"), ("read", "0")]),
        None
    );
    let by_key = fitting(&[("read", "[1 5]"), ("read", "[2 6]")]).expect("each key has a value");
    assert_eq!(
        by_key.condition(),
        "key 1 begins as 5 and key 2 begins as 6"
    );
}

#[test]
fn a_given_initial_value_replaces_the_assumed_or_stated_one() {
    for (given, value) in [
        ("0", 0.into()),
        ("\"\"", "".into()),
        ("abc", "abc".into()),
        ("nil", Value::Null),
        ("{\"1\": -2}", (-2).into()),
    ] {
        for first_line in ["", "{:initial 9}\n"] {
            let mut history = read(first_line.to_owned() + &one_by_one(&[("read", "[1 0]")]));
            assert_eq!(history.assumes_initial(), first_line.is_empty());
            history.set_initial(&given.parse().expect("it is a value"));
            assert_eq!(
                (history.initial_of(&1.into()), history.assumes_initial()),
                (&value, false)
            );
        }
    }
}
