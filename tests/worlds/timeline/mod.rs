//! Checks that every moment of every branch has the same digest as in a straight replay, whether it is
//! reached by seeks in slices, through branches, or from a file. To try more random worlds:
//!
//! ```text
//! cargo xtask test wide-worlds
//! ```

mod branches;
mod counts;
mod looking;
mod seeking;

use raftarium_raft::rng::Pcg32;
use raftarium_sim::notice::Notice;
use raftarium_sim::scenario::{Scenario, Workload};
use raftarium_sim::{Due, Moment, Recording, Seek, SeekProgress, Timeline, World};

fn dice(seed: u64) -> Pcg32 {
    Pcg32::fork(seed, "timeline", 0)
}

/// Returns a scenario with five replicas and a client workload.
fn busy(operations_per_second: u32) -> Scenario {
    Scenario {
        workload: Workload {
            clients: 4,
            operations_per_second,
            ..Workload::default()
        },
        ..Scenario::default()
    }
}

fn run(timeline: &mut Timeline, events: u64) {
    while timeline.world().events() < events {
        timeline.step().expect("nothing breaks");
    }
}

/// The record of a straight replay: each event, and the state of the world after it.
struct Straight {
    dues: Vec<Due>,
    /// The digest and the time after each number of events.
    moments: Vec<(u64, u64)>,
    notices: Vec<Notice>,
}

/// Replays a recording without branches from its beginning.
fn straight(recording: &Recording, events: u64) -> Straight {
    let mut timeline = Timeline::follow(recording.clone()).expect("it is one");
    let mut all = Straight {
        dues: Vec::new(),
        moments: vec![moment(timeline.world())],
        notices: Vec::new(),
    };
    while timeline.world().events() < events {
        match timeline.step() {
            Ok(Some(due)) => all.dues.push(due),
            _ => break,
        }
        all.moments.push(moment(timeline.world()));
        all.notices.extend(timeline.take_notices());
    }
    all
}

fn moment(world: &World) -> (u64, u64) {
    (world.digest(), world.now_us())
}

/// Asserts that the recent notices, of the last second or few thousand events, match the straight replay.
fn assert_recent(timeline: &Timeline, straight: &Straight, seed: u64) {
    let now = Moment::of(timeline.world());
    let expected = straight.notices.iter().filter(|it| {
        it.event <= now.events && it.at_us + 1_000_000 > now.at_us && it.event + 4_096 > now.events
    });
    let recent = timeline.recent(0);
    assert!(recent.eq(expected), "seed {seed}, {now:?}");
}

/// Finishes a seek in slices of random length.
fn in_slices(mut seek: Seek<'_>, dice: &mut Pcg32) -> SeekProgress {
    loop {
        let slice = u64::from(dice.below(700));
        let progress = seek.advance(slice);
        if progress.done {
            return progress;
        }
        assert!(progress.left > 0);
    }
}
