//! Tests that a command that was printed to repeat a run keeps repeating that run.

use raftarium_judge::Settings;
use serde_json::json;

use super::{run, store};

/// Returns a checksum of everything that the judge decided in a run with kills and traffic between replicas.
fn checksum(settings: &Settings) -> u64 {
    let mut store = store();
    let mut run = run(settings, |node, message| {
        if message["body"]["key"].is_null() {
            return vec![json!({ "disk": "sync" })];
        }
        let peer = format!("n{}", (node + 1) % settings.nodes + 1);
        let mut lines = store(node, message);
        lines.push(json!({ "dest": peer, "body": { "type": "append", "term": 1 } }));
        lines
    });
    // The checksums are older than this field's JSON, and `asked` has the same facts.
    for operation in &mut run.operations {
        operation.request = None;
    }
    let faults = run
        .faults
        .iter()
        .map(|fault| (fault.kind, &fault.nodes, fault.from_us, fault.until_us));
    let faults: Vec<_> = faults.collect();
    let decided = json!([run.messages, faults, run.operations, run.end_us]).to_string();
    decided.bytes().fold(0, |sum: u64, byte| {
        sum.wrapping_mul(31).wrapping_add(byte.into())
    })
}

/// The expected checksums were recorded with commit 460c815, before the judge had scripts.
#[test]
fn without_scripts_a_seed_gives_the_run_that_it_always_gave() {
    let checksums = [1, 2, 3, 4].map(|seed| {
        let mut settings = Settings::new(seed);
        settings.allowed = settings.allowed.without_scripts();
        settings.allowed.duplicate = seed > 2;
        settings.nodes = if seed % 2 == 1 { 3 } else { 5 };
        checksum(&settings)
    });
    assert_eq!(
        checksums,
        [
            15_081_966_644_658_437_424,
            4_709_073_493_529_917_868,
            12_324_341_992_879_264_286,
            15_026_426_546_271_482_656
        ]
    );
}
