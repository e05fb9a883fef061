//! Runs one test file of the networks course with real processes, each with a UDP port on the loopback
//! interface.
//!
//! Replicas never send to each other directly. Each sends to its own port of the judge, beginning with a `hello`.
//! The *simulator* plays the network and the clients, without I/O: a step takes the time and an `Input`, and returns
//! the commands that this module executes.
//!
//! Each port has a thread that steps the simulator itself. Latencies are graded in fractions of a
//! millisecond, and handing a datagram to another thread would add to them. The calling thread owns the processes,
//! and steps the simulator for their output and for its timers.

use std::ffi::OsString;
use std::io;
use std::net::{Ipv4Addr, UdpSocket};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard};
use std::thread;
use std::time::Duration;
use std::time::Instant;

use raftarium::judge::course::{Command, Input, Simulator};
use socket2::SockRef;

use super::runs::{Finished, command_of};
use crate::cli::judge::processes::cluster::{Cluster, Output};
use crate::cli::judge::processes::load::Meter;

/// The longest time that a thread blocks before it checks whether the run is over.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// The least size of a socket's buffers, which is a little less than Linux's default.
const BUFFER_BYTES_MIN: usize = 192 * 1024;
/// Any UDP datagram fits into this many bytes.
const RECEIVE_BYTES: usize = 65_536;

/// The simulator with its sockets. All threads share it.
struct Switch<'a> {
    simulator: Simulator,
    /// The judge's socket for each replica.
    sockets: &'a [UdpSocket],
    /// The port on which each replica itself listens, once the replica has said hello.
    ports: Vec<Option<u16>>,
    /// The replicas that the thread which owns the processes still has to kill.
    to_kill: Vec<usize>,
    begin: Instant,
}

/// Runs the program against the simulator, and returns the verdict, or `None` if the run was interrupted.
pub(super) fn run(
    simulator: Simulator,
    program: &[OsString],
    stop: &AtomicBool,
) -> io::Result<Option<Finished>> {
    let mut cluster = Cluster::new(simulator.replicas())?;
    // A replica may close its standard output, since it speaks UDP.
    cluster.needs_output = false;
    let sockets = start(&mut cluster, simulator.replicas(), program)?;
    let switch = Mutex::new(Switch::new(simulator, &sockets));
    let goes_on = || !stop.load(Ordering::Relaxed) && !lock(&switch).simulator.is_over();
    let meter = thread::scope(|scope| {
        for (node, socket) in sockets.iter().enumerate() {
            let switch = &switch;
            scope.spawn(move || receive(node, socket, switch, goes_on));
        }
        supervise(&mut cluster, &switch, goes_on)
    });
    // Collect the lines that a replica printed just before it failed.
    pass_output(&mut cluster, &switch, POLL_INTERVAL);
    let Switch { simulator, .. } = switch.into_inner().expect("no thread has panicked");
    if !simulator.is_over() {
        return Ok(None);
    }
    let mut verdict = simulator.verdict();
    let doubt = meter.review_course(&mut verdict.run);
    cluster.close(&mut verdict.run);
    Ok(Some(Finished { verdict, doubt }))
}

