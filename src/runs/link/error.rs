//! Errors in links, with messages for the user who opened the link.

use raftarium_sentence::{Text, display_in_english, sentence};
use raftarium_sim::ReplayError;
use raftarium_sim::scenario::ScenarioError;

use super::limits::{CHARACTERS_MAX, VERSION};
use super::wire::bytes::WireError;

include!(concat!(env!("OUT_DIR"), "/links.rs"));

/// The reason why a link can't be made or opened.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LinkError {
    /// The text has no link in it.
    NotALink,
    /// The text is the link to a built-in test, whose actions only the grading can make.
    BuiltInTest,
    /// The link is longer than any valid link.
    TooLong {
        /// The length of the link, in characters.
        characters: usize,
    },
    /// The end of the link is missing.
    Cut,
    /// The link was altered after it was made.
    Damaged,
    /// The link has a newer format.
    Newer {
        /// The version of the link's format.
        version: u64,
    },
    /// The link contains an item that was added in a later version.
    Unknown {
        /// The kind of the unknown item, such as “an action”.
        what: &'static str,
        /// The unknown item's number in the format.
        number: u64,
    },
    /// The link refers to a scenario that does not ship with this version.
    NoSuchScenario(String),
    /// The link's contents exceed the size limits.
    TooMuch,
    /// No version of Raftarium makes such a link.
    Nonsense,
    /// The recording in the link is invalid.
    Recording(#[from] ReplayError),
    /// A value in the link is invalid.
    Contents(#[from] ScenarioError),
}

impl LinkError {
    /// Returns the reason for translation. The details of invalid contents stay English.
    pub fn text(&self) -> Text {
        match self {
            Self::NotALink => sentence!(not_a_link),
            Self::BuiltInTest => sentence!(built_in_test),
            Self::TooLong { characters } => sentence!(too_long, characters, limit = CHARACTERS_MAX),
            Self::Cut => sentence!(cut),
            Self::Damaged => sentence!(damaged),
            Self::Newer { version } => sentence!(newer, version, limit = VERSION),
            Self::Unknown { what, number } => sentence!(unknown, what, number),
            Self::NoSuchScenario(name) => sentence!(no_scenario, name),
            Self::TooMuch => sentence!(too_much),
            Self::Nonsense => sentence!(nonsense),
            Self::Recording(error) => sentence!(not_replayed, error = format!("recording.{error}")),
            Self::Contents(error) => sentence!(not_replayed, error),
        }
    }
}

display_in_english!(LinkError);

impl From<WireError> for LinkError {
    fn from(error: WireError) -> Self {
        match error {
            WireError::Unknown { what, number } => Self::Unknown { what, number },
            WireError::Nonsense => Self::Nonsense,
            WireError::TooMuch => Self::TooMuch,
        }
    }
}
