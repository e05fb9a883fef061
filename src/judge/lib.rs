//! Judges other people's replicas. Nothing here has I/O or a clock: the command line runs processes with it, and the
//! page runs JavaScript.
//!
//! | module | what it does |
//! |---|---|
//! | [`maelstrom`] | the [`Judge`]: a network with faults, and clients, for nodes that speak Maelstrom's protocol |
//! | `course` | the same for replicas that speak the protocol of the course, by its test files |
//! | [`lock_step`] | drives a judge in virtual time |
//! | [`run`] | what happened, as data. A [`Recorder`] writes it down, and a report shows it |
//! | [`answers`] | were the answers right? If not: which was wrong, in a sentence |
//! | `raft` | holds what replicas tell of their terms, votes and logs against the paper |
//! | [`shrink`], [`compare`] | a smaller run that fails too; where two runs part |
//! | [`import`] | runs that happened elsewhere, from their logs |
//!
//! This module serves Raftarium's own programs, and its Rust interface may change. The protocols and the JSON of a
//! [`Run`] stay.

pub mod answers;
pub mod compare;
pub mod lock_step;
pub mod maelstrom;
pub mod raft;
mod recorder;
pub mod run;
mod settings;
pub mod shrink;

pub use maelstrom::{Judge, Order};
pub use recorder::Recorder;
pub use run::Run;
pub use settings::{Allowed, Settings};

/// The longest line that a replica may write, in bytes.
pub const LINE_BYTES_MAX: usize = 4 << 20;

/// What comes from a replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Said {
    /// A line on its standard output.
    Out(String),
    /// A line on its standard error.
    Log(String),
    /// It ended by itself, in this way: “ended with exit status: 3”.
    Ended(String),
}

impl Said {
    /// About how much memory it takes.
    pub fn bytes(&self) -> usize {
        let (Self::Out(text) | Self::Log(text) | Self::Ended(text)) = self;
        text.len() + 2 * size_of::<Self>()
    }
}

/// A time as people read it.
pub fn seconds(us: u64) -> String {
    format!("{}.{:03} s", us / 1_000_000, us / 1_000 % 1_000)
}

/// The beginning of a text that somebody else wrote, fit for one line of a terminal.
pub fn short(text: &str) -> String {
    cut(text, 300).replace(char::is_control, " ")
}

/// A text, with `…` in place of what lies beyond `bytes_max`.
pub fn cut(text: &str, bytes_max: usize) -> String {
    if text.len() <= bytes_max {
        return text.to_owned();
    }
    format!("{}…", &text[..text.floor_char_boundary(bytes_max)])
}

/// A whole number. Some languages have only floating-point numbers, and write `3.0`.
fn whole(json: &serde_json::Value) -> Option<u64> {
    let float = || {
        json.as_number()?
            .to_string()
            .strip_suffix(".0")?
            .parse()
            .ok()
    };
    json.as_u64().or_else(float)
}

/// “n1, n2 and n3”.
fn listed(names: &[&str]) -> String {
    match names {
        [] => "nobody".into(),
        [one] => (*one).into(),
        [firsts @ .., last] => format!("{} and {last}", firsts.join(", ")),
    }
}

/// Many loggers colour their lines, also for a pipe.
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
