//! The three pipes of a process. Each has its own thread, so that no process can block the judge.
//!
//! Lines that a process wrote to standard error before a message must reach the judge before that message: a
//! vote is reported before it is sent, and a log line written before `done` belongs to the current input. But
//! two pipes have no common order. So the thread that reads standard output writes a marker byte into the
//! pipe of standard error, and the output is passed on when that marker is read back.
//!
//! The threads end when their pipes close. They are never joined, because an escaped process may keep a pipe
//! open.

use std::io::{ErrorKind, PipeReader, PipeWriter, Read, Write};
use std::process::{ChildStdin, ChildStdout};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::{Duration, Instant};

use raftarium_judge::{LINE_BYTES_MAX, Said};

use super::system;

/// The marker that orders standard output with standard error. This byte never occurs in UTF-8.
const MARK: u8 = 0xFF;
/// The maximum amount of input that is queued for a process, in bytes. Further lines are dropped, as in a
/// network.
const UNREAD_BYTES_MAX: usize = 16 << 20;
/// The longest time that a line is held back, counted from when it was queued, while the process has not read
/// the previous line. The line is then written anyway.
const READ_TIMEOUT: Duration = Duration::from_millis(10);
/// The number of bytes that an empty pipe always takes without blocking, on Linux.
const PIPE_BYTES_MIN: usize = 4096;

/// An event on the output pipes of a process.
pub(super) enum Heard {
    Lines(Vec<Said>),
    /// Standard output is closed. Holds any text after its last complete line.
    Closed(Option<String>),
    /// Standard error is closed too, so no more output will follow.
    End,
}

/// The standard input of a process, with a queue of lines to write.
pub(super) struct Input {
    pipe: Arc<ChildStdin>,
    lines: mpsc::Sender<QueuedLine>,
    /// The number of queued bytes that have not been written yet.
    bytes: Arc<AtomicUsize>,
}

/// A line that waits to be written, including its line break.
struct QueuedLine {
    line: String,
    since: Instant,
}

impl Input {
    /// Starts a thread that writes each line once the process has read the previous one, or after
    /// `READ_TIMEOUT`. Some nodes poll for input and then read through a buffer, in which a second line would
    /// be stuck until more input arrives.
    pub(super) fn new(pipe: ChildStdin) -> Self {
        let (lines, waiting) = mpsc::channel::<QueuedLine>();
        let input = Self {
            pipe: Arc::new(pipe),
            lines,
            bytes: Arc::default(),
        };
        let (pipe, queued) = (input.pipe.clone(), input.bytes.clone());
        thread::spawn(move || {
            for QueuedLine { line, since } in waiting {
                while system::has_unread(&pipe) && since.elapsed() < READ_TIMEOUT {
                    thread::sleep(Duration::from_micros(100));
                }
                if pipe.as_ref().write_all(line.as_bytes()).is_err() {
                    return;
                }
                queued.fetch_sub(line.len(), Ordering::Release);
            }
        });
        input
    }

    /// Writes or queues a line. The line is lost if the process has ended.
    pub(super) fn send(&self, line: &str) {
        let (line, queued) = (format!("{line}\n"), self.bytes.load(Ordering::Acquire));
        let fits = cfg!(target_os = "linux") && line.len() <= PIPE_BYTES_MIN;
        if fits && queued == 0 && !system::has_unread(&self.pipe) {
            // This write can't block, and waking the thread would slow down every turn in lock-step.
            let _ = self.pipe.as_ref().write_all(line.as_bytes());
        } else if queued < UNREAD_BYTES_MAX {
            self.bytes.fetch_add(line.len(), Ordering::Relaxed);
            let _ = self.lines.send(QueuedLine {
                line,
                since: Instant::now(),
            });
        }
    }
}

