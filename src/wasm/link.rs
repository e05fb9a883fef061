//! Links: what was done as the fragment of an address, and what such a one says.

use tsify::Ts;
use wasm_bindgen::prelude::*;

use super::error::{SimulationErrorCode, throw};
use super::simulation::Simulation;
use super::values::{give, json_text, take};
use crate::link::{self, Address, LinkError, Shared, SharedView};
use crate::sim::action::Action;

/// What a link says: a whole address, or its fragment with or without the `#`.
#[wasm_bindgen(js_name = openLink)]
pub fn open_link(text: &str) -> Result<Ts<Shared>, JsValue> {
    give(&link::open(text).map_err(|error| link_error(&error))?)
}

/// Whether a text means to be a link, well-formed or not.
#[wasm_bindgen(js_name = isLink)]
pub fn is_link(text: &str) -> bool {
    link::is_link(text)
}

/// The link that says all of this, or as much of it as a link holds.
#[wasm_bindgen(js_name = linkOf)]
pub fn link_of(
    #[wasm_bindgen(unchecked_param_type = "string | Shared")] shared: &JsValue,
) -> Result<Ts<Address>, JsValue> {
    let text = json_text(shared, "shared", Shared::JSON_BYTES_MAX)?;
    link_to(&Shared::from_json(&text).map_err(|error| link_error(&error.into()))?)
}

/// The link of a world that is looked at in a certain way.
fn link_to(shared: &Shared) -> Result<Ts<Address>, JsValue> {
    give(&shared.link().map_err(|error| link_error(&error))?)
}

#[wasm_bindgen]
impl Simulation {
    /// The link to this very world, its past included, for somebody who looks at it like this.
    pub fn link(
        &self,
        #[wasm_bindgen(unchecked_param_type = "SharedView")] view: &JsValue,
    ) -> Result<Ts<Address>, JsValue> {
        let view: SharedView = take(view, "view", Action::JSON_BYTES_MAX)?;
        link_to(&Shared {
            recording: self.timeline.tree(),
            view,
            shipped: None,
        })
    }
}

/// A link can't be opened or made. It is about a field only if it could be read.
fn link_error(error: &LinkError) -> JsValue {
    let path = match error {
        LinkError::Contents(fault) => Some(fault.path.clone()),
        _ => None,
    };
    throw(SimulationErrorCode::Link, path, error.to_string())
}
