//! Golden tests. The scripts in `golden/raft/*` drive a few bare replicas, and those in `golden/world/*`
//! drive a whole world. The expected output follows each block. The scripts are meant to be read: each opens
//! with its description and the part of the paper that it covers.
//!
//! The actual output is compared with the script. After an intended change, regenerate the scripts and review
//! the diff:
//!
//! ```text
//! UPDATE_PINS=1 cargo test --test golden
//! ```

#![cfg_attr(target_family = "wasm", no_main, cfg(false))]

mod cluster;
mod collect;
mod commands;
mod forged;
mod notation;
#[path = "../support/pins.rs"]
mod pins;
mod render;
mod script;
#[path = "../../src/raft/tests/support/server.rs"]
#[allow(dead_code, reason = "it is shared, and not all of it is needed here")]
mod server;
mod whole_world;

fn main() -> std::process::ExitCode {
    collect::run()
}
