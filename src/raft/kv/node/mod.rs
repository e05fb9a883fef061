//! One member of a replicated key-value store: a [`Replica`], its [`Store`] and its clients' requests.
//!
//! A [`Node`] does no I/O. Its *driver* owns the clock, the network and the disk. The driver passes in ticks,
//! messages and requests. After any number of those inputs, it does three things:
//!
//! 1. It calls [`Node::take_write`], and makes the bytes durable.
//! 2. It calls [`Node::confirm_write`], which is the only way to get messages and replies.
//! 3. It sends those.
//!
//! The disk may be asynchronous. The node keeps taking inputs during a write, and their results go into the next write.
//!
//! ```
//! use raftarium_raft::ReplicaId;
//! use raftarium_raft::kv::node::{NodeConfig, Outcome};
//! use raftarium_raft::kv::{Answer, ClientId, Command, Node, Operation};
//!
//! let config = NodeConfig::new("example", ReplicaId(1), [ReplicaId(1)]);
//! let mut node = Node::start(&config, 7, &[])?;
//! while node.leader().is_none() {
//!     node.tick();
//! }
//! let operation = Operation::Put { key: "x".into(), value: "1".into() };
//! node.request(&Command { client: ClientId(1), session: 1, sequence: 1, operation })?;
//!
//! let mut disk = Vec::new();
//! while let Some(write) = node.take_write() {
//!     if write.replaces {
//!         disk.clear();
//!     }
//!     disk.extend(write.bytes);
//!     let output = node.confirm_write()?;
//!     assert_eq!(output.replies[0].outcome, Outcome::Answered(Answer::Written));
//! }
//!
//! let mut restarted = Node::start(&config, 8, &disk)?;
//! while restarted.leader().is_none() {
//!     restarted.tick();
//! }
//! assert_eq!(restarted.store().get("x"), Some("1"));
//! # Ok::<(), raftarium_raft::kv::node::NodeError>(())
//! ```

mod answers;
mod config;
mod error;
mod frame;
mod machine;
mod output;
mod records;
mod requests;
mod status;

use std::mem;

pub use config::{ID_MAX, NodeConfig};
pub use error::{BytesError, NodeError, SnapshotError};
pub use output::{DiskWrite, Outcome, Outgoing, Output, Reply, RequestId};
pub use status::{FollowerStatus, NodeRole, Status};

use super::{Store, StoreBounds};
use crate::rng::Pcg32;
use crate::{Body, Compact, Effects, Input, Message, Replica, ReplicaId, SNAPSHOT_BYTES_MAX};
use answers::AnswerLimit;
use frame::Kind;
use machine::Machine;
use records::Recorder;
use requests::Requests;

/// At most this many messages wait for a write. Further messages are dropped, as a full network would drop them.
const MESSAGES_MAX: usize = 4_096;

/// By default, a snapshot is taken only after the log has grown by this many bytes.
const SNAPSHOT_BYTES_MIN: u64 = 256 * 1024;

/// One member of a replicated key-value store. The [module](self) shows how to drive it.
#[derive(Debug)]
pub struct Node {
    replica: Replica,
    machine: Machine,
    bounds: StoreBounds,
    /// The fingerprint of the cluster, which every message and record carries.
    cluster: u64,
    candidates_catch_up: bool,
    snapshot_entries: Option<u32>,
    /// The number of entries applied since the last snapshot.
    applied_entries: u64,
    /// The total weight of the entries applied since the last snapshot, in bytes.
    applied_bytes: u64,
    requests: Requests,
    answer_limit: AnswerLimit,
    recorder: Recorder,
    /// The messages and replies that wait for the next write.
    waiting: Output,
    /// The messages and replies that wait for the write in progress.
    unconfirmed: Option<Output>,
}

/// Decodes a message of any cluster, for drawing or logging.
///
/// # Errors
/// Returns [`NodeError::Message`] if the bytes are not an intact message.
pub fn describe(message: &[u8]) -> Result<Message, NodeError> {
    let contents = frame::decode(Kind::Message, message).map_err(NodeError::Message)?;
    Ok(contents.value)
}

