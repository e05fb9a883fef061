//! Performs crashes, restarts, losses on disks, and faults of the network.
//!
//! The network has two independent kinds of fault. A *split*, as in `split A B | C`, divides the replicas into sides,
//! and replaces any earlier split. A *cut*, as in `cut A -> B`, breaks single links, and outlasts later splits. `heal`
//! ends both.
//!
//! An empty list of replicas stands for `all`, which means those that the verb can apply to: `all restart` restarts the
//! crashed replicas.

use raftarium_raft::directed::WHOLE_DISK;
use raftarium_sentence::{Text, ToText, sentence};

use super::state::{Cluster, LostVote};
use super::{Director, Outcome, clients};
use crate::raft::ReplicaId;
use crate::sim::action::Action;
use crate::story::grammar::{Group, Loss};
use crate::story::retelling;

pub(super) fn crash(director: &mut Director, replicas: &[ReplicaId]) -> Outcome {
    for id in director.cluster.named_or_running(replicas) {
        director.cluster.running(id)?;
        director
            .transcript
            .narrate(sentence!(crashes, name = director.cluster.name(id)));
        director.transcript.mark_cause();
        director.act(Action::crash(id))?;
        director.pending.forget_vote_requests(id);
        clients::abandon_requests(director, id);
    }
    Ok(())
}

pub(super) fn restart(director: &mut Director, replicas: &[ReplicaId]) -> Outcome {
    for id in director
        .cluster
        .named_or(replicas, &|id| director.cluster.running(id).is_err())
    {
        let name = director.cluster.name(id);
        if director.cluster.running(id).is_ok() {
            return Err(sentence!(is_running, name));
        }
        director.transcript.narrate(sentence!(restarts, name));
        director.transcript.mark_cause();
        director.act(Action::Restart { replica: id.into() })?;
    }
    Ok(())
}

pub(super) fn reboot(director: &mut Director, named: &[ReplicaId]) -> Outcome {
    let replicas = director.cluster.named_or_running(named);
    if replicas.is_empty() {
        director.transcript.doubt(&sentence!(doubt_only_restarts));
    }
    crash(director, &replicas)?;
    director.end_event();
    restart(director, &replicas)
}

/// Replaces any earlier split. Without sides, the network heals.
pub(super) fn split(director: &mut Director, sides: &[Group]) -> Outcome {
    director.transcript.mark_cause();
    director.cluster.sides = sides.to_vec();
    if sides.is_empty() {
        director.cluster.cuts.clear();
        director.transcript.narrate(sentence!(heals));
        return director.act(Action::HealAll {}).map(drop);
    }
    // `split A from B` sounds like one link, but all other replicas form a third side.
    let unnamed = director
        .cluster
        .replicas_where(&|id| !sides.iter().any(|side| side.contains(&id)));
    if sides.len() > 1 && !unnamed.is_empty() {
        director.transcript.doubt(&sentence!(
            doubt_split,
            names = director.cluster.names(&unnamed)
        ));
    }
    let sentence = sentence!(splits, sides = list_sides(&director.cluster));
    director.transcript.narrate(sentence);
    let groups = sides
        .iter()
        .map(|side| side.iter().map(|&id| id.into()).collect())
        .collect();
    director.act(Action::Partition { groups })?;
    // The simulator's partition heals all links within a side, so the cuts are made again.
    for (from, to) in director.cluster.cuts.clone() {
        set_link(director, from, to, true)?;
    }
    Ok(())
}

/// Names the replicas on each side of the split.
fn list_sides(cluster: &Cluster) -> Text {
    // A side has the ID of its lowest replica.
    let sides = cluster.all().filter(|&id| cluster.side(id) == id);
    sides
        .map(|side| cluster.names(&cluster.replicas_where(&|id| cluster.side(id) == side)))
        .reduce(|first, second| sentence!(sides, first, second))
        .unwrap_or_default()
}

