//! The parts of a scenario: how clocks, links, disks, protocol, stores and clients are set.

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::ClientId;
use serde::{Deserialize, Serialize};

use super::ratio::Ratio;

/// Ticks and timeouts. The paper's own timing (§9.3) is the default: elections
/// after 150 to 300 ms, heartbeats every 50 ms.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Timing {
    /// The length of a tick of a correct clock, in microseconds; 100 to 10,000,000.
    pub tick_us: u64,
    /// The number of ticks between two heartbeats of a leader; at least 1, and less than an election timeout.
    pub heartbeat_ticks: u32,
    /// While reads or uncommitted entries wait for a follower's answer, the leader asks again after this many
    /// ticks; at most 10,000. 0: with the next heartbeat.
    pub retry_ticks: u32,
    /// The shortest election timeout, in ticks; at least 2, and no longer than the longest.
    pub election_timeout_ticks_min: u32,
    /// The longest election timeout, in ticks; at most 10,000. If it equals the shortest, nothing is random.
    pub election_timeout_ticks_max: u32,
}

/// What of the [timing](Timing) may change while the cluster runs, for all or for one.
/// What is left out is as in the paper.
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
    /// Its speed in parts per million: 1,000,000 is correct, 1,010,000 is 1 % fast. 1,000 to 1,000,000,000.
    #[serde(default = "true_rate")]
    pub rate_ppm: u32,
    /// When its first tick comes, in microseconds; at most 60,000,000. Without it, the seed decides, within the
    /// length of a tick.
    #[serde(default)]
    pub phase_us: Option<u64>,
}

/// A true clock: a million ticks in a million.
#[doc(hidden)]
pub fn true_rate() -> u32 {
    1_000_000
}

/// What a link does to the messages on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct LinkQuality {
    /// How long a message travels; at least one microsecond.
    pub latency: Latency,
    /// The chance that a message is lost on the way.
    pub loss: Ratio,
    /// The chance that a second copy of a message is sent, with a latency of its own.
    pub duplication: Ratio,
    /// The chance that a message may overtake earlier ones on its link. Otherwise it arrives after them, as
    /// over one TCP connection.
    pub reordering: Ratio,
}

/// A distribution of delays, in whole microseconds; one minute (60,000,000) at most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Latency {
    /// Always the same.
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
    /// Usually between the shortest and the typical delay. One in eight takes twice as long, one in eight of
    /// these four times as long, and so on, as in a real network.
    LongTail {
        /// The shortest delay in microseconds.
        min_us: u64,
        /// The longest of the usual delays in microseconds.
        typical_us: u64,
        /// No delay is longer than this, in microseconds.
        max_us: u64,
    },
}

/// A link between two replicas that differs from the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Link {
    /// The sender.
    pub from: ReplicaId,
    /// The receiver.
    pub to: ReplicaId,
    /// Whether the link is cut: nothing arrives.
    #[serde(default)]
    pub cut: bool,
    /// Its own quality, as `network`. Without it, that of the network.
    #[serde(default)]
    pub quality: Option<LinkQuality>,
}

/// The way between a client and a replica, there and back, if it differs from that of other clients: the client is
/// near, or far away.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ClientLink {
    /// The client. 1 is the person at the page.
    pub client: ClientId,
    /// Which replica.
    pub replica: ReplicaId,
    /// The quality of each direction, as `network`.
    pub quality: LinkQuality,
}

impl ClientLink {
    /// The way between these two has this quality.
    pub fn new(client: ClientId, replica: ReplicaId, quality: LinkQuality) -> Self {
        Self {
            client,
            replica,
            quality,
        }
    }
}

/// How a disk behaves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct DiskSettings {
    /// How long a write takes until it is saved. Other writes wait in the meantime, and then go to the disk
    /// together.
    pub write_latency: Latency,
}

/// How much goes into one `AppendEntries`. At least one entry always does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Batch {
    /// At most this many entries; 1 to 65,536.
    pub entries_max: u32,
    /// At most this many bytes of commands, but always at least one entry; at most 16,777,216.
    pub bytes_max: u32,
}

