//! Finds the step of replication that failed.

use raftarium_sentence::sentence;

use super::Diagnosis;
use super::timeline::{Moment, Timeline};
use crate::checks::inferred::is_client_request;
use crate::data::failure::{Cause, Clue, Seconds};
use crate::data::run::Role;
use crate::data::stage::Stage;

/// Explains a failure of one replica. `usual` is the cause that the broken rule suggests.
pub(super) fn broken_rule(timeline: &Timeline, node: usize, usual: Cause) -> Option<Diagnosis> {
    let (before, after) = timeline.steps(node).next_back()?;
    let stage = timeline.run.stage;
    let checks_logs = stage.is_none_or(|stage| stage >= Stage::Repair);
    let is_about_log = matches!(
        usual,
        Cause::LogCut
            | Cause::LogUnchecked
            | Cause::FollowerCommit
            | Cause::TooFewCopies
            | Cause::IncompleteLeader
            | Cause::LeaderChangesLog
            | Cause::LogNotRepaired
    );
    if is_about_log && let Some(diagnosis) = obeyed_old_message(timeline, node) {
        return Some(diagnosis);
    }
    let is_suffix_kept =
        after.snapshot > before.snapshot.max(before.commit) && after.end == before.end;
    let may_follow_change = is_about_log
        || matches!(
            usual,
            Cause::SuffixDropped | Cause::EntriesNotSent | Cause::AnswersEarly
        );
    if may_follow_change && let Some(diagnosis) = super::entries::first_wrong_change(timeline) {
        return Some(diagnosis);
    }
    // A wrong entry that is older than the leader's term was either never compared, or compared and left in place.
    let may_keep_conflict =
        stage.is_some() && checks_logs && after.snapshot == 0 && before.end.term < Some(after.term);
    let has_committed = after.commit > before.commit && after.role == Role::Leader;
    let either = |other, is_possible| Diagnosis::among([(usual, true), (other, is_possible)], None);
    match usual {
        Cause::LogUnchecked if !checks_logs => {
            Diagnosis::among([(Cause::EntryMisplaced, true)], None)
        }
        Cause::LogUnchecked if is_suffix_kept => Some(Diagnosis::certain(
            Cause::SuffixKept,
            Clue::Fact(sentence!(
                kept_suffix,
                node = timeline.name(node),
                index = after.snapshot
            )),
        )),
        Cause::LogUnchecked if after.snapshot > 0 => {
            Diagnosis::among([(Cause::SnapshotOffset, true), (usual, true)], None)
        }
        Cause::LogUnchecked => either(Cause::ConflictKept, may_keep_conflict),
        Cause::VotesTwice
            if timeline.is_exact()
                && after.vote == Some(node)
                && before.term == after.term
                && timeline.trigger(after).is_none() =>
        {
            Diagnosis::among([(Cause::TermNotRaised, true)], None)
        }
        Cause::TooFewCopies
            if has_committed && before.role != Role::Leader && timeline.is_exact() =>
        {
            Diagnosis::among([(Cause::CommitsOnElection, true)], None)
        }
        Cause::TooFewCopies | Cause::FollowerCommit if has_committed => {
            early_commit(timeline, after)
        }
        Cause::AnswersEarly if has_committed && after.at_us == timeline.end_us => {
            early_commit(timeline, after)
        }
        Cause::AnswersEarly
            if stage.is_some() && timeline.is_exact() && answers_as_follower(timeline, after) =>
        {
            Diagnosis::among([(Cause::FollowerServes, true)], None)
        }
        // In real time, the answer may or may not have followed that commit.
        Cause::AnswersEarly => either(Cause::TooFewCopies, has_committed && !timeline.is_exact()),
        Cause::TooFewCopies | Cause::FollowerCommit if after.role != Role::Leader => {
            let is_from_disk =
                timeline.is_exact() && timeline.trigger(after).is_none() && before.commit == 0;
            Diagnosis::among(
                [
                    (Cause::ApplyAfterRestart, is_from_disk),
                    (Cause::SnapshotOffset, after.snapshot > 0 && !is_from_disk),
                    (Cause::FollowerCommit, !is_from_disk),
                    (Cause::LogUnchecked, checks_logs && !is_from_disk),
                    (
                        Cause::ConflictKept,
                        may_keep_conflict && !is_from_disk && after.commit <= after.end.index,
                    ),
                ],
                None,
            )
        }
        Cause::MatchIndex => either(Cause::LogUnchecked, checks_logs),
        Cause::LogNotRepaired => Diagnosis::among(
            [
                (usual, true),
                (Cause::MatchIndex, true),
                (Cause::LogUnchecked, true),
            ],
            None,
        ),
        _ => with_snapshot(timeline, after, usual, is_suffix_kept),
    }
}

