//! Everything that can happen to a world, as one enum.
//!
//! The page, a scenario's timed actions, golden scripts, the adversary and replays all act on a world by
//! passing an `Action` to [`World::apply`](crate::World::apply).

use std::fmt;

use raftarium_raft::ReplicaId;
use raftarium_raft::flaw::Flaw;
use raftarium_raft::kv::{ClientId, Operation};
use serde::de::{self, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::settings::{
    DiskSettings, LinkQuality, Protocol, ReadMode, SnapshotSettings, Timers, Workload,
};

/// Identifies a message in flight. Messages are numbered in the order of sending, and numbers are never
/// reused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct MessageId(pub u64);

/// An event that happens to the world.
///
/// The simulator schedules the first group of actions itself, as virtual time passes. The others come from
/// outside: from the user of the page, or from a scenario's timed actions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Action {
    // --- scheduled by the simulator ---
    /// The clock of a replica ticks.
    Tick {
        /// Which replica.
        replica: ReplicaId,
    },
    /// A message arrives. If the user performs this action, the message arrives at once, even over a cut link
    /// or if it was about to be lost. In a run by hand, its receiver must be running.
    Deliver {
        /// Which message.
        message: MessageId,
    },
    /// A message is lost. If the user performs this action, the message is lost at once.
    Drop {
        /// Which message.
        message: MessageId,
    },
    /// The disk of a replica finishes its current write.
    Persist {
        /// Which replica.
        replica: ReplicaId,
    },
    /// A client's timer expires: its request has timed out, or its pause before a retry is over. The user can
    /// perform this action only in a run by hand.
    Wake {
        /// Which client.
        client: ClientId,
    },
    /// The workload issues its next operation.
    Offer {},

    // --- to a replica ---
    /// A replica crashes. It loses everything that was not yet on its disk.
    Crash {
        /// Which replica.
        replica: Target,
        /// The fate of the disk write in progress, if there is one.
        #[serde(default, skip_serializing_if = "UnfinishedWrite::is_lost")]
        write: UnfinishedWrite,
    },
    /// A crashed replica restarts from the state on its disk.
    Restart {
        /// Which replica.
        replica: Target,
    },
    /// A replica stops running but keeps its memory. Messages to it wait.
    Pause {
        /// Which replica.
        replica: Target,
    },
    /// A paused replica continues.
    Resume {
        /// Which replica.
        replica: Target,
    },

    // --- to a disk ---
    /// The disk of a crashed replica is damaged. The checksums reveal the damage, so the replica refuses to
    /// restart.
    Corrupt {
        /// Which replica.
        replica: Target,
    },
    /// A crashed replica that was removed from the cluster gets an empty disk. It is then a new replica with
    /// the old number. The action is refused while another replica could mistake the new replica for the old
    /// one.
    Format {
        /// Which replica.
        replica: Target,
    },

    /// The disk of a replica loses the vote that was stored on it. If the replica is running, it crashes.
    /// After a restart it does not know about the loss, so it may vote a second time in the same term.
    ForgetVote {
        /// Which replica.
        replica: Target,
    },
    /// The disk of a replica loses the last entries of the log that were stored on it, but none that a
    /// snapshot covers. If the replica is running, it crashes. After a restart it does not know about the
    /// loss.
    LoseEntries {
        /// Which replica.
        replica: Target,
        /// The number of entries, 1 to 1,000,000. If the log has fewer, all are lost.
        count: u32,
    },

    // --- to a clock ---
    /// A replica's election timeout expires now, so it starts an election.
    TimeOut {
        /// Which replica.
        replica: Target,
    },
    /// A running leader's clock runs for one heartbeat interval at once, so it sends a heartbeat to each follower.
    Heartbeat {
        /// Which replica.
        replica: Target,
    },
    /// The clock of a running replica jumps ahead: its timers see this many ticks pass at once, and overdue
    /// timers fire on the next tick. No bound on clock drift covers a jump, so a lease may fail (thesis
    /// §6.4.1).
    JumpClock {
        /// Which replica.
        replica: Target,
        /// The number of ticks to jump; 1 to 1,000,000.
        ticks: u32,
    },
    /// The clock of a running replica stops for a while. The replica still receives and answers messages, but
    /// none of its timers expire. Stalling a clock that is already stalled extends the stall.
    StallClock {
        /// Which replica.
        replica: Target,
        /// The length of the stall, in microseconds; 1 to 60,000,000.
        for_us: u64,
    },
    /// The clock of a replica runs at a different speed from its next tick on.
    SetClock {
        /// Which replica.
        replica: ReplicaId,
        /// The clock's speed in parts per million: 1,000,000 is correct, 1,010,000 is 1 % fast. 1,000 to
        /// 1,000,000,000.
        rate_ppm: u32,
    },

    // --- to the cluster ---
    /// The running leader is asked to make exactly these replicas the members of the cluster (§6). It may
    /// refuse; a notice then says why.
    ChangeMembership {
        /// The replicas that vote.
        voters: Vec<ReplicaId>,
        /// The replicas that receive the log but do not vote.
        #[serde(default)]
        learners: Vec<ReplicaId>,
    },
    /// The running leader is asked to transfer its leadership to another replica (thesis §3.10).
    TransferLeadership {
        /// The next leader. By default, the leader chooses the most up-to-date replica.
        #[serde(default)]
        to: Option<Target>,
    },
    /// A replica takes a snapshot of its store and deletes the log entries that the snapshot covers, except
    /// the last `retain_entries` (§7).
    TakeSnapshot {
        /// Which replica.
        replica: Target,
    },

    // --- to a message ---
    /// A second copy of a message is sent, with its own latency.
    Duplicate {
        /// Which message.
        message: MessageId,
    },
    /// In a run by hand, one round of messages arrives, in the order of their sending: all that are not old and whose
    /// receivers are running. Their replies stay in the network. The round stops at a violation.
    DeliverAll {},
    /// All messages in the network are lost.
    DropAll {},
    /// A message is held in the network until it is released, delivered or dropped.
    Hold {
        /// Which message.
        message: MessageId,
    },
    /// A held message continues. It arrives after the rest of its latency.
    Release {
        /// Which message.
        message: MessageId,
    },

    /// The next message that `from` sends to `to` is held in the network. Later messages may overtake it.
    HoldNext {
        /// The sender.
        from: Target,
        /// The receiver.
        to: Target,
        /// The time for which the message is held, in microseconds; 1 to 60,000,000.
        for_us: u64,
    },

    // --- to the links between replicas ---
    /// Messages that `from` sends to `to` no longer arrive.
    Cut {
        /// The sender.
        from: Target,
        /// The receiver.
        to: Target,
        /// If true, the other direction is cut too.
        #[serde(default)]
        both: bool,
    },
    /// Messages that `from` sends to `to` arrive again.
    Heal {
        /// The sender.
        from: Target,
        /// The receiver.
        to: Target,
        /// If true, the other direction is healed too.
        #[serde(default)]
        both: bool,
    },
    /// Messages that `from` sends to `to` wait in the link until it is unclogged. No message is lost: the
    /// connection is open, but nothing moves.
    Clog {
        /// The sender.
        from: Target,
        /// The receiver.
        to: Target,
        /// If true, the other direction is clogged too.
        #[serde(default)]
        both: bool,
    },
    /// The messages from `from` to `to` that wait in a clogged link arrive now, in order. Messages that are
    /// still in flight arrive after the rest of their latency.
    Unclog {
        /// The sender.
        from: Target,
        /// The receiver.
        to: Target,
        /// If true, the other direction is unclogged too.
        #[serde(default)]
        both: bool,
    },
    /// All links between a replica and the other replicas are cut, in both directions. Clients can still
    /// reach the replica.
    Isolate {
        /// Which replica.
        replica: Target,
    },
    /// All links between a replica and the other replicas are healed, in both directions.
    Rejoin {
        /// Which replica.
        replica: Target,
    },
    /// The replicas are split into `groups` that cannot reach each other; no replica is in two of them. Within
    /// a group all links are healed. Replicas that are not listed form one more group.
    Partition {
        /// The groups. No replica may be in two groups.
        groups: Vec<Vec<Target>>,
    },
    /// All links are healed and unclogged.
    HealAll {},

    // --- to a client ---
    /// A client is asked to perform an operation. It first finishes its earlier operations.
    Request {
        /// The client. The default is client 1, the user of the page.
        #[serde(default)]
        client: Option<ClientId>,
        /// Which operation.
        operation: Operation,
        /// The way in which a read is served. The default is the `reads` setting in `protocol`.
        #[serde(default)]
        reads: Option<ReadMode>,
        /// The replica that gets the first attempt, also if the request has to queue. By default, the client
        /// chooses by what it has heard.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        to: Option<Target>,
        /// If true, a further client sends this put once, and it arrives at `to` at once. That client is the
        /// first idle one outside the workload, or else a new one. It has no timeout, and gives up at a redirect.
        /// In a run by hand, the put waits like any message.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        new_client: bool,
    },
    /// A client disconnects: it sends nothing, and messages to it are lost. Operations that it is given in
    /// the meantime wait. Its session may expire (thesis §6.3).
    Leave {
        /// Which client.
        client: ClientId,
    },
    /// A client reconnects and continues with its request.
    Return {
        /// Which client.
        client: ClientId,
    },
    /// A client is made to believe that a replica is the leader. It sends its next request there.
    Mislead {
        /// Which client.
        client: ClientId,
        /// The replica that the client will treat as the leader.
        replica: Target,
    },

    // --- to the settings ---
    /// The quality of the network between replicas changes. Links that have their own quality keep it.
    SetNetwork {
        /// The new quality, written like `network` in a scenario.
        quality: LinkQuality,
    },
    /// The link on which `from` sends to `to` gets its own quality.
    SetLink {
        /// The sender.
        from: ReplicaId,
        /// The receiver.
        to: ReplicaId,
        /// The link's quality, written like `network` in a scenario. If it is omitted, the link has the
        /// network's quality again.
        #[serde(default)]
        quality: Option<LinkQuality>,
    },
    /// The quality of the network between clients and replicas changes. Links that are listed in
    /// `client_links` keep their own quality.
    SetClientNetwork {
        /// The new quality, written like `network` in a scenario.
        quality: LinkQuality,
    },
    /// The disk settings change for one replica or for all.
    SetDisk {
        /// The replica to change. By default, all replicas change.
        #[serde(default)]
        replica: Option<ReplicaId>,
        /// The new settings, written like `disk` in a scenario.
        disk: DiskSettings,
    },
    /// The protocol's settings change for one replica or for all.
    SetProtocol {
        /// The replica to change. By default, all replicas change.
        #[serde(default)]
        replica: Option<ReplicaId>,
        /// The new settings, written like `protocol` in a scenario.
        protocol: Protocol,
    },
    /// The timeouts change for one replica or for all. Running timers continue. If a timeout is impossible
    /// with the new settings, a new random timeout is chosen. A replica keeps the promises that it has made
    /// to its leader.
    SetTiming {
        /// The replica to change. By default, all replicas change.
        #[serde(default)]
        replica: Option<ReplicaId>,
        /// The new timeouts, written like `timing` in a scenario, but without `tick_us`.
        timing: Timers,
    },
    /// The settings for taking and sending snapshots change for all replicas.
    SetSnapshots {
        /// The new settings, written like `snapshots` in a scenario.
        snapshots: SnapshotSettings,
    },
    /// The workload changes.
    SetWorkload {
        /// The new workload, written like `workload` in a scenario.
        workload: Workload,
    },
    /// From now on, all random numbers come from another seed. Earlier random choices stay: running timers,
    /// disk writes in progress and messages in flight.
    Reseed {
        /// The new seed; at most 2^53 − 1.
        seed: u64,
    },
    /// All replicas break a rule on purpose, until `mend_rule` restores it. Several rules can be broken at
    /// once.
    BreakRule {
        /// The rule to break, named like `flaw` in a scenario.
        flaw: Flaw,
    },
    /// All replicas follow a broken rule again. Any damage that was already done remains.
    MendRule {
        /// The rule to restore, named like `flaw` in a scenario.
        flaw: Flaw,
    },
    /// From now on, only these properties stop the run when they are broken.
    SetStoppedBy {
        /// Their names, written like `stopped_by` in a scenario. By default, any broken property stops the run.
        #[serde(default)]
        stopped_by: Option<Vec<String>>,
    },
}

