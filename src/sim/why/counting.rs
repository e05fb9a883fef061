//! Explains why a leader has not marked an entry of its log as committed (§5.3, §5.4.2).

use raftarium_raft::{
    Body as RaftBody, CorrectDecision, Decision, Leader, LogIndex, Position, ProgressState,
    Replica, ReplicaId, Replication, Role,
};
use raftarium_sentence::{Text, sentence};

use super::quorum::Tally;
use super::words::{Hindrances, grouped, hindrances, names, sentences};
use super::{Explanation, latest_broken};
use crate::network::packet::{Body, Packet};
use crate::view::Status;
use crate::world::World;

/// Explains how many copies of an entry the leader has counted, and what it is waiting for. The answer does
/// not say whether the entry is committed, because another leader may have committed it.
pub(super) fn why(
    world: &World,
    replica: &Replica,
    leader: &Leader,
    index: LogIndex,
) -> Explanation {
    let (id, current, log) = (replica.id(), replica.term(), replica.log());
    let term = log.term_at(index).unwrap_or_default();
    let copies = copies(replica, leader, index);
    let mut answer = sentence!(copies, id, voters = copies.count());
    if !copies.is_quorum() {
        answer = answer.then(copies.majority());
    }
    if term != current {
        answer = answer.then(if copies.is_quorum() {
            sentence!(older_majority, id, current)
        } else {
            sentence!(older_minority, id, current)
        });
    }
    let rule = match (term == current, replica.membership().is_joint()) {
        (false, _) if copies.is_quorum() => "§5.4.2, Figure 8",
        (false, _) => "§5.3, §5.4.2",
        (true, true) => "§5.3, §6",
        (true, false) => "§5.3",
    };
    // An entry from an older term is committed only together with the first entry of the leader's own term.
    let first_own = log.first_index_of_term_at(log.last_index());
    let needs = match first_own.filter(|_| log.last().term == current) {
        _ if term == current => confirmations(world, replica, leader, index),
        Some(first) => {
            let together = sentence!(together, id, first, current);
            [vec![together], confirmations(world, replica, leader, first)].concat()
        }
        None => vec![sentence!(no_own_entry, id, current)],
    };
    let volatile = world.server(id).volatile();
    let is_of_commits = |correct| matches!(correct, CorrectDecision::Commit(_));
    Explanation {
        decision: replica
            .commit_decision()
            .map(|decision| Decision::Commit { decision }),
        ..Explanation::new(answer)
    }
    .by(rule)
    .needs(needs)
    .broken(volatile.and_then(|volatile| latest_broken(volatile, is_of_commits)))
}

/// Counts the voters that have an entry, as the leader counts them.
fn copies(replica: &Replica, leader: &Leader, index: LogIndex) -> Tally {
    Tally::of(replica.membership(), |voter| {
        match leader.followers.get(voter) {
            Some(progress) => progress.match_index >= index,
            None => voter == replica.id(),
        }
    })
}

