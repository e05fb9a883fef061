//! Tests of how crashes and pauses interact with the disk.

use raftarium_raft::kv::Answer;
use raftarium_raft::{LogIndex, Term};
use raftarium_sim::World;
use raftarium_sim::action::{Action, UnfinishedWrite};
use raftarium_sim::notice::TraceEvent;
use raftarium_sim::scenario::{DiskSettings, Latency};
use raftarium_sim::view::{MessageKind, RoleKind, Status};

use super::{R1, R2, R3, answers, in_flight, led_by_r1, put, run_to, scenario, seen, time_out};

#[test]
fn a_crash_during_a_write_loses_the_write_and_all_that_waited_for_it() {
    let mut world = World::new(scenario(), 1);
    time_out(&mut world, R1);
    let writing = seen(&world, R1);
    assert_eq!((writing.term, writing.writing), (Term(1), true));
    // Not even a vote request has been sent.
    assert_eq!(world.messages().count(), 0);
    world.apply(Action::crash(R1)).unwrap();
    assert_eq!(seen(&world, R1).term, Term(0));
    world.run_until(50_000);
    assert_eq!(seen(&world, R1).status, Status::Crashed);
    world.apply(Action::Restart { replica: R1.into() }).unwrap();
    let back = seen(&world, R1);
    assert_eq!((back.term, back.voted_for), (Term(0), None));

    // Once the write is done, the vote survives.
    time_out(&mut world, R1);
    run_to(&mut world, MessageKind::RequestVote);
    world.apply(Action::crash(R1)).unwrap();
    world.apply(Action::Restart { replica: R1.into() }).unwrap();
    let back = seen(&world, R1);
    assert_eq!((back.term, back.voted_for), (Term(1), Some(R1)));
    assert_eq!(back.role, RoleKind::Follower);
}

#[test]
fn a_crashed_replicas_disk_shows_whether_a_write_was_lost() {
    let is_lost = |world: &World| world.replica_detail(R1, 0).unwrap().disk.lost_write;
    for (write, timeouts, expected) in [
        (UnfinishedWrite::Lost, 0, false),
        (UnfinishedWrite::Lost, 1, true),
        (UnfinishedWrite::Torn, 1, true),
        (UnfinishedWrite::Kept, 1, false),
        // The second write waits for the first.
        (UnfinishedWrite::Kept, 2, true),
    ] {
        let mut world = World::new(scenario(), 1);
        (0..timeouts).for_each(|_| time_out(&mut world, R1));
        let replica = R1.into();
        world.apply(Action::Crash { replica, write }).unwrap();
        assert_eq!(is_lost(&world), expected, "{write:?}, {timeouts}");
        world.apply(Action::Restart { replica }).unwrap();
        assert!(!is_lost(&world));
    }
}

#[test]
fn a_crash_takes_the_store_and_the_log_brings_it_back() {
    let mut world = led_by_r1();
    world.apply(put("x", "1")).unwrap();
    world.run_until(400_000);
    assert_eq!(answers(&mut world), [Answer::Written]);
    let log = seen(&world, R2).log;
    world.apply(Action::crash(R2)).unwrap();
    assert_eq!(world.store(R2, 9).unwrap(), []);
    world.apply(Action::Restart { replica: R2.into() }).unwrap();
    let back = seen(&world, R2);
    assert_eq!((back.log, back.last_applied), (log, LogIndex(0)));
    world.run_until(600_000);
    assert_eq!(world.store(R2, 9).unwrap(), world.store(R1, 9).unwrap());
    assert_eq!(world.store(R2, 9).unwrap().len(), 1);
}

#[test]
fn a_paused_replica_ends_its_write_but_says_nothing_until_it_runs_on() {
    let mut world = World::new(scenario(), 1);
    time_out(&mut world, R1);
    world.apply(Action::Pause { replica: R1.into() }).unwrap();
    world.run_until(100_000);
    assert!(!seen(&world, R1).writing);
    assert_eq!(world.messages().count(), 0);
    world.apply(Action::Resume { replica: R1.into() }).unwrap();
    assert_eq!(in_flight(&world, MessageKind::RequestVote).len(), 2);
}

#[test]
fn the_view_shows_the_settings_of_all_disks_and_of_the_network() {
    let mut world = World::new(scenario(), 1);
    let latency = Latency::Fixed { us: 777 };
    let disk = DiskSettings {
        write_latency: latency,
    };
    for (replica, expected) in [(Some(R2), scenario().disk), (None, disk)] {
        world.apply(Action::SetDisk { replica, disk }).unwrap();
        assert_eq!(world.view().disk, expected);
    }
    let mut quality = scenario().network;
    assert_eq!(world.view().network, quality);
    quality.latency = latency;
    world.apply(Action::SetNetwork { quality }).unwrap();
    assert_eq!(world.view().network, quality);
}

