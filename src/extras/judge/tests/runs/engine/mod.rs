//! Tests the judge in lock-step, against clusters that take a few lines of code.

mod requirements;
mod seeds;
mod timers;

use std::collections::VecDeque;

use raftarium_judge::compare::first_difference;
use raftarium_judge::engine::lock_step::{self, Nodes};
use raftarium_judge::engine::services::Services;
use raftarium_judge::engine::shrink::shrink;
use raftarium_judge::failure::Kind;
use raftarium_judge::run::{Failure, FaultKind, Lost};
use raftarium_judge::stages::Stage;
use raftarium_judge::{Allowed, Run, Said, Settings};
use serde_json::{Value as Json, json};

/// Nodes that answer `init` automatically, and pass every message, including `init`, to a function that
/// returns their output.
struct Scripted<F>(F, VecDeque<Json>);

impl<F: FnMut(usize, &Json) -> Vec<Json>> Nodes for Scripted<F> {
    fn start(&mut self, _: usize) {}

    fn kill(&mut self, _: usize) {}

    fn send(&mut self, node: usize, line: &str) {
        let message: Json = serde_json::from_str(line).expect("it is a message");
        if message["body"]["type"] == "init" {
            self.1
                .push_back(reply(&message, json!({ "type": "init_ok" })));
        }
        self.1.extend(self.0(node, &message));
        self.1.push_back(json!({ "done": true }));
    }

    fn hear(&mut self, _: usize) -> Option<Said> {
        Some(Said::Out(self.1.pop_front()?.to_string()))
    }
}

fn reply(message: &Json, mut body: Json) -> Json {
    body["in_reply_to"] = message["body"]["msg_id"].clone();
    json!({ "dest": message["src"], "body": body })
}

fn run(settings: &Settings, node: impl FnMut(usize, &Json) -> Vec<Json>) -> Run {
    lock_step::run(settings, &mut Scripted(node, VecDeque::new()))
        .expect("the run is never cancelled")
}

/// Returns a handler with one store that all nodes share, so that every answer is correct.
fn store() -> impl FnMut(usize, &Json) -> Vec<Json> {
    let mut store = Services::default();
    move |_, message| vec![reply(message, store.serve("", &message["body"]))]
}

/// Runs the shared store, applies `change` to each answer to a request of this type, and returns the failure.
fn tampered(kind: &str, change: impl Fn(&mut Json)) -> Failure {
    let mut store = store();
    let run = run(&Settings::new(1), |node, message| {
        let mut answers = store(node, message);
        if message["body"]["type"] == kind {
            change(&mut answers[0]);
        }
        answers
    });
    run.failure.expect("it is broken")
}

#[track_caller]
fn assert_fails_with(failure: &Failure, kind: Kind, words: &str) {
    assert!(
        failure.kind == kind && failure.what.contains(words),
        "{failure:?}"
    );
}

#[test]
fn a_correct_store_passes_and_a_seed_repeats_its_run() {
    let [one, again, other] = [1, 1, 2].map(|seed| run(&Settings::new(seed), store()));
    assert_eq!(one.failure, None);
    assert!(one.operations.len() > 100);
    assert_eq!(one, again);
    assert_eq!(first_difference(&one, &again), None);
    let difference = first_difference(&one, &other).expect("the clients differ");
    assert!(difference.starts_with("message 3 of n"), "{difference}");
}

#[test]
fn a_lost_write_is_reported_and_shrinks_to_one_key_without_faults() {
    let apart = |settings: &Settings| {
        let mut stores = [store(), store(), store()];
        run(settings, |node, message| stores[node](node, message))
    };
    let (settings, first) = (Settings::new(1), apart(&Settings::new(1)));
    let failure = first.failure.clone().expect("the stores differ");
    assert_fails_with(&failure, Kind::Linearizability, ", though n");
    let [.., newer, wrong] = failure.contradicting[..] else {
        panic!("{failure:?}");
    };
    assert_eq!(first.operations[wrong].ended_us, Some(failure.at_us));
    assert_ne!(first.operations[wrong].node, first.operations[newer].node);
    let requests = first.operations.len();
    let small = shrink(&settings, first, 1, |all| all.iter().map(apart).collect());
    assert_eq!((small.settings.keys, small.run.faults.len()), (1, 0));
    assert!(small.run.operations.len() * 10 < requests);
    assert_eq!(small.run, apart(&small.settings));
}

