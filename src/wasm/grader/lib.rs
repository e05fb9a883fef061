//! The grading of a class, for the page and for the Node command.

#![expect(
    clippy::missing_errors_doc,
    reason = "every error is a `SimulationError`"
)]

use raftarium::grading::{self, Grading, GradingReport, Sheet};
use raftarium::lesson::Lesson;
use raftarium_wasm_bindings::error::{argument_error, scenario_error};
use raftarium_wasm_bindings::values::{give, take};
use tsify::Ts;
use wasm_bindgen::prelude::*;

/// The maximum size of the options' JSON, in bytes.
const OPTIONS_BYTES_MAX: usize = 4 * grading::ANSWERS_BYTES_MAX;

/// Grades the codes that students have handed in. `codes` is a list or a table, and `exercise` is an
/// exercise's JSON text or link. Returns what `raftarium grade` prints: lines of text, or CSV if `csv` is
/// true.
#[wasm_bindgen(js_name = gradeCodes)]
pub fn grade_codes(codes: &str, exercise: &str, csv: bool) -> Result<String, JsValue> {
    let exercise = Lesson::read(exercise).map_err(scenario_error)?;
    let sheet = Sheet::new(&exercise, codes).map_err(argument_error)?;
    Ok(if csv { sheet.csv() } else { sheet.text() })
}

/// Grades a class: add the files, prepare, and finish. This class serves the page and the command, and may change.
#[wasm_bindgen]
pub struct ClassGrading(Grading);

/// The results of a `ClassGrading`.
#[wasm_bindgen]
pub struct ClassResults(Sheet);

#[wasm_bindgen]
impl ClassGrading {
    /// Starts the grading of an exercise, which is given as its file's text or as its link.
    #[wasm_bindgen(constructor)]
    pub fn new(exercise: &str) -> Result<Self, JsValue> {
        let grading = Lesson::read(exercise).and_then(|exercise| Grading::new(&exercise));
        grading.map(Self).map_err(scenario_error)
    }

    /// Returns the maximum size in bytes of a file with this name.
    #[wasm_bindgen(js_name = bytesMax)]
    pub fn bytes_max(path: &str) -> usize {
        grading::bytes_max(path)
    }

    /// Adds a text file or a zip archive. `in_folder` is true if the teacher selected a folder that contains
    /// the file, and false if they selected the file itself.
    pub fn add(&mut self, path: &str, bytes: &[u8], in_folder: bool) -> Result<(), JsValue> {
        self.0.add(path, bytes, in_folder).map_err(argument_error)
    }

    /// Removes all files. The replay results stay cached, in case files that are added later contain the same
    /// codes.
    pub fn clear(&mut self) {
        self.0.clear();
    }

    /// Finds the students in the files, and returns the number of codes that must be replayed.
    pub fn prepare(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "GradingOptions")] options: &JsValue,
    ) -> Result<usize, JsValue> {
        let options = take(options, "options", OPTIONS_BYTES_MAX)?;
        self.0.prepare(options).map_err(argument_error)
    }

    /// Returns the reason why the results must not replace a file, if there is one. Call this after `prepare`.
    #[wasm_bindgen(js_name = reasonToKeep)]
    #[allow(
        clippy::needless_pass_by_value,
        reason = "the bindings can't borrow a list of strings"
    )]
    pub fn reason_to_keep(
        &mut self,
        bytes: &[u8],
        read_as: Vec<String>,
        is_csv: bool,
        is_json: bool,
    ) -> Option<String> {
        let format = self.0.format(is_csv, is_json);
        self.0.may_replace(format, &read_as, bytes).err()
    }

    /// Replays one code, and returns the number of codes that are left.
    pub fn advance(&mut self) -> usize {
        self.0.advance()
    }

    /// Returns a link that shows a replayed code from the beginning of a task, with the student's name.
    pub fn watch(&self, code: &str, task: usize, student: &str) -> Option<String> {
        self.0.watch(code, task, student)
    }

    /// Replays the remaining codes, and returns the results.
    pub fn finish(&mut self) -> Result<ClassResults, JsValue> {
        self.0.finish().map(ClassResults).map_err(argument_error)
    }
}

#[wasm_bindgen]
impl ClassResults {
    /// Returns the results as data.
    pub fn report(&self) -> Result<Ts<GradingReport>, JsValue> {
        give(self.0.report())
    }

    /// Returns a line for each student.
    pub fn text(&self) -> String {
        self.0.text()
    }

    /// Returns the results as comma-separated values.
    pub fn csv(&self) -> String {
        self.0.csv()
    }

    /// Returns the results with points, files and open questions, as comma-separated values.
    pub fn details(&self) -> String {
        self.0.details()
    }

    /// Lists the open questions. The text is empty if there are none.
    pub fn questions(&self) -> String {
        self.0.questions()
    }

    /// Lists the unused rows, the open questions and the warnings, for which `csv` has no room.
    pub fn remarks(&self) -> String {
        self.0.remarks()
    }

    /// Returns the teacher's table with the points filled in.
    pub fn gradebook(&self) -> String {
        self.0.gradebook()
    }

    /// Returns the students that the teacher should look at, and the warnings.
    pub fn review(&self) -> String {
        self.0.review()
    }
}
