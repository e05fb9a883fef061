//! Runs the course's test files for the page, in steps, and builds the same table that the command line
//! prints. Also prepares single runs for watching.

#![expect(
    clippy::missing_errors_doc,
    reason = "every error is a `SimulationError`"
)]

use raftarium_course::{GradedRun, Grading, Progress, Row, Table, formats};
use raftarium_runs::test_file::{Choice, TestFile};
use raftarium_sim::scenario::Scenario;
use raftarium_wasm_bindings::error::{argument, argument_error};
use raftarium_wasm_bindings::values::{give, json_text, small, take, whole};
use tsify::Ts;
use wasm_bindgen::prelude::*;

/// The maximum length of a file's name, and of the reason why a file can't be read, in bytes of UTF-8.
const NAME_BYTES_MAX: usize = 1_024;

/// Test files, run one after the other, and the results so far.
#[wasm_bindgen]
pub struct CourseTable {
    table: Table,
}

#[wasm_bindgen]
impl CourseTable {
    /// Creates an empty table. Each file will be run with each choice `seeds` times, with the seeds 1, 2, 3 …
    /// By default it is run once, with its own seed or 1.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_param_type = "Choice[]")] choices: &JsValue,
        seeds: Option<f64>,
    ) -> Result<Self, JsValue> {
        let choices: Vec<Choice> = take(choices, "choices", Scenario::JSON_BYTES_MAX)?;
        let seeds = seeds.map(|seeds| whole(seeds, "seeds")).transpose()?;
        let table = Table::new(&choices, seeds).map_err(argument_error)?;
        Ok(Self { table })
    }

    /// Parses and adds a test file. A malformed file gets a row that says so.
    pub fn add(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "string")] name: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "string")] text: &JsValue,
    ) -> Result<(), JsValue> {
        let name = string(name, "name", NAME_BYTES_MAX)?;
        // Allow one byte more than the limit, so that a file that is too long gets a row that says so.
        let text = string(text, "text", TestFile::JSON_BYTES_MAX + 1)?;
        self.table.add(&name, &text).map_err(argument_error)
    }

    /// Adds a file that can't be read: its row says why.
    pub fn refuse(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "string")] name: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "string")] fault: &JsValue,
    ) -> Result<(), JsValue> {
        let name = string(name, "name", NAME_BYTES_MAX)?;
        let fault = string(fault, "fault", NAME_BYTES_MAX)?;
        self.table.refuse(&name, &fault).map_err(argument_error)
    }

    /// Runs at most this many events. Returns whether there is more to do.
    pub fn advance(&mut self, events: f64) -> Result<bool, JsValue> {
        let events = small(events, "events")?;
        self.table.advance(events.into()).map_err(argument_error)
    }

    /// Returns the table's progress.
    pub fn progress(&self) -> Result<Ts<Progress>, JsValue> {
        give(&self.table.progress())
    }

    /// Returns the rows, ordered by file and then by choice.
    pub fn rows(&self) -> Result<Vec<Ts<Row>>, JsValue> {
        self.table.rows().iter().map(give).collect()
    }

    /// Returns the scenario of a row's first failed run, or else of its first run. Returns `undefined` if the file
    /// was not run.
    pub fn watch(&self, row: f64) -> Result<Option<Ts<Scenario>>, JsValue> {
        let row = usize::from(small(row, "row")?);
        let line = self.table.lines().get(row);
        let line = line.ok_or_else(|| argument("row", &format!("there is no row {row}")))?;
        line.watch().as_ref().map(give).transpose()
    }

    /// The table as comma-separated values.
    pub fn csv(&self) -> String {
        formats::csv(&self.table.rows())
    }

    /// The table as Markdown.
    pub fn markdown(&self) -> String {
        formats::markdown(&self.table.rows())
    }
}

/// One run of a test file, which is being prepared for watching.
#[wasm_bindgen]
pub struct CourseRun {
    grading: Grading,
}

#[wasm_bindgen]
impl CourseRun {
    /// Begins to run a scenario's test. The seed defaults to the scenario's, or else to 1.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_param_type = "string | Scenario")] scenario: &JsValue,
        seed: Option<f64>,
    ) -> Result<Self, JsValue> {
        let scenario = take(scenario, "scenario", Scenario::JSON_BYTES_MAX)?;
        let seed = seed.map(|seed| whole(seed, "seed")).transpose()?;
        let grading = Grading::new(scenario, seed).map_err(argument_error)?;
        Ok(Self { grading })
    }

    /// The part of the test that has been run, from 0 to 100.
    pub fn percent(&self) -> u32 {
        u32::try_from(self.grading.percent()).unwrap_or(100)
    }

    /// Runs at most this many events. Returns the graded run once it is over.
    pub fn advance(&mut self, events: f64) -> Result<Option<Ts<GradedRun>>, JsValue> {
        let events = small(events, "events")?;
        self.grading
            .advance(events.into())
            .map_err(argument_error)?
            .as_ref()
            .map(give)
            .transpose()
    }
}

/// Reads a JavaScript string, and rejects any other value.
fn string(value: &JsValue, name: &str, bytes_max: usize) -> Result<String, JsValue> {
    if value.is_string() {
        json_text(value, name, bytes_max)
    } else {
        Err(argument(name, "this is not a string"))
    }
}
