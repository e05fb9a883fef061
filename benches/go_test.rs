//! Compares `raftarium go-test` with `go test`, for solutions of MIT's lab, and times the judge's four parts.
//! Building is not measured.
//!
//! ```text
//! cargo bench --bench go_test -- [--seeds=N] [--threads=N] FOLDER...
//! ```
//!
//! The figures are for one run of every test. A test that fails in real time is left out. One that lacks a verdict for a
//! seed counts with its real time on both sides. The tests in real time mostly sleep, so all labs run them at once.
//! The judge uses all cores.
//!
//! The figure in the manual is for these solutions on GitHub, whose first three use the tester of 2026:
//! HungUnicorn/6.5840-labs, HowardRao/MIT-6.5840-Lab-Implementation, MichaelHart23/6.5840-2026-spring,
//! dqkqd/6.5840-golabs-2025, siyaoL1/FT-KV-Store, Andrew-wong-ty/6.5840, INnoVationv2/6.5840,
//! ColorsWind/6.824-LABS-2022, YakultGo/6.824 and Jyjays/MIT-6.5840.

#![expect(clippy::disallowed_types, reason = "a benchmark measures real time")]

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::time::Instant;
use std::{env, fs, thread};

use serde_json::Value;
use tempfile::TempDir;

/// The source of a peer's process in the lab of 2026, as seen from the Raft's folder.
const DAEMON: &str = "../main/raft1d.go";

/// The seconds of each test in real time, or `None` if it has failed.
type RealTimes = BTreeMap<String, Option<f64>>;

/// The measurements of one lab in virtual time. The seconds are for one seed.
struct Virtual {
    seconds: f64,
    processor_seconds: f64,
    failures: f64,
}

fn main() {
    let arguments = env::args().skip(1).filter(|argument| argument != "--bench");
    let (options, folders): (Vec<_>, Vec<_>) =
        arguments.partition(|argument| argument.starts_with("--"));
    if folders.is_empty() {
        println!("go_test: name the folders of the labs to measure");
        return;
    }
    let built: Vec<_> = folders
        .iter()
        .map(|folder| build(&package_in(folder)))
        .collect();
    let running: Vec<_> = built
        .into_iter()
        .map(|folder| thread::spawn(move || in_real_time(folder.path())))
        .collect();
    let real: Vec<_> = running
        .into_iter()
        .map(|lab| lab.join().expect("the tests ran"))
        .collect();
    println!(
        "{} cores\n",
        thread::available_parallelism().map_or(1, usize::from)
    );
    println!(
        "| lab | tests | `go test` | `go-test` | failed runs | times as fast | per core | `judge` | failed runs |"
    );
    println!("|---|--:|--:|--:|--:|--:|--:|--:|--:|");
    let (mut ratios, mut ratios_per_core, mut judge_times) = (Vec::new(), Vec::new(), Vec::new());
    for (folder, tests) in folders.iter().zip(real) {
        let Virtual {
            seconds,
            processor_seconds,
            failures,
        } = in_virtual_time(folder, &options, tests.clone());
        let real_seconds: f64 = tests.values().flatten().sum();
        let (ratio, per_core) = (real_seconds / seconds, real_seconds / processor_seconds);
        let judged = judge_all(folder).map_or("no part D |".into(), |(seconds, failures)| {
            judge_times.push(seconds);
            format!("{seconds:.0} s | {failures}")
        });
        let (compared, all) = (tests.values().flatten().count(), tests.len());
        println!(
            "| {folder} | {compared} of {all} | {real_seconds:.0} s | {seconds:.1} s | {failures} | {ratio:.0} | {per_core:.0} | {judged} |"
        );
        ratios.push(ratio);
        ratios_per_core.push(per_core);
    }
    let [ratio, per_core, seconds] = [ratios, ratios_per_core, judge_times].map(median);
    println!("| median | | | | | {ratio:.0} | {per_core:.0} | {seconds:.0} s | |");
}

/// Returns the folder of a lab's Raft. It also fills Go's cache, and panics if `go-test` refuses the lab.
fn package_in(folder: &str) -> PathBuf {
    let (printed, _) = go_test(
        folder,
        &["--run=InitialElection".into(), "--seeds=1".into()],
    );
    parsed(&printed)["package"]
        .as_str()
        .expect("it is a path")
        .into()
}

