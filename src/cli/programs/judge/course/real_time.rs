//! Runs one test file in real time. Each replica is a process that sends UDP datagrams to its own port of the judge.
//!
//! The [`Switch`] plays the network and the clients. Two kinds of thread share it:
//!
//! - Each port has a thread, which passes that replica's datagrams to the switch: see [`receive`].
//! - The calling thread owns the processes, and passes their output and the time to the switch: see [`supervise`].
//!
//! They use a lock instead of a channel, because latencies are graded in fractions of a millisecond, and handing a
//! datagram to another thread would add to them.

use std::ffi::OsString;
use std::net::UdpSocket;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;
use std::{io, thread};

use raftarium_course::processes::{Input, Simulator};

use super::commands;
use super::ending::{Finished, RunResult};
use super::switch::{Switch, microseconds, open_socket};
use crate::programs::judge::processes::cluster::{Cluster, Output};
use crate::programs::judge::processes::load::Meter;

/// The longest time that a thread blocks before it checks whether the run is over.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// Any UDP datagram fits into this many bytes.
const RECEIVE_BYTES: usize = 65_536;

/// Runs the program against the simulator, and returns the verdict, or `None` if the run was interrupted.
pub(super) fn run(simulator: Simulator, program: &[OsString], stop: &AtomicBool) -> RunResult {
    let mut cluster = Cluster::new(simulator.replicas())?;
    // A replica may close its standard output, since it speaks UDP.
    cluster.needs_output = false;
    let sockets = start(&mut cluster, simulator.replicas(), program)?;
    let switch = Mutex::new(Switch::new(simulator, &sockets));
    let may_continue = || !stop.load(Ordering::Relaxed) && !lock(&switch).simulator.is_over();

    // Play the whole test. The scope waits for all its threads.
    let load_meter = thread::scope(|scope| {
        for (node, socket) in sockets.iter().enumerate() {
            let switch = &switch;
            scope.spawn(move || receive(node, socket, switch, may_continue));
        }
        supervise(&mut cluster, &switch, may_continue)
    });
    // Collect the lines that a replica printed just before it failed.
    pass_output(&mut cluster, &switch, POLL_INTERVAL);

    let switch = switch.into_inner().expect("no thread has panicked");
    let simulator = switch.simulator;
    if !simulator.is_over() {
        return Ok(None);
    }
    let mut verdict = simulator.verdict();
    // A failure is in doubt if the machine was too busy to run the replicas in time.
    let doubt = load_meter.review_course(&mut verdict.run);
    cluster.close(&mut verdict.run);
    Ok(Some(Finished { verdict, doubt }))
}

/// Starts each replica with a port of its own.
fn start(
    cluster: &mut Cluster,
    ids: &[String],
    program: &[OsString],
) -> io::Result<Vec<UdpSocket>> {
    let mut sockets = Vec::new();
    for (node, id) in ids.iter().enumerate() {
        let socket = open_socket()?;
        socket.set_read_timeout(Some(POLL_INTERVAL))?;
        let port = socket.local_addr()?.port();
        cluster.start(node, &commands::of_replica(program, port, id, ids))?;
        sockets.push(socket);
    }
    Ok(sockets)
}

/// Passes each datagram of one replica to the simulator, until the run is over.
fn receive(
    node: usize,
    socket: &UdpSocket,
    switch: &Mutex<Switch>,
    may_continue: impl Fn() -> bool,
) {
    let mut buffer = vec![0; RECEIVE_BYTES];
    while may_continue() {
        // An error means a timeout, or that a killed replica no longer listens.
        if let Ok((length, from)) = socket.recv_from(&mut buffer) {
            lock(switch).take_datagram(node, &buffer[..length], from.port());
        }
    }
}

/// Serves the processes until the run is over. The returned meter says whether the machine was too busy for a verdict.
fn supervise(
    cluster: &mut Cluster,
    switch: &Mutex<Switch>,
    may_continue: impl Fn() -> bool,
) -> Meter {
    let mut meter = Meter::default();
    let begin = lock(switch).begin;
    let now_us = || microseconds(begin.elapsed());
    while may_continue() {
        // A round that ends later than this is a sign of a busy machine.
        let due_us = now_us() + microseconds(POLL_INTERVAL);
        serve_processes(cluster, switch);
        meter.woke(due_us, now_us());
        if meter.is_due(now_us()) {
            meter.sample(now_us(), cluster.thread_times());
        }
    }
    meter
}

/// Waits for output of the processes, at most until the simulator's next timer is due. Then passes that
/// output and the time to the simulator, and performs the kills that the simulator has requested.
fn serve_processes(cluster: &mut Cluster, switch: &Mutex<Switch>) {
    let wait = lock(switch).until_next_timer().min(POLL_INTERVAL);
    pass_output(cluster, switch, wait);
    lock(switch).step(Input::Clock);
    let to_kill = std::mem::take(&mut lock(switch).to_kill);
    for node in to_kill {
        cluster.kill(node);
    }
}

/// Waits at most this long for the processes to print or exit, and tells the simulator.
fn pass_output(cluster: &mut Cluster, switch: &Mutex<Switch>, wait: Duration) {
    for Output { node, said } in cluster.listen(wait) {
        lock(switch).step(Input::Said(node, &said));
    }
}

fn lock<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().expect("no thread has panicked")
}
