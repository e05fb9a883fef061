//! Lets the page ask what kind a dropped file is.

use raftarium_input::FileKind;
use wasm_bindgen::prelude::*;

/// True if a file that begins with this text is meant for the simulator: a scenario, a recording, a lesson, a test
/// file or a link, even a malformed one. False for logs, histories and reports.
#[wasm_bindgen(js_name = isDocument)]
pub fn is_document(head: &str) -> bool {
    FileKind::of(head) == FileKind::Document
}
