//! The laboratory's instruments: jobs that take a recording and play its world, often many times over.
//!
//! The page runs them in workers (`src/wasm/core`). They know no clock and no I/O, so the same order gives
//! the same result, natively and in every browser.

pub mod certainty;
pub mod compare;
pub mod follow;
pub mod past;
pub mod properties;
pub mod search;
pub mod watch;

use serde::de::DeserializeOwned;

use crate::sim::Recording;
use crate::sim::scenario::{ScenarioError, from_json_of_size};

/// Reads an order, as files are read.
///
/// # Errors
/// The first fault in it, with its field.
pub fn read<T: DeserializeOwned>(order: &str) -> Result<T, ScenarioError> {
    from_json_of_size(order, Recording::JSON_BYTES_MAX)
}
