//! Tests that the steps of each narration occur in order when the scenario runs with the seed in its file.

use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_sim::notice::TraceEvent;
use raftarium_sim::scenario::{Shipped, Story, StoryEvent, demonstrations, shipped};
use raftarium_sim::view::ReplicaView;
use raftarium_sim::{Recording, World};

use super::show::{SECOND, Show};

/// The time by which every narration has reached its last step.
const END: u64 = 10 * SECOND;

#[test]
fn every_narration_has_steps_and_all_of_them_are_reached() {
    for file in shipped().iter().chain(demonstrations()) {
        let name = file.name;
        let scenario = file.scenario();
        let Story::Steps(steps) = scenario.story.clone() else {
            panic!("{name}: it is a text");
        };
        let seed = scenario.seed.expect("it has a seed");
        let mut world = World::new(scenario, seed);
        let at_start = usize::from(steps[0].at_us.is_none());
        assert_eq!(world.story().len(), at_start, "{name}: one at the start");
        let mut notices = Vec::new();
        // A scenario with a flaw may stop the world early.
        while world.step_until(END) {
            notices.extend(world.take_notices());
        }
        notices.extend(world.take_notices());
        let reached = world.story();
        assert_eq!(reached.len(), steps.len(), "{name}: {reached:?}");
        assert!(
            reached.is_sorted_by_key(|it| it.at_us),
            "{name}: {reached:?}"
        );
        let mut before_us = 0;
        for (step, reached) in steps.iter().zip(&reached) {
            let words = step.say.split_whitespace().count();
            assert!(words <= 40, "{name}: {words} words: {}", step.say);
            assert!(step.at_us.is_none_or(|at_us| at_us <= reached.at_us));
            if step.on.is_none() {
                // A step that waits for no event appears at its own time. If it has no time either, like the
                // conclusion, it appears together with the previous step.
                assert_eq!(reached.at_us, step.at_us.unwrap_or(before_us), "{name}");
            }
            before_us = reached.at_us;
            if step.on == Some(StoryEvent::LeaderElected)
                && let Some(named) = named_leader(&step.say)
            {
                let elected = notices.iter().any(|notice| {
                    notice.event == reached.events
                        && matches!(notice.what, TraceEvent::LeaderElected { replica, .. } if replica == named)
                });
                assert!(elected, "{name}: {}", step.say);
            }
        }
        if let Some((named, _)) = steps[0].say.split_once("'s timer runs out first") {
            let first = notices.iter().find_map(|notice| match notice.what {
                TraceEvent::ElectionStarted { replica, .. }
                | TraceEvent::PreVoteStarted { replica, .. } => Some(replica),
                _ => None,
            });
            assert_eq!(replica(named), first, "{name}: {}", steps[0].say);
        }
    }
}

/// Returns the replica that a step's text names as leader.
fn named_leader(say: &str) -> Option<ReplicaId> {
    replica(say.split_once(" leads")?.0)
}

/// Parses the replica name at the end of `text`.
fn replica(text: &str) -> Option<ReplicaId> {
    let number = text.rsplit(' ').next()?.strip_prefix('R')?;
    Some(ReplicaId(number.parse().ok()?))
}

#[test]
fn a_step_that_waits_for_an_event_is_reached_with_it_and_not_before() {
    let mut show = Show::of("leader-crash");
    show.at(SECOND - 1);
    assert_eq!(show.world.story().len(), 2, "R5 leads, and has not crashed");
    show.at(SECOND + 50_000);
    assert_eq!(show.world.story().len(), 3);
    show.at(2 * SECOND);
    let (_, term) = show.leaders(SECOND, 2 * SECOND)[0];
    let elected = show.notices.iter().find(
        |notice| matches!(notice.what, TraceEvent::LeaderElected { term: of, .. } if of == term),
    );
    let reached = show.world.story()[4];
    assert_eq!(Some(reached.events), elected.map(|notice| notice.event));
}

#[test]
fn a_step_that_waits_for_a_time_is_reached_between_the_events_around_it() {
    let mut show = Show::of("replicated-put");
    show.at(SECOND);
    let reached = show.world.story();
    // First R3 has the entry, then all replicas have it, and only then does R3 learn of their copies.
    let committed = &reached[4];
    assert!(reached[2].events < reached[3].events && reached[3].events < committed.events - 1);
    let recording = Recording::untouched(
        Shipped::by_name("replicated-put")
            .expect("it ships")
            .scenario(),
    );
    let entry = LogIndex(2);
    for (step, copies) in [(2, 1), (3, 5)] {
        let world = recording
            .replay(reached[step].events)
            .expect("it has happened");
        let view = world.view();
        let has = |replica: &&ReplicaView| replica.log.last_index == entry;
        assert_eq!(view.replicas.iter().filter(has).count(), copies);
        assert!(
            view.replicas
                .iter()
                .all(|replica| replica.commit_index < entry)
        );
    }
}
