//! Hides the commits, while the reader thinks about a question such as `? x=1 is committed`.
//!
//! The logs stay visible, so that the reader can count the copies. For `put x=1 at A` and `A sends to all`:
//!
//! | event | its `Origin` | the reader sees |
//! |---|---|---|
//! | the request reaches A, and the entry reaches B | `Cause` | the arrows and the new entries |
//! | B's reply reaches A | `Result` | the arrow, but not A's commit |
//! | the client gets its OK | `Answer` | nothing |
//! | a heartbeat tells B of the commit | `Announcement` | the arrow, only for a question such as `? B stores x=1` |
//!
//! `shown` holds the replicas as the reader has last seen them. A `ReplicaChange` gives a replica's new values, so a
//! field is hidden by repeating its old value. `no_change()` repeats all of them.

use std::collections::BTreeSet;

use raftarium_sim::view::MessageKind;

use super::arrows::labelled_arrow_of;
use super::{asks_about, row};
use crate::story::performance::ReplicaState;
use crate::story::{Origin, PerformedEvent, PerformedStep, QuestionSubject, ReplicaChange};

/// Pairs of a replica's id and the last index of its snapshot.
pub(super) type Snapshots = BTreeSet<(u16, u64)>;

/// Returns the messages, roles and logs of an event, from which a reader can work out the commits.
pub(super) fn visible_part(
    step: &PerformedStep,
    event: &PerformedEvent,
    shown: &[ReplicaState],
    transferred: &Snapshots,
) -> PerformedEvent {
    let mut visible = PerformedEvent::default();
    if let Origin::Cause { remarks } = &event.origin {
        visible.remarks.clone_from(remarks);
    }
    // A reader needs an announcement to know what a follower stores, but it would give the commit itself away.
    let shows_messages = match event.origin {
        Origin::Cause { .. } | Origin::Result => true,
        Origin::Announcement => asks_about(step, QuestionSubject::Knowledge),
        Origin::Answer => false,
    };
    if shows_messages {
        visible.messages = event.messages.iter().map(labelled_arrow_of).collect();
    }
    for change in &event.changes {
        let mut replica = without_commit(change, &shown[row(change)]);
        if transferred.contains(&(change.id, change.snapshot)) {
            replica.snapshot = change.snapshot;
        }
        visible.changes.push(replica);
    }
    visible
}

/// Leaves the commit index and the store as the reader knows them. A new snapshot would show the commit index too.
fn without_commit(change: &ReplicaChange, shown: &ReplicaState) -> ReplicaChange {
    ReplicaChange {
        role: change.role,
        term: change.term,
        votes: change.votes,
        side: change.side,
        cut_to: change.cut_to.clone(),
        configuration: change.configuration.clone(),
        kept: change.kept,
        appended: change.appended.clone(),
        snapshot: change.snapshot.min(shown.latest.snapshot),
        ..shown.no_change()
    }
}

/// Returns the snapshots that are installed in a step, at their senders and their receivers. They hint at a commit,
/// but without them `InstallSnapshot` would seem to copy entries.
pub(super) fn transferred_snapshots(step: &PerformedStep) -> Snapshots {
    let mut snapshots = Snapshots::new();
    for event in &step.events {
        for message in &event.messages {
            if message.kind == MessageKind::InstallSnapshot
                && let Some(receiver) = event.changes.iter().find(|it| it.id == message.to)
            {
                snapshots.extend([message.from, message.to].map(|id| (id, receiver.snapshot)));
            }
        }
    }
    snapshots
}
