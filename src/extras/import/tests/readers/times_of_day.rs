//! The time of day at which an imported run begins.

use raftarium_import::{Form, time_of_day};
use serde_json::json;

use super::read;

fn start(form: Form, log: &str) -> Option<String> {
    read(form, log).time_of_day_us.map(time_of_day)
}

#[test]
fn the_time_of_day_is_the_one_that_the_log_writes() {
    let text = "8e9e05c52164694d became leader at term 2";
    for time in [
        "2026-01-01T01:02:03.450Z",
        "2026-01-01T01:02:03.450+08:00",
        "2026-01-01T01:02:03.450-0530",
        "[2026/01/01 01:02:03.450 +08:00]",
        "2026-01-01 01:02:03,450",
        "01:02:03.450",
        "1767229323.450",
    ] {
        let event = json!({"ts": time, "name": "BecomeLeader", "nid": "1", "role": "StateLeader", "state": {"term": 2}});
        for (form, log) in [
            (Form::EtcdLog, format!("{time} {text}")),
            (Form::EtcdLog, json!({"ts": time, "msg": text}).to_string()),
            (Form::EtcdTrace, event.to_string()),
            (Form::Lines, format!("{time} S1 becomes leader in T2")),
        ] {
            assert_eq!(start(form, &log).as_deref(), Some("01:02:03.450"), "{log}");
        }
    }
}

#[test]
fn other_times_are_not_taken_for_times_of_day() {
    for log in ["200000s S1 becomes leader in T2", "S1 becomes leader in T2"] {
        assert_eq!(start(Form::Lines, log), None);
    }
}

#[test]
fn a_time_after_midnight_names_its_day() {
    let run = read(Form::Lines, "23:59:59.5 S1 is idle\n00:00:01.5 S1 is idle");
    let end = run.time_of_day_us.map(|us| time_of_day(us + run.end_us));
    assert_eq!(end.as_deref(), Some("00:00:01.500 on day 2"));
}
