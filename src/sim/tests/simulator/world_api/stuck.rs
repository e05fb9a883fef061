//! Tests that the watchdog reports long-overdue progress, and nothing else.

use raftarium_raft::ReplicaId;
use raftarium_raft::flaw::Flaw;
use raftarium_raft::kv::ClientId;
use raftarium_sim::World;
use raftarium_sim::action::Action;
use raftarium_sim::notice::{Stuck, TraceEvent};
use raftarium_sim::scenario::{LinkQuality, Protocol, Scenario, shipped};
use raftarium_sim::view::Endpoint;

use super::{R1, R2, R3, led_by_r1, put, scenario, time_out};

const SECOND: u64 = 1_000_000;

/// Runs until `until_us` and returns the watchdog's reports, each with its time, subject and explanation.
fn stuck(world: &mut World, until_us: u64) -> Vec<(u64, Stuck, String)> {
    let mut reports = Vec::new();
    while world.step_until(until_us) {
        for notice in world.take_notices() {
            if let TraceEvent::Stuck { what, why, .. } = notice.what {
                reports.push((notice.at_us, what, why));
            }
        }
    }
    world.advance(until_us);
    reports
}

fn cut(world: &mut World, from: u16, to: u16, both: bool) {
    let (from, to) = (ReplicaId(from).into(), ReplicaId(to).into());
    world.apply(Action::Cut { from, to, both }).unwrap();
}

/// Returns a world in which R1 leads five replicas but can reach only R2. R2 can also reach R3 and R4, and
/// would form a quorum with them. R5 has crashed.
fn bridge(pre_vote: bool, check_quorum: bool) -> World {
    let protocol = Protocol {
        pre_vote,
        check_quorum,
        ..Protocol::default()
    };
    let replicas = 5;
    let mut world = World::new(
        Scenario {
            replicas,
            protocol,
            ..scenario()
        },
        1,
    );
    time_out(&mut world, R1);
    world.run_until(SECOND);
    assert_eq!(world.view().leader, Some(R1));
    world.apply(Action::crash(ReplicaId(5))).unwrap();
    cut(&mut world, 1, 3, true);
    cut(&mut world, 1, 4, true);
    world
}

#[test]
fn a_bridge_with_pre_vote_alone_blocks_everybody_and_it_says_why() {
    let mut world = bridge(true, false);
    let reports = stuck(&mut world, 100 * SECOND);
    // The watchdog reports after ten maximum election timeouts (300 ms each), and again after a hundred.
    assert_eq!(reports.len(), 2, "{reports:#?}");
    let (at_us, what, why) = &reports[0];
    assert!((4_000_000..4_400_000).contains(at_us), "{at_us}");
    assert!(matches!(what, Stuck::Election { quorum } if quorum.len() >= 3));
    for said in [
        "R1 leads term 1, but can exchange messages with R2 alone: 2 of 5 voters.",
        "Check quorum is off, so R1 does not notice",
        "R2 has not started an election",
        "R3 started ",
        "R2 refused R",
        "had heard from R1",
        "The cause is pre-vote without check quorum",
        "thesis §6.2",
    ] {
        assert!(why.contains(said), "{said}: {why}");
    }
    assert!(reports[1].0 > 31 * SECOND && reports[1].0 < 32 * SECOND);
}

#[test]
fn with_check_quorum_or_without_pre_vote_the_bridge_elects_a_leader_and_is_not_reported() {
    for (pre_vote, check_quorum) in [(true, true), (false, true), (false, false)] {
        let mut world = bridge(pre_vote, check_quorum);
        let reports = stuck(&mut world, 100 * SECOND);
        assert_eq!(reports, [], "{pre_vote}, {check_quorum}");
        assert!(world.counters().elections_won > 1, "R1 was never replaced");
    }
}

