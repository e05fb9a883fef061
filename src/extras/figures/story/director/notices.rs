//! Narrates the simulator's notices with the author's names.
//!
//! After each action, such as the delivery of a message, the simulator lists what has happened. For example, the notice
//! `LeaderElected { replica: 1, term: 2 }` becomes “A becomes the leader of term 2.” Routine notices are skipped.

use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_sentence::sentence;
use raftarium_sim::notice::TraceEvent;

use super::{Director, harm, membership};

/// Narrates and records whatever the simulator has reported since the last call.
pub(super) fn describe_notices(director: &mut Director) {
    // Any refusal belongs to the previous action.
    director.refusal = None;
    let notices = director.cluster.world.take_notices();
    let notices: Vec<&TraceEvent> = notices.iter().map(|notice| &notice.what).collect();
    for notice in causes_first(notices) {
        narrate_notice(director, notice);
        record_notice(director, notice);
    }
}

/// Moves the consequences of a commit to the end, because the simulator lists them before the commit itself.
fn causes_first(notices: Vec<&TraceEvent>) -> Vec<&TraceEvent> {
    let commit_index = notices.iter().find_map(|notice| match notice {
        TraceEvent::Committed { commit_index, .. } => Some(*commit_index),
        _ => None,
    });
    let Some(commit_index) = commit_index else {
        return notices;
    };
    let (consequences, mut ordered): (Vec<_>, Vec<_>) = notices
        .into_iter()
        .partition(|notice| follows_commit(notice, commit_index));
    ordered.extend(consequences);
    ordered
}

/// True for the two things that a commit can make a leader do: append the next configuration, or step down because it
/// is removed.
fn follows_commit(notice: &TraceEvent, commit: LogIndex) -> bool {
    match notice {
        TraceEvent::MembershipAppended { membership, .. } => membership.index > commit,
        TraceEvent::SteppedDown { .. } => true,
        _ => false,
    }
}

/// Narrates a change of a role or a log.
fn narrate_notice(director: &mut Director, notice: &TraceEvent) {
    let script = director.script;
    let transcript = &mut director.transcript;
    match *notice {
        TraceEvent::LeaderElected { replica, term } => {
            transcript.narrate(sentence!(is_elected, name = script.name(replica), term));
        }
        TraceEvent::SteppedDown { replica, term } => {
            transcript.narrate(sentence!(steps_down, name = script.name(replica), term));
        }
        TraceEvent::SnapshotInstalled { replica, index } => {
            transcript.narrate(sentence!(installs, name = script.name(replica), index));
        }
        TraceEvent::Committed {
            replica,
            commit_index: index,
        } => {
            transcript.narrate(sentence!(commits, name = script.name(replica), index));
        }
        TraceEvent::LogTruncated {
            replica,
            last_index,
            ..
        } => narrate_truncation(director, replica, last_index),
        TraceEvent::MembershipAppended {
            replica,
            ref membership,
        } => membership::describe_configuration(director, replica, membership.index),
        _ => {}
    }
}

/// Narrates that a replica deletes its entries after `last_kept`, if it had any.
fn narrate_truncation(director: &mut Director, replica: ReplicaId, last_kept: LogIndex) {
    // The picture has not been updated yet, so it still has the earlier log.
    let length_before = director.shown.log(replica).len() as u64;
    if last_kept.0 < length_before {
        let name = director.cluster.name(replica);
        let sentence = sentence!(truncates, name, index = last_kept.0 + 1);
        director.transcript.narrate(sentence);
    }
}

/// Remembers commits, refused messages and broken guarantees.
fn record_notice(director: &mut Director, notice: &TraceEvent) {
    match *notice {
        TraceEvent::Committed {
            replica,
            commit_index,
        } => director
            .ledger
            .record(&director.cluster, replica, commit_index),
        // The notice does not say which message was refused, so the code that delivered it narrates this.
        TraceEvent::MessageRefused { refusal, .. } => director.refusal = Some(refusal),
        TraceEvent::StaleRead {
            replica,
            committed_index,
            ..
        } => harm::note_stale_read(director, replica, committed_index),
        TraceEvent::Violated { ref violation } => harm::note_violation(director, violation),
        _ => {}
    }
}
