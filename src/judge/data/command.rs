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
}

/// True if a number's absolute value is large enough for a client's command, so that it can't be a term or an
/// index. The command of a read is negative.
pub(crate) fn is_command(number: i64) -> bool {
    // `isRequest` in `store.go` has the same rule, and explains the digits.
    let number = number.unsigned_abs();
    let (key, value) = (number % 10_000, number / 10_000 % 10_000_000);
    value > 100 && value % 100 > 0 && key < 2_000 && number < 10_u64.pow(18)
}
