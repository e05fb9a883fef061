//! The record of what the clients have asked, and what they were told.

use raftarium_history::{Completion, History, Operation, Value};

use crate::Run;
use crate::checks::answers::{self, Moment, Repeats, Replies};

/// The clients' history, with the times and replicas that a [`History`] leaves out.
#[derive(Debug)]
pub(super) struct Ledger {
    /// The last value of each key that a client knows of.
    pub(super) known: Vec<Option<i64>>,
    history: History,
    /// The time and the replica of each event in the history.
    moments: Vec<Moment>,
    /// All answers, also those that no client took.
    pub(super) replies: Replies,
}

impl Ledger {
    pub(super) fn new(keys: u32) -> Self {
        Self {
            known: vec![None; keys as usize],
            history: History::new(Value::Null),
            moments: Vec::new(),
            replies: Replies::default(),
        }
    }

    pub(super) fn history(&self) -> &History {
        &self.history
    }

    /// Returns the number of events in the history.
    pub(super) fn events(&self) -> usize {
        self.moments.len()
    }

    pub(super) fn new_key(&mut self) -> u32 {
        self.known.push(None);
        u32::try_from(self.known.len() - 1).expect("there are few")
    }

    /// Records the request of a client that has none open.
    pub(super) fn begin(&mut self, client: u64, key: u32, operation: Operation, moment: Moment) {
        let called = self
            .history
            .invoke(client, i64::from(key).into(), operation);
        called.expect("it had nothing open");
        self.moments.push(moment);
    }

    /// Records the end of a client's open request.
    pub(super) fn end(&mut self, client: u64, completion: Completion, moment: Moment) {
        let ended = self.history.end(client, completion);
        ended.expect("it answers what the client has open");
        self.moments.push(moment);
    }

    /// Adds the operations to the run, and fails it if their answers contradict each other.
    pub(super) fn judge(
        &self,
        run: &mut Run,
        lane: impl Fn(u64) -> usize,
        repeats: Repeats,
        mut go_on: impl FnMut() -> bool,
    ) {
        answers::judge(
            run,
            &self.history,
            |place| self.moments[place - 1],
            lane,
            &mut go_on,
        );
        self.replies
            .judge(run, &self.history, &self.moments, repeats, go_on);
    }
}
