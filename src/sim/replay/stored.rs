//! Reads a stored recording, and gives it the defaults of the version that wrote it.
//!
//! Up to behaviour 4, candidates caught up unless the scenario said otherwise. Behaviour 5 differs from 4 only in that
//! default. So once the scenario states the field, a recording of behaviour 4 is one of this version.

use serde::Deserialize;

use super::intervention::Intervention;
use super::limits::{BEHAVIOUR, FIRST_EXACT_BEHAVIOUR};
use super::moment::Moment;
use super::recording::{RecordedBranch, Recording, ShownMoment, all_bits, uncounted};
use crate::scenario::ScenarioFile;

/// The fields of a [`Recording`], as a version of any age has written them.
#[derive(Deserialize)]
#[serde(rename = "Recording", deny_unknown_fields)]
pub(super) struct StoredRecording {
    #[serde(default = "uncounted")]
    format: u32,
    #[serde(default = "uncounted")]
    behaviour: u32,
    scenario: ScenarioFile,
    seed: u64,
    #[serde(default)]
    interventions: Vec<Intervention>,
    #[serde(default)]
    digests: Vec<u32>,
    #[serde(default = "all_bits")]
    digest_bits: u32,
    #[serde(default)]
    name: String,
    #[serde(default)]
    end: Option<Moment>,
    #[serde(default)]
    branches: Vec<RecordedBranch>,
    #[serde(default)]
    shown: Option<ShownMoment>,
}

/// Returns the behaviour of a recording that was stored with this number, once its scenario states all fields.
pub fn migrated_behaviour(stored: u32) -> u32 {
    if stored == FIRST_EXACT_BEHAVIOUR {
        BEHAVIOUR
    } else {
        stored
    }
}

impl From<StoredRecording> for Recording {
    fn from(mut stored: StoredRecording) -> Self {
        if stored.behaviour <= FIRST_EXACT_BEHAVIOUR {
            stored.scenario.candidates_catch_up.get_or_insert(true);
        }
        Self {
            format: stored.format,
            behaviour: migrated_behaviour(stored.behaviour),
            scenario: stored.scenario.into(),
            seed: stored.seed,
            interventions: stored.interventions,
            digests: stored.digests,
            digest_bits: stored.digest_bits,
            name: stored.name,
            end: stored.end,
            branches: stored.branches,
            shown: stored.shown,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_omitted_field_has_the_default_of_the_recordings_behaviour() {
        for (fields, behaviour, catches_up) in [
            (r#""scenario": {}"#, 1, true),
            (r#""scenario": {}, "behaviour": 3"#, 3, true),
            (r#""scenario": {}, "behaviour": 4"#, 5, true),
            (r#""scenario": {}, "behaviour": 5"#, 5, false),
            (
                r#""scenario": {"candidates_catch_up": false}, "behaviour": 4"#,
                5,
                false,
            ),
            (
                r#""scenario": {"candidates_catch_up": true}, "behaviour": 5"#,
                5,
                true,
            ),
        ] {
            let read = Recording::from_json(&format!(r#"{{{fields}, "seed": 1}}"#)).unwrap();
            assert_eq!(read.behaviour, behaviour, "{fields}");
            assert_eq!(read.scenario.candidates_catch_up, catches_up, "{fields}");
            let written = read.to_json();
            assert!(written.contains("candidates_catch_up"), "{written}");
            assert_eq!(Recording::from_json(&written), Ok(read));
        }
    }
}