impl Action {
    /// Returns the message that the action names, if any.
    pub fn message(&self) -> Option<MessageId> {
        match *self {
            Self::Deliver { message }
            | Self::Drop { message }
            | Self::Duplicate { message }
            | Self::Hold { message }
            | Self::Release { message } => Some(message),
            _ => None,
        }
    }

    /// Returns an action that crashes a replica and loses its whole disk write in progress.
    pub fn crash(replica: impl Into<Target>) -> Self {
        Self::Crash {
            replica: replica.into(),
            write: UnfinishedWrite::Lost,
        }
    }

    /// Returns an action that gives an operation to a client, which chooses the replica itself.
    pub fn request(
        client: Option<ClientId>,
        operation: Operation,
        reads: Option<ReadMode>,
    ) -> Self {
        Self::Request {
            client,
            operation,
            reads,
            to: None,
            new_client: false,
        }
    }
}

/// The effect of a crash on the disk write in progress. Writes that are queued after that write never reach
/// the disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum UnfinishedWrite {
    /// No part of the write is on the disk.
    #[default]
    Lost,
    /// Only the first [records](raftarium_raft::Write::records) of the write are on the disk. Their number is
    /// random, but never all of them. The next record fails its checksum, so the replica finds nothing after
    /// it when it restarts.
    Torn,
    /// The whole write is on the disk, but the replica crashed before the disk confirmed it.
    Kept,
}

