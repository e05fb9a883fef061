//! Times `judge --protocol course --lock-step` for students' replicas, against the lifetimes of the test files.
//!
//! ```text
//! cargo bench --bench course_lock_step -- [--threads=N] TEST-FILES-FOLDER REPLICA-FOLDER...
//! ```
//!
//! A replica's folder has a Python program named as in the course. A run that ends early, by a wrong answer or a crash,
//! counts only with the time that it reached, and one that ends in a packet storm or undecided counts with none.
//!
//! The figure in the manual is for these replicas on GitHub: pjanosky/distributed-consensus-database,
//! The0919/RAFT, Tvcz/raft, sebytremblay/raft-protocol, anthonyfong100/raft-python,
//! housecatlover/raft-starter-code, victorvalchez/proj6-Raft, Caohanwen0/raft-kvstore,
//! nic3245/RAFT-Protocol-Database and jam-khan/RAFT.

#![expect(clippy::disallowed_types, reason = "a benchmark measures real time")]

use std::path::Path;
use std::process::Command;
use std::time::Instant;
use std::{env, fs, thread};

use serde_json::Value;

const PROGRAMS: [&str; 2] = ["3700kvstore", "4730kvstore"];
/// The default of a test file's `max_packets`.
const MESSAGES_MAX: u64 = 20_000;

fn main() {
    let arguments = env::args().skip(1).filter(|argument| argument != "--bench");
    let (options, folders): (Vec<_>, Vec<_>) =
        arguments.partition(|argument| argument.starts_with("--"));
    let [tests, _, ..] = &folders[..] else {
        println!("course_lock_step: name the folder of the test files, and those of the replicas");
        return;
    };
    let tests = fs::canonicalize(tests).expect("the folder of the test files exists");
    println!(
        "{} cores\n",
        thread::available_parallelism().map_or(1, usize::from)
    );
    println!("| replica | files passed | lifetimes | lock-step | times as fast |");
    println!("|---|--:|--:|--:|--:|");
    let mut ratios = Vec::new();
    for folder in &folders[1..] {
        let begin = Instant::now();
        let results = judge(Path::new(folder), &tests, &options);
        let seconds = begin.elapsed().as_secs_f64();
        let lifetimes: f64 = results.iter().map(|result| lifetime(result, &tests)).sum();
        let passed = results
            .iter()
            .filter(|result| result["passed"] == true)
            .count();
        let (files, ratio) = (results.len(), lifetimes / seconds);
        println!(
            "| {folder} | {passed} of {files} | {lifetimes:.0} s | {seconds:.1} s | {ratio:.1} |"
        );
        ratios.push(ratio);
    }
    ratios.sort_by(f64::total_cmp);
    let median = f64::midpoint(ratios[(ratios.len() - 1) / 2], ratios[ratios.len() / 2]);
    println!("\nmedian: {median:.1} times as fast");
}

/// Returns the result of each test file.
fn judge(folder: &Path, tests: &Path, options: &[String]) -> Vec<Value> {
    let program = PROGRAMS
        .iter()
        .find_map(|name| fs::canonicalize(folder.join(name)).ok());
    // The reports and the replicas' logs stay out of the student's folder.
    let scratch = tempfile::tempdir().expect("a folder can be made");
    let output = Command::new(env!("CARGO_BIN_EXE_raftarium"))
        .current_dir(&scratch)
        .args(["judge", "--protocol", "course", "--lock-step", "--json"])
        .args(options)
        .arg(tests)
        .args(["--", "python3"])
        .arg(program.expect("the folder has a replica"))
        .output()
        .expect("the judge starts");
    assert_ne!(
        output.status.code(),
        Some(2),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    let results = serde_json::Deserializer::from_slice(&output.stdout).into_iter();
    results.map(|result| result.expect("it is JSON")).collect()
}

/// Returns the seconds of a file's lifetime that its run has covered.
fn lifetime(result: &Value, tests: &Path) -> f64 {
    let name = result["file"].as_str().expect("it has a name");
    let text = fs::read_to_string(tests.join(format!("{name}.json"))).expect("it can be read");
    let file: Value = text.parse().expect("it is JSON");
    let lifetime = file["lifetime"].as_f64().expect("it is a number");
    let messages_max = file["max_packets"].as_u64().unwrap_or(MESSAGES_MAX);
    match result["outcomes"][0]["tally"]["total_msgs"].as_u64() {
        Some(messages) if messages < messages_max => lifetime,
        Some(_) => 0.0,
        None => result["failures"][0]["at_us"]
            .as_f64()
            .map_or(0.0, |us| lifetime.min(us / 1e6)),
    }
}
