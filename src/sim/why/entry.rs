//! Explains why an entry is committed, or not (§5.3, §5.4.2).
//!
//! An entry is committed once any leader has committed it, and stays so even if every replica forgets that in a
//! crash. The checkers remember it. A replica's commit index says only what that replica knows.

use raftarium_raft::kv::Logged;
use raftarium_raft::{CommitDecision, Decision, LogIndex, Payload, Position, ReplicaId, Term};
use raftarium_sentence::{Text, sentence};

use super::counting::{self, on_the_way};
use super::words::{entry, hindrance, leader_of, names};
use super::{Explanation, words};
use crate::causality::Trail;
use crate::server::volatile::DECISIONS_MAX;
use crate::server::{Server, Volatile};
use crate::text::{as_sentence, seconds};
use crate::view::Status;
use crate::world::World;

/// The number of earlier entries that are searched for the request that an entry repeats.
const REPEATS_BACK: u64 = 1000;

/// The state of an entry in the whole cluster.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    Committed,
    /// No entry is committed at this entry's index yet.
    Open,
    /// A different entry, from the given term, is committed at this entry's index.
    Replaced(Term),
    /// The checkers no longer remember which entry is committed at this entry's index.
    Forgotten,
}

fn fate(world: &World, index: LogIndex, term: Term) -> Fate {
    let newest = world.newest_committed();
    match world.committed_term(index) {
        Some(committed) if committed == term => Fate::Committed,
        Some(committed) => Fate::Replaced(committed),
        None if newest.is_some_and(|(newest, _)| index <= newest.index) => Fate::Forgotten,
        None => Fate::Open,
    }
}

/// True if the replica has an entry at this index, in its log or its snapshot, and a leader has committed it.
pub(super) fn is_committed(world: &World, server: &Server, index: LogIndex) -> bool {
    let log = server.log();
    if index <= log.base().index {
        return index.0 > 0;
    }
    let term = log.term_at(index);
    term.is_some() && term == world.committed_term(index)
}

pub(super) fn why(world: &World, server: &Server, index: LogIndex) -> Explanation {
    let (id, log) = (server.id(), server.log());
    if index.0 == 0 || index > log.last_index() {
        return absent(world, server, index);
    }
    if index <= log.base().index {
        return Explanation::new(sentence!(
            in_snapshot,
            index,
            id,
            last = snapshot_index(server)
        ))
        .by("§7");
    }
    let term = log.term_at(index).unwrap_or_default();
    let fate = fate(world, index, term);
    let entry = entry(index, term).capital();
    let verdict = match fate {
        Fate::Committed => sentence!(committed, entry),
        Fate::Open => sentence!(not_committed, entry),
        Fate::Replaced(other) => sentence!(replaced, entry, index, other),
        Fate::Forgotten => {
            sentence!(forgotten, entry)
        }
    };
    let Some(volatile) = server.volatile() else {
        return Explanation::new(sentence!(entry_crashed, id))
            .after(verdict)
            .by("Figure 2")
            .needs([sentence!(must_restart, id)])
            .from(Trail::Role(id));
    };
    let replica = &volatile.replica;
    if index <= replica.commit_index() {
        return match fate {
            Fate::Committed | Fate::Forgotten => known(server, volatile, index, term),
            Fate::Open | Fate::Replaced(_) => claimed(server, volatile, &entry, fate),
        }
        .from(Trail::Committed { replica: id, index });
    }
    let verdict = match fate {
        // After a restart the commit index starts again from the snapshot.
        Fate::Committed
            if server.restarts > 0 && replica.commit_index() <= snapshot_index(server) =>
        {
            sentence!(committed_restarted, entry, id)
        }
        Fate::Committed => sentence!(committed_unknown, entry, id),
        _ => verdict,
    };
    match replica.leadership() {
        Some(leader) => counting::why(world, replica, leader, index),
        None => at_follower(world, server, Position { term, index }, fate),
    }
    .after(verdict.then(repeat(server, index).unwrap_or_default()))
    .from(Trail::Appended { replica: id, index })
}

