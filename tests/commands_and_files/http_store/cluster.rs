//! Starts the example's processes, and sends them HTTP requests.

use std::fs;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream, UdpSocket};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::Duration;

use serde_json::Value;

use crate::example::example;

/// The addresses and the folder of three nodes. Node 1 has the place 0.
pub(super) struct Cluster {
    program: PathBuf,
    pub(super) addresses: Vec<SocketAddr>,
    pub(super) folder: PathBuf,
}

/// A process, which gets `kill -9` when it is dropped.
pub(super) struct Process {
    pub(super) child: Child,
    /// The lines that the process printed at its start.
    pub(super) printed: String,
}

#[derive(Debug)]
pub(super) struct Response {
    pub(super) status: u16,
    pub(super) body: String,
}

impl Cluster {
    /// Chooses free ports from `port` on. They lie below the ports of outgoing connections, one of which could
    /// otherwise take the port of a node that is down.
    pub(super) fn new(port: u16) -> Self {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("http store {port}"));
        let _ = fs::remove_dir_all(&folder);
        let addresses = (port..port + 100).map(|port| SocketAddr::from(([127, 0, 0, 1], port)));
        let is_free =
            |it: &SocketAddr| TcpListener::bind(it).is_ok() && UdpSocket::bind(it).is_ok();
        Self {
            program: example("http_store"),
            addresses: addresses.filter(is_free).take(3).collect(),
            folder,
        }
    }

    pub(super) fn command(&self) -> Command {
        let peers: Vec<_> = self.addresses.iter().map(ToString::to_string).collect();
        let mut command = Command::new(&self.program);
        command
            .args(["--peers", &peers.join(","), "--data"])
            .arg(&self.folder);
        command
    }

    pub(super) fn start_all(&self) -> Process {
        Process::start(&mut self.command(), "Ctrl-C")
    }

    pub(super) fn start(&self, place: usize, options: &[&str]) -> Process {
        let id = (place + 1).to_string();
        Process::start(self.command().args(["--id", &id]).args(options), "http://")
    }

    /// Checks that a start with these options fails for this cause.
    #[track_caller]
    pub(super) fn refuses(&self, options: &[&str], cause: &str) {
        let mut command = self.command();
        let child = command.args(options).stderr(Stdio::piped()).spawn();
        let mut process = Process {
            child: child.expect("it starts"),
            printed: String::new(),
        };
        let status = wait_for("a refusal", || process.child.try_wait().unwrap());
        let errors = io::read_to_string(process.child.stderr.take().expect("it is piped")).unwrap();
        assert_eq!(status.code(), Some(1));
        assert!(errors.contains(cause), "{errors}");
    }

    /// Sends a request such as `GET /status`. Returns `None` if no complete response arrives.
    pub(super) fn send(&self, place: usize, request: &str, body: &[u8]) -> Option<Response> {
        exchange(
            TcpStream::connect(self.addresses[place]).ok()?,
            request,
            body,
        )
    }

    /// Waits until a node leads, and returns its place.
    pub(super) fn leader(&self) -> usize {
        let leads = |&place: &usize| self.status(place)["role"] == "leader";
        wait_for("a leader", || (0..3).find(leads))
    }

    /// Returns a node's status, or null if the node does not answer.
    pub(super) fn status(&self, place: usize) -> Value {
        let response = self.send(place, "GET /status", b"");
        response
            .and_then(|it| it.body.parse().ok())
            .unwrap_or_default()
    }
}

impl Process {
    fn start(command: &mut Command, last_words: &str) -> Self {
        let child = command.stdout(Stdio::piped()).spawn().expect("it starts");
        let mut process = Self {
            child,
            printed: String::new(),
        };
        let mut output = BufReader::new(process.child.stdout.as_mut().expect("it is piped"));
        while !process.printed.contains(last_words) {
            let bytes = output.read_line(&mut process.printed).expect("it is text");
            assert!(bytes > 0, "it ended after: {}", process.printed);
        }
        process
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

pub(super) fn exchange(mut stream: TcpStream, request: &str, body: &[u8]) -> Option<Response> {
    let head = format!(
        "{request} HTTP/1.0\r\ncontent-length: {}\r\n\r\n",
        body.len()
    );
    stream.set_read_timeout(Some(Duration::from_mins(1))).ok()?;
    stream.write_all(&[head.as_bytes(), body].concat()).ok()?;
    let mut response = String::new();
    stream.read_to_string(&mut response).ok()?;
    let (head, body) = response.split_once("\r\n\r\n")?;
    let length = format!("content-length: {}", body.len());
    head.lines().any(|line| line == length).then_some(Response {
        status: head.split(' ').nth(1)?.parse().ok()?,
        body: body.to_owned(),
    })
}

/// Polls for at least a minute.
#[track_caller]
pub(super) fn wait_for<T>(what: &str, mut find: impl FnMut() -> Option<T>) -> T {
    for _ in 0..6_000 {
        if let Some(found) = find() {
            return found;
        }
        thread::sleep(Duration::from_millis(10));
    }
    panic!("waited in vain for {what}");
}