#[test]
fn without_latency_a_write_is_done_at_once() {
    let mut world = led_by_r1();
    let disk = DiskSettings {
        write_latency: Latency::Fixed { us: 0 },
    };
    world
        .apply(Action::SetDisk {
            replica: None,
            disk,
        })
        .unwrap();
    time_out(&mut world, R2);
    assert!(!seen(&world, R2).writing);
    assert_eq!(in_flight(&world, MessageKind::RequestVote).len(), 2);
}

/// Data that the view shows as durable survives a crash at any moment.
#[test]
fn data_shown_as_durable_survives_a_crash() {
    let mut world = led_by_r1();
    let disk = DiskSettings {
        write_latency: Latency::Fixed { us: 30_000 },
    };
    world
        .apply(Action::SetDisk {
            replica: Some(R2),
            disk,
        })
        .unwrap();
    let mut waited = 0;
    for moment in 0..40 {
        world.apply(put("x", &moment.to_string())).unwrap();
        world.run_until(world.now_us() + 7_000);
        let reported = world.replica_detail(R2, 0).unwrap().disk;
        assert_eq!(reported.write_us_max, 30_000);
        waited += reported.waiting;
        let mut crashed = world.clone();
        crashed.apply(Action::crash(R2)).unwrap();
        let left = seen(&crashed, R2);
        assert_eq!(
            (left.term, left.voted_for, left.log.last_index),
            (reported.term, reported.voted_for, reported.last_index)
        );
    }
    assert!(waited > 10, "{waited}");
}

/// A disk that loses a vote allows two leaders in one term: R2 votes for R1, loses the vote, and then votes
/// for R3.
#[test]
fn a_disk_that_loses_a_vote_helps_two_leaders_into_one_term() {
    let mut world = World::new(scenario(), 1);
    world.apply(Action::Isolate { replica: R3.into() }).unwrap();
    time_out(&mut world, R1);
    // The vote is in flight, and R2 has received nothing else from R1 yet.
    run_to(&mut world, MessageKind::VoteGranted);
    assert_eq!(seen(&world, R2).voted_for, Some(R1));
    world
        .apply(Action::ForgetVote { replica: R2.into() })
        .unwrap();
    let dead = seen(&world, R2);
    assert_eq!((dead.status, dead.term), (Status::Crashed, Term(1)));
    assert_eq!((dead.voted_for, dead.forgetful), (None, true));

    world.run_until(20_000);
    assert_eq!(world.view().leader, Some(R1));
    world.apply(Action::Rejoin { replica: R3.into() }).unwrap();
    world.apply(Action::Isolate { replica: R1.into() }).unwrap();
    world.apply(Action::Restart { replica: R2.into() }).unwrap();
    assert_eq!(world.violation(), None);
    time_out(&mut world, R3);
    world.run_until(40_000);
    let reported = world.take_notices().pop().map(|it| it.what);
    let Some(TraceEvent::Violated { violation }) = reported else {
        panic!("it was told last: {reported:?}");
    };
    assert_eq!(violation.property().name, "election-safety");
    assert_eq!(world.forgetful(), [R2]);
}

/// R1 and R2 hold a committed write, and R2 loses it. R2 then votes for R3, which never had the write.
#[test]
fn a_disk_that_loses_entries_takes_back_what_was_committed() {
    let mut world = led_by_r1();
    world.apply(Action::Isolate { replica: R3.into() }).unwrap();
    world.apply(put("x", "1")).unwrap();
    world.run_until(100_000);
    assert_eq!(answers(&mut world), [Answer::Written]);
    let before = seen(&world, R2).log.last_index;
    world.apply(Action::crash(R1)).unwrap();
    let lose = |count| Action::LoseEntries {
        replica: R2.into(),
        count,
    };
    assert!(world.apply(lose(0)).is_err());
    world.apply(lose(2)).unwrap();
    assert_eq!(seen(&world, R2).log.last_index.0, before.0 - 2);
    world.apply(Action::Restart { replica: R2.into() }).unwrap();
    world.apply(Action::HealAll {}).unwrap();
    time_out(&mut world, R3);
    world.run_until(1_000_000);
    let broken = world.violation().map(|it| it.property().name);
    assert_eq!(broken, Some("leader-completeness"));
    assert!(world.view().replicas[1].forgetful && !world.view().replicas[2].forgetful);
}
