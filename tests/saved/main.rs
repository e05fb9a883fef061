//! Files and links that earlier versions saved. Every later version opens them, so none is ever changed or dropped.

#![cfg(not(target_family = "wasm"))]

#[cfg(feature = "cli")]
mod answers;
mod catching_up;
#[cfg(feature = "cli")]
#[path = "../commands_and_files/example.rs"]
mod example;
mod graded;
mod node;
#[cfg(feature = "cli")]
mod notes;
#[cfg(feature = "cli")]
#[expect(dead_code, reason = "the tests of `commands_and_files` use the rest")]
#[path = "../commands_and_files/program.rs"]
mod program;
mod runs;
mod sheet;
#[cfg(feature = "cli")]
mod stages;
#[cfg(feature = "cli")]
mod stories;
#[cfg(feature = "cli")]
mod summaries;
#[cfg(feature = "cli")]
mod tables;
#[cfg(feature = "cli")]
mod traces;