/// The watchdog reports a leader (R1) that can send but not receive, whose heartbeats keep the others from
/// starting an election.
#[test]
fn a_deaf_leader_is_reported_though_its_followers_hear_it() {
    let mut world = led_by_r1();
    cut(&mut world, 2, 1, false);
    cut(&mut world, 3, 1, false);
    let reports = stuck(&mut world, 10 * SECOND);
    let [(at_us, Stuck::Election { quorum }, why)] = &reports[..] else {
        panic!("{reports:#?}");
    };
    assert!(*at_us < 4 * SECOND, "{at_us}");
    assert_eq!(quorum[..], [R2, R3]);
    assert!(why.contains(
        "R1 leads term 1, but can exchange messages with no other voter: 1 of 3 voters."
    ));
    assert!(why.contains("R2 has not started an election"), "{why}");
    assert!(
        why.contains("messages from R1, which it follows, keep resetting it"),
        "{why}"
    );
}

#[test]
fn nothing_is_reported_without_a_connected_quorum_or_pending_work() {
    // An idle leader is not reported.
    let mut world = led_by_r1();
    assert_eq!(stuck(&mut world, 100 * SECOND), []);
    // The client waits for an answer that requires a quorum, and no quorum is connected.
    world.apply(put("x", "1")).unwrap();
    world
        .apply(Action::Partition {
            groups: vec![vec![R1.into()], vec![R2.into()], vec![R3.into()]],
        })
        .unwrap();
    assert_eq!(stuck(&mut world, 200 * SECOND), []);
    world.apply(Action::HealAll {}).unwrap();
    assert_eq!(stuck(&mut world, 300 * SECOND), []);
    // One replica keeps running. The others are crashed, paused, or behind links that lose every message.
    world.apply(Action::Pause { replica: R2.into() }).unwrap();
    world.apply(put("x", "2")).unwrap();
    let nothing_arrives = LinkQuality {
        loss: "1/1".parse().unwrap(),
        ..LinkQuality::default()
    };
    for (from, to) in [(R1, R3), (R3, R1)] {
        let quality = Some(nothing_arrives);
        world.apply(Action::SetLink { from, to, quality }).unwrap();
    }
    assert_eq!(stuck(&mut world, 400 * SECOND), []);
    // A busy cluster whose network loses only some messages is not reported either.
    let mut busy = Scenario {
        seed: Some(1),
        ..scenario()
    };
    busy.network.loss = "1/5".parse().unwrap();
    busy.client_network.loss = "1/5".parse().unwrap();
    busy.workload.operations_per_second = 50;
    assert_eq!(stuck(&mut World::new(busy, 1), 100 * SECOND), []);
}

/// A client that no message can reach gets no answer, which is not the cluster's fault.
#[test]
fn a_client_that_nothing_reaches_waits_quietly() {
    let mut world = led_by_r1();
    let quality = LinkQuality {
        loss: "1/1".parse().unwrap(),
        ..LinkQuality::default()
    };
    world.apply(Action::SetClientNetwork { quality }).unwrap();
    world.apply(put("x", "1")).unwrap();
    assert_eq!(stuck(&mut world, 100 * SECOND), []);
}

/// The watchdog reports a stalled commit index and names the rule behind it. A leader that does not append an
/// entry at the start of its term can neither commit an entry from an older term nor serve a read.
#[test]
fn a_stalled_commit_index_is_reported_with_the_rule() {
    let flawed = Scenario {
        flaw: Some(Flaw::NoEntryAtStart),
        ..scenario()
    };
    let mut world = World::new(flawed, 1);
    time_out(&mut world, R1);
    world.run_until(60_000);
    let mislead = |replica| Action::Mislead {
        client: ClientId(1),
        replica,
    };
    world.apply(mislead(R1.into())).unwrap();
    world.apply(put("x", "1")).unwrap();
    // The entry is on every disk, but R1 crashes before it learns that.
    while world
        .view()
        .replicas
        .iter()
        .any(|it| it.durable_index.0 < 1)
    {
        world.step().unwrap();
    }
    world.apply(Action::crash(R1)).unwrap();
    assert_eq!(world.view().replicas[0].commit_index.0, 0);
    let client = ClientId(1);
    world.apply(Action::Leave { client }).unwrap();
    time_out(&mut world, R2);
    let reports = stuck(&mut world, 20 * SECOND);
    let [(_, Stuck::Commit { leader, index, .. }, why)] = &reports[..] else {
        panic!("{reports:#?}");
    };
    assert_eq!((*leader, index.0), (R2, 1));
    assert!(
        why.contains("A majority has stored entry 1, but that is from term 1"),
        "{why}"
    );
    assert!(why.contains("Raft §5.4.2"), "{why}");
}

