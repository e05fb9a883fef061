//! A benchmark for testers of Raft: one small node, and the published bugs of real Rafts as its switches.
//!
//! Without a switch, the [`Node`] is a correct Raft. [`Bug::all`] returns the bugs, and `list/mod.rs` says how to add
//! one. `docs/src/measurements.md` describes the method.
//!
//! | program | job |
//! |---|---|
//! | `bugs-node` | is the node as a process, in lock-step |
//! | `bugs-run` | judges the node within one process, over a range of seeds |
//! | `bugs-score` | times the command line on each bug, and prints the score's tables |

#![cfg(not(target_family = "wasm"))]
#![forbid(unsafe_code)]

mod cluster;
mod list;
mod message;
mod node;

pub use cluster::{first_failed_test, run, run_test};
pub use list::Bug;
pub use node::{Node, Variant};
