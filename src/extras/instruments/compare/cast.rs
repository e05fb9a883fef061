//! Maps the replicas of a recorded run to those of a repetition with another seed.
//!
//! A user who crashes R5 while it leads means "the leader", and another seed elects another replica.

use std::collections::BTreeMap;

use raftarium_raft::ReplicaId;
use raftarium_sim::World;
use raftarium_sim::action::{Action, Target};
use raftarium_sim::scenario::Scenario;
use raftarium_sim::scenario::concern::Named;

/// Maps each replica of the recorded run to the replica that takes its place in this run.
pub(super) struct Cast(BTreeMap<ReplicaId, ReplicaId>);

impl Cast {
    /// Returns the identity mapping.
    pub(super) fn of(scenario: &Scenario) -> Self {
        Self(scenario.all_replicas().map(|id| (id, id)).collect())
    }

    /// Replaces the replicas in a recorded action by those that take their place in this world. `leader` is
    /// the replica that was leader when the action was recorded, and it is first mapped to the current
    /// leader.
    pub(super) fn translate(
        &mut self,
        mut action: Action,
        leader: Option<ReplicaId>,
        world: &World,
    ) -> Action {
        if let (Some(recorded), Some(leads)) = (leader, world.view().leader) {
            self.give_part(recorded, leads, world);
        }
        let named = match &mut action {
            Action::Partition { groups } => {
                groups.iter_mut().flatten().map(Named::Target).collect()
            }
            Action::ChangeMembership { voters, learners } => voters
                .iter_mut()
                .chain(learners)
                .map(Named::Replica)
                .collect(),
            other => other.named_replicas(),
        };
        for name in named {
            if let Named::Replica(id) | Named::Target(Target::Replica(id)) = name {
                *id = self.0[id];
            }
        }
        // If the mapped replica can't be restarted or resumed, target whichever replica is crashed or paused.
        // The scenario's own actions may have stopped a different replica here than in the recording.
        match (world.refusal(&action), action) {
            (Some(_), Action::Restart { .. }) => Action::Restart {
                replica: Target::Crashed,
            },
            (Some(_), Action::Resume { .. }) => Action::Resume {
                replica: Target::Paused,
            },
            (_, action) => action,
        }
    }

    /// Maps the recorded replica `part` to `to`, and gives `part`'s old mapping to the replica that was
    /// mapped to `to`. Does nothing if `to` or the replica that `part` currently maps to is down, or if a
    /// link between those two is blocked, so that a later restart or heal still targets the affected replica.
    fn give_part(&mut self, part: ReplicaId, to: ReplicaId, world: &World) {
        let from = self.0[&part];
        if world.can_talk(from, to) {
            for player in self.0.values_mut().filter(|player| **player == to) {
                *player = from;
            }
            self.0.insert(part, to);
        }
    }
}
