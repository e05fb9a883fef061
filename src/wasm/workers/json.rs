//! Data on its way in and out.

use js_sys::JSON;
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::prelude::*;

/// Reads an order.
///
/// # Errors
/// The first fault in it, with its field.
pub fn take<T: DeserializeOwned>(order: &JsValue) -> Result<T, JsError> {
    let text = JSON::stringify(order).ok().and_then(|it| it.as_string());
    Ok(raftarium::lab::read(&text.unwrap_or_default())?)
}

/// Hands a result over. `None` becomes `null`, unless serde skips the field.
pub fn give(result: &impl Serialize) -> JsValue {
    JSON::parse(&serde_json::to_string(result).unwrap_throw()).unwrap_throw()
}
