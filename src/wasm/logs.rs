//! The logs side by side, and the progress of the narration.

use js_sys::Float64Array;
use raftarium_raft::LogIndex;
use raftarium_sim::view::{EntryView, LogsView, StoryMessage, StoryMoment};
use tsify::Ts;
use wasm_bindgen::prelude::*;

use super::error::refused;
use super::simulation::Simulation;
use super::values::{give, js_number, replica_id, small, whole};

#[wasm_bindgen]
impl Simulation {
    /// All logs side by side: where they differ, and the terms of the most up-to-date one.
    pub fn logs(&self) -> Result<Ts<LogsView>, JsValue> {
        give(&self.world().logs())
    }

    /// Returns one number for each replica, in the order of their ids, and each of `count` indices from
    /// `first` on: twice the entry's term, plus one if the entry holds a configuration; 0 beyond the end of
    /// the log; or −1 if only the snapshot has the entry.
    #[wasm_bindgen(js_name = logWindow)]
    pub fn log_window(&self, first: f64, count: f64) -> Result<Float64Array, JsValue> {
        let first = LogIndex(whole(first, "first")?);
        let count = usize::from(small(count, "count")?);
        let cells = self.world().log_window(first, count);
        let number = |cell: i64| {
            let size = js_number(cell.unsigned_abs());
            if cell < 0 { -size } else { size }
        };
        let numbers: Vec<f64> = cells.into_iter().map(number).collect();
        Ok(Float64Array::from(numbers.as_slice()))
    }

    /// Returns labels, short enough for a cell, for `count` entries of a replica's log from `first` on. `x=1`
    /// sets a key, `x=–` deletes it, `x=1→2` sets it if it holds 1, and `x?` reads it. `R1–R3` are the voters
    /// of a configuration, with the new voters after `→`, and `no-op` is an empty entry. The label is empty
    /// where there is no entry. A replica's label for a given index and term never changes.
    #[wasm_bindgen(js_name = logCommands)]
    pub fn log_commands(&self, id: f64, first: f64, count: f64) -> Result<Vec<String>, JsValue> {
        let first = LogIndex(whole(first, "first")?);
        let count = usize::from(small(count, "count")?);
        let commands = self.world().log_commands(replica_id(id)?, first, count);
        commands.map_err(refused)
    }

    /// An entry of a replica's log; `undefined` if it isn't there.
    pub fn entry(&self, id: f64, index: f64) -> Result<Option<Ts<EntryView>>, JsValue> {
        let index = LogIndex(whole(index, "index")?);
        let entry = self.world().entry(replica_id(id)?, index);
        entry.map_err(refused)?.as_ref().map(give).transpose()
    }

    /// Returns the moments of the narration's steps that have occurred so far.
    pub fn story(&self) -> Result<Vec<Ts<StoryMoment>>, JsValue> {
        self.world().story().iter().map(give).collect()
    }

    /// Returns the messages that steps of the narration wait for: those that have arrived at this very time,
    /// and those that are on their way to the next step.
    #[wasm_bindgen(js_name = storyMessages)]
    pub fn story_messages(&self) -> Result<Vec<Ts<StoryMessage>>, JsValue> {
        self.world().story_messages().iter().map(give).collect()
    }
}
