//! Describes the events of a world and the decisions of replicas in sentences.
//!
//! The sentences are data: `en/SUBJECT.json` has the sentences of one subject by key, for the command line,
//! the golden scripts, exports and the page. Placeholders are named, as in `{candidate}`. A key that ends in
//! `_in_full` or `_why` is the page's longer form, with the reason and its source. `build.rs` turns the
//! sentences into literals, so a missing key or value is a compile error. The page fills in placeholders in
//! `www/src/base/text/say.ts`. This crate's public functions return English.

#![cfg(not(all(test, target_family = "wasm")))]
#![cfg_attr(not(target_family = "wasm"), forbid(unsafe_code))]

mod decisions;
mod interventions;
mod notices;
pub mod printable;
mod requests;

pub use decisions::decision;
pub use interventions::{action, action_on};
pub use notices::{decimal_seconds, event, seconds};
pub use requests::{answered, request};
