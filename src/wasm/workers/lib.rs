//! What the page's workers call: the judge, and the laboratory's instruments. It is a module of its own because
//! the first load has no room for them; the page fetches it when somebody first needs one.
//!
//! Orders and results cross as JSON. Their TypeScript types are derived where the library defines them.

#![cfg(target_family = "wasm")]

pub mod compare;
pub mod follow;
pub mod json;
pub mod judge;
pub mod replicas;
pub mod search;

use wasm_bindgen::prelude::*;

/// Panics become readable messages on the console.
#[wasm_bindgen(start)]
pub fn start() {
    console_error_panic_hook::set_once();
}
