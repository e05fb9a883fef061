//! The usual values, which a link omits.
//!
//! These values are part of the format: changing one would change the meaning of every existing link.
//! Most settings take their usual values from their defaults, and the test below fails when such a default changes.

use raftarium_raft::flaw::Flaw;
use raftarium_raft::kv::{ClientId, Operation};
use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_sim::action::{Action, MessageId, Target, UnfinishedWrite};
use raftarium_sim::ratio::Ratio;
use raftarium_sim::scenario::{
    Batch, ClientLink, ClientSettings, Clock, DiskSettings, Latency, Link, LinkQuality, Party,
    Protocol, ReadMode, ReplicationMode, Scenario, SnapshotSettings, StoreSettings, Story,
    StoryEvent, StoryStep, TimedAction, Timers, Timing, Workload,
};
use raftarium_sim::view::MessageKind;

/// A type with a usual value, which a link omits.
pub(in crate::link) trait Usual: Clone {
    fn usual() -> Self;
}

macro_rules! usual {
    ($($type:ty = $value:expr;)*) => {$(
        impl Usual for $type {
            fn usual() -> Self {
                $value
            }
        }
    )*};
}
pub(super) use usual;

impl<T: Clone> Usual for Option<T> {
    fn usual() -> Self {
        None
    }
}

impl<T: Clone> Usual for Vec<T> {
    fn usual() -> Self {
        Self::new()
    }
}

usual! {
    u16 = 0;
    u32 = 0;
    u64 = 0;
    bool = false;
    String = Self::new();
    ReplicaId = Self(0);
    ClientId = Self(0);
    MessageId = Self(0);
    LogIndex = Self(0);
    Ratio = Self::ZERO;
    Target = Self::Leader;
    Action = Self::HealAll {};
    UnfinishedWrite = Self::Lost;
    Operation = Self::Get { key: String::new() };
    Flaw = Self::CommitsOlderTerm;
    ReplicationMode = Self::Eager;
    ReadMode = Self::Log {};
    Latency = Self::Fixed { us: 0 };

    Scenario = Self {
        candidates_catch_up: true,
        ..Self::default()
    };
    Story = Self::Text(String::new());
    StoryStep = Self {
        say: String::new(),
        at_us: None,
        on: None,
        replica: None,
        client: None,
    };
    StoryEvent = Self::ElectionStarted;
    MessageKind = Self::RequestVote;
    Party = Self::Client;
    Timing = Self::default();
    Timers = Self::default();
    Clock = Self {
        replica: ReplicaId(0),
        rate_ppm: 1_000_000,
        phase_us: None,
    };
    LinkQuality = Self::default();
    Link = Self {
        from: ReplicaId(0),
        to: ReplicaId(0),
        cut: false,
        quality: None,
    };
    ClientLink = Self::new(ClientId(0), ReplicaId(0), Usual::usual());
    DiskSettings = Self::default();
    Batch = Self::default();
    Protocol = Self::default();
    SnapshotSettings = Self::default();
    StoreSettings = Self::default();
    ClientSettings = Self::default();
    Workload = Self::default();
    TimedAction = Self {
        at_us: 0,
        action: Usual::usual(),
    };
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Pins the values that links omit. If this fails because a default has changed, write the old value
    /// explicitly in `usual!` above. Never change the pinned values, only add to them.
    #[test]
    fn the_usual_values_never_change() {
        let network = json!({
            "latency": {"uniform": {"min_us": 8_000, "max_us": 16_000}},
            "loss": Ratio::ZERO, "duplication": Ratio::ZERO, "reordering": Ratio::ZERO,
        });
        let pinned = json!({
            "title": "", "story": "", "seed": null, "flaw": null, "stopped_by": null,
            "replicas": 5, "spares": 0, "candidates_catch_up": true,
            "clocks": [], "links": [], "client_links": [], "actions": [],
            "network": network, "client_network": network,
            "timing": {"tick_us": 10_000, "heartbeat_ticks": 5, "retry_ticks": 0,
                "election_timeout_ticks_min": 15, "election_timeout_ticks_max": 30},
            "disk": {"write_latency": {"fixed": {"us": 1_000}}},
            "batch": {"entries_max": 64, "bytes_max": 65_536},
            "protocol": {"pre_vote": false, "check_quorum": false, "replication": "eager",
                "window_messages": 8, "window_bytes": 262_144, "reads": {"log": {}},
                "uncommitted_bytes_max": 1_048_576, "request_wait_us": 100_000, "leader_silence_ticks_max": 0},
            "snapshots": {"every_entries": 0, "every_bytes": 2_097_152, "retain_entries": 64,
                "catch_up_bytes": 16_777_216, "chunk_bytes": 16_384},
            "store": {"session_expiry_us": 0, "sessions_max": 1_024, "key_bytes_max": 256,
                "value_bytes_max": 4_096, "bytes_max": 16_777_216},
            "clients": {"request_timeout_us": 500_000, "retry_delay_us": 50_000, "attempts_max": 0},
            "workload": {"clients": 2, "operations_per_second": 0, "reads": Ratio::new(1, 2), "keys": 8},
        });
        let usual = Scenario::usual();
        assert_eq!(usual, serde_json::from_value(pinned.clone()).unwrap());
        // Compare the JSON too. Parsing fills in defaults, so it would not reveal a new field that is missing
        // from the pinned values.
        for (name, value) in json!(usual).as_object().unwrap() {
            let pinned = pinned.get(name).expect(name);
            for (field, value) in value.as_object().into_iter().flatten() {
                assert_eq!(pinned.get(field), Some(value), "{name}.{field}");
            }
        }
        // Actions also contain these settings, outside of any scenario.
        assert_eq!(Timers::usual(), usual.timing.timers());
        assert_eq!(LinkQuality::usual(), usual.network);
        assert_eq!(DiskSettings::usual(), usual.disk);
        assert_eq!(Protocol::usual(), usual.protocol);
        assert_eq!(SnapshotSettings::usual(), usual.snapshots);
        assert_eq!(Workload::usual(), usual.workload);
    }
}
