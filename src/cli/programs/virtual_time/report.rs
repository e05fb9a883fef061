//! Runs a program in virtual time, and separates the reports of `runtime/reports.go` from the program's own output.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, BufRead, BufReader, Read};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use serde::Serialize;

use super::variables::Variables;

const MARKER: &[u8] = b"\x1eraftarium\t";
/// Longer lines of output are read in pieces.
const LINE_BYTES_MAX: u64 = 1 << 16;
/// The interval at which a running program's caller is asked whether to cancel it.
const CANCEL_INTERVAL: Duration = Duration::from_millis(100);
/// The maximum number of paths that are remembered.
const FILES_MAX: usize = 1_000;

/// The reason for which a program was ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Stop {
    /// Every goroutine is blocked, and no timer is set.
    Deadlock,
    /// The virtual clock has reached the timeout.
    Timeout,
    /// The virtual clock stood still for 3 s of processor time.
    Stuck,
    /// The program has used up its processor time.
    Processor,
    /// The program keeps more than 1 GiB.
    Memory,
    /// The program starts a process, opens a socket, sends a signal or waits for a pipe.
    Outside,
    /// The program calls `testing.Benchmark`.
    Benchmark,
    /// The program was killed at its limit in real time. The runtime's own limits miss a blocked system call.
    RealTime,
}

/// Something that has happened in a run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Event {
    /// A check of the test has failed.
    Failed,
    /// The program has ended with a panic or a fatal error.
    Panicked,
    /// The exit or panic of one group of goroutines has ended the whole program.
    GroupExited,
    /// The package `testing` has noticed a data race.
    Raced,
    Skipped,
    /// The test has subtests, but none matches the pattern.
    Unmatched,
    /// The program has read its processor time.
    Measured,
}

/// A difference from a real run that can make a correct test fail.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Distortion {
    /// A loop was slowed down. It may be a long computation, which would have ended soon in real time.
    BusyLoop,
    /// The program has read its processor time, which is unrelated to the virtual clock.
    ProcessorTime,
    /// The program has looked for this file, which is missing only in the copy of its folder.
    MissingFile(String),
    /// Work has taken longer than on a usual machine.
    SlowMachine,
    /// Servers have shared a package variable, of which processes would each have a copy.
    SharedVariable,
}

/// The state and the stack that several goroutines may share.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Place {
    /// `running`, `runnable`, `spinning`, or Go's name of the reason to wait.
    pub(crate) state: String,
    /// The program's own lines, as `FILE:LINE`, the innermost first.
    pub(crate) lines: Vec<String>,
}

/// The goroutines at one place.
#[derive(Default)]
pub(crate) struct Group {
    pub(crate) count: u64,
    pub(crate) waited_us_max: u64,
}

/// Everything that the runtime has reported about a run.
#[derive(Default)]
pub(crate) struct Report {
    pub(crate) stop: Option<Stop>,
    /// The goroutines at the stop.
    pub(crate) goroutines: BTreeMap<Place, Group>,
    /// The lines of the loops that were slowed down because they spin.
    pub(crate) busy_loops: BTreeSet<String>,
    /// The line in a third-party module that was running at the stop.
    pub(crate) library: Option<String>,
    events: BTreeSet<Event>,
    /// True if the next failure only announces a data race, and is not one of the test's checks.
    is_announcing_race: bool,
    /// The first difference from a real run, unless the test had failed before it.
    pub(crate) distortion: Option<Distortion>,
    pub(crate) variables: Variables,
    /// The names that `-test.list` has found.
    pub(crate) tests: Vec<String>,
    /// The relative paths that the program has looked for, until the test failed.
    pub(crate) files: BTreeSet<String>,
    /// The real processor time, in steps of 100 ms.
    pub(crate) processor_us: u64,
    /// The virtual time that work has taken, in all goroutines together.
    pub(crate) work_us: u64,
    pub(crate) elapsed_us: u64,
    /// A hash of the final clock and random streams. It is `None` if the process was killed.
    pub(crate) fingerprint: Option<u64>,
}

