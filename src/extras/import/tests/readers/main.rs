//! Tests of the importers. The files are our own, in the formats that other tools write. The journal's bytes
//! come from Clojure's Fressian library.

#![cfg(not(target_family = "wasm"))]

mod beside;
mod dialects;
mod etcd;
mod guesses;
mod lines;
mod maelstrom;
mod misreadings;
mod ordinary;
mod porcupine;
mod rows;
mod state_reports;
mod stores;
mod styles;
mod support;
mod times_of_day;
mod together;
mod traces;
mod unanswered;
mod wording;

use std::path::{Path, PathBuf};

use raftarium_import::{self as import, Form};

use self::support::{assert_sound, failure, file, leaders, lost, read, read_all};

const LOG: &str = include_str!("files/raft.log");

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/readers/files")
        .join(name)
}

#[test]
fn a_log_reads_the_same_however_it_was_saved() {
    let wide: Vec<u8> = format!("\u{feff}{LOG}")
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let coloured = LOG.replace("VOTE", "\x1b[1;32mVOTE\x1b[0m");
    let rows = LOG.replace(
        '\n',
        "</span></div>\n<div class=\"log-entry\"><span style=\"color: red\">",
    );
    let page = format!(
        "<html><style>p {{}}</style>\n<div class=\"log-entry\"><span>{rows}</span></div></html>"
    );
    for bytes in [
        page.into(),
        wide,
        coloured.into(),
        format!("\u{feff}{}", LOG.replace('\n', "\r\n")).into(),
    ] {
        assert_eq!(
            read_all(Form::Lines, &[file("some", bytes)]),
            read(Form::Lines, LOG)
        );
    }
}

#[test]
fn what_is_no_run_is_refused_in_words() {
    for (text, said) in [
        (" \n", "is empty"),
        (
            include_str!("../../../../../README.md"),
            "some: no run was recognised",
        ),
        (
            include_str!("../../../../../examples/replica.py"),
            "no run was recognised",
        ),
        (
            include_str!("../../../../../tests/worlds/lessons/majority.json"),
            "no run was recognised",
        ),
        ("PK\x03\x04", "unpack it first"),
        (r#"{"judged_run":1}"#, "a report already"),
        (r#"const data = {"Partitions":[{"#, "is cut off"),
        (
            "{:process 0 :type :invoke :f :cas :value 1}",
            "some: line 1: value: must be [expected, new]",
        ),
    ] {
        let error = import::read(&[file("some", text)])
            .expect_err(said)
            .to_string();
        assert!(error.contains(said), "{error}");
    }
    let error = import::read(&[file("porcupine-7.html", "")]).expect_err("it is empty");
    assert!(error.to_string().contains("give the output of `go test`"));
}

#[test]
fn damaged_files_give_a_sound_run_or_an_error() {
    const PIECES: [&str; 10] = [
        "",
        "18446744073709551615",
        "0",
        "é",
        "\"",
        "{",
        "}",
        "\n",
        "-",
        "\\",
    ];
    let own = String::from(include_str!("files/own.jsonl"));
    let texts = [
        LOG,
        &porcupine::failed_test(),
        &porcupine::stale_get(),
        &traces::etcd(),
        traces::ETCD_LOG,
        traces::SHIVIZ,
        rows::STALE,
        &own,
    ];
    let mut samples = texts.map(|it| vec![file("some", it)]).to_vec();
    samples.extend([maelstrom::store(&[]), maelstrom::store(&["net-journal"])]);
    samples.push(together::files());
    let table = "client,op,key,value,start,end\na,append,x,1,1,2\nb,get,x,\"[1]\",3,4";
    let python = "[{'process': 0, 'type': 'invoke', 'f': 'write', 'value': {1: ('a',)}}]";
    let others = [state_reports::sample(), table.into(), python.into()];
    let texts = dialects::samples().into_iter().chain(others);
    samples.extend(texts.map(|text| vec![file("some", text)]));
    for sample in samples {
        let mut accepted = 0;
        for round in 0..150 {
            let mut files = sample.clone();
            let bytes = &mut files[round / PIECES.len() % sample.len()].bytes;
            let at = round * 7919 % bytes.len();
            match PIECES[round % PIECES.len()] {
                "" => bytes.truncate(at),
                piece => drop(bytes.splice(at..=at, piece.bytes())),
            }
            if let Ok(run) = import::read(&files) {
                assert_sound(&run);
                accepted += 1;
            }
        }
        assert!(
            accepted > 0,
            "{}",
            String::from_utf8_lossy(&sample[0].bytes)
        );
    }
}

#[test]
fn a_testers_complaint_gets_the_advice_that_fits_it() {
    const COMPLAINT: &str = "one(104) failed to reach agreement";
    for (complaint, advice) in [
        (COMPLAINT, "Too few servers"),
        ("expected one leader, got none", "election timeouts"),
        (
            "expected no leader, but 1 claims to be leader",
            "votes from a majority",
        ),
        ("my own check", "nothing"),
    ] {
        let run = read(Form::Lines, &LOG.replace(COMPLAINT, complaint));
        let check = run.failure.expect("the test failed").check();
        assert!(
            check.as_deref().unwrap_or("nothing").contains(advice),
            "{check:?}"
        );
    }
}
