//! The settings of a scenario: clocks, links, disks, protocol, stores and clients.

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::ClientId;
use serde::{Deserialize, Serialize};

use super::ratio::Ratio;

/// Ticks and timeouts. The default is the paper's timing (§9.3): election timeouts of 150 to 300 ms, and
/// heartbeats every 50 ms.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Timing {
    /// The length of a tick of a correct clock, in microseconds; 100 to 10,000,000.
    pub tick_us: u64,
    /// The number of ticks between two heartbeats of a leader; at least 1, and less than an election timeout.
    pub heartbeat_ticks: u32,
    /// While reads or uncommitted entries wait for a follower's answer, the leader resends after this many
    /// ticks; at most 10,000. 0: it resends with the next heartbeat.
    pub retry_ticks: u32,
    /// The shortest election timeout, in ticks; at least 2, and no longer than the longest.
    pub election_timeout_ticks_min: u32,
    /// The longest election timeout, in ticks; at most 10,000. If it equals the shortest, the timeout is not
    /// random.
    pub election_timeout_ticks_max: u32,
}

/// The [timing](Timing) settings that can change while the cluster runs, for one replica or for all. Omitted
/// fields have the paper's values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Timers {
    /// See [`Timing::heartbeat_ticks`].
    pub heartbeat_ticks: u32,
    /// See [`Timing::retry_ticks`].
    pub retry_ticks: u32,
    /// See [`Timing::election_timeout_ticks_min`].
    pub election_timeout_ticks_min: u32,
    /// See [`Timing::election_timeout_ticks_max`].
    pub election_timeout_ticks_max: u32,
}

/// The clock of one replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Clock {
    /// Which replica.
    pub replica: ReplicaId,
    /// The clock's speed in parts per million: 1,000,000 is correct, 1,010,000 is 1 % fast. 1,000 to
    /// 1,000,000,000.
    #[serde(default = "true_rate")]
    pub rate_ppm: u32,
    /// The time of the clock's first tick, in microseconds; at most 60,000,000. By default, it is a random
    /// time within the length of one tick.
    #[serde(default)]
    pub phase_us: Option<u64>,
}

/// Returns the rate of an accurate clock, in parts per million.
#[doc(hidden)]
pub fn true_rate() -> u32 {
    1_000_000
}

/// The latency of a link, and how often it loses, duplicates and reorders messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct LinkQuality {
    /// The time that a message takes to arrive; at least one microsecond.
    pub latency: Latency,
    /// The probability that a message is lost.
    pub loss: Ratio,
    /// The probability that a second copy of a message is sent, with its own latency.
    pub duplication: Ratio,
    /// The probability that a message may overtake earlier messages on its link. Otherwise it arrives after
    /// them, as over one TCP connection.
    pub reordering: Ratio,
}

/// A distribution of delays, in whole microseconds; one minute (60,000,000) at most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Latency {
    /// The delay is always the same.
    Fixed {
        /// The delay in microseconds.
        us: u64,
    },
    /// Every delay in the range is equally likely.
    Uniform {
        /// The shortest delay in microseconds.
        min_us: u64,
        /// The longest delay in microseconds.
        max_us: u64,
    },
    /// The delay is usually between the shortest and the typical delay. One delay in eight is twice as long,
    /// one in eight of those is four times as long, and so on, as in a real network.
    LongTail {
        /// The shortest delay in microseconds.
        min_us: u64,
        /// The longest of the usual delays in microseconds.
        typical_us: u64,
        /// The longest possible delay in microseconds.
        max_us: u64,
    },
}

/// A link between two replicas whose settings differ from those of the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Link {
    /// The sender.
    pub from: ReplicaId,
    /// The receiver.
    pub to: ReplicaId,
    /// If true, the link is cut: no message arrives.
    #[serde(default)]
    pub cut: bool,
    /// The link's own quality, written like `network`. By default, the link has the network's quality.
    #[serde(default)]
    pub quality: Option<LinkQuality>,
}