impl Report {
    /// Runs a command to its end, or kills it once `is_cancelled` or after the real time `limit`. `output` gets each
    /// line that the program prints, with the report so far.
    pub(crate) fn of(
        mut command: Command,
        limit: Duration,
        is_cancelled: impl Fn() -> bool + Send,
        mut output: impl FnMut(&[u8], &Self) -> io::Result<()>,
    ) -> io::Result<(Self, ExitStatus)> {
        let starting = crate::work::lock_starts();
        let (reader, writer) = io::pipe()?;
        command
            .stdin(Stdio::null())
            .stdout(writer.try_clone()?)
            .stderr(writer);
        let mut child = command.spawn()?;
        drop(starting);
        // The command holds the pipe open.
        drop(command);
        let (sender, is_complete) = mpsc::channel();
        let is_paused = &AtomicBool::new(false);
        let (report, is_overdue) = thread::scope(|scope| {
            let child = &mut child;
            let watcher =
                scope.spawn(move || watch(child, &is_complete, limit, is_paused, is_cancelled));
            let report = Self::read(BufReader::new(reader), |line, report| {
                // A pager may hold up the output for as long as its user reads.
                is_paused.store(true, Ordering::Relaxed);
                output(line, report)?;
                is_paused.store(false, Ordering::Relaxed);
                Ok(())
            });
            // A program that has only closed its output must still be watched.
            if !matches!(
                &report,
                Ok(Self {
                    fingerprint: None,
                    ..
                })
            ) {
                let _ = sender.send(report.is_ok());
            }
            (report, watcher.join().expect("watching does not panic"))
        });
        let (status, mut report) = (child.wait()?, report?);
        if is_overdue {
            report.stop.get_or_insert(Stop::RealTime);
        }
        Ok((report, status))
    }

    pub(crate) fn has(&self, event: Event) -> bool {
        self.events.contains(&event)
    }

