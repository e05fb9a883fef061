//! What is wrong with something that came from outside, and where.

use std::fmt;

/// What is wrong with a scenario or an action, and where.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioError {
    /// The field, such as `actions[2].do.crash.replica`; empty: the whole of it.
    pub path: String,
    /// What is wrong with it.
    pub fault: String,
    /// Where reading stopped, if it was the text that could not be read.
    pub place: Option<Place>,
}

/// A place in a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// The line, from 1.
    pub line: usize,
    /// The column in bytes, from 1.
    pub column: usize,
}

impl Place {
    /// The place of the byte `at`.
    pub(super) fn of(text: &str, at: usize) -> Self {
        let before = &text[..text.floor_char_boundary(at)];
        Self {
            line: before.matches('\n').count() + 1,
            column: at - before.rfind('\n').map_or(0, |at| at + 1) + 1,
        }
    }
}

impl ScenarioError {
    #[doc(hidden)]
    pub fn new(path: impl Into<String>, fault: impl Into<String>) -> Self {
        Self {
            path: path.into(),
            fault: fault.into(),
            place: None,
        }
    }

    /// The same fault seen from outside, where its field is part of `outer`.
    #[must_use]
    #[doc(hidden)]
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
