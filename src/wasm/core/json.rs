//! Data on its way in and out.

use js_sys::{JSON, Object, Reflect};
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

/// Hands a result over. `None` becomes `undefined`, as in the simulator's exports and in the derived types.
///
/// A judged run must cross as text instead: a `null` in it is a value.
pub fn give(result: &impl Serialize) -> JsValue {
    let value = JSON::parse(&serde_json::to_string(result).unwrap_throw()).unwrap_throw();
    clear_nulls(&value);
    value
}

/// The keys stay, since the page makes a table's columns of them.
fn clear_nulls(value: &JsValue) {
    for key in Object::try_from(value).into_iter().flat_map(Object::keys) {
        let inner = Reflect::get(value, &key).unwrap_throw();
        if inner.is_null() {
            Reflect::set(value, &key, &JsValue::UNDEFINED).unwrap_throw();
        } else {
            clear_nulls(&inner);
        }
    }
}
