//! Reads a lesson's JSON. The run's rules may be in its scenario, in its link, or in the lesson's own field.

use std::fmt;

use serde::Deserialize;
use serde::de::value::MapAccessDeserializer;
use serde::de::{Deserializer, Error, MapAccess, Visitor};

use super::exercise::line;
use super::{Lesson, Step};
use crate::link;
use crate::sim::Recording;
use crate::sim::scenario::{Ruled, Rules, ScenarioError, from_json_with_rules};

/// The fields of a [`Lesson`], before the rules of a linked run have joined the lesson's own.
#[derive(Deserialize)]
#[serde(rename = "Lesson", deny_unknown_fields)]
pub(super) struct LessonFile {
    title: String,
    #[serde(deserialize_with = "recording")]
    recording: Ruled<Recording>,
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
        let Ruled::<Self> { mut value, rules } = from_json_with_rules(text, Self::JSON_BYTES_MAX)?;
        value.validate()?;
        value.rules = rules.iter().chain(value.rules.iter()).collect();
        // The lesson's own rules are valid, so an error belongs to those of the scenario.
        let checked = value.rules.validate(&value.recording.scenario);
        checked.map_err(|error| error.within("recording.scenario"))?;
        Ok(value)
    }
}

impl From<LessonFile> for Lesson {
    fn from(file: LessonFile) -> Self {
        let Ruled { value, rules } = file.recording;
        Self {
            title: file.title,
            recording: value,
            steps: file.steps,
            learned: file.learned,
            own_seed: file.own_seed,
            rules: file.rules.iter().chain(rules.iter()).collect(),
        }
    }
}

/// Reads a recording, or the link to one.
fn recording<'de, D: Deserializer<'de>>(reader: D) -> Result<Ruled<Recording>, D::Error> {
    struct RecordingOrLink;

    impl<'de> Visitor<'de> for RecordingOrLink {
        type Value = Ruled<Recording>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("a recording, or the link to a run")
        }

        fn visit_str<E: Error>(self, text: &str) -> Result<Self::Value, E> {
            let opened = link::open_with_rules(text).map_err(E::custom)?;
            Ok(opened.map(|shared| line(&shared.recording)))
        }

        fn visit_map<A: MapAccess<'de>>(self, fields: A) -> Result<Self::Value, A::Error> {
            // Our reader puts a scenario's rules aside, for `Lesson::from_json`.
            Recording::deserialize(MapAccessDeserializer::new(fields)).map(Ruled::plain)
        }
    }

    reader.deserialize_any(RecordingOrLink)
}
