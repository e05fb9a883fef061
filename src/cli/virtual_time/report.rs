//! Runs a program in virtual time, and separates the reports of `runtime/reports.go` from the program's own output.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, BufRead, BufReader, Read};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use serde::Serialize;

const MARKER: &[u8] = b"\x1eraftarium\t";
/// Longer lines of output are read in pieces.
const LINE_BYTES_MAX: u64 = 1 << 16;
/// The interval at which a running program's caller is asked whether to cancel it.
pub(super) const CANCEL_INTERVAL: Duration = Duration::from_millis(100);

/// The reason for which the runtime ended a program.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(in crate::cli) enum Stop {
    /// Every goroutine is blocked, and no timer is set.
    Deadlock,
    /// The virtual clock has reached the timeout.
    Timeout,
    /// The virtual clock stood still for 3 s of processor time.
    Stuck,
    /// The program has used 60 s of processor time.
    Processor,
    /// The program keeps more than 1 GiB.
    Memory,
    /// The program starts a process, opens a socket or waits for a pipe.
    Outside,
    /// The program calls `testing.Benchmark`.
    Benchmark,
}

/// The state and the stack that several goroutines may share.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::cli) struct Place {
    /// `running`, `spinning`, or Go's name of the reason to wait.
    pub(in crate::cli) state: String,
    /// The program's own lines, as `FILE:LINE`, the innermost first.
    pub(in crate::cli) lines: Vec<String>,
}

/// The goroutines at one place.
#[derive(Default)]
pub(in crate::cli) struct Group {
    pub(in crate::cli) count: u64,
    pub(in crate::cli) waited_us_max: u64,
}

/// Everything that the runtime has reported about a run.
#[derive(Default)]
pub(in crate::cli) struct Report {
    pub(in crate::cli) stop: Option<Stop>,
    /// The goroutines at the stop.
    pub(in crate::cli) goroutines: BTreeMap<Place, Group>,
    /// The lines of the loops that were slowed down because they spin.
    pub(in crate::cli) busy_loops: BTreeSet<String>,
    pub(in crate::cli) has_failed_test: bool,
    pub(in crate::cli) has_skipped_test: bool,
    pub(in crate::cli) has_read_processor_time: bool,
    pub(in crate::cli) elapsed_us: u64,
    /// A hash of the final clock and random streams. It is `None` if the process was killed.
    pub(in crate::cli) fingerprint: Option<u64>,
}

impl Report {
    /// Runs a command to its end, or kills it once `is_cancelled`. `output` gets each line that the program prints,
    /// with the report so far.
    pub(in crate::cli) fn of(
        mut command: Command,
        mut is_cancelled: impl FnMut() -> bool + Send,
        output: impl FnMut(&[u8], &Self) -> io::Result<()>,
    ) -> io::Result<(Self, ExitStatus)> {
        let (reader, writer) = io::pipe()?;
        command
            .stdin(Stdio::null())
            .stdout(writer.try_clone()?)
            .stderr(writer);
        let mut child = command.spawn()?;
        // The command holds the pipe open.
        drop(command);
        let (sender, is_complete) = mpsc::channel();
        let report = thread::scope(|scope| {
            let child = &mut child;
            scope.spawn(move || {
                loop {
                    match is_complete.recv_timeout(CANCEL_INTERVAL) {
                        Ok(true) => break,
                        Err(RecvTimeoutError::Timeout) if !is_cancelled() => {}
                        _ => break drop(child.kill()),
                    }
                }
            });
            let report = Self::read(BufReader::new(reader), output);
            let _ = sender.send(report.is_ok());
            report
        });
        let status = child.wait()?;
        Ok((report?, status))
    }

    /// Records the report at the end of a line, if there is one. Returns the program's own part of the line.
    pub(in crate::cli) fn take<'a>(&mut self, line: &'a [u8]) -> &'a [u8] {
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

    fn record(&mut self, fields: &str) -> Option<()> {
        let microseconds = |nanoseconds: &str| Some(nanoseconds.parse::<u64>().ok()? / 1_000);
        match fields.split('\t').collect::<Vec<_>>()[..] {
            ["failed"] => self.has_failed_test = true,
            ["skipped"] => self.has_skipped_test = true,
            ["measured"] => self.has_read_processor_time = true,
            ["busy", line, ..] => _ = self.busy_loops.insert(line.into()),
            ["goroutine", _, _] => {}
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
            _ => return None,
        }
        Some(())
    }
}

impl Place {
    pub(in crate::cli) fn is_spinning(&self) -> bool {
        self.state == "spinning"
    }

    pub(in crate::cli) fn waits_for_mutex(&self) -> bool {
        self.state.contains("Mutex")
    }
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
