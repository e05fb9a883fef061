//! `raftarium run` explains a run in words.

use serde_json::Value as Json;

use super::{file, raftarium, stdout, text};
use crate::program::raftarium_in;

/// Returns what `run` prints for a scenario that follows a public bug report.
fn run_report(name: &str, options: &[&str]) -> String {
    let path = format!("tests/worlds/why/reports/{name}.json");
    stdout(&raftarium(&[&["run", &path], options].concat())).to_owned()
}

fn json_lines(output: &str) -> Vec<Json> {
    let parse = |line| serde_json::from_str(line).expect("each line is JSON");
    output.lines().map(parse).collect()
}

const TWO_GONE: &str = "dragonboat-150-two-of-three-gone-for-good";
const LOST_ENTRIES: &str = "etcd-10166-follower-loses-acknowledged-entries";
const OLD_REPLY: &str = "raft-rs-571-old-answer-after-coming-back-empty";

#[test]
fn a_refused_action_is_printed_in_words_with_its_reason() {
    let action = "change the voters to R1";
    let reason = "the membership can't change now: the change of entry 3 is under way";
    let said = run_report(TWO_GONE, &["--until", "3"]);
    let line = format!("could not be done: {action} ({reason})\n");
    assert!(said.contains(&line), "{said}");
    assert!(!said.contains('{'), "{said}");
    assert!(said.contains("committed 2, 1 key\n"), "{said}");
    assert!(said.contains("1 election won"), "{said}");

    let lines = json_lines(&run_report(TWO_GONE, &["--until", "3", "--json"]));
    let skipped = lines.iter().find(|it| it["what"]["skipped"].is_object());
    let skipped = skipped.expect("one action is refused");
    assert_eq!(skipped["action"], action);
    assert_eq!(skipped["reason"], reason);
}

#[test]
fn a_role_that_no_replica_has_is_named_in_the_reason() {
    let scenario = r#"{"actions": [{"at_us": 0, "do": {"crash": {"replica": "leader"}}}]}"#;
    let scenario = file("no-leader-yet.json", scenario);
    let ran = raftarium(&["run", text(&scenario), "--until", "0.1"]);
    let line = "could not be done: crash the leader (no replica matches \"leader\")";
    assert!(stdout(&ran).contains(line), "{}", stdout(&ran));
}

#[test]
fn quiet_leaves_out_ordinary_requests_and_nothing_else() {
    let all = run_report(LOST_ENTRIES, &["--until", "2"]);
    let quiet = run_report(LOST_ENTRIES, &["--until", "2", "--quiet"]);
    let is_request = |line: &&str| line.contains(" put ") || line.contains(" redirects ");
    let (requests, others): (Vec<_>, Vec<_>) = all.lines().partition(is_request);
    assert!(requests.len() > 30, "{all}");
    assert_eq!(quiet.lines().collect::<Vec<_>>(), others);
}

#[test]
fn a_redirect_is_printed_between_the_request_and_its_answer() {
    let output = raftarium(&["run", "replicated-put", "--until", "0.9"]);
    let said = stdout(&output);
    let place = |words| said.find(words).expect(said);
    assert!(
        place("let C1 put") < place("R5 redirects C1 to R3"),
        "{said}"
    );
    assert!(place("R5 redirects C1 to R3") < place("written after"));
    assert_eq!(said.matches("redirects").count(), 1, "{said}");
}

#[test]
fn a_redirect_of_the_only_attempt_is_printed_once_and_not_as_giving_up() {
    let scenario = r#"{"replicas": 3, "clients": {"attempts_max": 1}, "protocol": {"request_wait_us": 0},
        "actions": [{"at_us": 0, "do": {"request": {"operation": {"get": {"key": "x"}}}}}]}"#;
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("a.json"), scenario).unwrap();
    let output = raftarium_in(folder.path(), &["run", "a.json", "--until", "0.1"]);
    let said = stdout(&output);
    assert_eq!(said.matches("redirects C1").count(), 1, "{said}");
    assert!(!said.contains("gives up"), "{said}");
}

