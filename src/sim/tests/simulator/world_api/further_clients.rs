//! Tests of the fields `to` and `new_client` of a request.

use raftarium_raft::kv::{Answer, ClientId};
use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_sim::action::Action;
use raftarium_sim::notice::{AttemptEnd, TraceEvent};
use raftarium_sim::scenario::Workload;
use raftarium_sim::view::ClientView;
use raftarium_sim::{Refused, World};
use serde_json::json;

use super::{R1, R2, R3, answers, led_by_r1, put, seen, time_out};

fn put_at(to: ReplicaId, value: &str, new_client: bool) -> Action {
    let operation = json!({ "put": { "key": "x", "value": value } });
    let request = json!({ "operation": operation, "to": to, "new_client": new_client });
    Action::from_json(&json!({ "request": request }).to_string()).unwrap()
}

fn with_clients(clients: u16) -> Action {
    let workload = Workload {
        clients,
        ..Workload::default()
    };
    Action::SetWorkload { workload }
}

fn last_client(world: &World) -> ClientView {
    world.view().clients.pop().unwrap()
}

fn ending(world: &World) -> Option<TraceEvent> {
    Some(last_client(world).latest?.ending?.what)
}

fn wait(world: &mut World, us: u64) {
    world.run_until(world.now_us() + us);
}

#[test]
fn a_queued_request_keeps_its_replica_for_one_attempt() {
    let mut world = led_by_r1();
    world.apply(put_at(R1, "1", false)).unwrap();
    world.apply(put_at(R3, "2", false)).unwrap();
    let client = &world.view().clients[0];
    assert!(client.has_queued_put && client.believed_leader.is_none());
    let mut asked = Vec::new();
    while let Some(request) = &world.view().clients[0].current {
        asked.push((request.sequence, request.asked.unwrap()));
        world.step().unwrap();
    }
    asked.dedup();
    assert_eq!(asked, [(1, R1), (2, R3), (2, R1)]);
    assert_eq!(answers(&mut world), [Answer::Written, Answer::Written]);
}

#[test]
fn further_puts_arrive_at_once_and_their_clients_keep_the_answers() {
    let mut world = led_by_r1();
    world.apply(with_clients(0)).unwrap();
    world.apply(put("x", "1")).unwrap();
    for value in ["2", "3"] {
        world.apply(put_at(R1, value, true)).unwrap();
    }
    assert_eq!(seen(&world, R1).log.last_index, LogIndex(3));
    assert_eq!(
        (last_client(&world).id, ending(&world)),
        (ClientId(3), None)
    );
    wait(&mut world, 3_000_000);
    assert!(matches!(
        ending(&world),
        Some(TraceEvent::Answered {
            new_client: true,
            ..
        })
    ));

    // The first idle client is used again.
    world.apply(put_at(R1, "4", true)).unwrap();
    let clients = world.view().clients;
    let busy: Vec<_> = clients.iter().map(|it| it.current.is_some()).collect();
    assert_eq!(busy, [false, true, false]);
}

#[test]
fn a_further_client_gives_up_at_a_redirect() {
    let mut world = led_by_r1();
    world.apply(Action::Isolate { replica: R1.into() }).unwrap();
    world.apply(put_at(R1, "1", true)).unwrap();
    time_out(&mut world, R2);
    wait(&mut world, 2_000_000);
    assert_eq!(ending(&world), None);
    world.apply(Action::HealAll {}).unwrap();
    wait(&mut world, 2_000_000);
    assert!(matches!(
        ending(&world),
        Some(TraceEvent::GaveUp {
            attempts: 1,
            cause: AttemptEnd::Redirect { replica: R1, .. },
            ..
        })
    ));
    let counters = world.counters();
    assert_eq!(
        (
            counters.redirected_operations,
            counters.abandoned_operations
        ),
        (1, 0)
    );
    assert_eq!(world.store(R2, 1).unwrap(), []);
}

#[test]
fn a_further_client_waits_without_an_alarm_until_the_workload_needs_it() {
    let mut world = led_by_r1();
    world.apply(Action::crash(R3)).unwrap();
    world.apply(put_at(R3, "1", true)).unwrap();
    world.apply(Action::Restart { replica: R3.into() }).unwrap();
    for _ in 0..30 {
        wait(&mut world, 1_000_000);
        let mut notices = world.take_notices().into_iter();
        assert!(!notices.any(|it| matches!(it.what, TraceEvent::Stuck { .. })));
    }
    let client = last_client(&world);
    assert_eq!(client.current.map(|it| it.attempts), Some(1));
    world.apply(with_clients(client.id.0 - 1)).unwrap();
    assert!(matches!(
        ending(&world),
        Some(TraceEvent::GaveUp {
            cause: AttemptEnd::NoReply {},
            ..
        })
    ));
    assert_eq!(world.counters().abandoned_operations, 1);
}

#[test]
fn a_waiting_further_client_gives_up_for_another_request() {
    let mut world = led_by_r1();
    world.apply(Action::crash(R3)).unwrap();
    world.apply(put_at(R3, "1", true)).unwrap();
    let client = last_client(&world).id;
    let get = raftarium_raft::kv::Operation::Get { key: "x".into() };
    world
        .apply(Action::request(Some(client), get, None))
        .unwrap();
    wait(&mut world, 2_000_000);
    assert_eq!(answers(&mut world), [Answer::Value { value: None }]);
}

#[test]
fn a_further_client_is_not_refused_for_its_earlier_session() {
    let mut scenario = super::scenario();
    scenario.store.session_expiry_us = 100_000;
    let mut world = World::new(scenario, 1);
    time_out(&mut world, R1);
    wait(&mut world, 60_000);
    for value in ["1", "2"] {
        world.apply(put_at(R1, value, true)).unwrap();
        wait(&mut world, 200_000);
        assert_eq!(answers(&mut world), [Answer::Written]);
    }
}

#[test]
fn no_client_is_added_beyond_the_limit() {
    let mut world = led_by_r1();
    world.apply(with_clients(1_000)).unwrap();
    assert_eq!(
        world.apply(put_at(R1, "1", true)),
        Err(Refused::NoFurtherClient)
    );
}
