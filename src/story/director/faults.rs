//! Performs crashes, restarts and splits of the network.

use raftarium_sentence::sentence;

use super::messages::replica_at;
use super::{Director, Outcome};
use crate::raft::ReplicaId;
use crate::sim::action::Action;
use crate::story::grammar::Group;

impl Director<'_> {
    pub(super) fn crash(&mut self, replicas: &[ReplicaId]) -> Outcome {
        for id in self.or_running(replicas) {
            self.running(id)?;
            self.narrate(sentence!(crashes, name = self.name(id)));
            self.act(Action::crash(id))?;
            self.waiting
                .vote_requests
                .retain(|request| replica_at(request.from) != id);
            self.abandon_requests(id);
        }
        Ok(())
    }

    pub(super) fn restart(&mut self, replicas: &[ReplicaId]) -> Outcome {
        for id in self.or_those(replicas, &|id| self.running(id).is_err()) {
            let name = self.name(id);
            if self.running(id).is_ok() {
                return Err(sentence!(is_running, name));
            }
            self.narrate(sentence!(restarts, name));
            self.act(Action::Restart { replica: id.into() })?;
        }
        Ok(())
    }

    /// Replaces any earlier split. Without sides, the network heals.
    pub(super) fn split(&mut self, sides: &[Group]) -> Outcome {
        self.sides = sides.to_vec();
        if sides.is_empty() {
            self.narrate(sentence!(heals));
            return self.act(Action::HealAll {}).map(drop);
        }
        let members = |side| self.names(&self.or_those(&[], &|id| self.side(id) == side));
        let names = self
            .all()
            .filter(|&id| self.side(id) == id)
            .map(members)
            .reduce(|first, second| sentence!(sides, first, second));
        self.narrate(sentence!(splits, sides = names.unwrap_or_default()));
        let groups = sides
            .iter()
            .map(|side| side.iter().map(|&id| id.into()).collect())
            .collect();
        self.act(Action::Partition { groups }).map(drop)
    }

    /// Returns the lowest replica on the same side of the network.
    pub(super) fn side(&self, id: ReplicaId) -> ReplicaId {
        let place = |id| self.sides.iter().position(|side| side.contains(&id));
        self.all()
            .find(|&other| place(other) == place(id))
            .unwrap_or(id)
    }
}
