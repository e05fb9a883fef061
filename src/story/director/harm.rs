//! Narrates the simulator's notices with the author's names, and records the harm that they report.
//!
//! After each action, the simulator has a list of *notices*, such as “replica 1 is elected in term 2”. Most become a
//! sentence. A broken safety property becomes a *harm*, which the picture marks in red.

use raftarium_sentence::{Text, ToText, sentence};

use super::{Director, membership};
use crate::raft::LogIndex;
use crate::sim::notice::TraceEvent;
use crate::sim::property::NO_STALE_READ;
use crate::sim::property::harm::{HarmKind, HarmReport, Party};
use crate::sim::violation::Violation;

/// Narrates whatever the world has reported since the last call.
pub(super) fn describe_notices(director: &mut Director) {
    director.refusal = None;
    let notices = director.cluster.world.take_notices();
    // The simulator lists a commit after its consequences: the leader appends the next configuration, or steps down
    // because it is removed. The reader needs the cause first, so those notices move to the end.
    let commit = notices.iter().find_map(|notice| match notice.what {
        TraceEvent::Committed { commit_index, .. } => Some(commit_index),
        _ => None,
    });
    let (later, earlier): (Vec<_>, Vec<_>) = notices
        .iter()
        .partition(|notice| commit.is_some_and(|index| follows_commit(&notice.what, index)));
    for notice in earlier.into_iter().chain(later) {
        narrate_notice(director, &notice.what);
        record_notice(director, &notice.what);
    }
}

/// True if a notice is a consequence of the commit up to this index.
fn follows_commit(notice: &TraceEvent, commit: LogIndex) -> bool {
    match notice {
        TraceEvent::MembershipAppended { membership, .. } => membership.index > commit,
        TraceEvent::SteppedDown { .. } => true,
        _ => false,
    }
}

/// Narrates a change of a role or a log. Routine notices are skipped.
fn narrate_notice(director: &mut Director, notice: &TraceEvent) {
    let script = director.script;
    let transcript = &mut director.transcript;
    match *notice {
        // Roles.
        TraceEvent::LeaderElected { replica, term } => {
            transcript.narrate(sentence!(is_elected, name = script.name(replica), term));
        }
        TraceEvent::SteppedDown { replica, term } => {
            transcript.narrate(sentence!(steps_down, name = script.name(replica), term));
        }

        // Logs. A write may truncate a log at its very end, which deletes nothing. The shown log reveals that, because
        // it is updated only at the end of the event.
        TraceEvent::LogTruncated {
            replica,
            last_index,
        } if last_index.0 < director.shown.log(replica).len() as u64 => {
            let index = last_index.0 + 1;
            transcript.narrate(sentence!(truncates, name = script.name(replica), index));
        }
        TraceEvent::SnapshotInstalled { replica, index } => {
            transcript.narrate(sentence!(installs, name = script.name(replica), index));
        }
        TraceEvent::MembershipAppended {
            replica,
            ref membership,
        } => membership::describe_configuration(director, replica, membership.index),
        TraceEvent::Committed {
            replica,
            commit_index: index,
        } => {
            transcript.narrate(sentence!(commits, name = script.name(replica), index));
        }
        _ => {}
    }
}

/// Remembers commits, refused messages and broken properties.
fn record_notice(director: &mut Director, notice: &TraceEvent) {
    let script = director.script;
    let transcript = &mut director.transcript;
    match *notice {
        TraceEvent::Committed {
            replica,
            commit_index,
        } => director
            .ledger
            .record(&director.cluster, replica, commit_index),

        // Events that need a bug or lost data. `reactions` describes a refusal, because it knows the message.
        TraceEvent::MessageRefused { refusal, .. } => director.refusal = Some(refusal),
        TraceEvent::StaleRead {
            replica,
            committed_index: index,
            ..
        } => {
            let text = sentence!(harm_stale_read, name = script.name(replica), index);
            let harm = HarmReport::new(HarmKind::StaleRead, text, &[replica], None);
            transcript.note_broken(NO_STALE_READ.name, harm);
        }
        TraceEvent::Violated { ref violation } => {
            let harm = harm_of(director, violation);
            director
                .transcript
                .note_broken(violation.property().name, harm);
        }
        _ => {}
    }
}

/// Describes a violation with the author's names and commands.
fn harm_of(director: &Director, violation: &Violation) -> HarmReport {
    let first_vote = director.cluster.world.first_vote(violation);
    let mut harm = violation.harm(first_vote, &|party| Some(name_of(director, party)));
    // `harm.text` is now the simulator's usual clause for this violation, which must become a sentence.
    harm.text = match *violation {
        // The usual clause blames the replica for the commit, though its disk may only have dropped the entry.
        Violation::CommittedOnQuorum { index, .. } => sentence!(harm_no_majority, index),
        // The usual clause blames this entry, though the difference may be in the one before it.
        Violation::LogMatching {
            replica,
            index,
            term,
        } => {
            let name = director.cluster.name(replica);
            sentence!(harm_logs_differ, name, index, term)
        }
        // The clause may begin with an author's name, which must keep its case.
        _ => sentence!(harm, what = harm.text),
    };
    // This violation names no replica, but the picture needs a place for its sign.
    if let Violation::ExactlyOnce { index, .. } = violation {
        let appliers = director
            .cluster
            .replicas_where(&|id| director.cluster.commit_index(id) >= index.0);
        harm.replicas = appliers.iter().map(|id| id.0).collect();
    }
    harm
}

fn name_of(director: &Director, party: Party) -> Text {
    match party {
        Party::Replica(id) => director.cluster.name(id).to_text(),
        Party::Client(_) => sentence!(harm_client),
        Party::Request(client, _) => director.requests.command_by(client).to_text(),
    }
}