fn in_virtual_time(folder: &str, options: &[String], mut tests: RealTimes) -> Virtual {
    // No test has this name, so the command only builds.
    let (_, building_seconds) = go_test(folder, &["--run=^$".into()]);
    let mut unjudged_seconds = 0.0;
    loop {
        let names: Vec<&str> = tests
            .iter()
            .filter_map(|(name, seconds)| seconds.and(Some(name.as_str())))
            .collect();
        let pattern = format!("--run=^({})$", names.join("|"));
        let (printed, total_seconds) = go_test(folder, &[options, &[pattern]].concat());
        let summary = parsed(&printed);
        let number = |value: &Value| value.as_f64().expect("it is a number");
        let seeds = number(&summary["seeds"]["end"]) - number(&summary["seeds"]["start"]);
        let rows = summary["tests"].as_array().expect("it is a list");
        let incomplete: Vec<_> = rows
            .iter()
            .filter(|row| number(&row["runs"]) - number(&row["undecided"]) < seeds)
            .collect();
        if incomplete.is_empty() {
            return Virtual {
                seconds: number(&summary["real_us"]) / 1e6 / seeds + unjudged_seconds,
                processor_seconds: (total_seconds - building_seconds) / seeds + unjudged_seconds,
                failures: rows.iter().map(|row| number(&row["failures"])).sum(),
            };
        }
        for row in incomplete {
            let name = row["name"].as_str().expect("it is a name");
            eprintln!("{folder}: {name} lacks a verdict in virtual time");
            unjudged_seconds += tests
                .remove(name)
                .flatten()
                .expect("it has passed in real time");
        }
    }
}

/// Returns the seconds and the failures of the named tests and the 50 seeds of every part, or `None` if the lab has no
/// part D. Unlike the judge, it goes on after failures.
fn judge_all(folder: &str) -> Option<(f64, usize)> {
    // This test takes milliseconds, so the command only builds.
    let (first, _) = judge(folder, "--test timeout");
    assert!(first.status.success(), "{first:?}");
    let (_, building_seconds) = judge(folder, "--test timeout");
    if judge(folder, "--test snapshot-is-sent").0.status.code() == Some(2) {
        return None;
    }
    let (mut total, mut failures) = (0.0, 0);
    for part in ["3A", "3B", "3C", "3D"] {
        let (mut seed, mut change) = (1, "");
        while seed <= 50 {
            let (output, seconds) = judge(
                folder,
                &format!("--stage {part} --seeds {seed}..51 {change}"),
            );
            let ladder: Value =
                serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
            let result = &ladder["stages"][0];
            let runs = result["runs"].as_u64().expect("it is a number");
            assert!(runs > 0 || change.is_empty(), "{folder}: no seed was run");
            total += seconds - building_seconds;
            failures += result["failures"].as_array().map_or(0, Vec::len);
            // This is the default, but naming it leaves the named tests out.
            (seed, change) = (seed + runs, "--latency 0");
        }
    }
    Some((total, failures))
}

/// Returns the judge's output, and its seconds.
fn judge(folder: &str, options: &str) -> (Output, f64) {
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
    (output, start.elapsed().as_secs_f64())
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
    // The tester of 2026 starts this program, which it finds from the last `src` in its working folder.
    let programs = folder.path().join("src/main");
    fs::create_dir_all(&programs).expect("the folder can be made");
    if package.join(DAEMON).exists() {
        let mut go = Command::new("go");
        go.current_dir(&package).env("GOPROXY", "off");
        go.args(["build", "-o"]).arg(programs).arg(DAEMON);
        assert!(go.status().is_ok_and(|status| status.success()), "{go:?}");
    }
    folder
}

/// Runs each test in a process of its own, so that a panic ends no other test.
fn in_real_time(folder: &Path) -> RealTimes {
    let tests = |option: &str| {
        let mut tests = Command::new(folder.join("tests"));
        tests
            .args(["-test.timeout=150s", option])
            .current_dir(folder.join("src"))
            .env("TMPDIR", folder)
            .stderr(Stdio::null());
        tests
    };
    let time = |name: &str| {
        let start = Instant::now();
        let status = tests(&format!("-test.run=^{name}$"))
            .stdout(Stdio::null())
            .status();
        let has_passed = status.expect("the test starts").success();
        (
            name.into(),
            has_passed.then(|| start.elapsed().as_secs_f64()),
        )
    };
    let list = tests("-test.list=^Test")
        .output()
        .expect("the tests start")
        .stdout;
    String::from_utf8_lossy(&list)
        .lines()
        .filter(|line| line.starts_with("Test"))
        .map(time)
        .collect()
}

fn parsed(printed: &str) -> Value {
    serde_json::from_str(printed).unwrap_or_else(|_| panic!("{printed}"))
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).map_or(f64::NAN, |upper| {
        upper.midpoint(values[(values.len() - 1) / 2])
    })
}
