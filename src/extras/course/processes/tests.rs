//! Tests the course's rules, with closures as replicas and a simulated clock.

mod copies;
mod elections;
mod pairs;
mod requests;

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::*;
use crate::outcome::Fault as Shortfall;

/// Returns a simulator whose five replicas have sent `hello`. By default there are 200 requests, and no
/// messages between replicas are required.
fn simulator(fields: &Value) -> Simulator {
    let mut file = json!({
        "lifetime": 10, "replicas": 5, "requests": 200, "mix": 0.5, "start_wait": 0,
        "tests": { "maximum_appends_batched_fraction": 1 },
    });
    for (name, value) in fields.as_object().unwrap() {
        file[name] = value.clone();
    }
    let mut simulator = Simulator::new(TestFile::from_json(&file.to_string()).unwrap(), 1, 1);
    for node in 0..5 {
        assert_eq!(
            say(&mut simulator, node, BROADCAST, BROADCAST, "hello"),
            [Command::Connect(node)]
        );
    }
    simulator
}

fn say(
    simulator: &mut Simulator,
    node: usize,
    dst: &str,
    leader: &str,
    kind: &str,
) -> Vec<Command> {
    let text = json!({ "src": format!("{node:04X}"), "dst": dst, "leader": leader, "type": kind });
    simulator.step(0, Input::Datagram(node, text.to_string().as_bytes()))
}

/// Runs a test file with replicas that all answer from one shared, correct store. `spoil` receives each
/// request and its correct answer, and returns the messages to send instead.
fn run(fields: &Value, mut spoil: impl FnMut(&Value, Value) -> Vec<Value>) -> Verdict {
    let mut simulator = simulator(fields);
    let mut store = BTreeMap::new();
    while !simulator.is_over() {
        let mut commands = simulator.step(simulator.wakes_at_us(), Input::Clock);
        while let Some(Command::Send(node, text)) = commands.pop() {
            let request: Value = text.parse().unwrap();
            let mut answer = json!({
                "src": request["dst"], "dst": request["src"], "leader": "0000", "type": "ok", "MID": request["MID"],
            });
            if request["type"] == "put" {
                store.insert(request["key"].to_string(), request["value"].clone());
            } else {
                answer["value"] = store[&request["key"].to_string()].clone();
            }
            for answer in spoil(&request, answer) {
                let text = answer.to_string();
                commands.extend(simulator.step(
                    simulator.now_us + 100,
                    Input::Datagram(node, text.as_bytes()),
                ));
            }
        }
    }
    simulator.verdict()
}

fn failure(spoil: impl FnMut(&Value, Value) -> Vec<Value>) -> Failure {
    run(&json!({}), spoil).run.failure.expect("it fails")
}

fn with(mut message: Value, name: &str, value: impl Into<Value>) -> Value {
    message[name] = value.into();
    message
}

#[test]
fn fails_and_second_answers_are_counted_and_pass() {
    let mut sendings = 0;
    let Verdict { run, outcome, .. } = run(&json!({}), |request, answer| {
        assert_eq!(
            ["MID", "key"].map(|it| request[it].as_str().unwrap().len()),
            [16, 32]
        );
        sendings += 1;
        match sendings {
            1..=3 => vec![with(answer, "type", "fail")],
            4..=1_000 => vec![with(answer, "type", "redirect")],
            1_001 | 1_002 => vec![answer; 2],
            _ => vec![answer],
        }
    });
    assert_eq!(run.failure, None);
    let tally = outcome.unwrap().tally;
    assert_eq!(
        (tally.failures(), tally.duplicates, tally.total_msgs),
        (3, 2, 0)
    );
    assert_eq!(tally.median_latency_us, Some(100));
    // The thousand failed and redirected attempts all belong to the first few requests, and only the first
    // few attempts of each request are recorded.
    assert_eq!((run.operations.len(), run.messages.len()), (200, 434));
}

#[test]
fn an_old_value_is_reported_with_both_puts() {
    let mut first = BTreeMap::new();
    let failure = failure(|request, answer| {
        let value = first
            .entry(request["key"].to_string())
            .or_insert_with(|| request["value"].clone());
        vec![with(answer, "value", value.clone())]
    });
    assert_eq!(failure.title, "0000 gave an old answer");
    assert_eq!((failure.contradicting.len(), failure.steps.len()), (3, 3));
}

