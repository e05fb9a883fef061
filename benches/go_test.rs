//! Compares `raftarium go-test` with `go test`, for solutions of MIT's lab, and times the judge's four parts.
//! Building is not measured.
//!
//! ```text
//! cargo bench --bench go_test -- [--seeds=N] [--threads=N] FOLDER...
//! ```
//!
//! The tests in real time mostly sleep, so all labs run them at once. The figures are for one run of every test.

#![expect(clippy::disallowed_types, reason = "a benchmark measures real time")]

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Instant;
use std::{env, thread};

use serde_json::Value;
use tempfile::TempDir;

/// The measurements of one lab in virtual time.
struct Lab {
    package: PathBuf,
    seconds: f64,
    processor_seconds: f64,
    failures: u64,
    judge_seconds: f64,
}

fn main() {
    let arguments = env::args().skip(1).filter(|argument| argument != "--bench");
    let (options, folders): (Vec<_>, Vec<_>) =
        arguments.partition(|argument| argument.starts_with("--"));
    if folders.is_empty() {
        println!("go_test: name the folders of the labs to measure");
        return;
    }
    let labs: Vec<_> = folders
        .iter()
        .map(|folder| in_virtual_time(folder, &options))
        .collect();
    let built: Vec<_> = labs.iter().map(|lab| build(&lab.package)).collect();
    let running: Vec<_> = built
        .into_iter()
        .map(|folder| thread::spawn(move || in_real_time(folder.path())))
        .collect();
    println!(
        "| lab | `go test` | `go-test` | failures | times as fast | processor time | times as fast per core | `judge` |"
    );
    println!("|---|--:|--:|--:|--:|--:|--:|--:|");
    let (mut ratios, mut ratios_per_core) = (Vec::new(), Vec::new());
    for (lab, real) in labs.iter().zip(running) {
        let (real_seconds, has_passed) = real.join().expect("the tests ran");
        let (ratio, per_core) = (
            real_seconds / lab.seconds,
            real_seconds / lab.processor_seconds,
        );
        let remark = if has_passed { "" } else { " (failed)" };
        println!(
            "| {} | {real_seconds:.0} s{remark} | {:.1} s | {} | {ratio:.0} | {:.1} s | {per_core:.0} | {:.0} s |",
            lab.package.display(),
            lab.seconds,
            lab.failures,
            lab.processor_seconds,
            lab.judge_seconds
        );
        ratios.push(ratio);
        ratios_per_core.push(per_core);
    }
    println!(
        "| median | | | | {:.0} | | {:.0} | {:.0} s |",
        median(ratios),
        median(ratios_per_core),
        median(labs.iter().map(|lab| lab.judge_seconds).collect())
    );
}

fn in_virtual_time(folder: &str, options: &[String]) -> Lab {
    // No test has this name, so the command only builds. The first call fills Go's cache.
    let no_test = ["--run=^$".to_owned()];
    go_test(folder, &no_test);
    let (_, building_seconds) = go_test(folder, &no_test);
    let (printed, total_seconds) = go_test(folder, options);
    let summary: Value = serde_json::from_str(&printed).unwrap_or_else(|_| panic!("{printed}"));
    let number = |value: &Value| value.as_f64().expect("it is a number");
    let seeds = number(&summary["seeds"]["end"]) - number(&summary["seeds"]["start"]);
    let tests = summary["tests"].as_array().expect("it is a list");
    Lab {
        package: summary["package"].as_str().expect("it is a path").into(),
        seconds: number(&summary["real_us"]) / 1e6 / seeds,
        processor_seconds: (total_seconds - building_seconds) / seeds,
        failures: tests
            .iter()
            .filter_map(|test| test["failures"].as_u64())
            .sum(),
        judge_seconds: judge_seconds(folder),
    }
}

