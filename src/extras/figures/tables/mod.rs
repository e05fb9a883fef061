//! Answers questions about a table of logs, such as the paper's Figure 7.
//! This module serves `raftarium figure` and the page, and is not a stable interface.
//!
//! # Design
//!
//! A replica's term never falls, and it ignores messages of older terms. So every run can be sorted by term,
//! and a term is one *move*: a majority elects a leader, the leader appends entries, and other replicas take
//! prefixes of its log. All reasoning is about lists of moves. The simulator is needed only to show one.
//!
//! | module | job |
//! |---|---|
//! | `table`, `parse` | the [`Table`] and its text |
//! | [`first_line`] | the options in the first line of a table or a story |
//! | `moves` | the rules of a move |
//! | `obstacle` | the reasons why logs cannot occur, and the checks that need no search |
//! | `past` | the bounded search for moves that end in the logs |
//! | `future` | the replicas that can ever lead, which decide the fate of every entry |
//! | `answers` | the three [`Answers`], as data |
//! | `run` | the moves for a [`RunRequest`], which [`story`](crate::story) writes down and performs |
//! | `live` | an ordinary cluster with the table's logs |
//! | `svg`, `inline` | a still picture, as a file and inside a built page |
//! | [`words`], `labels` | the sentences for that data |
//!
//! Every "can" rests on moves that obey the rules, and every "cannot" on an argument that its module gives.
//! Anything else is "not decided". The protocol is that of the paper's Figure 2: members are fixed, candidates do
//! not catch up, and a leader need not append an entry.
//!
//! A run never fills a disk directly. It begins with empty logs, so it is an ordinary recording, and the checkers
//! watch all of it. Replicas are identified by their row, from 0. Row 0 is replica 1 in a recording.

mod answers;
pub mod first_line;
mod future;
pub(crate) mod inline;
pub(crate) mod labels;
mod live;
pub(crate) mod moves;
mod obstacle;
mod parse;
mod past;
mod run;
mod svg;
mod table;
pub mod words;

pub use answers::{Answers, Ballot, Fate, STEPS_MAX};
pub(crate) use live::assignment;
pub use obstacle::Obstacle;
pub(crate) use parse::half_width;
pub use parse::{Doubt, DoubtKind, Reading, TEXT_BYTES_MAX, TableError};
pub(crate) use run::RUN_FIRST_INDEX_MAX;
pub use run::{RunError, RunRequest};
pub use svg::svg;
pub(crate) use svg::{Findings, sized_svg};
pub use table::{Entry, Row, Table};
