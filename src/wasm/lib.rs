//! The boundary to JavaScript: exposes a [`Timeline`](raftarium_sim::Timeline). Results are plain data,
//! arguments are validated, and one module converts all errors. A wasm module that links this crate
//! gets all its exports.
//!
//! JavaScript owns the loop: it asks [`Simulation::next_due`] for the next event, and runs it with
//! [`Simulation::tick`], [`Simulation::deliver`] or [`Simulation::proceed`]. These four calls do not
//! allocate, because in slow motion they are made many times per frame. At higher speeds
//! [`Simulation::proceed_until`] runs hundreds of events in one call. [`Simulation::view`] and
//! [`Simulation::messages`] are called once per frame and return only the data that a frame needs, with the
//! messages as one array of numbers.
//!
//! Data from JavaScript arrives as JSON and goes through the same parser as a file, so an unknown field or a
//! fraction is an error with a path here too. Every number is checked before it is used, since JavaScript
//! would silently turn `-1` or `NaN` into some other integer.
//!
//! A call that fails throws an `Error` with the fields of [`SimulationError`], and changes nothing.

#![cfg(target_family = "wasm")]
#![allow(
    clippy::float_cmp,
    reason = "in code that wasm_bindgen generates for enums"
)]
#![expect(
    clippy::missing_errors_doc,
    reason = "all errors are the one that the module describes"
)]

mod compare;
mod course;
pub mod error;
mod export;
mod findings;
mod kind;
mod lesson;
mod link;
mod lists;
mod logs;
mod sheet;
mod simulation;
mod texts;
mod timeline;
mod trace;
pub mod values;
mod why;

pub use course::{
    CourseFile, check_test, course_files, default_choice, graded_scenario, is_test_file,
    run_with_test,
};
use error::throw;
pub use error::{SimulationError, SimulationErrorCode};
#[doc(hidden)]
pub use findings::{FigureFinding, attribute_warning, check_figure};
pub use kind::is_document;
pub use lesson::{exercise_link, is_called, is_exercise, lesson_with_seed, read_lesson, rulings};
pub use link::{is_link, link_of, open_link, open_test_link, test_link_of};
pub use lists::{
    ShippedScenario, ShippedTitle, flawed_scenarios, message_kinds, shipped_scenarios,
    shipped_titles, variants,
};
pub use sheet::{CheckedTask, check_code, join_codes, seed_of_number};
pub use simulation::{Due, MessageField, Simulation};
#[doc(hidden)]
pub use texts::{RuleTexts, harm_of, rule_texts};
pub use trace::{CutsSince, HappeningField, HappeningKind, TraceBeginning};
use wasm_bindgen::prelude::*;

/// Panics become readable messages on the console.
#[wasm_bindgen(start)]
pub fn start() {
    console_error_panic_hook::set_once();
}

/// A fresh seed from the system's randomness, for a new world: 32 bits, so that it makes a
/// short link.
#[wasm_bindgen(js_name = freshSeed)]
pub fn fresh_seed() -> Result<u32, JsValue> {
    getrandom::u32().map_err(|error| {
        throw(
            SimulationErrorCode::Refused,
            None,
            format!("random numbers are not available: {error}"),
        )
    })
}
