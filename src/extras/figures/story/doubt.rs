//! A warning to an author, about a story that plays but may not mean what it says.

use raftarium_sentence::{Text, sentence};
use serde::{Serialize, Serializer};

use crate::tables::{Doubt, words};

/// A doubt with its place. Notes count lines from the top of their file, so the message does not name the line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoryDoubt {
    /// The number of the line, from 1, if the doubt concerns one line.
    pub line: Option<usize>,
    /// The reason for the doubt.
    pub message: Text,
}

impl StoryDoubt {
    /// Returns a doubt about one line.
    pub fn at(line: usize, message: Text) -> Self {
        Self {
            line: Some(line),
            message,
        }
    }

    /// Returns the line and the message as one text.
    pub fn text(&self) -> Text {
        match self.line {
            Some(line) => sentence!(error, line, message = self.message),
            None => self.message.clone(),
        }
    }

    /// Returns that text in English.
    pub fn english(&self) -> String {
        self.text().english()
    }
}

impl From<&Doubt> for StoryDoubt {
    fn from(doubt: &Doubt) -> Self {
        Self::at(doubt.line, words::doubted_reading(doubt))
    }
}

/// The page needs only the text.
impl Serialize for StoryDoubt {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.text().serialize(serializer)
    }
}
