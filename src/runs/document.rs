//! Reads the simulator's files. Scenarios, recordings, runs of the adversary and test files of the course are
//! all JSON objects, and a link is an address. [`Kind::of`] distinguishes these formats. The module
//! [`entrance`](crate::entrance) also recognises everything else that Raftarium writes.
//!
//! ```
//! use raftarium_runs::document::Document;
//!
//! let document = Document::read(r#"{ "replicas": 3 }"#)?;
//! assert!(matches!(document, Document::Scenario(_)));
//! assert_eq!(document.into_recording()?.seed, 1);
//! # Ok::<(), raftarium_sim::scenario::ScenarioError>(())
//! ```
//!
//! The kind of an object is determined from the names of its top-level fields, before any value is parsed. So
//! a faulty test file is rejected as a test file, and not as a scenario with unknown fields.

use std::fmt;

use raftarium_sim::Recording;
use raftarium_sim::scenario::{Scenario, ScenarioError, from_json_of_size};
use serde::de::{Deserialize, DeserializeOwned, Deserializer, IgnoredAny, MapAccess, Visitor};

use crate::case::Case;
use crate::lesson::{self, Lesson};
use crate::link::{self, Shared};
use crate::test_file::{Settings, TestFile};

/// A file of any kind that can become a world.
#[derive(Clone, Debug)]
pub enum Document {
    /// A scenario: the settings of a world, and its timed actions.
    Scenario(Box<Scenario>),
    /// A recording: a scenario, a seed and the interventions.
    Recording(Box<Recording>),
    /// A run of the adversary, with its end and its failure.
    Case(Box<Case>),
    /// A test file of the course.
    TestFile(Box<TestFile>),
    /// A link: a recording and the state of the page's view.
    Link(Box<Shared>),
}

/// The kinds of [`Document`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A [`Scenario`].
    Scenario,
    /// A [`Recording`].
    Recording,
    /// An object that has a field `recording` but is not a case, such as a lesson. A link to an exercise is
    /// of this kind too.
    Holder,
    /// A [`Case`].
    Case,
    /// A [`TestFile`].
    TestFile,
    /// A [link].
    Link,
}

impl Kind {
    /// Returns the kind of document that a text appears to be, whether or not it is valid.
    ///
    /// # Errors
    /// If the text is too long, or neither a JSON object nor a link.
    pub fn of(text: &str) -> Result<Self, ScenarioError> {
        if link::is_link(text) {
            return Ok(Self::Link);
        }
        if lesson::is_exercise(text) {
            return Ok(Self::Holder);
        }
        let signs = signs(text)?;
        let has = |name: &str| {
            debug_assert!(SIGNS.contains(&name));
            signs.contains(&name)
        };
        Ok(if has("lifetime") || has("requests") || has("tests") {
            Self::TestFile
        } else if has("recording") && has("end") {
            Self::Case
        } else if has("recording") {
            Self::Holder
        } else if has("scenario") {
            Self::Recording
        } else {
            Self::Scenario
        })
    }
}

impl Document {
    /// The longest text that is read, in bytes. Most kinds have a smaller limit of their own.
    pub const JSON_BYTES_MAX: usize = Recording::JSON_BYTES_MAX;

    /// Reads a file of any kind.
    ///
    /// # Errors
    /// Returns the first error found, with the path of its field.
    pub fn read(text: &str) -> Result<Self, ScenarioError> {
        if link::TestLink::is_one(text) {
            let reason = link::LinkError::BuiltInTest.text();
            return Err(ScenarioError::caused_by("", reason));
        }
        Ok(match Kind::of(text)? {
            Kind::Scenario => Self::Scenario(Scenario::from_json(text)?.into()),
            Kind::Recording => Self::Recording(Recording::from_json(text)?.into()),
            Kind::Holder => Self::Recording(embedded_recording(text)?.into()),
            Kind::Case => Self::Case(Case::from_json(text)?.into()),
            Kind::TestFile => Self::TestFile(TestFile::from_json(text)?.into()),
            Kind::Link => Self::Link(Shared::open(text)?.into()),
        })
    }

