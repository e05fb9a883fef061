//! Identifies the commands of the lab's tester. It gives one value to `Start` several times, so a command is a value
//! together with the index that `Start` has returned for it.

use std::collections::BTreeMap;

use serde_json::Value as Json;

use crate::data::command::Command;
use crate::mit::fields::{Fields, OMITTED, only};
use crate::mit::rpc::Request;

#[derive(Debug, Default)]
pub(in crate::mit) struct Commands {
    /// The identities by value, as JSON, and by index.
    ids: BTreeMap<String, BTreeMap<i64, i64>>,
    count: i64,
}

impl Commands {
    pub(super) fn add(&mut self, value: &Json, index: i64) {
        // An entry without a value is the solution's own, and may reach the log without `Start`.
        if !value.is_null() {
            self.count += 1;
            self.ids
                .entry(value.to_string())
                .or_default()
                .entry(index)
                .or_insert(self.count);
        }
    }

    pub(super) fn at(&self, value: &Json, index: i64) -> Command {
        let text = value.to_string();
        match self.id(&text, index) {
            Some(id) => Command::Given { id, text },
            None => Command::Other(text),
        }
    }

    /// Sets the commands of the entries in a request that was read from `args`.
    pub(in crate::mit) fn identify(&self, request: &mut Request, args: &Json) {
        let Request::Append(append) = request else {
            return;
        };
        let fields = Fields::of(args);
        let items = fields
            .iter()
            .filter_map(|field| field.value.as_array())
            .flatten();
        for (entry, item) in append
            .entries
            .iter_mut()
            .zip(items.filter(|item| item.get(OMITTED).is_none()))
        {
            let fields = Fields::of(item);
            // The tester's values can be as small as a term or an index.
            let values = fields
                .iter()
                .filter(|field| !field.mentions(&["term", "index", "idx"]));
            entry.command =
                only(values.filter_map(|field| self.id(&field.value.to_string(), entry.index)));
        }
    }

    /// A value at an index that `Start` never returned for it is the nearest such command, in the wrong place.
    fn id(&self, value: &str, index: i64) -> Option<i64> {
        let places = self.ids.get(value)?.iter();
        places
            .min_by_key(|(started, _)| started.abs_diff(index))
            .map(|(_, &id)| id)
    }
}
