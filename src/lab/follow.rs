//! Plays the branch that the page shows a second time, with an observer that sees every event.
//!
//! The page's own world keeps only what its pictures need. A [`Follower`] lives in a worker, catches up whenever it
//! is asked, and plays only the events that are new.

use serde::{Deserialize, Serialize};

use crate::sim::notice::Notice;
use crate::sim::{Intervention, Moment, Recording, ReplayError, World};

/// One call plays at most this many events, so that the page can show progress and change its mind.
pub const EVENTS_AT_ONCE: u64 = 100_000;
/// This many earlier states are kept to go back to.
const COPIES_MAX: usize = 8;
/// Copies lie at least this many events apart.
const STRIDE_MIN: u64 = 4_096;

/// Gathers something about a run. Its memory must be bounded, however long the run is.
pub trait Observer: Clone {
    /// What the page is given.
    type Report;

    /// Begins with a world in which nothing has happened.
    fn new(world: &World) -> Self;

    /// The world will stay as it is until this virtual time.
    fn time_passes(&mut self, _world: &World, _until_us: u64) {}

    /// An event has happened, with these notices.
    fn after_event(&mut self, world: &World, notices: &[Notice]);

    /// Whether it wants to see further events beyond the shown moment.
    fn looks_beyond(&self, _shown: Moment) -> bool {
        false
    }

    /// Whether its report still serves for a shown moment that it has passed.
    fn remembers(&self, _shown: Moment) -> bool {
        false
    }

    /// What it has gathered.
    fn report(&self, world: &World) -> Self::Report;
}

/// Where the page is.
#[derive(Clone, Debug, Deserialize)]
pub struct FollowOrder {
    /// The shown branch. It may be left out if it is that of the order before.
    #[serde(default)]
    pub recording: Option<Recording>,
    /// The shown moment.
    pub shown: Moment,
    /// How far the branch has been run.
    pub end: Moment,
}

/// How far a follower has come.
#[derive(Clone, Debug, Serialize)]
pub struct Followed<Report> {
    /// Whether it has caught up. If not, ask again.
    pub done: bool,
    /// The moment of its world.
    pub at: Moment,
    /// How many events this call has played.
    pub played: u64,
    /// The observer's report, if the follower has caught up and the last report is out of date.
    pub report: Option<Report>,
}

/// Why a branch can't be followed.
#[derive(Debug, thiserror::Error)]
pub enum FollowError {
    /// No order has had a recording.
    #[error("recording: the first order must have one")]
    NoRecording,
    /// The recording can't be played.
    #[error(transparent)]
    Replay(#[from] ReplayError),
}

/// Follows the shown branch with an observer.
pub struct Follower<O> {
    recording: Option<Recording>,
    /// Earlier states, oldest first, and then the present one.
    states: Vec<Observed<O>>,
}

/// A world with the observer that has seen all of its past.
#[derive(Clone)]
struct Observed<O> {
    world: World,
    observer: O,
    is_reported: bool,
}

impl<O> Default for Follower<O> {
    fn default() -> Self {
        Self {
            recording: None,
            states: Vec::new(),
        }
    }
}

impl<O: Observer> Follower<O> {
    /// Catches up with the page, by at most [`EVENTS_AT_ONCE`] events.
    ///
    /// # Errors
    /// If there is no recording, or it can't be played.
    pub fn follow(&mut self, order: FollowOrder) -> Result<Followed<O::Report>, FollowError> {
        let (shown, end) = (order.shown, order.end.max(order.shown));
        if let Some(recording) = order.recording {
            self.switch_to(recording);
        }
        let recording = self.recording.as_ref().ok_or(FollowError::NoRecording)?;

        // Go on from the latest state that has not gone too far.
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

    /// Keeps the states that the new branch shares with the old one.
    fn switch_to(&mut self, new: Recording) {
        match &self.recording {
            Some(old) if old.seed == new.seed && old.scenario == new.scenario => {
                let (old, new) = (&old.interventions, &new.interventions);
                let shared = old.iter().zip(new).take_while(|(a, b)| a == b).count();
                for first in old.get(shared).into_iter().chain(new.get(shared)) {
                    let fork = Moment {
                        events: first.after_events,
                        at_us: first.at_us,
                    };
                    self.states.retain(|it| it.at() <= fork);
                }
            }
            _ => self.states.clear(),
        }
        self.recording = Some(new);
    }
}

/// Keeps copies spread evenly over the run: the longer it gets, the further they lie apart.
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

    /// Plays the next event before `aim`, or else lets time pass up to it. Returns whether there was an event.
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
