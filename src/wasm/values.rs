//! Converts values to and from JavaScript, and validates them.

use js_sys::{JSON, JsString, Number, Object};
use raftarium_raft::{NUMBER_MAX, ReplicaId};
use raftarium_sentence::Text;
use raftarium_sim::BranchId;
use raftarium_sim::action::Action;
use raftarium_sim::causality::Place;
use raftarium_sim::scenario::from_json;
use raftarium_sim::view::Endpoint;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use super::error::{SimulationErrorCode, action_error, argument, argument_error, throw};

/// Converts plain data to a JavaScript value.
pub fn give<T: Tsify + Serialize>(value: &T) -> Result<Ts<T>, JsValue> {
    Ts::from_rust(value).map_err(|error| {
        // Log the original error for a developer, and give the user a general message.
        web_sys::console::error_1(&error.to_string().into());
        let message =
            "the result could not be passed to JavaScript: that is a bug in this program, not in Raft";
        throw(SimulationErrorCode::Refused, None, message.to_owned())
    })
}

/// Converts a text that the page translates. `None` becomes `undefined`.
pub(super) fn give_text(text: Option<&Text>) -> Result<JsValue, JsValue> {
    Ok(serde_wasm_bindgen::to_value(&text)?)
}

/// Returns a JavaScript value as JSON text. A string is taken to be JSON text already. Fails if the text has
/// more than `bytes_max` UTF-16 code units.
pub fn json_text(value: &JsValue, what: &str, bytes_max: usize) -> Result<String, JsValue> {
    let text = match value.dyn_ref::<JsString>() {
        Some(text) => text.clone(),
        None => match JSON::stringify(value) {
            // For functions and `undefined`, `JSON.stringify` returns `undefined`.
            Ok(text) if text.is_string() => text,
            Ok(_) => return Err(argument(what, "this is not plain data")),
            Err(_) => return Err(argument(what, "this can't be written as JSON")),
        },
    };
    // Check the length before the text is copied into this instance's memory.
    if usize::try_from(text.length()).is_ok_and(|length| length > bytes_max) {
        let reason = format!(
            "{} characters are too many; the limit is {bytes_max} bytes",
            text.length()
        );
        return Err(argument(what, &reason));
    }
    Ok(text.into())
}

/// Parses a JavaScript value with the same JSON parser and checks as for a file. The path of an error begins
/// with `name`.
pub fn take<T: DeserializeOwned>(
    value: &JsValue,
    name: &str,
    bytes_max: usize,
) -> Result<T, JsValue> {
    let text = json_text(value, name, bytes_max)?;
    from_json(&text).map_err(|error| argument_error(error.within(name)))
}

pub(super) fn take_action(action: &JsValue) -> Result<Action, JsValue> {
    let text = json_text(action, "action", Action::JSON_BYTES_MAX)?;
    Action::from_json(&text).map_err(action_error)
}

/// An integer of the core as JavaScript's number, which is exact up to [`NUMBER_MAX`].
#[expect(
    clippy::cast_precision_loss,
    reason = "the core keeps whatever crosses the boundary below 2^53"
)]
pub(super) fn js_number(integer: u64) -> f64 {
    integer as f64
}

/// Checks that a number is an integer from 0 to 2^53 − 1, and converts it.
pub fn whole(number: f64, name: &str) -> Result<u64, JsValue> {
    // JavaScript passes a forgotten argument as `NaN`.
    if number.is_nan() {
        return Err(argument(name, "this is missing, or is not a number"));
    }
    let max = js_number(NUMBER_MAX);
    if number.fract() != 0.0 || !(0.0..=max).contains(&number) {
        let reason = format!(
            "{} is not a whole number from 0 to {NUMBER_MAX}",
            written(number)
        );
        return Err(argument(name, &reason));
    }
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "it was checked above"
    )]
    let whole = number as u64;
    Ok(whole)
}

/// Formats a number as JavaScript does, so that 1e+300 is not written with 301 digits.
fn written(number: f64) -> JsString {
    Object::to_string(&Number::from(number))
}

/// The maximum number of events per call. More would freeze the page for seconds, so the caller must call
/// again instead.
const EVENTS_AT_ONCE_MAX: u64 = 100_000;

/// Checks and converts the number of events requested for one call.
pub(super) fn events_at_once(number: f64, name: &str) -> Result<u64, JsValue> {
    let events = whole(number, name)?;
    if events > EVENTS_AT_ONCE_MAX {
        let reason = format!(
            "{events} is more than {EVENTS_AT_ONCE_MAX}, the limit for one call: use several calls"
        );
        return Err(argument(name, &reason));
    }
    Ok(events)
}

/// Checks that a number is an integer from 0 to 65,535, and converts it.
pub fn small(number: f64, name: &str) -> Result<u16, JsValue> {
    u16::try_from(whole(number, name)?).map_err(|_| {
        argument(
            name,
            &format!("{} is greater than {}", written(number), u16::MAX),
        )
    })
}

pub(super) fn replica_id(number: f64) -> Result<ReplicaId, JsValue> {
    small(number, "replica").map(ReplicaId)
}

pub(super) fn branch_id(number: f64, name: &str) -> Result<BranchId, JsValue> {
    let number = whole(number, name)?;
    let number = u32::try_from(number);
    number
        .map(BranchId)
        .map_err(|_| argument(name, "there is no such branch"))
}

pub(super) fn endpoint(endpoint: Endpoint) -> f64 {
    place(endpoint.into())
}

/// Encodes a place as one number: a replica's id, a client's id negated, 0 for the network, or 65,536 for
/// outside.
pub(super) fn place(place: Place) -> f64 {
    match place {
        Place::Replica(id) => f64::from(id.0),
        Place::Client(id) => -f64::from(id.0),
        Place::Network => 0.0,
        Place::Outside => 65_536.0,
    }
}