/// Returns a remark if an earlier entry holds the same request, because the store then skips this one (thesis §6.3).
fn repeat(server: &Server, index: LogIndex) -> Option<Text> {
    // A store with a bug may have applied both.
    if server.flaws().any_ever() {
        return None;
    }
    let command_at = |index| match &server.log().get(index)?.payload {
        Payload::Command(bytes) => Logged::decode(bytes).ok().map(|logged| logged.command),
        _ => None,
    };
    let command = command_at(index)?;
    let first = (index.0.saturating_sub(REPEATS_BACK).max(1)..index.0)
        .map(LogIndex)
        .find(|&earlier| command_at(earlier).as_ref() == Some(&command))?;
    Some(sentence!(entry_repeats, index, first))
}

/// Returns the last index that a replica's snapshot covers. The log may keep some of these entries too.
fn snapshot_index(server: &Server) -> LogIndex {
    let durable = match server.volatile() {
        Some(volatile) => volatile.replica.durable(),
        None => &server.disk().durable,
    };
    let snapshot = durable.snapshot.as_ref();
    snapshot.map_or(LogIndex(0), |snapshot| snapshot.last.index)
}

/// Explains why the replica has no entry at `index`.
fn absent(world: &World, server: &Server, index: LogIndex) -> Explanation {
    let id = server.id();
    let last = world.log_of(id).last_index();
    let why = Explanation::new(sentence!(absent, id, index, last)).by("§5.3");
    let Some(leader) = world.leader().filter(|&leader| leader != id) else {
        return why.needs([sentence!(only_leader_adds)]);
    };
    if world.log_of(leader).last_index() < index {
        return why.needs([sentence!(leader_lacks, leader)]);
    }
    if let Some(stranded) = world.stranded(leader, id) {
        return why.needs(stranded.texts());
    }
    why.needs([match hindrance(world, leader, id) {
        Some(hindrance) => sentence!(leader_has_but, leader, hindrance),
        None => sentence!(leader_has, leader).then(as_sentence(on_the_way(world, leader, id))),
    }])
}

/// Explains an entry that is committed, for a replica that knows it is committed.
fn known(server: &Server, volatile: &Volatile, index: LogIndex, term: Term) -> Explanation {
    let (id, replica) = (server.id(), &volatile.replica);
    let entry = entry(index, term).capital();
    let verdict = if let Some(repeat) = repeat(server, index) {
        sentence!(committed, entry).then(repeat)
    } else if index <= volatile.last_applied {
        sentence!(applied, entry, id)
    } else {
        sentence!(not_applied, entry, id)
    };
    let advanced_to = |decision| match decision {
        Decision::Commit {
            decision: CommitDecision::Advanced { to },
        } => Some(to),
        _ => None,
    };
    // Find the first decision that advanced the commit index this far. If a flaw caused it, the next decision
    // records that flaw.
    let mut decisions = volatile.decisions.iter();
    let decided = decisions.find(|made| advanced_to(made.decision).is_some_and(|to| to >= index));
    let broken = decisions.next().and_then(|made| match made.decision {
        Decision::Broken { flaw, rightly } if decided.is_some() => {
            Some(words::broken(flaw, rightly))
        }
        _ => None,
    });
    // Only the latest decisions are kept. If older ones were dropped, one of those may have committed the
    // entry earlier than the decision that was found.
    let is_first = volatile.decisions.len() < DECISIONS_MAX
        || (volatile.decisions.iter())
            .any(|made| advanced_to(made.decision).is_some_and(|to| to < index));
    let how = match replica.leadership() {
        Some(leader) => {
            let followers = leader.followers.iter();
            let mut holding: Vec<ReplicaId> = followers
                .filter_map(|(id, progress)| (progress.match_index >= index).then_some(id))
                .chain([id])
                .collect();
            holding.sort_unstable();
            let leads = match decided.filter(|_| is_first && term == replica.term()) {
                Some(made) => sentence!(leads_marked, id, at = seconds(made.at_us)),
                None => sentence!(leads, id),
            };
            leads.then(sentence!(entry_is_on, id, replicas = names(&holding)))
        }
        None if index <= snapshot_index(server) => {
            sentence!(snapshot_covers_it, id)
        }
        // The replica has made no commit decision as a leader since it started.
        None if volatile.latest.commit.is_none() => {
            sentence!(leader_told, id)
        }
        None => sentence!(leader_decides),
    };
    let why = Explanation::new(verdict.then(how)).broken(broken);
    match decided {
        Some(made) => why.by("§5.3, §5.4.2").decided(made.decision),
        None => why.by("§5.3"),
    }
}