impl UnfinishedWrite {
    #[expect(clippy::trivially_copy_pass_by_ref, reason = "serde asks like this")]
    fn is_lost(&self) -> bool {
        *self == Self::Lost
    }
}

/// The replica that an action applies to, given by its number or by its state at that moment.
///
/// In JSON, a target is a number or one of `"leader"`, `"follower"`, `"candidate"`, `"crashed"`, `"paused"`
/// and `"any"`. If several replicas match, the world chooses one at random. `"leader"` is the running leader
/// of the highest term, and `"any"` is any running replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(type = "ReplicaId | 'leader' | 'follower' | 'candidate' | 'crashed' | 'paused' | 'any'")
)]
pub enum Target {
    /// The replica with this number.
    Replica(ReplicaId),
    /// The running leader of the highest term.
    Leader,
    /// A running follower.
    Follower,
    /// A running candidate.
    Candidate,
    /// A crashed replica.
    Crashed,
    /// A paused replica.
    Paused,
    /// A running replica.
    Any,
}

impl Target {
    const NAMED: [(&'static str, Self); 6] = [
        ("leader", Self::Leader),
        ("follower", Self::Follower),
        ("candidate", Self::Candidate),
        ("crashed", Self::Crashed),
        ("paused", Self::Paused),
        ("any", Self::Any),
    ];

    /// Returns the replica's ID. The world must already have resolved the target to a specific replica.
    pub(crate) fn id(self) -> ReplicaId {
        match self {
            Self::Replica(id) => id,
            role => unreachable!("\"{role}\" was resolved before"),
        }
    }
}

impl From<ReplicaId> for Target {
    fn from(replica: ReplicaId) -> Self {
        Self::Replica(replica)
    }
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Self::Replica(replica) = self {
            return replica.fmt(f);
        }
        let named = Self::NAMED.iter().find(|(_, target)| target == self);
        f.write_str(named.map_or("", |(name, _)| name))
    }
}

impl Serialize for Target {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Replica(replica) => replica.serialize(serializer),
            named => serializer.collect_str(named),
        }
    }
}

impl<'de> Deserialize<'de> for Target {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct NumberOrName;

        impl Visitor<'_> for NumberOrName {
            type Value = Target;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a replica's number or one of")?;
                for (name, _) in Target::NAMED {
                    write!(f, " \"{name}\"")?;
                }
                Ok(())
            }

            fn visit_u64<E: de::Error>(self, number: u64) -> Result<Target, E> {
                u16::try_from(number)
                    .map(|number| Target::Replica(ReplicaId(number)))
                    .map_err(|_| E::invalid_value(de::Unexpected::Unsigned(number), &self))
            }

            fn visit_str<E: de::Error>(self, name: &str) -> Result<Target, E> {
                Target::NAMED
                    .iter()
                    .find_map(|(known, target)| (*known == name).then_some(*target))
                    .ok_or_else(|| E::invalid_value(de::Unexpected::Str(name), &self))
            }
        }

        deserializer.deserialize_any(NumberOrName)
    }
}
