//! Reads that do not go through the log.

use std::sync::Arc;

use raftarium_raft::kv::{ClientId, Command};
use raftarium_raft::{Input, LogIndex, ReadDecision, ReadReady};

use super::Server;
use super::output::{Fact, Output};
use super::requests::Request;

/// A read that waits to be served.
#[derive(Clone, Debug)]
pub(crate) struct Read {
    pub(super) command: Arc<Command>,
}

/// The key of a read that waits for the store. Keys sort by the index that the store must apply first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ReadyKey {
    pub(super) index: LogIndex,
    /// The server's own ID for the read.
    pub(super) name: u64,
}

impl Read {
    /// Returns the client that requested the read.
    pub(crate) fn client(&self) -> ClientId {
        self.command.client
    }
}

impl Server {
    /// Starts serving a read that bypasses the log.
    pub(super) fn serve_read(&mut self, request: Request, now_us: u64, out: &mut impl Output) {
        let client = request.command.client;
        let life = self.restarts;
        let Some(volatile) = self.running_mut() else {
            return;
        };
        // A client has only one request in flight, so its older reads are obsolete.
        volatile
            .reads
            .retain(|_, read| read.command.client != client);
        volatile
            .ready
            .retain(|_, read| read.command.client != client);
        let name = volatile.name_read(life);
        let command = Arc::clone(&request.command);
        volatile.reads.insert(name, Read { command });
        let Some(mut pending) = self.compute_effects(Input::Read(name), None, now_us, out) else {
            return;
        };
        if pending.effects.read == Some(ReadDecision::NoLeader) {
            if let Some(volatile) = self.running_mut() {
                volatile.reads.remove(&name);
            }
            pending.replies.extend(self.let_wait(request, now_us));
        }
        self.submit(pending, now_us, out);
    }

    /// Handles the Raft core's report of the index that the store must reach before a read can be answered.
    pub(super) fn read_is_ready(&mut self, ready: ReadReady, out: &mut impl Output) {
        let Some(volatile) = &mut self.volatile else {
            return;
        };
        if let Some(read) = volatile.reads.remove(&ready.read) {
            let key = ReadyKey {
                index: ready.index,
                name: ready.read,
            };
            volatile.ready.insert(key, read);
            self.answer_reads(out);
        }
    }

    /// Answers all reads whose required index the store has applied.
    pub(super) fn answer_reads(&mut self, out: &mut impl Output) {
        loop {
            let Some(volatile) = &mut self.volatile else {
                return;
            };
            let index = volatile.last_applied;
            let Some((&key, _)) = volatile.ready.first() else {
                return;
            };
            if key.index > index {
                return;
            }
            let Some(Read { command }) = volatile.ready.remove(&key) else {
                return;
            };
            let answer = volatile.store.read(command.operation.key());
            let served = Fact::ReadServed {
                name: key.name,
                command: &command,
                answer,
                index,
            };
            out.fact(self, served);
        }
    }
}
