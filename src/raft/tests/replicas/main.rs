//! Tests of bare replicas, without the simulator.

#![cfg(not(target_family = "wasm"))]

#[path = "../support/mod.rs"]
mod support;

mod leases;
mod library;
mod raft_random;
