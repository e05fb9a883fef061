//! Two settings over the same seeds.

use raftarium::lab::compare;
use wasm_bindgen::prelude::*;

use crate::json::{give, take};

/// A comparison under way.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Experiment(compare::Experiment);

#[wasm_bindgen]
impl Experiment {
    /// A comparison before its first seed.
    ///
    /// # Errors
    /// What is wrong with the order.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_param_type = "CompareOrder")] order: &JsValue,
    ) -> Result<Self, JsError> {
        Ok(Self(compare::Experiment::new(take(order)?)?))
    }

    /// Runs the next seed with A and with B.
    #[wasm_bindgen(js_name = runPair)]
    pub fn run_pair(&mut self) {
        self.0.run_pair();
    }

    /// What the seeds so far have shown.
    #[wasm_bindgen(unchecked_return_type = "CompareReport")]
    pub fn report(&self) -> JsValue {
        give(&self.0.report())
    }

    /// The runs of a seed with A and with B.
    #[wasm_bindgen(unchecked_return_type = "[Recording, Recording]")]
    pub fn recordings(&self, seed: u32) -> JsValue {
        give(&self.0.recordings(seed.into()))
    }
}
