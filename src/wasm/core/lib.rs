//! The core: the wasm module that every visitor loads. It holds the simulator, the laboratory, and the
//! store's [`node`].
//!
//! The simulator's exports are those of [`raftarium::wasm`]. The laboratory's exports are defined here,
//! because they are not a stable interface. The page calls them in a worker, which runs another instance of
//! this module. Requests and results are passed as JSON, and their TypeScript types are derived in `src/lab`.
//! The lessons' [`foresight`] and the tables of [`figure`] are not stable either, and run in the page itself.

#![cfg(target_family = "wasm")]

pub mod compare;
pub mod figure;
pub mod follow;
pub mod foresight;
pub mod json;
pub mod node;
pub mod search;

pub use raftarium::wasm::*;
