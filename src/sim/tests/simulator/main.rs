//! Tests of the simulator through its public interface: the actions of a world, and the shipped scenarios.

#![cfg(not(target_family = "wasm"))]

mod scenarios;
mod world_api;
