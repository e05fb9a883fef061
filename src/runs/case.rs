//! The file format of a run: a recording, its end, and the failure found. A replay must reproduce the
//! failure.

use serde::{Deserialize, Serialize};

use super::broken::{Broken, Failure};
use super::guarded;
use super::liveness::LivenessCore;
use super::monitor::Monitor;
use super::run::{unchanged, violated};
use crate::raft::{NUMBER_MAX, ReplicaId};
use crate::sim::action::Action;
use crate::sim::notice::Notice;
use crate::sim::scenario::{ScenarioError, from_json_of_size};
use crate::sim::{CarriedOver, Intervention, Moment, Recording, ReplayError, ReplayFault, World};

/// A run that can be replayed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Case {
    /// The failure that was found, if any.
    #[serde(default)]
    pub failure: Option<Failure>,
    /// The end of the run, and the condition that must hold there.
    pub end: End,
    /// The recording of the run.
    pub recording: Recording,
}

/// The end of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct End {
    /// The number of events after which the run ends.
    pub events: u64,
    /// The virtual time at which the run ends, in microseconds.
    pub at_us: u64,
    /// The replicas that must have converged by the end, if liveness is checked.
    #[serde(default)]
    pub rest: Option<LivenessCore>,
}

/// One event of a replay.
#[derive(Debug)]
pub struct ReplayedEvent<'a> {
    /// The world after the event.
    pub world: &'a World,
    /// The action that the event performed.
    pub action: &'a Action,
    /// True if the event is an intervention from outside the simulation.
    pub by_hand: bool,
    /// The notices that the event produced.
    pub notices: &'a [Notice],
}

impl Case {
    /// The maximum size of a case's JSON, in bytes.
    pub const JSON_BYTES_MAX: usize = Recording::JSON_BYTES_MAX;

    /// Parses a case. [`Document`](crate::document::Document) reads files of any kind.
    ///
    /// # Errors
    /// Returns the first error found, with its location.
    pub fn from_json(text: &str) -> Result<Self, ScenarioError> {
        let case: Self = from_json_of_size(text, Self::JSON_BYTES_MAX)?;
        case.validate()?;
        Ok(case)
    }

    /// Makes a case from a recording, such as one saved by the page. The case ends at the moment that the
    /// page showed when it saved the recording. If there is no such moment, it ends `after_us` microseconds
    /// after the last action. Liveness is not checked.
    pub fn of_recording(recording: Recording, after_us: u64) -> Self {
        let done = recording.interventions.iter().map(|it| it.at_us);
        let timed = recording.scenario.actions.iter().map(|it| it.at_us);
        let last_us = done.chain(timed).max().unwrap_or(0);
        // Ignore the saved moment if it is before the first event, because the replay would be empty.
        let shown = recording.shown.filter(|shown| shown.events > 0);
        let (events, at_us) = shown.map_or_else(
            || (u64::MAX, last_us.saturating_add(after_us)),
            |shown| (shown.events, shown.at_us),
        );
        Self {
            failure: None,
            end: End {
                events,
                at_us,
                rest: None,
            },
            recording,
        }
    }

    /// Checks that `end.rest`, if it is set, lists at least one surviving replica, and names only replicas
    /// that exist.
    fn validate(&self) -> Result<(), ScenarioError> {
        let Some(rest) = &self.end.rest else {
            return Ok(());
        };
        let total = self.recording.scenario.total();
        let there = |id: &ReplicaId| (1..=total).contains(&id.0);
        if rest.living.is_empty() {
            let fault = "must name at least one replica";
            return Err(ScenarioError::new("end.rest.living", fault));
        }
        let center = rest.center.iter().map(|id| ("end.rest.center", id));
        let living = rest.living.iter().map(|id| ("end.rest.living", id));
        for (field, id) in living.chain(center) {
            if !there(id) {
                let fault = format!("there is no {id}; the scenario has R1 to R{total}");
                return Err(ScenarioError::new(field, fault));
            }
        }
        Ok(())
    }

