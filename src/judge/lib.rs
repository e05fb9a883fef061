//! The judge: tests other people's Raft replicas under faults, and explains each failure.
//!
//! The judge plays the network and the clients. It delays, drops and duplicates the replicas' messages, orders kills
//! and pauses, and records everything as a [`Run`]. It checks the clients' answers for linearizability, and any
//! state that the replicas report against the rules of the Raft paper.
//!
//! The judge has no I/O and no clock. Its caller passes in what the replicas print, and executes the judge's
//! commands. The command line does that with processes, and the page with JavaScript. This package does not depend
//! on the simulator.
//!
//! | module | job |
//! |---|---|
//! | [`engine`] | the [`Judge`]: a faulty network and clients, for plain runs, the stages and MIT's lab |
//! | [`lock_step`] | drives a judge in virtual time |
//! | [`run`] | a run as data. A [`Recorder`] writes it, the importers produce it too, and a report shows it |
//! | [`failure`], [`wording`] | a failure as data; its sentences for each audience |
//! | `diagnosis` | narrows the causes of a failure down by the reported states |
//! | [`answers`] | checks the answers, and describes the wrong one in a sentence |
//! | [`raft`] | checks reported terms, votes and logs against the paper |
//! | [`inferred`] | reads terms and leaders from the messages, and explains why a cluster serves nothing |
//! | [`traceback`] | finds the traceback that a replica printed |
//! | [`fields`] | finds the fields of a map that may be cut short, however a language prints it |
//! | [`evidence`] | sums up what passing runs have shown, and what they have not |
//! | [`stages`] | the seven stages in which a learner builds Raft, with their costs |
//! | [`shrink`], [`compare`] | finds a smaller run that fails too; finds where two runs diverge |
//!
//! Replicas that speak the networks course's protocol are judged by `raftarium::course::processes`, beside that
//! course's test files.
//!
//! The Rust interface serves Raftarium's own programs, and may change. The protocols and the JSON of a [`Run`] stay.

#![forbid(unsafe_code)]

pub mod answers;
pub mod compare;
mod diagnosis;
pub mod engine;
pub mod evidence;
pub mod failure;
pub mod fields;
pub mod inferred;
mod keys;
pub mod lock_step;
pub mod mit;
pub mod raft;
mod recorder;
pub mod run;
mod settings;
pub mod shrink;
pub mod stages;
pub mod traceback;
pub mod wording;

pub use engine::{Judge, Order};
pub use recorder::Recorder;
pub use run::Run;
pub use settings::{Allowed, Profile, Required, Settings};

/// The longest line that a replica may write, in bytes.
pub const LINE_BYTES_MAX: usize = 4 << 20;

/// The output of a replica's process, or the notice that it has exited.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Said {
    /// A line on the replica's standard output.
    Out(String),
    /// A line on the replica's standard error.
    Log(String),
    /// The process exited by itself. The text says how: “ended with exit status: 3”.
    Ended(String),
}

impl Said {
    /// Returns the approximate memory use of this value, in bytes.
    pub fn bytes(&self) -> usize {
        let (Self::Out(text) | Self::Log(text) | Self::Ended(text)) = self;
        text.len() + 2 * size_of::<Self>()
    }
}

/// Formats a time in microseconds as seconds, such as `1.250 s`.
pub fn seconds(us: u64) -> String {
    format!("{}.{:03} s", us / 1_000_000, us / 1_000 % 1_000)
}

/// Truncates an untrusted text to 300 bytes and replaces its control characters, so that it can be printed as
/// one line.
pub fn short(text: &str) -> String {
    cut(text, 300).replace(char::is_control, " ")
}

/// Truncates a text to `bytes_max`, and appends `…` if anything was removed.
pub fn cut(text: &str, bytes_max: usize) -> String {
    if text.len() <= bytes_max {
        return text.to_owned();
    }
    format!("{}…", &text[..text.floor_char_boundary(bytes_max)])
}

/// Returns a JSON value as a whole number. Accepts `3.0` too, because some languages have only floating-point
/// numbers.
fn whole_number(json: &serde_json::Value) -> Option<u64> {
    let float = || {
        json.as_number()?
            .to_string()
            .strip_suffix(".0")?
            .parse()
            .ok()
    };
    json.as_u64().or_else(float)
}

/// Joins names into an English list: “n1, n2 and n3”.
fn listed(names: &[&str]) -> String {
    match names {
        [] => "nobody".into(),
        [one] => (*one).into(),
        [firsts @ .., last] => format!("{} and {last}", firsts.join(", ")),
    }
}

/// Removes ANSI escape sequences. Many loggers colour their lines even when they write to a pipe.
pub fn without_colours(text: &str) -> String {
    let mut parts = text.split("\x1b[");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let rest =
            part.trim_start_matches(|it: char| it.is_ascii_digit() || matches!(it, ';' | '?'));
        plain += rest
            .strip_prefix(|it: char| it.is_ascii_alphabetic())
            .unwrap_or(rest);
    }
    plain
}

/// Returns a number with the singular or the plural of its noun.
fn counted(count: usize, one: &str, many: &str) -> String {
    format!("{count} {}", if count == 1 { one } else { many })
}
