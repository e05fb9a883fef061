//! Performs `sends` and `takes a snapshot`.

use raftarium_raft::directed;
use raftarium_sentence::{Text, sentence};

use super::messages::receiver;
use super::state::Cluster;
use super::{Director, Outcome, clients, messages};
use crate::figure::labels::entries;
use crate::raft::{Body, CommitDecision, LogIndex, Progress, ProgressState, ReplicaId};
use crate::sim::action::Action;
use crate::sim::scenario::Protocol;
use crate::sim::view::MessageView;
use crate::story::Origin;
use crate::story::grammar::{Delivery, Group};

/// Exchanges messages until the followers have the leader's log, or its entries up to `through`.
pub(super) fn send(
    director: &mut Director,
    leader: ReplicaId,
    named: &[ReplicaId],
    through: Option<u64>,
    delivery: Delivery,
) -> Outcome {
    let last = last_to_send(&director.cluster, leader, through)?;
    if named == [leader] {
        return Err(sentence!(
            sends_to_itself,
            name = director.cluster.name(leader)
        ));
    }
    let followers = messages::receivers(director, leader, named, delivery.request, false)?;
    if followers.is_empty() {
        messages::describe_no_receivers(director, leader, named, false);
        return Ok(());
    }
    let protocol = Protocol {
        window_bytes: directed::window_bytes(LogIndex(last)),
        ..director.protocol()
    };
    director.act(Action::SetProtocol {
        replica: Some(leader),
        protocol,
    })?;

    let could_read = director.cluster.has_own_commit(leader);
    let mut behind = followers.clone();
    while !behind.is_empty() {
        behind = send_round(director, leader, behind, last, delivery)?;
    }
    describe_older_term(director, leader)?;
    if delivery.once {
        return Ok(());
    }

    // A read that has waited for the leader's first commit needs a round that begins after it.
    if !could_read
        && director.cluster.has_own_commit(leader)
        && director.requests.has_waiting_read(leader)
    {
        send_once(director, leader, &followers, delivery, Origin::Announcement)?;
    }
    // A change of the membership appends its next entry by itself.
    let has_grown = last_to_send(&director.cluster, leader, None).is_ok_and(|now| now > last);
    if has_grown && named.is_empty() && through.is_none() {
        return send(director, leader, named, None, delivery);
    }
    // Followers learn of a commit only from a later message. An author expects `to all` to fill their stores.
    if named.is_empty() || director.is_opening {
        announce_commit(director, leader, followers, last)?;
    }
    Ok(())
}

/// Returns the index up to which a leader sends, or the reason why it cannot stop at `through`.
fn last_to_send(cluster: &Cluster, leader: ReplicaId, through: Option<u64>) -> Outcome<u64> {
    let log = cluster.leading(leader)?.log();
    let name = cluster.name(leader);
    match through {
        None => Ok(log.last_index().0),
        Some(index) if index == 0 || index > log.last_index().0 => {
            Err(sentence!(lacks_entry, name, index))
        }
        Some(index) if index < log.base().index.0 => Err(sentence!(entry_in_snapshot, name, index)),
        Some(index) => Ok(index),
    }
}

/// Sends a heartbeat to the followers that have the log up to `last`, but don't know how much of it is committed.
fn announce_commit(
    director: &mut Director,
    leader: ReplicaId,
    mut followers: Group,
    last: u64,
) -> Outcome {
    let cluster = &director.cluster;
    let commit = cluster.commit_index(leader).min(last);
    followers.retain(|&id| {
        let has_log = cluster
            .progress(leader, id)
            .is_some_and(|progress| progress.match_index.0 >= last);
        has_log && cluster.commit_index(id) < commit
    });
    if followers.is_empty() {
        return Ok(());
    }
    send_once(
        director,
        leader,
        &followers,
        Delivery::default(),
        Origin::Announcement,
    )
}

/// Sends one message to each follower, and returns those for which another is of use.
fn send_round(
    director: &mut Director,
    leader: ReplicaId,
    followers: Group,
    last: u64,
    delivery: Delivery,
) -> Outcome<Group> {
    let earlier: Vec<Option<Progress>> = followers
        .iter()
        .map(|&id| director.cluster.progress(leader, id).cloned())
        .collect();
    send_once(director, leader, &followers, delivery, Origin::Result)?;
    let cluster = &director.cluster;
    let snapshot_end = cluster.world.disk_of(leader).log.base().index.0;
    let mut behind = Group::new();
    for (id, before) in followers.into_iter().zip(earlier) {
        // The round may have deposed the leader, or removed the follower.
        let Some((before, now)) = before.zip(cluster.progress(leader, id)) else {
            continue;
        };
        if delivery.once || now.match_index.0 >= last {
            continue;
        }
        // Without progress, the next round would only repeat this one.
        if now.match_index != before.match_index || now.next_index != before.next_index {
            behind.push(id);
        } else if needs_snapshot(now)
            && !needs_snapshot(&before)
            && cluster.commit_index(id) < snapshot_end
        {
            // A snapshot may begin at the same indexes. Saved stories without configurations and lost data stop here,
            // and must keep their logs.
            if director.shown.has_configurations || !cluster.world.forgetful().is_empty() {
                behind.push(id);
            } else {
                let doubt = sentence!(doubt_snapshot_waits, name = cluster.name(id));
                director.transcript.doubt(&doubt);
            }
        }
    }
    Ok(behind)
}