#[test]
fn wrong_answers_are_described_by_what_is_wrong_with_them() {
    let error = |code: u32| {
        move |it: &mut Json| {
            (it["body"]["type"], it["body"]["code"]) = ("error".into(), code.into());
        }
    };
    for (failure, words) in [
        (
            tampered("read", |it| it["body"]["value"] = 7.into()),
            "though no client ever wrote 7 there",
        ),
        (tampered("write", error(11)), "had been refused"),
        (tampered("read", error(20)), "does not exist, though"),
        (tampered("cas", error(22)), "had been refused"),
    ] {
        assert_fails_with(&failure, Kind::Linearizability, words);
    }
}

#[test]
fn a_bad_form_is_reported_with_the_message() {
    for (failure, words) in [
        (
            tampered("write", |it| it["body"]["in_reply_to"] = Json::Null),
            "without the number `in_reply_to`: {",
        ),
        (
            tampered("write", |it| it["body"]["type"] = "ok".into()),
            "with a message of the wrong type: {",
        ),
        (
            tampered("write", |it| it["dest"] = "n4".into()),
            "to \"n4\", which does not exist: {",
        ),
        (
            tampered("write", |it| *it = json!({ "disk": "flush" })),
            "but not \"flush\"",
        ),
    ] {
        assert_fails_with(&failure, Kind::Form, words);
    }
}

#[test]
fn in_the_first_stage_a_read_without_its_value_is_not_called_a_missing_key() {
    let mut store = store();
    let run = run(&Stage::Store.settings(1), |node, message| {
        let mut answers = store(node, message);
        answers[0]["body"].as_object_mut().unwrap().remove("value");
        answers.retain(|_| message["body"]["type"] != "init");
        answers
    });
    let failure = run.failure.expect("no read has a value");
    assert_fails_with(&failure, Kind::Form, "without a `value`");
}

#[test]
fn a_code_in_quotes_is_a_mistake_only_in_the_first_stage_and_only_in_place_of_an_answer() {
    let failure_with = |settings: &Settings, code: &str| {
        let mut store = store();
        let mut is_first_write = true;
        let run = run(settings, |node, message| {
            if message["body"]["type"] == "init" {
                return Vec::new();
            }
            if message["body"]["type"] == "write" && std::mem::take(&mut is_first_write) {
                return vec![reply(message, json!({ "type": "error", "code": code }))];
            }
            store(node, message)
        });
        run.failure
    };
    let first_stage = Stage::Store.settings(1);
    let failure = failure_with(&first_stage, "22").expect("the code is in quotes");
    assert_fails_with(&failure, Kind::Form, "it must be a number: {");
    assert_eq!(failure_with(&first_stage, "no-leader"), None);
    assert_eq!(failure_with(&Settings::new(1), "22"), None);
}

#[test]
fn silence_and_floods_fail() {
    let fails = |node: &mut dyn FnMut(usize, &Json) -> Vec<Json>| {
        run(&Settings::new(1), node)
            .failure
            .expect("it is no store")
    };
    assert_fails_with(
        &fails(&mut |_, _| Vec::new()),
        Kind::Silent,
        "no request was answered at all",
    );
    let refusal = json!({ "type": "error", "code": 11, "text": "no leader" });
    assert_fails_with(
        &fails(&mut |_, it| vec![reply(it, refusal.clone())]),
        Kind::Silent,
        "no leader",
    );
    let mut store = store();
    let deaf = fails(&mut |node, it| {
        if node == 1 {
            Vec::new()
        } else {
            store(node, it)
        }
    });
    let mut store = self::store();
    let reads_only = fails(&mut |node, it| {
        if it["body"]["type"] == "read" {
            store(node, it)
        } else {
            Vec::new()
        }
    });
    assert_fails_with(&reads_only, Kind::Silent, "served no write for 10.000 s");
    assert_fails_with(&deaf, Kind::Silent, "n2 has sent nothing since 0.000 s");
    assert_fails_with(
        &fails(&mut |_, _| vec![json!({ "dest": "n2", "body": {} }); 100]),
        Kind::Form,
        "floods the network",
    );
}

#[test]
fn a_kill_loses_what_was_not_synced() {
    let settings = Settings {
        nodes: 1,
        allowed: Allowed {
            kill: true,
            ..Allowed::default()
        },
        ..Settings::new(1)
    };
    let failure = |syncs: bool| {
        let mut store = Services::default();
        let run = run(&settings, |_, message| {
            let body = &message["body"];
            if let Some(records) = body["disk"].as_array() {
                store = Services::default();
                for record in records {
                    store.serve("", record);
                }
                return Vec::new();
            }
            let mut lines = vec![json!({ "disk": { "append": body } })];
            lines.extend(syncs.then(|| json!({ "disk": "sync" })));
            lines.push(reply(message, store.serve("", body)));
            lines
        });
        run.failure
    };
    assert_eq!(failure(true), None);
    assert_fails_with(
        &failure(false).expect("writes are lost"),
        Kind::Linearizability,
        "; n1 had gone down at",
    );
}

