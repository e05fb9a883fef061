//! Everything that can happen to a world, as one enum.
//!
//! The page, a scenario's timed actions, a golden script, an adversary and a
//! replay all come through [`World::apply`](crate::World::apply) with one of these.

use std::fmt;

use raftarium_raft::ReplicaId;
use raftarium_raft::flaw::Flaw;
use raftarium_raft::kv::{ClientId, Operation};
use serde::de::{self, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::settings::{
    DiskSettings, LinkQuality, Protocol, ReadMode, SnapshotSettings, Timers, Workload,
};

/// A message in flight, numbered in the order of sending. A number is never used again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct MessageId(pub u64);

/// Something that happens to the world.
///
/// The first group falls due by itself, as virtual time passes. The others come
/// from outside: a hand on the page, or a scenario's timed action.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Action {
    // --- what falls due by itself ---
    /// The clock of a replica ticks.
    Tick {
        /// Which replica.
        replica: ReplicaId,
    },
    /// A message arrives. Done by hand, it arrives at once, even over a cut link or if it was about to be lost.
    Deliver {
        /// Which message.
        message: MessageId,
    },
    /// A message is lost. Done by hand, it is lost at once.
    Drop {
        /// Which message.
        message: MessageId,
    },
    /// The disk of a replica finishes its current write.
    Persist {
        /// Which replica.
        replica: ReplicaId,
    },
    /// A client's timer ends: its request has timed out, or its pause before a retry is over.
    Wake {
        /// Which client.
        client: ClientId,
    },
    /// The workload issues its next operation.
    Offer {},

    // --- to a replica ---
    /// A replica crashes. It loses everything that was not yet saved on its disk.
    Crash {
        /// Which replica.
        replica: Target,
        /// What happens to the disk write under way, if there is one.
        #[serde(default, skip_serializing_if = "UnfinishedWrite::is_lost")]
        write: UnfinishedWrite,
    },
    /// A crashed replica starts again with what its disk holds.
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
    /// The disk of a crashed replica is damaged. The checksums show it, so the replica refuses to start again.
    Corrupt {
        /// Which replica.
        replica: Target,
    },
    /// A crashed replica that was removed from the cluster gets an empty disk. It is then a new replica with
    /// the old number. Refused while another replica could mistake it for the old one.
    Format {
        /// Which replica.
        replica: Target,
    },

    /// The disk of a replica loses the vote that was saved on it. If the replica is running, it crashes. After
    /// a restart it does not know about the loss, so it may vote a second time in the same term.
    ForgetVote {
        /// Which replica.
        replica: Target,
    },
    /// The disk of a replica loses the last entries of the log that were saved on it, but none that a snapshot
    /// covers. If the replica is running, it crashes. After a restart it does not know about the loss.
    LoseEntries {
        /// Which replica.
        replica: Target,
        /// How many entries, 1 to 1,000,000. If the log has fewer, all are lost.
        count: u32,
    },

    // --- to a clock ---
    /// A replica's election timeout ends now, so it starts an election.
    TimeOut {
        /// Which replica.
        replica: Target,
    },
    /// The clock of a running replica jumps ahead: its timers see this many ticks pass at once, and what is
    /// overdue happens with the next tick. No limit on the drift of clocks covers that, so a lease may fail
    /// (thesis §6.4.1).
    JumpClock {
        /// Which replica.
        replica: Target,
        /// By how many ticks; 1 to 1,000,000.
        ticks: u32,
    },
    /// The clock of a running replica stops for a while. The replica still receives and answers messages, but
    /// none of its timers end. Stopping the clock again in the meantime adds to the time.
    StallClock {
        /// Which replica.
        replica: Target,
        /// For how long, in microseconds; 1 to 60,000,000.
        for_us: u64,
    },
    /// The clock of a replica runs at another speed from its next tick on.
    SetClock {
        /// Which replica.
        replica: ReplicaId,
        /// Its speed in parts per million: 1,000,000 is correct, 1,010,000 is 1 % fast. 1,000 to 1,000,000,000.
        rate_ppm: u32,
    },

    // --- to the cluster ---
    /// The running leader is asked to make these replicas the members of the cluster, and no others (§6). It
    /// may refuse; a notice then says why.
    ChangeMembership {
        /// The replicas that vote.
        voters: Vec<ReplicaId>,
        /// The replicas that receive the log but do not vote.
        #[serde(default)]
        learners: Vec<ReplicaId>,
    },
    /// The running leader is asked to hand over to another replica (thesis §3.10).
    TransferLeadership {
        /// The next leader. Without it, the leader chooses the replica that is best prepared.
        #[serde(default)]
        to: Option<Target>,
    },
    /// A replica takes a snapshot of its store and deletes log entries that the snapshot covers, all but the
    /// last `retain_entries` (§7).
    TakeSnapshot {
        /// Which replica.
        replica: Target,
    },

    // --- to a message ---
    /// A second copy of a message is sent, with a latency of its own.
    Duplicate {
        /// Which message.
        message: MessageId,
    },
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

    /// The next message that `from` sends to `to` is held on its way. Later messages may overtake it.
    HoldNext {
        /// The sender.
        from: Target,
        /// The receiver.
        to: Target,
        /// For how long, in microseconds; 1 to 60,000,000.
        for_us: u64,
    },

    // --- to the links between replicas ---
    /// Messages that `from` sends to `to` no longer arrive.
    Cut {
        /// The sender.
        from: Target,
        /// The receiver.
        to: Target,
        /// Whether the other direction is cut too.
        #[serde(default)]
        both: bool,
    },
    /// Messages that `from` sends to `to` arrive again.
    Heal {
        /// The sender.
        from: Target,
        /// The receiver.
        to: Target,
        /// Whether the other direction is healed too.
        #[serde(default)]
        both: bool,
    },
    /// Messages that `from` sends to `to` wait in the link until it is unclogged. None is lost: the connection
    /// is open, but nothing moves.
    Clog {
        /// The sender.
        from: Target,
        /// The receiver.
        to: Target,
        /// Whether the other direction is clogged too.
        #[serde(default)]
        both: bool,
    },
    /// The messages from `from` to `to` that wait in a clogged link arrive now, in their order. Those still on
    /// their way arrive after the rest of their latency.
    Unclog {
        /// The sender.
        from: Target,
        /// The receiver.
        to: Target,
        /// Whether the other direction is unclogged too.
        #[serde(default)]
        both: bool,
    },
    /// All links between a replica and the other replicas are cut, in both directions. Clients still reach it.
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
        /// The groups; no replica is in two.
        groups: Vec<Vec<Target>>,
    },
    /// All links are healed and unclogged.
    HealAll {},

    // --- to a client ---
    /// A client is asked to carry out an operation. It first finishes what it was asked before.
    Request {
        /// Which client. Without it, client 1, the person at the page.
        #[serde(default)]
        client: Option<ClientId>,
        /// Which operation.
        operation: Operation,
        /// For a read: how it is served. Without it, as `protocol` says.
        #[serde(default)]
        reads: Option<ReadMode>,
    },
    /// A client goes away: it sends nothing, and messages to it are lost. What it is asked in the meantime
    /// waits. Its session may expire (thesis §6.3).
    Leave {
        /// Which client.
        client: ClientId,
    },
    /// A client comes back and continues with its request.
    Return {
        /// Which client.
        client: ClientId,
    },
    /// A client is made to believe that a replica is the leader. It sends its next request there.
    Mislead {
        /// Which client.
        client: ClientId,
        /// The supposed leader.
        replica: Target,
    },

    // --- to the settings ---
    /// The network between replicas changes. Links with a quality of their own keep it.
    SetNetwork {
        /// As `network` in a scenario.
        quality: LinkQuality,
    },
    /// The link on which `from` sends to `to` gets a quality of its own.
    SetLink {
        /// The sender.
        from: ReplicaId,
        /// The receiver.
        to: ReplicaId,
        /// As `network` in a scenario. Without it, the link is like the network again.
        #[serde(default)]
        quality: Option<LinkQuality>,
    },
    /// The network between clients and replicas changes. Clients with an entry in `client_links` keep theirs.
    SetClientNetwork {
        /// As `network` in a scenario.
        quality: LinkQuality,
    },
    /// The disk of one replica changes, or every disk.
    SetDisk {
        /// Which replica. Without it, all.
        #[serde(default)]
        replica: Option<ReplicaId>,
        /// As `disk` in a scenario.
        disk: DiskSettings,
    },
    /// The protocol's settings change for one replica or for all.
    SetProtocol {
        /// Which replica. Without it, all.
        #[serde(default)]
        replica: Option<ReplicaId>,
        /// As `protocol` in a scenario.
        protocol: Protocol,
    },
    /// The timeouts change for one replica or for all. Running timers continue. A timeout that is impossible
    /// with the new settings is drawn again. A replica keeps the promises that it has made to its leader.
    SetTiming {
        /// Which replica. Without it, all.
        #[serde(default)]
        replica: Option<ReplicaId>,
        /// As `timing` in a scenario, but without `tick_us`.
        timing: Timers,
    },
    /// Replicas take snapshots at other times, or send them in another way.
    SetSnapshots {
        /// As `snapshots` in a scenario.
        snapshots: SnapshotSettings,
    },
    /// The workload changes.
    SetWorkload {
        /// As `workload` in a scenario.
        workload: Workload,
    },
    /// From here on, all chance comes from another seed. What was drawn already stays: running timers, writes
    /// under way and messages in flight.
    Reseed {
        /// The new seed; at most 2^53 − 1.
        seed: u64,
    },
    /// All replicas break a rule on purpose, until it is mended. Several rules can be broken at once.
    BreakRule {
        /// As `flaw` in a scenario.
        flaw: Flaw,
    },
    /// All replicas keep a broken rule again. Damage that was done remains.
    MendRule {
        /// As `flaw` in a scenario.
        flaw: Flaw,
    },
}