pub(super) fn needs_snapshot(progress: &Progress) -> bool {
    matches!(progress.state, ProgressState::Snapshot { .. })
}

pub(super) fn take_snapshot(director: &mut Director, id: ReplicaId) -> Outcome {
    let replica = director.cluster.running(id)?;
    let name = director.cluster.name(id);
    let index = replica.commit_index().0;
    if index <= replica.log().base().index.0 {
        return Err(sentence!(nothing_to_snapshot, name));
    }
    director
        .transcript
        .name_cause(id, sentence!(label_snapshot));
    director
        .transcript
        .narrate(sentence!(takes_snapshot, name, index));
    director
        .act(Action::TakeSnapshot { replica: id.into() })
        .map(drop)
}

/// Returns `leaderCommit` as Figure 2 has it. Our leaders already limit it to the message's last entry, as the
/// follower would.
pub(super) fn leader_commit(director: &Director, message: &MessageView) -> u64 {
    let commits = &director.pending.leader_commits;
    commits
        .binary_search_by_key(&message.id, |&(id, _)| id)
        .map_or(0, |place| commits[place].1)
}

/// Explains why an entry that a majority has is not committed.
fn describe_older_term(director: &mut Director, id: ReplicaId) -> Outcome {
    let leader = director.cluster.running(id)?;
    let name = director.cluster.name(id);
    let Some(CommitDecision::OlderTerm {
        index,
        term,
        current,
    }) = leader.commit_decision()
    else {
        return Ok(());
    };
    let own = leader
        .log()
        .entries_from(index)
        .find(|entry| entry.term == current);
    let own = own.map(|entry| entry.index.0);
    // If an entry of the leader's own term has enough copies too, only a bug holds the commit back.
    if let Some(index) = own.filter(|&own| director.cluster.copies(id, own).is_enough()) {
        director
            .transcript
            .note_stall(sentence!(harm_not_committed, name, index), id, Some(index));
    } else {
        director
            .transcript
            .narrate(sentence!(older_term, name, index, term));
        director.transcript.remark(id, sentence!(label_older_term));
    }
    Ok(())
}

/// Lets the leader send one message to each follower, and the replies travel back. A line's first messages are
/// its cause, and later ones have this `origin`.
fn send_once(
    director: &mut Director,
    leader: ReplicaId,
    followers: &[ReplicaId],
    delivery: Delivery,
    origin: Origin,
) -> Outcome {
    director.end_event();
    clients::answer_clients(director)?;
    messages::drop_unused(director)?;
    let mut messages = director.act(Action::Tick { replica: leader })?;
    messages.retain(|message| followers.contains(&receiver(message)));
    // Followers that get the same contents share a sentence.
    let mut groups: Vec<(Text, Group)> = Vec::new();
    for message in &messages {
        director
            .pending
            .leader_commits
            .push((message.id, director.cluster.commit_index(leader)));
        let contents = contents(director, message);
        let to = receiver(message);
        match groups.iter_mut().find(|(known, _)| *known == contents) {
            Some((_, group)) => group.push(to),
            None => groups.push((contents, vec![to])),
        }
    }
    director.transcript.event.origin = origin;
    for (contents, group) in groups {
        director.transcript.narrate(sentence!(
            sends,
            name = director.cluster.name(leader),
            contents,
            names = director.cluster.names(&group)
        ));
    }
    messages::exchange(director, &messages, delivery).map(drop)
}

/// Names the contents of a leader's message, for a sentence.
fn contents(director: &Director, message: &MessageView) -> Text {
    match director.cluster.body(message) {
        Some(Body::AppendEntries { prev_log, .. }) if message.entries > 0 => entries(
            prev_log.index.0 + 1,
            prev_log.index.0 + u64::from(message.entries),
        ),
        Some(Body::AppendEntries { leader_commit, .. })
            if leader_commit.0 > director.cluster.commit_index(receiver(message)) =>
        {
            sentence!(
                heartbeat_with_commit,
                index = self::leader_commit(director, message)
            )
        }
        Some(Body::InstallSnapshot { .. }) => sentence!(its_snapshot),
        _ => sentence!(heartbeat),
    }
}
