//! The scenarios and flaws that ship.

use raftarium_raft::flaw::Flaw;
use raftarium_raft::variant::Variant;
use raftarium_sim::scenario::{self, Rule, RuleName, Scenario, Shipped};
use raftarium_sim::view::{MessageKind, RuleView};
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use super::error::scenario_error;
use super::values::give;

/// The menu entry of a shipped scenario.
#[derive(Serialize, Tsify)]
pub struct ShippedTitle {
    /// The scenario's name in links and attributes.
    pub name: &'static str,
    /// The scenario's title.
    pub title: &'static str,
    /// The rule that is broken on purpose.
    pub flaw: Option<Flaw>,
}

/// A scenario that ships with Raftarium.
#[derive(Serialize, Tsify)]
pub struct ShippedScenario {
    /// The scenario's name in links and attributes.
    pub name: &'static str,
    /// The scenario.
    pub scenario: Scenario,
}

/// The names and titles of all scenarios that ship with Raftarium, in the order of a menu: first those
/// without a flaw, then the demonstrations of rules that are broken on purpose.
#[wasm_bindgen(js_name = shippedTitles)]
pub fn shipped_titles() -> Result<Vec<Ts<ShippedTitle>>, JsValue> {
    let flawed = Flaw::all().zip(scenario::demonstrations());
    let flawed = flawed.map(|(flaw, file)| (Some(flaw), file));
    let sound = scenario::shipped().iter().map(|file| (None, file));
    sound
        .chain(flawed)
        .map(|(flaw, &Shipped { name, title, .. })| give(&ShippedTitle { name, title, flaw }))
        .collect()
}

/// The scenarios that ship with Raftarium, in the order of a menu.
#[wasm_bindgen(js_name = shippedScenarios)]
pub fn shipped_scenarios() -> Result<Vec<Ts<ShippedScenario>>, JsValue> {
    give_scenarios(scenario::shipped())
}

/// Returns one demonstration for each rule that can be broken on purpose. Each scenario has a flaw, and is
/// named after it.
#[wasm_bindgen(js_name = flawedScenarios)]
pub fn flawed_scenarios() -> Result<Vec<Ts<ShippedScenario>>, JsValue> {
    give_scenarios(scenario::demonstrations())
}

fn give_scenarios(files: &[scenario::Shipped]) -> Result<Vec<Ts<ShippedScenario>>, JsValue> {
    files
        .iter()
        .map(|shipped| {
            let scenario = Scenario::from_json(shipped.json()).map_err(scenario_error)?;
            give(&ShippedScenario {
                name: shipped.name,
                scenario,
            })
        })
        .collect()
}

/// The variants of the protocol that a new cluster can have.
#[wasm_bindgen]
pub fn variants() -> Result<Vec<Ts<RuleView>>, JsValue> {
    Variant::all()
        .filter(|variant| variant.is_offered())
        .map(|variant| give(&Rule::new(RuleName::Variant(variant), None).into()))
        .collect()
}

/// The names of the kinds of messages, in the order of their numbers.
#[wasm_bindgen(js_name = messageKinds)]
pub fn message_kinds() -> Result<Vec<Ts<MessageKind>>, JsValue> {
    MessageKind::ALL.iter().map(give).collect()
}
