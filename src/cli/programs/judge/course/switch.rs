//! Connects the simulator to real UDP sockets and to the real clock.
//!
//! The simulator plays the network and the clients of a test, but does no I/O. It takes the time and an `Input`, and
//! returns `Command`s, which the switch executes. Replicas, here also called nodes, never send to each other directly:
//!
//! | input | command | the switch then |
//! |---|---|---|
//! | node 0 says `hello` | `Connect(0)` | remembers the port of node 0 |
//! | node 0 has a message for node 1 | `Send(1, …)` | sends it to the port of node 1 |
//! | the time for a crash has come | `Kill(2)` | adds node 2 to `to_kill` |

use std::io;
use std::net::{Ipv4Addr, UdpSocket};
use std::time::{Duration, Instant};

use raftarium_course::processes::{Command, Input, Simulator};
use socket2::SockRef;

/// The least size of a socket's buffers, which is a little less than Linux's default.
const BUFFER_BYTES_MIN: usize = 192 * 1024;

/// The simulator with its sockets. All threads share it.
pub(super) struct Switch<'a> {
    pub(super) simulator: Simulator,
    /// The judge's socket for each replica.
    sockets: &'a [UdpSocket],
    /// The port on which each replica itself listens, once the replica has said hello.
    ports: Vec<Option<u16>>,
    /// The replicas that the thread which owns the processes still has to kill.
    pub(super) to_kill: Vec<usize>,
    /// The start of the run.
    pub(super) begin: Instant,
}

impl<'a> Switch<'a> {
    pub(super) fn new(simulator: Simulator, sockets: &'a [UdpSocket]) -> Self {
        Self {
            simulator,
            sockets,
            ports: vec![None; sockets.len()],
            to_kill: Vec::new(),
            begin: Instant::now(),
        }
    }

    /// Returns the time until the simulator's next timer is due.
    pub(super) fn until_next_timer(&self) -> Duration {
        Duration::from_micros(self.simulator.wakes_at_us()).saturating_sub(self.begin.elapsed())
    }

    /// Passes a datagram to the simulator. If that accepts it as a hello, its port becomes the replica's.
    pub(super) fn take_datagram(&mut self, node: usize, datagram: &[u8], sender_port: u16) {
        let input = Input::Datagram(node, datagram);
        for command in self.simulator.step(self.now_us(), input) {
            if let Command::Connect(node) = command {
                self.ports[node] = Some(sender_port);
            }
            self.execute(command);
        }
    }

    /// Passes any other input to the simulator.
    pub(super) fn step(&mut self, input: Input) {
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

/// Opens a socket for one replica, on a free port of the loopback interface.
pub(super) fn open_socket() -> io::Result<UdpSocket> {
    let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?;
    enlarge_buffers(&socket)?;
    Ok(socket)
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

pub(super) fn microseconds(time: Duration) -> u64 {
    u64::try_from(time.as_micros()).unwrap_or(u64::MAX)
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