/// Cuts or heals the links from one group to another.
pub(super) fn change_links(
    director: &mut Director,
    from: &[ReplicaId],
    to: &[ReplicaId],
    both_ways: bool,
    cuts: bool,
) -> Outcome {
    // On either side, `all` means the replicas that the other side does not name.
    let senders = director.cluster.named_or(from, &|id| !to.contains(&id));
    let receivers = director.cluster.named_or(to, &|id| !from.contains(&id));
    if let Some(&id) = from.iter().find(|id| to.contains(id)) {
        return Err(sentence!(sends_to_itself, name = director.cluster.name(id)));
    }
    let is_named = |from, to| senders.contains(&from) && receivers.contains(&to);
    let is_meant = |from, to| is_named(from, to) || (both_ways && is_named(to, from));

    for from in director.cluster.all() {
        for to in director
            .cluster
            .replicas_where(&|to| to != from && is_meant(from, to))
        {
            // A single link across a split cannot be healed.
            if !cuts && director.cluster.side(from) != director.cluster.side(to) {
                return Err(sentence!(heals_no_split));
            }
            set_link(director, from, to, cuts)?;
        }
    }
    director.transcript.mark_cause();
    let names = director.cluster.names(&senders);
    let others = director.cluster.names(&receivers);
    director
        .transcript
        .narrate(retelling::links(&names, &others, both_ways, cuts));
    Ok(())
}

fn set_link(director: &mut Director, from: ReplicaId, to: ReplicaId, is_cut: bool) -> Outcome {
    director.cluster.cuts.retain(|&link| link != (from, to));
    if is_cut {
        director.cluster.cuts.push((from, to));
    }
    let from = from.into();
    let to = to.into();
    let both = false;
    director
        .act(if is_cut {
            Action::Cut { from, to, both }
        } else {
            Action::Heal { from, to, both }
        })
        .map(drop)
}

/// Lets disks lose data. A replica that is running crashes first.
pub(super) fn lose(
    director: &mut Director,
    named: &[ReplicaId],
    loss: Loss,
    restarts: bool,
) -> Outcome {
    let replicas = director.cluster.named_or(named, &|_| true);
    for &id in &replicas {
        let name = director.cluster.name(id).to_text();
        let (action, label) = disk_fault(&director.cluster, id, loss)
            .ok_or_else(|| sentence!(nothing_to_lose, name))?;
        let term = director.cluster.term(id);
        if matches!(loss, Loss::Vote) {
            let line = director.transcript.event.line;
            director.ballots.unused_losses.push(LostVote {
                line,
                voter: id,
                term,
            });
        } else if term == 0 {
            director
                .transcript
                .doubt(&sentence!(doubt_empty_disk, name));
        }
        // Memory would still hold the data, so the loss needs a crash.
        if director.cluster.running(id).is_ok() {
            crash(director, &[id])?;
            director.end_event();
        }
        director.transcript.narrate(retelling::loss(&name, loss));
        director.transcript.remark_cause(id, label);
        director.act(action)?;
        director.end_event();
    }
    if restarts {
        restart(director, &replicas)?;
    }
    Ok(())
}

/// Returns the action that causes a loss, and its label. Returns `None` if the disk does not hold that data.
fn disk_fault(cluster: &Cluster, id: ReplicaId, loss: Loss) -> Option<(Action, Text)> {
    let disk = cluster.world.disk_of(id);
    let replica = id.into();
    let lose_entries = |count| Action::LoseEntries { replica, count };
    match loss {
        Loss::Everything => Some((lose_entries(WHOLE_DISK), sentence!(label_wiped))),
        Loss::Vote if disk.voted_for.is_some() => {
            Some((Action::ForgetVote { replica }, sentence!(label_vote_lost)))
        }
        Loss::Entries(count) if (1..=disk.log.len() as u64).contains(&count) => {
            let count = u32::try_from(count).expect("numbers are limited");
            Some((lose_entries(count), sentence!(label_entries_lost)))
        }
        Loss::Vote | Loss::Entries(_) => None,
    }
}
