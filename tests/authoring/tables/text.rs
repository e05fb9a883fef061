//! The text of a table, and its picture.

use raftarium_figures::tables::words::sentences;
use raftarium_figures::tables::{STEPS_MAX, Table, svg};
use raftarium_raft::rng::Pcg32;
use raftarium_runs::svg::Colours;
use raftarium_sentence::Text;

use super::model::pick;
use super::table;
use crate::seeds::seeds;

fn assert_same(canonical: &str, variants: &[&str]) {
    for text in variants.iter().chain([&canonical]) {
        assert_eq!(table(text).to_string(), canonical, "{text:?}");
    }
}

#[test]
fn separators_and_pasted_tables_make_no_difference() {
    assert_same(
        "a: 1 1 4\nb: 1, crashed\nc: empty\n",
        &[
            "\u{feff}# Title\r\n\r\n a : 1,1,4,\r\nb:1,Crashed\r\nc:\r\n",
            "a:\t\t1\t1\t\t4\rb:\u{a0}1 (crashed)\rc: -",
            "a: [1, 1, 4] / b: [1], crashed / c: []",
            "a [1][1][4] / b (crashed) 1 / c []",
            "a: (1)(1)(4) / b: {1} down / c: ()",
            "a = [1, 1, 4] / b = [1] crashed / c = []",
            "a\t1\t1\t4\nb\t1\t\t\tcrashed\nc\t\t\t",
            "\t1\t2\t3\na\t1\t1\t4\nb\t1\t\t\tcrashed\nc\t\t\t",
            "sep=; / server;1;2;3 / \"a\";\"1\";\"1\";\"4\" / b;1;;;crashed / c;;; / ;;;",
            "| | 1 | 2 | 3 | |\n|:-|--|--|--|--|\n| **a** | 1 | 1 | 4 | |\n| b | 1 | | | crashed |\n| c | | | | |",
            "Server | Log\n--- | ---\na | `1 1 4`\nb | 1, crashed\nc |",
            "| a | 1 | 1 | 4 |\n|-|-|-|-|\n| b (crashed) | 1 |\n| c |",
            "- a: 1 1 4\n- b: 1, crashed\n- c:",
        ],
    );
}

#[test]
fn commands_gaps_and_settings_have_several_spellings() {
    assert_same(
        "term: 8\nfirst index: 10\na: 3(x=1) _ 4, leader\nb: ?\n",
        &[
            "index: 10 11 12 / a: 3:x=1 - 4, leader of term 8 / b: unknown",
            "first_index = 10 / a: 3[x=1],,4 leader / b: ? / Term 8",
            "term: 8\n| Server | 10 | 11 | 12 |\n|-|-|-|-|\n| a, leader | 3 x=1 | | 4 |\n| b | ? | ? | ? |",
        ],
    );
}

#[test]
fn an_error_names_its_line() {
    for line in [
        "b: 1 x",
        "b: 0",
        "b: -1",
        "b: 1.5",
        "b: 1114455",
        "a: 1",
        ": 1",
        "1 1 4",
        "b: 1 ?",
        "b: 1(x",
        "b: 1, leader",
        "b: 1, crashed 8",
        "term: x",
        "first index: 0",
        "hello",
        "commitIndex: 2",
        "b: (1,1) (2,1)",
    ] {
        let read = format!("a: 1, leader\n\n{line}").parse::<Table>();
        assert_eq!(read.map_err(|error| error.line), Err(3), "{line}");
    }
}

#[test]
fn titles_and_damaged_headings_are_not_read_as_logs() {
    for text in [
        "Figure 7\na: 1",
        "Logs,,\nserver,1,2\na,1,1",
        "| Server | Term | Log |\n|-|-|-|\n| a | 1 | 1 1 |",
        "server,,2\na,1,1",
        "Figure 7\n| | 1 |\n|-|-|\n| a | 1 |",
    ] {
        assert!(text.parse::<Table>().is_err(), "{text}");
    }
}

#[test]
fn names_stay_text() {
    for name in [
        "007",
        "1e3",
        "leader",
        "Server 1",
        "host:80",
        "#1",
        "(a)",
        "节点",
        "<b>&\"x\"</b>",
        "{name}",
    ] {
        let read = table(&format!("{name}: 1(<i>)"));
        assert_eq!(table(&read.to_string()), read);
        let picture = svg(
            &read,
            Some(&read.answers(STEPS_MAX)),
            &Colours::of(false),
            "en",
            &Text::english,
        );
        let document = roxmltree::Document::parse(&picture).unwrap();
        for text in [name, "<i>"] {
            assert!(
                document.descendants().any(|node| node.text() == Some(text)),
                "{text}"
            );
        }
    }
}

#[test]
fn a_first_log_without_numbers_is_no_heading_above_numbered_replicas() {
    for first in ["a: empty", "Server A: empty", "a: empty, crashed"] {
        for second in ["1: empty, leader", "1: 1 1", "1: 1 1 2"] {
            let text = format!("{first}\n{second}\n");
            assert_eq!(table(&text).to_string(), text);
        }
    }
    assert_eq!(table("Server A: / 1: 1 1").rows[0].name, "Server A");
    assert_eq!(
        table("slot: leader follower / 1 1 1 / 2 2 1"),
        table("leader: 1 2 / follower: 1 1")
    );
    for heading in ["index: leader follower", "leader: follower:"] {
        assert_eq!(
            table(&format!("{heading} / 1: 1 1 / 2: 2 1")),
            table("leader: 1 2 / follower: 1 1")
        );
    }
}

#[test]
fn random_text_is_refused_or_survives_writing_and_answering() {
    let pieces = [
        "\na: ", "\nb:", "\n", " 1", " 1", " 2", "3", " ", ",", "|", "\t", "(", ")", "[", "\"",
        ":", "-", "_", "?", "é←", "term", " leader", "index", "T", ".", "，", "│", "&", "\\\\",
        "#", "<",
    ];
    for seed in seeds(0..200) {
        let rng = &mut Pcg32::new(seed, 3);
        for length in (1..12).cycle().take(33) {
            let text: String = (0..length).map(|_| pick(rng, &pieces)).collect();
            if let Ok(read) = text.parse::<Table>() {
                assert_eq!(read.to_string().parse().as_ref(), Ok(&read), "{text:?}");
                sentences(&read, &read.answers(STEPS_MAX));
            }
        }
    }
}

#[test]
fn a_table_from_javascript_may_lack_its_undefined_fields() {
    let json = r#"{"first_index": 1, "rows": [
        {"name": "a", "log": [null, {"term": 2}], "crashed": false, "leader": false},
        {"name": "b", "crashed": false, "leader": false}]}"#;
    let read: Table = raftarium_runs::document::read_request(json).unwrap();
    assert_eq!(read, table("a: _ 2 / b: ?"));
}
