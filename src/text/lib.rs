//! Describes the events of a world and the decisions of replicas in sentences.
//!
//! The sentences are data: `en/SUBJECT.json` has the sentences of one subject by key, for the command line,
//! the golden scripts, exports and the page. Placeholders are named, as in `{candidate}`. A key that ends in
//! `_in_full` or `_why` is the page's longer form, with the reason and its source. `build.rs` turns the
//! sentences into literals, so a missing key or value is a compile error. The page fills in placeholders in
//! `www/src/base/text/say.ts`. This module's public functions return English.

mod decisions;
mod interventions;
mod notices;
pub(crate) mod printable;
mod requests;
#[cfg(feature = "adapters")]
#[doc(hidden)]
pub mod translation;

pub use decisions::decision;
pub use interventions::action;
pub(crate) use notices::decimal_seconds;
pub use notices::{event, seconds};
pub(crate) use requests::{answered, request};
