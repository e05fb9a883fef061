//! Repeats rounds of replication until the followers have the leader's entries, or no further round would help.
//!
//! A round is one message to each follower, and its reply. Suppose that a new leader A has three entries, B has them
//! too, and C has only two. Then `A sends to B C` takes two rounds:
//!
//! 1. B accepts A's message, and is done. C rejects it, so A lowers its `nextIndex` for C.
//! 2. A sends entry 3, only to C, which accepts it.

use raftarium_raft::{Progress, ReplicaId};
use raftarium_sentence::sentence;

use super::round::Sending;
use super::{narration, needs_snapshot, round};
use crate::story::Origin;
use crate::story::director::state::Cluster;
use crate::story::director::{Director, Outcome};
use crate::story::grammar::Group;

/// Plays all rounds of a line.
pub(super) fn bring_up_to_date(
    director: &mut Director,
    sending: Sending,
    followers: &[ReplicaId],
) -> Outcome {
    let leader = sending.leader;
    round::limit_entries(director, sending)?;
    let had_own_commit = director.cluster.has_own_commit(leader);

    let mut behind = followers.to_vec();
    while !behind.is_empty() {
        behind = play_round(director, sending, behind)?;
    }
    narration::describe_older_term(director, leader)?;

    // A read waits for the first commit of the leader's term, and then for one more round (paper §8).
    let is_first_commit = !had_own_commit && director.cluster.has_own_commit(leader);
    let read_needs_round = is_first_commit && director.requests.has_waiting_read(leader);
    if read_needs_round && !sending.delivery.once {
        round::play(director, sending, followers, Origin::Announcement)?;
    }
    Ok(())
}

/// Plays one round, and returns the followers that get another.
fn play_round(director: &mut Director, sending: Sending, followers: Group) -> Outcome<Group> {
    let progress_before: Vec<Option<Progress>> = followers
        .iter()
        .map(|&id| director.cluster.progress(sending.leader, id).cloned())
        .collect();
    round::play(director, sending, &followers, Origin::Result)?;
    if sending.delivery.once {
        return Ok(Group::new());
    }

    let mut behind = Group::new();
    for (id, before) in followers.into_iter().zip(progress_before) {
        match next_need(&director.cluster, sending, id, before.as_ref()) {
            Need::Nothing => {}
            Need::Snapshot if !sends_snapshot_at_once(director) => {
                let warning = sentence!(doubt_snapshot_waits, name = director.cluster.name(id));
                director.transcript.warn_author(&warning);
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
    sending: Sending,
    follower: ReplicaId,
    before: Option<&Progress>,
) -> Need {
    let (Some(before), Some(now)) = (before, cluster.progress(sending.leader, follower)) else {
        // The round has deposed the leader, or removed the follower.
        return Need::Nothing;
    };
    let is_up_to_date = now.match_index.0 >= sending.last_index;
    if is_up_to_date {
        return Need::Nothing;
    }
    let has_moved = now.match_index != before.match_index || now.next_index != before.next_index;
    if has_moved {
        return Need::Entries;
    }
    let turns_to_snapshot = needs_snapshot(now) && !needs_snapshot(before);
    let snapshot_helps = cluster.commit_index(follower) < cluster.snapshot_index(sending.leader);
    if turns_to_snapshot && snapshot_helps {
        return Need::Snapshot;
    }
    // The round has achieved nothing, and neither would the next.
    Need::Nothing
}

/// True if the same line also sends a snapshot that turns out to be needed.
///
/// Stories with fixed members and intact disks need a second `sends` for it. Saved stories rely on that.
fn sends_snapshot_at_once(director: &Director) -> bool {
    let members_can_change = director.shown.has_configurations;
    let has_disk_lost_data = !director.cluster.world.forgetful().is_empty();
    members_can_change || has_disk_lost_data
}
