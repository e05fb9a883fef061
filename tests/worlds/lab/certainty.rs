//! Tests finding the moment from which a failure was certain, in worlds where the answer follows from the
//! script.

use raftarium_instruments::certainty::{CertaintyReport, certainty};
use raftarium_runs::document::read_request;
use raftarium_sim::scenario::Scenario;
use raftarium_sim::{Moment, Recording};
use serde_json::{Value, json};

fn traced(scenario: &str, until_us: u64, outcome: &Value, keep_actions: bool) -> CertaintyReport {
    let recording = Recording::untouched(Scenario::from_json(scenario).unwrap());
    let mut world = recording.beginning().unwrap();
    world.run_until(until_us);
    let order = json!({
        "recording": recording, "at": Moment::of(&world), "outcome": outcome,
        "futures": 20, "keep_actions": keep_actions,
    });
    certainty(&read_request(&order.to_string()).unwrap(), |_| {}).unwrap()
}

#[test]
fn a_broken_property_is_certain_from_the_action_that_causes_it() {
    let behind = r#"{ "replicas": 3, "flaw": "keeps-conflicts", "actions": [
        { "at_us": 10000, "do": { "time_out": { "replica": 1 } } },
        { "at_us": 200000, "do": { "isolate": { "replica": 1 } } },
        { "at_us": 200000, "do": { "mislead": { "client": 1, "replica": 1 } } },
        { "at_us": 200000, "do": { "request": { "operation": { "get": { "key": "x" } } } } },
        { "at_us": 999999, "do": { "heal_all": {} } }] }"#;
    let report = traced(
        behind,
        2_000_000,
        &json!({ "goal": { "broken": "any" } }),
        false,
    );
    assert_eq!(report.certain.unwrap().at.at_us, 999_999);
    assert_eq!(report.points[0].failed, 0);
    assert!(report.points.is_sorted_by_key(|it| it.at));
}

#[test]
fn an_election_is_lost_from_the_cut_on_or_all_along_if_the_cut_is_sure_to_come() {
    let cut_off = r#"{ "replicas": 3, "actions": [
        { "at_us": 50000, "do": { "time_out": { "replica": 1 } } },
        { "at_us": 55555, "do": { "isolate": { "replica": 1 } } }] }"#;
    let lost = json!({ "lost_election": { "replica": 1, "term": 1 } });
    let report = traced(cut_off, 400_000, &lost, false);
    let certain = report.certain.unwrap();
    assert_eq!((certain.at.at_us, certain.tried), (55_555, 20));
    let before = report.points.iter().rfind(|it| it.at < certain.at).unwrap();
    assert_eq!(
        (before.at.events + 1, before.failed),
        (certain.at.events, 0)
    );
    assert_eq!(
        traced(cut_off, 400_000, &lost, true)
            .certain
            .unwrap()
            .at
            .events,
        0
    );
}

#[test]
fn where_chance_decides_some_futures_fail_and_others_do_not() {
    // The first timers are drawn with the world. Later ones are not, so either follower may succeed R1.
    let crash = r#"{ "replicas": 3, "actions": [
        { "at_us": 10000, "do": { "time_out": { "replica": 1 } } },
        { "at_us": 200000, "do": { "crash": { "replica": 1 } } }] }"#;
    let won = json!({ "goal": { "event": "leader_elected", "replica": 2 } });
    let first = traced(crash, 600_000, &won, true).points[0];
    assert!((4..17).contains(&first.failed), "{first:?}");
}
