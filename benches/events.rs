//! Measures events per second natively, in a cluster that is driven as the page drives it: with its timeline, its
//! checkers and its notices. `node benches/events.mjs` runs the same clusters in wasm beside this program.
//!
//! ```text
//! cargo bench --package raftarium-sim --bench events
//! cargo bench --package raftarium-sim --bench events -- SCENARIO_JSON VIRTUAL_SECONDS
//! ```

#![expect(
    clippy::disallowed_types,
    clippy::cast_precision_loss,
    reason = "it measures wall time, as numbers for people"
)]

use std::time::Instant;

use raftarium_sim::Timeline;
use raftarium_sim::scenario::Scenario;

/// Notices are taken after this many events, as in the page.
const EVENTS_AT_ONCE: u64 = 500;

const BUSY: &str = r#"{ "workload": { "clients": 8, "operations_per_second": 200 } }"#;

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let (json, seconds) = match &arguments[..] {
        [json, seconds, ..] if json.starts_with('{') => {
            (json.as_str(), seconds.parse().expect("whole seconds"))
        }
        _ if arguments.iter().any(|argument| argument == "--bench") => (BUSY, 200),
        // A test only checks that the benchmark runs.
        _ => (BUSY, 1),
    };
    let scenario = Scenario::from_json(json).expect("a valid scenario");
    let mut timeline = Timeline::new(scenario, 1);
    let start = Instant::now();
    while timeline
        .due_at()
        .is_some_and(|us| us <= seconds * 1_000_000)
    {
        timeline.step().expect("no property is broken");
        if timeline.world().events().is_multiple_of(EVENTS_AT_ONCE) {
            timeline.take_notices();
        }
    }
    let events = timeline.world().events();
    let rate = events as f64 / start.elapsed().as_secs_f64();
    println!(r#"{{ "events": {events}, "per_second": {rate:.0} }}"#);
}
