//! Whole runs of the judge, through its public interface. As unit tests, they would compile all of it a second time.

#![cfg(not(target_family = "wasm"))]

mod engine;
mod mit;
mod stages;