/// A link between one client and one replica, in both directions, with its own quality. It can place the
/// client near the replica or far from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ClientLink {
    /// The client. Client 1 is the user of the page.
    pub client: ClientId,
    /// Which replica.
    pub replica: ReplicaId,
    /// The quality of each direction, written like `network`.
    pub quality: LinkQuality,
}

impl ClientLink {
    /// Creates a link with this quality between a client and a replica.
    pub fn new(client: ClientId, replica: ReplicaId, quality: LinkQuality) -> Self {
        Self {
            client,
            replica,
            quality,
        }
    }
}

/// The settings of a simulated disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct DiskSettings {
    /// The time that a disk write takes. Other writes wait in the meantime, and then go to the disk together.
    pub write_latency: Latency,
}

/// The size limits of one `AppendEntries` message. At least one entry always fits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Batch {
    /// A message carries at most this many entries; 1 to 65,536.
    pub entries_max: u32,
    /// A message carries at most this many bytes of commands, but one entry always fits; at most 16,777,216.
    pub bytes_max: u32,
}

/// The extensions of Raft that are in use. All these settings can change while the cluster runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Protocol {
    /// If true, a replica asks whether it could win before it starts an election (thesis §9.6). Use this
    /// together with `check_quorum`. On its own, pre-vote can [block elections for
    /// ever](raftarium_raft#pre-vote-alone): a leader that reaches only one replica does not step down, and
    /// that replica stays loyal to it, although the others need its vote to win.
    pub pre_vote: bool,
    /// If true, a leader steps down when it has not heard from a quorum for an election timeout, and a
    /// replica that has just heard from a leader does not vote (thesis §6.2, §4.2.3).
    pub check_quorum: bool,
    /// The followers to which the leader sends new entries at once.
    pub replication: ReplicationMode,
    /// At most this many `AppendEntries` messages with entries may be in flight to a follower without an
    /// answer; 1 to 1,024. 1: the leader waits for each answer.
    pub window_messages: u32,
    /// At most this many bytes of commands may be in flight to a follower without an answer, but one message
    /// is always allowed; at most 16,777,216.
    pub window_bytes: u32,
    /// The way in which reads are served, unless a request says otherwise.
    pub reads: ReadMode,
    /// A leader accepts no new command while this many bytes of commands are uncommitted; 1 to 1,073,741,824.
    pub uncommitted_bytes_max: u32,
    /// If a request reaches a replica that knows of no leader, the request waits there for a leader for at
    /// most this many microseconds before the client is sent elsewhere; at most 60,000,000.
    pub request_wait_us: u64,
    /// A follower that has heard nothing from its leader for more than this many ticks does not redirect
    /// clients to that leader: their requests wait until the follower hears of a leader. With this setting,
    /// followers also redirect reads to the leader, like commands, unless `reads` lets followers serve them.
    /// At most 10,000. 0, the default: a follower trusts the leader that it knows, however long that leader
    /// has been silent, and asks it for the read index itself.
    #[serde(skip_serializing_if = "is_zero")]
    pub leader_silence_ticks_max: u32,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde asks like this")]
fn is_zero(number: &u32) -> bool {
    *number == 0
}

/// The followers to which a leader sends new entries at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum ReplicationMode {
    /// The leader sends new entries to all followers at once. Clients get their answers soonest.
    Eager,
    /// The leader sends new entries to just enough voters for a quorum. The other followers get the entries
    /// with their next heartbeat. This needs the fewest messages.
    QuorumFirst,
}

/// The way in which a read is served (thesis §6.4).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum ReadMode {
    /// A read is appended to the log, like a put.
    Log {},
    /// A read is served from the store, up to the leader's commit index, once a quorum has confirmed that the
    /// leader still leads.
    ReadIndex {
        /// If true, clients may send a read to any replica, which then asks the leader for the read index.
        /// Otherwise clients send reads to the leader.
        #[serde(default)]
        followers: bool,
    },
    /// The leader serves a read at once while its lease lasts. This needs `check_quorum`. Without
    /// `check_quorum` or without a lease, a read is served as with `read_index`.
    Lease {
        /// The maximum difference between the speeds of two clocks, in parts per million; at most 1,000,000.
        /// If the speeds differ by more, a read may be stale. A lease needs promises from a quorum, and only
        /// replicas with this setting give them. While too few replicas have the setting, the leader serves
        /// reads as with `read_index`.
        drift_ppm: u32,
    },
}

