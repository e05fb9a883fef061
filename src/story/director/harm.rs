//! Describes the world's notices, above all the broken properties, with the author's names.

use raftarium_sentence::{ToText, sentence};

use super::{Director, membership};
use crate::sim::notice::TraceEvent;
use crate::sim::property::NO_STALE_READ;
use crate::sim::property::harm::{HarmKind, HarmReport, Party};
use crate::sim::violation::Violation;

/// Narrates whatever the world has reported since the last call.
pub(super) fn describe_notices(director: &mut Director) {
    director.refusal = None;
    let notices = director.cluster.world.take_notices();
    // The world reports a commit last, but a next configuration and a removed leader's end follow from it.
    let commit = notices.iter().find_map(|notice| match notice.what {
        TraceEvent::Committed { commit_index, .. } => Some(commit_index),
        _ => None,
    });
    let follows = |what: &TraceEvent| {
        commit.is_some_and(|index| match what {
            TraceEvent::MembershipAppended { membership, .. } => membership.index > index,
            other => matches!(other, TraceEvent::SteppedDown { .. }),
        })
    };
    let (later, earlier): (Vec<_>, Vec<_>) =
        notices.iter().partition(|notice| follows(&notice.what));
    for notice in earlier.into_iter().chain(later) {
        describe_notice(director, &notice.what);
    }
}

/// Narrates a notice, or records it as harm. Routine notices are skipped.
fn describe_notice(director: &mut Director, notice: &TraceEvent) {
    let sentence = match *notice {
        TraceEvent::MembershipAppended {
            replica,
            ref membership,
        } => return membership::describe_configuration(director, replica, membership.index),
        TraceEvent::MessageRefused { refusal, .. } => {
            director.refusal = Some(refusal);
            return;
        }
        TraceEvent::LeaderElected { replica, term } => {
            sentence!(
                is_elected,
                name = director.cluster.name(replica),
                term = term.0
            )
        }
        TraceEvent::SteppedDown { replica, term } => {
            sentence!(
                steps_down,
                name = director.cluster.name(replica),
                term = term.0
            )
        }
        TraceEvent::Committed {
            replica,
            commit_index,
        } => {
            director.ledger.record(
                &director.cluster,
                replica,
                commit_index,
                director.is_opening,
            );
            sentence!(
                commits,
                name = director.cluster.name(replica),
                index = commit_index.0
            )
        }
        // A write may truncate a log at its very end, which deletes nothing.
        TraceEvent::LogTruncated {
            replica,
            last_index,
        } if last_index.0 < director.shown.log(replica).len() as u64 => {
            sentence!(
                truncates,
                name = director.cluster.name(replica),
                index = last_index.0 + 1
            )
        }
        TraceEvent::SnapshotInstalled { replica, index } => {
            sentence!(
                installs,
                name = director.cluster.name(replica),
                index = index.0
            )
        }
        TraceEvent::StaleRead {
            replica,
            committed_index,
            ..
        } => {
            let text = sentence!(
                harm_stale_read,
                name = director.cluster.name(replica),
                index = committed_index.0
            );
            return director.transcript.note_broken(
                NO_STALE_READ.name,
                HarmReport::new(HarmKind::StaleRead, text, &[replica], None),
            );
        }
        TraceEvent::Violated { ref violation } => {
            return director
                .transcript
                .note_broken(violation.property().name, harm_of(director, violation));
        }
        _ => return,
    };
    director.transcript.narrate(sentence);
}

/// Describes a violation with the author's names and commands.
fn harm_of(director: &Director, violation: &Violation) -> HarmReport {
    let mut harm = violation.harm(director.cluster.world.first_vote(violation), &|party| {
        Some(match party {
            Party::Replica(id) => director.cluster.name(id).to_text(),
            Party::Client(_) => sentence!(harm_client),
            Party::Request(client, _) => director.requests.command_by(client).to_text(),
        })
    });
    harm.text = match *violation {
        // The usual clause blames the replica for the commit, though its disk may only have dropped the entry.
        Violation::CommittedOnQuorum { index, .. } => sentence!(harm_no_majority, index),
        // The clause may begin with an author's name, which must keep its case.
        _ => sentence!(harm, what = harm.text),
    };
    if let Violation::ExactlyOnce { index, .. } = violation {
        let appliers = director
            .cluster
            .replicas_where(&|id| director.cluster.commit_index(id) >= index.0);
        harm.replicas = appliers.iter().map(|id| id.0).collect();
    }
    harm
}