/// Serves the processes until the run is over. The returned meter says whether the machine was too busy for a verdict.
fn supervise(cluster: &mut Cluster, switch: &Mutex<Switch>, goes_on: impl Fn() -> bool) -> Meter {
    let mut meter = Meter::default();
    let begin = lock(switch).begin;
    let now_us = || microseconds(begin.elapsed());
    while goes_on() {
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

/// Passes each datagram of one replica to the simulator, until the run is over.
fn receive(node: usize, socket: &UdpSocket, switch: &Mutex<Switch>, goes_on: impl Fn() -> bool) {
    let mut buffer = vec![0; RECEIVE_BYTES];
    while goes_on() {
        // An error means a timeout, or that a killed replica no longer listens.
        if let Ok((length, from)) = socket.recv_from(&mut buffer) {
            lock(switch).take_datagram(node, &buffer[..length], from.port());
        }
    }
}

/// Starts each replica with a port of its own.
fn start(
    cluster: &mut Cluster,
    ids: &[String],
    program: &[OsString],
) -> io::Result<Vec<UdpSocket>> {
    let mut sockets = Vec::new();
    for (node, id) in ids.iter().enumerate() {
        let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?;
        enlarge_buffers(&socket)?;
        socket.set_read_timeout(Some(POLL_INTERVAL))?;
        let port = socket.local_addr()?.port();
        cluster.start(node, &command_of(program, port, id, ids))?;
        sockets.push(socket);
    }
    Ok(sockets)
}

/// Makes room for the largest datagrams. By default, macOS refuses to send more than 9,216 bytes, and Windows
/// keeps only 64 kB for the receiver.
fn enlarge_buffers(socket: &UdpSocket) -> io::Result<()> {
    let socket = SockRef::from(socket);
    if socket.send_buffer_size()? < BUFFER_BYTES_MIN {
        socket.set_send_buffer_size(BUFFER_BYTES_MIN)?;
    }
    if socket.recv_buffer_size()? < BUFFER_BYTES_MIN {
        socket.set_recv_buffer_size(BUFFER_BYTES_MIN)?;
    }
    Ok(())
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

fn microseconds(time: Duration) -> u64 {
    u64::try_from(time.as_micros()).unwrap_or(u64::MAX)
}

fn lock<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().expect("no thread has panicked")
}

impl<'a> Switch<'a> {
    fn new(simulator: Simulator, sockets: &'a [UdpSocket]) -> Self {
        Self {
            simulator,
            sockets,
            ports: vec![None; sockets.len()],
            to_kill: Vec::new(),
            begin: Instant::now(),
        }
    }

    /// Returns the time until the simulator's next timer is due.
    fn until_next_timer(&self) -> Duration {
        Duration::from_micros(self.simulator.wakes_at_us()).saturating_sub(self.begin.elapsed())
    }

    /// Passes a datagram to the simulator. If that accepts it as a hello, its port becomes the replica's.
    fn take_datagram(&mut self, node: usize, datagram: &[u8], sender_port: u16) {
        for command in self
            .simulator
            .step(self.now_us(), Input::Datagram(node, datagram))
        {
            if let Command::Connect(node) = command {
                self.ports[node] = Some(sender_port);
            }
            self.execute(command);
        }
    }

    /// Passes any other input to the simulator.
    fn step(&mut self, input: Input) {
        for command in self.simulator.step(self.now_us(), input) {
            self.execute(command);
        }
    }

    fn execute(&mut self, command: Command) {
        match command {
            // Only a datagram causes this, and `take_datagram` has recorded its port.
            Command::Connect(_) => {}
            Command::Kill(node) => self.to_kill.push(node),
            Command::Send(node, text) => self.send(node, &text),
        }
    }

    fn send(&self, node: usize, text: &str) {
        if let Some(port) = self.ports[node] {
            // A datagram that can't be sent is lost, as in any network.
            let _ = self.sockets[node].send_to(text.as_bytes(), (Ipv4Addr::LOCALHOST, port));
        }
    }

    fn now_us(&self) -> u64 {
        microseconds(self.begin.elapsed())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn small_buffers_grow_to_hold_the_largest_datagram() {
        let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let buffers = SockRef::from(&socket);
        let datagram = vec![0; 65_507];
        buffers.set_send_buffer_size(9_216).unwrap();
        buffers.set_recv_buffer_size(9_216).unwrap();
        enlarge_buffers(&socket).unwrap();
        // Linux would send the datagram through a small buffer too.
        assert!(buffers.send_buffer_size().unwrap() > datagram.len());
        assert!(buffers.recv_buffer_size().unwrap() > datagram.len());
        socket
            .send_to(&datagram, socket.local_addr().unwrap())
            .unwrap();
    }
}
