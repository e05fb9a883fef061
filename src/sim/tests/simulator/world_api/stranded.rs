//! Tests that a follower with less of the log than it acknowledged is reported, and that the report is
//! accurate.

use raftarium_raft::LogIndex;
use raftarium_raft::rng::Pcg32;
use raftarium_sentence::Text;
use raftarium_sim::World;
use raftarium_sim::action::Action;
use raftarium_sim::scenario::{Scenario, SnapshotSettings};
use raftarium_sim::view::{Endpoint, MessageKind, MessageView};
use raftarium_sim::why::Question;

use super::{R1, R2, R3, seen, time_out};

/// Returns a busy cluster that R1 has led for a second, and that does not stop on violations.
fn busy(seed: u64, more_fields: &str) -> World {
    let json = format!(
        r#"{{"replicas": 3, "stopped_by": [], {more_fields}
            "workload": {{"clients": 2, "operations_per_second": 40, "reads": 0}}}}"#
    );
    let mut world = World::new(Scenario::from_json(&json).expect("it is valid"), seed);
    time_out(&mut world, R1);
    world.run_until(1_000_000);
    world
}

fn lose_entries_of_r3(world: &mut World, count: u32) {
    let replica = R3.into();
    for action in [
        Action::LoseEntries { replica, count },
        Action::Restart { replica },
    ] {
        world.apply(action).expect("it is possible");
    }
}

/// Returns a cluster in which R3 lost entries a second ago that it had already acknowledged, so the leader
/// cannot bring it up to date.
fn stranded() -> World {
    let mut world = busy(1, "");
    assert_eq!(world.stranded_followers(), []);
    lose_entries_of_r3(&mut world, 5);
    world.run_until(2_000_000);
    let [follower] = &world.stranded_followers()[..] else {
        panic!("one follower is stranded");
    };
    assert_eq!((follower.replica, follower.leader), (R3, R1));
    assert_eq!(follower.last_index, seen(&world, R3).log.last_index);
    world
}

#[test]
fn each_remedy_repairs_the_follower() {
    let (leader, to) = (R1.into(), Some(R2.into()));
    let snapshots = SnapshotSettings {
        retain_entries: 0,
        catch_up_bytes: 0,
        ..SnapshotSettings::default()
    };
    for remedy in [
        vec![Action::TransferLeadership { to }],
        vec![Action::crash(R1), Action::Restart { replica: leader }],
        vec![
            Action::SetSnapshots { snapshots },
            Action::TakeSnapshot { replica: leader },
        ],
    ] {
        let mut world = stranded();
        let committed = seen(&world, R1).commit_index;
        for action in &remedy {
            world.apply(action.clone()).expect("it is possible");
        }
        world.run_until(4_000_000);
        assert!(seen(&world, R3).commit_index > committed, "{remedy:?}");
        assert_eq!(world.stranded_followers(), [], "{remedy:?}");
    }
}

#[test]
fn each_answer_about_the_follower_explains_it() {
    let mut world = stranded();
    let follower = world.stranded_followers().remove(0);
    world.apply(Action::crash(R2)).expect("it runs");
    world.run_until(2_200_000);
    let waiting = seen(&world, R1).commit_index.next();
    let is_for_r3 =
        |it: &MessageView| it.to == Endpoint::Replica(R3) && it.kind == MessageKind::AppendEntries;
    while !world.messages().any(|it| is_for_r3(&it)) {
        world.step().expect("it goes on");
    }
    let message = world.messages().find(is_for_r3).expect("it is there").id;
    let entry = |replica, index| Question::Entry { replica, index };
    for question in [
        Question::Replica { replica: R3 },
        Question::Replica { replica: R1 },
        Question::Cluster {},
        Question::Message { message },
        entry(R3, LogIndex(1)),
        entry(R3, follower.match_index),
        entry(R1, waiting),
    ] {
        let why = world.explain(question).expect("it has an answer");
        let said = why.needs.into_iter().fold(why.answer, Text::then).english();
        assert!(said.contains(&follower.why), "{question:?}: {said}");
        assert!(said.contains(&follower.remedy), "{question:?}: {said}");
    }
}

/// The network duplicates and reorders messages, so late entries repair some followers. Those followers must
/// not be reported.
#[test]
fn a_follower_is_reported_exactly_if_it_stays_behind() {
    let network = r#""protocol": {"pre_vote": true, "check_quorum": true},
        "network": {"duplication": "1/2", "reordering": "1/1", "loss": "1/20",
            "latency": {"uniform": {"min_us": 1000, "max_us": 40000}}},"#;
    let (mut repaired, mut stayed) = (0, 0);
    for seed in 1..=40 {
        let mut world = busy(seed, network);
        let term = seen(&world, R1).term;
        if world.view().leader != Some(R1) {
            continue;
        }
        lose_entries_of_r3(&mut world, 1 + Pcg32::new(seed, 0).below(2));
        let mut reported = None;
        while world.step_until(1_500_000) {
            reported = reported.or(world.stranded_followers().pop());
        }
        if world.view().replicas.iter().any(|it| it.term != term) {
            continue;
        }
        let last_index = seen(&world, R3).log.last_index;
        if let Some(reported) = reported {
            assert_eq!(last_index, reported.last_index, "seed {seed}");
            stayed += 1;
        } else {
            let lag = seen(&world, R1).log.last_index.0 - last_index.0;
            assert!(lag < 15, "seed {seed}: {lag} entries behind");
            repaired += 1;
        }
    }
    assert!(repaired >= 3 && stayed >= 3, "{repaired} and {stayed}");
}
