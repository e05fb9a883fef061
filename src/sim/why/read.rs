//! Explains reads that bypass the log: what a pending read is waiting for, and how the last read was served
//! (thesis §6.4).

use raftarium_raft::kv::ClientId;
use raftarium_raft::{CorrectDecision, Decision, ReadDecision, ReplicaId};
use raftarium_sentence::{Text, sentence};

use super::words::{Hindrances, hindrance, hindrances, leads_too, names, rate, sentences};
use super::{Explanation, entry, latest_broken};
use crate::causality::Trail;
use crate::server::{Server, Volatile};
use crate::text::ticks;
use crate::world::World;

/// Explains how a replica handled its latest read that bypasses the log: how it served the read, or why it
/// did not.
pub(super) fn served(world: &World, server: &Server) -> Explanation {
    let id = server.id();
    let Some(volatile) = server.volatile() else {
        return Explanation::new(sentence!(read_crashed, id)).from(Trail::Role(id));
    };
    let Some(decided) = &volatile.latest.read else {
        return Explanation::new(sentence!(read_none, id)).by("thesis §6.4");
    };
    let Decision::Read { decision } = decided.decision else {
        return Explanation::default();
    };
    let (answer, rule) = match decision {
        ReadDecision::Lease { index, ticks_left } => (
            sentence!(read_lease, id, index, time = ticks(ticks_left)),
            "thesis §6.4.1",
        ),
        ReadDecision::Round { round, index, .. } => {
            (sentence!(read_round, index, round, id), "thesis §6.4")
        }
        ReadDecision::NoOwnCommit { term } => (sentence!(read_waited, id, term), "§8"),
        ReadDecision::Forwarded { leader } => {
            (sentence!(read_forwarded, id, leader), "thesis §6.4")
        }
        ReadDecision::NoLeader => (sentence!(read_no_leader, id), "thesis §6.4"),
    };
    // A lease assumes that there is no other leader and that clocks are accurate. Mention where that does not
    // hold.
    let mut doubts: Vec<Text> = leads_too(world, id).into_iter().collect();
    if let (ReadDecision::Lease { .. }, Some(rate)) = (decision, rate(server)) {
        doubts.push(sentence!(lease_clock, id, rate));
    }
    Explanation::new(answer)
        .by(rule)
        .needs(doubts)
        .decided(decided.decision)
        .broken(latest_broken(volatile, |it| {
            matches!(it, CorrectDecision::Read(_) | CorrectDecision::Otherwise {})
        }))
        .from(Trail::Read(id))
}

/// Explains what a client's read is waiting for at replica `id`. Returns `None` if no such read is waiting
/// there.
pub(super) fn waits(
    world: &World,
    id: ReplicaId,
    volatile: &Volatile,
    client: ClientId,
) -> Option<Explanation> {
    if let Some(index) = volatile.ready_read_of(client) {
        return Some(
            Explanation::new(sentence!(
                read_store_behind,
                index,
                id,
                applied = volatile.last_applied
            ))
            .by("thesis §6.4")
            .needs([entry::why(world, world.server(id), index).answer])
            .from(Trail::Role(id)),
        );
    }
    if !volatile.reads_for(client) {
        return None;
    }
    // The latest decision may be about another client's read, so choose the answer from the replica's state.
    let Decision::Read { decision } = volatile.latest.read.as_ref()?.decision else {
        return None;
    };
    let replica = &volatile.replica;
    let term = replica.term();
    let has_own_commit = replica.log().term_at(replica.commit_index()) == Some(term);
    let (answer, needs) = match (replica.leadership(), decision) {
        (Some(_), ReadDecision::NoOwnCommit { .. }) if !has_own_commit => {
            let first = replica.commit_index().next();
            let own = entry::why(world, world.server(id), first);
            (sentence!(read_waits, id, term), vec![own.answer])
        }
        (Some(leader), _) => {
            let mut needs = vec![sentence!(majority_must_answer)];
            if let ReadDecision::Round { round, .. } = decision {
                let waiting = leader
                    .followers
                    .iter()
                    .filter(|(other, it)| it.round < round && replica.membership().votes(*other));
                let silent: Vec<ReplicaId> = waiting.map(|(other, _)| other).collect();
                let Hindrances { mut clauses, free } = hindrances(world, id, &silent);
                if !free.is_empty() {
                    clauses.push(sentence!(
                        still_to_answer,
                        replicas = names(&free),
                        round,
                        count = free.len()
                    ));
                }
                needs.extend(sentences(clauses));
            }
            (sentence!(read_asks_majority, id), needs)
        }
        (None, ReadDecision::Forwarded { leader }) => (
            sentence!(read_asks_leader, id, leader),
            vec![match hindrance(world, id, leader) {
                Some(hindrance) => sentence!(but, hindrance),
                None => sentence!(must_answer, leader),
            }],
        ),
        _ => return None,
    };
    Some(
        Explanation::new(answer)
            .by("thesis §6.4")
            .needs(needs)
            .decided(Decision::Read { decision })
            .broken(super::latest_broken(volatile, |_| true))
            .from(Trail::Role(id)),
    )
}
