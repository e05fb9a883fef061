//! The protocol. The crate's documentation explains it; this is where to find things:
//!
//! - [`rules`]: the rules of the protocol, pure functions, each with its section of the paper. They
//!   answer with a reason instead of a yes or no (`decisions`).
//! - `types`: the values that it all is about: messages, the log, what survives a crash,
//!   configurations, settings. `types::start` checks what a disk holds.
//! - `replica`: the one door. A replica is a `core`, which every replica has, and a [`Role`] with
//!   the data of that role; `role` has the changes from one to another, and what must hold then.
//! - `receive` hands each message on; `refusal` lists what no correct replica would ever send.
//! - `elections` and `candidate`: who leads. `catch_up`: what a candidate fetches from others.
//! - `follower`: takes over a leader's log or snapshot. `leader`: all that only a leader does, one
//!   file for each duty.

#![deny(clippy::float_arithmetic)]

mod candidate;
mod catch_up;
mod core;
mod decisions;
mod effects;
mod elections;
mod follower;
mod forwarded;
mod incoming;
mod leader;
mod receive;
mod refusal;
mod replica;
mod role;
pub mod rules;
mod types;

pub use candidate::Candidate;
pub use decisions::{
    ChangeDecision, CommitDecision, CompactDecision, CorrectDecision, Decision, ElectionDecision,
    KeepDecision, MatchDecision, NoLease, ProposalDecision, QuorumDecision, ReadDecision,
    TransferDecision, VoteDecision,
};
pub use effects::{Compact, Effects, Input, ReadReady};
pub use follower::Follower;
pub use leader::followers::Followers;
pub use leader::keep::SILENCE_TIMEOUTS_MAX;
pub use leader::progress::{CatchUp, InFlight, Progress, ProgressState};
pub use leader::{Leader, Transfer, WaitingRead};
pub use refusal::Refusal;
pub use replica::Replica;
pub use role::Role;
pub use types::config::{Config, ConfigError, Lease, Replication, Settings};
pub use types::durable::{Durable, SNAPSHOT_BYTES_MAX, Snapshot, VoteWrite, Write};
pub use types::entries::{Entries, Iter as EntriesIter};
pub use types::entry::{ENTRY_BYTES, Entry, Payload};
pub use types::ids::{LogIndex, NUMBER_MAX, Position, ReplicaId, Term};
pub use types::log::Log;
pub use types::membership::Membership;
pub use types::message::{Body, Message, VotePurpose};
pub use types::news::{ChangeEnd, ChangeStage, ProposalNews};
pub use types::start::{DurableError, StartError};

// The deprecated name. A type alias would break programs that import the variants.
#[doc(hidden)]
pub use CorrectDecision as Rightly;
