//! Turns the narrations of the shipped scenarios into lessons.
//!
//! `stories/NAME.json` adds details to the steps of a narration. It is a list with one object per step, which has
//! the fields of a [step](Step) except those that the narration already has. `tests/worlds/lessons` checks that
//! each step's text is true.

use raftarium_sim::Recording;
use raftarium_sim::scenario::{ScenarioError, Shipped, from_json_of_size};

use super::{Lesson, Step, is_exercise};
use crate::link;

/// The files of the folder `stories`.
static DETAILS: &[(&str, &str)] = {
    const fn file(name: &'static str, json: &'static str) -> (&'static str, &'static str) {
        (name, json)
    }
    include!(concat!(env!("OUT_DIR"), "/scenarios.rs"))
};

impl Lesson {
    /// Reads a lesson from the name of a shipped scenario, a link to an exercise, or JSON.
    ///
    /// # Errors
    /// As [`Lesson::from_json`], or if the text is a damaged link or a link to a run.
    pub fn read(name_or_text: &str) -> Result<Self, ScenarioError> {
        match Shipped::by_name(name_or_text) {
            Some(file) => Ok(Self::of_story(&file)),
            None if is_exercise(name_or_text) => Self::from_link(name_or_text),
            None if link::is_link(name_or_text) => {
                let reason = "this is the link to a run, not to an exercise";
                Err(ScenarioError::new("link", reason))
            }
            None => Self::from_json(name_or_text),
        }
    }

    /// Returns the narration of a shipped scenario as a lesson.
    ///
    /// # Panics
    /// Never: a test converts every shipped narration.
    pub fn of_story(file: &Shipped) -> Self {
        let more = DETAILS.iter().find(|(name, _)| *name == file.name);
        Self::of_story_with(file, more.map_or("[]", |(_, json)| json))
            .unwrap_or_else(|error| panic!("the lesson of {}: {error}", file.name))
    }

    /// Returns the narration of a shipped scenario as a lesson, with the details in `more`. That is a JSON list
    /// of objects such as `{ "title": "…", "so": {…}, "show": ["logs"], "may": ["crash"] }`, either one for
    /// each step or none.
    ///
    /// # Errors
    /// Returns the first error in `more`, or an error if the number of objects differs from the number of
    /// steps.
    pub fn of_story_with(file: &Shipped, more: &str) -> Result<Self, ScenarioError> {
        let mut steps: Vec<Step> = from_json_of_size(more, Self::JSON_BYTES_MAX)?;
        let scenario = file.scenario();
        let narration = scenario.story.steps();
        if steps.is_empty() {
            steps.resize(narration.len(), Step::default());
        }
        if steps.len() != narration.len() {
            let reason = format!(
                "the story has {} steps, but this list has {}",
                narration.len(),
                steps.len()
            );
            return Err(ScenarioError::new("", reason));
        }
        for (number, (step, narrated)) in steps.iter_mut().zip(narration).enumerate() {
            if !step.say.is_empty() || (step.at_us, step.on, step.replica) != (None, None, None) {
                let reason = "a step's text and timing belong in the scenario's story";
                return Err(ScenarioError::new(format!("[{number}]"), reason));
            }
            step.say.clone_from(&narrated.say);
            (step.at_us, step.on, step.replica) = (narrated.at_us, narrated.on, narrated.replica);
        }
        let lesson = Self {
            title: scenario.title.clone(),
            recording: Recording::untouched(scenario),
            steps,
            learned: None,
            own_seed: false,
        };
        lesson.validate()?;
        Ok(lesson)
    }
}
