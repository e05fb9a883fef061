//! Parses an event in JSON.

use std::collections::BTreeMap;
use std::fmt;

use raftarium_input::plain;
use serde::de::{Deserializer, Error, MapAccess, Visitor};
use serde_json::value::RawValue;

use super::{DEPTH_MAX, Datum, ReadError, Value, Written};
use crate::Entry;

/// Splits an event into fields.
pub(super) fn written(text: &str) -> Result<Written<'_>, ReadError> {
    let written = Written::new(text, |json| datum(json, DEPTH_MAX));
    let read = serde_json::Deserializer::from_str(text).deserialize_map(written);
    read.map_err(|error| of_json(text, &error))
}

impl<'a> Visitor<'a> for Written<'a> {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'a>>(mut self, mut map: A) -> Result<Self, A::Error> {
        while let Some(name) = map.next_key::<String>()? {
            // JSON that was made from EDN may have kept the colons in its names.
            let name = name.strip_prefix(':').unwrap_or(&name);
            if let Some(name) = self.repeated(name) {
                return Err(Error::duplicate_field(name));
            }
            self.set(name, map.next_value::<&RawValue>()?.get());
        }
        Ok(self)
    }
}

fn datum(field: &str, depth: usize) -> Result<Datum, String> {
    Ok(match field.as_bytes()[0] {
        b'{' => Datum::Map(entries(field, NESTED_MAX)?),
        b'[' if depth == 0 => Datum::Other("arrays nested three deep"),
        b'[' => Datum::List(items(field, |item| datum(item, depth - 1))?),
        _ => Datum::Scalar(Value::from_json(field)?),
    })
}

fn items<T>(array: &str, read: impl Fn(&str) -> Result<T, String>) -> Result<Vec<T>, String> {
    let items = serde_json::from_str::<Vec<&RawValue>>(array);
    let items = items.map_err(|error| plain::said(&error))?;
    items.into_iter().map(|item| read(item.get())).collect()
}

/// The maximum nesting depth inside a map.
const NESTED_MAX: usize = 32;

/// Parses a JSON object into its entries.
fn entries(object: &str, depth: usize) -> Result<Vec<Entry>, String> {
    let entries = serde_json::from_str::<BTreeMap<String, &RawValue>>(object);
    let entries = entries.map_err(|error| plain::said(&error))?;
    let entries = entries.into_iter().map(|(name, value)| {
        Ok(Entry {
            key: Value::from(&*name),
            value: whole(value.get(), depth)?,
        })
    });
    entries.collect()
}

/// Converts any JSON value, including an array or object, into a single `Value`.
fn whole(value: &str, depth: usize) -> Result<Value, String> {
    match value.as_bytes()[0] {
        b'{' | b'[' if depth == 0 => Err("is nested too deeply".into()),
        b'{' => entries(value, depth - 1).map(Value::map),
        b'[' => Ok(Value::list(&items(value, |item| whole(item, depth - 1))?)),
        _ => Value::from_json(value),
    }
}

fn of_json(text: &str, error: &serde_json::Error) -> ReadError {
    let before: usize = text
        .split_inclusive('\n')
        .take(error.line().saturating_sub(1))
        .map(str::len)
        .sum();
    let at = before + error.column().saturating_sub(1);
    ReadError::at(at.min(text.len()), plain::said(error))
}
