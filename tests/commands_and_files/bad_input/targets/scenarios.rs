//! Feeds in mutated scenarios. Each is either refused with the location of the error, or gives a world that
//! runs.

use raftarium_sim::World;
use raftarium_sim::scenario::{Scenario, ScenarioError, shipped};
use serde_json::Value;

use super::chance::Chance;
use super::json::{change, garble, written};

/// The number of events for which an accepted world is run.
const EVENTS: u32 = 200;

/// Tests one input. Returns true if the scenario was accepted.
pub(crate) fn scenarios(bytes: &[u8]) -> bool {
    let chance = &mut Chance::new(bytes);
    let text = if chance.once_in(8) {
        String::from_utf8_lossy(chance.rest()).into_owned()
    } else {
        let mut scenario: Value = written(&chance.pick(shipped()).scenario());
        change(&mut scenario, chance);
        garble(scenario.to_string(), chance)
    };
    match Scenario::from_json(&text) {
        Err(error) => {
            assert_tells(&error, &text);
            false
        }
        Ok(scenario) => {
            live(scenario);
            true
        }
    }
}

/// Asserts that an error is actionable: it has a message, and a JSON path or a position in the text.
pub(crate) fn assert_tells(error: &ScenarioError, text: &str) {
    assert!(!error.fault.is_empty(), "{text}");
    assert!(
        !error.path.is_empty() || error.place.is_some(),
        "{error}: {text}"
    );
}

fn live(scenario: Scenario) {
    let text = serde_json::to_string(&scenario).expect("it can be written");
    assert_eq!(Scenario::from_json(&text).as_ref(), Ok(&scenario), "{text}");
    let mut world = World::new(scenario, 1);
    for _ in 0..EVENTS {
        if !matches!(world.step(), Ok(Some(_))) {
            break;
        }
    }
    let view = serde_json::to_string(&world.view()).expect("a view is plain data");
    assert!(!view.is_empty());
}