#[test]
fn a_read_that_waits_for_an_entry_that_is_never_written_is_reported() {
    let flaw = shipped_flaw("no-entry-at-start");
    let reports = stuck(&mut World::new(flaw, 2), 8 * SECOND);
    let [
        (
            _,
            Stuck::Request {
                leader, sequence, ..
            },
            why,
        ),
    ] = &reports[..]
    else {
        panic!("{reports:#?}");
    };
    assert_eq!((*leader, *sequence), (R2, 2));
    assert!(
        why.contains("client 1 has waited for an answer to “get x”"),
        "{why}"
    );
    assert!(why.contains("no entry from its own term 2"), "{why}");
}

fn shipped_flaw(name: &str) -> Scenario {
    let mut all = raftarium_sim::scenario::demonstrations().iter();
    let file = all.find(|file| file.name == name).unwrap();
    file.scenario()
}

/// The watchdog reports a membership change whose new replica never catches up. The test drops every message
/// to that replica, although the links are healthy.
#[test]
fn a_change_that_waits_for_a_newcomer_for_ever_is_reported() {
    let spares = 1;
    let mut world = World::new(
        Scenario {
            spares,
            ..scenario()
        },
        1,
    );
    time_out(&mut world, R1);
    world.run_until(60_000);
    let r4 = ReplicaId(4);
    let voters = [R1, R2, R3, r4].map(Into::into).into();
    let learners = Vec::new();
    world
        .apply(Action::ChangeMembership { voters, learners })
        .unwrap();
    let mut reports = Vec::new();
    while world.now_us() < 10 * SECOND {
        let lost = world.messages().find(|it| it.to == Endpoint::Replica(r4));
        if let Some(message) = lost.map(|it| it.id) {
            world.apply(Action::Drop { message }).unwrap();
        }
        let now_us = world.now_us();
        reports.extend(stuck(&mut world, now_us + 900));
    }
    let [(_, Stuck::Change { leader, newcomers }, why)] = &reports[..] else {
        panic!("{reports:#?}");
    };
    assert_eq!((*leader, &newcomers[..]), (R1, &[r4][..]));
    assert!(why.contains("R4 has no matching entry"), "{why}");
}

#[test]
fn a_change_to_a_dead_newcomer_is_no_fault_of_the_cluster() {
    let spares = 1;
    let mut world = World::new(
        Scenario {
            spares,
            ..scenario()
        },
        1,
    );
    time_out(&mut world, R1);
    world.run_until(60_000);
    let r4 = ReplicaId(4);
    world.apply(Action::crash(r4)).unwrap();
    let voters = [R1, R2, R3, r4].map(Into::into).into();
    let learners = Vec::new();
    world
        .apply(Action::ChangeMembership { voters, learners })
        .unwrap();
    assert_eq!(stuck(&mut world, 100 * SECOND), []);
    // The new replica restarts and catches up.
    world.apply(Action::Restart { replica: r4.into() }).unwrap();
    assert_eq!(stuck(&mut world, 200 * SECOND), []);
    assert_eq!(world.view().replicas[0].membership.voters.len(), 4);
}

#[test]
fn the_scenarios_that_ship_are_never_stuck() {
    for file in shipped() {
        let scenario = file.scenario();
        let seed = scenario.seed.unwrap();
        let reports = stuck(&mut World::new(scenario, seed), 40 * SECOND);
        assert_eq!(reports, [], "{}", file.name);
    }
}

/// A scenario in which no client is answered, because leaders append no entry at the start of their term. A
/// spare replica takes no part.
const NO_CLIENT_IS_ANSWERED: &str = r#"{
    "replicas": 3, "spares": 1, "flaw": "no-entry-at-start",
    "protocol": { "reads": { "read_index": {} } },
    "workload": { "clients": 1, "operations_per_second": 5, "reads": "1/1", "keys": 1 },
    "actions": [ACTIONS]
}"#;

