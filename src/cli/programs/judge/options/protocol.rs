//! The options that choose a protocol and its files.

use std::path::PathBuf;

use clap::{Args, ValueEnum};

#[derive(Args, Clone)]
#[group(id = "course")]
pub(in crate::programs::judge) struct TestFiles {
    /// The protocol that the program speaks.
    #[arg(long, default_value = "maelstrom")]
    pub(in crate::programs::judge) protocol: Protocol,
    /// The test files, for --protocol course: files, folders, or `all` for the folder `configs`. Each file is
    /// run once, with its own seed or 1, unless seeds are given. For --protocol mit: the folder of the lab.
    #[arg(required_if_eq_any([("protocol", "course"), ("protocol", "mit")]))]
    pub(in crate::programs::judge) files: Vec<PathBuf>,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(in crate::programs::judge) enum Protocol {
    /// Lines of JSON on the standard input and output, with the workload lin-kv.
    Maelstrom,
    /// JSON over UDP, as in the networks course (CS3700 and CS4730). The program is started as
    /// `PROGRAM port id other-id…`.
    Course,
    /// A solution of the Raft lab of MIT 6.5840, in Go. The judge builds it, so no program is given.
    Mit,
}