/// The settings for snapshots of the key-value store, which replace the beginnings of the logs (§7).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct SnapshotSettings {
    /// A replica takes a snapshot when it has applied this many entries since its last snapshot; at most
    /// 1,000,000. 0: the number of entries does not matter.
    pub every_entries: u32,
    /// A replica also takes a snapshot when the entries applied since its last snapshot use this many bytes
    /// of memory: their commands, plus [64](raftarium_raft::ENTRY_BYTES) for each entry. So no log grows
    /// without limit. 4,096 to 67,108,864.
    pub every_bytes: u32,
    /// The number of entries before the snapshot that stay in the log, for followers that lag a little; at
    /// most 1,000,000. The default equals the default number of entries in one message, so that a lost
    /// message is resent instead of a whole snapshot.
    pub retain_entries: u32,
    /// While a follower receives a snapshot, and until it has caught up from there, its leader keeps the log
    /// after that snapshot, even if the leader takes newer snapshots. The leader keeps at most this many
    /// bytes, counted as in `every_bytes`, and only while the follower has answered within
    /// [ten](raftarium_raft::SILENCE_TIMEOUTS_MAX) times the longest election timeout. At most 67,108,864. 0:
    /// the leader keeps no extra entries.
    pub catch_up_bytes: u32,
    /// A snapshot is sent in parts of at most this many bytes; 1 to 1,048,576.
    pub chunk_bytes: u32,
}

/// The key-value store's limits on client sessions and on data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct StoreSettings {
    /// A client's session expires when none of its commands has been applied for this many microseconds of
    /// log time, the time that leaders write into their entries. 0: sessions never expire.
    pub session_expiry_us: u64,
    /// At most this many sessions are open at once; 1 to 65,535.
    pub sessions_max: u32,
    /// A key has at most this many bytes; 1 to 256.
    pub key_bytes_max: u32,
    /// A value has at most this many bytes; 0 to 4,096.
    pub value_bytes_max: u32,
    /// All keys and values together, and so a snapshot, have at most about this many bytes; at most 67,108,864.
    pub bytes_max: u32,
}

/// The clients' timeouts and retry limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ClientSettings {
    /// If a request gets no answer within this many microseconds, the client resends it to another replica;
    /// 1,000 to 600,000,000. 0: the client waits without a limit, even for a lost message, and a deposed
    /// leader keeps its request until that index of the log is committed.
    pub request_timeout_us: u64,
    /// If a client is told that there is no leader, it waits this many microseconds before it asks again; 1,000
    /// to 60,000,000.
    pub retry_delay_us: u64,
    /// A client gives up on a request after sending it this many times, and then does not know whether the
    /// request took effect; at most 1,000,000. 0: the client never gives up.
    pub attempts_max: u32,
}

impl ClientSettings {
    pub(crate) fn has_timeout(&self) -> bool {
        self.request_timeout_us > 0
    }
}

/// An endless stream of client operations. Each operation goes to the next free client in turn, and waits if
/// no client is free.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Workload {
    /// The number of clients that send requests, not counting client 1, the user of the page; 0 to 1,000.
    pub clients: u16,
    /// The total number of operations per simulated second, for all clients together; 0 to 1,000,000.
    /// If it is more than 0, there must be at least one client.
    pub operations_per_second: u32,
    /// The share of operations that are reads. The others are puts.
    pub reads: Ratio,
    /// The number of different keys that the operations use; 1 to 1,000,000.
    pub keys: u32,
}

impl Timing {
    /// Returns all timing settings except the length of a tick.
    pub fn timers(self) -> Timers {
        let Self {
            heartbeat_ticks,
            retry_ticks,
            election_timeout_ticks_min,
            election_timeout_ticks_max,
            ..
        } = self;
        Timers {
            heartbeat_ticks,
            retry_ticks,
            election_timeout_ticks_min,
            election_timeout_ticks_max,
        }
    }
}