/// Starts threads that read standard output and standard error, and pass the lines to `deliver` until it
/// returns false. `log` and `marks` are the two ends of the pipe of standard error.
pub(super) fn listen(
    out: ChildStdout,
    log: PipeReader,
    mut marks: PipeWriter,
    deliver: impl Fn(Heard) -> bool + Send + 'static,
) {
    let (marked, outputs) = mpsc::sync_channel(2);
    thread::spawn(move || {
        let mut pass = |heard| marked.send(heard).is_ok() && mark(&mut marks);
        let mut lines = Lines::default();
        read(out, |bytes| pass(Heard::Lines(lines.add(bytes, Said::Out))));
        pass(Heard::Closed(lines.rest()));
    });
    thread::spawn(move || {
        let mut lines = Lines::default();
        read(log, |bytes| {
            let mut said = Vec::new();
            for part in bytes.split_inclusive(|&it| it == MARK) {
                let marked = part.strip_suffix(&[MARK]);
                said.extend(lines.add(marked.unwrap_or(part), Said::Log));
                match marked.and_then(|_| outputs.try_recv().ok()) {
                    Some(Heard::Lines(output)) => said.extend(output),
                    Some(closed) => {
                        _ = deliver(Heard::Lines(std::mem::take(&mut said))) && deliver(closed);
                    }
                    None => {}
                }
            }
            deliver(Heard::Lines(said))
        });
        // A kill may have truncated the last line, and a partial state report must not be judged.
        let last = lines.rest().filter(|it| !it.contains("\"raft\""));
        _ = deliver(Heard::Lines(last.map(Said::Log).into_iter().collect())) && deliver(Heard::End);
    });
}

/// Does the same as [`listen`] for one pipe that carries both outputs, and so needs no marker.
pub(super) fn listen_merged(pipe: PipeReader, deliver: impl Fn(Heard) -> bool + Send + 'static) {
    thread::spawn(move || {
        let mut lines = Lines::default();
        read(pipe, |bytes| {
            deliver(Heard::Lines(lines.add(bytes, Said::Out)))
        });
        let last = Heard::Lines(lines.rest().map(Said::Out).into_iter().collect());
        _ = deliver(last) && deliver(Heard::Closed(None)) && deliver(Heard::End);
    });
}

/// Writes the marker into the pipe, after switching the pipe back to blocking mode. Node.js makes its
/// standard error non-blocking, which affects the judge's end too. While the pipe is full, Node.js would then
/// hold lines back, and writing the marker would fail.
fn mark(pipe: &mut PipeWriter) -> bool {
    loop {
        system::let_block(pipe);
        match pipe.write_all(&[MARK]) {
            Err(error) if error.kind() == ErrorKind::WouldBlock => {}
            written => return written.is_ok(),
        }
    }
}

fn read(mut pipe: impl Read, mut go_on: impl FnMut(&[u8]) -> bool) {
    let mut buffer = [0; 8192];
    loop {
        match pipe.read(&mut buffer) {
            Ok(count @ 1..) if go_on(&buffer[..count]) => {}
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            _ => return,
        }
    }
}

/// Splits bytes into lines. A line that is too long is returned in pieces.
#[derive(Default)]
struct Lines(Vec<u8>);

impl Lines {
    fn add(&mut self, bytes: &[u8], said: fn(String) -> Said) -> Vec<Said> {
        let mut lines = Vec::new();
        for part in bytes.split_inclusive(|&it| it == b'\n') {
            self.0.extend_from_slice(part);
            if part.ends_with(b"\n") || self.0.len() >= LINE_BYTES_MAX {
                lines.extend(self.rest().map(said));
            }
        }
        lines
    }

    /// Takes the text after the last complete line, or returns `None` if there is none.
    fn rest(&mut self) -> Option<String> {
        let line = String::from_utf8_lossy(&self.0)
            .trim_end_matches(['\n', '\r'])
            .to_owned();
        self.0.clear();
        Some(line).filter(|it| !it.is_empty())
    }
}
