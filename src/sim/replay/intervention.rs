//! Interventions: recorded actions from outside, and their replay.

use serde::{Deserialize, Serialize};

use super::error::{ReplayError, ReplayFault};
use super::moment::Moment;
use crate::scenario::Scenario;
use crate::scenario::action::Action;
use crate::world::World;

/// The approximate size of an intervention without its action's variable-length data, in bytes.
pub(super) const INTERVENTION_BYTES: usize = 192;

/// An action that was performed from outside, with the moment at which it was performed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Intervention {
    /// The number of events before the action.
    pub after_events: u64,
    /// The virtual time of the action, in microseconds.
    pub at_us: u64,
    /// The action that was performed.
    pub action: Action,
    /// True if the action comes from the same press of a control as the previous one, like the restart of
    /// “Crash and restart”. The replay ignores this.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub same_press: bool,
    /// True if the scenario's [test](Scenario::test) has made the action. The replay ignores this.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_test: bool,
}

/// Runs the world until `until_events` events have happened, replaying the interventions on the way.
pub(super) fn repeat(
    world: &mut World,
    interventions: &[Intervention],
    until_events: u64,
) -> Result<(), ReplayError> {
    let mut rest = (0..).zip(interventions).peekable();
    while world.events() < until_events {
        let next = rest.next_if(|(_, next)| next.after_events <= world.events());
        if let Some((number, intervention)) = next {
            intervention
                .repeat(world)
                .map_err(|fault| ReplayError::Intervention { number, fault })?;
        } else if !matches!(world.step(), Ok(Some(_))) {
            return Ok(());
        }
    }
    Ok(())
}

impl Intervention {
    /// Creates the intervention for an action that is about to be applied to `world`.
    pub(super) fn now(world: &World, action: Action) -> Self {
        Self {
            after_events: world.events(),
            at_us: world.action_us(),
            action,
            same_press: false,
            by_test: false,
        }
    }

    /// Returns the moment just before the action, in a run of this scenario.
    pub fn before(&self, scenario: &Scenario) -> Moment {
        Moment {
            events: self.after_events,
            at_us: self.at_us.saturating_sub(scenario.move_us()),
        }
    }

    /// Replays this intervention on `world`.
    #[doc(hidden)]
    pub fn repeat(&self, world: &mut World) -> Result<(), ReplayFault> {
        let (after_events, at_us) = (self.after_events, self.at_us);
        if after_events != world.events() {
            return Err(ReplayFault::OutOfOrder);
        }
        world.advance(at_us);
        let now_us = world.action_us();
        if now_us != at_us {
            return Err(ReplayFault::OutOfTime {
                after_events,
                now_us,
                at_us,
            });
        }
        Ok(world.apply(self.action.clone())?)
    }
}

/// Returns the approximate size of an intervention, in bytes.
pub(super) fn weight(intervention: &Intervention) -> usize {
    INTERVENTION_BYTES + said(&intervention.action)
}

/// Returns the approximate size of an action's variable-length data, in bytes.
pub(super) fn said(action: &Action) -> usize {
    match action {
        Action::Request { operation, .. } => operation.weight(),
        Action::Partition { groups } => groups.iter().map(|group| 32 + 8 * group.len()).sum(),
        Action::ChangeMembership { voters, learners } => 8 * (voters.len() + learners.len()),
        _ => 0,
    }
}
