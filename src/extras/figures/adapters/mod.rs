//! Checks and draws the stories and tables in course notes. Each of them is called a *block*.
//!
//! A story (`raft-story`) is a script of events in a cluster, and a table (`raft-logs`) lists the replicas' logs.
//! [`crate::blocks`] checks and draws one block. An *adapter* finds the blocks in the input of a tool such as mdBook, and
//! puts the drawings in their place.
//!
//! This code runs in the native program, and as wasm in the npm package. So it reaches files and the environment only
//! through a [`Host`]. It is not a stable interface.
//!
//! | module | job |
//! |---|---|
//! | `command` | `raftarium notes` and its flags |
//! | `mdbook`, `pandoc`, `markdown_it` | the adapters for those tools |
//! | `sources`, `walk` | list and read the author's files |
//! | `private`, `git_rules`, `left_out` | find and report the files that `--out` must not publish |
//! | `pages` | finds the blocks in Markdown and HTML |
//! | `cluster_files`, `cluster_figure` | find the files that clusters name in `src`, and check each cluster's figure |
//! | `solutions` | recognises an exercise's solutions, which are published only on request |
//! | `report` | checks and draws each block, and collects the findings |
//! | `out`, `copy`, `manifest`, `leftovers` | draw the images for `--out`, write the copy, and delete its withdrawn files |
//! | `assets` | embeds styles, scripts and pictures in an adapter's output |
//! | `live` | connects a page to the script for "Take over" and for tags |
//! | `origins` | finds an adapter's blocks in the author's file, for their line numbers |
//! | `host`, `error` | the access to files, and its errors |

mod assets;
mod cluster_figure;
mod cluster_files;
pub mod command;
mod copy;
pub mod error;
mod git_rules;
mod host;
mod left_out;
mod leftovers;
mod live;
mod manifest;
pub mod markdown_it;
mod mdbook;
mod origins;
mod out;
mod pages;
pub mod pandoc;
mod private;
mod report;
mod solutions;
mod sources;
mod walk;

use std::io::{self, Write};

pub use error::AdapterError;
pub use host::{GitCall, GitOutput, Host, PathKind};

/// The result of checking notes whose blocks could all be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// There are at most warnings and doubts.
    Passed,
    /// A line of a story cannot happen, a claim is false, a cluster's figure has a mistake, or a solution would be
    /// published.
    Failed,
}

/// Writes one JSON value as one line.
fn write_json(value: &impl serde::Serialize, out: &mut impl Write) -> io::Result<()> {
    serde_json::to_writer(&mut *out, value)?;
    writeln!(out)
}
