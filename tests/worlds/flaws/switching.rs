//! Tests switching flaws on and off while the world runs, several at once.

use std::collections::BTreeSet;

use raftarium_raft::flaw::Flaw;
use raftarium_raft::rng::Pcg32;
use raftarium_raft::{Decision, ReplicaId};
use raftarium_sim::World;
use raftarium_sim::action::Action;
use raftarium_sim::notice::TraceEvent;
use raftarium_sim::scenario::{Scenario, demonstrations};
use raftarium_sim::why::Question;
use serde_json::{Value, json};

use crate::seeds::seeds;

/// Returns all events of the first 1.5 seconds, in which most demonstrations break their property.
fn course(scenario: Scenario, first: &[Action]) -> Vec<(u64, TraceEvent)> {
    let mut world = World::new(scenario, 1);
    for action in first {
        world.apply(action.clone()).unwrap();
    }
    world.take_notices();
    let mut notices = Vec::new();
    while world.step_until(1_500_000) {
        notices.extend(
            world
                .take_notices()
                .into_iter()
                .map(|it| (it.at_us, it.what)),
        );
    }
    notices
}

#[test]
fn a_switch_does_what_the_flaw_of_a_scenario_does() {
    for (flaw, file) in Flaw::all().zip(demonstrations()) {
        let flawed = file.scenario();
        let sound = Scenario {
            flaw: None,
            ..file.scenario()
        };
        let broken = course(sound.clone(), &[Action::BreakRule { flaw }]);
        assert!(broken == course(flawed.clone(), &[]), "{flaw:?} broken");
        let mended = course(flawed, &[Action::MendRule { flaw }]);
        assert!(mended == course(sound, &[]), "{flaw:?} mended");
    }
}

fn act(world: &mut World, action: &Value) -> bool {
    world
        .apply(Action::from_json(&action.to_string()).unwrap())
        .is_ok()
}

#[test]
fn a_vote_after_a_restart_names_the_two_flaws_that_it_needed_and_no_other() {
    let scenario = r#"{"replicas": 3, "timing": {"election_timeout_ticks_min": 100, "election_timeout_ticks_max": 100}}"#;
    let mut world = World::new(Scenario::from_json(scenario).unwrap(), 1);
    assert!(act(&mut world, &json!({"isolate": {"replica": 3}})));
    assert!(act(&mut world, &json!({"time_out": {"replica": 1}})));
    world.run_until(200_000);
    // R2 has voted for R1 and holds its entry. R3 asks in the same term, with an empty log.
    for action in [
        json!({"break_rule": {"flaw": "commits-older-term"}}),
        json!({"break_rule": {"flaw": "votes-twice"}}),
        json!({"crash": {"replica": 2}}),
        json!({"break_rule": {"flaw": "ignores-older-log"}}),
        json!({"restart": {"replica": 2}}),
        json!({"partition": {"groups": [[2, 3]]}}),
        json!({"time_out": {"replica": 3}}),
    ] {
        assert!(act(&mut world, &action));
    }
    world.run_until(400_000);
    let decisions = world.replica_detail(ReplicaId(2), 0).unwrap().decisions;
    let named = decisions.iter().filter_map(|it| match it.decision {
        Decision::Broken { flaw, .. } => Some(flaw),
        _ => None,
    });
    assert_eq!(
        named.collect::<BTreeSet<_>>(),
        [Flaw::VotesTwice, Flaw::IgnoresOlderLog].into()
    );
}