/// Explains an entry that a replica's commit index covers, although the checkers do not count the entry as
/// committed.
fn claimed(server: &Server, volatile: &Volatile, entry: &Text, fate: Fate) -> Explanation {
    let id = server.id();
    let answer = match fate {
        Fate::Replaced(other) => sentence!(claimed_replaced, entry, id, other),
        _ if server.disk().is_writing() && volatile.latest.commit.is_some() => {
            sentence!(claimed_writing, entry, id)
        }
        _ => {
            sentence!(claimed, entry, id)
        }
    };
    Explanation::new(answer)
        .by("§5.3")
        .broken(super::latest_broken(volatile, |_| true))
}

/// Explains what a non-leader is waiting for when its commit index is below the entry.
fn at_follower(world: &World, server: &Server, at: Position, fate: Fate) -> Explanation {
    let Position { term, index } = at;
    let id = server.id();
    let on_disk = if server.disk().durable.log.term_at(index) == Some(term) {
        Text::default()
    } else {
        sentence!(not_on_disk, id)
    };
    let Some(leader) = leader_of(world, server) else {
        return without_leader(world, server, at).then(on_disk);
    };
    let leader_id = leader.id();
    if let Some(stranded) = world.stranded(leader_id, id) {
        return Explanation::new(sentence!(rejects_leader, id, leader = leader_id))
            .by("§5.3")
            .needs(stranded.texts());
    }
    let leading = leader.volatile().map(|volatile| &volatile.replica);
    let answer = match leader.log().term_at(index) {
        Some(there) if there != term => sentence!(conflicts, leader = leader_id, index, there, id),
        None if leader.log().last_index() < index => {
            sentence!(not_in_leader, leader = leader_id, id)
        }
        _ if matches!(fate, Fate::Replaced(_)) && leader.log().base().index > index => {
            sentence!(snapshot_deletes, id, leader = leader_id)
        }
        _ => match leading.and_then(|replica| Some((replica, replica.leadership()?))) {
            Some((replica, leadership)) if replica.commit_index() < index => {
                return counting::why(world, replica, leadership, index)
                    .then(on_disk)
                    .after(sentence!(leader_counts, id, leader = leader_id));
            }
            _ => sentence!(leader_marked, leader = leader_id, index),
        },
    };
    let but = hindrance(world, leader_id, id).map(|hindrance| sentence!(but, hindrance));
    Explanation::new(answer.then(on_disk)).by("§5.3").needs(but)
}

/// Explains what a replica is waiting for when it does not follow a current leader.
fn without_leader(
    world: &World,
    server: &Server,
    Position { term, index }: Position,
) -> Explanation {
    let id = server.id();
    let followed = server
        .volatile()
        .and_then(|volatile| volatile.replica.leader());
    let knows = match followed {
        None => sentence!(knows_no_leader, id),
        Some(gone) if world.server(gone).status() == Status::Crashed => {
            sentence!(follows_crashed, id, gone)
        }
        Some(gone) => sentence!(follows_former, id, gone),
    };
    // The replica would reject a leader of an earlier term.
    let leader = world.leader().map(|leader| world.server(leader));
    let needs = match leader.filter(|leader| leader.term() >= server.term()) {
        None => sentence!(must_hear_term, id, term = server.term()),
        Some(leader) => {
            let other = leader.id();
            let has = match leader.log().term_at(index) {
                Some(there) if there == term => sentence!(has_same, other),
                Some(there) => sentence!(has_different, other, there, id),
                None if index < leader.log().base().index => {
                    sentence!(snapshot_covers, other, index)
                }
                None => sentence!(has_none, other, id),
            };
            let but = hindrance(world, other, id).map(|hindrance| sentence!(but, hindrance));
            sentence!(leads_term, other, term = leader.term())
                .then(has)
                .then(but.unwrap_or_default())
        }
    };
    Explanation::new(sentence!(only_leader_says, knows))
        .by("§5.3")
        .needs([needs])
}
