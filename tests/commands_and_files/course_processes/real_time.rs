//! `examples/course_replica.rs` with a test file of each family.

use serde_json::{Value, json};

use super::{folder, judge, run_in};
use crate::example::example;

/// Returns a test file with these fields. By default it has 200 requests in 8 seconds, half of them puts.
fn plan(seed: u64, fields: &Value) -> Value {
    let mut file = json!({
        "seed": seed,
        "lifetime": 8,
        "replicas": 5,
        "requests": 200,
        "mix": 0.5,
        "start_wait": 3,
        "end_wait": 3,
        // Such a short run has no leader for much of its time, and the waiting requests are batched.
        "tests": { "maximum_get_generation_fail_fraction": 1, "maximum_appends_batched_fraction": 0.9 },
    });
    for (name, value) in fields.as_object().expect("it is an object") {
        file[name] = value.clone();
    }
    file
}

/// Returns a test file of each family, with the number of requests that may stay unanswered because they went
/// to a killed replica.
fn plans() -> [(&'static str, Value, u64); 7] {
    // Without a split vote, an election takes up to 2.4 s, and the new leader delays some gets for 2 s more.
    // It needs time to answer them before the next kill, and before the run's end.
    let leaders = json!([
        { "type": "kill_leader", "time": 1 },
        { "type": "kill_leader", "time": 7 },
    ]);
    let leaders = json!({ "events": leaders, "end_wait": 6 });
    let followers = json!([
        { "type": "kill_non_leader", "time": 1 },
        { "type": "kill_non_leader", "time": 4 },
    ]);
    let easy = json!([{ "type": "part_easy", "time": 1 }, { "type": "part_end", "time": 6 }]);
    // With this seed, at least one of the two partitions separates the leader from the majority.
    let hard = json!([
        { "type": "part_hard", "time": 1 },
        { "type": "part_end", "time": 4 },
        { "type": "part_hard", "time": 5 },
        { "type": "part_end", "time": 8 },
    ]);
    let advanced = json!([
        { "type": "kill_non_leader", "time": 1 },
        { "type": "part_easy", "time": 2 },
        { "type": "part_end", "time": 5 },
        { "type": "kill_leader", "time": 6 },
        { "type": "part_hard", "time": 9 },
        { "type": "part_end", "time": 10 },
    ]);
    let advanced = json!({ "drops": 0.3, "events": advanced, "lifetime": 12, "end_wait": 6 });
    [
        ("simple", plan(1, &json!({})), 0),
        ("unreliable", plan(2, &json!({ "drops": 0.15 })), 0),
        ("crash leaders", plan(3, &leaders), 10),
        (
            "crash followers",
            plan(4, &json!({ "drops": 0.05, "events": followers })),
            10,
        ),
        ("partition easy", plan(5, &json!({ "events": easy })), 0),
        (
            "partition hard",
            plan(6, &json!({ "events": hard, "end_wait": 5 })),
            0,
        ),
        ("advanced", plan(7, &advanced), 20),
    ]
}

/// All files run at once in one test, since they mostly wait. Under Wine, seven clusters at once need a second for an answer.
#[test]
#[ignore = "depends on real time"]
fn files_of_each_family_go_well() {
    let judged = judge("families", &plans().map(|(name, file, _)| (name, file)))
        .args([
            "--threads",
            if cfg!(windows) { "1" } else { "7" },
            "--wait",
            "60",
            "--json",
            "--out",
            "run.html",
            "--",
        ])
        .arg(example("course_replica"))
        .output()
        .expect("it can be started");
    let said = String::from_utf8_lossy(&judged.stdout);
    assert_eq!(said.lines().count(), 7, "{judged:?}");
    let mut excused = Vec::new();
    for ((name, _, unanswered_max), line) in plans().into_iter().zip(said.lines()) {
        let told: Value = line.parse().expect("it is JSON");
        let run = run_in(&folder("families").join(format!("run-{name}.html")));
        if has_lost_an_ok_to_a_fault(&run) {
            excused.push(name);
            continue;
        }
        assert_eq!(told["passed"], true, "{line}");
        let count = |name: &str| {
            told["outcomes"][0]["tally"][name]
                .as_u64()
                .expect("it is counted")
        };
        assert_eq!((count("duplicates"), count("failed")), (0, 0), "{line}");
        assert_eq!(count("gets") + count("puts"), 200, "{line}");
        assert!(
            count("gets_answered") + count("puts_answered") + unanswered_max >= 200,
            "{line}"
        );
        // When a third of the messages are lost, the last message before a kill may name no leader.
        assert!(
            count("events_skipped") <= u64::from(name == "advanced"),
            "{line}"
        );
        only_the_killed_owe_answers(name, &run);
        if name == "simple" {
            // An idle machine needs 650 to 900 messages.
            assert!(count("total_msgs") < 1_500, "{line}");
            assert_eq!(run["lines"], json!([]));
        }
    }
    assert!(excused.len() <= 3, "too little was tested: {excused:?}");
    assert_eq!(judged.status.success(), !said.contains(r#""passed":false"#));
}

/// True if the run ended because a get saw a put that has no `ok`, and a fault hit the replica that had the put
/// while the put was open. The course fails such a run, although no replica can prevent it.
fn has_lost_an_ok_to_a_fault(run: &Value) -> bool {
    let failure = &run["failure"];
    let title = failure["title"].as_str().unwrap_or_default();
    if !title.ends_with("before its put was answered") {
        return false;
    }
    let places = failure["contradicting"].as_array().expect("it is a list");
    let put = places
        .iter()
        .filter_map(|place| run.pointer(&format!("/operations/{place}")))
        .find(|operation| operation["outcome"] != "ok" && operation["asked"] != "get")
        .expect("one put has no answer");
    let faults = run["faults"].as_array().expect("it is a list");
    faults.iter().any(|fault| {
        let nodes = fault["nodes"].as_array().expect("it is a list");
        nodes.contains(&put["node"]) && fault["until_us"].as_u64() >= put["called_us"].as_u64()
    })
}

fn only_the_killed_owe_answers(name: &str, run: &Value) {
    let list = |name: &str| run[name].as_array().expect("it is a list").iter();
    for operation in list("operations").filter(|it| it["outcome"] != "ok") {
        let is_killed =
            list("faults").any(|it| it["kind"] == "kill" && it["nodes"][0] == operation["node"]);
        assert!(is_killed, "{name}: {operation}");
    }
}