/// Adds the causes that only snapshots make possible. `after` is the state of the replica that has failed.
fn with_snapshot(
    timeline: &Timeline,
    after: Moment,
    usual: Cause,
    is_suffix_kept: bool,
) -> Option<Diagnosis> {
    let either = |other, is_possible| Diagnosis::among([(usual, true), (other, is_possible)], None);
    let newest = timeline.all().map(|moment| moment.snapshot).max()?;
    match usual {
        Cause::VotesForOlderLog if after.snapshot > 0 && after.snapshot == after.end.index => {
            Diagnosis::among([(Cause::SnapshotLastTerm, true), (usual, true)], None)
        }
        Cause::LogNotCompacted => either(
            Cause::Apply,
            after.role != Role::Leader && timeline.all().any(|it| it.snapshot > 0),
        ),
        Cause::CommitLowered | Cause::LogCut
            if after.snapshot > 0 && after.commit == after.snapshot =>
        {
            Diagnosis::among([(Cause::OldSnapshotInstalled, true), (usual, true)], None)
        }
        Cause::SnapshotTerm => either(
            Cause::SuffixKept,
            is_suffix_kept && after.role != Role::Leader,
        ),
        // This follower has all entries of the snapshot, so it is stuck at the first one after them.
        Cause::SnapshotNotSent | Cause::SnapshotUnanswered if after.end.index == newest => {
            Diagnosis::among(
                [
                    (usual, true),
                    (Cause::SnapshotMatch, after.snapshot == newest),
                    (Cause::SnapshotLastTerm, true),
                ],
                None,
            )
        }
        _ => None,
    }
}

/// Returns the last step in which a message from an earlier term changed the log of a replica that then followed.
fn obeyed_old_message(timeline: &Timeline, node: usize) -> Option<Diagnosis> {
    let changes = timeline.steps(node).filter(|(before, after)| {
        after.role != Role::Leader
            && (after.end.index != before.end.index || after.replaced_from.is_some())
    });
    changes.rev().find_map(|(before, after)| {
        let message = timeline.trigger(after)?;
        let old_term = timeline.older_term(message, before.term)?;
        let clue = Clue::LastMessage(sentence!(
            obeyed_old_message,
            node = timeline.name(node),
            from = timeline.name(message.from),
            old_term,
            term = before.term,
            at = Seconds(after.at_us)
        ));
        Some(Diagnosis::certain(Cause::OldMessageAccepted, clue).at(after.step()))
    })
}

/// Explains why a leader has committed an entry that a majority lacks.
fn early_commit(timeline: &Timeline, leader: Moment) -> Option<Diagnosis> {
    let Moment {
        node, term, commit, ..
    } = leader;
    let (name, trigger) = (timeline.name(node), timeline.trigger(leader));
    if let Some(message) = trigger
        && let Some(old_term) = timeline.older_term(message, term)
    {
        let from = timeline.name(message.from);
        return Some(Diagnosis::certain(
            Cause::OldReplyCounted,
            Clue::LastMessage(sentence!(
                counted_old_answer,
                node = name,
                from,
                old_term,
                term
            )),
        ));
    }
    let (logs, own) = (&timeline.logs, &timeline.logs[node]);
    let has_entry = |other: usize| logs[other].get(&commit) == own.get(&commit);
    let has_conflict = |other: usize| {
        logs[other]
            .iter()
            .any(|(index, term)| own.get(index).is_some_and(|own| own != term))
    };
    // An answer from a follower without the entry adds no copy. It points to `matchIndex`, unless another follower's copy
    // may have been taken for a majority.
    let has_copy = (0..logs.len()).any(|other| other != node && has_entry(other));
    let adds_copy = trigger.is_none_or(|message| has_entry(message.from));
    let from =
        trigger.map(|message| (timeline.name(message.from), timeline.last(message.from).end));
    let has_faults = !timeline.run.faults.is_empty();
    let raised = match from {
        Some((from, end)) => sentence!(raised_commit_on_answer, node = name, commit, from, end),
        None => sentence!(raised_commit, node = name, commit),
    };
    Diagnosis::among(
        [
            (Cause::MinorityCommits, adds_copy || has_copy),
            (Cause::MatchIndex, true),
            (
                Cause::LogUnchecked,
                has_faults && (!adds_copy || (0..logs.len()).any(has_conflict)),
            ),
        ],
        Some(Clue::Fact(raised)),
    )
}

/// True if a replica that does not lead has answered in the very step in which the request arrived.
fn answers_as_follower(timeline: &Timeline, replica: Moment) -> bool {
    let arrivals = timeline.arrivals(replica.node, timeline.end_us, timeline.end_us);
    replica.role != Role::Leader
        && arrivals
            .iter()
            .any(|arrival| is_client_request(arrival.message))
}
