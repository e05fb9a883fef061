//! Hides all of Raft's decisions, while the reader thinks about a question such as `? B leads`.
//!
//! Only *causes* remain: the events that the author's lines dictate. For `B asks C`, the reader sees an arrow from B to
//! C, with a “?” at its tip. C's new term and its reply are hidden.
//!
//! `shown` holds the replicas as the reader has last seen them. A `ReplicaChange` gives a replica's new values, so a
//! field is hidden by repeating its old value. `no_change()` repeats all of them.

use raftarium_sentence::ToText;

use super::arrows::neutral_arrow_of;
use super::row;
use crate::story::performance::ReplicaState;
use crate::story::{MessageFate, Origin, PerformedEvent, ReplicaChange};

/// Returns the part of an event that its line dictates: arrows, crashes, restarts and faults of the network.
pub(super) fn visible_part(event: &PerformedEvent, shown: &[ReplicaState]) -> PerformedEvent {
    let mut visible = PerformedEvent::default();
    let Origin::Cause { remarks } = &event.origin else {
        return visible;
    };
    visible.remarks.clone_from(remarks);
    for message in &event.messages {
        visible.messages.push(neutral_arrow_of(message));
        // A question mark stands for the receiver's hidden reaction.
        if message.fate == MessageFate::Arrives {
            visible.remarks.push((message.to, "?".to_text()));
        }
    }
    for change in &event.changes {
        visible
            .changes
            .push(only_faults(change, &shown[row(change)]));
    }
    visible
}

/// Returns the part of a change that is a fault or its end: a split, a cut link, a crash or a restart.
fn only_faults(change: &ReplicaChange, shown: &ReplicaState) -> ReplicaChange {
    let mut replica = shown.no_change();
    replica.side = change.side;
    replica.cut_to.clone_from(&change.cut_to);
    // A crashed replica has no role.
    let crashes_or_restarts = replica.role.is_some() != change.role.is_some();
    if crashes_or_restarts {
        replica.role = change.role;
        // A restart may lower the commit index. A higher index would reveal a hidden commit earlier in this step.
        replica.commit = replica.commit.min(change.commit);
        // The store is shown as empty. `store` lists only its first keys, and `keys` counts all of them.
        replica.store.clear();
        replica.keys = 0;
    }
    replica
}
