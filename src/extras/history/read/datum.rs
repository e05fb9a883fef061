//! The fields of an event, independent of JSON or EDN, and their validation.

use super::ReadError;
use crate::{Entry, Initial, Operation, Value, list};

/// The fields of an event that the checker needs.
#[derive(Debug, Default)]
pub(super) struct Fields {
    pub(super) process: Option<Datum>,
    pub(super) kind: Option<Datum>,
    pub(super) f: Option<Datum>,
    pub(super) key: Option<Datum>,
    pub(super) value: Option<Datum>,
    pub(super) swapped: Option<Datum>,
    pub(super) existed: Option<Datum>,
    pub(super) found: Option<Datum>,
    pub(super) initial: Option<Datum>,
}

/// The value of a field.
#[derive(Debug)]
pub(super) enum Datum {
    Scalar(Value),
    List(Vec<Datum>),
    Map(Vec<Entry>),
    /// An unsupported kind of value, described for an error message, such as "a set".
    Other(&'static str),
    /// A value that can't be read, and why. It does no harm in fields that are not used.
    Unreadable(String),
}

pub(super) fn operation(f: &str, value: Option<Datum>) -> Result<Operation, ReadError> {
    let need_value = |value| need("value", value);
    Ok(match f {
        // The value in the call of a read says nothing about the key.
        "read" => Operation::Read,
        "write" => Operation::Write(single("value", need_value(value)?)?),
        "cas" => {
            let pair = match need_value(value)? {
                Datum::List(pair) => pair,
                Datum::Unreadable(cause) => return Err(ReadError::new("value", cause)),
                _ => return Err(ReadError::new("value", "must be [expected, new]")),
            };
            let [expected, new] = <[Datum; 2]>::try_from(pair)
                .map_err(|_| ReadError::new("value", "must be [expected, new]"))?;
            Operation::Cas {
                expected: single("value", expected)?,
                new: single("value", new)?,
            }
        }
        "append" => match single("value", need_value(value)?)? {
            Value::Text(text) => Operation::Append(text),
            Value::Null => {
                return Err(ReadError::new(
                    "value",
                    "an append must add a string or an item, not null",
                ));
            }
            item => Operation::Append(list::text(&[item])),
        },
        "delete" => Operation::Delete,
        other => {
            let other = Value::from(other);
            let cause = format!("must be read, write, cas, append or delete, not {other:#}");
            return Err(ReadError::new("f", cause));
        }
    })
}

impl Datum {
    pub(super) fn is_null(&self) -> bool {
        matches!(self, Self::Scalar(Value::Null))
    }
}

pub(super) fn need(name: &'static str, field: Option<Datum>) -> Result<Datum, ReadError> {
    field.ok_or_else(|| ReadError::new(name, "is missing"))
}

/// Returns the name in a string or EDN keyword, without a leading colon: `read` for both `read` and `:read`.
pub(super) fn name_of(datum: &Datum) -> Option<&str> {
    match datum {
        Datum::Scalar(Value::Text(name) | Value::Word(name)) => {
            Some(name.strip_prefix(':').unwrap_or(name))
        }
        _ => None,
    }
}

pub(super) fn word(name: &'static str, field: Option<Datum>) -> Result<String, ReadError> {
    let field = need(name, field)?;
    let word = name_of(&field).map(str::to_owned);
    word.ok_or_else(|| ReadError::new(name, "must be a string"))
}

pub(super) fn truth(name: &'static str, field: Option<&Datum>) -> Result<Option<bool>, ReadError> {
    match field {
        None => Ok(None),
        Some(Datum::Scalar(Value::Boolean(truth))) => Ok(Some(*truth)),
        Some(_) => Err(ReadError::new(name, "must be true or false")),
    }
}

pub(super) fn initial(datum: Datum) -> Result<Initial, ReadError> {
    match datum {
        Datum::Map(entries) => Ok(Initial::ByKey(entries)),
        other => list_or_single("initial", other).map(Initial::All),
    }
}

pub(super) fn list_or_single(name: &'static str, datum: Datum) -> Result<Value, ReadError> {
    let Datum::List(items) = datum else {
        return single(name, datum);
    };
    let items: Result<Vec<Value>, ReadError> =
        items.into_iter().map(|item| single(name, item)).collect();
    Ok(list::value(&items?))
}

pub(super) fn single(name: &'static str, datum: Datum) -> Result<Value, ReadError> {
    let what = match datum {
        Datum::Scalar(value) => return Ok(value),
        Datum::Map(entries) => return Ok(Value::map(entries)),
        Datum::List(_) if name == "key" => "an array",
        Datum::List(_) => "an array: a register cannot hold a list",
        Datum::Other(what) => what,
        Datum::Unreadable(cause) => return Err(ReadError::new(name, cause)),
    };
    let cause = format!(
        "must be a single value (a string, a number, true, false, null or a map), not {what}"
    );
    Err(ReadError::new(name, cause))
}
