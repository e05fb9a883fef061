//! The reader's error type. As an error propagates outwards, each enclosing field and list item adds its name
//! to the error's path.

use std::fmt;

use raftarium_input::plain;
use serde::de::{self, Expected, Unexpected};

use super::super::error::{Place, ScenarioError};

/// A parse error with its location. It is boxed, because every function of the reader may return it.
#[derive(Debug)]
pub(crate) struct ReadError(Box<Inner>);

#[derive(Debug)]
struct Inner {
    error: ScenarioError,
    /// The byte offset of the error; by default the start of the value being read.
    at: Option<usize>,
}

impl ReadError {
    /// Creates a syntax error at the byte offset `at`.
    #[cold]
    pub(super) fn of_text(at: usize, message: &str) -> Self {
        Self::new(format!("this is not JSON: {message}"), Some(at))
    }

    /// Creates an error about the value being read.
    #[cold]
    pub(super) fn said(message: String) -> Self {
        Self::new(message, None)
    }

    fn new(message: String, at: Option<usize>) -> Self {
        let error = ScenarioError::new("", message);
        Self(Box::new(Inner { error, at }))
    }

    /// Sets the error's offset to `at`, the start of a value, unless a nested value has already set it.
    #[cold]
    pub(super) fn at(mut self, at: usize) -> Self {
        self.0.at.get_or_insert(at);
        self
    }

    /// Prefixes the error's path with a field name.
    #[cold]
    pub(super) fn in_field(mut self, name: &str) -> Self {
        let error = std::mem::replace(&mut self.0.error, ScenarioError::new("", ""));
        self.0.error = error.within(name);
        self
    }

    /// Prefixes the error's path with a list index.
    #[cold]
    pub(super) fn in_item(self, number: usize) -> Self {
        self.in_field(&format!("[{number}]"))
    }

    /// Creates an "invalid type" error in the wording of `serde`. A fraction is quoted by its digits, because
    /// formatting a float would pull in the code that prints floats.
    fn is_not(found: &Unexpected<'_>, expected: &dyn Expected) -> Self {
        let found = match found {
            Unexpected::Bool(value) => format!("boolean `{value}`"),
            Unexpected::Unsigned(number) => format!("integer `{number}`"),
            Unexpected::Signed(number) => format!("integer `{number}`"),
            Unexpected::Str(text) => format!("string {text:?}"),
            // The digits of a fraction.
            Unexpected::Bytes(digits) => {
                format!("floating point `{}`", String::from_utf8_lossy(digits))
            }
            Unexpected::Unit => "unit value".into(),
            Unexpected::Seq => "sequence".into(),
            Unexpected::Map => "map".into(),
            Unexpected::Other(other) => (*other).into(),
            _ => "something else".into(),
        };
        Self::said(plain::words(&format!(
            "invalid type: {found}, expected {expected}"
        )))
    }

    /// True if the error concerns the value being read, rather than a value nested in it.
    pub(super) fn is_here(&self) -> bool {
        self.0.error.path.is_empty()
    }

    /// Converts the error to a `ScenarioError` for the user, with its line and column in `text`.
    pub(super) fn into_error(self, text: &str) -> ScenarioError {
        let Inner { error, at } = *self.0;
        let place = at.map(|at| Place::of(text, at));
        ScenarioError {
            path: plain::echo(&error.path),
            place,
            ..error
        }
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0.error, f)
    }
}

impl std::error::Error for ReadError {}

impl de::Error for ReadError {
    #[cold]
    fn custom<T: fmt::Display>(message: T) -> Self {
        Self::said(plain::words(&message.to_string()))
    }

    #[cold]
    fn invalid_type(found: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::is_not(&found, expected)
    }

    #[cold]
    fn invalid_value(found: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::is_not(&found, expected)
    }

    /// Creates the error for a list that is too short. It is never inlined, because derived code calls it for
    /// every field of every type.
    #[cold]
    #[inline(never)]
    fn invalid_length(length: usize, expected: &dyn Expected) -> Self {
        let message = format!("invalid length {length}, expected {expected}");
        Self::said(plain::words(&message))
    }
}
