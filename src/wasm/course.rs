//! Lists and recognises the course's test files.

use raftarium_runs::document::{Document, Kind};
use raftarium_runs::test_file::{Choice, shipped};
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use super::values::{give, json_text};

/// A test file that ships.
#[derive(Serialize, Tsify)]
pub struct CourseFile {
    /// The file's name.
    pub name: &'static str,
    /// The file's JSON text.
    pub text: &'static str,
}

/// The test files of the course that ship.
#[wasm_bindgen(js_name = courseFiles)]
pub fn course_files() -> Result<Vec<Ts<CourseFile>>, JsValue> {
    let files = shipped().iter();
    files
        .map(|&(name, text)| give(&CourseFile { name, text }))
        .collect()
}

/// The settings that test files are run with if nothing else is chosen.
#[wasm_bindgen(js_name = defaultChoice)]
pub fn default_choice() -> Result<Ts<Choice>, JsValue> {
    give(&Choice::default())
}

/// True if the text is a test file of the course, valid or not.
#[wasm_bindgen(js_name = isTestFile)]
pub fn is_test_file(text: &JsValue) -> bool {
    let text = json_text(text, "text", Document::JSON_BYTES_MAX);
    text.is_ok_and(|text| Kind::of(&text) == Ok(Kind::TestFile))
}
