use raftarium_raft::ReplicaId;
use raftarium_sim::action::Action;
use raftarium_sim::notice::{Notice, TraceEvent};
use raftarium_sim::scenario::Shipped;
use raftarium_sim::view::{Endpoint, RoleKind, Status};
use raftarium_sim::{MarkKind, SeekRequest, SeekTo, Timeline, World};

use super::{busy, dice, in_slices, run, straight};
use crate::life;
use crate::seeds::seeds;

fn is_election(notice: &Notice) -> bool {
    matches!(
        notice.what,
        TraceEvent::ElectionStarted { .. } | TraceEvent::LeaderElected { .. }
    )
}

fn is_commit(notice: &Notice) -> bool {
    matches!(notice.what, TraceEvent::Committed { .. })
}

fn is_crash(notice: &Notice) -> bool {
    let TraceEvent::Done { action, .. } = &notice.what else {
        return false;
    };
    matches!(
        action,
        Action::Crash { .. } | Action::Restart { .. } | Action::Partition { .. }
    )
}

#[test]
fn the_next_and_the_previous_of_a_kind_are_found() {
    for seed in seeds(1..13) {
        let case = life(seed).case;
        let straight = straight(&case.recording, case.end.events);
        let end = straight.dues.len() as u64;
        let mut timeline = Timeline::follow(case.recording).expect("it is one");
        run(&mut timeline, end);
        let mut dice = dice(seed);
        for _ in 0..40 {
            let (kind, is_it): (_, fn(&Notice) -> bool) = match dice.below(2) {
                0 => (MarkKind::Election, is_election),
                _ => (MarkKind::Commit, is_commit),
            };
            let marks = straight
                .notices
                .iter()
                .filter(|it| is_it(it))
                .map(|it| it.event);
            let mut marks: Vec<u64> = marks.collect();
            marks.dedup();
            let here = dice.between(0, end);
            timeline
                .seek(SeekRequest::to(SeekTo::Events(here)))
                .unwrap()
                .finish();
            let forward = dice.below(2) == 0;
            let (to, expected) = if forward {
                (SeekTo::Next(kind), marks.iter().find(|it| **it > here))
            } else {
                (SeekTo::Previous(kind), marks.iter().rfind(|it| **it < here))
            };
            if forward && expected.is_none() {
                // This seek would run beyond the end.
                continue;
            }
            let progress = in_slices(timeline.seek(SeekRequest::to(to)).unwrap(), &mut dice);
            assert_eq!(
                progress.found,
                expected.is_some(),
                "seed {seed}, {to:?} from {here}"
            );
            let there = *expected.unwrap_or(&here);
            assert_eq!(
                timeline.world().events(),
                there,
                "seed {seed}, {to:?} from {here}"
            );
            let (digest, at_us) = straight.moments[usize::try_from(there).unwrap()];
            assert_eq!(
                (timeline.world().digest(), timeline.world().now_us()),
                (digest, at_us)
            );
        }
        // Faults are marks too, and there are some.
        timeline
            .seek(SeekRequest::to(SeekTo::Events(0)))
            .unwrap()
            .finish();
        let first = straight.notices.iter().find(|it| is_crash(it));
        if let Some(first) = first {
            let mut found = 0;
            while found < first.event {
                let to = SeekRequest::to(SeekTo::Next(MarkKind::Fault));
                assert!(timeline.seek(to).unwrap().finish().found);
                found = timeline.world().events();
            }
            assert_eq!(found, first.event, "seed {seed}");
        }
    }
}

/// True if the next event sends, delivers or loses a message of this replica.
fn touches(world: &World, next: &World, action: &Action, id: ReplicaId) -> bool {
    let end = Endpoint::Replica(id);
    let about = match *action {
        Action::Deliver { message } | Action::Drop { message } => world.message_detail(message),
        _ => None,
    };
    let arrives = about.is_some_and(|it| it.view.from == end || it.view.to == end);
    let newest = world.counters();
    let sent = newest.replica_messages + newest.client_messages;
    let leaves = next
        .messages()
        .any(|it| it.id.0 > sent && (it.from == end || it.to == end));
    arrives || leaves
}

