//! Runs one test file of the networks course with real processes, each with a UDP port on the loopback
//! interface.
//!
//! Each port has a thread that steps the simulator itself. Latencies are graded in fractions of a
//! millisecond, and handing a datagram to another thread would add to them.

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

/// The simulator with its sockets. All threads share it.
struct Switch<'a> {
    simulator: Simulator,
    sockets: &'a [UdpSocket],
    /// The port of each replica, once the replica has said hello.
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
    cluster.needs_output = false;
    let sockets = start(&mut cluster, simulator.replicas(), program)?;
    let switch = Mutex::new(Switch {
        simulator,
        sockets: &sockets,
        ports: vec![None; sockets.len()],
        to_kill: Vec::new(),
        begin: Instant::now(),
    });
    let goes_on = || !stop.load(Ordering::Relaxed) && !lock(&switch).simulator.is_over();
    // The meter notices if the machine is too busy for a verdict.
    let mut meter = Meter::default();
    let begin = lock(&switch).begin;
    let now_us = || microseconds(begin.elapsed());
    thread::scope(|scope| {
        for (node, socket) in sockets.iter().enumerate() {
            let switch = &switch;
            scope.spawn(move || receive(node, socket, switch, goes_on));
        }
        // This thread owns the processes, and keeps the time.
        while goes_on() {
            let due_us = now_us() + microseconds(POLL_INTERVAL);
            serve_processes(&mut cluster, &switch);
            meter.woke(due_us, now_us());
            if meter.is_due(now_us()) {
                meter.sample(now_us(), cluster.thread_times());
            }
        }
    });
    // Collect the lines that a replica printed just before it failed.
    for Output { node, said } in cluster.listen(POLL_INTERVAL) {
        lock(&switch).step(Input::Said(node, &said), None);
    }
    let Switch { simulator, .. } = switch.into_inner().expect("no thread has panicked");
    Ok(simulator.is_over().then(|| {
        let mut verdict = simulator.verdict();
        let doubt = meter.review_course(&mut verdict.run);
        cluster.close(&mut verdict.run);
        Finished { verdict, doubt }
    }))
}

/// Passes each datagram of one replica to the simulator, until the run is over.
fn receive(node: usize, socket: &UdpSocket, switch: &Mutex<Switch>, goes_on: impl Fn() -> bool) {
    let mut buffer = vec![0; 65_536];
    while goes_on() {
        // An error means a timeout, or that a killed replica no longer listens.
        if let Ok((length, from)) = socket.recv_from(&mut buffer) {
            lock(switch).step(Input::Datagram(node, &buffer[..length]), Some(from.port()));
        }
    }
}

/// Starts each replica with a port of its own.
fn start(
    cluster: &mut Cluster,
    ids: &[String],
    program: &[OsString],
) -> io::Result<Vec<UdpSocket>> {
    let start = |(node, id): (usize, &String)| {
        let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?;
        enlarge_buffers(&socket)?;
        socket.set_read_timeout(Some(POLL_INTERVAL))?;
        let port = socket.local_addr()?.port();
        cluster.start(node, &command_of(program, port, id, ids))?;
        Ok(socket)
    };
    ids.iter().enumerate().map(start).collect()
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
    for Output { node, said } in cluster.listen(wait) {
        lock(switch).step(Input::Said(node, &said), None);
    }
    lock(switch).step(Input::Clock, None);
    let to_kill = std::mem::take(&mut lock(switch).to_kill);
    for node in to_kill {
        cluster.kill(node);
    }
}

fn microseconds(time: Duration) -> u64 {
    u64::try_from(time.as_micros()).unwrap_or(u64::MAX)
}

fn lock<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().expect("no thread has panicked")
}

impl Switch<'_> {
    /// Returns the time until the simulator's next timer is due.
    fn until_next_timer(&self) -> Duration {
        Duration::from_micros(self.simulator.wakes_at_us()).saturating_sub(self.begin.elapsed())
    }

    /// Passes an input to the simulator, and executes the resulting commands, except that kills are only
    /// queued in `to_kill`. `port` is the sender's port if the input is a datagram.
    fn step(&mut self, input: Input, port: Option<u16>) {
        let now_us = microseconds(self.begin.elapsed());
        for command in self.simulator.step(now_us, input) {
            match command {
                Command::Connect(node) => self.ports[node] = port,
                Command::Kill(node) => self.to_kill.push(node),
                Command::Send(node, text) => {
                    if let Some(port) = self.ports[node] {
                        // A datagram that can't be sent is lost, as in any network.
                        let _ = self.sockets[node]
                            .send_to(text.as_bytes(), (Ipv4Addr::LOCALHOST, port));
                    }
                }
            }
        }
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
