//! The student's side of an exercise: deriving the seed from the student number, joining the solutions into
//! one hand-in code, and checking that code.

use raftarium_runs::lesson::{self, Replayer};
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use super::error::scenario_error;
use super::lesson::{link_error, read};
use super::values::give;

/// The result of one graded task.
#[derive(Serialize, Tsify)]
pub struct CheckedTask {
    /// The index of the task's step.
    step: usize,
    /// The points that the task is worth.
    points: u32,
    /// The reason why the task is not solved. It is absent if the task is solved.
    #[serde(skip_serializing_if = "Option::is_none")]
    why_not: Option<String>,
}

/// Returns the seed of a student's own cluster, or `undefined` if the student number has no digit.
#[wasm_bindgen(js_name = seedOfNumber)]
#[expect(clippy::cast_precision_loss, reason = "a seed has at most 53 bits")]
pub fn seed_of_number(number: &str) -> Option<f64> {
    lesson::seed_of_number(number).map(|seed| seed as f64)
}

/// Joins the hand-in codes of single tasks into one code for the whole exercise. The list has an entry for
/// each graded task, which is empty if the task is not solved. Throws if the result is too long for a link.
#[wasm_bindgen(js_name = joinCodes)]
#[expect(clippy::needless_pass_by_value, reason = "wasm-bindgen requires it")]
pub fn join_codes(codes: Vec<String>) -> Result<String, JsValue> {
    let codes = codes
        .iter()
        .map(|code| (!code.is_empty()).then_some(&**code));
    lesson::join_codes(&codes.collect::<Vec<_>>()).map_err(|error| link_error(&error))
}

/// Replays a code exactly as grading does, and returns a result for each graded task of the exercise.
#[wasm_bindgen(js_name = checkCode)]
pub fn check_code(
    #[wasm_bindgen(unchecked_param_type = "string | Lesson")] lesson: &JsValue,
    code: &str,
) -> Result<Vec<Ts<CheckedTask>>, JsValue> {
    let mut replayer = Replayer::new(&read(lesson)?).map_err(scenario_error)?;
    let tasks = replayer.replay(code).tasks.into_iter();
    let checked = tasks.map(|task| CheckedTask {
        step: task.step,
        points: task.points_max,
        why_not: task.solved.err(),
    });
    checked.map(|task| give(&task)).collect()
}
