//! Reads a lesson's JSON. The run's rules may be in its scenario, in its link, or in the lesson's own field.

use std::fmt;

use raftarium_sim::Recording;
use raftarium_sim::scenario::{Rules, ScenarioError, from_json_of_size};
use serde::Deserialize;
use serde::de::value::MapAccessDeserializer;
use serde::de::{Deserializer, Error, MapAccess, Visitor};

use super::exercise::line;
use super::{Lesson, Step};
use crate::link;

/// The fields of a [`Lesson`], before its own `rules` have joined those of its scenario.
#[derive(Deserialize)]
#[serde(rename = "Lesson", deny_unknown_fields)]
pub(super) struct LessonFile {
    title: String,
    #[serde(deserialize_with = "recording")]
    recording: Recording,
    steps: Vec<Step>,
    #[serde(default)]
    learned: Option<String>,
    #[serde(default)]
    own_seed: bool,
    #[serde(default)]
    rules: Rules,
}

impl Lesson {
    /// Parses a lesson and [validates](Self::validate) it.
    ///
    /// # Errors
    /// Returns the first error found, with the path of its field.
    pub fn from_json(text: &str) -> Result<Self, ScenarioError> {
        let file: LessonFile = from_json_of_size(text, Self::JSON_BYTES_MAX)?;
        // Once the rules have joined the scenario's, an error would name the wrong field.
        file.rules.validate(&file.recording.scenario)?;
        let lesson = Self::from(file);
        lesson.validate()?;
        Ok(lesson)
    }
}

impl From<LessonFile> for Lesson {
    fn from(file: LessonFile) -> Self {
        let mut recording = file.recording;
        recording.drop_test();
        let rules = recording.scenario.rules.iter().chain(file.rules.iter());
        recording.scenario.rules = rules.collect();
        Self {
            title: file.title,
            recording,
            steps: file.steps,
            learned: file.learned,
            own_seed: file.own_seed,
        }
    }
}

/// Reads a recording, or the link to one.
fn recording<'de, D: Deserializer<'de>>(reader: D) -> Result<Recording, D::Error> {
    struct RecordingOrLink;

    impl<'de> Visitor<'de> for RecordingOrLink {
        type Value = Recording;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("a recording, or the link to a run")
        }

        fn visit_str<E: Error>(self, text: &str) -> Result<Self::Value, E> {
            let opened = link::open(text).map_err(E::custom)?;
            Ok(line(&with_actions::<E>(opened.recording)?))
        }

        fn visit_map<A: MapAccess<'de>>(self, fields: A) -> Result<Self::Value, A::Error> {
            Recording::deserialize(MapAccessDeserializer::new(fields)).and_then(with_actions)
        }
    }

    reader.deserialize_any(RecordingOrLink)
}

/// Refuses a test that has not been run. A lesson runs no test, so its cluster would be idle.
fn with_actions<E: Error>(recording: Recording) -> Result<Recording, E> {
    if recording.scenario.test.is_some() && recording.is_untouched() {
        return Err(E::custom(
            "the scenario has a test, but none of the test's actions; open it in the page, and use the saved run",
        ));
    }
    Ok(recording)
}
