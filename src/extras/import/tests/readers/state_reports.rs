//! Logs with Raftarium's own `{"raft":…}` line.

use raftarium_import::Form;
use raftarium_judge::Run;
use serde_json::{Value, json};

use super::dialects::{has_note, refusal, reigns};
use super::{failure, file, read, read_all};

/// A report: its second, its replica, and its fields.
type Report = (u64, &'static str, Value);

/// Returns the reports of a run: n1 wins term 1 and falls silent, n2 wins term 2, and n1 restarts without its
/// commit index.
fn reports() -> Vec<Report> {
    vec![
        (
            0,
            "n1",
            json!({"term": 1, "role": "candidate", "vote": "n1", "log": []}),
        ),
        (
            0,
            "n2",
            json!({"term": 1, "role": "follower", "vote": "n1", "log": []}),
        ),
        (1, "n1", json!({"role": "leader", "log": [1]})),
        (1, "n2", json!({"log": [1]})),
        (2, "n1", json!({"commit": 1})),
        (
            5,
            "n2",
            json!({"term": 2, "role": "candidate", "vote": "n2"}),
        ),
        (
            5,
            "n3",
            json!({"term": 2, "role": "follower", "vote": "n2", "log": []}),
        ),
        (6, "n2", json!({"role": "leader"})),
        (
            20,
            "n1",
            json!({"term": 1, "role": "follower", "vote": "n1", "commit": 0, "log": [1]}),
        ),
    ]
}

fn in_one_file(reports: &[Report]) -> String {
    let line = |(second, node, raft): &Report| {
        format!("2025/03/01 10:00:{second:02} {{\"raft\":{raft},\"node\":\"{node}\"}}\n")
    };
    reports.iter().map(line).collect()
}

pub(super) fn sample() -> String {
    in_one_file(&reports())
}

fn with(more: &[Report]) -> Run {
    read(
        Form::StateReports,
        &in_one_file(&[&reports(), more].concat()),
    )
}

#[test]
fn state_reports_give_reigns_and_a_restart_breaks_no_rule() {
    let run = with(&[]);
    assert_eq!(reigns(&run), ["n1 1 1000..5000", "n2 2 6000.."]);
    assert_eq!(failure(&run), "");
    assert!(run.lines.is_empty() && run.states.iter().any(|state| state.log.is_some()));
}

#[test]
fn a_broken_rule_fails_the_run_at_the_time_of_the_report() {
    let run = with(&[(21, "n3", json!({"vote": "n1"}))]);
    assert_eq!(
        failure(&run),
        "n3 voted for n1 in term 2 at 21.000 s, though it had voted for n2 in term 2 at 5.000 s"
    );
}

#[test]
fn files_without_times_or_names_are_named_by_their_own_votes() {
    let files = [("a", "n1"), ("b", "n2"), ("c", "n3")].map(|(name, node)| {
        let own = reports().into_iter().filter(|report| report.1 == node);
        file(
            name,
            own.map(|(_, _, raft)| json!({"raft": raft}).to_string())
                .collect::<Vec<_>>()
                .join("\n"),
        )
    });
    let run = read_all(Form::StateReports, &files);
    assert_eq!(run.nodes, ["c", "n1", "n2"]);
    assert_eq!((run.reigns().len(), failure(&run)), (2, ""));
}

#[test]
fn a_missing_majority_is_undecided_because_logs_may_be_missing() {
    let run = with(&[(
        21,
        "n3",
        json!({"term": 3, "role": "leader", "vote": "n3", "log": [1]}),
    )]);
    assert_eq!(failure(&run), "");
    assert!(run.undecided);
    assert!(run.why_undecided.is_some_and(|why| why.contains("n3")));
}

#[test]
fn a_second_run_in_the_file_is_not_taken_for_lost_terms() {
    let fresh = |node| (30, node, json!({"term": 0, "role": "follower", "log": []}));
    let run = with(&[fresh("n1"), fresh("n2"), fresh("n3")]);
    assert_eq!(failure(&run), "");
    assert!(run.undecided);
    assert!(failure(&with(&[fresh("n3")])).contains("term 0"));
}

#[test]
fn reports_that_cannot_be_judged_are_refused_with_the_cause() {
    let unnamed = "{\"raft\":{\"term\":2}}\n{\"raft\":{\"term\":1}}";
    assert!(refusal(unnamed).contains("add \"id\" to each"));
    assert!(refusal("{\"raft\":{\"role\":\"boss\"}}\n").contains("\"role\" must be"));
}

#[test]
fn the_reports_in_a_store_of_maelstrom_are_judged() {
    let log = |vote: &str| {
        format!(
            "{}\n",
            json!({"raft": {"term": 2, "role": "follower", "vote": vote}})
        )
    };
    let files = [
        file("run/node-logs/n0.log", log("n0") + &log("n1")),
        file("run/node-logs/n1.log", log("n1")),
    ];
    let run = read_all(Form::Maelstrom, &files);
    assert!(
        failure(&run).starts_with("n0 voted for n1 in term 2"),
        "{}",
        failure(&run)
    );
}

#[test]
fn logs_named_like_maelstroms_beside_a_history_are_no_store() {
    let log = "2025/03/01 10:00:00.000 {\"raft\":{\"term\":1,\"role\":\"leader\"}}\n";
    let history = "{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value nil}";
    let run = read_all(
        Form::History,
        &[file("n1.log", log), file("history.edn", history)],
    );
    assert!(has_note(&run, "both need times with a unit"));
}

#[test]
fn the_tests_in_the_output_of_go_test_are_judged_apart() {
    let test = |name: &str, leader: &str, end: &str| {
        let report = json!({"raft": {"id": leader, "term": 1, "role": "leader"}});
        format!("=== RUN   {name}\n{report}\n{end}: {name} (1.00s)\n")
    };
    let log = test("TestOne", "S0", "--- PASS")
        + &test("TestTwo", "S1", "    two_test.go:9: no agreement\n--- FAIL");
    let run = read(Form::StateReports, &log);
    assert_eq!(
        (&run.nodes, failure(&run)),
        (&vec!["S1".to_owned()], "The log says: no agreement")
    );
}
