//! The debugger's wasm module: the judge and the importers. The page fetches it when the user first tests a replica
//! or drops a log, and runs it in a worker. Its results are runs, as JSON.

#![cfg(target_family = "wasm")]

pub mod exports;
pub mod named;
pub mod replay;
pub mod replicas;

use wasm_bindgen::prelude::*;

/// Makes panics appear as readable messages on the console.
#[wasm_bindgen(start)]
pub fn start() {
    console_error_panic_hook::set_once();
}