/// Returns the time for the named tests and the 50 seeds of every part. Unlike the judge, it goes on after failures.
fn judge_seconds(folder: &str) -> f64 {
    // This test takes milliseconds, so the command only builds.
    judge(folder, "--test timeout");
    let (runs, building_seconds) = judge(folder, "--test timeout");
    assert!(runs.is_some(), "{folder} can't be judged in virtual time");
    let mut total = 0.0;
    for part in ["3A", "3B", "3C", "3D"] {
        let (mut seed, mut change) = (1, "");
        while seed <= 50
            && let (Some(runs), seconds) = judge(
                folder,
                &format!("--stage {part} --seeds {seed}..51 {change}"),
            )
        {
            assert!(runs > 0 || change.is_empty(), "{folder}: no seed was run");
            total += seconds - building_seconds;
            // This is the default, but naming it leaves the named tests out.
            (seed, change) = (seed + runs, "--latency 0");
        }
    }
    total
}

/// Returns the number of seeds that the judge has run, or `None` if the lab lacks the part, and the seconds.
fn judge(folder: &str, options: &str) -> (Option<u64>, f64) {
    let reports = TempDir::new().expect("a temporary folder can be made");
    let mut judge = Command::new(env!("CARGO_BIN_EXE_raftarium"));
    judge
        .current_dir(&reports)
        .args(["judge", "--json", "--lock-step", "--protocol=mit"]);
    judge
        .arg(Path::new(folder).canonicalize().expect("the lab exists"))
        .args(options.split_whitespace());
    let start = Instant::now();
    let output = judge.output().expect("the judge starts");
    let ladder: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
    (
        ladder["stages"][0]["runs"].as_u64(),
        start.elapsed().as_secs_f64(),
    )
}

/// Returns the output of `go-test`, and its processor time in seconds.
fn go_test(folder: &str, options: &[String]) -> (String, f64) {
    let mut shell = Command::new("sh");
    shell.args([
        "-c",
        r#""$0" go-test --json "$@" 2>&1; LC_ALL=C; times >&2"#,
    ]);
    shell
        .args([env!("CARGO_BIN_EXE_raftarium"), folder])
        .args(options);
    let output = shell.output().expect("there is a shell");
    let seconds = |time: &str| {
        let (minutes, seconds) = time.strip_suffix('s')?.split_once('m')?;
        Some(minutes.parse::<f64>().ok()? * 60.0 + seconds.parse::<f64>().ok()?)
    };
    let total: Option<f64> = String::from_utf8_lossy(&output.stderr)
        .split_whitespace()
        .map(seconds)
        .sum();
    (
        String::from_utf8_lossy(&output.stdout).into(),
        total.expect("the shell prints times"),
    )
}

/// Builds the tests for real time, into a temporary folder.
fn build(package: &Path) -> TempDir {
    let folder = TempDir::new().expect("a temporary folder can be made");
    let package = package.canonicalize().expect("the package exists");
    let mut go = Command::new("go");
    go.current_dir(&package).env("GOPROXY", "off");
    go.args(["test", "-c", "-vet=off", "-o"])
        .arg(folder.path().join("tests"));
    if !package
        .ancestors()
        .any(|above| above.join("go.mod").exists())
    {
        go.env("GO111MODULE", "off");
        // Relative imports work only outside the GOPATH, and all others only inside.
        if go.output().is_ok_and(|output| !output.status.success()) {
            go.env("GOPATH", package.ancestors().nth(2).unwrap_or(&package));
        }
    }
    assert!(go.status().is_ok_and(|status| status.success()), "{go:?}");
    folder
}

/// Returns the seconds that the tests take, and true if they pass.
fn in_real_time(folder: &Path) -> (f64, bool) {
    let mut tests = Command::new(folder.join("tests"));
    tests
        .arg("-test.timeout=20m")
        .current_dir(folder)
        .env("TMPDIR", folder);
    let start = Instant::now();
    let status = tests.stdout(Stdio::null()).stderr(Stdio::null()).status();
    (
        start.elapsed().as_secs_f64(),
        status.expect("the tests start").success(),
    )
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[(values.len() - 1) / 2].midpoint(values[values.len() / 2])
}
