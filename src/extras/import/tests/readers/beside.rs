//! The logs of replicas, given together with the history of their clients.

use raftarium_import::Form;
use raftarium_judge::Run;
use raftarium_judge::run::Lost;
use serde_json::json;

use super::{LOG, failure, file, leaders, lost, read, read_all, traces};

/// Returns a history with a write that starts at `ms`, and a read 10 ms later that misses the write. `time`
/// formats a number of milliseconds.
fn stale(ms: u64, time: impl Fn(u64) -> serde_json::Value) -> String {
    let row = |client, op, value: Option<u8>, ms| {
        let (start, end) = (time(ms), time(ms + 5));
        json!({"client": client, "op": op, "key": "x", "value": value, "start_ms": start, "end_ms": end})
    };
    let (write, read) = (row("a", "put", Some(1), ms), row("b", "get", None, ms + 10));
    format!("{write}\n{read}")
}

fn both(form: Form, log: &str, history: &str) -> Run {
    read_all(form, &[file("run/log", log), file("run/history", history)])
}

fn has_note(run: &Run, words: &str) -> bool {
    run.notes.iter().any(|it| it.contains(words))
}

#[test]
fn a_trace_and_a_history_show_leaders_losses_and_the_wrong_answer() {
    let history = stale(40, |ms| json!(1_740_000_000_000 + ms));
    let run = both(Form::EtcdTrace, &traces::etcd(), &history);
    assert_eq!(leaders(&run), [("1", 1, 0), ("2", 2, 50)]);
    assert_eq!(lost(&run), [("1", "2", Lost::Unknown)]);
    let steps = run.failure.iter().flat_map(|it| &it.steps);
    assert_eq!(
        steps
            .map(|it| (it.at_us / 1000, it.lane.map(|it| run.name(it))))
            .collect::<Vec<_>>(),
        [(45, Some("a")), (50, Some("2")), (55, Some("b"))]
    );
    assert_eq!(run.source, "run");
    assert!(!has_note(&run, "Left out") && !has_note(&run, "no clients"));
}

#[test]
fn log_lines_and_a_history_may_both_count_from_the_start() {
    let run = both(Form::Lines, LOG, &stale(1150, |ms| json!(ms)));
    let alone = read(Form::Lines, LOG);
    assert_eq!((leaders(&run), lost(&run)), (leaders(&alone), lost(&alone)));
    assert!(
        failure(&run).starts_with("the store told b at 1.165 s that key \"x\" does not exist"),
        "{}",
        failure(&run)
    );
    assert!(has_note(&run, "from the same moment"));
}

#[test]
fn a_log_in_local_time_meets_a_history_in_another_zone() {
    let log = "2025/03/01 18:00:01.000000 S0 becomes leader in term 1\n\
               2025/03/01 18:00:01.500000 S1 becomes leader in term 2";
    let on = |day| {
        stale(200, move |ms| {
            json!(format!("2025-03-{day}T10:00:01.{ms}Z"))
        })
    };
    let run = both(Form::Lines, log, &on("01"));
    assert!(has_note(&run, "differ by 480 minutes"));
    assert_eq!(run.failure.map(|it| it.at_us), Some(215_000));

    let apart = both(Form::History, log, &on("03"));
    assert!(apart.nodes.is_empty() && has_note(&apart, "don't overlap"));
}

#[test]
fn a_malformed_history_beside_a_trace_is_named_with_its_line() {
    let history = stale(40, |ms| json!(ms)).replace("get", "frobnicate");
    let run = both(Form::EtcdTrace, &traces::etcd(), &history);
    assert!(has_note(&run, "run/history: line 2: op: must be"));
    assert_eq!(leaders(&run).len(), 2);
}

#[test]
fn a_history_stays_with_the_trace_of_its_own_folder() {
    let history = stale(40, |ms| json!(1_740_000_000_000 + ms));
    let start = |id| json!({"ts": 1_740_000_000, "name": "InitState", "nid": id, "role": "StateFollower", "state": {"term": 0}});
    let founding = format!("{}\n{}\n{}", start("1"), start("2"), traces::etcd());
    let with = |name| {
        let traces = ["a/trace", "b/trace"].map(|it| file(it, founding.as_str()));
        let files = [&traces[..], &[file(name, history.as_str())]].concat();
        read_all(Form::EtcdTrace, &files).operations.len()
    };
    assert_eq!((with("a/history"), with("b/history")), (2, 0));
}
