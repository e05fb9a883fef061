//! The teacher's answers: the owners of submissions, and points.

use raftarium_input::by_hand;
use serde_json::Value;

use crate::course::formats::printed;
use crate::grading::points::Points;
use crate::sim::scenario::ScenarioError;

/// The teacher's decisions, which take precedence over the rule and the replay.
#[derive(Debug, Default)]
pub(in crate::grading) struct Answers {
    /// The key of a submission, and its owners. A submission that names itself gets a row of its own.
    pub(super) owners: Vec<(String, Vec<String>)>,
    /// A student, and their points.
    pub(super) points: Vec<(String, Points)>,
}

/// The maximum size of a file of answers, in bytes.
pub const ANSWERS_BYTES_MAX: usize = 1 << 18;

impl Answers {
    /// Reads the answers for the exercise with this title.
    pub(in crate::grading) fn read(text: &str, title: &str) -> Result<Self, ScenarioError> {
        let invalid = |reason: String| ScenarioError::new("answers", printed(&reason));
        let strict = by_hand(text);
        let file = serde_json::from_str(
            strict
                .as_deref()
                .unwrap_or(text)
                .trim_start_matches('\u{feff}'),
        );
        let file: Value = file.map_err(|error| invalid(error.to_string()))?;
        let is_known = |(field, value): (&String, &Value)| match &**field {
            "exercise" => value.is_string(),
            "submissions" | "points" => value.is_object(),
            _ => false,
        };
        if !file
            .as_object()
            .is_some_and(|fields| fields.iter().all(is_known))
        {
            return Err(invalid("the file may have only the objects “submissions” and “points”, and the text “exercise”".into()));
        }
        if let Some(other) = file["exercise"].as_str().filter(|other| *other != title) {
            return Err(invalid(format!(
                "these answers are for the exercise “{other}”"
            )));
        }
        let mut answers = Self::default();
        for (key, value) in file["submissions"].as_object().into_iter().flatten() {
            let list = value
                .as_array()
                .map_or(std::slice::from_ref(value), Vec::as_slice);
            let owners: Option<Vec<String>> = list.iter().map(plain).collect();
            let owners =
                owners.ok_or_else(|| invalid(format!("“{key}” needs a list of students")))?;
            answers.owners.push((key.clone(), owners));
        }
        for (key, value) in file["points"].as_object().into_iter().flatten() {
            let points = plain(value).and_then(|text| Points::parse(&text));
            let points = points.ok_or_else(|| {
                invalid(format!(
                    "the points of “{key}” must be a number with at most two decimal places"
                ))
            })?;
            answers.points.push((key.clone(), points));
        }
        Ok(answers)
    }
}

fn plain(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => Some(number.to_string()),
        _ => None,
    }
}
