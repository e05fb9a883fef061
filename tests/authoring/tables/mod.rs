//! Tests tables of logs: their text, the answers about them, and their runs.

mod brute_force;
mod examples;
mod excerpts;
pub(crate) mod model;
mod notations;
mod runs;
mod simulator;
mod text;

use raftarium_figures::tables::{Answers, STEPS_MAX, Table};

/// Reads a table whose lines may be separated by ` / `.
fn table(text: &str) -> Table {
    text.replace(" / ", "\n")
        .parse()
        .unwrap_or_else(|error| panic!("{error} in {text:?}"))
}

fn answers(text: &str) -> Answers {
    table(text).answers(STEPS_MAX)
}
