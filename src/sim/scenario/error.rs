//! The error type for invalid input, such as a scenario or an action.

use std::fmt;

use raftarium_sentence::Text;

/// An error in a scenario or an action, with its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioError {
    /// The path of the invalid field, such as `actions[2].do.crash.replica`. It is empty if the error
    /// concerns the whole input.
    pub path: String,
    /// The error message.
    pub fault: String,
    /// The position in the text at which parsing failed, if this is a parse error.
    pub place: Option<Place>,
    /// The error that caused this one, if its message can be translated. `fault` is then its English.
    pub cause: Option<Box<Text>>,
    /// The mistake in words that need no path, if the user of a form on the page can make it.
    pub in_form: Option<Box<Text>>,
}

/// A line and a column in a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// The line, from 1.
    pub line: usize,
    /// The column in bytes, from 1.
    pub column: usize,
}

impl Place {
    /// Returns the line and the column of the byte offset `at`.
    pub(super) fn of(text: &str, at: usize) -> Self {
        let before = &text[..text.floor_char_boundary(at)];
        Self {
            line: before.matches('\n').count() + 1,
            column: at - before.rfind('\n').map_or(0, |at| at + 1) + 1,
        }
    }
}

impl ScenarioError {
    /// Creates an error whose message stays English, so that people can search for it.
    pub fn new(path: impl Into<String>, fault: impl Into<String>) -> Self {
        Self {
            path: path.into(),
            fault: fault.into(),
            place: None,
            cause: None,
            in_form: None,
        }
    }

    /// Creates an error with the message of its cause.
    pub fn caused_by(path: &str, cause: Text) -> Self {
        let error = Self::new(path, cause.english());
        Self {
            cause: Some(cause.into()),
            ..error
        }
    }

    /// Adds the words for the user of a form.
    #[must_use]
    pub(crate) fn in_form(mut self, words: Text) -> Self {
        self.in_form = Some(words.into());
        self
    }

    /// Prefixes the error's path with the enclosing field `outer`.
    #[must_use]
    pub fn within(mut self, outer: impl fmt::Display) -> Self {
        self.path = if self.path.is_empty() {
            outer.to_string()
        } else if self.path.starts_with('[') {
            format!("{outer}{}", self.path)
        } else {
            format!("{outer}.{}", self.path)
        };
        self
    }
}

impl std::error::Error for ScenarioError {}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.path.is_empty() {
            write!(f, "{}: ", self.path)?;
        }
        f.write_str(&self.fault)?;
        if let Some(Place { line, column }) = self.place {
            write!(f, " (line {line}, column {column})")?;
        }
        Ok(())
    }
}
