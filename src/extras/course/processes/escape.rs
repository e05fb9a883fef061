//! The ways in which a replica can leave virtual time. None of them is a verdict on the replica.

use std::fmt;

use raftarium_judge::failure::Cause;
use raftarium_judge::short;
use raftarium_judge::wording::Audience;
use serde::Deserialize;

/// The reason why a program can't run in virtual time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Escape {
    /// The program made a call that the shim does not replace.
    Call {
        /// The kind of call.
        kind: EscapeKind,
        /// The place in the program, as `FILE:LINE`.
        line: Option<String>,
    },
    /// The program runs without the shim.
    NoShim,
    /// A script started a second Python program that looks like a replica.
    SecondProgram,
    /// The program ended without having loaded the shim.
    Ended {
        /// The way in which it ended: “ended with exit status: 3”.
        how: String,
        /// The last line that it printed.
        last_output: Option<String>,
    },
}

/// A kind of call that the shim reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EscapeKind {
    Thread,
    Process,
    Signal,
    ProcessorTime,
    OtherClock,
    Kqueue,
    EpollMode,
    SocketCall,
    Device,
    File,
    Rename,
    Descriptor,
    FixedPort,
    OtherSocket,
    UnixSocket,
}

impl Escape {
    /// True unless the program can't run in real time either.
    pub fn allows_real_time(&self) -> bool {
        !matches!(
            self,
            Self::Call {
                kind: EscapeKind::UnixSocket,
                ..
            }
        )
    }
}

impl fmt::Display for Escape {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Call { kind, line } => {
                write!(out, "the replica {kind}")?;
                if let Some(line) = line {
                    write!(out, " at {line}")?;
                }
                if self.allows_real_time() {
                    write!(out, ", so it cannot run in virtual time.")
                } else {
                    write!(out, ". {}", Audience::default().advice(Cause::UnixSockets))
                }
            }
            Self::NoShim => out.write_str(
                "the program did not enter virtual time, which needs a replica in Python 3.8 or later. \
                 A script that starts Python must keep PYTHONPATH and the standard input and output, \
                 and must not use -E, -I or -S.",
            ),
            Self::SecondProgram => out.write_str(
                "the script gave the port to a second Python program, but only one can run in virtual time. \
                 Start the replica once, and any other Python program with -E or without the port.",
            ),
            Self::Ended { how, last_output } => {
                write!(out, "the program {how} before it had started a replica in Python 3.8 or later.")?;
                match last_output {
                    Some(text) => write!(out, " Its last line was “{}”.", short(text)),
                    None => Ok(()),
                }
            }
        }
    }
}

impl fmt::Display for EscapeKind {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match self {
            Self::Thread => "starts a thread",
            Self::Process => "starts another program",
            Self::Signal => "uses a signal as a timer",
            Self::ProcessorTime => "reads its processor time",
            Self::Kqueue => "waits with kqueue",
            Self::OtherClock => "uses a clock that the judge cannot replace",
            Self::EpollMode => "uses EPOLLET or EPOLLONESHOT",
            Self::SocketCall => "uses a socket's method or flag that the judge cannot replace",
            Self::Device => "reads random numbers from a device",
            Self::File => "both reads and writes a file that all runs share",
            Self::Rename => "replaces a file that all runs share",
            Self::Descriptor => "copies a socket or uses it as a file",
            Self::FixedPort => "binds a port other than 0",
            Self::OtherSocket => {
                "uses a socket for something other than UDP to the simulator's port on 127.0.0.1"
            }
            Self::UnixSocket => "uses a Unix socket",
        })
    }
}
