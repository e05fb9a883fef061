//! Answers questions about the simulated cluster, with the author's names. Nothing here changes the cluster.
//!
//! This file names and selects replicas. The submodules answer the other questions:
//!
//! | module | example |
//! |---|---|
//! | `replicas` | Which role and term does B have? |
//! | `leaders` | Which entries has B confirmed to A? |
//! | `network` | Can A reach B? |
//! | `configurations` | Which replicas does A take for the voters? |
//! | `majorities` | Does A have enough votes? |

mod configurations;
mod leaders;
mod majorities;
mod network;
mod replicas;

use std::collections::BTreeSet;

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Join, Text};
use raftarium_sim::{Recorder, World};

use crate::story::director::Named;
use crate::story::grammar::Group;
use crate::story::script::Script;

/// The simulated world, and the faults of its network as the story has named them.
pub(crate) struct Cluster<'a> {
    script: &'a Script,
    /// The world, in a wrapper that records the actions on it and dereferences to `World`.
    pub(crate) world: Recorder,
    /// The sides of a split network. Replicas that are in none of them form one more.
    pub(crate) sides: Vec<Group>,
    /// The cut links, each from a sender to a receiver.
    pub(crate) cuts: Vec<(ReplicaId, ReplicaId)>,
}

impl<'a> Cluster<'a> {
    pub(crate) fn new(script: &'a Script, world: World) -> Self {
        Self {
            script,
            world: Recorder::new(world),
            sides: Vec::new(),
            cuts: Vec::new(),
        }
    }

    pub(crate) fn name(&self, id: ReplicaId) -> &'a str {
        self.script.name(id)
    }

    /// Returns a list such as “A, B and C”.
    pub(crate) fn names(&self, ids: &[ReplicaId]) -> Text {
        Text::list(Join::And, ids.iter().map(|&id| self.name(id)))
    }

    /// Iterates over all replicas, including spares and crashed ones.
    pub(crate) fn all(&self) -> impl Iterator<Item = ReplicaId> + use<> {
        self.world.scenario().all_replicas()
    }

    pub(crate) fn replicas_where(&self, suits: &dyn Fn(ReplicaId) -> bool) -> Group {
        self.all().filter(|&id| suits(id)).collect()
    }

    /// Converts a set of replicas into a list.
    pub(crate) fn group(&self, ids: &BTreeSet<ReplicaId>) -> Group {
        self.replicas_where(&|id| ids.contains(&id))
    }

    /// Returns the replicas that a line lists or, for `all`, those for which `suits` is true.
    pub(crate) fn named_or(&self, named: Named, suits: &dyn Fn(ReplicaId) -> bool) -> Group {
        match named {
            Named::All => self.replicas_where(suits),
            Named::These(ids) => ids.to_vec(),
        }
    }

    pub(crate) fn named_or_running(&self, named: Named) -> Group {
        self.named_or(named, &|id| self.is_running(id))
    }

    pub(crate) fn named_or_all(&self, named: Named) -> Group {
        self.named_or(named, &|_| true)
    }

    /// Returns the shortest election timeout, in ticks.
    pub(crate) fn shortest_timeout(&self) -> u32 {
        self.world.scenario().timing.election_timeout_ticks_min
    }

    /// Returns the longest election timeout, in ticks.
    pub(crate) fn longest_timeout(&self) -> u32 {
        self.world.scenario().timing.election_timeout_ticks_max
    }
}
