//! Finds out where a history has its keys: in a field, or inside the values, like Jepsen's independent keys.

use super::datum::single;
use super::{Datum, Fields, ReadError, Value};

/// The place where a history has its keys.
#[derive(Clone, Copy, Debug, Default)]
pub(super) enum Keys {
    /// No event has shown yet where the keys are.
    #[default]
    Unknown,
    /// The keys are in the field `key`, or there are none. `line` is the line that showed this.
    Apart { line: usize },
    /// The keys are in the values, as `[key, value]`. `line` is the line that showed this.
    InValue { line: usize },
}

impl Keys {
    /// Removes the key from an event and returns it, or `None` if the event has no key. If the value was
    /// `[key, value]`, only the value remains.
    ///
    /// The first event that shows where the keys are decides that for the whole history, and an event that
    /// disagrees is an error. `bare` is the number of an earlier line that had no key anywhere.
    pub(super) fn take(
        &mut self,
        line: usize,
        bare: Option<usize>,
        f: &str,
        fields: &mut Fields,
    ) -> Result<Option<Value>, ReadError> {
        let key = fields.key.take().map(|it| single("key", it)).transpose()?;
        let key = key.filter(|key| *key != Value::Null);
        let found = if key.is_some() {
            Some(Keys::Apart { line })
        } else {
            keys_shown_by(f, fields.value.as_ref(), line)
        };
        match (*self, found) {
            (Keys::Unknown, Some(Keys::InValue { .. })) => {
                if let Some(bare) = bare {
                    let cause = format!("is [key, value], but line {bare} has no key in its value");
                    return Err(ReadError::new("value", cause));
                }
                *self = Keys::InValue { line };
            }
            (Keys::Unknown, Some(found)) => *self = found,
            (Keys::InValue { line }, Some(Keys::Apart { .. })) if key.is_some() => {
                let cause = format!(
                    "line {line} has its key in the value, as [key, value]; give every key in the same way"
                );
                return Err(ReadError::new("key", cause));
            }
            (Keys::InValue { line }, Some(Keys::Apart { .. })) => return Err(no_key(f, line)),
            (Keys::Apart { line }, Some(Keys::InValue { .. })) => {
                let cause = format!(
                    "must be a single value, not an array: a register cannot hold a list. If these are \
                     [key, value] pairs, every value must be one, but the value in line {line} is not"
                );
                return Err(ReadError::new("value", cause));
            }
            _ => {}
        }
        let Keys::InValue { line } = *self else {
            return Ok(key);
        };
        match fields.value.take_if(|it| !it.is_null()) {
            Some(Datum::List(mut items)) => {
                // Rewrite `[key, expected, new]` as `[key, [expected, new]]`.
                if f == "cas" && items.len() == 3 {
                    let pair = items.split_off(1);
                    items.push(Datum::List(pair));
                }
                let [key, value] = <[Datum; 2]>::try_from(items).map_err(|_| no_key(f, line))?;
                fields.value = Some(value);
                single("value", key).map(Some)
            }
            None => Ok(None),
            Some(Datum::Unreadable(cause)) => Err(ReadError::new("value", cause)),
            _ => Err(no_key(f, line)),
        }
    }
}

/// Returns where the keys are, if the shape of this value shows it.
fn keys_shown_by(f: &str, value: Option<&Datum>, line: usize) -> Option<Keys> {
    let in_value = match (f, value?) {
        (_, Datum::Scalar(Value::Null) | Datum::Unreadable(_)) => return None,
        ("read" | "write" | "append", Datum::List(pair)) => pair.len() == 2,
        ("read" | "write" | "append", _) => false,
        ("cas", Datum::List(pair)) => match &pair[..] {
            [_, Datum::List(pair)] if pair.len() == 2 => true,
            [_, Datum::Scalar(_)] => false,
            [_, _, _] => true,
            _ => return None,
        },
        ("delete", Datum::List(pair)) if pair.len() == 2 => true,
        _ => return None,
    };
    Some(if in_value {
        Keys::InValue { line }
    } else {
        Keys::Apart { line }
    })
}

pub(super) fn no_key(f: &str, line: usize) -> ReadError {
    let form = match f {
        "cas" => "[key, [expected, new]]",
        _ => "[key, value]",
    };
    let cause = format!("must be {form}, since line {line} has its key in the value");
    ReadError::new("value", cause)
}
