//! Runs the peers of a solution as processes in virtual time.
//!
//! A run has thousands of exchanges, and our own Go code is at the other end. So unlike a
//! [`Cluster`](crate::programs::judge::processes::cluster::Cluster), this needs no threads: it writes an input, and reads
//! one pipe until the peer is idle.

use std::collections::VecDeque;
use std::io::{self, BufRead, BufReader, PipeReader, Write};
use std::process::{Child, Stdio};
use std::time::{Duration, Instant};
use std::{fs, mem};

use raftarium_judge::failure::{Doubt, Kind, Limit};
use raftarium_judge::lock_step::Nodes;
use raftarium_judge::mit::lock_step::DONE;
use raftarium_judge::{LINE_BYTES_MAX, Run, Said, Settings};
use tempfile::TempDir;

use crate::programs::judge::processes::cluster::FOLDER;
use crate::programs::judge::processes::deadline::{Deadline, Expiry};
use crate::programs::judge::processes::system;
use crate::programs::virtual_time::{Program, Report, Stop, Unavailable, temporary_folder};

/// The start of a line from `wire.go`. Any other text is the solution's, or Go's.
const MARKER: &str = "\x1fraftarium\t";
/// The interval at which a silent peer's deadline and Ctrl-C are checked.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The processes of one run.
pub(super) struct Peers<'a> {
    program: &'a Program,
    settings: &'a Settings,
    go_on: &'a dyn Fn() -> bool,
    /// They are dropped before their folder.
    processes: Vec<Option<Process>>,
    folder: TempDir,
    starts: u64,
    report: Report,
    expiry: Option<Expiry>,
    error: Option<io::Error>,
}

struct Process {
    child: Child,
    output: BufReader<PipeReader>,
    /// The bytes after the last complete line.
    begun: Vec<u8>,
    unheard: VecDeque<Said>,
}