impl Node {
    /// Starts a node from the bytes on its disk, which are empty for a new node. The seed determines its
    /// election timeouts.
    ///
    /// The last record is ignored if a crash has torn it, that is, if it is cut short or if one of its
    /// 512-byte sectors holds only zeros. The first record is written atomically, so damage to it is always
    /// an error. The first write after a start replaces the disk's contents, so the driver repairs nothing.
    /// Entries after the snapshot are applied once the node learns that they are committed.
    ///
    /// A member that has lost its disk must not start again under its old id. Add it under a new id instead.
    ///
    /// # Errors
    /// Returns an error if the configuration is invalid, or if the bytes are damaged or belong to another
    /// node.
    pub fn start(config: &NodeConfig, seed: u64, stored: &[u8]) -> Result<Self, NodeError> {
        config.validate()?;
        let (identity, bounds) = (config.identity(), config.bounds());
        let durable = records::read(stored, &identity, config.id)?;
        let machine = match &durable.snapshot {
            Some(snapshot) => Machine::restore(&snapshot.data, bounds)?,
            None => Machine::new(bounds),
        };
        let rng = Pcg32::fork(seed, "node", config.id.0.into());
        let replica = Replica::new(config.for_replica(), durable, rng)?;
        Ok(Self {
            replica,
            machine,
            bounds,
            cluster: identity.fingerprint(),
            candidates_catch_up: config.candidates_catch_up,
            snapshot_entries: config.snapshot_entries,
            applied_entries: 0,
            applied_bytes: 0,
            requests: Requests::new(config.requests_max),
            answer_limit: AnswerLimit::new(config),
            recorder: Recorder::new(identity),
            waiting: Output::default(),
            unconfirmed: None,
        })
    }

    /// Advances the node's clock by one tick. The default settings suit a tick of 10 ms.
    pub fn tick(&mut self) {
        self.step(Input::Tick);
    }

    /// Advances the node's clock by ticks that the driver has slept through. Overdue timers fire at the next tick.
    /// Reads by lease are correct only if the driver reports such ticks before any other input.
    pub fn skip_ticks(&mut self, ticks: u32) {
        self.step(Input::Missed(ticks));
    }

    /// Processes a message from another node. Messages may be lost, duplicated and reordered.
    ///
    /// # Errors
    /// Returns an error if the message is damaged, belongs to another cluster or node, or cannot come from a
    /// correct node. The driver may go on as if the message had been lost.
    pub fn receive(&mut self, message: &[u8]) -> Result<(), NodeError> {
        let mut message = self.open(message).map_err(NodeError::Message)?;
        // A candidate fetches entries only from voters that have reported a newer log.
        if let Body::Vote { behind, .. } = &mut message.body {
            *behind &= self.candidates_catch_up;
        }
        // A snapshot's contents can be validated only after the replica has installed it. So before its last
        // chunk, save a copy of the replica to roll back to.
        let before = ends_snapshot(&message.body).then(|| self.replica.clone());
        let effects = self.replica.step(Input::Receive(message));
        if let Some(refusal) = effects.refused {
            return Err(NodeError::Refused(refusal));
        }
        if let Some(snapshot) = &effects.restore {
            match Machine::restore(&snapshot.data, self.bounds) {
                Ok(machine) => self.machine = machine,
                Err(error) => {
                    if let Some(before) = before {
                        self.replica = before;
                    }
                    return Err(error.into());
                }
            }
            (self.applied_entries, self.applied_bytes) = (0, 0);
        }
        self.absorb(&effects);
        Ok(())
    }

    /// Returns the next write. Returns `None` if there is nothing to write, send or reply, or if the previous write
    /// is not confirmed yet. Requests that have arrived since the previous write enter the log together.
    ///
    /// If a write fails, drop the node, and start it again from the disk.
    #[must_use = "the node sends nothing until this write is durable and confirmed"]
    pub fn take_write(&mut self) -> Option<DiskWrite> {
        if self.unconfirmed.is_some() {
            return None;
        }
        self.propose_queued();
        self.take_snapshot_if_due();
        let write = self.recorder.take(&self.replica, self.cluster);
        if write.bytes.is_empty() && self.waiting == Output::default() {
            return None;
        }
        self.unconfirmed = Some(mem::take(&mut self.waiting));
        Some(write)
    }

    /// Confirms that the write from [`Self::take_write`] is durable. Returns the messages and replies that waited for it.
    ///
    /// # Errors
    /// Returns [`NodeError::NoWrite`] if no write is in progress.
    pub fn confirm_write(&mut self) -> Result<Output, NodeError> {
        let output = self.unconfirmed.take().ok_or(NodeError::NoWrite)?;
        self.requests.close(output.replies.len());
        Ok(output)
    }

    /// Returns the leader of the current term, as far as this node knows.
    pub fn leader(&self) -> Option<ReplicaId> {
        self.replica.leader()
    }

    /// Returns the node's Raft state, for drawing or logging. The state may be ahead of the disk.
    pub fn replica(&self) -> &Replica {
        &self.replica
    }

    /// Returns the node's copy of the store, for drawing or logging. The copy may be stale: clients must use a `get`.
    pub fn store(&self) -> &Store {
        &self.machine.store
    }

    fn open(&self, bytes: &[u8]) -> Result<Message, BytesError> {
        let contents = frame::decode(Kind::Message, bytes)?;
        if contents.cluster != self.cluster {
            return Err(BytesError::OtherCluster);
        }
        let message: Message = contents.value;
        if message.to != self.replica.id() {
            return Err(BytesError::OtherNode(message.to));
        }
        Ok(message)
    }