    /// Records the report at the end of a line, if there is one. Returns the program's own part of the line.
    pub(crate) fn take<'a>(&mut self, line: &'a [u8]) -> &'a [u8] {
        let start = line.iter().rposition(|byte| *byte == MARKER[0]);
        let (own, rest) = line.split_at(start.unwrap_or(0));
        let fields = rest.strip_prefix(MARKER);
        let recorded =
            fields.and_then(|fields| self.record(String::from_utf8_lossy(fields).trim_end()));
        recorded.map_or(line, |()| own)
    }

    fn read(
        mut reader: impl BufRead,
        mut output: impl FnMut(&[u8], &Self) -> io::Result<()>,
    ) -> io::Result<Self> {
        let (mut report, mut line) = (Self::default(), Vec::new());
        let mut extend =
            |line: &mut Vec<u8>| reader.by_ref().take(LINE_BYTES_MAX).read_until(b'\n', line);
        while extend(&mut line)? > 0 {
            let may_have_report = line.contains(&MARKER[0]);
            if may_have_report && !line.ends_with(b"\n") {
                extend(&mut line)?;
            }
            let own = if may_have_report {
                report.take(&line)
            } else {
                &line
            };
            if !own.is_empty() {
                output(own, &report)?;
            }
            line.clear();
        }
        Ok(report)
    }

    fn distort(&mut self, distortion: Distortion) {
        if !self.has(Event::Failed) {
            self.distortion.get_or_insert(distortion);
        }
    }

    fn record(&mut self, fields: &str) -> Option<()> {
        let microseconds = |nanoseconds: &str| Some(nanoseconds.parse::<u64>().ok()? / 1_000);
        match fields.split('\t').collect::<Vec<_>>()[..] {
            ["raced"] => {
                self.events.insert(Event::Raced);
                self.is_announcing_race = true;
            }
            ["failed"] if self.is_announcing_race => self.is_announcing_race = false,
            ["failed"] => _ = self.events.insert(Event::Failed),
            ["panicked"] => _ = self.events.insert(Event::Panicked),
            ["group exited"] => _ = self.events.insert(Event::GroupExited),
            ["skipped"] => _ = self.events.insert(Event::Skipped),
            ["unmatched"] => _ = self.events.insert(Event::Unmatched),
            ["measured"] => {
                self.events.insert(Event::Measured);
                self.distort(Distortion::ProcessorTime);
            }
            ["busy", line, ..] => {
                self.busy_loops.insert(line.into());
                self.distort(Distortion::BusyLoop);
            }
            ["written", variable] => {
                self.variables.shared.insert(variable.into());
                // This replaces an earlier distortion, because it can also explain a crash.
                if !self.has(Event::Failed) {
                    self.distortion = Some(Distortion::SharedVariable);
                }
            }
            ["library", line] => self.library = Some(line.into()),
            ["test", name] => self.tests.push(name.into()),
            ["file", path] if self.files.len() < FILES_MAX && !self.has(Event::Failed) => {
                _ = self.files.insert(path.into());
            }
            ["used", processor, work] => {
                self.processor_us = microseconds(processor)?;
                self.work_us = microseconds(work)?;
            }
            // A goroutine without lines belongs to a library.
            ["goroutine", _, _] | ["file", ..] => {}
            ["goroutine", state, waited, ref lines @ ..] => {
                let lines = lines.iter().map(|line| (*line).into()).collect();
                let group = self
                    .goroutines
                    .entry(Place {
                        state: state.into(),
                        lines,
                    })
                    .or_default();
                group.count += 1;
                group.waited_us_max = group.waited_us_max.max(microseconds(waited)?);
            }
            ["stop", "deadlock"] => self.stop = Some(Stop::Deadlock),
            ["stop", "timeout"] => self.stop = Some(Stop::Timeout),
            ["stop", "stuck"] => self.stop = Some(Stop::Stuck),
            ["stop", "processor"] => self.stop = Some(Stop::Processor),
            ["stop", "memory"] => self.stop = Some(Stop::Memory),
            ["stop", "outside"] => self.stop = Some(Stop::Outside),
            ["stop", "benchmark"] => self.stop = Some(Stop::Benchmark),
            ["end", elapsed, fingerprint] => {
                self.elapsed_us = microseconds(elapsed)?;
                self.fingerprint = fingerprint.parse().ok();
            }
            ref other => self.variables.record(other)?,
        }
        Some(())
    }
}

impl Place {
    pub(crate) fn is_running(&self) -> bool {
        self.state == "running"
    }

    pub(crate) fn is_spinning(&self) -> bool {
        self.state == "spinning"
    }

    pub(crate) fn waits_for_mutex(&self) -> bool {
        self.state.contains("Mutex")
    }
}

/// Waits until a program ends, or kills it. Returns true if it has reached the limit.
fn watch(
    child: &mut Child,
    is_complete: &Receiver<bool>,
    limit: Duration,
    is_paused: &AtomicBool,
    is_cancelled: impl Fn() -> bool,
) -> bool {
    // Counting intervals leaves out the time for which the user has suspended the command.
    let mut waited = Duration::ZERO;
    while waited < limit && !is_cancelled() {
        match is_complete.recv_timeout(CANCEL_INTERVAL) {
            Ok(true) => return false,
            Ok(false) | Err(RecvTimeoutError::Disconnected) => break,
            Err(_) if matches!(child.try_wait(), Ok(Some(_))) => return false,
            Err(_) if is_paused.load(Ordering::Relaxed) => {}
            Err(_) => waited += CANCEL_INTERVAL,
        }
    }
    let _ = child.kill();
    waited >= limit
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_report_is_found_after_an_unfinished_line_of_any_length() {
        for length in [0, 5, 65_520, 65_530, 200_000] {
            let own = [b"\x1e\xff\n".to_vec(), vec![b'x'; length]].concat();
            let printed = [&own, MARKER, b"end\t7000\t9\n"].concat();
            let mut seen = Vec::new();
            let report = Report::read(&printed[..], |line, _| {
                io::Write::write_all(&mut seen, line)
            })
            .unwrap();
            assert_eq!((report.elapsed_us, report.fingerprint), (7, Some(9)));
            assert!(seen == own, "{length}");
        }
    }
}
