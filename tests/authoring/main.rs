//! Tests the two languages that authors write in their notes: stories and tables of logs.

#![cfg(not(target_family = "wasm"))]

#[path = "../../src/raft/tests/support/seeds.rs"]
mod seeds;
mod stories;
mod tables;

use raftarium_raft::LogIndex;
use raftarium_sim::World;

/// Returns the terms of the entries on each disk.
fn logs_of(world: &World) -> Vec<tables::model::Log> {
    let terms = |id| {
        let entries = world.disk_of(id).log.entries_from(LogIndex(1));
        entries
            .map(|entry| u32::try_from(entry.term.0).unwrap())
            .collect()
    };
    world.scenario().all_replicas().map(terms).collect()
}
