//! Checks a story's claims about the members of the cluster, such as `D is a learner` or `A cannot add D`.
//!
//! Replicas can disagree about the members, because each uses the latest configuration in its own log. A claim can
//! name the replica whose view counts, as in `D is a learner at B`. Otherwise the latest leader's view counts, or else
//! that of the replica with the most up-to-date log.
//!
//! The result is a [`Finding`]: a yes or no, with a reason for the reader.

use raftarium_raft::ReplicaId;
use raftarium_sentence::sentence;

use crate::story::Seat;
use crate::story::director::finding::Finding;
use crate::story::director::state::Cluster;
use crate::story::director::subjects::{best_informed, current_lead};
use crate::story::director::{Director, Named, membership};
use crate::story::grammar::{Change, ConfigurationTest, Selection};

/// Checks a claim such as `A cannot add D`.
pub(super) fn check_change_refused(cluster: &Cluster, change: &Change) -> Finding {
    match membership::target_of(cluster, change) {
        Ok(_) => Finding::no(sentence!(
            change_possible,
            name = cluster.name(change.leader)
        )),
        Err(reason) => Finding::yes(reason),
    }
}

/// Checks a claim that names no replica's view. Each reason begins by saying whose view counts.
pub(super) fn check_current_configuration(
    director: &Director,
    test: &ConfigurationTest,
) -> Vec<Finding> {
    let cluster = &director.cluster;
    let id = best_informed(director);
    let whose_view = match current_lead(director, id) {
        Some(_) => cluster.role_fact(id),
        None => sentence!(has_newest_log, name = cluster.name(id)),
    };
    check_configuration(cluster, id, test)
        .into_iter()
        .map(|finding| Finding::new(finding.holds, whose_view.clone().then(finding.reason)))
        .collect()
}

/// Checks the configuration of the replica `at`. A claim about each of several replicas has a finding for each.
pub(super) fn check_configuration(
    cluster: &Cluster,
    at: ReplicaId,
    test: &ConfigurationTest,
) -> Vec<Finding> {
    let configuration = cluster.configuration(at);
    let results = match test {
        ConfigurationTest::Members(group) => {
            vec![is_exactly(cluster, group, |id| configuration.contains(id))]
        }
        ConfigurationTest::Voters(group) => {
            vec![is_exactly(cluster, group, |id| configuration.votes(id))]
        }
        ConfigurationTest::Contains(group) => {
            test_each(cluster, group, |id| configuration.contains(id))
        }
        ConfigurationTest::Seats(group, seat) => {
            test_each(cluster, group, |id| Seat::of(id, &configuration) == *seat)
        }
        ConfigurationTest::Joint => vec![configuration.is_joint()],
    };
    results
        .into_iter()
        .map(|holds| Finding::new(holds, cluster.configuration_fact(at)))
        .collect()
}

/// True if the replicas of the group pass the test, and no others do.
fn is_exactly(cluster: &Cluster, group: &Selection, test: impl Fn(ReplicaId) -> bool) -> bool {
    let ids = cluster.named_or_all(Named::of(group));
    cluster.all().all(|id| ids.contains(&id) == test(id))
}

fn test_each(cluster: &Cluster, group: &Selection, test: impl Fn(ReplicaId) -> bool) -> Vec<bool> {
    let ids = cluster.named_or_all(Named::of(group));
    ids.into_iter().map(test).collect()
}
