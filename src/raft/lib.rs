//! The Raft protocol: how several replicas agree on one log, although any of them may crash and any message
//! may be lost, duplicated, delayed or reordered.
//!
//! # The protocol in a page
//!
//! Time is divided into *terms*, numbered 1, 2, 3 … Each term begins with an election. A *follower* that
//! hears from no leader for an election timeout becomes a *candidate*: it enters the next term, votes for
//! itself and asks all others for their vote. A replica votes once in a term, first come first served, and
//! only for a candidate whose log is at least as up to date as its own. A candidate with the votes of a
//! majority is the *leader* of its term. Any two majorities share a replica, so a term never has two leaders.
//! A term may have no leader if votes are split, and then random timeouts make it likely that the next
//! election succeeds.
//!
//! Only the leader accepts commands. It appends each to its log and sends the new entries to the followers in
//! `AppendEntries`, together with the index and term of the preceding entry. A follower whose log has a
//! different entry there, or none, rejects the message. The leader then goes back until the logs match, and
//! the follower discards its entries beyond that point. So two logs that agree on one entry agree on all
//! earlier entries.
//!
//! An entry of the leader's own term that a majority holds is *committed*: no later leader can be elected
//! without it, since that majority shares a replica with any voting majority, and that replica refuses a
//! candidate that lacks the entry. Committing an entry also commits all earlier entries. An entry of an
//! *older* term must not be committed by counting its copies, because even on a majority it might yet be
//! overwritten (the paper's Figure 8). All replicas apply committed entries to the state machine in the same
//! order.
//!
//! An `AppendEntries` without entries is a heartbeat. A working leader sends heartbeats often enough that no
//! follower times out.
//!
//! # What a real cluster also needs
//!
//! *Pre-vote* (thesis §9.6): before a replica begins a new term, which would depose a working leader, it asks
//! whether it could win. *Quorum check* (thesis §6.2): a leader that does not hear from a majority steps
//! down, and a
//! replica that has recently heard from a leader ignores vote requests. Each is a setting, which may differ
//! between replicas. While there is a leader, members that know of a removal ignore the removed replica, whatever
//! the settings (§6). With both settings off, a member that has missed the removal adopts the removed replica's
//! terms, and so deposes one leader after another until that replica is stopped.
//!
//! # Pre-vote alone
//!
//! Pre-vote without the quorum check can block the cluster for ever. That is not a bug: it follows from the
//! two rules. Suppose that R5 of five replicas is down, and that the links from the leader R1 to R3 and R4
//! are cut. R1 still reaches R2, which bridges the two sides. R1 can commit nothing with one follower, but
//! does not step down, since it never checks its quorum. R3 and R4 ask for pre-votes. They need R2 for a
//! majority, but R2 hears from its leader and denies them. With `check_quorum` on, R1 steps down after an
//! election timeout, and R2, R3 or R4 leads. Without pre-vote, R3 deposes R1 by its higher term, as in §5. So
//! a voter that denies a vote for this reason reports whether the blockage may last
//! ([`VoteDecision::LeaderAlive`]).
//!
//! # What else it needs
//!
//! *Catching up without a leader*: links may fail so that only one replica reaches a quorum, and its log is
//! behind. That replica fetches the entries it lacks from the voters that denied it, and then wins. This is
//! our own extension; `catch_up` explains why it is safe.
//!
//! *Membership* (§6): a configuration is a log entry like any other, but it takes effect as soon as it is
//! appended, and is undone if it is truncated. New members first catch up as *learners*, which have no vote.
//! Then the cluster passes through a *joint* configuration, in which every decision needs a majority of the
//! old voters and a majority of the new voters. Once that is committed, the leader appends a configuration
//! with only the new voters; if the leader is not in it, the leader transfers its leadership and leaves. If
//! only one voter changes, any two majorities overlap anyway, and a single step is enough (thesis §4.1). A
//! replica that has lost its vote in an uncommitted entry may still start an election: it may be the only one
//! whose log is complete enough to commit that very entry.
//!
//! *Snapshots* (§7): the state machine's state replaces the beginning of the log. A follower that lacks
//! compacted entries gets the snapshot in chunks, and the leader resumes at the offset that the follower
//! reports. Within limits, the leader keeps the entries after that snapshot for the follower
//! (`leader::keep`).
//!
//! *Reads* (thesis §6.4) need not go through the log: the leader notes its commit index, has a majority
//! confirm that it still leads (one round of heartbeats for all waiting reads), and lets the read see the log
//! up to that index. With a *lease* the leader skips the confirmation. That is safe as long as clock drift
//! stays within the lease's bound; otherwise a read may be stale. A follower gets the index from its leader.
//!
//! *Leadership transfer*, or handover (thesis §3.10): the leader stops accepting commands, completes its
//! successor's log, and tells the successor to start an election at once.
//!
//! # How this code is used
//!
//! The code does no I/O, reads no clock, and draws random numbers only from a stream that it owns. It has one
//! entry point and one kind of output:
//!
//! ```
//! use raftarium_raft::{Config, Durable, Input, Replica, ReplicaId};
//! use raftarium_raft::rng::Pcg32;
//!
//! let config = Config::new(ReplicaId(1), [ReplicaId(1)]);
//! let mut replica = Replica::new(config, Durable::default(), Pcg32::new(1, 1))?;
//! let effects = replica.step(Input::Campaign);
//! // First make effects.write durable; then send effects.messages, apply effects.committed.
//! let committed = replica.log().entries(&effects.committed);
//! assert_eq!(committed.len(), 1);
//! # Ok::<(), raftarium_raft::StartError>(())
//! ```
//!
//! [`Replica::step`] changes the replica and returns [`Effects`], which say what to write, send and apply, in
//! this order. [`Durable`] is the state that must survive a crash, and [`Effects::write`] is the step's
//! change to it. A replica is `Clone`, so any state can be saved and returned to.
//!
//! A replica starts with three [fixes](variant::Variant::fixes). They improve availability and save traffic, and safety
//! does not depend on them. The simulator turns them off unless a run names them, so that old recordings replay exactly.
//!
//! Effects refer to entries by index instead of holding them. The entries are in the replica's log, and
//! [`Log::entries`] returns them without copying. A driver that performs effects later, once a disk write has
//! finished, must take the [`Entries`] right after the step and keep them, because another leader or a
//! snapshot may remove them from the log meanwhile.
//!
//! # Where to find things
//!
//! - `protocol`: Raft itself. Its `mod.rs` lists its files, and all its public items are re-exported
//!   here. [`rules`] are the decisions of the protocol, each with its section of the paper.
//! - [`kv`]: the state machine that the protocol replicates, and its client sessions. [`kv::Node`] is a
//!   complete member of a replicated store, and the easiest way to use this package.
//! - [`rng`]: the only source of random numbers.
//! - [`flaw`]: rules that can be broken on purpose. [`variant`]: further changes to the rules.
//! - `list`, `map`: a list and a map whose clones share their common parts. `directory` holds the
//!   chunks of the list and of the log.
//!
//! # Pipelining and retries
//!
//! A leader sends new entries at once to a follower whose log is known to match, as far as a window of
//! messages and bytes allows ([`ProgressState::Replicate`]). Commands that arrive while the window is full
//! wait in the log and are sent together. If a message is lost, the next message or heartbeat finds a gap and
//! is rejected. The leader then probes, one message at a time, until it knows where the logs match. While a
//! read or an uncommitted entry waits for an answer, the leader may retry before the next heartbeat
//! ([`Settings::retry_ticks`]). The commit index is piggybacked on messages that are sent anyway, and a
//! follower that was recently sent a message needs no heartbeat. A message's commit index never exceeds the
//! entries that the message vouches for, so it is valid however late the message arrives. In quorum-first
//! mode ([`Replication`]) only as many voters as are needed get new entries at once; the others get them with
//! their next heartbeat.
//!
//! # What is left out
//!
//! Unless pre-vote or the quorum check is on, a member that returns from isolation deposes a working leader
//! by its higher term, as in the paper's §5. Replicas may crash or stop, but they do not lie.
//!
//! Source: D. Ongaro and J. Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended
//! Version)", 2014; a section (§) or figure without a source refers to that paper. The thesis is D. Ongaro,
//! "Consensus: Bridging Theory and Practice", 2014.

#![cfg(not(all(test, target_family = "wasm")))]
#![cfg_attr(not(target_family = "wasm"), forbid(unsafe_code))]

mod directory;
pub mod flaw;
pub mod kv;
#[doc(hidden)]
pub mod list;
#[doc(hidden)]
pub mod map;
mod protocol;
pub mod rng;
#[doc(hidden)]
pub mod source;
pub mod variant;

pub use protocol::*;

/// Runs the Rust program in the manual as a test.
#[cfg(doctest)]
#[doc = include_str!("../../docs/src/library.md")]
struct Manual;
