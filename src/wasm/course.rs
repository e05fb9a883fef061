//! Lists and recognises the course's test files, and reads the runs that carry one. None of this grades a run.

use raftarium_runs::document::{Document, Kind};
use raftarium_runs::test_file::{Choice, Settings, TestFile, shipped};
use raftarium_sim::Recording;
use raftarium_sim::scenario::Scenario;
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use super::error::scenario_error;
use super::values::{give, json_text, take};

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

/// Returns the scenario in which a test file is graded with the default settings.
#[wasm_bindgen(js_name = gradedScenario)]
pub fn graded_scenario(text: &str, title: &str) -> Result<Ts<Scenario>, JsValue> {
    let scenario = Settings::default().graded_scenario(text, title);
    give(&scenario.map_err(scenario_error)?)
}

/// Throws an error with the path of the first field that a scenario's test cannot run with.
#[wasm_bindgen(js_name = checkTest)]
pub fn check_test(
    #[wasm_bindgen(unchecked_param_type = "string | Scenario")] scenario: &JsValue,
) -> Result<(), JsValue> {
    let scenario = take(scenario, "scenario", Scenario::JSON_BYTES_MAX)?;
    let file = TestFile::of_scenario(&scenario);
    file.map(drop).map_err(scenario_error)
}

/// Returns the run in a file or a link with all its branches, if it is valid and its scenario has a test. A
/// scenario becomes a recording without actions.
#[wasm_bindgen(js_name = runWithTest)]
pub fn run_with_test(text: &str) -> Result<Option<Ts<Recording>>, JsValue> {
    let recording = match Document::read(text) {
        Ok(Document::Scenario(scenario)) => Some(Recording::untouched(*scenario)),
        Ok(Document::Recording(recording)) => Some(*recording),
        Ok(Document::Link(shared)) => Some(shared.recording),
        Ok(Document::Case(case)) => Some(case.recording),
        Ok(Document::TestFile(_)) | Err(_) => None,
    };
    let recording = recording.filter(|it| it.scenario.test.is_some());
    recording.as_ref().map(give).transpose()
}
