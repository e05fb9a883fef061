//! Performs `A takes a snapshot`.
//!
//! A snapshot replaces the entries that its replica knows to be committed (paper §7). If A has five entries and the
//! commit index 3, it keeps only entries 4 and 5. A follower that lacks entry 3 then needs the snapshot.

use raftarium_raft::{Progress, ProgressState, ReplicaId};
use raftarium_sentence::sentence;
use raftarium_sim::action::Action;

use crate::story::director::state::Visible;
use crate::story::director::{Director, Named, Outcome};

/// Performs `takes a snapshot`. `all` means the running replicas.
pub(crate) fn take_snapshots(director: &mut Director, named: Named) -> Outcome {
    for id in director.cluster.named_or_running(named) {
        take_snapshot(director, id)?;
    }
    Ok(())
}

fn take_snapshot(director: &mut Director, id: ReplicaId) -> Outcome {
    let replica = director.cluster.running(id)?;
    let name = director.cluster.name(id);
    let index = replica.commit_index().0;
    let previous_snapshot_index = replica.log().base().index.0;
    if index <= previous_snapshot_index {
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

/// True if a leader's record of a follower says that the follower needs the snapshot.
pub(crate) fn needs_snapshot(progress: &Progress) -> bool {
    matches!(progress.state, ProgressState::Snapshot { .. })
}