#[test]
fn the_value_of_a_put_without_its_ok_is_wrong_in_the_course() {
    let mut keys = std::collections::BTreeSet::new();
    let failure = failure(|request, answer| {
        let is_answered = request["type"] == "get" || keys.insert(request["key"].to_string());
        Vec::from_iter(is_answered.then_some(answer))
    });
    assert_eq!(
        failure.title,
        "0000 gave a value before its put was answered"
    );
}

#[test]
fn a_malformed_answer_is_reported_with_the_field_and_the_datagram() {
    for name in ["src", "dst", "leader", "type", "MID", "value"] {
        let Failure { what, .. } = failure(|_, mut answer| {
            answer.as_object_mut().unwrap().remove(name);
            vec![answer]
        });
        assert!(what.contains(&format!("without `{name}`: {{")), "{what}");
    }
    for (name, value, said) in [
        ("leader", Value::Null, "`leader` is not a string of four"),
        ("src", json!(1000), "`src` is not a string of four"),
        ("dst", json!("0ABC"), "neither a replica nor a client"),
        ("dst", json!("0015"), "the wrong client"),
        ("type", json!("okay"), "not ok, fail or redirect"),
        (
            "type",
            json!("redirect"),
            "already answered with redirect or fail",
        ),
        ("MID", json!(7), "that no client sent"),
    ] {
        let Failure { kind, what, .. } = failure(|_, it| vec![with(it, name, value.clone()); 2]);
        assert!(kind == Kind::Form && what.contains(said), "{what}");
    }
}

#[test]
fn a_datagram_is_what_python_reads_as_one_object() {
    let odd = r#"{"src":"0000","dst":"0001","leader":"ffff","type":3,"t":-Infinity,"n":1e999}"#;
    let commands = simulator(&json!({})).step(0, Input::Datagram(0, odd.as_bytes()));
    assert_eq!(commands, [Command::Send(1, odd.into())]);
    for bytes in [&b""[..], b"[]", b"{}{}", b"\xff", &vec![b'['; 65_000]] {
        let mut simulator = simulator(&json!({}));
        simulator.step(0, Input::Datagram(0, bytes));
        assert_eq!(simulator.verdict().run.failure.unwrap().kind, Kind::Form);
    }
}

#[test]
fn silence_leads_to_the_first_request() {
    let failure = failure(|_, _| Vec::new());
    assert_eq!(failure.what, "no put was acknowledged");
    assert!(failure.operations[0].ends_with("did not answer"));
    assert!(failure.hints()[1].starts_with("No election started"));
}

#[test]
fn a_request_that_is_now_and_then_ignored_is_not_blamed_on_elections() {
    let file = json!({ "tests": { "maximum_appends_batched_fraction": 1, "maximum_get_fail_fraction": 0.1 } });
    let mut count = 0;
    let verdict = run(&file, |request, answer| {
        count += 1;
        Vec::from_iter((count % 3 > 0 || request["type"] == "put").then_some(answer))
    });
    let failure = verdict.run.failure.unwrap();
    assert_eq!(failure.causes, [Cause::LeaderDropsRequests]);
}

#[test]
fn requests_wait_for_a_datagram_or_a_tenth_of_a_second() {
    // A request is due every 25 ms.
    let simulator = &mut simulator(&json!({ "requests": 400 }));
    assert_eq!(simulator.step(99_000, Input::Clock), []);
    assert_eq!(simulator.step(100_000, Input::Clock).len(), 4);
    let line = Said::Out("awake".into());
    assert_eq!(simulator.step(130_000, Input::Said(0, &line)).len(), 2);
    assert_eq!(simulator.wakes_at_us(), 230_000);
}

#[test]
fn a_request_leaves_before_a_kill_of_the_same_moment() {
    let events = json!([{ "type": "kill_non_leader", "time": 1 }]);
    let commands =
        simulator(&json!({ "requests": 10, "events": events })).step(1_000_001, Input::Clock);
    assert!(matches!(
        commands[..],
        [Command::Send(..), Command::Send(..), Command::Kill(_)]
    ));
}

