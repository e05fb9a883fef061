//! Two branches side by side.

use raftarium_sim::{CompareProgress, Comparison};
use tsify::Ts;
use wasm_bindgen::prelude::*;

use super::error::refused;
use super::simulation::Simulation;
use super::values::{branch_id, events_at_once, give, whole};

#[wasm_bindgen]
impl Simulation {
    /// Starts comparing two branches at a time in microseconds, by default at the end of the shorter branch.
    /// This replaces any other comparison, and does not change the shown moment. Call `compareOn` until the
    /// comparison is done.
    pub fn compare(
        &mut self,
        a: f64,
        b: f64,
        at_us: Option<f64>,
    ) -> Result<Ts<CompareProgress>, JsValue> {
        let (a, b) = (branch_id(a, "a")?, branch_id(b, "b")?);
        let at_us = at_us.map(|at_us| whole(at_us, "at_us")).transpose()?;
        let compare = self.timeline.compare(a, b, at_us).map_err(refused)?;
        let progress = compare.progress();
        self.comparing = Some(compare);
        give(&progress)
    }

    /// Continues the comparison for at most this many events. Throws if `events` exceeds 100,000. Reports
    /// that the comparison is done if none is in progress.
    #[wasm_bindgen(js_name = compareOn)]
    pub fn compare_on(&mut self, events: f64) -> Result<Ts<CompareProgress>, JsValue> {
        let events = events_at_once(events, "events")?;
        let progress = match &mut self.comparing {
            Some(compare) => compare.advance(&self.timeline, events),
            None => CompareProgress {
                done: true,
                replayed: 0,
                left: 0,
            },
        };
        give(&progress)
    }

    /// Returns the result of the comparison, or `undefined` before it is done.
    pub fn comparison(&self) -> Result<Option<Ts<Comparison>>, JsValue> {
        let compare = self.comparing.as_ref();
        let comparison = compare.and_then(raftarium_sim::Compare::comparison);
        comparison.as_ref().map(give).transpose()
    }
}
