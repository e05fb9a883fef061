//! Generates a random scenario from a seed.

use std::ops::RangeInclusive;

use raftarium_raft::ReplicaId;
use raftarium_raft::rng::Pcg32;
use raftarium_sim::ratio::Ratio;
use raftarium_sim::scenario::{
    Batch, ClientSettings, Clock, DiskSettings, Latency, LinkQuality, Protocol, ReadMode,
    ReplicationMode, Scenario, SnapshotSettings, StoreSettings, Timers, Timing, Workload,
};

/// The slowest clock rate that is safe for lease reads, in parts per million: 10% below real time.
pub(super) const SLOWEST_PPM: u32 = 900_000;
/// The fastest clock rate that is safe for lease reads, in parts per million: 10% above real time.
pub(super) const FASTEST_PPM: u32 = 1_100_000;
/// The clock drift that leases allow for, in parts per million. It covers the fastest clock against the
/// slowest: 1.1 / 0.9 is less than 1.25.
const DRIFT_PPM: u32 = 250_000;

/// Says whether a world uses lease reads, and whether its clocks stay accurate enough for them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Trust {
    /// No replica reads by lease.
    Needless,
    /// Replicas read by lease, and no fault will violate the leases' assumptions about clocks.
    Kept,
    /// Replicas read by lease, and faults are allowed to violate the leases' assumptions about clocks.
    Broken,
}

/// A random scenario, and how accurate its clocks will be.
pub(super) struct Drawn {
    pub(super) scenario: Scenario,
    pub(super) trust: Trust,
}

/// Generates a random scenario from a seed, and decides whether its clocks will be accurate enough for
/// leases.
pub(super) fn scenario(seed: u64) -> Drawn {
    let rng = &mut Pcg32::fork(seed, "adversary's world", 0);
    let mut small = |range: RangeInclusive<u32>| {
        let drawn = rng.between(u64::from(*range.start()), u64::from(*range.end()));
        u32::try_from(drawn).expect("it is small")
    };
    let replicas = u16::try_from(small(1..=7)).expect("it is small");
    // Scale the tick counts with the tick length, so that timeouts last about equally long in every world.
    let tick_us = [1_000u32, 5_000, 10_000, 10_000, 10_000][small(0..=4) as usize];
    let scale = 10_000 / tick_us;
    let heartbeat_ticks = small(2..=5) * scale;
    let retry_ticks = [0, 1, 3][small(0..=2) as usize] * scale;
    let timeout_ticks = small(10..=15);
    let timing = Timing {
        tick_us: u64::from(tick_us),
        heartbeat_ticks,
        retry_ticks,
        election_timeout_ticks_min: timeout_ticks * scale,
        // With a narrower range, split votes would occur again and again (§9.3).
        election_timeout_ticks_max: (timeout_ticks + small(5..=15)) * scale,
    };
    let batch = Batch {
        entries_max: [1, 3, 64][small(0..=2) as usize],
        bytes_max: [1, 200, 65_536][small(0..=2) as usize],
    };
    let workload = Workload {
        clients: u16::try_from(small(1..=5)).expect("it is small"),
        operations_per_second: small(1..=60),
        reads: Ratio::new(1, 4),
        keys: small(1..=10),
    };
    let spares = u16::try_from(small(0..=2)).expect("it is small");
    let clients = ClientSettings {
        request_timeout_us: [100_000, 500_000, 500_000, 1_500_000][small(0..=3) as usize],
        retry_delay_us: [10_000, 50_000][small(0..=1) as usize],
        attempts_max: [0, 0, 0, 3][small(0..=3) as usize],
    };
    let protocol = protocol(rng);
    // Sometimes violate the clock assumptions of leases. Stale reads are then expected, but all other
    // properties must still hold.
    let trust = match trusts_clocks(&protocol) {
        false => Trust::Needless,
        true if rng.below(3) == 0 => Trust::Broken,
        true => Trust::Kept,
    };
    let clocks = (1..=replicas + spares)
        .map(|id| Clock {
            replica: ReplicaId(id),
            rate_ppm: rate(rng, trust),
            phase_us: None,
        })
        .collect();
    let store = StoreSettings {
        // The expiry is long enough for a busy client, and short enough to hit a client that is kept waiting.
        session_expiry_us: [0, 0, 0, 1_000_000][rng.below(4) as usize],
        ..StoreSettings::default()
    };
    let scenario = Scenario {
        title: format!("The adversary's world {seed}"),
        seed: Some(seed),
        replicas,
        spares,
        protocol,
        candidates_catch_up: true,
        snapshots: snapshots(rng),
        store,
        timing,
        clocks,
        network: quality(rng),
        client_network: quality(rng),
        disk: disk(rng),
        batch,
        clients,
        workload,
        ..Scenario::default()
    };
    Drawn { scenario, trust }
}

