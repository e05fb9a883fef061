//! The file format of the adversary's run: a recording, its end, and the failure found. `raftarium-adversary` makes and
//! replays such cases, and the page opens their recordings.

use std::collections::BTreeSet;

use raftarium_raft::{NUMBER_MAX, ReplicaId};
use raftarium_sim::scenario::{ScenarioError, from_json_of_size};
use raftarium_sim::{CarriedOver, Moment, Recording, ReplayError};
use serde::{Deserialize, Serialize};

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

/// A property violation found in a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Failure {
    /// The seed of the world and of its faults.
    pub seed: u64,
    /// The name of the violated property.
    pub property: String,
    /// The observation that shows the violation.
    pub what: String,
    /// The number of events that had occurred when the run failed.
    pub event: u64,
}

/// The replicas that must converge in the liveness phase. `TigerBeetle` calls them the core.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LivenessCore {
    /// The replicas that stay up and connected.
    pub living: BTreeSet<ReplicaId>,
    /// The center of the star, if the replicas form one: the only replica that reaches all others.
    #[serde(default)]
    pub center: Option<ReplicaId>,
    /// The number of interventions in the fault phase, if known. Later interventions set up the liveness
    /// phase.
    #[serde(default, rename = "storm")]
    pub faults: Option<usize>,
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
    /// page showed when it saved the recording. If there is no such moment, it ends with its test, or else
    /// `after_us` microseconds after the last action. Liveness is not checked.
    pub fn of_recording(recording: Recording, after_us: u64) -> Self {
        let done = recording.interventions.iter().map(|it| it.at_us);
        let timed = recording.scenario.actions.iter().map(|it| it.at_us);
        let last_us = done.chain(timed).max().unwrap_or(0);
        // Ignore the saved moment if it is before the first event, because the replay would be empty.
        let shown = recording.shown.filter(|shown| shown.events > 0);
        let end_us = recording
            .test_end_us()
            .unwrap_or(last_us.saturating_add(after_us));
        let (events, at_us) = shown.map_or((u64::MAX, end_us), |shown| (shown.events, shown.at_us));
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
}
