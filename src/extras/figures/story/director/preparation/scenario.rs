//! Chooses the simulator's settings for a story.
//!
//! While a story is performed, time stands still: a disk writes at once, and a leader sends whenever it is ticked. A
//! reader may then take the cluster over, and time begins to pass. So the scenario also schedules actions for that
//! moment, which restore the usual settings.

use raftarium_sim::action::Action;
use raftarium_sim::scenario::{
    DiskSettings, Latency, Protocol, ReadMode, Rules, Scenario, SnapshotSettings, TimedAction,
    Workload,
};

use crate::story::Bugs;
use crate::story::grammar::Statement;
use crate::story::script::Script;

/// A message of this size holds any log or snapshot of a story.
const AMPLE_BYTES: u32 = 1 << 20;

/// Adds the story's `pre-vote:` and `check-quorum:` to a protocol.
pub(in crate::story) fn with_settings(protocol: Protocol, script: &Script) -> Protocol {
    Protocol {
        pre_vote: script.has_pre_vote,
        check_quorum: script.checks_quorum,
        ..protocol
    }
}

/// Returns a cluster in which nothing takes time, and whose timed actions restore the usual settings after the story.
pub(super) fn for_script(script: &Script, clients: u16, bugs: Bugs) -> Scenario {
    let usual = Scenario::default();

    let has_bugs = bugs == Bugs::On && script.rules.iter().any(|rule| rule.name.is_bug());
    let loses_data = script.has(|it| matches!(it, Statement::Lose(_)));
    let count = |count| u16::try_from(count).expect("a story has few replicas");
    Scenario {
        title: text!(title).into(),
        replicas: count(script.names.len() - script.spares),
        spares: count(script.spares),
        // A bug often breaks a property long before it does the harm that the author means to show. An
        // empty list lets no broken property stop the run.
        stopped_by: (has_bugs || loses_data).then(Vec::new),
        workload: Workload {
            clients: usual.workload.clients + clients,
            ..usual.workload
        },
        // These are always the next events due, so no delivery or tick of the director's advances the time.
        actions: restoring_actions(script, &usual),
        ..instant_scenario()
    }
}

/// Returns the settings with which replicas and disks react at once.
fn instant_scenario() -> Scenario {
    let usual = Scenario::default();
    let mut scenario = Scenario {
        disk: DiskSettings {
            write_latency: Latency::Fixed { us: 0 },
        },
        // A replica that does not lead turns every request away at once.
        protocol: Protocol {
            reads: ReadMode::ReadIndex { followers: false },
            request_wait_us: 0,
            leader_silence_ticks_max: 1,
            ..usual.protocol
        },
        // A snapshot replaces all the entries that it covers, and travels in one message.
        snapshots: SnapshotSettings {
            retain_entries: 0,
            catch_up_bytes: 0,
            chunk_bytes: AMPLE_BYTES,
            ..usual.snapshots
        },
        ..usual
    };
    // A leader sends at every tick, and all its entries fit into one message.
    scenario.timing.heartbeat_ticks = 1;
    scenario.batch.bytes_max = AMPLE_BYTES;
    scenario
}

/// Returns the actions that restore the usual settings when time begins to pass.
fn restoring_actions(script: &Script, usual: &Scenario) -> Vec<TimedAction> {
    let actions = [
        Action::SetTiming {
            replica: None,
            timing: usual.timing.timers(),
        },
        Action::SetDisk {
            replica: None,
            disk: usual.disk,
        },
        Action::SetProtocol {
            replica: None,
            protocol: with_settings(usual.protocol, script),
        },
        Action::SetSnapshots {
            snapshots: usual.snapshots,
        },
        Action::SetWorkload {
            workload: usual.workload,
        },
    ];
    actions
        .map(|action| TimedAction {
            at_us: Rules::LIVE_US,
            action,
        })
        .into()
}
