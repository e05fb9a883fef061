//! An event in JSON.

use std::collections::BTreeMap;

use raftarium_input::plain;
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;

use super::{DEPTH_MAX, Datum, Fault, Fields, Value};

/// A field that is there, be it null.
pub(super) fn present<'de, D: Deserializer<'de>>(field: D) -> Result<Option<Datum>, D::Error> {
    <&RawValue>::deserialize(field)
        .map(|it| Some(datum(it, DEPTH_MAX).unwrap_or_else(Datum::Unreadable)))
}

/// The fields of an event.
pub(super) fn fields(text: &str) -> Result<Fields, Fault> {
    serde_json::from_str(text).map_err(|error| of_json(text, &error))
}

fn datum(field: &RawValue, depth: usize) -> Result<Datum, String> {
    Ok(match field.get().as_bytes()[0] {
        b'{' => Datum::Map(entries(field, NESTED_MAX)?),
        b'[' if depth == 0 => Datum::Other("an array of arrays of arrays"),
        b'[' => Datum::List(items(field, |item| datum(item, depth - 1))?),
        _ => Datum::Scalar(Value::from_json(field.get())?),
    })
}

fn items<T>(
    array: &RawValue,
    read: impl Fn(&RawValue) -> Result<T, String>,
) -> Result<Vec<T>, String> {
    let items = serde_json::from_str::<Vec<&RawValue>>(array.get());
    let items = items.map_err(|error| plain::said(&error))?;
    items.into_iter().map(read).collect()
}

/// So deep may be what is in a map.
const NESTED_MAX: usize = 32;

/// The names and values of an object.
fn entries(object: &RawValue, depth: usize) -> Result<Vec<(Value, Value)>, String> {
    let entries = serde_json::from_str::<BTreeMap<String, &RawValue>>(object.get());
    let entries = entries.map_err(|error| plain::said(&error))?;
    let entries = entries
        .into_iter()
        .map(|(name, value)| Ok((Value::from(&*name), whole(value, depth)?)));
    entries.collect()
}

/// A value of any kind, as one.
fn whole(value: &RawValue, depth: usize) -> Result<Value, String> {
    match value.get().as_bytes()[0] {
        b'{' | b'[' if depth == 0 => Err("is nested too deeply".into()),
        b'{' => entries(value, depth - 1).map(Value::map),
        b'[' => Ok(Value::list(&items(value, |item| whole(item, depth - 1))?)),
        _ => Value::from_json(value.get()),
    }
}

fn of_json(text: &str, error: &serde_json::Error) -> Fault {
    let before: usize = text
        .split_inclusive('\n')
        .take(error.line().saturating_sub(1))
        .map(str::len)
        .sum();
    let at = before + error.column().saturating_sub(1);
    Fault::at(at.min(text.len()), plain::said(error))
}
