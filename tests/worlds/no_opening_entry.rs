//! Tests Figure 2's Raft, whose leaders append no no-op: it is correct, and refuses the features that need one.

use raftarium_adversary::{Changes, simulate};
use raftarium_figures::story::{Bugs, perform};
use raftarium_instruments::compare::Experiment;
use raftarium_instruments::search::search;
use raftarium_raft::ReplicaId;
use raftarium_raft::variant::Variant;
use raftarium_runs::document::read_request;
use raftarium_sim::action::Action;
use raftarium_sim::notice::TraceEvent;
use raftarium_sim::scenario::{NeedsNoOp, RuleName, Rules, Scenario};
use raftarium_sim::{Refused, World};
use serde_json::{Value, json};

use crate::seeds::seeds;

const NAME: &str = "no-opening-entry";

fn scenario(mut fields: Value) -> Value {
    fields["replicas"] = json!(3);
    fields["rules"] = json!([NAME]);
    fields["candidates_catch_up"] = json!(false);
    fields
}

fn world(fields: Value) -> World {
    let scenario = Scenario::from_json(&scenario(fields).to_string());
    World::new(scenario.unwrap(), 1)
}

fn action(action: &Value) -> Action {
    Action::from_json(&action.to_string()).unwrap()
}

#[test]
fn an_older_entry_waits_for_the_next_command_and_that_is_no_stall() {
    let put = json!({ "request": { "operation": { "put": { "key": "x", "value": "1" } } } });
    // R1 crashes before the followers learn that the put is committed.
    let mut world = world(json!({
        "network": { "latency": { "fixed": { "us": 10_000 } } },
        "client_network": { "latency": { "fixed": { "us": 1_000 } } },
        "actions": [
            { "at_us": 10_000, "do": { "time_out": { "replica": 1 } } },
            { "at_us": 100_000, "do": { "mislead": { "client": 1, "replica": 1 } } },
            { "at_us": 100_000, "do": put },
            { "at_us": 130_000, "do": { "crash": { "replica": 1 } } },
        ],
    }));
    while world.step_until(30_000_000) {
        for notice in world.take_notices() {
            assert!(
                !matches!(notice.what, TraceEvent::Stuck { .. }),
                "{notice:?}"
            );
        }
    }
    let indexes = |world: &World| {
        let (leader, _) = world.memory_of(world.view().leader.unwrap()).unwrap();
        (leader.commit_index().0, leader.log().last_index().0)
    };
    assert_eq!(indexes(&world), (0, 1));
    let get = json!({ "request": { "operation": { "get": { "key": "x" } } } });
    world.apply(action(&get)).unwrap();
    world.run_until(32_000_000);
    assert_eq!(indexes(&world), (2, 2));
    assert!(!world.flaws().any_ever());
}

#[test]
fn a_feature_that_needs_the_no_op_is_refused_with_the_reason() {
    let mut running = world(json!({}));
    running.run_until(1_000_000);
    let mut refuses = |refused: Value, feature: NeedsNoOp| {
        let result = running.apply(action(&refused));
        assert_eq!(result, Err(Refused::NeedsNoOp(feature)));
        let timed = scenario(json!({ "actions": [{ "at_us": 1, "do": refused }] }));
        let error = Scenario::from_json(&timed.to_string()).unwrap_err();
        assert!(error.path.starts_with("actions[0].do."), "{error}");
        assert!(error.to_string().contains(&feature.to_string()), "{error}");
    };
    let change = json!({ "change_membership": { "voters": [1, 2] } });
    refuses(change, NeedsNoOp::Change);
    for reads in [
        json!({ "read_index": {} }),
        json!({ "lease": { "drift_ppm": 0 } }),
    ] {
        let get = json!({ "operation": { "get": { "key": "x" } }, "reads": reads });
        refuses(json!({ "request": get }), NeedsNoOp::Read);
        let settings = json!({ "protocol": { "check_quorum": true, "reads": reads } });
        refuses(json!({ "set_protocol": settings }), NeedsNoOp::Read);
        let error = Scenario::from_json(&scenario(settings.clone()).to_string()).unwrap_err();
        assert_eq!(error.path, "protocol.reads");

        let recording = json!({ "scenario": scenario(json!({})), "seed": 1 });
        let situation = json!({ "recorded": { "recording": recording, "for_us": 100_000 } });
        let order = json!({ "situation": situation, "sides": [{}, settings] });
        let error = Experiment::new(read_request(&order.to_string()).unwrap()).unwrap_err();
        assert_eq!(error.path, "sides[1].protocol.reads");
    }
}

#[test]
fn a_story_is_sent_to_its_own_setting() {
    let error = perform(&format!("replicas: A B C\nrule: {NAME}"), Bugs::On).error;
    assert!(error.unwrap().message.contains("`no-op: yes`"));
}

#[test]
fn the_adversary_finds_no_failure() {
    // With seed 11, the entries of older terms fill the limit on uncommitted bytes.
    for seed in seeds(20..120).chain([11]) {
        let replica = seed.is_multiple_of(5).then_some(ReplicaId(1));
        let rules = Rules::fixes().with(RuleName::Variant(Variant::NoOpeningEntry), replica);
        let run = simulate(
            seed,
            &Changes {
                rules,
                ..Changes::default()
            },
        );
        assert_eq!(run.failure, None);
        if replica.is_some() {
            assert_eq!(
                raftarium_adversary::replay(&run.case, |_| ()).unwrap().0,
                None
            );
        }
    }
}

#[test]
fn the_search_finds_no_failure() {
    let faults = [
        "crashes",
        "pauses",
        "partitions",
        "timeouts",
        "membership",
        "transfers",
    ];
    let order = json!({
        "recording": { "scenario": scenario(json!({})), "seed": 1 },
        "from": { "events": 0, "at_us": 0 },
        "faults": faults, "faults_max": 12, "for_us": 10_000_000, "seed": 1,
    });
    let report = search(&read_request(&order.to_string()).unwrap(), |it| {
        it.worlds < 1_000
    });
    assert_eq!(report.unwrap().find, None);
}
