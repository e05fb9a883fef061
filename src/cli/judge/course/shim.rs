//! Runs one test file of the networks course in virtual time, by loading the shim into an unchanged replica.
//!
//! The *shim* is the package in the folder `python`. It replaces clocks and sockets with ones that the judge controls,
//! and exchanges the time and the datagrams with the judge through the replica's standard input and output. An *escape*
//! is anything that the shim can't control, such as a thread, and ends the command without a verdict.
//!
//! Python imports `sitecustomize` from `PYTHONPATH` before it reads the program. So the command is never rewritten, and
//! may be a shell script or the Python of a virtual environment.

use std::env;
use std::ffi::OsString;
use std::fs;
use std::io;
use std::net::{Ipv4Addr, UdpSocket};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};

use raftarium::judge::course::{Escape, Simulator, lock_step};
use raftarium::judge::failure::Doubt;
use tempfile::TempDir;

use super::runs::{Finished, RunError, command_of};
use crate::cli::judge::processes::cluster::Cluster;
use crate::cli::judge::processes::deadline::Expiry;
use crate::cli::judge::processes::nodes::Processes;
use crate::cli::judge::program::script_beginning;

/// Expands to the path and the text of each of these files in the folder `python`.
macro_rules! python_files {
    ($($path:literal,)*) => {
        &[$(($path, include_str!(concat!("python/", $path)))),*]
    };
}

const FILES: &[(&str, &str)] = python_files![
    "sitecustomize.py",
    "raftarium_shim/__init__.py",
    "raftarium_shim/clocks.py",
    "raftarium_shim/entropy.py",
    "raftarium_shim/escapes.py",
    "raftarium_shim/files.py",
    "raftarium_shim/link.py",
    "raftarium_shim/pacing.py",
    "raftarium_shim/pipes.py",
    "raftarium_shim/polling.py",
    "raftarium_shim/replacing.py",
    "raftarium_shim/selecting.py",
    "raftarium_shim/sleeps.py",
    "raftarium_shim/socket_arguments.py",
    "raftarium_shim/sockets.py",
    "raftarium_shim/stack.py",
];
/// The variable with which Python seeds the hashes of strings, and so the order of sets.
const HASH_SEED: &str = "PYTHONHASHSEED";

/// The shim's files. All runs share them, so that Python compiles them once.
pub(super) struct Shim {
    folder: TempDir,
}

impl Shim {
    /// Writes the files into a temporary folder.
    pub(super) fn unpack() -> io::Result<Self> {
        let folder = TempDir::with_prefix("raftarium-shim-")?;
        fs::create_dir(folder.path().join("raftarium_shim"))?;
        for (path, text) in FILES {
            fs::write(folder.path().join(path), text)?;
        }
        Ok(Self { folder })
    }

    /// Runs the program against the simulator. Returns `None` if the run was interrupted.
    ///
    /// `wait_us` is the real time after which a silent replica counts as stuck.
    pub(super) fn run(
        &self,
        simulator: Simulator,
        program: &[OsString],
        wait_us: u64,
        stop: &AtomicBool,
        show_progress: &dyn Fn(lock_step::Pace),
    ) -> Result<Option<Finished>, RunError> {
        // The shim sends nothing to this socket. So a datagram here proves that a replica runs without the shim.
        let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?;
        socket.set_nonblocking(true)?;
        let port = socket.local_addr()?.port();
        let mut cluster = self.cluster(&simulator, port)?;
        let commands = commands(program, port, simulator.replicas());
        let goes_on = || !stop.load(Ordering::Relaxed) && !has_datagram(&socket);
        let mut nodes = Processes::new(&mut cluster, commands, wait_us, &goes_on);
        let outcome = lock_step::run(simulator, &mut nodes, show_progress);

        // The verdict counts only if every replica has started, and has stayed in virtual time.
        let Processes { error, expiry, .. } = nodes;
        if let Some(error) = error {
            return Err(RunError::Start(error));
        }
        if has_datagram(&socket) {
            return Err(RunError::Escape(Escape::NoShim));
        }
        let Some(mut verdict) = outcome.map_err(RunError::Escape)? else {
            return Ok(None);
        };
        // A replica that got no processor only seemed to be stuck. The run becomes undecided right here, so
        // `Finished` needs no doubt.
        if let Some(Expiry::Starved(load)) = expiry {
            verdict.run.leave_undecided(Doubt::Crowded(load));
        }
        cluster.close(&mut verdict.run);
        Ok(Some(Finished {
            verdict,
            doubt: None,
        }))
    }

    /// Returns a cluster whose processes will load the shim.
    fn cluster(&self, simulator: &Simulator, port: u16) -> io::Result<Cluster> {
        let mut cluster = Cluster::new(simulator.replicas())?;
        // A replica may close its standard output. Its prints and the shim's lines share one pipe.
        cluster.needs_output = false;
        cluster.merges_output = true;
        cluster.variables.insert("PYTHONPATH", self.python_path()?);
        cluster
            .variables
            .insert("RAFTARIUM_PORT", port.to_string().into());
        // Hashes differ between replicas, as in real time, unless the user has fixed them.
        let is_fixed = env::var(HASH_SEED).is_ok_and(|seed| seed.parse::<u32>().is_ok());
        if !is_fixed {
            for (node, variables) in cluster.own_variables.iter_mut().enumerate() {
                variables.insert(HASH_SEED, simulator.hash_seed(node).to_string().into());
            }
        }
        Ok(cluster)
    }

    /// Returns the user's `PYTHONPATH`, with the shim's folder first.
    fn python_path(&self) -> io::Result<OsString> {
        let mut folders = vec![self.folder.path().to_owned()];
        if let Some(given) = env::var_os("PYTHONPATH")
            && !given.is_empty()
        {
            folders.extend(env::split_paths(&given));
        }
        env::join_paths(folders).map_err(io::Error::other)
    }
}

/// True if the command names Python, or a script that does.
pub(super) fn seems_python(program: &[OsString]) -> bool {
    program.iter().map(Path::new).any(|path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        name.starts_with("python")
            || path.extension().is_some_and(|extension| extension == "py")
            || script_beginning(path).is_some_and(|text| text.contains("python"))
    })
}

/// Returns the command of each replica. All get the same port.
fn commands(program: &[OsString], port: u16, ids: &[String]) -> Vec<Vec<OsString>> {
    ids.iter()
        .map(|id| command_of(program, port, id, ids))
        .collect()
}

/// True if a datagram has arrived. It stays in the socket, so later calls see it too.
fn has_datagram(socket: &UdpSocket) -> bool {
    match socket.peek_from(&mut [0]) {
        Ok(_) => true,
        // Windows reports an error for a datagram that is longer than the buffer.
        Err(error) => error.kind() != io::ErrorKind::WouldBlock,
    }
}
