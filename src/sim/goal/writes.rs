//! Where the writes are that goals speak of. A view shows no commands, so this is followed from the beginning.

use std::sync::Arc;

use raftarium_raft::kv::{Logged, Operation};
use raftarium_raft::{Entry, Log, Payload, Position};

use super::Goal;
use crate::server::Server;

/// A write, and what has become of it.
#[derive(Clone, Debug)]
pub(super) struct Write {
    /// Key and value, such as `x=1`.
    text: Arc<str>,
    /// Where leaders have appended it.
    pub(super) places: Vec<Place>,
    /// Whether a client was told that it is written.
    pub(super) acknowledged: bool,
}

/// Where a write stands in logs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Place {
    position: Position,
    /// Whether it was ever committed: then each snapshot that goes so far holds it.
    pub(super) committed: bool,
}

impl Place {
    /// Whether a log has it.
    pub(super) fn is_in(self, log: &Log) -> bool {
        let Position { index, term } = self.position;
        log.term_at(index) == Some(term) || (self.committed && index <= log.base().index)
    }
}

impl Write {
    fn is(&self, operation: &Operation) -> bool {
        let Operation::Put { key, value } = operation else {
            return false;
        };
        self.text.split_once('=') == Some((key, value))
    }

    /// A leader has appended an entry.
    pub(super) fn on_appended(&mut self, entry: &Entry) {
        if let Payload::Command(bytes) = &entry.payload
            && let Ok(logged) = Logged::decode(bytes)
            && self.is(&logged.command.operation)
        {
            let (index, term) = (entry.index, entry.term);
            let position = Position { index, term };
            self.places.push(Place {
                position,
                committed: false,
            });
        }
    }

    /// A client was told that something is written.
    pub(super) fn on_written(&mut self, operation: &Operation) {
        self.acknowledged |= self.is(operation);
    }

    /// An event has happened: perhaps it is committed now.
    pub(super) fn look(&mut self, servers: &[Server]) {
        for place in self.places.iter_mut().filter(|it| !it.committed) {
            place.committed = servers.iter().any(|server| {
                let replica = server.volatile().map(|it| &it.replica);
                replica.is_some_and(|it| {
                    it.commit_index() >= place.position.index && place.is_in(it.log())
                })
            });
        }
    }
}

impl Goal {
    /// The writes of which it speaks, such as `x=1`.
    pub fn writes(&self) -> Vec<String> {
        let mut writes = Vec::new();
        gather(self, &mut writes);
        writes.iter().map(|it| it.text.to_string()).collect()
    }
}

/// Adds the writes of which a condition speaks.
pub(super) fn gather(goal: &Goal, writes: &mut Vec<Write>) {
    for text in [&goal.write, &goal.has, &goal.lacks].into_iter().flatten() {
        if find(writes, text).is_none() {
            writes.push(Write {
                text: text.as_str().into(),
                places: Vec::new(),
                acknowledged: false,
            });
        }
    }
    let lists = [&goal.all, &goal.any, &goal.then].into_iter().flatten();
    let single = [&goal.not, &goal.hold].into_iter().flatten();
    for part in lists.flatten().chain(single.map(|it| &**it)) {
        gather(part, writes);
    }
}

/// The write of this text.
pub(super) fn find<'a>(writes: &'a [Write], text: &str) -> Option<&'a Write> {
    writes.iter().find(|it| *it.text == *text)
}