#[test]
fn the_messages_of_a_replica_are_found_both_ways() {
    let r4 = ReplicaId(4);
    let mut world = World::new(busy(10), 5);
    let mut marks = Vec::new();
    while world.events() < 3_000 {
        let before = world.clone();
        let due = world.step().unwrap().unwrap();
        if touches(&before, &world, &due.action, r4) {
            marks.push(world.events());
        }
    }
    assert!(marks.len() > 100);
    let mut timeline = Timeline::new(busy(10), 5);
    run(&mut timeline, 3_000);
    for from in [0, 700, 1_500, 2_999] {
        let mut there = from;
        timeline
            .seek(SeekRequest::to(SeekTo::Events(from)))
            .unwrap()
            .finish();
        for _ in 0..20 {
            let Some(&next) = marks.iter().find(|it| **it > there) else {
                break;
            };
            let to = SeekRequest::to(SeekTo::Next(MarkKind::Message)).about(r4);
            assert!(timeline.seek(to).unwrap().finish().found);
            assert_eq!(timeline.world().events(), next);
            there = next;
        }
        for _ in 0..20 {
            let previous = marks.iter().rfind(|it| **it < there);
            let to = SeekRequest::to(SeekTo::Previous(MarkKind::Message)).about(r4);
            let progress = timeline.seek(to).unwrap().finish();
            assert_eq!(progress.found, previous.is_some());
            there = *previous.unwrap_or(&there);
            assert_eq!(timeline.world().events(), there);
        }
    }
}

#[test]
fn what_does_not_come_is_not_found_and_one_is_where_one_was() {
    let mut timeline = Timeline::new(busy(10), 5);
    run(&mut timeline, 5_000);
    let before = (timeline.world().digest(), timeline.world().now_us());
    for to in [
        SeekTo::Previous(MarkKind::Violation),
        SeekTo::Next(MarkKind::Violation),
    ] {
        let progress = timeline.seek(SeekRequest::to(to)).unwrap().finish();
        assert!(progress.done && !progress.found);
        assert_eq!(
            (timeline.world().digest(), timeline.world().now_us()),
            before
        );
    }
}

