//! Performs `sends` and `takes a snapshot`.
//!
//! `A sends to B` stands for as many *rounds* as B needs, each of one message and its reply. If B's log conflicts with
//! A's, then B rejects the first message, A lowers `nextIndex`, and a later round succeeds. The ending `once` allows
//! only one round. `A sends to all` adds an *announcement*: a heartbeat that tells the followers of the new commit
//! index.
//!
//! A story's leader sends each follower one message whenever its clock is ticked, and advances `nextIndex` only on a
//! reply. A round is therefore one tick. The messages for followers that the line omits are dropped unseen.

use raftarium_raft::directed;
use raftarium_sentence::{Text, sentence};

use super::messages::receiver;
use super::receivers::{Audience, describe_no_receivers, receivers};
use super::state::{Cluster, Visible};
use super::{Director, Named, Outcome, answers, messages};
use crate::figure::labels::entries;
use crate::raft::{Body, CommitDecision, LogIndex, Progress, ProgressState, ReplicaId};
use crate::sim::action::Action;
use crate::sim::scenario::Protocol;
use crate::sim::view::MessageView;
use crate::story::Origin;
use crate::story::grammar::{Delivery, Group};

/// How much of its log a leader sends.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Extent {
    WholeLog,
    /// The entries up to this index, as in `A sends entry 2 to B`.
    Through(u64),
}

/// Exchanges messages until the followers have this much of the leader's log.
pub(super) fn send(
    director: &mut Director,
    leader: ReplicaId,
    named: Named,
    extent: Extent,
    delivery: Delivery,
) -> Outcome {
    let cluster = &director.cluster;
    let last = last_to_send(cluster, leader, extent)?;
    if named == Named::These(&[leader]) {
        return Err(sentence!(sends_to_itself, name = cluster.name(leader)));
    }
    let followers = receivers(cluster, leader, named, delivery.request, Audience::Members)?;
    if followers.is_empty() {
        describe_no_receivers(director, leader, named, Audience::Members);
        return Ok(());
    }
    replicate(director, leader, &followers, last, delivery)?;
    if delivery.once {
        return Ok(());
    }
    // A change of the membership appends its next entry by itself. A plain `sends to all` sends that one too.
    let has_grown =
        last_to_send(&director.cluster, leader, Extent::WholeLog).is_ok_and(|now| now > last);
    let sends_everything = named == Named::All && extent == Extent::WholeLog;
    if has_grown && sends_everything {
        return send(director, leader, named, extent, delivery);
    }
    // Followers learn of a commit only from a later message. An author expects `to all` to fill their stores.
    if named == Named::All || director.is_setting_up {
        announce_commit(director, leader, followers, last)?;
    }
    Ok(())
}

/// Plays the rounds that bring the followers up to the index `last`.
fn replicate(
    director: &mut Director,
    leader: ReplicaId,
    followers: &[ReplicaId],
    last: u64,
    delivery: Delivery,
) -> Outcome {
    limit_sending(director, leader, last)?;
    let had_own_commit = director.cluster.has_own_commit(leader);
    let mut behind = followers.to_vec();
    while !behind.is_empty() {
        behind = send_round(director, leader, behind, last, delivery)?;
    }
    describe_older_term(director, leader)?;

    // A read that has waited for the leader's first commit needs a round that begins after it.
    let is_first_commit = !had_own_commit && director.cluster.has_own_commit(leader);
    let read_needs_round = is_first_commit && director.requests.has_waiting_read(leader);
    if read_needs_round && !delivery.once {
        send_once(director, leader, followers, delivery, Origin::Announcement)?;
    }
    Ok(())
}

/// Stops a leader from sending entries after `last`. A story's leader needs no send window, so it reads the
/// setting `window_bytes` as that index.
fn limit_sending(director: &mut Director, leader: ReplicaId, last: u64) -> Outcome {
    let protocol = Protocol {
        window_bytes: directed::window_bytes(LogIndex(last)),
        ..director.protocol()
    };
    director.set_protocol(leader, protocol)
}

