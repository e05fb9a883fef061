//! Tests of how clients handle lost and misdirected requests.

use raftarium_raft::kv::{Answer, ClientId, Operation};
use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_sim::action::Action;
use raftarium_sim::notice::TraceEvent;
use raftarium_sim::scenario::{ClientLink, Latency, LinkQuality, ReadMode, Workload};
use raftarium_sim::view::{Endpoint, MessageKind};
use raftarium_sim::{Goal, World};

use super::{R1, R2, R3, answers, in_flight, led_by_r1, put, seen, time_out};

#[test]
fn a_request_that_arrives_twice_enters_the_log_once() {
    let mut world = led_by_r1();
    world.apply(put("x", "1")).unwrap();
    // The client does not know the leader yet, so it may have to be redirected first.
    while in_flight(&world, MessageKind::ClientRequest)
        .iter()
        .all(|message| message.to != Endpoint::Replica(R1))
    {
        world.step().unwrap();
    }
    let message = in_flight(&world, MessageKind::ClientRequest)[0].id;
    world.apply(Action::Duplicate { message }).unwrap();
    let copies = in_flight(&world, MessageKind::ClientRequest);
    assert_eq!([copies[0].duplicate, copies[1].duplicate], [false, true]);
    world.run_until(world.now_us() + 3_000);
    // The log holds the no-op and the put.
    assert_eq!(seen(&world, R1).log.last_index, LogIndex(2));
}

#[test]
fn a_client_without_a_timeout_waits_until_its_entry_is_committed_or_replaced() {
    // R1 alone has the put when it is deposed. If R1 wins again it confirms that entry, and otherwise the client
    // sends the put to the winner. Either way, the log has two no-ops and one put.
    for winner in [R1, R2] {
        let mut scenario = super::scenario();
        scenario.clients.request_timeout_us = 0;
        let mut world = World::new(scenario, 1);
        time_out(&mut world, R1);
        world.run_until(60_000);
        let (client, replica) = (ClientId(1), R1.into());
        world.apply(Action::Mislead { client, replica }).unwrap();
        world.apply(Action::Isolate { replica }).unwrap();
        world.apply(Action::Isolate { replica: R3.into() }).unwrap();
        world.apply(put("x", "1")).unwrap();
        time_out(&mut world, R2);
        world.run_until(70_000);
        let (from, to, both) = (R1.into(), R2.into(), true);
        world.apply(Action::Heal { from, to, both }).unwrap();
        time_out(&mut world, R2);
        world.run_until(80_000);
        assert_eq!(world.view().leader, None);
        assert_eq!(world.replica_detail(R1, 0).unwrap().pending_requests, 1);

        world.apply(Action::HealAll {}).unwrap();
        time_out(&mut world, winner);
        world.run_until(400_000);
        assert_eq!(world.view().leader, Some(winner));
        assert_eq!(answers(&mut world), [Answer::Written]);
        assert_eq!(seen(&world, R1).log.last_index, LogIndex(3));
    }
}

#[test]
fn a_deposed_leader_sends_its_clients_away() {
    let mut world = led_by_r1();
    world.apply(put("x", "1")).unwrap();
    world.run_until(world.now_us() + 200_000);
    assert_eq!(answers(&mut world), [Answer::Written]);
    world.apply(Action::Isolate { replica: R1.into() }).unwrap();
    world.apply(put("x", "2")).unwrap();
    time_out(&mut world, R2);
    world.run_until(world.now_us() + 200_000);
    assert_eq!(world.view().leader, Some(R2));
    // R1 still believes that it is leader. It has the put in its log but cannot commit it.
    assert_eq!(world.replica_detail(R1, 0).unwrap().pending_requests, 1);
    world.apply(Action::HealAll {}).unwrap();
    world.run_until(world.now_us() + 300_000);
    assert_eq!(world.replica_detail(R1, 0).unwrap().pending_requests, 0);
    assert_eq!(answers(&mut world), [Answer::Written]);
    let logs: Vec<_> = world.view().replicas.into_iter().map(|r| r.log).collect();
    assert!(logs.iter().all(|log| *log == logs[0]));
}

