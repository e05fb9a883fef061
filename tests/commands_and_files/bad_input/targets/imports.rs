//! The files that `raftarium import` reads.

use raftarium_import::File;
use raftarium_judge::Run;

use super::chance::Chance;
use super::json::garble;

/// A valid file for each reader of text, with a name that the reader expects.
const SAMPLES: [(&str, &str); 9] = [
    (
        "out.txt",
        include_str!("../../../../src/extras/import/tests/readers/files/raft.log"),
    ),
    (
        "own.jsonl",
        include_str!("../../../../src/extras/import/tests/readers/files/own.jsonl"),
    ),
    (
        "store/history.edn",
        include_str!("../../../../src/extras/import/tests/readers/files/store/history.edn"),
    ),
    (
        "store/node-logs/n0.log",
        include_str!("../../../../src/extras/import/tests/readers/files/store/node-logs/n0.log"),
    ),
    (
        "page.html",
        r#"const data = {"Partitions": [], "Annotations": [
{"Tag": "$ Checker", "Start": 1, "End": 2, "Description": "leader in term 1 = 0"},
{"Tag": "$ Failure", "Start": 3, "End": 6, "Description": "partition = [0] [1] / crash = [2]"},
{"Tag": "Server 1", "Start": 4, "End": 5, "Description": "became leader in term 2"},
{"Tag": "$ Test Info", "Start": 7, "End": 8, "Description": "test failed"}]}"#,
    ),
    (
        "history.csv",
        "client,op,key,value,start_ms,end_ms\na,put,x,1,0,5\nb,get,x,1,7,9\n",
    ),
    (
        "server-1.log",
        "2026-03-04T10:00:01.000Z [INFO] raft: entering candidate state: term=2
2026-03-04T10:00:01.020Z [INFO] raft: election won: tally=2
2026-03-04T10:00:02.000Z [INFO] raft: entering follower state",
    ),
    (
        "server-2.log",
        r#"10:00:01.5 {"raft":{"id":"n1","term":1,"role":"leader"}}
10:00:02.5 {"raft":{"id":"n2","term":2,"role":"leader"}}"#,
    ),
    (
        "shiviz.log",
        "a {\"a\":1}\nbecame leader in term 1\nb {\"a\":1, \"b\":1}\ngot a heartbeat",
    ),
];

/// Words that mean something to a reader, and numbers at the ends of their types.
const WORDS: [&str; 16] = [
    "0",
    "31",
    "4294967295",
    "9007199254740993",
    "18446744073709551615",
    "-1",
    "é",
    "{",
    "}",
    "->",
    "S1",
    "leader",
    "term",
    "23:59:59",
    "disconnect(1)",
    "\n--- FAIL: TestOne (0.00s)\n",
];

/// Reads one to three damaged files. Returns true if they gave a run.
pub(crate) fn imports(bytes: &[u8]) -> bool {
    let mut chance = Chance::new(bytes);
    let files: Vec<File> = (0..=chance.below(3))
        .map(|_| damaged(&mut chance))
        .collect();
    match raftarium_import::read(&files) {
        Ok(run) => assert_sound(&run),
        Err(error) => {
            assert!(!error.to_string().is_empty());
            return false;
        }
    }
    true
}

fn damaged(chance: &mut Chance) -> File {
    let &(name, sample) = chance.pick(&SAMPLES);
    if chance.once_in(8) {
        return File {
            name: name.into(),
            bytes: chance.rest().into(),
        };
    }
    let mut words: Vec<&str> = sample
        .split_inclusive(|letter: char| !letter.is_alphanumeric())
        .collect();
    for _ in 0..chance.below(8) {
        let (at, other) = (chance.index(words.len()), chance.index(words.len()));
        match chance.below(3) {
            0 => words.swap(at, other),
            1 => words.insert(at, chance.pick::<&str>(&WORDS)),
            _ => words[at] = chance.pick::<&str>(&WORDS),
        }
    }
    File {
        name: name.into(),
        bytes: garble(words.concat(), chance).into(),
    }
}

/// Asserts the properties of a run that a report relies on.
fn assert_sound(run: &Run) {
    let lanes = run.nodes.len() + run.clients.len();
    assert!(run.messages.is_sorted_by_key(|message| message.sent_us));
    assert!(run.states.is_sorted_by_key(|state| state.at_us));
    for message in &run.messages {
        assert!(message.from < lanes && message.to < lanes);
        assert!(
            (message.sent_us..=run.end_us).contains(&message.arrived_us.unwrap_or(message.sent_us))
        );
    }
    assert!(run.states.iter().all(|state| state.node < run.nodes.len()));
    assert!(run.lines.iter().all(|line| line.lane < Some(lanes)));
    assert!(
        run.faults
            .iter()
            .all(|fault| fault.from_us < fault.until_us && fault.until_us <= run.end_us)
    );
}
