//! The wasm module of `raftarium/node`: the store without the simulator. It is compiled from the full module's own sources,
//! so its nodes and the full module's exchange messages and disks.

#![cfg(target_family = "wasm")]

use wasm_bindgen::prelude::wasm_bindgen;

#[path = "../core/node/mod.rs"]
pub mod node;

/// Panics become readable messages on the console.
#[wasm_bindgen(start)]
pub fn start() {
    console_error_panic_hook::set_once();
}