impl Action {
    /// A replica dies, and nothing of the write under way is left.
    pub fn crash(replica: impl Into<Target>) -> Self {
        Self::Crash {
            replica: replica.into(),
            write: UnfinishedWrite::Lost,
        }
    }
}

/// What a crash makes of the write under way. What waits behind that write never comes
/// to the disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum UnfinishedWrite {
    /// Nothing of the write is on the disk.
    #[default]
    Lost,
    /// Only the first [records](raftarium_raft::Write::records) of the write are on the disk, never all; chance
    /// decides how many. The next one fails its checksum, so the replica finds nothing after it when it
    /// restarts.
    Torn,
    /// The whole write is on the disk, but the replica crashed before it was told so.
    Kept,
}

impl UnfinishedWrite {
    #[expect(clippy::trivially_copy_pass_by_ref, reason = "serde asks like this")]
    fn is_lost(&self) -> bool {
        *self == Self::Lost
    }
}

/// Which replica an action means: by its number, or by what it is at that moment.
///
/// In JSON a number, or one of `"leader"`, `"follower"`, `"candidate"`, `"crashed"`,
/// `"paused"` and `"any"`. Where several fit, the world's dice choose; `"leader"` is
/// the running leader of the highest term; `"any"` is any running replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(type = "ReplicaId | 'leader' | 'follower' | 'candidate' | 'crashed' | 'paused' | 'any'")
)]
pub enum Target {
    /// This very replica.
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

    /// The replica that a target means after a world has resolved it.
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
