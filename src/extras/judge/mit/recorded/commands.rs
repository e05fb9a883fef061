//! Identifies the commands of the lab's tester. It gives one value to `Start` several times, so a command is a value
//! together with the index that `Start` has returned for it.

use std::collections::BTreeMap;

use serde_json::Value as Json;

use crate::data::command::Command;
use crate::mit::When;
use crate::mit::fields::{COMMAND_WORDS, Field, Fields, OMITTED, only};
use crate::mit::rpc::Request;

#[derive(Debug, Default)]
pub(in crate::mit) struct Commands {
    /// The identities by value, as JSON, and by index.
    ids: BTreeMap<String, BTreeMap<i64, i64>>,
    count: i64,
    /// By value: the number of calls of `Start` that have not been seen to return.
    unreturned: BTreeMap<String, i64>,
    /// By value: the calls of `Start` that have returned false.
    refusals: BTreeMap<String, Vec<When>>,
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

    /// Counts a call of `Start` with 1, and its return with -1.
    pub(super) fn count_call(&mut self, value: &Json, change: i64) {
        if !value.is_null() {
            *self.unreturned.entry(value.to_string()).or_default() += change;
        }
    }

    pub(super) fn refuse(&mut self, value: &Json, when: When) {
        self.count_call(value, -1);
        self.refusals
            .entry(value.to_string())
            .or_default()
            .push(when);
    }

    pub(super) fn refusals(&self, value: &Json) -> &[When] {
        self.refusals
            .get(&value.to_string())
            .map_or(&[], Vec::as_slice)
    }

    /// True if `Start` has returned this index for the value, or if a kill or a hang has hidden its result.
    pub(super) fn may_be_at(&self, value: &Json, index: i64) -> bool {
        let text = value.to_string();
        self.unreturned.get(&text) > Some(&0)
            || self
                .ids
                .get(&text)
                .is_some_and(|ids| ids.contains_key(&index))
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
            // The tester's values can be as small as a term, an index or the kind of an entry.
            let mut values: Vec<_> = fields
                .iter()
                .filter(|field| !field.mentions(&["term", "index", "idx", "type", "kind"]))
                .collect();
            let is_named = |field: &&Field| field.mentions(&COMMAND_WORDS);
            if values.iter().any(is_named) {
                values.retain(is_named);
            }
            entry.command = only(
                values
                    .iter()
                    .filter_map(|field| self.id(&field.value.to_string(), entry.index)),
            );
        }
    }

    /// A value at an index that `Start` never returned for it is the nearest such command, in the wrong place.
    /// Only a 0 is not, because it may be a leader's no-op.
    fn id(&self, value: &str, index: i64) -> Option<i64> {
        let places = self.ids.get(value)?.iter();
        places
            .filter(|&(&started, _)| started == index || value != "0")
            .min_by_key(|(started, _)| started.abs_diff(index))
            .map(|(_, &id)| id)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_command_is_its_value_at_its_index_whatever_the_other_fields_hold() {
        let mut commands = Commands::default();
        for (value, index) in [(1, 2), (1, 3), (2, 9)] {
            commands.add(&json!(value), index);
        }
        let entry = |command| json!({ "Term": 1, "Leader": 2, "Command": command });
        let entries = [
            entry(None),
            entry(Some(1)),
            entry(Some(1)),
            json!({ "omitted": 5 }),
            entry(Some(2)),
        ];
        let args = json!({ "Term": 1, "PrevLogIndex": 0, "Entries": entries });
        let mut request = Request::read("AppendEntries", &args, 0);
        commands.identify(&mut request, &args);
        let Request::Append(append) = request else {
            panic!("{request:?}")
        };
        let ids: Vec<_> = append.entries.iter().map(|entry| entry.command).collect();
        assert_eq!(ids, [None, Some(1), Some(2), Some(3)]);
        assert_eq!(commands.at(&json!(2), 8).id(), Some(3));
    }
}
