//! Reports on every property at one moment: whether it holds, by what margin, and when it was last at stake.
//!
//! The world's own checkers decide whether a property holds. This module does not check it again.

mod margin;
mod trials;

use raftarium_raft::source::cited;
use raftarium_sentence::Text;
use raftarium_sim::World;
use raftarium_sim::lease::BrokenLease;
use raftarium_sim::notice::{Notice, TraceEvent};
use raftarium_sim::property::{Property, WATCHED};
use serde::Serialize;

pub use self::margin::Margin;
pub(crate) use self::trials::Trial;
pub use self::trials::{Occasion, Trials};
use super::follow::Observer;

/// One property at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct PropertyReport {
    /// The property's stable name.
    pub name: &'static str,
    /// The property's statement.
    pub statement: Text,
    /// The property's source, such as a section of the paper.
    pub source: Text,
    /// The property's current state.
    pub state: PropertyState,
    /// The event that violated the property, or a stale read that is not counted as a violation because the
    /// clocks drifted too far.
    pub breach: Option<Notice>,
    /// The distance of the property from being violated, if it holds and has such a measure.
    pub margin: Option<Margin>,
    /// The last event at which a faulty replica could have violated the property.
    pub trial: Option<Trial>,
}

/// The state of a property: untested, holding, excused or broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum PropertyState {
    /// The property holds, but no event has tested it.
    Untested,
    /// The property was tested, and holds.
    Holds,
    /// A read was stale, but the clocks had broken the bound that its lease relied on.
    Excused,
    /// The property is violated.
    Broken,
}

impl PropertyState {
    fn after(breach: &Notice) -> Self {
        match breach.what {
            TraceEvent::StaleRead { voided_by, .. } if voided_by != (BrokenLease::Flaw {}) => {
                Self::Excused
            }
            _ => Self::Broken,
        }
    }
}

impl Observer for Trials {
    type Report = Vec<PropertyReport>;

    fn new(_: &World) -> Self {
        Self::default()
    }

    fn after_event(&mut self, world: &World, notices: &[Notice]) {
        self.observe(world, notices);
    }

    fn report(&self, world: &World) -> Vec<PropertyReport> {
        standings(world, self)
    }
}

/// All properties, the five of the paper's Figure 3 first.
fn standings(world: &World, trials: &Trials) -> Vec<PropertyReport> {
    let view = world.view();
    let standing = |property: &&Property| {
        let (breach, trial) = (trials.breach_of(property), trials.last_of(property));
        let state = match (breach, trial) {
            (Some(breach), _) => PropertyState::after(breach),
            (None, Some(_)) => PropertyState::Holds,
            (None, None) => PropertyState::Untested,
        };
        PropertyReport {
            name: property.name,
            statement: property.statement_text(),
            source: cited(property.source),
            state,
            breach: breach.cloned(),
            margin: Margin::of(property, world, &view, trials).filter(|_| breach.is_none()),
            trial,
        }
    };
    WATCHED.iter().map(standing).collect()
}
