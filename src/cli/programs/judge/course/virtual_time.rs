//! Runs one test file in virtual time, for `--lock-step`.
//!
//! Each replica is a Python process that has loaded the shim: our package that replaces its clocks and sockets. The
//! shim gets the time and the datagrams from the judge, through the standard input and output. `lock_step::run` drives
//! that exchange. This module prepares the processes for it, and afterwards checks that its verdict can be trusted:
//!
//! | problem | result |
//! |---|---|
//! | a process did not start | an error |
//! | a replica ran without the shim, for example because it is not Python | an error |
//! | a replica escaped from virtual time, for example by starting a thread | an error |
//! | a replica seemed stuck, but the machine gave it no processor | the run is undecided |

use std::ffi::OsString;
use std::io;
use std::net::{Ipv4Addr, UdpSocket};
use std::sync::atomic::{AtomicBool, Ordering};

use raftarium_course::processes::{Escape, Simulator, lock_step};
use raftarium_judge::failure::Doubt;

use super::commands;
use super::ending::{Finished, RunError, RunResult};
use super::progress::ProgressLine;
use super::shim::Shim;
use crate::programs::judge::processes::cluster::Cluster;
use crate::programs::judge::processes::deadline::Expiry;
use crate::programs::judge::processes::nodes::Processes;

/// Runs the program against the simulator. Returns `None` if the run was interrupted.
///
/// `wait_us` is the real time after which a silent replica counts as stuck.
pub(super) fn run(
    simulator: Simulator,
    program: &[OsString],
    shim: &Shim,
    wait_us: u64,
    stop: &AtomicBool,
    progress: &ProgressLine,
) -> RunResult {
    // Prepare the processes.
    let detector = MissingShimDetector::open()?;
    let mut cluster = new_cluster(&simulator)?;
    shim.set_environment(&mut cluster, &simulator, detector.port)?;
    let commands = replica_commands(program, detector.port, simulator.replicas());
    let may_continue = || !stop.load(Ordering::Relaxed) && !detector.is_shim_missing();
    let mut processes = Processes::new(&mut cluster, commands, wait_us, &may_continue);

    // Start them, and play the whole test.
    let outcome = lock_step::run(simulator, &mut processes, &|pace| progress.show_pace(pace));

    // Check for the problems of the table above.
    if let Some(error) = processes.error {
        return Err(RunError::Start(error));
    }
    if detector.is_shim_missing() {
        return Err(RunError::Escape(Escape::NoShim));
    }
    let mut verdict = match outcome {
        Ok(Some(verdict)) => verdict,
        Ok(None) => return Ok(None),
        Err(escape) => return Err(RunError::Escape(escape)),
    };
    if let Some(Expiry::Starved(load)) = processes.expiry {
        verdict.run.leave_undecided(Doubt::Crowded(load));
    }

    cluster.close(&mut verdict.run);
    // Any failure that remains is certain, since load does not change virtual time.
    Ok(Some(Finished {
        verdict,
        doubt: None,
    }))
}

/// Returns the owner of the replicas' processes. None has started yet.
fn new_cluster(simulator: &Simulator) -> io::Result<Cluster> {
    let mut cluster = Cluster::new(simulator.replicas())?;
    // A replica may close its standard output.
    cluster.needs_output = false;
    // Its prints and the shim's lines share one pipe.
    cluster.merges_output = true;
    Ok(cluster)
}

/// Returns the command of each replica. All get the same port.
fn replica_commands(program: &[OsString], port: u16, ids: &[String]) -> Vec<Vec<OsString>> {
    ids.iter()
        .map(|id| commands::of_replica(program, port, id, ids))
        .collect()
}

/// A real socket on the port to which the replicas are told to send.
///
/// The shim intercepts every datagram. So if one arrives here, its sender runs without the shim.
struct MissingShimDetector {
    socket: UdpSocket,
    port: u16,
}

impl MissingShimDetector {
    fn open() -> io::Result<Self> {
        let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?;
        socket.set_nonblocking(true)?;
        let port = socket.local_addr()?.port();
        Ok(Self { socket, port })
    }

    /// True if a datagram has arrived. It stays in the socket, so later calls see it too.
    fn is_shim_missing(&self) -> bool {
        match self.socket.peek_from(&mut [0]) {
            Ok(_) => true,
            // Windows reports an error for a datagram that is longer than the buffer.
            Err(error) => error.kind() != io::ErrorKind::WouldBlock,
        }
    }
}
