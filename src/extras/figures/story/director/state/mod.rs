//! The parts of the director's state. Each is a type with its own methods, and none of them performs a line.

mod ballots;
mod cluster;
mod ledger;
mod requests;
mod shown;
mod transcript;

pub(super) use ballots::Ballots;
pub(in crate::story) use ballots::LostVote;
pub(super) use cluster::Cluster;
pub(super) use ledger::{Commit, Ledger};
pub(in crate::story) use requests::command_label;
pub(super) use requests::{
    REQUESTS_MAX, RequestState, Requests, StoryRequest, client_of, number_of,
};
pub(super) use shown::ShownState;
pub(super) use transcript::{Explanation, Transcript, Visible};
