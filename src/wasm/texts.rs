//! Gives the page the core's sentences, as keys and arguments that it can translate.

use raftarium_raft::flaw::Flaw;
use raftarium_sentence::Text;
use raftarium_sim::action::Action;
use raftarium_sim::property::harm::{HarmReport, Party};
use raftarium_sim::scenario::{RuleName, ScenarioError};
use raftarium_sim::violation::Violation;
use raftarium_sim::why::Explanation;
use raftarium_sim::{Refused, Tracing};
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use super::simulation::Simulation;
use super::values::{give, give_text, take, take_action};

/// The description of a flaw or a variant.
#[derive(Serialize, Tsify)]
pub struct RuleTexts {
    title: Text,
    effect: Text,
    source: Text,
}

/// Returns the texts of the flaw or the variant with this name, if there is one.
/// @internal
#[wasm_bindgen(js_name = ruleTexts)]
pub fn rule_texts(name: &str) -> Result<Option<Ts<RuleTexts>>, JsValue> {
    let texts = RuleName::by_name(name).map(|rule| RuleTexts {
        title: rule.title(),
        effect: rule.effect(),
        source: rule.source(),
    });
    texts.as_ref().map(give).transpose()
}

/// Describes a violation for the page.
/// @internal
#[wasm_bindgen(js_name = harmOf)]
pub fn harm_of(
    #[wasm_bindgen(unchecked_param_type = "Violation")] violation: &JsValue,
) -> Result<Ts<HarmReport>, JsValue> {
    let violation: Violation = take(violation, "violation", Action::JSON_BYTES_MAX)?;
    give(&violation.harm(&Party::name_on_page))
}

#[wasm_bindgen]
impl Simulation {
    /// Answers a question about the world that is shown; `undefined` if there is no such replica or client.
    /// @internal
    #[doc(hidden)]
    pub fn explain(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Question")] question: &JsValue,
    ) -> Result<Option<Ts<Explanation>>, JsValue> {
        let question = take(question, "question", Action::JSON_BYTES_MAX)?;
        let traced = self.tracing.as_ref().map(Tracing::graph);
        let explanation = self.timeline.explain(question, traced);
        explanation.as_ref().map(give).transpose()
    }

    /// Returns the reason why an action would be refused now, or `undefined` if it would be accepted. Does
    /// not apply the action.
    /// @internal
    #[doc(hidden)]
    #[wasm_bindgen(unchecked_return_type = "Text | undefined")]
    pub fn refusal(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Action")] action: &JsValue,
    ) -> Result<JsValue, JsValue> {
        let refused = self.world().refusal(&take_action(action)?);
        let reason = refused.map(|refused| match refused {
            Refused::Invalid(ScenarioError {
                in_form: Some(words),
                ..
            }) => *words,
            other => other.text(),
        });
        give_text(reason.as_ref())
    }

    /// Returns the reason why breaking the named rule has no effect with the current protocol settings.
    /// Returns `undefined` if it can have an effect, or if no flaw has this name.
    /// @internal
    #[doc(hidden)]
    #[wasm_bindgen(js_name = idleText, unchecked_return_type = "Text | undefined")]
    pub fn idle_text(&self, flaw: &str) -> Result<JsValue, JsValue> {
        let reason = Flaw::by_name(flaw).and_then(|flaw| self.world().why_idle(flaw));
        give_text(reason.as_ref())
    }
}
