//! Tests the judge under a low limit of open files, as on macOS.

use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use super::{file, stdout, text};
use crate::example::example;
use crate::program;

/// Runs the judge in a folder of its own, after `ulimit` with these options.
fn judge(ulimit: &str, options: &str, more: &[&str]) -> Output {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("ulimit {ulimit}"));
    fs::create_dir_all(&folder).expect("a folder can be made");
    let script = format!("ulimit {ulimit} && exec \"$0\" judge {options} \"$@\"");
    let mut shell = Command::new("sh");
    shell.args(["-c", &script, program::PATH]).args(more);
    shell
        .current_dir(folder)
        .output()
        .expect("there is a shell")
}

fn assert_passes_after(ulimit: &str) {
    let options = "--lock-step --nodes 5 --seeds 8 --threads 8 --faults none --time 1 --clients 1 --wait 60 --";
    let judged = judge(ulimit, options, &[text(&example("maelstrom_node"))]);
    assert!(judged.status.success(), "{judged:?}");
}

#[test]
fn a_soft_limit_that_is_too_low_for_one_cluster_is_raised() {
    assert_passes_after("-Sn 20");
}

#[test]
fn fewer_clusters_run_under_a_low_hard_limit() {
    assert_passes_after("-n 64");
}

#[test]
fn the_limit_is_raised_for_the_networks_course_too() {
    let test = r#"{ "lifetime": 5, "replicas": 9, "requests": 1 }"#;
    let test = file("nine-replicas.json", test);
    let more = [text(&test), "--", "sh", "-c", "sleep 60"];
    let judged = judge("-Sn 24", "--protocol course --wait 1", &more);
    assert!(stdout(&judged).contains("no `hello`"), "{judged:?}");
}