/// Checks that a program starts in virtual time, and that `Make` needs nothing from outside.
pub(super) fn try_out(program: &Program) -> Result<(), Unavailable> {
    let settings = Settings::new(1);
    let mut peers = Peers::new(program, &settings, &|| !crate::signals::was_interrupted())?;
    peers.start(0);
    let mut handles = |line: &str| {
        peers.send(0, line);
        std::iter::from_fn(|| peers.hear(0))
            .any(|said| matches!(said, Said::Out(line) if line.starts_with(DONE)))
    };
    let has_started = handles(r#"{"body":{"type":"tick"}}"#);
    // A panic in `Make` is left to the first run, which explains it.
    handles(r#"{"body":{"type":"init","node_id":"n0","node_ids":["n0","n1","n2"]}}"#);
    for millisecond in 1..=20 {
        handles(&format!(
            r#"{{"now_us":{millisecond}000,"body":{{"type":"tick"}}}}"#
        ));
    }
    match peers.report.stop {
        Some(Stop::Outside) => Err(Unavailable::Outside),
        _ if has_started => Ok(()),
        _ => Err(Unavailable::Start),
    }
}

impl<'a> Peers<'a> {
    pub(super) fn new(
        program: &'a Program,
        settings: &'a Settings,
        go_on: &'a dyn Fn() -> bool,
    ) -> io::Result<Self> {
        Ok(Self {
            program,
            settings,
            go_on,
            processes: (0..settings.nodes).map(|_| None).collect(),
            folder: temporary_folder()?,
            starts: 0,
            report: Report::default(),
            expiry: None,
            error: None,
        })
    }

    /// Ends the processes. Returns the error if one could not be started.
    pub(super) fn close(self) -> io::Result<()> {
        self.error.map_or(Ok(()), Err)
    }

    /// Leaves a run undecided if its failure might not happen in real time.
    pub(super) fn review(&self, run: &mut Run) {
        let Some(failure) = &run.failure else {
            return;
        };
        let running = self
            .report
            .goroutines
            .keys()
            .filter(|place| place.is_running())
            .find_map(|place| place.lines.first());
        let slowed = self.report.busy_loops.first();
        let is_late = failure.is_timeout();
        let (limit, line) = match (
            self.report.stop.filter(|_| failure.kind == Kind::Ended),
            &self.expiry,
        ) {
            (_, Some(Expiry::Starved(load))) => return run.leave_undecided(Doubt::Overload(*load)),
            (Some(Stop::Outside), _) | (_, Some(Expiry::Hangs)) => (Limit::Outside, running),
            (Some(Stop::Memory), _) => (Limit::Memory, running),
            (Some(_), _) => (Limit::Processor, running),
            (None, None) if is_late && slowed.is_some() => (Limit::BusyLoop, slowed),
            (None, None) => return,
        };
        if limit != Limit::BusyLoop {
            run.failure = None;
        }
        run.leave_undecided(Doubt::VirtualTime {
            limit,
            line: line.cloned(),
        });
    }

    fn spawn(&mut self, node: usize) -> io::Result<Process> {
        self.starts += 1;
        let folder = self.folder.path().join(node.to_string());
        fs::create_dir_all(&folder)?;
        let _starting = crate::work::lock_starts();
        let (reader, writer) = io::pipe()?;
        let mut command = self
            .program
            .command_in_lock_step(self.settings.seed, self.starts);
        command.current_dir(&folder).env(FOLDER, &folder);
        command
            .stdin(Stdio::piped())
            .stdout(writer.try_clone()?)
            .stderr(writer);
        system::group(&mut command);
        Ok(Process {
            child: command.spawn()?,
            output: BufReader::new(reader),
            begun: Vec::new(),
            unheard: VecDeque::new(),
        })
    }
}

impl Nodes for Peers<'_> {
    fn start(&mut self, node: usize) {
        match self.spawn(node) {
            Ok(process) => self.processes[node] = Some(process),
            Err(error) => self.error = Some(error),
        }
    }

    fn kill(&mut self, node: usize) {
        self.processes[node] = None;
    }

    fn send(&mut self, node: usize, line: &str) {
        if let Some(input) = self.processes[node]
            .as_mut()
            .and_then(|process| process.child.stdin.as_mut())
        {
            // If the process has ended, `hear` says so.
            let _ = input.write_all([line, "\n"].concat().as_bytes());
        }
    }

    fn hear(&mut self, node: usize) -> Option<Said> {
        let process = self.processes[node].as_mut()?;
        let (since, mut deadline) = (Instant::now(), Deadline::default());
        while process.unheard.is_empty() && self.expiry.is_none() && (self.go_on)() {
            if process.output.buffer().is_empty()
                && !system::can_read(process.output.get_ref(), POLL_INTERVAL)
            {
                let passed_us = u64::try_from(since.elapsed().as_micros()).unwrap_or(u64::MAX);
                self.expiry = deadline.check(passed_us, self.settings.wait_us, || {
                    system::thread_times(&[process.child.id()])
                });
            } else if !process.read(&mut self.report) {
                let status = process.child.wait().ok()?;
                self.processes[node] = None;
                return Some(Said::Ended(format!("ended with {status}")));
            }
        }
        process.unheard.pop_front()
    }

    fn go_on(&mut self) -> bool {
        self.error.is_none() && (self.go_on)()
    }
}

impl Process {
    /// Reads at most one line. Returns false after the last.
    fn read(&mut self, report: &mut Report) -> bool {
        let mut bytes = self.output.fill_buf().unwrap_or_default();
        let count = bytes.read_until(b'\n', &mut self.begun).unwrap_or(0);
        self.output.consume(count);
        if count > 0 && !self.begun.ends_with(b"\n") && self.begun.len() < 2 * LINE_BYTES_MAX {
            return true;
        }
        let line = mem::take(&mut self.begun);
        let own = if line.starts_with(MARKER.as_bytes()) {
            &line
        } else {
            report.take(&line)
        };
        let text = String::from_utf8_lossy(own);
        let text = text.trim_end_matches(['\n', '\r']);
        // A print may lack its line break.
        let (printed, ours) = text
            .strip_prefix(MARKER)
            .map(|ours| ("", ours))
            .or_else(|| text.split_once(MARKER))
            .unwrap_or((text, ""));
        if !printed.is_empty() {
            self.unheard.push_back(Said::Log(printed.into()));
        }
        if !ours.is_empty() {
            self.unheard.push_back(Said::Out(ours.into()));
        }
        !line.is_empty()
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
