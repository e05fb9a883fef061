//! The mistakes in an author's figure.

use raftarium_runs::findings::{self, Showing};
use raftarium_sentence::Text;
use raftarium_sim::Recording;
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use super::values::{give, json_text, whole};

/// A mistake or a warning.
#[derive(Serialize, Tsify)]
pub struct FigureFinding {
    is_mistake: bool,
    /// The first step that it spoils, counted from 0.
    from_step: usize,
    /// The step after the last one that it spoils.
    to_step: usize,
    text: Text,
}

/// Plays a scenario or a lesson that is shown with this seed, and returns its findings. `may_seed_differ` is false if
/// the tag has chosen the seed.
/// @internal
#[wasm_bindgen(js_name = checkFigure)]
pub fn check_figure(
    #[wasm_bindgen(unchecked_param_type = "string | Scenario | Recording")] source: &JsValue,
    seed: f64,
    is_guided: bool,
    may_seed_differ: bool,
) -> Result<Vec<Ts<FigureFinding>>, JsValue> {
    let text = json_text(source, "scenario", Recording::JSON_BYTES_MAX)?;
    let seed = Some(whole(seed, "seed")?);
    // A built-in scenario's name is no document, and a run reports its own failure.
    let findings = findings::check(
        &text,
        Showing {
            seed,
            may_seed_differ,
            is_guided,
        },
    )
    .unwrap_or_default();
    let given = findings.into_iter().map(|finding| {
        give(&FigureFinding {
            is_mistake: finding.is_mistake,
            from_step: finding.steps.start,
            to_step: finding.steps.end,
            text: finding.text,
        })
    });
    given.collect()
}

/// Returns a warning if an attribute is really a field of the scenario, is misspelt, or has typographic quotes.
/// @internal
#[wasm_bindgen(js_name = attributeWarning)]
pub fn attribute_warning(attribute: &str, value: &str) -> Option<String> {
    findings::attribute_warning(attribute, value)
}
