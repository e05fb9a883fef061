//! Tests of messages that are lost on cut links, held, or queued at a paused replica.

use raftarium_sim::action::{Action, MessageId, Target};
use raftarium_sim::notice::{LossCause, TraceEvent};
use raftarium_sim::scenario::Scenario;
use raftarium_sim::view::{Endpoint, MessageKind};
use raftarium_sim::{Refused, World};

use super::{R1, R2, R3, in_flight, led_by_r1, losses, put, run_to, seen, time_out};

#[test]
fn messages_wait_at_the_door_of_a_paused_replica() {
    let mut world = led_by_r1();
    world.apply(Action::Pause { replica: R2.into() }).unwrap();
    world.run_until(world.now_us() + 170_000);
    let waiting = |world: &World| -> Vec<MessageId> {
        let messages = world.messages();
        let to_r2 = messages.filter(|message| message.to == Endpoint::Replica(R2));
        to_r2.map(|message| message.id).collect()
    };
    let door = waiting(&world);
    assert_eq!(door.len(), 3, "a heartbeat every 50 ms");
    let refused = world.apply(Action::Deliver { message: door[0] });
    assert!(matches!(refused, Err(Refused::Unsuitable { .. })));
    world.apply(Action::Drop { message: door[0] }).unwrap();
    // After the resume, the queued messages are delivered one by one, in order of arrival.
    world.apply(Action::Resume { replica: R2.into() }).unwrap();
    for &message in &door[1..] {
        let due = world.step().unwrap().unwrap();
        assert_eq!(
            (due.at_us, due.action),
            (world.now_us(), Action::Deliver { message })
        );
    }
    assert_eq!(waiting(&world), []);

    // A crash discards the queued messages.
    world.apply(Action::Pause { replica: R2.into() }).unwrap();
    world.run_until(world.now_us() + 60_000);
    let door = waiting(&world);
    assert_eq!(door.len(), 1);
    world.take_notices();
    world.apply(Action::crash(R2)).unwrap();
    assert_eq!(losses(&mut world), [(door[0], LossCause::Dead)]);
}

#[test]
fn a_cut_loses_what_arrives_unless_a_hand_carries_it_over() {
    let mut world = led_by_r1();
    let before = run_to(&mut world, MessageKind::Heartbeat);
    assert_eq!(before.to, Endpoint::Replica(R2));
    let cut = Action::Cut {
        from: R1.into(),
        to: R2.into(),
        both: false,
    };
    world.apply(cut).unwrap();
    // A message that was already in flight is lost when it arrives.
    world.take_notices();
    world.run_until(before.arrive_us);
    assert_eq!(losses(&mut world), [(before.id, LossCause::Cut)]);
    // A message sent after the cut is lost half-way, unless it is delivered manually.
    let after = loop {
        let message = run_to(&mut world, MessageKind::Heartbeat);
        if message.to == Endpoint::Replica(R2) {
            break message;
        }
        world.step().unwrap();
    };
    assert_eq!(after.lost_us, Some(after.sent_us + 500));
    world.apply(Action::Deliver { message: after.id }).unwrap();
    let accepted = in_flight(&world, MessageKind::AppendAccepted);
    assert_eq!(accepted[0].from, Endpoint::Replica(R2));
}

#[test]
fn a_partition_cuts_exactly_between_its_groups() {
    let mut world = World::new(Scenario::default(), 1);
    let groups = vec![vec![R1.into(), R3.into()], vec![R2.into()]];
    world.apply(Action::Partition { groups }).unwrap();
    let cuts: Vec<_> = world
        .view()
        .cuts
        .iter()
        .map(|c| (c.from.0, c.to.0))
        .collect();
    let expected = [
        (1, 2),
        (1, 4),
        (1, 5),
        (2, 1),
        (2, 3),
        (2, 4),
        (2, 5),
        (3, 2),
        (3, 4),
        (3, 5),
        (4, 1),
        (4, 2),
        (4, 3),
        (5, 1),
        (5, 2),
        (5, 3),
    ];
    assert_eq!(cuts, expected);
    world.apply(Action::HealAll {}).unwrap();
    assert_eq!(world.view().cuts, []);
}

#[test]
fn each_role_in_a_partition_selects_a_different_replica() {
    for seed in 1..20 {
        let mut world = World::new(Scenario::default(), seed);
        time_out(&mut world, R1);
        world.run_until(100_000);
        let follower = Target::Follower;
        let groups = vec![vec![Target::Leader, follower], vec![follower, R2.into()]];
        world.take_notices();
        world.apply(Action::Partition { groups }).unwrap();
        let done = world.take_notices().pop().unwrap().what;
        let TraceEvent::Done {
            action: Action::Partition { groups },
            ..
        } = done
        else {
            panic!("it says what was done");
        };
        let mut named: Vec<Target> = groups.into_iter().flatten().collect();
        assert_eq!(named[0], R1.into());
        named.sort();
        named.dedup();
        assert_eq!(named.len(), 4);
        assert!(
            named
                .iter()
                .all(|target| matches!(target, Target::Replica(_)))
        );
    }
}

#[test]
fn a_held_message_stops_and_then_travels_the_rest_of_its_way() {
    let mut world = led_by_r1();
    let message = run_to(&mut world, MessageKind::Heartbeat);
    world.advance(message.sent_us + 400);
    world
        .apply(Action::Hold {
            message: message.id,
        })
        .unwrap();
    let held_us = world.now_us();
    world.run_until(held_us + 20_000);
    let find = |world: &World| world.messages().find(|m| m.id == message.id).unwrap();
    assert_eq!(find(&world).held_us, Some(held_us));
    world
        .apply(Action::Release {
            message: message.id,
        })
        .unwrap();
    let released = find(&world);
    assert_eq!(released.arrive_us, message.arrive_us + 20_000);
    assert_eq!(released.sent_us, message.sent_us + 20_000);
    world.run_until(released.arrive_us);
    assert!(world.messages().all(|m| m.id != message.id));
}

/// `HoldNext` delays only the next message from R1 to R2, so the message after it takes the usual time. R2
/// still ends up with the same log as R1.
#[test]
fn the_next_message_is_held_and_overtaken() {
    let mut world = led_by_r1();
    let (from, to) = (R1.into(), R2.into());
    let for_us = 30_000;
    world.apply(Action::HoldNext { from, to, for_us }).unwrap();
    world.apply(put("x", "1")).unwrap();
    let mut sent = Vec::new();
    while sent.len() < 2 {
        assert!(world.now_us() < 200_000, "R1 sends R2 something");
        world.step().unwrap();
        let to_r2 = world
            .messages()
            .filter(|it| (it.from, it.to) == (Endpoint::Replica(R1), Endpoint::Replica(R2)));
        for message in to_r2 {
            if !sent.iter().any(|&(id, _)| id == message.id) {
                sent.push((message.id, message.arrive_us - message.sent_us));
            }
        }
    }
    let took_us: Vec<u64> = sent.into_iter().map(|(_, took_us)| took_us).collect();
    assert_eq!(took_us, [31_000, 1_000]);
    world.run_until(400_000);
    assert_eq!(seen(&world, R2).log, seen(&world, R1).log);
}