    /// Converts the document to a scenario. A test file becomes a scenario for watching.
    ///
    /// # Errors
    /// If the document is a recording, a case or a link, or a test file that can't be converted to a
    /// scenario.
    pub fn into_scenario(self) -> Result<Scenario, ScenarioError> {
        let path = match self {
            Self::Scenario(scenario) => return Ok(*scenario),
            Self::TestFile(file) => return file.scenario(&Settings::default()),
            Self::Case(_) => "recording",
            Self::Recording(_) => "scenario",
            Self::Link(_) => "link",
        };
        let reason =
            "only a recording has this field: open the file with `raftarium replay` or in the page";
        Err(ScenarioError::new(path, reason))
    }

    /// Converts the document to a recording. A recording or a link with several branches keeps only the
    /// branch shown. A scenario or a test file becomes a recording without interventions.
    ///
    /// # Errors
    /// If the document is a test file that can't be converted to a scenario.
    pub fn into_recording(self) -> Result<Recording, ScenarioError> {
        match self {
            Self::Recording(recording) => Ok(recording.shown_line()),
            Self::Case(case) => Ok(case.recording),
            Self::Link(shared) => Ok(shared.recording.shown_line()),
            Self::Scenario(_) | Self::TestFile(_) => self.into_scenario().map(Recording::untouched),
        }
    }

    /// Converts the document to a case. A document that is already a case keeps its own end. Any other ends
    /// at the moment shown or, if it shows no moment, `after_us` microseconds after the last action.
    ///
    /// # Errors
    /// If the document is a test file that can't be converted to a scenario.
    pub fn into_case(self, after_us: u64) -> Result<Case, ScenarioError> {
        match self {
            Self::Case(case) => Ok(*case),
            other => Ok(Case::of_recording(other.into_recording()?, after_us)),
        }
    }
}

/// The field names that identify a kind of document. `replicas`, `seed` and `events` occur in several kinds.
const SIGNS: [&str; 16] = [
    "before",
    "beginning",
    "campaign",
    "end",
    "exercise",
    "homework",
    "initial",
    "lifetime",
    "points",
    "recording",
    "requests",
    "scenario",
    "solved",
    "steps",
    "submissions",
    "tests",
];

/// Parses a request that may hold a recording, such as a job for a worker, with the same parser as for files.
///
/// # Errors
/// Returns the first error found, with its field.
pub fn read_request<T: DeserializeOwned>(json: &str) -> Result<T, ScenarioError> {
    from_json_of_size(json, Recording::JSON_BYTES_MAX)
}

/// Returns the names of a JSON object's fields that are signs of its kind.
///
/// # Errors
/// If the text is no JSON object, or is too long.
pub fn signs(text: &str) -> Result<Vec<&'static str>, ScenarioError> {
    from_json_of_size(text, Document::JSON_BYTES_MAX).map(|Signs(names)| names)
}

/// Extracts the recording from a document that contains one. A lesson's steps become the recording's narration.
fn embedded_recording(text: &str) -> Result<Recording, ScenarioError> {
    if lesson::is_exercise(text) {
        return Lesson::read(text).map(|lesson| lesson.recording());
    }
    let signs: Signs = from_json_of_size(text, Document::JSON_BYTES_MAX)?;
    if signs.0.contains(&"steps") {
        Lesson::from_json(text).map(|lesson| lesson.recording())
    } else {
        Recording::held_in_json(text)
    }
}