/// Returns sentences that describe which acknowledgements a leader still needs for an entry of its own term.
fn confirmations(world: &World, replica: &Replica, leader: &Leader, index: LogIndex) -> Vec<Text> {
    let (id, term) = (replica.id(), replica.term());
    let mut copies = copies(replica, leader, index);
    if copies.is_quorum() {
        return Vec::new();
    }
    let wanted = copies.wanted();
    let Hindrances { mut clauses, free } = hindrances(world, id, &wanted);
    let (gone, hopeful): (Vec<_>, Vec<_>) = wanted
        .iter()
        .partition(|&&voter| has_moved_on(world, replica, voter, index));
    let rejects = sentence!(will_reject, replicas = names(&gone), id, count = gone.len());
    // Give up on voters that are in a later term, unless a joint configuration precedes the entry. That
    // configuration may be committed first, and the entry then no longer needs the old voters.
    let may_change = replica.membership().is_joint() && replica.membership_index() < index;
    if !may_change {
        copies.give_up_on(&gone);
    }
    if !copies.is_reachable() {
        let hopeless = sentence!(hopeless, id, index, rejects);
        return [vec![hopeless], sentences(clauses)].concat();
    }

    let mut needs = vec![sentence!(
        needs_confirmation,
        index,
        id,
        voters = copies.missing()
    )];
    needs.extend((!gone.is_empty()).then_some(rejects));
    // Some voters may hold the entry although their acknowledgement cannot reach the leader.
    let holds_it = |voter: ReplicaId| {
        let disk = world.server(voter).disk();
        world.log_of(voter).term_at(index) == Some(term) && disk.durable_index() >= index
    };
    let described = hopeful
        .into_iter()
        .filter(|voter| free.contains(voter) || holds_it(*voter));
    clauses.extend(grouped(described, |voter| {
        unconfirmed(world, id, voter, Position { term, index })
    }));
    needs.extend(sentences(clauses));
    if replica.config().settings.replication == Replication::QuorumFirst {
        needs.push(sentence!(quorum_first, id));
    }
    needs
}

/// True if a voter will never acknowledge an entry to this leader, because the voter has entered a later
/// term.
fn has_moved_on(world: &World, leader: &Replica, voter: ReplicaId, index: LogIndex) -> bool {
    // An acknowledgement that the voter sent before it entered the later term still counts when it arrives.
    let confirms = |packet: &Packet| {
        let Body::Raft(it) = &packet.body else {
            return false;
        };
        (it.from, it.to, it.term) == (voter, leader.id(), leader.term())
            && matches!(it.body, RaftBody::AppendAccepted { match_index, .. } if match_index >= index)
    };
    // Use the term on disk, because a crash would undo a term that is only in memory. A paused voter may
    // still be holding an acknowledgement from before that term.
    let server = world.server(voter);
    server.disk().durable.term > leader.term()
        && server.status() != Status::Paused
        && !world.network.packets().any(confirms)
}

/// Returns a clause that explains why a leader does not yet know that a follower has persisted an entry.
fn unconfirmed(
    world: &World,
    leader: ReplicaId,
    follower: ReplicaId,
    Position { term, index }: Position,
) -> Text {
    let server = world.server(follower);
    if world.log_of(follower).term_at(index) != Some(term) {
        return on_the_way(world, leader, follower);
    }
    if server.disk().durable.log.term_at(index) == Some(term) {
        return sentence!(on_disk, leader);
    }
    sentence!(
        in_memory,
        ms = server.disk().latency_us_max().div_ceil(1000)
    )
}

/// Describes what a leader is doing to bring the log of a follower up to date.
pub(super) fn on_the_way(world: &World, leader: ReplicaId, follower: ReplicaId) -> Text {
    let volatile = world.server(leader).volatile();
    let Some((replica, Role::Leader(it))) = volatile.map(|it| (&it.replica, it.replica.role()))
    else {
        return sentence!(sends_nothing, leader);
    };
    let Some(progress) = it.followers.get(follower) else {
        return sentence!(not_a_member, follower, leader);
    };
    if let Some(stranded) = world.stranded(leader, follower) {
        // Omit the final full stop, which the caller adds.
        return stranded.why_text().then(stranded.remedy_clause());
    }
    let held = progress.match_index;
    match &progress.state {
        ProgressState::Probe { .. } => {
            sentence!(probing, leader, index = progress.next_index.previous())
        }
        ProgressState::Replicate { window } if window.is_empty() => {
            sentence!(window_empty, leader, held)
        }
        ProgressState::Replicate { window } => {
            let count = window.len();
            if count >= replica.config().settings.window_messages {
                sentence!(window_full, leader, held, count)
            } else {
                sentence!(window, leader, held, count)
            }
        }
        ProgressState::Snapshot {
            snapshot, offset, ..
        } => sentence!(
            sending_snapshot,
            leader,
            index = snapshot.last.index,
            offset,
            total = snapshot.data.len()
        ),
    }
}
