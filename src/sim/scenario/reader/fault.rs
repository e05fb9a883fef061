//! What is wrong with a text, on its way from where it is found to the beginning of the text: each
//! field and each item that it passes adds its name to the path.

use std::fmt;

use raftarium_input::plain;
use serde::de::{self, Expected, Unexpected};

use super::super::error::{Place, ScenarioError};

/// What is wrong, and where. In a box, since every function of a reader may return it.
#[derive(Debug)]
pub(crate) struct Fault(Box<Inner>);

#[derive(Debug)]
struct Inner {
    error: ScenarioError,
    /// In bytes; by default the start of the value being read.
    at: Option<usize>,
}

impl Fault {
    /// A text that is not JSON.
    #[cold]
    pub(super) fn of_text(at: usize, fault: &str) -> Self {
        Self::new(format!("this is not JSON: {fault}"), Some(at))
    }

    /// Something about the value that is looked at.
    #[cold]
    pub(super) fn said(fault: String) -> Self {
        Self::new(fault, None)
    }

    fn new(fault: String, at: Option<usize>) -> Self {
        let error = ScenarioError::new("", fault);
        Self(Box::new(Inner { error, at }))
    }

    /// The same fault, of a value that begins there, if none within it is to blame.
    #[cold]
    pub(super) fn at(mut self, at: usize) -> Self {
        self.0.at.get_or_insert(at);
        self
    }

    /// The same fault, in the field of that name.
    #[cold]
    pub(super) fn in_field(mut self, name: &str) -> Self {
        let error = std::mem::replace(&mut self.0.error, ScenarioError::new("", ""));
        self.0.error = error.within(name);
        self
    }

    /// The same fault, in the item of that number.
    #[cold]
    pub(super) fn in_item(self, number: usize) -> Self {
        self.in_field(&format!("[{number}]"))
    }

    /// As `serde` says it, but for fractions, of which only the digits are known: whoever can tell a
    /// number needs the code that writes it.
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

    /// Whether it is about the very value that is looked at, and nothing within it.
    pub(super) fn is_here(&self) -> bool {
        self.0.error.path.is_empty()
    }

    /// The fault in a person's words.
    pub(super) fn tell(self, text: &str) -> ScenarioError {
        let Inner { error, at } = *self.0;
        let place = at.map(|at| Place::of(text, at));
        ScenarioError {
            path: plain::echo(&error.path),
            fault: error.fault,
            place,
        }
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0.error, f)
    }
}

impl std::error::Error for Fault {}

impl de::Error for Fault {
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

    /// Each field of each type may be missing, and has this.
    #[cold]
    #[inline(never)]
    fn invalid_length(length: usize, expected: &dyn Expected) -> Self {
        let fault = format!("invalid length {length}, expected {expected}");
        Self::said(plain::words(&fault))
    }
}