    fn step(&mut self, input: Input) {
        let effects = self.replica.step(input);
        self.absorb(&effects);
    }

    /// Processes the effects of a step in memory: notes the changes to persist, applies committed entries to
    /// the store, and queues messages and replies. The queued output is released only after the next write.
    fn absorb(&mut self, effects: &Effects) {
        self.recorder.note(&effects.write);
        let room = MESSAGES_MAX.saturating_sub(self.waiting.messages.len());
        for message in effects.messages.iter().take(room) {
            self.waiting.messages.push(Outgoing {
                to: message.to,
                bytes: frame::encode(Kind::Message, self.cluster, message),
            });
        }
        for entry in &self.replica.log().entries(&effects.committed) {
            self.applied_entries += 1;
            self.applied_bytes += entry.weight();
            if let Some(outcome) = self.machine.apply(entry) {
                self.reply_to_proposal(entry.position(), outcome);
            }
        }
        self.reply_to_others(effects);
    }

    /// Returns the reason why the replica would refuse a snapshot now. [`Self::status`] reports it.
    fn snapshot_error(&self) -> Option<SnapshotError> {
        let bytes = self.store().snapshot_bytes_bound();
        (bytes > SNAPSHOT_BYTES_MAX).then_some(SnapshotError { bytes })
    }

    fn take_snapshot_if_due(&mut self) {
        let is_due = if let Some(entries) = self.snapshot_entries {
            self.applied_entries >= entries.into()
        } else {
            // Wait until the entries applied since the last snapshot are as large as that snapshot, so that a
            // large store is not rewritten for a few changes.
            let snapshot = self.replica.durable().snapshot.as_ref();
            let snapshot_bytes = snapshot.map_or(0, |snapshot| snapshot.data.len() as u64);
            self.applied_bytes >= snapshot_bytes.max(SNAPSHOT_BYTES_MIN)
        };
        if !is_due || self.snapshot_error().is_some() {
            return;
        }
        // One step can apply several intervals of entries, which must not raise the number that is kept.
        let interval = self
            .snapshot_entries
            .map_or(self.applied_entries, u64::from);
        let compact = Compact {
            through: self.replica.commit_index(),
            data: self.machine.snapshot(),
            // Keep half an interval of entries, so that a follower that is slightly behind can still
            // get entries instead of the snapshot.
            retain: interval / 2,
        };
        (self.applied_entries, self.applied_bytes) = (0, 0);
        self.step(Input::Compact(compact));
    }
}

/// True if the message carries the last chunk of a snapshot.
fn ends_snapshot(body: &Body) -> bool {
    match body {
        Body::InstallSnapshot { offset, total, .. }
        | Body::FetchedSnapshot { offset, total, .. } => {
            offset.saturating_add(body.chunk().len() as u64) == *total
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kv::{ClientId, Command, Logged, Operation};

    /// Commits a command without the limit on answers, as an older leader did. True if a snapshot follows.
    fn commit(node: &mut Node, client: u16, operation: Operation) -> bool {
        let command = Command {
            client: ClientId(client),
            session: 1,
            sequence: node.replica.commit_index().0,
            operation,
        };
        node.step(Input::Propose(Logged::encode_parts(0, &command)));
        let write = node.take_write().unwrap();
        node.confirm_write().unwrap();
        write.replaces
    }

    #[test]
    fn a_snapshot_that_is_too_large_is_reported_until_it_fits() {
        let mut config = NodeConfig::new("test", ReplicaId(1), [ReplicaId(1)]);
        (config.value_bytes_max, config.snapshot_entries) = (500_000, Some(545));
        let mut node = Node::start(&config, 1, &[]).unwrap();
        node.step(Input::Campaign);
        let (key, value) = (String::from("x"), "v".repeat(500_000));
        commit(
            &mut node,
            0,
            Operation::Put {
                key: key.clone(),
                value,
            },
        );
        let failing = Operation::CompareAndSet {
            key: key.clone(),
            expected: None,
            value: String::new(),
        };
        for client in 1..=550 {
            assert!(!commit(&mut node, client, failing.clone()));
        }
        assert_eq!(node.status().answer_bytes, 550 * 500_000);
        assert!(node.status().snapshot_error.is_some());
        assert!(node.applied_entries > 545, "no snapshot was built in vain");

        // A snapshot at the limit would only make this test slow, so release all answers first.
        node.snapshot_entries = Some(1_102);
        let release = |client| commit(&mut node, client, Operation::Delete { key: key.clone() });
        assert!((1..=550).any(release));
        assert_eq!(node.status().snapshot_error, None);
        assert!(node.machine.snapshot().len() as u64 <= node.store().snapshot_bytes_bound());
    }
}
