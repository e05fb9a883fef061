//! Makes an unchanged Python replica load the shim: our package that replaces its clocks and sockets.
//!
//! The shim's source is in the folder `python`, and is compiled into this program as text. Loading it takes two steps:
//!
//! 1. [`Shim::unpack`] writes the files into a temporary folder.
//! 2. [`Shim::set_environment`] puts that folder into the replicas' `PYTHONPATH`.
//!
//! Python imports `sitecustomize.py` from there before it reads the user's program. So the user's command stays
//! unchanged, and may be a shell script or the Python of a virtual environment.

use std::ffi::OsString;
use std::{env, fs, io};

use raftarium_course::processes::Simulator;
use tempfile::TempDir;

use crate::programs::judge::processes::cluster::Cluster;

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

    /// Sets the environment variables with which the cluster's processes will start.
    pub(super) fn set_environment(
        &self,
        cluster: &mut Cluster,
        simulator: &Simulator,
        port: u16,
    ) -> io::Result<()> {
        let shared = &mut cluster.variables;
        shared.insert("PYTHONPATH", self.python_path()?);
        // A script may start several Python programs. The replica is the one with this port among its arguments.
        shared.insert("RAFTARIUM_PORT", port.to_string().into());

        // Python would choose random hashes, and a run would not repeat. These differ only between replicas and seeds.
        if !has_user_fixed_hashes() {
            for (replica, variables) in cluster.own_variables.iter_mut().enumerate() {
                variables.insert(HASH_SEED, simulator.hash_seed(replica).to_string().into());
            }
        }
        Ok(())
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

fn has_user_fixed_hashes() -> bool {
    env::var(HASH_SEED).is_ok_and(|seed| seed.parse::<u32>().is_ok())
}
