//! The wasm module with which Node.js checks and draws course notes.

#![cfg(target_family = "wasm")]