#[test]
fn an_overview_counts_everything_once() {
    for seed in seeds(1..13) {
        let case = life(seed).case;
        let straight = straight(&case.recording, case.end.events);
        let mut timeline = Timeline::follow(case.recording).expect("it is one");
        run(&mut timeline, straight.dues.len() as u64);
        let end_us = timeline.world().now_us();
        let count = |is_it: fn(&TraceEvent) -> bool| {
            let all = straight.notices.iter().filter(|it| is_it(&it.what));
            u32::try_from(all.count()).unwrap()
        };
        for buckets in [1, 7, 100, 2_048] {
            let overview = timeline
                .overview(timeline.shown(), 0, end_us + 1, buckets)
                .unwrap();
            assert_eq!(overview.buckets.len(), buckets);
            let sum = |of: fn(&raftarium_sim::Bucket) -> u32| -> u32 {
                overview.buckets.iter().map(of).sum()
            };
            assert_eq!(
                sum(|it| it.elected),
                count(|it| matches!(it, TraceEvent::LeaderElected { .. }))
            );
            assert_eq!(
                sum(|it| it.commits),
                count(|it| matches!(it, TraceEvent::Committed { .. }))
            );
            let crash = |it: &TraceEvent| {
                matches!(
                    it,
                    TraceEvent::Done {
                        action: Action::Crash { .. },
                        ..
                    }
                )
            };
            assert_eq!(sum(|it| it.crashes), count(crash));
            let last = overview.buckets[buckets - 1];
            let view = timeline.world().view();
            assert_eq!(last.leader, view.leader.map_or(0, |leader| leader.0));
            let mut leaders: Vec<(u64, u16)> = view
                .replicas
                .iter()
                .filter(|it| it.status == Status::Running && it.role == RoleKind::Leader)
                .map(|it| (it.term.0, it.id.0))
                .collect();
            leaders.sort_unstable();
            let mut next = || leaders.pop().unwrap_or_default();
            assert_eq!((last.leader_term, last.leader), next(), "seed {seed}");
            assert_eq!((last.rival_term, last.rival), next(), "seed {seed}");
            let terms = overview.buckets.iter().map(|it| it.term);
            assert!(terms.is_sorted(), "seed {seed}: terms never fall");
            assert!(overview.buckets.iter().map(|it| it.events).is_sorted());
        }
        // The journal has the important events, however this moment was reached.
        let journal = timeline.journal(usize::MAX);
        for notice in straight
            .notices
            .iter()
            .filter(|it| is_crash(it) || is_election(it))
            .rev()
            .take(300)
        {
            assert!(journal.contains(notice), "seed {seed}: {notice:?}");
        }
        let half = straight.dues.len() as u64 / 2;
        timeline
            .seek(SeekRequest::to(SeekTo::Events(half)))
            .unwrap()
            .finish();
        assert!(
            timeline
                .journal(usize::MAX)
                .iter()
                .all(|it| it.event <= half)
        );
        timeline
            .seek(SeekRequest::to(SeekTo::End {}))
            .unwrap()
            .finish();
        let again = timeline.journal(usize::MAX);
        let important = |it: &&Notice| is_crash(it) || is_election(it);
        assert!(
            journal
                .iter()
                .filter(important)
                .eq(again.iter().filter(important))
        );
    }
}

/// A leader is reported with its own term, even if other replicas are in a later term.
#[test]
fn a_leader_is_not_said_to_lead_the_terms_of_others() {
    let mut timeline = Timeline::new(busy(10), 5);
    let until = |timeline: &mut Timeline, us: u64| {
        while timeline.world().now_us() < us {
            timeline.step().unwrap();
        }
    };
    until(&mut timeline, 2_000_000);
    let old = timeline.world().view().leader.expect("somebody leads");
    timeline
        .apply(Action::Isolate {
            replica: old.into(),
        })
        .unwrap();
    until(&mut timeline, 4_000_000);
    let view = timeline.world().view();
    let new = view.leader.expect("somebody else leads");
    let term_of = |id: ReplicaId| view.replicas[usize::from(id.0) - 1].term.0;
    let overview = timeline
        .overview(timeline.shown(), 0, 4_000_000, 40)
        .unwrap();
    let last = overview.buckets.last().unwrap();
    assert_eq!((last.leader, last.leader_term), (new.0, term_of(new)));
    assert_eq!((last.rival, last.rival_term), (old.0, term_of(old)));
    assert!(last.rival_term < last.leader_term);
}

/// A moment is described in the same way, whether it was reached by playing or by rewinding.
#[test]
fn who_goes_back_is_told_what_was_committed_long_before() {
    let scenario = Shipped::by_name("first-election").unwrap().scenario();
    let seed = scenario.seed.unwrap();
    let mut timeline = Timeline::new(scenario, seed);
    let commits = |timeline: &Timeline| -> Vec<Notice> {
        let all = timeline.journal(300).into_iter();
        all.filter(is_commit).collect()
    };
    while timeline.world().now_us() < 2_900_000 {
        timeline.step().unwrap();
    }
    let before = (timeline.world().events(), commits(&timeline));
    assert!(
        !before.1.is_empty(),
        "the leader's own first entry is committed"
    );
    while timeline.world().now_us() < 6_000_000 {
        timeline.step().unwrap();
    }
    let to = SeekRequest::to(SeekTo::Events(before.0));
    timeline.seek(to).unwrap().finish();
    assert_eq!(commits(&timeline), before.1);
}
