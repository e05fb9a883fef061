//! The words for times, names and faults, as parts of symptoms and clues.

use std::fmt;

use crate::data::evidence::Topic;
use crate::data::failure::{Absent, Circumstance, Length, Minority, Names, Seconds, Time};
use crate::data::run::{Clock, FaultKind};
use crate::{listed, seconds, short};

impl fmt::Display for Seconds {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&seconds(self.0))
    }
}

impl fmt::Display for Length {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            us @ ..1_000_000 => write!(out, "{} ms", us.div_ceil(1_000).max(1)),
            us => Seconds(us).fmt(out),
        }
    }
}

impl fmt::Display for Time {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self(Clock::Order, us) => write!(out, "event {}", us / 1_000),
            Self(_, us) => Seconds(us).fmt(out),
        }
    }
}

impl fmt::Display for Names {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&list(&self.0))
    }
}

pub(super) fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    listed(&items.iter().map(String::as_str).collect::<Vec<_>>())
}

/// Returns a value after the words that introduce it, or nothing.
pub(super) fn optional(words: &str, value: Option<impl fmt::Display>) -> String {
    value.map_or_else(String::new, |value| format!("{words}{value}"))
}

impl fmt::Display for Minority {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { names, all } = self;
        write!(out, "{} of {all} replicas ({names})", names.0.len())
    }
}

impl fmt::Display for Circumstance {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = if self.names.0.is_empty() {
            "some replicas".into()
        } else {
            self.names.to_string()
        };
        let (from, text) = (self.from, short(self.text.as_deref().unwrap_or(&names)));
        match self.kind {
            FaultKind::Cut => write!(out, "{names} had been cut off from the others"),
            FaultKind::Mute => write!(out, "{names} had been unable to send to the others"),
            FaultKind::Deaf => write!(out, "{names} had been unable to hear the others"),
            FaultKind::Loss => write!(out, "the network had been losing messages"),
            FaultKind::Pause => write!(out, "{names} had been paused"),
            FaultKind::Hold => write!(out, "messages to {names} had been held back"),
            FaultKind::Kill => return write!(out, "{names} had gone down at {from}"),
            FaultKind::Other if self.names_cut_links => write!(out, "there had been {text}"),
            FaultKind::Other => write!(out, "there had been a fault ({text})"),
        }?;
        match self.until {
            Some(until) => write!(out, " from {from} to {until}"),
            None => write!(out, " since {from}"),
        }
    }
}

impl fmt::Display for Absent {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let clauses = self.0.iter().map(|(kind, names)| {
            let verb = if names.0.len() == 1 { "was" } else { "were" };
            let harm = match kind {
                FaultKind::Kill => "killed",
                FaultKind::Pause => "paused",
                _ => "cut off",
            };
            format!("{names} {verb} {harm}")
        });
        out.write_str(&clauses.collect::<Vec<_>>().join(" and "))
    }
}

impl fmt::Display for Topic {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match self {
            Self::Answers => "answers",
            Self::Failover => "failover",
            Self::OneWayCuts => "one-way cuts",
            Self::Restarts => "restarts",
            Self::Rules => "Raft's rules",
            Self::Messages => "messages",
            Self::Logs => "logs",
            Self::Repeats => "repeats",
            Self::Snapshots => "snapshots",
            Self::Votes => "votes",
            Self::Applies => "applies",
            Self::Commits => "commits",
            Self::LostEntries => "lost entries",
            Self::InnerState => "inner state",
            Self::BackingUp => "backing up",
            Self::ElectionTimer => "election timer",
        })
    }
}
