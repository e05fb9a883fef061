//! The laboratory's instruments: jobs that take a recording and run its world, often many times.
//!
//! The page runs the jobs in workers (`src/wasm/core`). They use no clock and no I/O, so the same request
//! gives the same result, natively and in every browser.

#![cfg(not(all(test, target_family = "wasm")))]
#![cfg_attr(not(target_family = "wasm"), forbid(unsafe_code))]

pub mod certainty;
pub mod compare;
pub mod follow;
mod past;
pub mod properties;
pub mod search;
pub mod watch;
