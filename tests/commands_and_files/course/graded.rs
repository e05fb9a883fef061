//! Tests a run that is prepared for watching: its totals at each moment, and its clients' messages.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_course::{GradedRun, Grading, MessageType};
use raftarium_runs::test_file::{Settings, shipped};
use raftarium_sim::Timeline;
use raftarium_sim::notice::{AttemptEnd, TraceEvent};
use serde_json::Value;

fn graded(name: &str, json: &str) -> GradedRun {
    let scenario = Settings::default().graded_scenario(json, name);
    let grading = Grading::new(scenario.expect("it is valid"), None);
    grading
        .and_then(Grading::finish)
        .expect("the settings are valid")
}

fn built_in(name: &str) -> GradedRun {
    let found = shipped().iter().find(|(known, _)| *known == name);
    graded(name, found.expect("it ships").1)
}

/// Three of the five replicas die, so requests wait, and are redirected without a leader's name.
const NO_QUORUM: &str = r#"{"lifetime": 10, "replicas": 5, "requests": 50, "events": [
    {"type": "kill_non_leader", "time": 2}, {"type": "kill_non_leader", "time": 2},
    {"type": "kill_non_leader", "time": 2}]}"#;

#[test]
fn the_totals_are_those_of_the_replayed_moment() {
    for graded in [built_in("crash-leader"), graded("", NO_QUORUM)] {
        let mut timeline = Timeline::follow(graded.recording).expect("it can be followed");
        while timeline.world().events() < graded.end.events {
            timeline.step().expect("it can be replayed");
            let world = timeline.world();
            let next = graded
                .totals
                .partition_point(|it| it.events <= world.events());
            let totals = graded.totals[next - 1].totals;
            let counters = world.counters();
            assert_eq!(totals.total_msgs, counters.replica_messages);
            assert_eq!(u64::from(totals.redirects), counters.redirected_operations);
            assert_eq!((totals.duplicates, counters.abandoned_operations), (0, 0));
        }
    }
}

#[test]
fn a_waiting_request_is_a_failure_only_at_the_end() {
    let graded = graded("", NO_QUORUM);
    assert!(graded.totals.iter().all(|it| it.totals.failures == 0));
    let failures = graded.final_totals.failures;
    assert!(failures > 10, "{failures}");
    assert_eq!(graded.row.cells[1].value, failures.to_string());
    assert_eq!((graded.limits, graded.built_in), (Vec::new(), None));
}

#[test]
fn each_attempt_has_a_new_id_and_its_reply_goes_back_to_its_client() {
    let graded = built_in("advanced-all");
    let mut requests = BTreeMap::new();
    let mut clients = BTreeSet::new();
    let mut leaders: BTreeMap<String, Value> = BTreeMap::new();
    for message in &graded.messages {
        let json: Value = serde_json::from_str(&message.json).expect("it is JSON");
        let id = json["MID"].as_str().expect("it has an id").to_owned();
        assert_eq!(id.len(), 16);
        if matches!(message.kind, MessageType::Put | MessageType::Get) {
            assert!(json["key"].is_string());
            assert_eq!(json["value"].is_string(), json["type"] == "put");
            // A hard partition makes the clients forget the leader.
            let heard = leaders.get(&json["src"].to_string());
            assert!(json["leader"] == "FFFF" || Some(&json["leader"]) == heard);
            clients.insert(json["src"].as_str().expect("it is text").to_owned());
            assert_eq!(requests.insert(id, json), None);
        } else {
            let request = &requests[&id];
            assert_eq!(
                (&json["src"], &json["dst"]),
                (&request["dst"], &request["src"])
            );
            let has_value = json["type"] == "ok" && request["type"] == "get";
            assert_eq!(json["value"].is_string(), has_value);
            leaders.insert(json["dst"].to_string(), json["leader"].clone());
        }
    }
    // The course gives these ids to the clients of five replicas.
    let eight = (0x15..=0x1C).map(|id| format!("{id:04X}"));
    assert_eq!(clients, eight.collect());
}

#[test]
fn a_request_names_no_leader_once_that_leader_is_dead() {
    let mut named = BTreeMap::new();
    let mut forgotten = 0;
    for message in built_in("crash-leader").messages {
        let json: Value = serde_json::from_str(&message.json).expect("it is JSON");
        if !matches!(message.kind, MessageType::Put | MessageType::Get) {
            named.insert(json["dst"].to_string(), json["leader"].clone());
        } else if json["leader"] == "FFFF" {
            let heard = named.get(&json["src"].to_string());
            forgotten += usize::from(heard.is_some_and(|leader| leader != "FFFF"));
        } else {
            assert_eq!(json["leader"], json["dst"], "{json}");
        }
    }
    assert_eq!(forgotten, 1_222);
}

#[test]
fn a_redirect_names_the_leader_in_its_notice_and_in_its_json() {
    let graded = built_in("simple-reads");
    let mut messages = graded.messages.iter();
    let redirect = messages.find(|it| it.kind == MessageType::Redirect);
    let redirect = redirect.expect("a client begins without a leader");
    let mut world = graded
        .recording
        .replay(redirect.event)
        .expect("it can be replayed");
    let notice = world.take_notices().pop().expect("the event has a notice");
    let leader = world.view().leader.expect("there is one");
    let TraceEvent::GaveUp {
        cause: AttemptEnd::Redirect { leader: named, .. },
        ..
    } = notice.what
    else {
        panic!("{notice:?}");
    };
    assert_eq!(named, Some(leader));
    let json: Value = serde_json::from_str(&redirect.json).expect("it is JSON");
    assert_eq!(json["leader"], format!("{:04X}", leader.0 - 1));
}