/// Returns the index up to which a leader sends, or the reason why it cannot stop where the line says.
fn last_to_send(cluster: &Cluster, leader: ReplicaId, extent: Extent) -> Outcome<u64> {
    let log = cluster.leading(leader)?.log();
    let name = cluster.name(leader);
    match extent {
        Extent::WholeLog => Ok(log.last_index().0),
        Extent::Through(index) if index == 0 || index > log.last_index().0 => {
            Err(sentence!(lacks_entry, name, index))
        }
        Extent::Through(index) if index < log.base().index.0 => {
            Err(sentence!(entry_in_snapshot, name, index))
        }
        Extent::Through(index) => Ok(index),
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
    if delivery.once {
        return Ok(Group::new());
    }
    let mut behind = Group::new();
    for (id, before) in followers.into_iter().zip(earlier) {
        match next_need(&director.cluster, leader, id, before.as_ref(), last) {
            Need::Nothing => {}
            Need::Snapshot if !sends_snapshot_at_once(director) => {
                let doubt = sentence!(doubt_snapshot_waits, name = director.cluster.name(id));
                director.transcript.doubt(&doubt);
            }
            Need::Entries | Need::Snapshot => behind.push(id),
        }
    }
    Ok(behind)
}

/// The data that a follower would gain from another round.
enum Need {
    /// The follower is up to date, or another round would not help it.
    Nothing,
    Entries,
    Snapshot,
}

/// Compares the leader's record of a follower with that from `before` the round.
fn next_need(
    cluster: &Cluster,
    leader: ReplicaId,
    follower: ReplicaId,
    before: Option<&Progress>,
    last: u64,
) -> Need {
    // The round may have deposed the leader, or removed the follower.
    let (Some(before), Some(now)) = (before, cluster.progress(leader, follower)) else {
        return Need::Nothing;
    };
    let has_moved = now.match_index != before.match_index || now.next_index != before.next_index;
    let turns_to_snapshot = needs_snapshot(now) && !needs_snapshot(before);
    let snapshot_helps = cluster.commit_index(follower) < cluster.snapshot_index(leader);
    if now.match_index.0 >= last {
        Need::Nothing
    } else if has_moved {
        Need::Entries
    } else if turns_to_snapshot && snapshot_helps {
        Need::Snapshot
    } else {
        Need::Nothing
    }
}

/// True if `sends` goes on when a round's only result is that the follower needs a snapshot.
///
/// The line goes on if the story has spares or changes its members, or if a disk has lost data. Otherwise it stops, and
/// the author is warned that the snapshot still waits. Stories in saved links rely on that stop for their logs.
fn sends_snapshot_at_once(director: &Director) -> bool {
    let has_lost_data = !director.cluster.world.forgetful().is_empty();
    director.shown.has_configurations || has_lost_data
}

pub(super) fn needs_snapshot(progress: &Progress) -> bool {
    matches!(progress.state, ProgressState::Snapshot { .. })
}

/// Performs `takes a snapshot`. `all` means the running replicas.
pub(super) fn take_snapshots(director: &mut Director, named: Named) -> Outcome {
    for id in director.cluster.named_or_running(named) {
        take_snapshot(director, id)?;
    }
    Ok(())
}

fn take_snapshot(director: &mut Director, id: ReplicaId) -> Outcome {
    let replica = director.cluster.running(id)?;
    let name = director.cluster.name(id);
    let index = replica.commit_index().0;
    if index <= replica.log().base().index.0 {
        return Err(sentence!(nothing_to_snapshot, name));
    }
    director
        .transcript
        .label_cause(id, sentence!(label_snapshot), Visible::DuringQuestion);
    director
        .transcript
        .narrate(sentence!(takes_snapshot, name, index));
    director
        .act(Action::TakeSnapshot { replica: id.into() })
        .map(drop)
}

/// Returns the sender's commit index when it sent this message, which is `leaderCommit` in the paper's Figure 2.
///
/// The message's own field may be lower, because our leaders limit it to the message's last entry.
pub(super) fn leader_commit(director: &Director, message: &MessageView) -> u64 {
    let commits = &director.pending.leader_commits;
    commits
        .binary_search_by_key(&message.id, |&(id, _)| id)
        .map_or(0, |place| commits[place].1)
}

/// Explains why an entry that a majority has is not committed, if there is one: a leader counts copies only for entries
/// of its own term (paper §5.4.2).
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

/// Lets the leader send one message to each follower, and the replies travel back.
///
/// The `origin` lets the picture hide the messages while a question is open. `messages::exchange` replaces it by
/// `Origin::Cause` for a line's first messages, which the author has dictated and which are never hidden.
fn send_once(
    director: &mut Director,
    leader: ReplicaId,
    followers: &[ReplicaId],
    delivery: Delivery,
    origin: Origin,
) -> Outcome {
    director.end_event();
    answers::answer_clients(director)?;
    messages::drop_unused(director)?;
    let mut messages = director.act(Action::Tick { replica: leader })?;
    messages.retain(|message| followers.contains(&receiver(message)));
    let commit = director.cluster.commit_index(leader);
    for message in &messages {
        director.pending.leader_commits.push((message.id, commit));
    }
    director.transcript.event.origin = origin;
    describe_sending(director, leader, &messages);
    messages::exchange(director, &messages, delivery).map(drop)
}

/// Narrates a leader's messages. Followers that get the same contents share a sentence.
fn describe_sending(director: &mut Director, leader: ReplicaId, messages: &[MessageView]) {
    let mut groups: Vec<(Text, Group)> = Vec::new();
    for message in messages {
        let contents = contents(director, message);
        let to = receiver(message);
        match groups.iter_mut().find(|(known, _)| *known == contents) {
            Some((_, group)) => group.push(to),
            None => groups.push((contents, vec![to])),
        }
    }

    for (contents, group) in groups {
        director.transcript.narrate(sentence!(
            sends,
            name = director.cluster.name(leader),
            contents,
            names = director.cluster.names(&group)
        ));
    }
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
