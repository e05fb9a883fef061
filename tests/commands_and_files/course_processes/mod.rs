//! Our own core and broken replicas as processes, under `raftarium judge`.

#[cfg(unix)]
mod broken;
#[cfg(unix)]
mod lock_step;
mod maelstrom;
mod real_time;

use std::fs;
use std::net::UdpSocket;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use serde_json::{Value, json};
use socket2::SockRef;

use crate::example::example;
use crate::program;
use crate::program::run_in;

fn folder(name: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("course-{name}"))
}

/// Returns a command that judges these files in an otherwise empty folder.
fn judge(name: &str, files: &[(&str, Value)]) -> Command {
    let folder = folder(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder can be made");
    let mut command = program::command();
    command
        .current_dir(&folder)
        .args(["judge", "--protocol", "course"]);
    for (name, file) in files {
        let name = format!("{name}.json");
        fs::write(folder.join(&name), file.to_string()).expect("it can be written");
        command.arg(name);
    }
    command
}

/// Starts the example as a cluster of one. Returns the simulator's socket and the process.
fn single_replica() -> (UdpSocket, Child) {
    let socket = UdpSocket::bind(("127.0.0.1", 0)).expect("a port is free");
    socket
        .set_read_timeout(Some(Duration::from_mins(1)))
        .expect("it is not zero");
    let port = socket.local_addr().expect("it is bound").port();
    let replica = Command::new(example("course_replica"))
        .args([&port.to_string(), "0011"])
        .stderr(Stdio::piped())
        .spawn()
        .expect("it can be started");
    (socket, replica)
}

/// macOS sends only 9,216 bytes, unless the sender enlarges its buffer.
#[test]
fn the_example_sends_a_large_datagram() {
    let (socket, mut replica) = single_replica();
    SockRef::from(&socket)
        .set_send_buffer_size(1 << 16)
        .expect("the size is allowed");
    // The answer repeats the request's id.
    let id = "m".repeat(30_000);
    let get = json!({ "src": "F000", "type": "get", "MID": id, "key": "k" });
    let mut room = vec![0; 1 << 16];
    let answered = socket.recv_from(&mut room).and_then(|(_, address)| {
        socket.send_to(get.to_string().as_bytes(), address)?;
        socket.recv(&mut room)
    });
    replica.kill().expect("it was running");
    let ended = replica.wait_with_output();
    assert!(answered.is_ok_and(|bytes| bytes > id.len()), "{ended:?}");
}

#[test]
fn malformed_datagrams_are_ignored_with_a_line_each() {
    let (socket, mut replica) = single_replica();
    let datagrams: [&[u8]; 10] = [
        b"",
        b"{",
        b"[]",
        br#"{"src": 3}"#,
        br#"{"src": "F000", "dst": "0011", "leader": "FFFF", "type": "dance"}"#,
        br#"{"src": "F000", "dst": "0011", "leader": "FFFF", "type": "get", "MID": "m"}"#,
        br#"{"src": "0011", "dst": "0011", "leader": "FFFF", "type": "raft", "raft": "zz"}"#,
        br#"{"src": "0011", "dst": "0011", "leader": "FFFF", "type": "raft", "raft": "00"}"#,
        &[0xff; 100],
        br#"{"src": "F000", "dst": "0011", "leader": "FFFF", "type": "get", "MID": "good", "key": "k"}"#,
    ];
    let mut room = [0; 1_000];
    let answered = socket.recv_from(&mut room).and_then(|(_, address)| {
        for datagram in datagrams {
            socket.send_to(datagram, address)?;
        }
        socket.recv(&mut room)
    });
    replica.kill().expect("it was running");
    let said = replica.wait_with_output().expect("it has ended").stderr;
    let said = String::from_utf8_lossy(&said);
    assert_eq!(said.matches("ignored a datagram").count(), 9, "{said}");
    assert!(String::from_utf8_lossy(&room[..answered.expect("it answers")]).contains("good"));
}
