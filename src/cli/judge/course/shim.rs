//! Runs one test file of the networks course in virtual time, by putting the shim in `python` under an unchanged
//! replica.
//!
//! Python imports `sitecustomize` from `PYTHONPATH` before it reads the program. So the command is never rewritten, and
//! may be a shell script or the Python of a virtual environment.

use std::env;
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, Read};
use std::net::{Ipv4Addr, UdpSocket};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};

use raftarium::judge::course::{Escape, Simulator, lock_step};
use raftarium::judge::failure::Doubt;
use tempfile::TempDir;

use super::{Finished, RunError, command_of};
use crate::cli::judge::processes::cluster::Cluster;
use crate::cli::judge::processes::deadline::Expiry;
use crate::cli::judge::processes::nodes::Processes;

const START_UP: &str = include_str!("python/sitecustomize.py");
const MODULES: [(&str, &str); 6] = [
    (
        "__init__.py",
        include_str!("python/raftarium_shim/__init__.py"),
    ),
    ("clocks.py", include_str!("python/raftarium_shim/clocks.py")),
    (
        "entropy.py",
        include_str!("python/raftarium_shim/entropy.py"),
    ),
    (
        "escapes.py",
        include_str!("python/raftarium_shim/escapes.py"),
    ),
    ("link.py", include_str!("python/raftarium_shim/link.py")),
    (
        "sockets.py",
        include_str!("python/raftarium_shim/sockets.py"),
    ),
];
/// The length of the beginning of a script that is searched for Python's name.
const SCRIPT_BYTES_MAX: u64 = 1_000;

/// The shim's files. All runs share them, so that Python compiles them once.
pub(super) struct Shim {
    folder: TempDir,
}

impl Shim {
    pub(super) fn unpack() -> io::Result<Self> {
        let folder = TempDir::with_prefix("raftarium-shim-")?;
        let package = folder.path().join("raftarium_shim");
        fs::write(folder.path().join("sitecustomize.py"), START_UP)?;
        fs::create_dir(&package)?;
        for (name, text) in MODULES {
            fs::write(package.join(name), text)?;
        }
        Ok(Self { folder })
    }

    /// Runs the program against the simulator. Returns `None` if the run was interrupted.
    pub(super) fn run(
        &self,
        simulator: Simulator,
        program: &[OsString],
        wait_us: u64,
        stop: &AtomicBool,
    ) -> Result<Option<Finished>, RunError> {
        // The port is real, so a program without the shim shows itself with its first datagram.
        let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?;
        socket.set_nonblocking(true)?;
        let port = socket.local_addr()?.port();
        // Windows reports an error for a datagram that is longer than the buffer.
        let has_escaped = || {
            !socket
                .peek_from(&mut [0])
                .is_err_and(|error| error.kind() == io::ErrorKind::WouldBlock)
        };
        let ids = simulator.replicas();
        let mut cluster = Cluster::new(ids)?;
        cluster.needs_output = false;
        cluster.merges_output = true;
        cluster.variables.extend([
            ("PYTHONPATH", self.python_path()?),
            // The order of a set of strings must repeat.
            ("PYTHONHASHSEED", "0".into()),
            ("RAFTARIUM_PORT", port.to_string().into()),
        ]);
        let commands = ids
            .iter()
            .map(|id| command_of(program, port, id, ids))
            .collect();
        let goes_on = || !stop.load(Ordering::Relaxed) && !has_escaped();
        let mut nodes = Processes::new(&mut cluster, commands, wait_us, &goes_on);
        let verdict = lock_step::run(simulator, &mut nodes);
        let Processes { error, expiry, .. } = nodes;
        error.map_or(Ok(()), Err)?;
        if has_escaped() {
            return Err(RunError::Escape(Escape::NoShim));
        }
        Ok(verdict.map_err(RunError::Escape)?.map(|mut verdict| {
            if let Some(Expiry::Starved(load)) = expiry {
                verdict.run.leave_undecided(Doubt::Crowded(load));
            }
            cluster.close(&mut verdict.run);
            Finished {
                verdict,
                doubt: None,
            }
        }))
    }

    fn python_path(&self) -> io::Result<OsString> {
        let given = env::var_os("PYTHONPATH").filter(|paths| !paths.is_empty());
        let given = given.iter().flat_map(env::split_paths);
        env::join_paths([self.folder.path().into()].into_iter().chain(given))
            .map_err(io::Error::other)
    }
}

/// True if the command names Python, or a script that does.
pub(super) fn seems_python(program: &[OsString]) -> bool {
    program.iter().map(Path::new).any(|path| {
        let mut beginning = Vec::new();
        if path.is_file()
            && let Ok(file) = File::open(path)
        {
            // A file that can't be read is not recognised.
            let _ = file.take(SCRIPT_BYTES_MAX).read_to_end(&mut beginning);
        }
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        name.starts_with("python")
            || path.extension().is_some_and(|extension| extension == "py")
            || beginning.starts_with(b"#!")
                && String::from_utf8_lossy(&beginning).contains("python")
    })
}