pub(super) fn quality(rng: &mut Pcg32) -> LinkQuality {
    let percent = |rng: &mut Pcg32, max: u32| match rng.below(2) {
        0 => Ratio::ZERO,
        _ => Ratio::new(rng.below(max + 1), 100),
    };
    let min_us = rng.between(0, 20_000);
    LinkQuality {
        latency: match rng.below(3) {
            0 => Latency::Fixed { us: min_us },
            1 => Latency::Uniform {
                min_us,
                max_us: min_us + rng.between(0, 60_000),
            },
            _ => Latency::LongTail {
                min_us,
                typical_us: min_us + 20_000,
                max_us: 2_000_000,
            },
        },
        loss: percent(rng, 30),
        duplication: percent(rng, 20),
        reordering: percent(rng, 30),
    }
}

pub(super) fn disk(rng: &mut Pcg32) -> DiskSettings {
    let write_latency = match rng.below(3) {
        0 => Latency::Fixed { us: 0 },
        1 => Latency::Fixed { us: 1_000 },
        _ => Latency::Uniform {
            min_us: 0,
            max_us: 50_000,
        },
    };
    DiskSettings { write_latency }
}

/// Draws protocol settings, switching each Raft extension on or off at random.
pub(super) fn protocol(rng: &mut Pcg32) -> Protocol {
    let check_quorum = rng.below(2) == 0;
    Protocol {
        pre_vote: rng.below(2) == 0,
        check_quorum,
        replication: match rng.below(2) {
            0 => ReplicationMode::Eager,
            _ => ReplicationMode::QuorumFirst,
        },
        window_messages: [1, 2, 8][rng.below(3) as usize],
        window_bytes: [1, 100, 262_144][rng.below(3) as usize],
        reads: match rng.below(5) {
            0 => ReadMode::ReadIndex { followers: false },
            1 => ReadMode::ReadIndex { followers: true },
            2 | 3 if check_quorum => ReadMode::Lease {
                drift_ppm: DRIFT_PPM,
            },
            _ => ReadMode::Log {},
        },
        uncommitted_bytes_max: [50, 1_048_576][rng.below(2) as usize],
        request_wait_us: [0, 100_000][rng.below(2) as usize],
        leader_silence_ticks_max: 0,
    }
}

/// Draws timeouts that equal the scenario's, or are much longer or shorter.
pub(super) fn timers(rng: &mut Pcg32, timing: Timing) -> Timers {
    let Timers {
        heartbeat_ticks,
        retry_ticks,
        election_timeout_ticks_min: min,
        election_timeout_ticks_max: max,
    } = timing.timers();
    let times = [1, 2, 10][rng.below(3) as usize];
    match rng.below(4) {
        0 => Timers {
            heartbeat_ticks: 1,
            retry_ticks,
            election_timeout_ticks_min: (min / 3).max(2),
            election_timeout_ticks_max: max,
        },
        _ => Timers {
            heartbeat_ticks,
            retry_ticks,
            election_timeout_ticks_min: min * times,
            election_timeout_ticks_max: max * times,
        },
    }
}

/// True if the protocol uses lease reads, which assume bounded clock drift.
pub(super) fn trusts_clocks(protocol: &Protocol) -> bool {
    matches!(protocol.reads, ReadMode::Lease { .. })
}

pub(super) fn snapshots(rng: &mut Pcg32) -> SnapshotSettings {
    SnapshotSettings {
        every_entries: [0, 5, 50][rng.below(3) as usize],
        retain_entries: [0, 3][rng.below(2) as usize],
        chunk_bytes: [20, 16_384][rng.below(2) as usize],
        ..SnapshotSettings::default()
    }
}

/// Draws a clock rate in parts per million, usually within 10% of real time. One time in eight it may be off
/// by up to 50%, unless the clocks must stay accurate enough for leases.
pub(super) fn rate(rng: &mut Pcg32, trust: Trust) -> u32 {
    let far_off = rng.below(8) == 0 && trust != Trust::Kept;
    let (slowest, fastest) = if far_off {
        (500_000, 1_500_000)
    } else {
        (SLOWEST_PPM, FASTEST_PPM)
    };
    let rate = rng.between(slowest.into(), fastest.into());
    u32::try_from(rate).expect("it is small")
}
