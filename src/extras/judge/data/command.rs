//! The commands that the judge's store gives to a solution of MIT's lab.

use serde::Deserialize;

/// A command packs its key and values into the decimal digits of one number. These constants are the ranges
/// of the key and of each value.
pub(crate) const KEY_RANGE: i64 = 10_000;
pub(crate) const VALUE_RANGE: i64 = 10_000_000;

/// The command of a log entry.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(untagged)]
pub enum Command {
    /// A number. Each client request is encoded as a unique number.
    Number(i64),
    /// A value that the solution has added, as Go prints it.
    Other(String),
    /// A value that the lab's own tester has given to `Start`.
    #[serde(skip)]
    Given {
        /// The number that distinguishes this command from others with the same value.
        id: i64,
        /// The value.
        text: String,
    },
}

impl Command {
    /// Returns the number that identifies a client's command, or `None` for a value that the solution has added.
    pub(crate) fn id(&self) -> Option<i64> {
        match *self {
            Self::Number(number) => is_command(number).then_some(number),
            Self::Given { id, .. } => Some(id),
            Self::Other(_) => None,
        }
    }
}

/// True if a number's absolute value is large enough for a client's command, so that it can't be a term or an
/// index. The command of a read is negative.
pub(crate) fn is_command(number: i64) -> bool {
    // `isRequest` in `store.go` has the same rule, and explains the digits.
    let number = number.unsigned_abs();
    let (key, value) = (number % 10_000, number / 10_000 % 10_000_000);
    value > 100 && value % 100 > 0 && key < 2_000 && number < 10_u64.pow(18)
}
