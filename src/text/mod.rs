//! Describes the events of a world and the decisions of replicas in sentences.
//!
//! The sentences are data: `en/SUBJECT.json` has the sentences of one subject by key, for the command line,
//! the golden scripts, exports and the page. Placeholders are named, as in `{candidate}`. A key that ends in
//! `_in_full` or `_why` is the page's longer form, with the reason and its source. `build.rs` turns the
//! sentences into literals, so a missing key or value is a compile error. The page fills in placeholders in
//! `www/src/base/text/say.ts`. This module makes only English; text that the page translates is a
//! `raftarium_sentence::Text`.

/// Formats a sentence with its values: `say!(vote_granted, candidate, term = 3)`. The calling module must
/// include the `text!` macro of its subject.
macro_rules! say {
    (@ $name:ident) => { $name };
    (@ $name:ident $value:expr) => { $value };
    ($key:ident) => { String::from(text!($key)) };
    ($key:ident $(, $name:ident $(= $value:expr)?)+) => {
        format!(text!($key) $(, $name = say!(@ $name $($value)?))+)
    };
}

mod decisions;
mod interventions;
mod notices;
pub(crate) mod printable;
mod requests;

#[doc(hidden)]
pub use crate::figure::words as figure;
pub use decisions::decision;
pub use interventions::action;
#[doc(hidden)]
pub use notices::violated;
pub use notices::{event, seconds};
pub(crate) use requests::{answered, request};
pub(crate) use say;
