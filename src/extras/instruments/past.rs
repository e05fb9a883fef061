//! Replays a request's recording event by event, up to the moment at which the futures begin.

use std::collections::VecDeque;
use std::ops::RangeInclusive;

use raftarium_sim::{Goal, Intervention, Moment, Recording, World};

/// The reason why a run by hand can be neither searched nor compared.
pub(super) const NO_FUTURES: &str = "a run by hand does not go on by itself";

/// An error in a job's request.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{field}: {reason}")]
pub struct RequestError {
    field: &'static str,
    reason: String,
}

impl RequestError {
    pub(super) fn new(field: &'static str, reason: &impl ToString) -> Self {
        let reason = reason.to_string();
        Self { field, reason }
    }
}

pub(super) fn within(
    field: &'static str,
    value: u64,
    range: RangeInclusive<u64>,
) -> Result<(), RequestError> {
    if range.contains(&value) {
        return Ok(());
    }
    let (min, max) = range.into_inner();
    let reason = format!("must be {min} to {max}, not {value}");
    Err(RequestError::new(field, &reason))
}

#[derive(Clone)]
pub(super) struct Past {
    pub(super) world: World,
    /// The recorded interventions that have not been replayed yet.
    pub(super) pending: VecDeque<Intervention>,
}

impl Past {
    /// Creates the world at the beginning of the recording, and starts tracking the goals. A goal can be
    /// reached only from `from_us` on, but the writes that it mentions are tracked from the start.
    pub(super) fn new(
        recording: &Recording,
        goals: Vec<Goal>,
        from_us: u64,
    ) -> Result<Self, RequestError> {
        if recording.scenario.by_hand {
            return Err(RequestError::new("recording", &NO_FUTURES));
        }
        let invalid = |error| RequestError::new("recording", &error);
        let line = recording.clone().shown_line();
        let carried = line.in_this_version().map_err(invalid)?;
        let line = carried.map_or(line, |it| it.recording);
        let mut world = line.beginning().map_err(invalid)?;
        world.pursue(goals, from_us).map_err(|error| {
            let message = error.to_string();
            let message = message.trim_start_matches("[0]");
            RequestError::new("goal", &message.trim_start_matches(['.', ':', ' ']))
        })?;
        let pending = line.interventions.into();
        Ok(Self { world, pending })
    }

    /// Replays the next event.
    pub(super) fn step(&mut self) -> Result<(), RequestError> {
        let events = self.world.events();
        let reason = match self.pending.pop_front_if(|it| it.after_events <= events) {
            Some(next) => next.repeat(&mut self.world).err().map(|it| it.to_string()),
            None if self.world.step_until(u64::MAX) => None,
            None => Some(format!("it ends after {events} events")),
        };
        reason.map_or(Ok(()), |it| Err(RequestError::new("recording", &it)))
    }

    pub(super) fn go_to(&mut self, moment: Moment) -> Result<(), RequestError> {
        while self.world.events() < moment.events {
            self.step()?;
        }
        self.world.advance(moment.at_us);
        self.world.take_notices();
        Ok(())
    }
}

/// Returns the maximum election timeout in microseconds, for a clock without drift.
pub(super) fn election_us(world: &World) -> u64 {
    u64::from(world.view().timing.election_timeout_ticks_max) * world.scenario().timing.tick_us
}