/// Which of Raft's extensions are in use. All of it may change while the cluster runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Protocol {
    /// Whether a replica asks if it could win before it starts an election (thesis §9.6). Use it together with
    /// `check_quorum`. Alone it can [block elections for ever](raftarium_raft#pre-vote-alone): a leader that
    /// reaches only one replica does not step down, and that replica, without which the others cannot win,
    /// stays loyal to it.
    pub pre_vote: bool,
    /// Whether a leader steps down if it hears from no quorum for an election timeout, and a replica that has
    /// just heard from a leader does not vote (thesis §6.2, §4.2.3).
    pub check_quorum: bool,
    /// Which followers the leader sends new entries to at once.
    pub replication: ReplicationMode,
    /// At most this many `AppendEntries` messages with entries are on their way to a follower without an
    /// answer; 1 to 1,024. 1: the leader waits for each answer.
    pub window_messages: u32,
    /// At most this many bytes of commands are on their way to a follower without an answer, but always at
    /// least one message; at most 16,777,216.
    pub window_bytes: u32,
    /// How reads are served, unless a request says otherwise.
    pub reads: ReadMode,
    /// A leader accepts no command while this many bytes of commands are not committed; 1 to 1,073,741,824.
    pub uncommitted_bytes_max: u32,
    /// If a request reaches a replica that knows of no leader, it waits there for one at most this many
    /// microseconds before it is sent away; at most 60,000,000.
    pub request_wait_us: u64,
    /// A follower that has heard nothing from its leader for more than this many ticks does not send clients
    /// there: their requests wait until it hears of a leader. Followers then also send reads on to the leader,
    /// like commands, unless `reads` wants followers to serve them. At most 10,000. 0, the default: a follower
    /// trusts the leader that it knows, however silent, and asks it for the read index itself.
    #[serde(skip_serializing_if = "is_zero")]
    pub leader_silence_ticks_max: u32,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde asks like this")]
fn is_zero(number: &u32) -> bool {
    *number == 0
}

/// Whom a leader sends new entries to at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum ReplicationMode {
    /// To all of them. Clients get their answers soonest.
    Eager,
    /// To just enough voters for a quorum. The others get them with their next heartbeat. This takes the fewest
    /// messages.
    QuorumFirst,
}

/// How a read is served (thesis §6.4).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum ReadMode {
    /// As an entry of the log, like a write.
    Log {},
    /// From the store, up to the leader's commit index, once a quorum has confirmed that the leader still
    /// leads.
    ReadIndex {
        /// Whether clients may ask any replica, which then asks the leader. Otherwise they ask the leader
        /// itself.
        #[serde(default)]
        followers: bool,
    },
    /// By the leader at once, while its lease lasts. This needs `check_quorum`. A read without that, or without
    /// a lease, is served as with `read_index`.
    Lease {
        /// By how much the speeds of two clocks may differ, in parts per million; at most 1,000,000. If they
        /// differ by more, a read may be stale. A lease needs the promises of a quorum, and only replicas with
        /// this setting give them. While too few have it, the leader asks as with `read_index`.
        drift_ppm: u32,
    },
}

/// How snapshots of the key-value store replace the beginnings of the logs (§7).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct SnapshotSettings {
    /// A replica takes a snapshot when it has applied this many entries since the last one; at most 1,000,000.
    /// 0: their number does not matter.
    pub every_entries: u32,
    /// It also takes one when these entries use this many bytes of memory: their commands, and
    /// [64](raftarium_raft::ENTRY_BYTES) for each entry. So no log grows without end. 4,096 to 67,108,864.
    pub every_bytes: u32,
    /// How many entries before the snapshot stay in the log, for followers that are a little behind; at most
    /// 1,000,000. The default is as many as fit into one message by default, so that a lost message is sent
    /// again and not a whole snapshot.
    pub retain_entries: u32,
    /// While a follower receives a snapshot, and until it has caught up from there, its leader keeps the log
    /// after that snapshot, even if it takes newer ones. It keeps at most this many bytes, counted as in
    /// `every_bytes`, and only while the follower has answered within [ten](raftarium_raft::SILENCE_TIMEOUTS_MAX)
    /// of the longest election timeouts. At most 67,108,864. 0: it keeps nothing.
    pub catch_up_bytes: u32,
    /// A snapshot is sent in parts of at most this many bytes; 1 to 1,048,576.
    pub chunk_bytes: u32,
}

/// What the key-value store keeps of its clients, and how much it holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct StoreSettings {
    /// A client's session ends when none of its commands has been applied for this many microseconds of log
    /// time, the time that leaders write into their entries. 0: never.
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

/// How patient the clients are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ClientSettings {
    /// If a request gets no answer, the client sends it again, to another replica, after this many
    /// microseconds; 1,000 to 600,000,000.
    pub request_timeout_us: u64,
    /// If a client is told that there is no leader, it waits this many microseconds before it asks again; 1,000
    /// to 60,000,000.
    pub retry_delay_us: u64,
    /// A client gives up a request after sending it this many times, and then does not know whether it was
    /// carried out; at most 1,000,000. 0: it never gives up.
    pub attempts_max: u32,
}

/// What the clients are asked to do without end: each operation falls to a client
/// that is free, in turn; if none is, it waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Workload {
    /// How many clients send requests, besides client 1, who is the person at the page; 0 to 1,000.
    pub clients: u16,
    /// How many operations all of them together are given in a second of virtual time; 0 to 1,000,000. If it is
    /// more than 0, there must be at least one client.
    pub operations_per_second: u32,
    /// The share of operations that read. The others write.
    pub reads: Ratio,
    /// How many different keys they use; 1 to 1,000,000.
    pub keys: u32,
}

impl Timing {
    /// All but the length of a tick.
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