#[test]
fn a_node_may_leave_the_work_to_a_service() {
    let mut asked = Vec::new();
    let run = run(&Settings::new(1), |_, message| {
        let mut body = message["body"].clone();
        if let Ok(place) = serde_json::from_value::<usize>(body["in_reply_to"].clone()) {
            return vec![reply(&asked[place], body)];
        }
        body["msg_id"] = asked.len().into();
        asked.push(message.clone());
        vec![json!({ "dest": "lin-kv", "body": body })]
    });
    assert_eq!((run.failure, run.notes.len()), (None, 1));
}

#[test]
fn nothing_crosses_a_cut_or_reaches_a_paused_node() {
    let (mut cut, mut waited) = (0, 0);
    for seed in 1..5 {
        let mut store = store();
        let run = run(&Settings::new(seed), |node, message| {
            match message["body"]["key"] {
                Json::Null => Vec::new(),
                _ => [
                    store(node, message),
                    vec![json!({ "dest": format!("n{}", (node + 1) % 3 + 1), "body": {} })],
                ]
                .concat(),
            }
        });
        for fault in &run.faults {
            let (during, has) = (fault.from_us..fault.until_us, |lane| {
                fault.nodes.contains(&lane)
            });
            for it in run
                .messages
                .iter()
                .filter(|it| during.contains(&it.sent_us) && it.from.max(it.to) < 3)
            {
                if fault.kind == FaultKind::Cut && has(it.from) != has(it.to) {
                    assert_eq!(it.arrived_us, None);
                    cut += usize::from(it.lost == Some(Lost::Cut));
                } else if let Some(at_us) = it
                    .arrived_us
                    .filter(|_| fault.kind == FaultKind::Pause && has(it.to))
                {
                    assert!(at_us >= fault.until_us);
                    waited += 1;
                }
            }
        }
    }
    assert!(cut > 0 && waited > 0, "{cut} {waited}");
}

#[test]
fn a_store_that_serves_no_read_does_not_pass() {
    let failure = tampered("read", |it| {
        (it["body"]["type"], it["body"]["code"]) = ("error".into(), 11.into());
    });
    assert_fails_with(&failure, Kind::Silent, "but not one read");
}

#[test]
fn a_value_under_another_name_is_no_old_answer() {
    let failure = tampered("read", |it| {
        let value = it["body"].as_object_mut().and_then(|it| it.remove("value"));
        it["body"]["val"] = value.unwrap_or_default();
    });
    assert_fails_with(&failure, Kind::Form, "with `val` in place of `value`");
}

#[test]
fn a_node_for_another_workload_is_recognised_within_two_seconds() {
    let failure = |text: &str| {
        let refusal = json!({ "type": "error", "code": 10, "text": text });
        let run = run(&Settings::new(1), |_, message| {
            vec![reply(message, refusal.clone())]
        });
        run.failure.expect("it serves nothing")
    };
    let other = failure("unsupported request type write");
    assert!(other.title.ends_with("another workload") && other.at_us < 2_000_000);
    assert_eq!(
        failure("not supported: I am not the leader").kind,
        Kind::Silent
    );
}

#[test]
fn the_last_answer_is_the_last_even_if_no_client_waited_for_it() {
    let run = run(&Settings::new(1), |_, message| {
        let mut answer = reply(message, json!({ "type": "write_ok" }));
        answer["body"]["in_reply_to"] = 999.into();
        vec![answer]
    });
    let last = run.messages.iter().rfind(|it| it.kind == "write_ok");
    let at = raftarium_judge::seconds(last.expect("there were answers").sent_us);
    let words = format!("at {at}, for which no client was waiting");
    assert_fails_with(
        &run.failure.expect("it serves nothing"),
        Kind::Silent,
        &words,
    );
}

#[test]
fn the_short_first_run_cuts_off_the_leader_and_not_the_loudest_replica() {
    let settings = Settings {
        time_us: 0,
        ..Settings::new(1)
    };
    let mut store = store();
    let to = |dest: &str| json!({ "dest": dest, "body": { "type": "note" } });
    let run = run(&settings, |node, message| {
        match (node, message["body"]["type"].as_str()) {
            (0, Some("init")) => [vec![to("n2"); 20], vec![to("n3"); 20]].concat(),
            (2, Some("write")) => [vec![to("n1"), to("n2")], store(node, message)].concat(),
            _ => Vec::new(),
        }
    });
    assert_eq!(run.faults[0].nodes, [2]);
}
