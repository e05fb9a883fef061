//! Tests of `kv::Node` through its public interface.

#![cfg(not(target_family = "wasm"))]

#[path = "../support/seeds.rs"]
mod seeds;

mod bytes;
mod catching_up;
mod cluster;
mod partitions;
mod requests;
mod sessions;
mod silence;
