//! Hands a story's cluster over to the reader, who has pressed “Take over from here”.
//!
//! Time stands still during a story. At [`Rules::LIVE_US`] the usual settings return, and timers begin to run. The
//! result is an ordinary recording of the story's actions, which opens at that moment.

use raftarium_sim::action::Action;
use raftarium_sim::scenario::Rules;
use raftarium_sim::{FORMAT, Moment, Recording, ShownMoment};

use super::state::client_of;
use super::{Director, messages};

/// Lets time begin to pass, and returns a recording that opens at that moment.
pub(in crate::story) fn release(mut director: Director) -> Recording {
    director.pending.vote_requests.clear();
    // A world that a violation has stopped refuses these actions, and is shown unchanged.
    let _ = messages::drop_unused(&mut director);
    // Clients without an answer leave, or they would retry as soon as time passes.
    for number in (0..director.requests.all.len())
        .filter(|&number| !director.requests.all[number].is_answered())
    {
        let _ = director.cluster.world.apply(Action::Leave {
            client: client_of(number),
        });
    }
    while director.cluster.world.step_until(Rules::LIVE_US) {}
    let events = director.cluster.world.events();
    let at_us = director.cluster.world.now_us();
    let mut recording = director.cluster.world.recording();
    recording.format = FORMAT;
    recording.end = Some(Moment { events, at_us });
    recording.shown = Some(ShownMoment {
        branch: 0,
        events,
        at_us,
        digest: None,
    });
    recording
}
