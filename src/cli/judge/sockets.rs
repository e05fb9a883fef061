//! One run of a test file of the course: processes, and a UDP port on the loopback interface for each.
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

use raftarium::judge::course::{Input, Order, Simulator, Verdict};

use super::cluster::Cluster;

/// How long a thread waits before it looks whether the run is over.
const LOOK: Duration = Duration::from_millis(50);

struct Switch<'a> {
    simulator: Simulator,
    sockets: &'a [UdpSocket],
    /// Where each replica listens, once it has said so.
    ports: Vec<Option<u16>>,
    /// Those that are yet to be killed, by the thread that has the processes.
    doomed: Vec<usize>,
    begin: Instant,
}

/// `None` if it was stopped.
pub(super) fn run(
    simulator: Simulator,
    program: &[OsString],
    stop: &AtomicBool,
) -> io::Result<Option<Verdict>> {
    let mut cluster = Cluster::new(simulator.replicas())?;
    cluster.needs_output = false;
    let sockets = start(&mut cluster, simulator.replicas(), program)?;
    let switch = Mutex::new(Switch {
        simulator,
        sockets: &sockets,
        ports: vec![None; sockets.len()],
        doomed: Vec::new(),
        begin: Instant::now(),
    });
    let goes_on = || !stop.load(Ordering::Relaxed) && !lock(&switch).simulator.is_over();
    thread::scope(|scope| {
        for (node, socket) in sockets.iter().enumerate() {
            let switch = &switch;
            scope.spawn(move || {
                let mut room = vec![0; 65_536];
                while goes_on() {
                    // An error is a timeout, or the news that a killed replica no longer listens.
                    if let Ok((bytes, from)) = socket.recv_from(&mut room) {
                        lock(switch).step(Input::Datagram(node, &room[..bytes]), Some(from.port()));
                    }
                }
            });
        }
        while goes_on() {
            attend(&mut cluster, &switch);
        }
    });
    // What a replica printed just before its fault.
    for (node, said) in cluster.listen(LOOK) {
        lock(&switch).step(Input::Said(node, &said), None);
    }
    let Switch { simulator, .. } = switch.into_inner().expect("no thread has panicked");
    Ok(simulator.is_over().then(|| {
        let mut verdict = simulator.verdict();
        cluster.close(&mut verdict.run);
        verdict
    }))
}

/// Starts each replica as `PROGRAM port id other-id…`.
fn start(
    cluster: &mut Cluster,
    ids: &[String],
    program: &[OsString],
) -> io::Result<Vec<UdpSocket>> {
    let start = |(node, id)| {
        let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?;
        socket.set_read_timeout(Some(LOOK))?;
        let port = socket.local_addr()?.port().to_string();
        let others = ids.iter().filter(|&other| other != id);
        let mut command = program.to_vec();
        command.extend([&port, id].into_iter().chain(others).map(OsString::from));
        cluster.start(node, &command)?;
        Ok(socket)
    };
    ids.iter().enumerate().map(start).collect()
}

/// Hears what the processes print until something is due, and lets that happen.
fn attend(cluster: &mut Cluster, switch: &Mutex<Switch>) {
    let wait = lock(switch).rest().min(LOOK);
    for (node, said) in cluster.listen(wait) {
        lock(switch).step(Input::Said(node, &said), None);
    }
    lock(switch).step(Input::Clock, None);
    let doomed = std::mem::take(&mut lock(switch).doomed);
    for node in doomed {
        cluster.kill(node);
    }
}

fn lock<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().expect("no thread has panicked")
}

impl Switch<'_> {
    /// The time until something is due.
    fn rest(&self) -> Duration {
        Duration::from_micros(self.simulator.wakes_at_us()).saturating_sub(self.begin.elapsed())
    }

    /// A datagram comes with the port of its sender.
    fn step(&mut self, input: Input, port: Option<u16>) {
        let now_us = u64::try_from(self.begin.elapsed().as_micros()).unwrap_or(u64::MAX);
        for order in self.simulator.step(now_us, input) {
            match order {
                Order::Connect(node) => self.ports[node] = port,
                Order::Kill(node) => self.doomed.push(node),
                Order::Send(node, text) => {
                    if let Some(port) = self.ports[node] {
                        // What can't be sent is lost, as in any network.
                        let _ = self.sockets[node]
                            .send_to(text.as_bytes(), (Ipv4Addr::LOCALHOST, port));
                    }
                }
            }
        }
    }
}
