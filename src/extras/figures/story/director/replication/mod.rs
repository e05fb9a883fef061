//! Performs the lines in which a leader sends its log to followers.
//!
//! | line | messages |
//! |---|---|
//! | `A sends to B` | as many round trips as B needs to get the whole log |
//! | `A sends entry 2 to B` | the same, but without the entries after index 2 |
//! | `A sends to B once` | one round trip, even if B rejects it |
//! | `A sends to all` | the whole log, and then a heartbeat with the new commit index |

mod catching_up;
mod narration;
mod round;
mod snapshots;

pub(super) use narration::commit_index_when_sent;
use raftarium_raft::ReplicaId;
use raftarium_sentence::sentence;
use round::Sending;
pub(super) use snapshots::{needs_snapshot, take_snapshots};

use super::receivers::{Audience, describe_no_receivers, receivers};
use super::state::Cluster;
use super::{Director, Named, Outcome};
use crate::story::Origin;
use crate::story::grammar::{Delivery, Group};

/// How much of its log a leader sends.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Extent {
    WholeLog,
    /// The entries up to this index, as in `A sends entry 2 to B`.
    Through(u64),
}

/// Performs `sends`. `delivery` is the line's ending, such as `once` or `reply lost`.
pub(super) fn send(
    director: &mut Director,
    leader: ReplicaId,
    named: Named,
    extent: Extent,
    delivery: Delivery,
) -> Outcome {
    let cluster = &director.cluster;
    let last_index = last_to_send(cluster, leader, extent)?;
    if named == Named::These(&[leader]) {
        return Err(sentence!(sends_to_itself, name = cluster.name(leader)));
    }
    let followers = receivers(cluster, leader, named, delivery.request, Audience::Members)?;
    if followers.is_empty() {
        describe_no_receivers(director, leader, named, Audience::Members);
        return Ok(());
    }

    let sending = Sending {
        leader,
        last_index,
        delivery,
    };
    catching_up::bring_up_to_date(director, sending, &followers)?;
    if delivery.once {
        return Ok(());
    }

    // A change of the membership appends its next entry by itself. A plain `sends to all` sends that one too.
    let sends_everything = named == Named::All && extent == Extent::WholeLog;
    if sends_everything && has_log_grown(&director.cluster, sending) {
        return send(director, leader, named, extent, delivery);
    }
    // Followers learn of a commit only from a later message. An author expects them to know of it after `to all`, and
    // after the hidden run that produces the story's first logs.
    if named == Named::All || director.is_playing_history {
        announce_commit(director, sending, followers)?;
    }
    Ok(())
}

/// Returns the index up to which a leader sends, or the reason why it cannot stop where the line says.
fn last_to_send(cluster: &Cluster, leader: ReplicaId, extent: Extent) -> Outcome<u64> {
    let log = cluster.leading(leader)?.log();
    let name = cluster.name(leader);
    let snapshot_index = log.base().index.0;
    match extent {
        Extent::WholeLog => Ok(log.last_index().0),
        Extent::Through(index) if index == 0 || index > log.last_index().0 => {
            Err(sentence!(lacks_entry, name, index))
        }
        Extent::Through(index) if index < snapshot_index => {
            Err(sentence!(entry_in_snapshot, name, index))
        }
        Extent::Through(index) => Ok(index),
    }
}

/// True if the sender still leads, and now has entries after those that it has sent.
fn has_log_grown(cluster: &Cluster, sent: Sending) -> bool {
    let leader = cluster.leading(sent.leader);
    leader.is_ok_and(|leader| leader.log().last_index().0 > sent.last_index)
}

/// Sends a heartbeat to the followers that have got the entries, but don't know how many of them are committed.
fn announce_commit(director: &mut Director, sent: Sending, mut followers: Group) -> Outcome {
    let cluster = &director.cluster;
    let commit_index = cluster.commit_index(sent.leader).min(sent.last_index);
    followers.retain(|&id| cluster.has_confirmed(sent.leader, id, sent.last_index));
    followers.retain(|&id| cluster.commit_index(id) < commit_index);
    if followers.is_empty() {
        return Ok(());
    }
    let heartbeat = Sending {
        delivery: Delivery::default(),
        ..sent
    };
    round::play(director, heartbeat, &followers, Origin::Announcement)
}