#[test]
fn a_slow_replica_that_takes_no_part_does_not_delay_a_report() {
    let slow_disk = r#"{ "at_us": 1000, "do": { "set_disk": {
        "replica": 4, "disk": { "write_latency": { "fixed": { "us": 20000000 } } } } } }"#;
    let slow_timer = r#"{ "at_us": 1000, "do": { "set_timing": { "replica": 4, "timing": {
        "election_timeout_ticks_min": 9999, "election_timeout_ticks_max": 9999 } } } }"#;
    // Repeatedly applying the same settings does not restart the watchdog's wait.
    let again: Vec<String> = (1..10)
        .map(|nth| {
            let at_us = nth * SECOND;
            format!(r#"{{ "at_us": {at_us}, "do": {{ "set_disk": {{ "replica": 4, "disk": {{}} }} }} }}"#)
        })
        .collect();
    for actions in ["", slow_disk, &again.join(",")] {
        let text = NO_CLIENT_IS_ANSWERED.replace("ACTIONS", actions);
        let mut world = World::new(Scenario::from_json(&text).unwrap(), 1);
        let reports = stuck(&mut world, 20 * SECOND);
        assert!(!reports.is_empty(), "{actions}");
        assert!(
            matches!(reports[0].1, Stuck::Request { .. }),
            "{reports:#?}"
        );
    }
    let text = NO_CLIENT_IS_ANSWERED.replace("ACTIONS", slow_timer);
    let mut world = World::new(Scenario::from_json(&text).unwrap(), 1);
    assert!(!stuck(&mut world, 20 * SECOND).is_empty());
}

#[test]
fn a_report_names_the_promise_that_prevents_an_election() {
    let text = r#"{
        "replicas": 3,
        "protocol": { "check_quorum": true, "reads": { "lease": { "drift_ppm": 0 } } },
        "workload": { "clients": 3, "operations_per_second": 20, "reads": "0/1", "keys": 5 },
        "timing": { "election_timeout_ticks_min": 3000, "election_timeout_ticks_max": 3000 },
        "actions": [
            { "at_us": 1000, "do": { "time_out": { "replica": 1 } } },
            { "at_us": 3000000, "do": { "set_timing": { "timing": {} } } },
            { "at_us": 4000000, "do": { "crash": { "replica": "leader" } } }
        ]
    }"#;
    let mut world = World::new(Scenario::from_json(text).unwrap(), 3);
    let reports = stuck(&mut world, 10 * SECOND);
    let (_, _, why) = &reports[0];
    assert!(why.contains("R2 will start no election for "), "{why}");
    assert!(
        why.contains("it has promised a leader to vote for no other replica"),
        "{why}"
    );
    assert!(!why.contains("resetting it"), "{why}");
}

/// The watchdog reports a client that keeps waiting while leaders change. R3 receives no messages, and
/// deposes each leader as soon as one is elected.
#[test]
fn a_client_that_waits_while_leaders_keep_changing_is_reported() {
    let text = r#"{
        "replicas": 3,
        "protocol": { "reads": { "read_index": {} } },
        "network": { "latency": { "fixed": { "us": 80000 } } },
        "workload": { "clients": 3, "operations_per_second": 0, "reads": "1/1", "keys": 5 },
        "actions": [
            { "at_us": 2000000, "do": { "time_out": { "replica": 1 } } },
            { "at_us": 2900000, "do": { "cut": { "from": 1, "to": 3, "both": false } } },
            { "at_us": 2900000, "do": { "cut": { "from": 2, "to": 3, "both": false } } },
            { "at_us": 3000000, "do": { "request": {
                "operation": { "put": { "key": "x", "value": "1" } } } } },
            { "at_us": 4000000, "do": { "set_workload": { "workload": {
                "clients": 3, "operations_per_second": 20, "reads": "1/1", "keys": 5 } } } }
        ]
    }"#;
    let mut world = World::new(Scenario::from_json(text).unwrap(), 3);
    let reports = stuck(&mut world, 120 * SECOND);
    let of_requests = reports
        .iter()
        .any(|(_, what, _)| matches!(what, Stuck::Request { .. }));
    assert!(of_requests, "{reports:#?}");
}
