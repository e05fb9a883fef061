//! Times, names and faults, as parts of symptoms and clues.

#![expect(
    missing_docs,
    reason = "the sentences in `wording/values.rs` explain the variants and fields"
)]

use crate::data::events::{Clock, FaultKind};

/// A time in a run of the judge, or a length of time, in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seconds(pub u64);

/// A length of time in microseconds, which may be much less than a second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Length(pub u64);

/// A time in microseconds, in a run that may know only the order of its events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Time(pub Clock, pub u64);

/// The names of several replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Names(pub Vec<String>);

impl<'a> FromIterator<&'a str> for Names {
    fn from_iter<I: IntoIterator<Item = &'a str>>(names: I) -> Self {
        Self(names.into_iter().map(String::from).collect())
    }
}

/// Too few of all replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Minority {
    pub names: Names,
    pub all: usize,
}

/// A fault that may have led to a failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Circumstance {
    pub kind: FaultKind,
    pub names: Names,
    pub text: Option<String>,
    pub names_cut_links: bool,
    pub from: Time,
    pub until: Option<Time>,
}

/// The replicas that are killed, paused or cut off.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Absent(pub Vec<(FaultKind, Names)>);
