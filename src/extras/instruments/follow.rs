//! Replays the branch that the page shows, with an observer that sees every event.
//!
//! The page's own world keeps only the data that its views need. A [`Tracker`] runs in a worker, catches up
//! on request, and replays only the new events.

use raftarium_sim::notice::Notice;
use raftarium_sim::{Intervention, Moment, Recording, ReplayError, World};
use serde::{Deserialize, Serialize};

/// The maximum number of events replayed per call, so that the page can show progress and change its request.
pub(crate) const EVENTS_AT_ONCE: u64 = 100_000;
/// The maximum number of earlier states that are kept for rewinding.
const COPIES_MAX: usize = 8;
/// The minimum distance between saved states, in events.
const STRIDE_MIN: u64 = 4_096;

/// Collects data about a run. An observer's memory must be bounded, however long the run is.
pub trait Observer: Clone {
    /// The result that is sent to the page.
    type Report;

    /// Creates an observer for a world in which nothing has happened yet.
    fn new(world: &World) -> Self;

    /// Called when the world will stay unchanged until this virtual time.
    fn time_passes(&mut self, _world: &World, _until_us: u64) {}

    /// Called after each event, with the event's notices.
    fn after_event(&mut self, world: &World, notices: &[Notice]);

    /// True if the observer wants to see events beyond the shown moment.
    fn looks_beyond(&self, _shown: Moment) -> bool {
        false
    }

    /// True if the observer's report is still valid for a shown moment that it has already passed.
    fn remembers(&self, _shown: Moment) -> bool {
        false
    }

    /// Returns the data collected so far.
    fn report(&self, world: &World) -> Self::Report;
}

/// A request to catch up with the branch and the moment that the page shows.
#[derive(Clone, Debug, Deserialize)]
pub struct FollowOrder {
    /// The shown branch. It may be omitted if it is the same as in the previous request.
    #[serde(default)]
    pub recording: Option<Recording>,
    /// The shown moment.
    pub shown: Moment,
    /// How far the branch has been run.
    pub end: Moment,
}

/// A tracker's progress after one call.
#[derive(Clone, Debug, Serialize)]
pub struct Followed<Report> {
    /// True if the tracker has caught up. If false, the caller must call again.
    pub done: bool,
    /// The moment that the tracker's world has reached.
    pub at: Moment,
    /// How many events this call has played.
    pub played: u64,
    /// The observer's report, if the tracker has caught up and the last report is out of date.
    pub report: Option<Report>,
}

/// Why a branch can't be followed.
#[derive(Debug, thiserror::Error)]
pub enum FollowError {
    /// No request so far has included a recording.
    #[error("recording: is required in the first request")]
    NoRecording,
    /// The recording can't be played.
    #[error(transparent)]
    Replay(#[from] ReplayError),
}

/// Replays the branch that the page shows, and passes every event to an observer.
pub struct Tracker<O> {
    recording: Option<Recording>,
    /// Earlier states, oldest first, and then the present one.
    states: Vec<Observed<O>>,
}

/// A world, with an observer that has seen all its events.
#[derive(Clone)]
struct Observed<O> {
    world: World,
    observer: O,
    is_reported: bool,
}

impl<O> Default for Tracker<O> {
    fn default() -> Self {
        Self {
            recording: None,
            states: Vec::new(),
        }
    }
}

impl<O: Observer> Tracker<O> {
    /// Catches up with the page, by at most `EVENTS_AT_ONCE` events.
    ///
    /// # Errors
    /// If there is no recording, or it can't be played.
    pub fn follow(&mut self, order: FollowOrder) -> Result<Followed<O::Report>, FollowError> {
        let (shown, end) = (order.shown, order.end.max(order.shown));
        if let Some(recording) = order.recording {
            self.switch_to(recording);
        }
        let recording = self.recording.as_ref().ok_or(FollowError::NoRecording)?;

        // Continue from the latest saved state that is not past the shown moment. A later state will do if
        // its observer still has the data for the shown moment.
        self.states
            .retain(|it| it.at() <= shown || it.at() <= end && it.observer.remembers(shown));
        let mut now = match self.states.pop() {
            Some(state) => state,
            None => Observed::new(recording.beginning()?),
        };
        let mut played = 0;
        while played < EVENTS_AT_ONCE {
            let aim = if now.observer.looks_beyond(shown) {
                end
            } else {
                shown
            };
            keep_copy(&mut self.states, &now);
            if !now.step_towards(aim, &recording.interventions)? {
                break;
            }
            played += 1;
        }

        let done = played < EVENTS_AT_ONCE;
        let report = (done && !now.is_reported).then(|| now.observer.report(&now.world));
        now.is_reported = done;
        let at = now.at();
        self.states.push(now);
        Ok(Followed {
            done,
            at,
            played,
            report,
        })
    }

    /// Switches to another branch, keeping the states that it shares with the old one.
    fn switch_to(&mut self, new: Recording) {
        match &self.recording {
            Some(old) if old.seed == new.seed && old.scenario == new.scenario => {
                let scenario = &old.scenario;
                let (old, new) = (&old.interventions, &new.interventions);
                let shared = old.iter().zip(new).take_while(|(a, b)| a == b).count();
                for first in old.get(shared).into_iter().chain(new.get(shared)) {
                    let fork = first.before(scenario);
                    self.states.retain(|it| it.at() <= fork);
                }
            }
            _ => self.states.clear(),
        }
        self.recording = Some(new);
    }
}

/// Saves a copy of the current state if its event count is a multiple of the spacing between copies. The
/// spacing grows with the run, and copies that no longer fit it are dropped.
fn keep_copy<O: Observer>(copies: &mut Vec<Observed<O>>, now: &Observed<O>) {
    let events = now.world.events();
    let stride = events
        .div_ceil(COPIES_MAX as u64)
        .next_power_of_two()
        .max(STRIDE_MIN);
    if events > 0 && events.is_multiple_of(stride) {
        copies.retain(|it| it.world.events() < events && it.world.events().is_multiple_of(stride));
        copies.push(Observed {
            is_reported: false,
            ..now.clone()
        });
    }
}

impl<O: Observer> Observed<O> {
    fn new(world: World) -> Self {
        Self {
            observer: O::new(&world),
            world,
            is_reported: false,
        }
    }

    fn at(&self) -> Moment {
        Moment::of(&self.world)
    }

    /// Replays the next event before `aim` and returns true, or else advances time to `aim` and returns
    /// false.
    fn step_towards(
        &mut self,
        aim: Moment,
        recorded: &[Intervention],
    ) -> Result<bool, ReplayError> {
        let Self {
            world, observer, ..
        } = self;
        let number = recorded.partition_point(|it| it.after_events < world.events());
        let next = recorded
            .get(number)
            .filter(|it| it.after_events == world.events());
        let due_us = next.map(|it| it.at_us).or(world.due_at());
        let Some(due_us) =
            due_us.filter(|_| world.events() < aim.events && world.violation().is_none())
        else {
            let before_us = world.now_us();
            world.advance(aim.at_us);
            observer.time_passes(world, world.now_us());
            self.is_reported &= world.now_us() == before_us;
            return Ok(false);
        };
        observer.time_passes(world, due_us);
        let done = match next {
            Some(next) => next.repeat(world),
            None => world.step().map(drop).map_err(Into::into),
        };
        done.map_err(|fault| ReplayError::Intervention { number, fault })?;
        let notices = world.take_notices();
        observer.after_event(world, &notices);
        self.is_reported = false;
        Ok(true)
    }
}
