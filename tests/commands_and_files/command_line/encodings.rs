//! Gives each reader its input in each form in which people save text. The page and the Node command share the table
//! in `encodings.json`, where `page` is the section that shows an input.

use std::fs;

use serde::Deserialize;

use crate::program::{raftarium_in, stderr, stdout};

#[derive(Deserialize)]
struct Table {
    refusal: String,
    /// A student's solution of `majority.json`.
    code: String,
    forms: Vec<Form>,
    inputs: Vec<Input>,
}

#[derive(Debug, Deserialize)]
struct Form {
    encoding: String,
    has_mark: bool,
    line_end: String,
    is_valid: bool,
}

#[derive(Deserialize)]
struct Input {
    file: String,
    text: String,
    commands: Vec<String>,
    /// True if the reader takes an older encoding.
    #[serde(default)]
    is_lossy: bool,
}

impl Form {
    fn encode(&self, text: &str) -> Vec<u8> {
        let mark = if self.has_mark { "\u{feff}" } else { "" };
        let text = mark.to_owned() + &text.replace('\n', &self.line_end);
        match &*self.encoding {
            "utf-16le" => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            "utf-16be" => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            "latin1" => text.chars().map(|it| u8::try_from(it).unwrap()).collect(),
            _ => text.into(),
        }
    }
}

#[test]
fn each_reader_gives_the_clean_result_or_the_one_refusal() {
    let table: Table = serde_json::from_str(include_str!("encodings.json")).unwrap();
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, bytes: &[u8]| fs::write(folder.path().join(name), bytes).unwrap();
    write("code.txt", table.code.as_bytes());
    write(
        "majority.json",
        include_bytes!("../../worlds/lessons/majority.json"),
    );
    let mut faults = Vec::new();
    for input in &table.inputs {
        for command in &input.commands {
            let run = |bytes: &[u8]| {
                write(&input.file, bytes);
                raftarium_in(&folder, &command.split(' ').collect::<Vec<_>>())
            };
            let clean = run(input.text.as_bytes());
            assert_ne!(
                clean.status.code(),
                Some(2),
                "{command}: {}",
                stderr(&clean)
            );
            for form in &table.forms {
                let output = run(&form.encode(&input.text));
                let error = stderr(&output);
                let is_right = if form.is_valid {
                    output.status == clean.status && stdout(&output) == stdout(&clean)
                } else if input.is_lossy && form.encoding == "latin1" {
                    output.status == clean.status
                } else {
                    output.status.code() == Some(2)
                        && error.contains(&input.file)
                        && error.contains(&table.refusal)
                };
                if !is_right {
                    faults.push(format!("{command}, {form:?}: {error}"));
                }
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// PowerShell 5.1 does this for `>>`.
#[test]
fn lines_in_utf_16_after_lines_in_utf_8_are_refused() {
    let event = |kind| {
        format!("{{\"process\": 0, \"type\": \"{kind}\", \"f\": \"write\", \"value\": 1}}\r\n")
    };
    let history = (event("invoke") + &event("ok")).repeat(1_000);
    let folder = tempfile::tempdir().unwrap();
    for (command, first, appended) in [
        ("figure", "a: 1 1\n", "b: 1 1\r\nc: 1 1 2\r\n"),
        ("linearizable", &history, &event("invoke")),
        ("import", &history, &event("invoke")),
    ] {
        let appended = appended.encode_utf16().flat_map(u16::to_le_bytes);
        let bytes: Vec<u8> = first.bytes().chain(appended).collect();
        fs::write(folder.path().join("mine"), bytes).unwrap();
        let output = raftarium_in(&folder, &[command, "mine"]);
        assert_eq!(output.status.code(), Some(2), "{command}");
        assert!(
            stderr(&output).contains("mine: this is not UTF-8 text"),
            "{command}"
        );
    }
}

#[test]
fn the_attributes_that_macos_keeps_beside_a_page_are_no_page() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("a.md"), "```raft-logs\na: 1\n```\n").unwrap();
    fs::write(folder.path().join("._a.md"), b"\0\x05\x16\x07\0\x02\0\0").unwrap();
    let output = raftarium_in(&folder, &["notes", "."]);
    assert!(output.status.success(), "{}", stderr(&output));
}
