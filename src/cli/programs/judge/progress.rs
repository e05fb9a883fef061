//! Shows the progress of long work on the standard error: as a bar in a terminal, and as an occasional line elsewhere.

use std::io::{self, Write};
use std::ops::Deref;
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread;
use std::time::Duration;

use indicatif::ProgressBar;

use super::options::Options;
use crate::work;

/// The time until the first line. Each further wait is twice as long.
const FIRST_LINE: Duration = Duration::from_secs(15);

/// A count of finished runs, which is shown until it is dropped.
pub(super) struct Progress {
    bar: ProgressBar,
    /// Dropping this ends the thread that prints lines.
    _alive: Sender<()>,
}

impl Progress {
    /// Starts to show the progress of `work`. `runs` is 0 if their number is unknown.
    pub(super) fn new(options: &Options, work: &str, runs: u64) -> Self {
        let template = if runs == 0 {
            "{spinner} {prefix}: {pos} runs{msg}"
        } else {
            "{prefix} {wide_bar} {pos}/{len} runs, {elapsed}{msg}"
        };
        let bar = work::bar(template, runs).with_prefix(work.to_owned());
        bar.enable_steady_tick(Duration::from_millis(500));
        let (alive, ended) = mpsc::channel();
        if bar.is_hidden() && !options.json {
            let (bar, mut wait) = (bar.clone(), FIRST_LINE);
            let all = if runs == 0 {
                String::new()
            } else {
                format!(" of {runs}")
            };
            thread::spawn(move || {
                while ended.recv_timeout(wait) == Err(RecvTimeoutError::Timeout) {
                    let (work, done, seconds) =
                        (bar.prefix(), bar.position(), bar.elapsed().as_secs());
                    // The standard error may be a closed pipe, and `eprintln!` would panic.
                    let _ = writeln!(
                        io::stderr(),
                        "{work}: {done}{all} runs after {seconds} s{}",
                        bar.message()
                    );
                    wait *= 2;
                }
            });
        }
        Self { bar, _alive: alive }
    }
}

impl Deref for Progress {
    type Target = ProgressBar;

    fn deref(&self) -> &ProgressBar {
        &self.bar
    }
}
