//! Converts Rust errors to JavaScript errors. Other modules create their errors through `throw` in this
//! module.

use js_sys::{Error, Object, Reflect};
use raftarium_sentence::Text;
use raftarium_sim::scenario::ScenarioError;
use raftarium_sim::{Refused, ReplayError, TimelineError};
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use super::values::give_text;

/// The kind of a failed call's error. A call that fails throws an `Error` with this code, and changes
/// nothing.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "snake_case")]
pub enum SimulationErrorCode {
    /// The scenario is malformed.
    Scenario,
    /// The action is malformed.
    Action,
    /// The action can't be done now.
    Refused,
    /// A property is broken; the world has stopped.
    Stopped,
    /// An argument is of the wrong kind or out of range.
    Argument,
    /// A link can't be opened or made.
    Link,
}

/// The fields of an error that a `Simulation` throws.
#[derive(Serialize, Tsify)]
pub struct SimulationError {
    /// Always `SimulationError`.
    #[tsify(type = "'SimulationError'")]
    pub name: &'static str,
    /// The error message, for the user.
    pub message: String,
    /// The kind of error, for programs.
    pub code: SimulationErrorCode,
    /// The field or argument that is at fault, such as `actions[2].do.crash.replica`.
    pub path: Option<String>,
}

/// Creates the error for an argument of the wrong kind, or out of range.
pub fn argument(path: &str, reason: &str) -> JsValue {
    let message = format!("{path}: {reason}");
    throw(SimulationErrorCode::Argument, Some(path.into()), message)
}

pub(super) fn scenario_error(error: ScenarioError) -> JsValue {
    input_error(SimulationErrorCode::Scenario, "scenario", error)
}

/// Adds the internal field `text` to an error: its reason, for the page to translate.
pub(super) fn with_text(error: JsValue, text: &Text) -> JsValue {
    with_words(error, "text", Some(text))
}

fn with_words(error: JsValue, field: &str, words: Option<&Text>) -> JsValue {
    if words.is_some() {
        // If this fails, the page does without the words.
        let _ = give_text(words).and_then(|words| Reflect::set(&error, &field.into(), &words));
    }
    error
}

pub(super) fn action_error(error: ScenarioError) -> JsValue {
    input_error(SimulationErrorCode::Action, "action", error)
}

/// Converts the error for an argument that was parsed, but is invalid or asks for something impossible.
pub fn argument_error(error: ScenarioError) -> JsValue {
    input_error(SimulationErrorCode::Argument, "argument", error)
}

/// Converts the error for a recording that can't be replayed. The message begins with the path of the faulty
/// field.
pub(super) fn not_followed(error: &ReplayError) -> JsValue {
    let message = error.to_string();
    let path = message.split(": ").next().map(str::to_owned);
    throw(SimulationErrorCode::Scenario, path, message)
}

/// Converts an error with a path. An error that names no field gets `whole`, the argument's name, as its
/// path. The internal field `inForm` has the words for the user of a form.
fn input_error(code: SimulationErrorCode, whole: &str, mut error: ScenarioError) -> JsValue {
    if error.path.is_empty() {
        error = error.within(whole);
    }
    let message = error.to_string();
    let thrown = throw(code, Some(error.path), message);
    let thrown = with_words(thrown, "inForm", error.in_form.as_deref());
    with_words(thrown, "text", error.cause.as_deref())
}

pub(super) fn refused(refused: impl Into<TimelineError>) -> JsValue {
    let refused = refused.into();
    let text = refused.text();
    let message = text.english();
    let thrown = match refused {
        TimelineError::Refused(Refused::Stopped(_)) => {
            throw(SimulationErrorCode::Stopped, None, message)
        }
        TimelineError::Refused(Refused::Invalid(error)) => return action_error(error),
        TimelineError::Beyond(_) => argument("to", &message),
        TimelineError::NoSuchBranch(_) | TimelineError::NotDeleted(_) => {
            argument("branch", &message)
        }
        TimelineError::NoSuchReplica(_) => argument("replica", &message),
        TimelineError::Name => argument("name", &message),
        TimelineError::Buckets => argument("buckets", &message),
        _ => throw(SimulationErrorCode::Refused, None, message),
    };
    with_text(thrown, &text)
}

/// Creates a JavaScript `Error` with the fields of [`SimulationError`]. All the simulator's errors pass
/// through here.
pub(super) fn throw(code: SimulationErrorCode, path: Option<String>, message: String) -> JsValue {
    let error = Error::new(&message);
    let fields = SimulationError {
        name: "SimulationError",
        message,
        code,
        path,
    };
    if let Ok(fields) = Ts::from_rust(&fields) {
        Object::<JsValue>::assign(&error, fields.js_value().unchecked_ref());
    }
    error.into()
}