    /// Converts a case recorded by another version to this version: the same actions at the same times, up to
    /// the same end. Returns `None` if no conversion is needed. Convergence after a fault phase is no longer
    /// checked, because it may take longer in this version.
    ///
    /// # Errors
    /// As [`Recording::in_this_version`].
    pub fn in_this_version(&self) -> Result<Option<(Self, CarriedOver)>, ReplayError> {
        if !self.recording.is_of_another_version() {
            return Ok(None);
        }
        let End { events, at_us, .. } = self.end;
        let is_moment = events <= NUMBER_MAX && at_us <= NUMBER_MAX;
        let end = is_moment.then_some(Moment { events, at_us });
        let recording = Recording {
            end,
            ..self.recording.clone()
        };
        let Some(mut carried) = recording.in_this_version()? else {
            return Ok(None);
        };
        let end = carried.recording.end.take();
        let case = Self {
            failure: self.failure.clone(),
            end: End {
                events: end.map_or(events, |it| it.events),
                at_us,
                rest: self.end.rest.clone().filter(|it| it.faults.is_none()),
            },
            recording: carried.recording.clone(),
        };
        Ok(Some((case, carried)))
    }

    /// Replays the case and checks it again, calling `watch` after each event. Returns the failure that the
    /// replay finds, if any, and the final world. A case from another version is
    /// [converted](Self::in_this_version) first.
    ///
    /// # Errors
    /// Returns the first error in the recording.
    pub fn replay(
        &self,
        mut watch: impl FnMut(&ReplayedEvent),
    ) -> Result<(Option<Failure>, World), ReplayError> {
        if let Some((case, _)) = self.in_this_version()? {
            return case.replay(watch);
        }
        let mut world = self.recording.beginning()?;
        let mut monitor = Monitor::new(world.scenario());
        let mut impossible = None;
        let checked = guarded(|| {
            self.repeat(&mut world, &mut monitor, &mut watch)
                .unwrap_or_else(|error| {
                    impossible = Some(error);
                    Ok(())
                })
        });
        match impossible {
            Some(error) => Err(error),
            None => Ok((checked.err().map(|broken| broken.at(&world)), world)),
        }
    }

    fn repeat(
        &self,
        world: &mut World,
        monitor: &mut Monitor,
        watch: &mut impl FnMut(&ReplayedEvent),
    ) -> Result<Result<(), Broken>, ReplayError> {
        let mut rest = (0..).zip(&self.recording.interventions).peekable();
        loop {
            let next = rest.next_if(|(_, next)| next.after_events <= world.events());
            let due;
            let (action, by_hand) = if let Some((number, intervention)) = next {
                if let Err(broken) = intervene(world, intervention, number)? {
                    return Ok(Err(broken));
                }
                (&intervention.action, true)
            } else {
                let next_us = world.next_due().map(|due| due.at_us);
                let is_over = next_us.is_none_or(|at_us| at_us > self.end.at_us);
                if is_over || world.events() >= self.end.events {
                    break;
                }
                match world.step() {
                    Ok(Some(happened)) => due = happened,
                    _ => break,
                }
                (&due.action, false)
            };
            let notices = world.take_notices();
            watch(&ReplayedEvent {
                world,
                action,
                by_hand,
                notices: &notices,
            });
            if let Some(violation) = world.violation() {
                return Ok(Err(violated(violation)));
            }
            if let Err(broken) = monitor.hear(&notices, world.notices_missed()) {
                return Ok(Err(broken));
            }
        }
        world.advance(self.end.at_us);
        let rest = self.end.rest.as_ref();
        Ok(rest.map_or(Ok(()), |rest| rest.check(world, monitor)))
    }
}

/// Applies a recorded intervention at its time. If the world refuses the action and yet changes, returns that
/// as a violated property. Any other refusal means that the recording is invalid.
fn intervene(
    world: &mut World,
    intervention: &Intervention,
    number: usize,
) -> Result<Result<(), Broken>, ReplayError> {
    world.advance(intervention.at_us);
    let (digest, view) = (world.digest(), world.view());
    let Err(fault) = intervention.repeat(world) else {
        return Ok(Ok(()));
    };
    if let ReplayFault::Refused(refused) = &fault {
        let left = unchanged(world, digest, &view, &intervention.action, refused);
        if left.is_err() {
            return Ok(left);
        }
    }
    Err(ReplayError::Intervention { number, fault })
}
