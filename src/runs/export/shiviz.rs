//! ShiViz's log format. Each event has two lines: its host with the vector clock, and its description. Events
//! in the network or outside the cluster have no host, and are left out.

use std::fmt::Write as _;

use raftarium_sim::causality::{Happening, Place, VectorClocks};

use super::{Stretch, words};

/// The regular expression with which ShiViz must parse the log.
pub const SHIVIZ_PARSER: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

/// Exports a part of a run as a log for ShiViz.
pub fn shiviz(stretch: &Stretch<'_>) -> String {
    let mut log = String::new();
    VectorClocks::each(stretch.graph, |id, places, clock| {
        let process = |it: &&Happening| !matches!(it.place, Place::Network | Place::Outside);
        let Some(happening) = stretch.graph.get(id).filter(process) else {
            return;
        };
        let host = words::place(happening.place);
        let clock = serde_json::to_string(&words::clock(places, clock)).unwrap_or_default();
        let label = words::label(happening);
        writeln!(log, "{host} {clock}\n{} us: {label}", happening.at_us).expect("it is a string");
    });
    // ShiViz ignores a line without a clock.
    if let Some(left_out) = stretch.left_out() {
        writeln!(log, "# {left_out}").expect("it is a string");
    }
    log
}
