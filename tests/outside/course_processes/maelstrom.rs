//! The same service as a node of Maelstrom: `examples/maelstrom_node.rs`.

use serde_json::Value;

use super::example;
use crate::program;

/// The summary of runs with all faults, which must pass.
fn passes(options: &[&str]) -> Value {
    let judged = program::command()
        .current_dir(env!("CARGO_TARGET_TMPDIR"))
        .args([
            "judge",
            "--json",
            "--wait",
            "60",
            "--faults",
            "delay,loss,duplicate,partition,pause,kill",
        ])
        .args(options)
        .arg("--")
        .arg(example("maelstrom_node"))
        .output()
        .expect("it can be started");
    assert!(judged.status.success(), "{judged:?}");
    let summary: Value = serde_json::from_slice(&judged.stdout).expect("it is JSON");
    assert!(summary["answered"].as_u64() > Some(0), "{summary}");
    summary
}

#[test]
fn our_core_passes_in_real_time() {
    passes(&["--seeds", "1..3", "--time", "2"]);
}

#[test]
fn our_core_passes_in_lock_step_and_outlives_kills() {
    let summary = passes(&["--lock-step", "--seeds", "1..5"]);
    assert!(summary["kills"].as_u64() > Some(0), "{summary}");
}