#[test]
fn a_killed_leader_stops_leading_whether_or_not_it_reports_its_role() {
    for is_reported in [false, true] {
        let events = json!([{ "type": "kill_leader", "time": 1 }]);
        let mut simulator = simulator(&json!({ "requests": 0, "events": events }));
        if is_reported {
            let line = Said::Log(r#"{"raft": {"term": 1, "role": "leader"}}"#.into());
            simulator.step(0, Input::Said(3, &line));
        }
        say(&mut simulator, 3, BROADCAST, "0003", "heartbeat");
        simulator.step(1_100_000, Input::Clock);
        let run = simulator.verdict().run;
        let reigns: Vec<_> = run
            .reigns()
            .iter()
            .map(|reign| (reign.state.node, reign.state.guessed, reign.until_us))
            .collect();
        assert_eq!(reigns, [(3, !is_reported, Some(1_100_000))]);
    }
}

#[test]
fn gets_without_a_key_fail_a_run_unless_no_replica_could_pass() {
    let few = run(&json!({ "requests": 10, "mix": 0.9 }), |_, it| vec![it]);
    assert!(few.run.failure.is_none() && few.outcome.unwrap().unlucky.is_some());
    let (mut held, mut count) = (Vec::new(), 0);
    let slow = run(&json!({}), |_, answer| {
        held.push(answer);
        count += 1;
        if count < 60 {
            Vec::new()
        } else {
            mem::take(&mut held)
        }
    });
    assert!(matches!(
        slow.outcome.unwrap().faults[..],
        [Shortfall::GetsNotMade { .. }]
    ));
}

#[test]
fn the_leader_is_whom_the_majority_named_last() {
    let kinds = ["kill_leader", "part_easy", "kill_leader", "part_end"];
    let events: Vec<Value> = kinds
        .iter()
        .zip(1..)
        .map(|(kind, time)| json!({ "type": kind, "time": time }))
        .collect();
    let it = &mut simulator(&json!({ "requests": 0, "events": events }));
    assert_eq!(it.step(1_100_000, Input::Clock), []);
    assert_eq!(say(it, 3, BROADCAST, "0003", "beat").len(), 4);
    it.step(2_100_000, Input::Clock);
    assert_eq!(say(it, 3, BROADCAST, "0003", "beat").len(), 2);
    let outside = it.recorder.run.faults[0].nodes[0];
    assert_eq!(say(it, outside, BROADCAST, BROADCAST, "vote").len(), 1);
    assert_eq!(it.step(4_100_000, Input::Clock), [Command::Kill(3)]);
    assert_eq!(say(it, 3, BROADCAST, "0003", "beat"), []);
    assert_eq!(say(it, outside, BROADCAST, BROADCAST, "vote").len(), 3);
    // Lost or not, a broadcast counts once for each other replica.
    assert_eq!((it.tally.total_msgs, it.tally.events_skipped), (16, 1));
}

#[test]
fn a_message_before_a_hello_fails_unless_the_order_of_the_starts_explains_it() {
    for (from, at_us, fails) in [(0, 1_000, true), (2, 1_000, false), (2, 500_000, true)] {
        let file = TestFile::from_json(r#"{"lifetime": 5, "replicas": 3, "requests": 0}"#).unwrap();
        let mut simulator = Simulator::new(file, 1, 1_000_000);
        simulator.recorder.run.clock = Clock::Virtual;
        for (node, kind) in [(0, "hello"), (2, "hello"), (from, "vote"), (1, "hello")] {
            let text = json!({ "src": format!("{node:04X}"), "dst": BROADCAST, "leader": BROADCAST, "type": kind });
            simulator.step(at_us, Input::Datagram(node, text.to_string().as_bytes()));
        }
        let run = simulator.verdict().run;
        assert_eq!(run.failure.is_some(), fails, "{from} at {at_us}");
    }
}

#[test]
fn messages_to_oneself_and_in_a_clients_name_are_treated_as_in_the_course() {
    let events = json!([{ "type": "part_easy", "time": 1 }]);
    let simulator = &mut simulator(&json!({ "requests": 0, "events": events }));
    let forwarded = br#"{"src":"0015","dst":"FFFF","leader":"0003","type":"put"}"#;
    assert_eq!(simulator.step(0, Input::Datagram(3, forwarded)).len(), 5);
    assert_eq!(simulator.tally.total_msgs, 4);
    assert_eq!(say(simulator, 3, "0003", "0003", "vote").len(), 1);
    simulator.step(1_100_000, Input::Clock);
    assert_eq!(say(simulator, 3, "0003", "0003", "vote"), []);
}

#[test]
fn drops_spare_the_clients_and_a_storm_before_any_put_fails_the_run() {
    let lossy = json!({ "drops": 1, "max_packets": 8 });
    assert_eq!(
        run(&lossy, |_, it| vec![it])
            .outcome
            .unwrap()
            .tally
            .failures(),
        0
    );
    let mut simulator = simulator(&lossy);
    for is_over in [false, true] {
        assert_eq!(say(&mut simulator, 0, BROADCAST, BROADCAST, "beat"), []);
        assert_eq!(simulator.is_over(), is_over);
    }
    assert_eq!(
        simulator.verdict().run.failure.unwrap().causes,
        [Cause::Flood]
    );
}

#[test]
fn a_loop_of_redirects_is_slowed_down_but_never_pauses() {
    let file = json!({ "lifetime": 5, "requests": 5, "end_wait": 0 });
    for (clock, expected) in [
        (Clock::Virtual, 2_400..2_500),
        (Clock::Real, 22_400..22_500),
    ] {
        let (mut simulator, mut sendings) = (simulator(&file), 0);
        simulator.recorder.run.clock = clock;
        while !simulator.is_over() {
            let mut commands = simulator.step(simulator.wakes_at_us(), Input::Clock);
            while let Some(Command::Send(node, text)) = commands.pop() {
                let request: Value = text.parse().unwrap();
                let answer = with(
                    with(request.clone(), "dst", request["src"].clone()),
                    "type",
                    "redirect",
                );
                commands.extend(
                    simulator.step(0, Input::Datagram(node, answer.to_string().as_bytes())),
                );
                sendings += 1;
                assert!(sendings < expected.end);
            }
        }
        assert!(expected.contains(&sendings), "{sendings}");
    }
}

/// Returns the failure of a run in which 0000 sends `entry(value)` to `followers` and acknowledges each put at once,
/// until `reader` claims to lead and answers a get with nothing. An old leader has claimed that from the start.
fn lost_value(
    entry: fn(&str) -> String,
    followers: &[&str],
    reader: usize,
    is_old_leader: bool,
) -> Failure {
    let mut simulator = simulator(&json!({}));
    if is_old_leader {
        say(
            &mut simulator,
            reader,
            BROADCAST,
            &format!("{reader:04X}"),
            "beat",
        );
    }
    while !simulator.is_over() {
        for command in simulator.step(simulator.wakes_at_us(), Input::Clock) {
            let Command::Send(_, text) = command else {
                continue;
            };
            let request: Value = text.parse().unwrap();
            let node = if request["type"] == "put" { 0 } else { reader };
            let mut send = |message| {
                let id = format!("{node:04X}");
                let text = with(with(message, "src", &*id), "leader", id).to_string();
                simulator.step(simulator.now_us + 1, Input::Datagram(node, text.as_bytes()));
            };
            if let Some(value) = request["value"].as_str() {
                for follower in followers {
                    send(json!({ "dst": follower, "type": "append", "entry": entry(value) }));
                }
            }
            send(
                json!({ "dst": request["src"], "type": "ok", "MID": request["MID"], "value": "" }),
            );
        }
    }
    simulator.verdict().run.failure.expect("it fails")
}

#[test]
fn a_lost_value_is_followed_through_the_datagrams() {
    use Cause::*;

    // The value lies beyond the part of a message that the record keeps.
    let plain: fn(&str) -> String = |value| format!("{}('{value}')", "- ".repeat(2_500));
    let encoded: fn(&str) -> String = |value| format!("{:?}", value.as_bytes());
    let two = ["0001", "0002"];
    let check = |failure: Failure, words: &str, causes: &[Cause]| {
        assert!(failure.hints()[0].contains(words), "{:?}", failure.hints());
        assert_eq!(failure.causes, causes);
    };
    check(
        lost_value(|_| "{}".into(), &two, 1, false),
        "or that of any other put",
        &[ValuesNotSent],
    );
    check(lost_value(encoded, &two, 1, false), "cannot tell", &[]);
    check(
        lost_value(plain, &two, 0, false),
        "that put itself",
        &[PutNotApplied],
    );
    check(
        lost_value(plain, &two, 1, false),
        "0001 got the put's value at 0.",
        &[ReadBeforeApply, EntriesNotApplied],
    );
    check(
        lost_value(plain, &two[..1], 4, false),
        "only 0000 and 0001 had",
        &[AnswersEarly],
    );
    check(
        lost_value(plain, &two, 4, false),
        "0004 never got",
        &[VotesForOlderLog, AnswersEarly],
    );
    check(
        lost_value(plain, &two, 4, true),
        "0000, 0001 and 0002 had it",
        &[ReadWithoutMajority],
    );
}
