//! Tests whole worlds: their events, the explanations of those events, and determinism.

#![cfg(not(target_family = "wasm"))]

mod campaign;
mod causality;
mod digests;
mod flaws;
mod goals;
mod lab;
mod lessons;
mod no_opening_entry;
mod node;
#[path = "../support/pins.rs"]
mod pins;
mod rules;
#[path = "../../src/raft/tests/support/seeds.rs"]
mod seeds;
mod timeline;
mod why;

use std::sync::OnceLock;

use raftarium_adversary::{Changes, RunResult, simulate};

/// The cached results of the first seeds, which several suites use.
static FIRST: [OnceLock<RunResult>; 100] = [const { OnceLock::new() }; 100];

/// Returns the adversary's run for a seed: a random world with random faults.
fn life(seed: u64) -> RunResult {
    let once = usize::try_from(seed).ok().and_then(|it| FIRST.get(it));
    once.map_or_else(
        || simulate(seed, &Changes::default()),
        |once| {
            once.get_or_init(|| simulate(seed, &Changes::default()))
                .clone()
        },
    )
}
