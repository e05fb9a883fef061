//! The three pipes of a process, each with a thread, so that no process can make the judge wait.
//!
//! What a process wrote on standard error before a message has to be heard before that message: a vote is told before
//! it is sent, and a log line belongs to the input before `done`. Two pipes have no common order. So whoever reads
//! standard output puts a mark into the pipe of standard error, and the output is passed on when the mark comes out.
//!
//! The threads end with the pipes. Nobody waits for them: a process that got away may hold a pipe.

use std::io::{ErrorKind, PipeReader, PipeWriter, Read, Write};
use std::process::{ChildStdin, ChildStdout};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::{Duration, Instant};

use raftarium::judge::{LINE_BYTES_MAX, Said};

use super::system;

/// No text in UTF-8 has this byte.
const MARK: u8 = 0xFF;
/// What waits for a process to read it. More is lost, as in a network.
const UNREAD_BYTES_MAX: usize = 16 << 20;
/// How long a line waits for the one before it to be read.
const PATIENCE: Duration = Duration::from_millis(10);

/// What comes out of a process.
pub(super) enum Heard {
    Lines(Vec<Said>),
    /// Standard output is closed. This stood behind its last line.
    Closed(Option<String>),
    /// Standard error is closed too: nothing more will come.
    End,
}

/// The way into a process.
pub(super) struct Input {
    lines: mpsc::Sender<(String, Instant)>,
    bytes: Arc<AtomicUsize>,
}

impl Input {
    /// Writes line by line, each when the one before it was read: some nodes wait for news, and then read
    /// through a buffer, where a second line would stay until there are more news.
    pub(super) fn new(mut pipe: ChildStdin) -> Self {
        let (lines, waiting) = mpsc::channel::<(String, Instant)>();
        let bytes = Arc::new(AtomicUsize::new(0));
        let unread = bytes.clone();
        thread::spawn(move || {
            for (line, since) in waiting {
                while system::has_unread(&pipe) && since.elapsed() < PATIENCE {
                    thread::sleep(Duration::from_micros(100));
                }
                unread.fetch_sub(line.len(), Ordering::Relaxed);
                if pipe.write_all(line.as_bytes()).is_err() {
                    return;
                }
            }
        });
        Self { lines, bytes }
    }

    pub(super) fn send(&self, line: &str) {
        if self.bytes.load(Ordering::Relaxed) < UNREAD_BYTES_MAX {
            self.bytes.fetch_add(line.len() + 1, Ordering::Relaxed);
            // The process may have ended.
            let _ = self.lines.send((format!("{line}\n"), Instant::now()));
        }
    }
}

/// Reads standard output and the pipe of standard error, for as long as `tell` says that somebody listens.
pub(super) fn listen(
    out: ChildStdout,
    (log, mut marks): (PipeReader, PipeWriter),
    tell: impl Fn(Heard) -> bool + Send + 'static,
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
                        _ = tell(Heard::Lines(std::mem::take(&mut said))) && tell(closed);
                    }
                    None => {}
                }
            }
            tell(Heard::Lines(said))
        });
        // A kill may have cut it short, and half a state must not be judged.
        let last = lines.rest().filter(|it| !it.contains("\"raft\""));
        _ = tell(Heard::Lines(last.map(Said::Log).into_iter().collect())) && tell(Heard::End);
    });
}

/// Node.js makes its standard error non-blocking, and with it our end of that pipe. It would then hold lines back
/// while the pipe is full, and our mark would fail.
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

/// Cuts bytes into lines. A line that is too long comes in pieces.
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

    /// What has come since the last line, unless that is nothing.
    fn rest(&mut self) -> Option<String> {
        let line = String::from_utf8_lossy(&self.0)
            .trim_end_matches(['\n', '\r'])
            .to_owned();
        self.0.clear();
        Some(line).filter(|it| !it.is_empty())
    }
}
