//! Performs crashes, restarts, losses on disks, and faults of the network.
//!
//! The network has two independent kinds of fault. A *split*, as in `split A B | C`, divides the replicas into sides,
//! and replaces any earlier split. A *cut*, as in `cut A -> B`, breaks single links, and outlasts later splits. `heal`
//! ends both.
//!
//! `all` means the replicas that the verb can apply to: `all restart` restarts the crashed ones.
//!
//! The director keeps the split and the cuts in `cluster.sides` and `cluster.cuts`, so a network fault changes both
//! that record and the simulator. `mark_cause` keeps an event visible while a question hides the results. A *doubt* is
//! a warning to the author.

use raftarium_raft::directed::WHOLE_DISK;
use raftarium_sentence::{Text, ToText, sentence};

use super::state::{Cluster, LostVote, Visible};
use super::{Director, Named, Outcome, clients};
use crate::raft::ReplicaId;
use crate::sim::action::Action;
use crate::story::grammar::{Group, Loss};
use crate::story::retelling;

/// Crashes replicas, and abandons their vote requests and waiting clients. Fails if a named one has already crashed.
pub(super) fn crash(director: &mut Director, replicas: Named) -> Outcome {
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

pub(super) fn restart(director: &mut Director, replicas: Named) -> Outcome {
    for id in director
        .cluster
        .named_or(replicas, &|id| !director.cluster.is_running(id))
    {
        let name = director.cluster.name(id);
        if director.cluster.is_running(id) {
            return Err(sentence!(is_running, name));
        }
        director.transcript.narrate(sentence!(restarts, name));
        director.transcript.mark_cause();
        director.act(Action::Restart { replica: id.into() })?;
    }
    Ok(())
}

/// Crashes replicas, and restarts them in a second event. If `all` finds none running, it only restarts them.
pub(super) fn reboot(director: &mut Director, named: Named) -> Outcome {
    let replicas = director.cluster.named_or_running(named);
    if replicas.is_empty() {
        director.transcript.doubt(&sentence!(doubt_only_restarts));
        return restart(director, Named::All);
    }
    crash(director, Named::These(&replicas))?;
    director.end_event();
    restart(director, Named::These(&replicas))
}

/// Ends the split and all cuts.
pub(super) fn heal(director: &mut Director) -> Outcome {
    director.cluster.sides.clear();
    director.cluster.cuts.clear();
    director.transcript.mark_cause();
    director.transcript.narrate(sentence!(heals));
    director.act(Action::HealAll {}).map(drop)
}

/// Replaces any earlier split.
pub(super) fn split(director: &mut Director, sides: &[Group]) -> Outcome {
    director.transcript.mark_cause();
    director.cluster.sides = sides.to_vec();
    doubt_unnamed_side(director, sides);
    let sentence = sentence!(splits, sides = list_sides(&director.cluster));
    director.transcript.narrate(sentence);
    let groups = sides
        .iter()
        .map(|side| side.iter().map(|&id| id.into()).collect())
        .collect();
    director.act(Action::Partition { groups })?;
    // The simulator's partition heals all links within a side, so the cuts are made again.
    for (from, to) in director.cluster.cuts.clone() {
        cut_link(director, from, to)?;
    }
    Ok(())
}

/// Warns the author that `split A from B` cuts more than one link: all other replicas form a third side.
fn doubt_unnamed_side(director: &mut Director, sides: &[Group]) {
    let unnamed = director
        .cluster
        .replicas_where(&|id| !sides.iter().any(|side| side.contains(&id)));
    if sides.len() > 1 && !unnamed.is_empty() {
        director.transcript.doubt(&sentence!(
            doubt_split,
            names = director.cluster.names(&unnamed)
        ));
    }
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

/// A line such as `cut A -> B` or `heal A - B`.
pub(super) struct Links<'a> {
    pub(super) from: Named<'a>,
    pub(super) to: Named<'a>,
    pub(super) both_ways: bool,
    /// True for `cut`, and false for `heal`.
    pub(super) cuts: bool,
}

/// Cuts or heals the links from one group to another.
pub(super) fn change_links(director: &mut Director, links: &Links) -> Outcome {
    let cluster = &director.cluster;
    // On either side, `all` means the replicas that the other side does not name.
    let senders = cluster.named_or(links.from, &|id| !links.to.lists(id));
    let receivers = cluster.named_or(links.to, &|id| !links.from.lists(id));
    if let Some(&id) = senders.iter().find(|&&id| links.to.lists(id)) {
        return Err(sentence!(sends_to_itself, name = cluster.name(id)));
    }
    let names = cluster.names(&senders);
    let others = cluster.names(&receivers);
    let change_link = if links.cuts { cut_link } else { heal_link };
    for (from, to) in all_links(cluster) {
        let is_forward = senders.contains(&from) && receivers.contains(&to);
        let is_backward = senders.contains(&to) && receivers.contains(&from);
        if is_forward || (links.both_ways && is_backward) {
            change_link(director, from, to)?;
        }
    }
    let sentence = retelling::links(&names, &others, links.both_ways, links.cuts);
    director.transcript.mark_cause();
    director.transcript.narrate(sentence);
    Ok(())
}

/// Returns each pair of a sender and a different receiver.
fn all_links(cluster: &Cluster) -> Vec<(ReplicaId, ReplicaId)> {
    cluster
        .all()
        .flat_map(|from| cluster.all().map(move |to| (from, to)))
        .filter(|(from, to)| from != to)
        .collect()
}

fn cut_link(director: &mut Director, from: ReplicaId, to: ReplicaId) -> Outcome {
    director.cluster.cuts.retain(|&link| link != (from, to));
    director.cluster.cuts.push((from, to));
    director.act(Action::Cut {
        from: from.into(),
        to: to.into(),
        both: false,
    })?;
    Ok(())
}

/// Ends a cut. A single link across a split cannot be healed.
fn heal_link(director: &mut Director, from: ReplicaId, to: ReplicaId) -> Outcome {
    if director.cluster.side(from) != director.cluster.side(to) {
        return Err(sentence!(heals_no_split));
    }
    director.cluster.cuts.retain(|&link| link != (from, to));
    director.act(Action::Heal {
        from: from.into(),
        to: to.into(),
        both: false,
    })?;
    Ok(())
}

/// Lets disks lose data. A replica that is running crashes first.
pub(super) fn lose(director: &mut Director, named: Named, loss: Loss) -> Outcome {
    for id in director.cluster.named_or_all(named) {
        let name = director.cluster.name(id).to_text();
        let (action, label) = disk_fault(&director.cluster, id, loss)
            .ok_or_else(|| sentence!(nothing_to_lose, name))?;
        watch_for_needless_loss(director, id, loss);
        // Memory would still hold the data, so the loss needs a crash.
        if director.cluster.is_running(id) {
            crash(director, Named::These(&[id]))?;
            director.end_event();
        }
        director.transcript.narrate(retelling::loss(&name, loss));
        director.transcript.label_cause(id, label, Visible::Always);
        director.act(action)?;
        director.end_event();
    }
    Ok(())
}

/// Warns the author if the disk is still empty. Remembers a lost vote, which matters only if it is cast again.
fn watch_for_needless_loss(director: &mut Director, id: ReplicaId, loss: Loss) {
    let name = director.cluster.name(id).to_text();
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
