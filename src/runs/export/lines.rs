//! JSON Lines: a header, then one JSON value per line for each happening. The schema is
//! `docs/src/trace.schema.json`.

use std::fmt::Write as _;

use raftarium_sim::causality::{HappeningId, VectorClocks};
use serde_json::json;

use super::{Stretch, words};

/// The version of the format. It increases whenever readers would have to change.
const VERSION: u32 = 1;

/// Exports a part of a run as JSON Lines: a header, and then one line per event with its causes and vector
/// clock.
pub fn lines(stretch: &Stretch<'_>) -> String {
    let graph = stretch.graph;
    let head = json!({
        "format": "raftarium-trace",
        "version": VERSION,
        "title": stretch.title,
        "seed": stretch.seed,
        "from_us": stretch.from_us,
        "to_us": stretch.end_us(),
        "full": graph.is_full(),
        "beginning": graph.beginning(),
    });
    let mut lines = format!("{head}\n");
    VectorClocks::each(graph, |id, places, clock| {
        let Some(happening) = graph.get(id) else {
            return;
        };
        let causes: Vec<u32> = graph.causes(id).map(|HappeningId(cause)| cause).collect();
        let clock = json!(words::clock(places, clock));
        let fields = format!("\"id\":{},\"causes\":{causes:?},\"clock\":{clock}", id.0);
        let value = stretch.json_with(&fields, happening);
        writeln!(lines, "{value}").expect("it is a string");
    });
    lines
}
