//! Runs one check in a process of its own, so that the check's processor time can be counted.

use std::fs::{self, File};
use std::io;
use std::path::PathBuf;
use std::process::{Command, ExitCode, ExitStatus};

use super::{CHECKS, Check, filter, wide};
use crate::chromium;
use crate::process::{self, Failure, Outcome, target};

/// The options of the hidden command that `cargo xtask test` starts for each check.
#[derive(clap::Args)]
pub(crate) struct Options {
    name: String,
    /// Show the output of the check's commands only if one fails
    #[arg(long)]
    quiet: bool,
    /// The first seed of the checks that take new seeds
    #[arg(long)]
    seed: u64,
    /// The arguments for Playwright
    #[arg(last = true)]
    filter: Vec<String>,
}

/// Runs a check with its output on the terminal. True if it passes.
pub(super) fn spawn_openly(check: &Check, filter: &[String]) -> bool {
    let mut options = vec!["--"];
    options.extend(filter.iter().map(String::as_str));
    spawn(check, &options)
}

/// Runs a check with its output in `target/checks`. True if it passes.
pub(super) fn spawn_quietly(check: &Check) -> bool {
    spawn(check, &["--quiet"])
}

/// Returns the file with the output of a check that ran quietly.
pub(super) fn log_of(check: &Check) -> PathBuf {
    target().join(format!("checks/{}.log", check.name))
}

fn spawn(check: &Check, options: &[&str]) -> bool {
    let mut xtask = Command::new(process::this_program());
    xtask.args([
        "check",
        check.name,
        "--seed",
        &wide::first_seed().to_string(),
    ]);
    let status = xtask.args(options).envs(chromium::variables()).status();
    // Status 1 is a failure that the process has reported itself.
    match status {
        Ok(status) if matches!(status.code(), Some(0 | 1)) => return status.success(),
        Ok(status) => check.report(&format!("FAILED: xtask ended with {status}")),
        Err(error) => check.report(&format!("FAILED: cannot run xtask ({error})")),
    }
    false
}

/// Runs a check in this process, and prints its line of the results.
#[expect(
    clippy::disallowed_types,
    reason = "a check takes real time, not a world's"
)]
pub(crate) fn run(options: &Options) -> ExitCode {
    let check = CHECKS.iter().find(|check| check.name == options.name);
    let check = check.expect("only xtask starts this command");
    wide::FIRST_SEED.get_or_init(|| options.seed);
    filter::FILTER.get_or_init(|| options.filter.clone());
    let start = std::time::Instant::now();
    let outcome = if options.quiet {
        run_quietly(check)
    } else {
        run_openly(check)
    };
    let processor = processor_seconds().map(|seconds| format!(" ({seconds} s of processor time)"));
    let seconds = start.elapsed().as_secs();
    let times = format!("{seconds} s{}", processor.unwrap_or_default());
    match outcome {
        Ok(()) => {
            check.report(&format!("ok, {times}"));
            ExitCode::SUCCESS
        }
        Err(failure) => {
            check.report(&format!("FAILED, {times}\nerror: {failure}"));
            ExitCode::FAILURE
        }
    }
}

fn run_openly(check: &Check) -> Outcome {
    for mut command in (check.commands)()? {
        println!("$ {}", process::line(&command));
        process::outcome(wait_for(&mut command), &command)?;
    }
    Ok(())
}

fn run_quietly(check: &Check) -> Outcome {
    let commands = (check.commands)()?;
    let path = log_of(check);
    let folder = path.parent().expect("a log is in a folder");
    let failure = |error| Failure::file(&path, &error);
    let log = fs::create_dir_all(folder).and_then(|()| File::create(&path));
    let log = log.map_err(failure)?;
    for mut command in commands {
        // Colours would hide the numbers of tests.
        command.env_remove("FORCE_COLOR");
        command.stdout(log.try_clone().map_err(failure)?);
        command.stderr(log.try_clone().map_err(failure)?);
        process::outcome(wait_for(&mut command), &command).inspect_err(|_| {
            let output = fs::read(&path).unwrap_or_default();
            println!("{}", String::from_utf8_lossy(&output));
        })?;
    }
    Ok(())
}

/// Runs a command to completion. Meanwhile this process adopts and waits for the command's orphans, because the
/// processor time of a browser's helper processes would otherwise not be counted.
#[cfg(target_os = "linux")]
fn wait_for(command: &mut Command) -> io::Result<ExitStatus> {
    use std::os::unix::process::ExitStatusExt;

    use rustix::process::{Pid, WaitOptions, getpid, set_child_subreaper, wait};

    // Without the permission to adopt, only the count suffers.
    let _ = set_child_subreaper(Some(getpid()));
    let child = Pid::from_child(&command.spawn()?);
    loop {
        if let Some((ended, status)) = wait(WaitOptions::empty())?
            && ended == child
        {
            return Ok(ExitStatus::from_raw(status.as_raw()));
        }
    }
}

#[cfg(not(target_os = "linux"))]
fn wait_for(command: &mut Command) -> io::Result<ExitStatus> {
    command.status()
}

/// Returns the processor time of this process and of the descendants that have ended. Only Linux reports it.
pub(super) fn processor_seconds() -> Option<u64> {
    let stat = fs::read_to_string("/proc/self/stat").ok()?;
    // These are the fields utime, stime, cutime and cstime of proc_pid_stat(5), in hundredths of a second.
    let fields = stat.rsplit_once(") ")?.1.split(' ').skip(11).take(4);
    let ticks: Option<u64> = fields.map(|field| field.parse::<u64>().ok()).sum();
    Some(ticks?.div_ceil(100))
}
