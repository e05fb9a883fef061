//! The grader's wasm module, for the teachers' page and the npm package's command. It is apart from the full module,
//! so that a page's readers don't download it.
//!
//! A call that fails throws an `Error` with the name `GradingError`. Its `code` is `exercise` or `argument`, and its
//! `path` names the field or the option that is at fault.

#![cfg(target_family = "wasm")]
#![expect(clippy::missing_errors_doc, reason = "every error is a `GradingError`")]

use js_sys::{Error, JSON, Reflect};
use raftarium_grading::{
    ExerciseIdentity, Grading, GradingReport, ReasonToKeep, ResultsFormat, Sheet,
};
use raftarium_runs::lesson::{self, Lesson};
use raftarium_runs::link;
use raftarium_sim::scenario::{ScenarioError, from_json_of_size};
use tsify::Ts;
use wasm_bindgen::prelude::*;

/// The maximum size of the options' JSON, in bytes.
const OPTIONS_BYTES_MAX: usize = 4 * raftarium_grading::ANSWERS_BYTES_MAX;

/// Makes panics appear as readable messages on the console.
#[wasm_bindgen(start)]
pub fn start() {
    console_error_panic_hook::set_once();
}

/// True if the text looks like a link to an exercise or to a run, valid or not.
#[wasm_bindgen(js_name = isAddress)]
pub fn is_address(text: &str) -> bool {
    lesson::is_exercise(text) || link::is_link(text)
}

/// Grades a class: add the files, prepare, and finish.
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
        grading.map(Self).map_err(exercise_error)
    }

    /// Returns the fields by which a file of answers names this exercise.
    pub fn identity(&self) -> Result<Ts<ExerciseIdentity>, JsError> {
        Ok(Ts::from_rust(&self.0.identity())?)
    }

    /// True if the text of a file of answers names another exercise.
    #[wasm_bindgen(js_name = isOfOtherExercise)]
    pub fn is_of_other_exercise(&self, answers: &str) -> bool {
        self.0.is_of_other_exercise(answers)
    }

    /// Returns the maximum size in bytes of a file with this name.
    #[wasm_bindgen(js_name = bytesMax)]
    pub fn bytes_max(path: &str) -> usize {
        raftarium_grading::bytes_max(path)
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
        let json = String::from(JSON::stringify(options)?);
        let options = from_json_of_size(&json, OPTIONS_BYTES_MAX)
            .map_err(|error| argument_error(error.within("options")))?;
        self.0.prepare(options).map_err(argument_error)
    }

    /// True if the options, with those in the answers, ask for the table with the points. Call this after `prepare`.
    #[wasm_bindgen(js_name = writesGradebook)]
    pub fn writes_gradebook(&self, is_csv: bool) -> bool {
        self.0.format(is_csv, false) == ResultsFormat::Gradebook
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
    ) -> Result<Option<Ts<ReasonToKeep>>, JsError> {
        let format = self.0.format(is_csv, is_json);
        let reason = self.0.may_replace(format, &read_as, bytes).err();
        Ok(reason.as_ref().map(Ts::from_rust).transpose()?)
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
    pub fn report(&self) -> Result<Ts<GradingReport>, JsError> {
        Ok(Ts::from_rust(self.0.report())?)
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

fn exercise_error(error: ScenarioError) -> JsValue {
    grading_error("exercise", error)
}

fn argument_error(error: ScenarioError) -> JsValue {
    grading_error("argument", error)
}

/// Converts an error. If it names no field, the code becomes its path.
fn grading_error(code: &str, mut error: ScenarioError) -> JsValue {
    if error.path.is_empty() {
        error = error.within(code);
    }
    let thrown = Error::new(&error.to_string());
    for (field, value) in [
        ("name", "GradingError"),
        ("code", code),
        ("path", &error.path),
    ] {
        Reflect::set(&thrown, &field.into(), &value.into()).unwrap_throw();
    }
    thrown.into()
}
