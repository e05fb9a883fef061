//! A `kv::Node` as a node of Maelstrom: `examples/maelstrom_node.rs`.

use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::example::example;
use crate::program;

const FAULTS: &str = "delay,loss,duplicate,partition,pause,kill";

/// Returns the summary of runs that must pass.
fn passes(options: &[&str]) -> Value {
    let folder = tempfile::tempdir().expect("a folder can be made");
    let judged = program::command()
        .current_dir(&folder)
        .args(["judge", "--json", "--wait", "60"])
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
fn our_core_passes_in_lock_step_and_outlives_kills() {
    let summary = passes(&["--faults", FAULTS, "--lock-step", "--seeds", "1..3"]);
    assert!(summary["kills"].as_u64() > Some(0), "{summary}");
}

#[test]
fn our_core_passes_every_stage() {
    let folder = tempfile::tempdir().expect("a folder can be made");
    let judged = program::command()
        .current_dir(&folder)
        .args(["judge", "--stage", "all", "--lock-step", "--seed", "1"])
        .args(["--wait", "60", "--"])
        .arg(example("maelstrom_node"))
        .output()
        .expect("it can be started");
    let printed = program::stdout(&judged);
    assert!(printed.contains("messages per commit"), "{printed}");
    assert!(
        printed.contains("all 7 stages pass with seed 1 only"),
        "{judged:?}"
    );
}

/// With this seed, a follower applies several intervals of entries in one step.
#[test]
fn our_core_keeps_its_log_short_after_a_large_batch() {
    let folder = tempfile::tempdir().expect("a folder can be made");
    let judged = program::command()
        .current_dir(&folder)
        .args(["judge", "--stage", "snapshots", "--seed", "198"])
        .args(["--lock-step", "--wait", "60", "--"])
        .arg(example("maelstrom_node"))
        .output()
        .expect("it can be started");
    assert!(judged.status.success(), "{judged:?}");
}

#[test]
fn our_core_passes_the_strict_test_with_snapshots() {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("strict-node.html");
    let report = path.to_str().expect("it is UTF-8");
    let _ = fs::remove_file(&path);
    passes(&["--strict", "--lock-step", "--seed", "1", "--out", report]);
    let report = fs::read_to_string(path);
    assert!(
        report
            .expect("it is written")
            .contains(r#""snapshot":true"#)
    );
}

mod real_time {
    use super::*;

    #[test]
    #[ignore = "depends on real time"]
    fn our_core_passes_in_real_time() {
        passes(&["--faults", FAULTS, "--seeds", "1..3", "--time", "2"]);
    }
}
