//! Gives the page those texts as keys and arguments that the public exports return in English.

use raftarium_raft::source::cited;
use raftarium_sentence::Text;
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use super::simulation::Simulation;
use super::values::{give, give_text, take, take_action};
use crate::flaw::Flaw;
use crate::sim::Tracing;
use crate::sim::action::Action;
use crate::sim::property::harm::{HarmReport, Party};
use crate::sim::scenario::RuleName;
use crate::sim::violation::Violation;
use crate::sim::why::Explanation;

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
        title: rule.title_text(),
        effect: rule.effect_text(),
        source: cited(rule.source()),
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
    /// Returns the result of `why` for translation.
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

    /// Returns the result of `refusal` for translation.
    /// @internal
    #[doc(hidden)]
    #[wasm_bindgen(js_name = refusalText, unchecked_return_type = "Text | undefined")]
    pub fn refusal_text(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Action")] action: &JsValue,
    ) -> Result<JsValue, JsValue> {
        let refused = self.world().refusal(&take_action(action)?);
        give_text(refused.map(|refused| refused.text()).as_ref())
    }

    /// Returns the result of `whyIdle` for translation.
    /// @internal
    #[doc(hidden)]
    #[wasm_bindgen(js_name = idleText, unchecked_return_type = "Text | undefined")]
    pub fn idle_text(&self, flaw: &str) -> Result<JsValue, JsValue> {
        let reason = Flaw::by_name(flaw).and_then(|flaw| self.world().idle_reason(flaw));
        give_text(reason.map(Text::from).as_ref())
    }
}
