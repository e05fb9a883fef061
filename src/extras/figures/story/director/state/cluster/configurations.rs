//! Finds and describes a replica's configuration: the voters and learners that it takes for the cluster's members.
//!
//! Each replica uses the latest configuration in its own log, committed or not (paper §6). So after `A adds D`, A
//! already knows of D, and B does not until A sends it that entry.

use std::sync::Arc;

use raftarium_raft::{Membership, ReplicaId};
use raftarium_sentence::{Join, Text, sentence};

use super::Cluster;

impl Cluster<'_> {
    /// Returns the configuration that a replica uses, or would use after a restart.
    pub(crate) fn configuration(&self, id: ReplicaId) -> Arc<Membership> {
        if let Some(replica) = self.world.running_replica(id) {
            return Arc::clone(replica.membership());
        }
        if let Some(stored) = self.configuration_on_disk(id) {
            return stored;
        }
        let first_voters = (1..=self.world.scenario().replicas).map(ReplicaId);
        Arc::new(Membership::of_voters(first_voters))
    }

    /// Returns the last configuration in a replica's log, or else that of its snapshot.
    fn configuration_on_disk(&self, id: ReplicaId) -> Option<Arc<Membership>> {
        let disk = self.world.disk_of(id);
        let mut latest = disk.snapshot.as_ref().map(|snapshot| &snapshot.membership);
        for entry in disk.log.entries_from(disk.log.first_index()) {
            latest = entry.membership().or(latest);
        }
        latest.cloned()
    }

    /// Returns a sentence with a replica's configuration.
    pub(crate) fn configuration_fact(&self, id: ReplicaId) -> Text {
        let name = self.name(id);
        let members = self.members(&self.configuration(id));
        if self.is_running(id) {
            sentence!(uses_configuration, name, members)
        } else {
            sentence!(would_use_configuration, name, members)
        }
    }

    /// Describes a configuration, in clauses such as “the voters are A and B” and “C is a learner”.
    pub(crate) fn members(&self, configuration: &Membership) -> Text {
        let old = self.names(&self.group(&configuration.outgoing));
        let names = self.names(&self.group(&configuration.voters));
        let learners = self.names(&self.group(&configuration.learners));
        let mut parts = vec![if configuration.is_joint() {
            sentence!(members_joint, old, names)
        } else {
            sentence!(members_voters, names, count = configuration.voters.len())
        }];
        let count = configuration.learners.len();
        if count > 0 {
            parts.push(sentence!(members_learners, names = learners, count));
        }
        Text::list(Join::Clauses, parts)
    }
}
