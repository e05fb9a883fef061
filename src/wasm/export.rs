//! Exports a stretch of a run as text for other tools.

use js_sys::JSON;
use raftarium_runs::export::{ExportFormat, Stretch};
use raftarium_sentence::Text;
use raftarium_sim::TraceProgress;
use raftarium_sim::causality::{Happening, What};
use raftarium_sim::notice::TraceEvent;
use serde::Serialize;
use tsify::Ts;
use wasm_bindgen::prelude::*;

use super::error::{argument, refused};
use super::simulation::Simulation;
use super::values::{branch_id, events_at_once, give, whole};

/// The maximum number of happenings in an export. More would take too much of a page's memory.
const HAPPENINGS_MAX: u32 = 100_000;

#[wasm_bindgen]
impl Simulation {
    /// Starts collecting the happenings of a branch, including its ancestors, between two times in
    /// microseconds, for an export. This replaces any other export, and changes neither the shown moment nor
    /// `trace`. Call `exportOn` until it is done, then call `exported`.
    pub fn export(
        &mut self,
        branch: f64,
        from_us: f64,
        to_us: f64,
    ) -> Result<Ts<TraceProgress>, JsValue> {
        let branch = branch_id(branch, "branch")?;
        let (from_us, to_us) = (whole(from_us, "from_us")?, whole(to_us, "to_us")?);
        if to_us <= from_us {
            return Err(argument(
                "to_us",
                "the end must be later than the beginning",
            ));
        }
        let tracing = self.timeline.trace(branch, from_us, to_us);
        let tracing = self.exporting.insert(tracing.map_err(refused)?);
        give(&tracing.progress(&self.timeline))
    }

    /// Continues the export for at most this many events. Throws, and discards the export, if it has too many
    /// happenings for a page.
    #[wasm_bindgen(js_name = exportOn)]
    pub fn export_on(&mut self, events: f64) -> Result<Ts<TraceProgress>, JsValue> {
        let events = events_at_once(events, "events")?;
        let exporting = self.exporting.as_mut().ok_or_else(nothing_begun)?;
        let progress = exporting.advance(&self.timeline, events);
        if progress.happenings > HAPPENINGS_MAX {
            self.exporting = None;
            let reason = format!(
                "this interval has more than {HAPPENINGS_MAX} events, the most that the page can export: \
                 choose an earlier end, or use the command line"
            );
            return Err(argument("to_us", &reason));
        }
        give(&progress)
    }

    /// Returns the happenings collected so far in the given format, and ends the export.
    pub fn exported(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "ExportFormat")] format: &JsValue,
    ) -> Result<String, JsValue> {
        let wanted = format.as_string().unwrap_or_default();
        let known = ExportFormat::ALL;
        let Some(format) = known.into_iter().find(|it| it.name() == wanted) else {
            let names = known.map(ExportFormat::name).join(", ");
            return Err(argument("format", &format!("must be one of {names}")));
        };
        let exporting = self.exporting.take().ok_or_else(nothing_begun)?;
        let world = self.timeline.world();
        let stretch = Stretch {
            graph: exporting.graph(),
            title: &world.scenario().title,
            seed: world.seed(),
            from_us: exporting.from_us(),
            to_us: exporting.to_us(),
            json,
        };
        let text = format.write(&stretch);
        text.map_err(|error| argument("from_us", &error.to_string()))
    }
}

/// Serializes a happening with the browser's `JSON.stringify`.
fn json(happening: &Happening) -> String {
    let mut happening = happening.clone();
    // A file has only the English explanation.
    if let What::Noted(notice) = &mut happening.what
        && let TraceEvent::Stuck { text, .. } = &mut **notice
    {
        *text = Text::Plain(String::new());
    }
    let serializer = serde_wasm_bindgen::Serializer::json_compatible();
    let value = happening.serialize(&serializer);
    let text = value.ok().and_then(|it| JSON::stringify(&it).ok());
    text.map_or_else(|| "{}".into(), String::from)
}

fn nothing_begun() -> JsValue {
    argument("export", "there is no export to fetch: call export() first")
}