#[test]
fn a_session_shows_its_last_request() {
    let mut world = led_by_r1();
    world.apply(put("x", "1")).unwrap();
    world.apply(put("x", "2")).unwrap();
    world.run_until(600_000);
    assert_eq!(answers(&mut world), [Answer::Written, Answer::Written]);
    for id in [R1, R2] {
        let detail = world.replica_detail(id, 10).unwrap();
        assert_eq!(detail.sessions_open, 1);
        let [session] = &detail.sessions[..] else {
            panic!("{:?}", detail.sessions);
        };
        assert_eq!(
            (session.client, session.number, session.sequence),
            (ClientId(1), 1, 2)
        );
        assert_eq!(session.answer, Answer::Written);
    }
}

#[test]
fn a_workload_that_grows_brings_clients_and_one_that_shrinks_lets_them_finish() {
    let mut world = led_by_r1();
    let workload = |clients, operations_per_second| Action::SetWorkload {
        workload: Workload {
            clients,
            operations_per_second,
            ..Workload::default()
        },
    };
    world.apply(workload(6, 1_000)).unwrap();
    world.run_until(world.now_us() + 500_000);
    assert_eq!(world.view().clients.len(), 7);
    world.apply(workload(1, 0)).unwrap();
    let at_work = world.view().clients.len();
    assert!(at_work > 2, "they have not finished");
    world.run_until(world.now_us() + 2_000_000);
    assert_eq!(world.view().clients.len(), 2);
    let asked: u64 = (1..=7)
        .map(|id| world.last_sequence(ClientId(id)).unwrap())
        .sum();
    assert_eq!(world.counters().answered_operations, asked);
    // The clients continue their sessions when the workload uses them again.
    world.apply(workload(6, 1_000)).unwrap();
    world.run_until(world.now_us() + 100_000);
    assert!(
        answers(&mut world)
            .iter()
            .all(|answer| *answer != Answer::Forgotten)
    );
}

/// Returns a read request that any replica may answer.
fn read(client: u16) -> Action {
    Action::request(
        Some(ClientId(client)),
        Operation::Get { key: "x".into() },
        Some(ReadMode::ReadIndex { followers: true }),
    )
}

/// Returns, for each answer, the replica that gave it and its latency.
fn answered(world: &mut World) -> Vec<(ReplicaId, u64)> {
    let notices = world.take_notices().into_iter();
    let answered = notices.filter_map(|notice| match notice.what {
        TraceEvent::Answered {
            replica, took_us, ..
        } => Some((replica, took_us)),
        _ => None,
    });
    answered.collect()
}

#[test]
fn an_answer_says_who_gave_it() {
    let mut world = led_by_r1();
    let answered_by = |replica: ReplicaId| {
        let goal = format!(r#"{{ "event": "answered", "replica": {} }}"#, replica.0);
        Goal::from_json(&goal).expect("it is one")
    };
    let all = [R1, R2, R3];
    let goals = all.map(answered_by).into();
    world.pursue(goals, 0).expect("they are valid");
    world.apply(read(1)).unwrap();
    world.run_until(200_000);
    let [(by, _)] = answered(&mut world)[..] else {
        panic!("one asked, and one answered");
    };
    let held: Vec<bool> = world.goals().iter().map(|it| it.holds).collect();
    assert_eq!(held, all.map(|replica| replica == by));
}

/// A client can have a different latency to each replica. Here the user's client is far from R2 and near the
/// leader R1.
#[test]
fn a_client_is_near_one_replica_and_far_from_another() {
    let mut scenario = super::scenario();
    let way = |us| LinkQuality {
        latency: Latency::Fixed { us },
        ..LinkQuality::default()
    };
    scenario.client_links = vec![
        ClientLink::new(ClientId(1), R1, way(2_000)),
        ClientLink::new(ClientId(1), R2, way(50_000)),
    ];
    assert_eq!(scenario.validate(), Ok(()));
    let mut world = World::new(scenario, 1);
    time_out(&mut world, R1);
    world.run_until(60_000);
    let mut took_us = |client| {
        // The client sends each read to a random replica.
        let mut answers = Vec::new();
        for _ in 0..12 {
            world.apply(read(client)).unwrap();
            world.run_until(world.now_us() + 200_000);
            answers.extend(answered(&mut world));
        }
        answers.sort_unstable();
        answers.dedup();
        answers
    };
    // A read takes the client's round trip plus one round between the replicas. A follower must also ask the
    // leader for that round.
    assert_eq!(took_us(2), [(R1, 4_000), (R2, 6_000), (R3, 6_000)]);
    assert_eq!(took_us(1), [(R1, 6_000), (R2, 104_000), (R3, 6_000)]);
}
