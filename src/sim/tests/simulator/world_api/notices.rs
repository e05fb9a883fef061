//! Tests that a caller who takes a world's notices often enough receives all of them.

use raftarium_raft::kv::{ClientId, Operation};
use raftarium_sim::Timeline;
use raftarium_sim::action::Action;
use raftarium_sim::notice::{LossCause, TraceEvent};
use raftarium_sim::scenario::{Scenario, Workload};
use raftarium_sim::view::Endpoint;

use super::{R1, R2, led_by_r1, losses};

/// The number of messages that are queued at a paused replica and then lost in its crash. It is below the
/// queue's limit.
const CROWD: usize = 4_000;

/// A single event may produce more notices than a thousand events usually do.
#[test]
fn all_notices_of_one_event_are_kept() {
    let mut world = led_by_r1();
    world.apply(Action::Pause { replica: R2.into() }).unwrap();
    world.run_until(200_000);
    // Duplicates of a queued message join the paused replica's queue.
    let door = world
        .messages()
        .find(|it| it.to == Endpoint::Replica(R2))
        .unwrap()
        .id;
    for _ in 0..CROWD {
        world.apply(Action::Duplicate { message: door }).unwrap();
        world.take_notices();
    }
    world.run_until(400_000);
    world.take_notices();
    world.apply(Action::crash(R2)).unwrap();
    let lost = losses(&mut world);
    assert!(lost.len() > CROWD, "{}", lost.len());
    assert!(lost.iter().all(|&(_, cause)| cause == LossCause::Dead));
}

#[test]
fn notices_not_taken_for_a_thousand_events_are_dropped_and_counted() {
    let busy = || {
        let mut world = led_by_r1();
        let workload = Workload {
            clients: 50,
            operations_per_second: 10_000,
            ..Workload::default()
        };
        world.apply(Action::SetWorkload { workload }).unwrap();
        world.take_notices();
        world
    };
    let mut heard = busy();
    let mut all = Vec::new();
    while heard.step_until(1_000_000) {
        all.extend(heard.take_notices());
    }
    assert_eq!(heard.notices_missed(), 0);
    let mut left_alone = busy();
    left_alone.run_until(1_000_000);
    assert_eq!(left_alone.digest(), heard.digest());
    let missed = usize::try_from(left_alone.notices_missed()).unwrap();
    let kept = left_alone.take_notices();
    assert!(missed > 1_000, "{missed}");
    assert_eq!(kept, all[missed..]);
    // No notice from the newest thousand events is missing.
    let oldest = left_alone.events() - 1_000;
    assert!(all[..missed].iter().all(|notice| notice.event <= oldest));
}

#[test]
fn a_timeline_keeps_the_results_of_the_callers_requests_and_no_other_old_notice() {
    let scenario = r#"{
        "replicas": 3,
        "workload": { "clients": 2, "operations_per_second": 50 },
        "clients": { "attempts_max": 8 }
    }"#;
    let mut timeline = Timeline::new(Scenario::from_json(scenario).unwrap(), 7);
    let put = Action::request(
        None,
        Operation::Put {
            key: "x".into(),
            value: "1".into(),
        },
        None,
    );
    let run = |timeline: &mut Timeline| {
        for _ in 0..5_000 {
            timeline.step().unwrap();
        }
    };
    run(&mut timeline);
    timeline.apply(put.clone()).unwrap();
    run(&mut timeline);
    for replica in [R1, R2] {
        timeline.apply(Action::crash(replica)).unwrap();
    }
    timeline.apply(put).unwrap();
    run(&mut timeline);

    let notices = timeline.take_notices();
    assert!(notices.is_sorted_by_key(|notice| notice.event));
    let oldest = timeline.world().events() - 1_000;
    let old = notices.iter().filter(|notice| notice.event <= oldest);
    let old: Vec<_> = old.map(|notice| &notice.what).collect();
    assert!(
        matches!(
            old[..],
            [
                TraceEvent::Answered {
                    client: ClientId(1),
                    sequence: 1,
                    ..
                },
                TraceEvent::GaveUp {
                    client: ClientId(1),
                    sequence: 2,
                    ..
                }
            ]
        ),
        "{old:?}"
    );
    assert_eq!(timeline.take_notices(), []);
}
