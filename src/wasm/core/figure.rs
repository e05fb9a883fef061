//! The live clusters of tables of logs, which need the simulator.

use raftarium::figure::{self, Table, words};
use serde_wasm_bindgen::to_value;
use wasm_bindgen::prelude::*;

use crate::json::take;

/// Returns a recording that opens as an ordinary cluster with a table's logs, or the reason why there is none.
///
/// # Errors
/// If the text is not a table.
#[wasm_bindgen(js_name = liveFigure, unchecked_return_type = "{ Ok: Recording } | { Err: Text }")]
pub fn live_figure(text: &str) -> Result<JsValue, JsError> {
    let recording = text.parse::<Table>()?.live();
    Ok(to_value(&recording.as_ref().map_err(words::no_run))?)
}

/// True if this is the scenario of a figure's run whose leaders write no opening no-op. Its flaw is then not a broken
/// rule.
///
/// # Errors
/// If the value is not a scenario.
#[wasm_bindgen(js_name = omitsNoOps)]
pub fn omits_no_ops(
    #[wasm_bindgen(unchecked_param_type = "Scenario")] scenario: &JsValue,
) -> Result<bool, JsError> {
    Ok(figure::omits_no_ops(&take(scenario)?))
}