/// The names from [`SIGNS`] that a JSON object has as fields, whatever their values.
struct Signs(Vec<&'static str>);

impl<'de> Deserialize<'de> for Signs {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Object;

        impl<'de> Visitor<'de> for Object {
            type Value = Signs;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("an object")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Signs, A::Error> {
                let mut found = Vec::new();
                while let Some((name, IgnoredAny)) = map.next_entry::<String, _>()? {
                    found.extend(SIGNS.iter().find(|it| **it == name));
                }
                Ok(Signs(found))
            }
        }

        deserializer.deserialize_map(Object)
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::scenario::shipped;

    use super::*;

    #[test]
    fn the_kinds_are_distinguished() {
        for scenario in shipped() {
            assert_eq!(Kind::of(scenario.json()), Ok(Kind::Scenario));
        }
        for (name, json) in crate::test_file::shipped() {
            assert_eq!(Kind::of(json), Ok(Kind::TestFile), "{name}");
            assert_eq!(Kind::of(&format!("\u{feff}{json}")), Ok(Kind::TestFile));
        }
        for (text, kind) in [
            ("{}", Kind::Scenario),
            (r#"{"replicas": 5, "seed": 3}"#, Kind::Scenario),
            (r#"{"lifetime": "faulty"}"#, Kind::TestFile),
            (r#"{"lifetime": 5, "lifetime": 6}"#, Kind::TestFile),
            (r#"{"scenario": {}}"#, Kind::Recording),
            (r#"{"recording": {}, "worlds": 3}"#, Kind::Holder),
            (r#"{"recording": {}, "end": {}}"#, Kind::Case),
            ("https://example.org/#run.1.AAAA.000000", Kind::Link),
            ("run.99", Kind::Link),
            (r#"{"story": "See #run.1.AAAA.000000"}"#, Kind::Scenario),
        ] {
            assert_eq!(Kind::of(text), Ok(kind), "{text}");
        }
        assert!(Kind::of("{").is_err());
        assert!(Kind::of("[]").is_err());
    }

    #[test]
    fn every_kind_is_read_as_far_as_it_goes() {
        let recording = Recording::untouched(Scenario::default());
        let alone = serde_json::to_string(&recording).expect("it is plain data");
        let read = |text: &str| Document::read(text).unwrap_or_else(|it| panic!("{text}: {it}"));
        assert_eq!(read(&alone).into_recording().as_ref(), Ok(&recording));
        let held = format!(r#"{{"worlds": 3, "recording": {alone}}}"#);
        assert_eq!(read(&held).into_recording().as_ref(), Ok(&recording));
        let case = format!(r#"{{"end": {{"events": 3, "at_us": 4}}, "recording": {alone}}}"#);
        assert_eq!(read(&case).into_recording(), Ok(recording));
        let ends = |text: &str| {
            read(text)
                .into_case(7)
                .map(|it| (it.end.events, it.end.at_us))
        };
        assert_eq!(ends(&case), Ok((3, 4)));
        assert_eq!(ends("{}"), Ok((u64::MAX, 7)));
        assert_eq!(ends(&held), Ok((u64::MAX, 7)));
        for (text, path) in [
            (&alone, "scenario"),
            (&held, "scenario"),
            (&case, "recording"),
        ] {
            let error = read(text).into_scenario().expect_err(text);
            assert_eq!(error.path, path);
            assert!(error.fault.contains("only a recording has this"));
        }
    }

    #[test]
    fn an_error_is_reported_with_its_place() {
        for (text, said) in [
            ("{", "this is not JSON: it ends in"),
            (r#"{"replicas": 0}"#, "replicas: must be"),
            (r#"{"scenario": {}}"#, "missing field `seed`"),
            (r#"{"recording": {"seed": 1}}"#, "recording: missing field"),
            (
                r#"{"scenario": {}, "seed": 1, "interventions": [{"do": 1}]}"#,
                "interventions[0].do: unknown field",
            ),
            (r#"{"end": {}, "recording": {}}"#, "end: missing field"),
            ("#run.1.AAAA", "link: the end of this link is missing"),
        ] {
            let error = Document::read(text).expect_err(text).to_string();
            assert!(error.starts_with(said), "{error}");
        }
        let error = Document::read(r#"{"lifetime": 3}"#).expect_err("it is a faulty test file");
        assert!(error.to_string().contains("is missing"), "{error}");
    }
}
