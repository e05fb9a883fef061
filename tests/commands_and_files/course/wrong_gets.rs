//! Checks that our replica is graded by the course's rule for a get.
//!
//! The count here shares no code with the grading. It reads only the clients' JSON, as the course's simulator does.
//! `-- --nocapture` prints the counts of each test.

use std::collections::BTreeMap;

use raftarium_course::{GradedRun, Grading, Standing};
use raftarium_runs::test_file::{Settings, shipped};
use serde_json::{Value, json};

use super::course;
use crate::seeds::seeds;

const ADVANCED_ALL: &str = "../../../src/runs/test_file/shipped/160-advanced-all.json";

/// Each of the course's clients keeps the value of a put when its `ok` arrives, and compares the `ok` of a get with
/// the value that it has then.
fn count_wrong_gets(graded: &GradedRun) -> usize {
    let mut requests = BTreeMap::new();
    let mut items = BTreeMap::new();
    let mut wrong = 0;
    for message in &graded.messages {
        let json: Value = serde_json::from_str(&message.json).expect("it is JSON");
        let id = json["MID"].to_string();
        if json["type"] == "get" || json["type"] == "put" {
            requests.insert(id, json);
            continue;
        }
        let request = requests.remove(&id).expect("each reply has a request");
        if json["type"] != "ok" {
            continue;
        }
        let item = (json["dst"].to_string(), request["key"].to_string());
        if request["type"] == "put" {
            items.insert(item, request["value"].clone());
        } else if items[&item] != json["value"] {
            wrong += 1;
        }
    }
    assert!(!items.is_empty(), "the JSON has acknowledged puts");
    wrong
}

/// Grades a built-in test as the page does, and compares its verdict with the count. Returns the count.
fn check(name: &str, seed: u64) -> usize {
    let (_, json) = shipped().iter().find(|it| it.0 == name).expect("it ships");
    let scenario = Settings::default().graded_scenario(json, name);
    let grading = Grading::new(scenario.expect("it is valid"), Some(seed));
    let graded = grading
        .and_then(Grading::finish)
        .expect("the settings are valid");
    let wrong = count_wrong_gets(&graded);
    let row = graded.row;
    let remark = row.remarks.iter().find(|it| it.contains("wrong get"));
    let context = format!("{name}, seed {seed}, {wrong} wrong gets: {row:?}");
    if wrong == 0 {
        assert_eq!(remark, None, "{context}");
    } else {
        assert_eq!(row.standing, Standing::Failed, "{context}");
        let count = format!(" {wrong} wrong get");
        assert!(remark.is_some_and(|it| it.contains(&count)), "{context}");
    }
    wrong
}

#[test]
fn the_verdict_of_each_built_in_test_agrees_with_a_count_in_its_json() {
    for (name, _) in shipped() {
        let counts: Vec<usize> = seeds(1..3).map(|seed| check(name, seed)).collect();
        println!("{name}: {counts:?}");
    }
}

/// In this run, a new leader commits puts that the old leader never answered.
#[test]
fn gets_that_see_unacknowledged_puts_fail_a_linearizable_run() {
    assert_eq!(check("advanced-all", 13), 27);
    let (code, printed) = course(&[ADVANCED_ALL, "--seeds=13..14", "--json"]);
    let printed: Value = serde_json::from_str(&printed).expect("it is JSON");
    assert_eq!((code, &printed["passed"]), (Some(1), &json!(false)));
    let fault = json!({ "gets": 27, "before_acknowledgement": 27, "is_linearizable": true });
    assert_eq!(
        printed["outcomes"][0]["faults"],
        json!([{ "wrong_values": fault }])
    );
}
