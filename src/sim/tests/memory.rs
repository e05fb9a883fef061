//! Tests that a world stays within its memory budget however long it runs. After ten million events it must
//! use no more than `src/sim/lib.rs` states.
//!
//! The tests measure the process's memory as reported by the operating system, so they include anything that
//! the simulator's own estimate misses. By default they run too few events to be conclusive. The full run
//! takes a few minutes:
//!
//! ```text
//! EVENTS=10000000 cargo test --release --package raftarium-sim --test memory -- --nocapture
//! ```

#![cfg(not(target_family = "wasm"))]
#![cfg(target_os = "linux")]

use std::process::Command;

use raftarium_raft::ReplicaId;
use raftarium_sim::Timeline;
use raftarium_sim::action::{Action, Target};
use raftarium_sim::ratio::Ratio;
use raftarium_sim::scenario::{
    ClientSettings, Latency, LinkQuality, Protocol, ReadMode, Scenario, SnapshotSettings,
    TimedAction, Workload,
};

const MEBIBYTE: u64 = 1024 * 1024;
/// The memory budget of a world of five replicas and its history, with the default settings.
const BUDGET_BYTES: u64 = 256 * MEBIBYTE;

/// The variable that names the only world which a child process runs.
const ONLY_WORLD: &str = "RAFTARIUM_ONLY_WORLD";

fn events() -> u64 {
    let asked = std::env::var("EVENTS").ok();
    asked.map_or(1_000_000, |events| events.parse().expect("a number"))
}

/// Returns the process's current resident memory in bytes.
fn resident_bytes() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").expect("this is Linux");
    let line = status.lines().find(|line| line.starts_with("VmRSS:"));
    let kibibytes = line.and_then(|line| line.split_whitespace().nth(1));
    kibibytes
        .expect("it stands there")
        .parse::<u64>()
        .expect("a number")
        * 1024
}

/// Runs a world as the page does at full speed, and returns the process's peak memory use in each tenth of
/// the run.
fn run(name: &str, scenario: Scenario, events: u64) -> Vec<u64> {
    scenario.validate().expect("a valid scenario");
    let mut timeline = Timeline::new(scenario, 7);
    let mut tenths = Vec::new();
    for tenth in 1..=10 {
        let mut most = 0;
        while timeline.world().events() < events * tenth / 10 {
            for _ in 0..10_000 {
                timeline.step().expect("nothing breaks");
            }
            timeline.take_notices();
            most = most.max(resident_bytes());
        }
        tenths.push(most);
    }
    assert_eq!(timeline.world().violation(), None);
    let counters = timeline.world().counters();
    let mebibytes: Vec<u64> = tenths.iter().map(|bytes| bytes / MEBIBYTE).collect();
    println!(
        "{name}: {events} events, {} s, {} entries; MiB in each tenth: {mebibytes:?}; counted: {:?}",
        timeline.world().now_us() / 1_000_000,
        counters.committed_entries,
        timeline.weight(),
    );
    tenths
}

/// Runs the scenario and asserts that its peak memory use stays within the budget.
fn keeps_budget(name: &str, scenario: Scenario, events: u64) {
    let Ok(only_world) = std::env::var(ONLY_WORLD) else {
        return run_in_own_process(name);
    };
    if only_world == name {
        let tenths = run(name, scenario, events);
        let most = tenths.iter().max().expect("there are ten");
        assert!(*most <= BUDGET_BYTES, "{name}: {} MiB", most / MEBIBYTE);
    }
}

/// Starts these tests again for one world. The allocator keeps freed memory for each thread, so in a shared process,
/// the memory of earlier worlds would count too.
fn run_in_own_process(name: &str) {
    let output = Command::new(std::env::current_exe().expect("the tests have a file"))
        .arg("--show-output")
        .env(ONLY_WORLD, name)
        .env_remove("RUST_TEST_NOCAPTURE")
        .output()
        .expect("the tests can be started");
    let printed = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{printed}");
    let figures = printed.lines().find(|line| line.starts_with(name));
    println!("{}", figures.expect("the world has run"));
}

fn at(at_us: u64, action: Action) -> TimedAction {
    TimedAction { at_us, action }
}

/// Returns a scenario with as many operations as five replicas can handle, most of them puts.
fn busy() -> Scenario {
    Scenario {
        workload: Workload {
            clients: 100,
            operations_per_second: 3_000,
            reads: Ratio::new(1, 10),
            keys: 1_000,
        },
        ..Scenario::default()
    }
}

#[test]
fn a_busy_world_keeps_its_budget() {
    keeps_budget("busy", busy(), events());
}

/// A light workload, at the pace at which a user would watch the page, also stays within the budget.
#[test]
fn a_calm_world_keeps_its_budget() {
    let scenario = Scenario {
        workload: Workload {
            clients: 8,
            operations_per_second: 100,
            ..Workload::default()
        },
        ..Scenario::default()
    };
    keeps_budget("calm", scenario, events());
}

/// After one second, crashes and an isolated leader leave no quorum. No request can succeed from then on, so
/// clients keep sending requests and giving up.
#[test]
fn a_world_without_a_quorum_keeps_its_budget() {
    for reads in [ReadMode::ReadIndex { followers: true }, ReadMode::Log {}] {
        let mut scenario = busy();
        scenario.workload.reads = Ratio::new(1, 2);
        scenario.protocol.reads = reads;
        scenario.clients = ClientSettings {
            attempts_max: 1,
            ..ClientSettings::default()
        };
        // R1 stays leader and does not notice that it has no followers.
        let leader = Target::Replica(ReplicaId(1));
        scenario.actions = vec![
            at(50_000, Action::TimeOut { replica: leader }),
            at(1_000_000, Action::Isolate { replica: leader }),
            at(1_000_000, Action::crash(ReplicaId(2))),
            at(1_000_000, Action::crash(ReplicaId(3))),
            at(1_000_000, Action::crash(ReplicaId(4))),
        ];
        keeps_budget(&format!("no quorum, {reads:?}"), scenario, events() / 2);
    }
}

/// Messages wait indefinitely, both at a paused replica and in a clogged link.
#[test]
fn a_world_in_which_messages_wait_keeps_its_budget() {
    let mut scenario = busy();
    scenario.snapshots = SnapshotSettings {
        every_entries: 1_000,
        ..SnapshotSettings::default()
    };
    let (r4, r5) = (Target::Replica(ReplicaId(4)), Target::Replica(ReplicaId(5)));
    scenario.actions = vec![
        at(
            50_000,
            Action::TimeOut {
                replica: ReplicaId(1).into(),
            },
        ),
        at(1_000_000, Action::Pause { replica: r4 }),
        at(
            1_000_000,
            Action::Clog {
                from: ReplicaId(1).into(),
                to: r5,
                both: true,
            },
        ),
    ];
    keeps_budget("waiting", scenario, events() / 2);
}

/// Elections happen constantly, and most of the entries that leaders append are lost.
#[test]
fn a_world_of_many_terms_keeps_its_budget() {
    let mut scenario = busy();
    scenario.protocol = Protocol::default();
    scenario.network = LinkQuality {
        latency: Latency::Uniform {
            min_us: 1_000,
            max_us: 120_000,
        },
        loss: Ratio::new(1, 3),
        duplication: Ratio::new(1, 10),
        reordering: Ratio::new(1, 10),
    };
    keeps_budget("many terms", scenario, events() / 2);
}