#[test]
fn the_view_tells_what_is_broken_and_what_was() {
    let scenario = Scenario::from_json(r#"{"flaw": "votes-twice"}"#).unwrap();
    let mut world = World::new(scenario, 1);
    act(
        &mut world,
        &json!({"break_rule": {"flaw": "older-snapshot"}}),
    );
    assert_eq!(world.view().flaws, [Flaw::VotesTwice, Flaw::OlderSnapshot]);
    act(&mut world, &json!({"mend_rule": {"flaw": "votes-twice"}}));
    act(&mut world, &json!({"mend_rule": {"flaw": "union-quorum"}}));
    assert_eq!(world.view().flaws, [Flaw::OlderSnapshot]);
    assert_eq!(world.view().mended_flaws, [Flaw::VotesTwice]);
}

/// Worlds in which a log is offered falling terms, or is cut back too far.
const HARD: [u64; 15] = [
    107, 154, 209, 327, 383, 389, 440, 452, 513, 533, 547, 552, 594, 2157, 2688,
];

/// `SEEDS=0..10000` tries more.
#[test]
fn no_mixture_of_flaws_and_no_switching_panics() {
    let panics = |&seed: &u64| std::panic::catch_unwind(|| storm(seed)).is_err();
    let panicked: Vec<u64> = seeds(0..100).chain(HARD).filter(panics).collect();
    assert_eq!(panicked, [0; 0]);
}

/// A small world with many faults, which goes on past broken properties, so that damage piles up.
fn storm(seed: u64) {
    let dice = &mut Pcg32::fork(seed, "switching", 0);
    let replicas = 2 + dice.below(3);
    let reads = [
        json!({"log": {}}),
        json!({"read_index": {"followers": true}}),
        json!({"lease": {"drift_ppm": 0}}),
    ];
    let way = dice.below(3) as usize;
    let scenario = json!({
        "replicas": replicas,
        "spares": 5 - replicas,
        "stopped_by": [],
        "timing": {"tick_us": 40_000, "heartbeat_ticks": 1, "election_timeout_ticks_min": 4, "election_timeout_ticks_max": 8},
        "network": {"latency": {"long_tail": {"min_us": 1_000, "typical_us": 5_000, "max_us": 400_000}},
            "duplication": "1/10", "reordering": "1/2"},
        "protocol": {"pre_vote": dice.below(3) == 0, "check_quorum": way == 2, "reads": reads[way],
            "replication": if seed % 5 == 1 { "quorum_first" } else { "eager" }},
        "batch": {"entries_max": 1 + dice.below(4)},
        "snapshots": {"every_entries": dice.below(12), "retain_entries": dice.below(3), "catch_up_bytes": dice.below(2) * 9_999},
        "workload": {"clients": 3, "operations_per_second": 30},
        "clients": {"request_timeout_us": 100_000},
    });
    let mut world = World::new(Scenario::from_json(&scenario.to_string()).unwrap(), seed);
    let one_in = 2 + dice.below(6);
    let flaws: Vec<Flaw> = Flaw::all().filter(|_| dice.below(one_in) == 0).collect();
    for round in 0..60 {
        if round % 6 == 0 {
            let broken_of_three = dice.below(4);
            for &flaw in &flaws {
                let broken = dice.below(3) < broken_of_three;
                let _ = world.apply(if broken {
                    Action::BreakRule { flaw }
                } else {
                    Action::MendRule { flaw }
                });
            }
        }
        act(&mut world, &fault(dice));
        world.run_until(world.now_us() + dice.between(0, 150_000));
        if world.violation().is_some() {
            break;
        }
    }
    look_at(&world);
}

fn fault(dice: &mut Pcg32) -> Value {
    match dice.below(15) {
        0 => json!({"crash": {"replica": "any", "write": "torn"}}),
        1..=3 => json!({"restart": {"replica": "crashed"}}),
        4 => json!({"isolate": {"replica": "leader"}}),
        5 => json!({"partition": {"groups": [["any", "any"]]}}),
        6 | 7 => json!({"heal_all": {}}),
        8 => json!({"time_out": {"replica": "any"}}),
        9 => json!({"transfer_leadership": {}}),
        10 => json!({"pause": {"replica": "any"}}),
        11 | 12 => json!({"resume": {"replica": "paused"}}),
        13 => json!({"hold_next": {"from": "leader", "to": "any", "for_us": 500_000}}),
        _ => {
            let (voters, mut learners): (Vec<u16>, _) = (1..=5).partition(|_| dice.below(3) > 0);
            learners.retain(|_| dice.below(2) == 0);
            json!({"change_membership": {"voters": voters, "learners": learners}})
        }
    }
}

/// Calls the queries that the page makes, on a possibly damaged world.
fn look_at(world: &World) {
    world.logs();
    for seen in world.view().replicas {
        let (replica, index) = (seen.id, seen.log.last_index);
        world.replica_detail(replica, 10).unwrap();
        let (first, count) = (seen.log.first_index, seen.log.terms.len());
        world.log_commands(replica, first, count).unwrap();
        world.explain(Question::Replica { replica });
        world.explain(Question::Vote { replica });
        world.explain(Question::Read { replica });
        world.explain(Question::Entry { replica, index });
    }
    for message in world.messages().map(|it| it.id) {
        world.explain(Question::Message { message });
    }
    world.explain(Question::Change {});
    world.explain(Question::Cluster {});
}
