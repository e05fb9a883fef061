//! The laboratory's instruments: jobs that take a recording and run its world, often many times.
//!
//! The page runs the jobs in workers (`src/wasm/core`). They use no clock and no I/O, so the same request
//! gives the same result, natively and in every browser.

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

/// Parses a job's request from JSON, with the same parser as for files.
///
/// # Errors
/// Returns the first error found, with its field.
pub fn read<T: DeserializeOwned>(order: &str) -> Result<T, ScenarioError> {
    from_json_of_size(order, Recording::JSON_BYTES_MAX)
}
