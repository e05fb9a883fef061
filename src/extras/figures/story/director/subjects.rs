//! Decides which replicas a claim is about.
//!
//! `B C are followers` names them. `all are followers` does not: its author hardly means a replica that has crashed, or
//! that is no member. Replicas may disagree about the members, so the *best-informed* one decides.

use raftarium_raft::ReplicaId;

use super::{Director, Named};
use crate::story::grammar::{Claim, Group};

/// Returns the replicas for each of which a claim is checked. A claim about the whole cluster has none.
pub(super) fn subjects(director: &Director, claim: &Claim) -> Group {
    match named_by(claim) {
        Some(Named::These(ids)) => ids.to_vec(),
        Some(Named::All) => without_outsiders(director, able_to_answer(director, claim)),
        None => Group::new(),
    }
}

/// Returns the replicas as the claim names them, or `None` if it is about the whole cluster.
fn named_by(claim: &Claim) -> Option<Named<'_>> {
    match claim {
        Claim::Role { replicas, .. }
        | Claim::NotLeading(replicas)
        | Claim::Term(replicas, _)
        | Claim::Log(replicas, _)
        | Claim::Stores(replicas, ..) => Some(Named::of(replicas)),
        Claim::Voted { voters, .. } => Some(Named::of(voters)),
        Claim::NobodyLeads => Some(Named::All),
        Claim::EntryCommitted { at, .. } | Claim::Configuration { at, .. } => {
            at.as_ref().map(Named::of)
        }
        Claim::PutCommitted { .. }
        | Claim::ReadReturns(_)
        | Claim::CanWin { .. }
        | Claim::ReadWaits
        | Claim::ReadRefused
        | Claim::ChangeRefused(_) => None,
    }
}

/// Returns the running replicas, and also the crashed ones if the claim is about their disks.
fn able_to_answer(director: &Director, claim: &Claim) -> Group {
    let cluster = &director.cluster;
    let running = cluster.replicas_where(&|id| cluster.is_running(id));
    let is_about_disk = matches!(claim, Claim::Log(..) | Claim::Term(..));
    // No claim should be true just because all replicas have crashed.
    if is_about_disk || running.is_empty() {
        cluster.all().collect()
    } else {
        running
    }
}

/// Keeps only members and leaders, since a leader that removes itself leads until that change is committed. A group
/// without any member is unchanged, so that something is checked.
pub(super) fn without_outsiders(director: &Director, mut replicas: Group) -> Group {
    let cluster = &director.cluster;
    let members = cluster.configuration(best_informed(director));
    if replicas.iter().any(|&id| members.contains(id)) {
        replicas.retain(|&id| members.contains(id) || cluster.leads(id));
    }
    replicas
}

/// Returns the replica that speaks for the cluster: the latest leader, or else the one with the most up-to-date log.
pub(super) fn best_informed(director: &Director) -> ReplicaId {
    let cluster = &director.cluster;
    // Pairs compare from the left, and `None` is lowest. So leaders come first, and the log's last entry breaks ties.
    let rank = |id| {
        (
            current_lead(director, id),
            cluster.world.disk_of(id).log.last(),
        )
    };
    let mut best = ReplicaId(1);
    for id in cluster.all() {
        if rank(id) > rank(best) {
            best = id;
        }
    }
    best
}

/// Returns the term that a replica leads. A leader no longer counts once the leader of a later term has committed.
pub(super) fn current_lead(director: &Director, id: ReplicaId) -> Option<u64> {
    let term = director.cluster.term(id);
    (director.cluster.leads(id) && !director.ledger.has_commit_after(term)).then_some(term)
}
