//! The settings of the replicas and the world that a test file leaves open.

use raftarium_raft::variant::Variant;
use raftarium_sim::ratio::Ratio;
use raftarium_sim::scenario::{
    Batch, ClientSettings, DiskSettings, Latency, LinkQuality, Protocol, ReadMode, ReplicationMode,
    RuleName, Rules, Scenario, ScenarioError, Timing, Workload,
};
use serde::{Deserialize, Serialize};

use super::file::TestFile;

/// How many clients a test file's requests come from.
pub const CLIENTS: u16 = 8;

/// How long a tick lasts, in milliseconds.
pub(super) const TICK_MS: u32 = 10;

/// The settings that a test file leaves open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Settings {
    /// The time that a message takes from one process to another, in microseconds. The default is 150.
    ///
    /// On an idle machine, the median was 11 µs for a datagram over the loopback interface, and 23 µs for a
    /// hop through a simulator that parses and writes the JSON. With a dozen processes on two cores, a hop
    /// takes several times as long.
    pub hop_us: u64,
    /// Ticks and timeouts.
    pub timing: Timing,
    /// The Raft protocol settings, such as the replication mode and the read mode.
    pub protocol: Protocol,
    /// The limits on the entries and bytes in one `AppendEntries` message.
    pub batch: Batch,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            hop_us: 150,
            timing: Timing {
                tick_us: u64::from(TICK_MS) * 1_000,
                heartbeat_ticks: 40,
                retry_ticks: 5,
                election_timeout_ticks_min: 120,
                election_timeout_ticks_max: 240,
            },
            protocol: Protocol {
                pre_vote: true,
                check_quorum: true,
                replication: ReplicationMode::QuorumFirst,
                reads: ReadMode::Lease { drift_ppm: 10_000 },
                request_wait_us: 1_000_000,
                leader_silence_ticks_max: 42,
                ..Protocol::default()
            },
            batch: Batch::default(),
        }
    }
}

impl Settings {
    /// Returns the scenario for a test file, without its requests and events, which are applied from outside.
    ///
    /// Killed replicas never restart, so nothing that they persist is read again, and disk writes take no
    /// time. The world's clients never retry: each request is sent once, and waits up to ten minutes for its
    /// answer.
    ///
    /// # Errors
    /// If a setting is out of range.
    pub fn scenario(&self, file: &TestFile, title: &str) -> Result<Scenario, ScenarioError> {
        let hop = LinkQuality {
            latency: Latency::Fixed { us: self.hop_us },
            loss: Ratio::ZERO,
            duplication: Ratio::ZERO,
            reordering: Ratio::ZERO,
        };
        let scenario = Scenario {
            title: title.to_owned(),
            seed: file.seed,
            replicas: file.replicas,
            timing: self.timing,
            network: LinkQuality {
                loss: file.drops.ratio(),
                ..hop
            },
            client_network: hop,
            disk: DiskSettings {
                write_latency: Latency::Fixed { us: 0 },
            },
            batch: self.batch,
            protocol: self.protocol,
            candidates_catch_up: true,
            // Without this fix, a returning minority that catches up could depose the leader.
            rules: Rules::default().with(RuleName::Variant(Variant::MinorityKeepsTerm), None),
            clients: ClientSettings {
                request_timeout_us: 600_000_000,
                retry_delay_us: 1_000,
                attempts_max: 1,
            },
            workload: Workload {
                clients: CLIENTS,
                operations_per_second: 0,
                ..Workload::default()
            },
            ..Scenario::default()
        };
        scenario.validate()?;
        if matches!(self.protocol.reads, ReadMode::ReadIndex { followers: true }) {
            let reason = "a test file's clients choose for themselves which replica to ask";
            return Err(ScenarioError::new(
                "protocol.reads.read_index.followers",
                reason,
            ));
        }
        Ok(scenario)
    }
}
