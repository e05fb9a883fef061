//! Tests the external interfaces: files, links, exports and the command line.

#![cfg(not(target_family = "wasm"))]

mod adversary;
mod bad_input;
mod command_line;
mod course;
mod course_processes;
mod error_texts;
mod example;
mod export;
#[cfg(unix)]
mod go_test;
mod grading;
mod http_store;
mod ignored;
mod import;
mod layers;
mod links;
mod manual;
mod mit;
mod notes;
mod old_files;
mod package;
#[path = "../support/pins.rs"]
mod pins;
mod program;
#[path = "../../src/raft/tests/support/seeds.rs"]
mod seeds;