#[test]
fn a_follower_with_less_than_it_acknowledged_is_explained() {
    for (name, log, last_index) in [
        (LOST_ENTRIES, "ends at entry 15", 15),
        (OLD_REPLY, "is empty", 0),
    ] {
        let said = run_report(name, &["--until", "3", "--quiet"]);
        let warning = format!("STRANDED: R3 has acknowledged entry 20 to R1, but its log {log}.");
        // The warning is printed when the follower becomes stranded, and again with the summary.
        assert_eq!(said.matches(&warning).count(), 2, "{said}");
        assert!(said.contains("A new term repairs R3"), "{said}");
        assert!(said.contains("0 keys, stranded\n"), "{said}");
        assert!(!said.contains("its fault"), "{said}");

        let lines = json_lines(&run_report(name, &["--until", "3", "--json"]));
        let stranded = &lines.last().expect("there is a summary")["stranded"][0];
        assert_eq!(stranded["replica"], 3);
        assert_eq!(stranded["match_index"], 20);
        assert_eq!(stranded["last_index"], last_index);
    }
}

#[test]
fn a_candidate_that_catches_up_is_said_to_depart_from_the_paper() {
    let scenario = include_str!("stale-candidate-wins.json");
    let run = |name, scenario: &str, option| {
        stdout(&raftarium(&["run", text(&file(name, scenario)), option])).to_owned()
    };
    let said = run("catches-up.json", scenario, "--quiet");
    let note = "R3 catches up from R2 as a candidate in term 3. This is not in the paper";
    let (_, after) = said.split_once(note).expect(&said);
    assert!(
        after.contains("R3 leads") && !after.contains("catches up"),
        "{said}"
    );

    let lines = json_lines(&run("catches-up.json", scenario, "--json"));
    let fetch = &lines.last().expect("there is a summary")["candidate_fetches"][0];
    assert_eq!([&fetch["replica"], &fetch["from"]], [3, 2]);

    let paper = scenario.replace(r#""candidates_catch_up": true,"#, "");
    let said = run("stays-behind.json", &paper, "--quiet");
    assert!(
        !said.contains("R3 leads") && !said.contains("catches up"),
        "{said}"
    );
}

#[test]
fn the_note_on_catching_up_names_the_fix_that_pre_vote_lacks() {
    let pre_vote = r#""protocol": {"pre_vote": true},"#;
    let with_fix = format!(r#"{pre_vote} "rules": ["minority-keeps-term"],"#);
    for (fields, is_named) in [("", false), (pre_vote, true), (&with_fix, false)] {
        let scenario = include_str!("stale-candidate-wins.json");
        let scenario = scenario.replacen('{', &format!("{{{fields}"), 1);
        let scenario = file("lacks-fix.json", scenario.as_str());
        let output = raftarium(&["run", text(&scenario), "--quiet"]);
        let said = stdout(&output);
        let note = said.lines().find(|line| line.contains("catches up"));
        assert_eq!(note.expect(said).contains("minority-keeps-term"), is_named);
    }
}

/// Returns what `run` prints when R1 leads, and these actions follow.
fn run_led(name: &str, actions: &str) -> String {
    let first = r#"{"at_us": 1000, "do": {"time_out": {"replica": 1}}}"#;
    let scenario = format!(r#"{{"replicas": 3, "spares": 1, "actions": [{first}, {actions}]}}"#);
    let scenario = file(name, scenario.as_str());
    stdout(&raftarium(&["run", text(&scenario), "--until", "2"])).to_owned()
}

#[test]
fn a_removed_leader_commits_before_it_steps_down() {
    let said = run_led(
        "removed-leader.json",
        r#"{"at_us": 200000, "do": {"change_membership": {"voters": [2, 3]}}}"#,
    );
    let place = |words| said.find(words).expect(&said);
    assert!(place("R1 commits the configuration") < place("R1 steps down"));
    assert!(!said.contains("must be repeated"), "{said}");
}

#[test]
fn a_change_that_ends_with_its_leader_leaves_a_learner() {
    let said = run_led(
        "lost-change.json",
        r#"{"at_us": 100000, "do": {"crash": {"replica": 4}}},
           {"at_us": 200000, "do": {"change_membership": {"voters": [1, 2, 3, 4]}}},
           {"at_us": 400000, "do": {"crash": {"replica": 1}}},
           {"at_us": 500000, "do": {"restart": {"replica": 4}}}"#,
    );
    assert!(said.contains("the change must be repeated"), "{said}");
    assert!(said.contains("R4 running, learner"), "{said}");
}
